/**
 * Older versions of bubblewrap lack options. A tier promises the same with them.
 *
 * A script stands in for them: it refuses what a version does not know, as that version does, and
 * runs the installed one for the rest.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {sandboxLines} from '../../../../harness/gradebook/grading/sandbox-tier';
import {confinementsBy} from '../../../../harness/grade/sandbox/confinement';
import {SERVERS} from '../../../../harness/grade/sandbox/limits';
import {isRoot} from '../../../../harness/grade/sandbox/place';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import {findTool} from '../../../../harness/grade/sandbox/tools';
import type {Stage} from '../../../../harness/grade/sandbox/stage';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../full-size';
import {ShutIn, saidBy} from './shut-in';

const VERSIONS = [
  {version: '0.8', lacks: []},
  {version: '0.7', lacks: ['--disable-userns']},
  {version: '0.6', lacks: ['--disable-userns', '--size']},
  {version: '0.4', lacks: ['--disable-userns', '--size', '--clearenv']},
] as const;

/** Each option is there in the newest version, and missing in the oldest. */
const USUAL = [VERSIONS[0], VERSIONS[3]];

/** A bubblewrap that does not know some options. */
function standIn(folder: string, version: string, lacks: readonly string[]): string {
  const file = path.join(folder, `bwrap-${version}`);
  const real = findTool('bwrap');
  const unknown = ['--none', ...lacks].join('|');
  fs.writeFileSync(file, `#!/bin/sh
case $1 in --help) ${real} --help | grep -vwE -e '${unknown}'; exit 0;; esac
for word; do
  case $word in
    --) break;;
    ${unknown}) echo "bwrap: Unknown option $word" >&2; exit 1;;
  esac
done
exec ${real} "$@"
`, {mode: 0o755});
  return file;
}

/** What the system's own tool says that makes a user namespace, when it is shut in. */
async function saidByUnshare(stage: Stage): Promise<string> {
  const unshare = {outside: findTool('unshare'), inside: '/bin/unshare'};
  const {heapMb: _heap, ...limits} = SERVERS;
  const {stderr, gone} = stage.start({
    executable: unshare, arguments: ['--user', '/bin/unshare', '--version'], mounts: [],
    limits,
  });
  await gone;
  return (await stderr).trim();
}

describe('a sandbox by an older bubblewrap', function older() {
  let folder = '';
  before(async function start() {
    await (await ShutIn.start(this)).close();
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-bwrap-'));
    fs.chmodSync(folder, 0o755);
  });
  after(() => { if (folder !== '') removeFolder(folder); });

  for (const {version, lacks} of casesToTest({usual: USUAL, full: VERSIONS})) {
    it(`is as good with version ${version}`, async () => {
      const confinements = confinementsBy(standIn(folder, version, lacks));
      const shutIn = await ShutIn.start(this.ctx, {confinements});
      expect(shutIn.sandbox.report.isSecure).to.equal(true);
      const stage = await shutIn.stageOf({'log.ts': 'export const x: number = 1;'});
      await stage.compile();
      expect(await stage.typeErrors()).to.deep.equal([]);
      const seen = await saidBy(stage, `
        const fs = require('fs'), megabyte = Buffer.alloc(1 << 20);
        let written = 0;
        const fill = () => {
          for (; written < 64; written++) fs.writeFileSync('/tmp/' + written, megabyte);
        };
        try { fill(); } catch {}
        say({env: Object.keys(process.env), cwd: process.cwd(), tmpIsSmall: written < 8});`);
      expect(seen).to.deep.equal({env: ['PWD'], cwd: '/tmp', tmpIsSmall: true});
      expect(await saidByUnshare(stage))
        .to.equal('unshare: unshare failed: No space left on device');
      await shutIn.close();
    });
  }
});

/** What a bubblewrap says that does not start. */
const COMPLAINT = 'bwrap: Can\'t find source path /x: No such file or directory';

describe('a bubblewrap that does not start', () => {
  it('is why there is no better sandbox, in the tier\'s line', async function tried() {
    if (process.platform !== 'linux') this.skip();
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-forbidden-'));
    fs.chmodSync(folder, 0o755);
    const bwrap = path.join(folder, 'bwrap');
    fs.writeFileSync(bwrap, `#!/bin/sh\necho "${COMPLAINT}" >&2\nexit 1\n`, {mode: 0o755});
    const confinements = confinementsBy(bwrap);
    const sandbox = await findSandbox({slot: 130, confinements, usesDeno: false});
    const {report} = sandbox;
    await sandbox.close();
    removeFolder(folder);

    expect(report.tier).to.equal(isRoot() ? 3 : 4);
    const [line] = sandboxLines(report);
    expect(line).to.match(/^Sandbox: tier [34], .*\. Not secure\./)
      .and.include(` No better one, because a program did not start: ${COMPLAINT}`);
  });
});
