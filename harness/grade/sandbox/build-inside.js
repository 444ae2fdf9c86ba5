/**
 * Runs inside the sandbox: builds a program in a scratch folder, and prints all files that result.
 *
 * It reads `{words, files, cache, fillsCache}` as JSON. A submission's build gets a copy of the
 * compiler's cache, so it writes nothing that the grader's machine keeps.
 * Read next: program-stage.ts, which starts it and trusts nothing that it prints.
 */
'use strict';
const {spawnSync} = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');

/** @param {string} folder */
function filesIn(folder) {
  return fs.readdirSync(folder, {recursive: true, encoding: 'utf8'})
    .map(name => ({name, stats: fs.lstatSync(path.join(folder, name))}))
    .filter(({stats}) => stats.isFile());
}

/**
 * @param {string} folder
 * @param {string} name
 */
function withParents(folder, name) {
  const file = path.join(folder, name);
  fs.mkdirSync(path.dirname(file), {recursive: true});
  return file;
}

const {words: [command, ...rest], files, cache, fillsCache} =
  JSON.parse(fs.readFileSync(0, 'utf8'));
// eslint-disable-next-line no-restricted-properties -- The sandbox has no harness/system/.
const scratch = fs.mkdtempSync(path.join(fs.realpathSync(os.tmpdir()), 'flotilla-build-'));
const work = path.join(scratch, 'work');
fs.mkdirSync(work);
for (const [name, text] of Object.entries(files)) fs.writeFileSync(withParents(work, name), text);
fs.writeFileSync(withParents(scratch, '.config/go/telemetry/mode'), 'off');
const ownCache = fillsCache ? cache : path.join(scratch, 'cache');
if (cache !== undefined && !fillsCache) {
  for (const {name} of filesIn(cache)) {
    fs.copyFileSync(path.join(cache, name), withParents(ownCache, name));
  }
}
const {status, signal, error, stdout, stderr} = spawnSync(command, rest, {
  cwd: work, encoding: 'utf8', stdio: ['pipe', 'pipe', 'pipe'], maxBuffer: 1 << 20,
  env: {HOME: scratch, XDG_CACHE_HOME: ownCache, GOCACHE: ownCache, ...process.env},
});
const built = status !== 0 ? [] : filesIn(work)
  .map(({name, stats}) => ({
    name: name.split(path.sep).join('/'), isExecutable: (stats.mode & 0o100) !== 0,
    base64: fs.readFileSync(path.join(work, name), 'base64'),
  }));
const errorCode = /** @type {NodeJS.ErrnoException | undefined} */ (error)?.code;
const ending = status === 0 ? null : errorCode ?? signal ?? `exit code ${status}`;
const output = `${stdout ?? ''}${stderr ?? ''}`;
process.stdout.write(JSON.stringify({ending, output, built}));
// A process that the compiler has left may still write there. That must not fail the build.
// eslint-disable-next-line no-restricted-properties -- The sandbox has no harness/system/.
fs.rm(scratch, {recursive: true, force: true, maxRetries: 5}, () => undefined);
