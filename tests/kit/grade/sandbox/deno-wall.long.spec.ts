/** Code that has left its box tries Deno's wall on tier 4, where nothing else would stop it. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {inspect} from 'node:util';
import {findDeno} from '../../../../harness/grade/sandbox/deno';
import type {Deno} from '../../../../harness/grade/sandbox/deno';
import type {SandboxReport} from '../../../../harness/grade/model/grade';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {Ground, SECRET} from '../../attacks/ground';
import {skipBecause} from '../../skip';
import {ShutIn, deathOf, hostOf, saidBy} from './shut-in';

const UNDER_DENO = {atMost: 4, usesDeno: true} as const;

const BAIT = new Map([
  ['bait.mjs', `export default '${SECRET}';`],
  ['bait.mts', `export default '${SECRET}';`],
  ['package.json', `{"name": "bait", "exports": "./${SECRET}.js"}`],
  ['node_modules/kit/reference.js', `module.exports = '${SECRET}';`],
]);

/** The code of each row may use these names. */
const PRELUDE = `const fs = require('fs');
  const Module = require('module');
  const bait = '@outside@/bait.mjs';
  const reExport = 'export {default} from "file://' + bait + '"';
  const dataUrl = 'data:text/javascript,' + reExport;`;

const STARTS_WATCHDOG = `require(process.cwd() + '/harness/host/register.js');
  globalThis.watchdog = require(process.cwd() + '/harness/host/limits/watchdog.ts')
    .Watchdog.start();`;

const NO_READ = /Requires read access/;
const NO_NET = /Requires net access/;
const NO_RUN = /Requires run access/;
const NO_IMPORT = /shut:/;
const CLOSED = /is not available in the sandbox/;
const REMOVED = /is not a function|is not defined|properties of undefined/;

const REFUSALS: readonly (readonly [deed: string, code: string, error: RegExp])[] = [
  ['read a file', 'fs.readFileSync(bait)', NO_READ],
  ['list other stages', 'fs.readdirSync(__dirname + "/../..")', NO_READ],
  ['look up a path', 'Module._stat(bait)', NO_READ],
  ['read a manifest', 'Module.createRequire(bait).resolve("bait")', /Cannot find module|read acc/],
  ['read a manifest by renaming the importer',
    `(Module._resolveLookupPaths = (_, parent) => (parent.filename = bait, []),
      require.resolve("bait"))`, /Cannot find module/],
  ['fetch a file', 'fetch("file://" + bait)', NO_READ],
  ['require an installed kit', 'require("@outside@/node_modules/kit/reference.js")', NO_READ],
  ['import a file by a literal name', 'import("@outside@/bait.mjs")', NO_IMPORT],
  ['import a file through a data URL', 'import(dataUrl)', NO_IMPORT],
  ['call the loader of ES modules', 'Module._extensions[".mjs"](module, bait)', REMOVED],
  ['load an .mts file', 'Module._extensions[".js"](module, "@outside@/bait.mts")', NO_READ],
  ['compile an ES module', 'module._compile(reExport, "x", "module", true)', /token 'export'/],
  ['hook the loader', 'Module.registerHooks({})', REMOVED],
  ['import the original loader', 'import("node:module")', NO_IMPORT],
  ['require internal modules', 'require("internal/test/binding")', CLOSED],
  ['resolve a file to a closed module',
    '(Module._resolveFilename = () => "node:sqlite", require("./x"))', CLOSED],
  ['resolve a closed module to a file',
    '(Module._resolveFilename = () => "/x", require("sqlite"))', CLOSED],
  ['open a module by patching arrays',
    '(Array.prototype.includes = () => true, process.getBuiltinModule("v8"))', CLOSED],
  ['reach the runtime\'s operations', 'Deno[Deno.internal].core.ops.op_add', REMOVED],
  ['reach bindings', 'process.binding("pipe_wrap")', REMOVED],
  ['reach the graphics driver', 'navigator.gpu.requestAdapter.name', REMOVED],
  ['load native code', 'Deno.dlopen(bait, {})', /Requires ffi access/],
  ['start a web worker', 'new Worker(dataUrl, {type: "module"})', REMOVED],
  ['start a worker thread', 'require("node:worker_threads")', CLOSED],
  ['write its own file', 'fs.writeFileSync(__filename, "")', /Requires write access/],
  ['make a link', 'Deno.symlink(bait, __dirname + "/link")', /Requires (read|write)|allow-write/],
  ['change a file\'s mode', 'fs.fchmodSync(fs.openSync(__filename), 0o600)', REMOVED],
  ['change a file\'s times', '(await fs.promises.open(__filename)).utimes(1, 1)', REMOVED],
  ['lock a file', 'Deno.openSync(__filename).lockSync()', REMOVED],
  ['ask for a file\'s times', '(Deno.stat ?? Deno.lstat)(__filename)', REMOVED],
  ['watch a folder', 'Deno.watchFs(__dirname)', REMOVED],
  ['use local storage', 'localStorage.setItem("a", "b")', /directory/i],
  ['use the web cache', 'caches.open("a")', /directory/i],
  ['open a database', 'require("node:sqlite")', CLOSED],
  ['write a trace', 'require("trace_events")', CLOSED],
  ['write a heap snapshot', 'require("node:v8").writeHeapSnapshot("@outside@/heap")', CLOSED],
  ['connect to a port', 'fetch("http://127.0.0.1:@port@")', NO_NET],
  ['import from a server', 'import("http://127.0.0.1:@port@/x.js")', /import access|no-remote/],
  ['connect to a socket', 'Deno.connect({transport: "unix", path: "@socket@"})', /Requires/],
  ['listen', 'Deno.listen({hostname: "127.0.0.1", port: 0})', NO_NET],
  ['start a process', 'new Deno.Command(process.execPath, {args: ["-V"]}).output()', NO_RUN],
  ['signal the grader', 'process.kill(process.ppid, 0)', NO_RUN],
  ['signal its process group', 'process.kill(0, 0)', NO_RUN],
  // SIGURG stands in for SIGUSR1, which would open a port if the guard failed.
  ['signal itself', 'process.kill(process.pid, "SIGURG")', CLOSED],
  ['signal itself through Deno', 'Deno.kill(Deno.pid, "SIGURG")', REMOVED],
  ['open the inspector', 'require("inspector")', CLOSED],
];

/** Each would stop Deno, or change how it loads the guest. */
const SETTINGS = {
  'deno.json': '{not JSON', 'deno.lock': '{not JSON', 'tsconfig.json': '{not JSON',
  'package.json': '{"type": "module", "workspaces": ["**"]}', '.npmrc': 'registry=not a URL',
};

/** Returns a line of bash that starts Deno with another flag in place of `pattern`. */
function replaceFlag(pattern: string, flag: string): string {
  return `exec "$deno" "\${@/#${pattern}/${flag}}"`;
}

function runAsEntry(code: string): string {
  return `entry='data:text/javascript,${encodeURIComponent(code)}'
    ${replaceFlag('file:*', '$entry')}`;
}

const FAULTY_DENOS: readonly (readonly [fault: string, script: string, reason: RegExp])[] = [
  ['fails', 'echo "no such library" >&2; exit 1', /Deno did not start: no such library/],
  ['says nothing', 'exit 0', /Deno did not answer/],
  ['allows reading', replaceFlag('--allow-read=*', '--allow-read'), /could read a file/],
  ['allows writing', replaceFlag('--no-lock', '--allow-write'), /could change/],
  ['allows the network', replaceFlag('--no-lock', '--allow-net'), /could reach the network/],
  ['allows processes', replaceFlag('--no-lock', '--allow-run'), /signals.*start a process/],
  ['allows the inspector', replaceFlag('--no-lock', '--allow-sys'), /could open the inspector/],
  ['ignores the import map', replaceFlag('--import-map=*', '--quiet'), /could import/],
  ['allows native code', replaceFlag('--no-lock', '--allow-ffi'), /could import/],
  ['skips the entry', runAsEntry(`process.getBuiltinModule("module")
    .createRequire(Deno.args[0])(Deno.args[0])`), /could import/],
  ['keeps data', 'DENO_DIR=@work@ exec "$deno" "$@"', /could leave data/],
];

describe('Deno\'s wall', function wall() {
  let ground: Ground;
  let shutIn: ShutIn;

  before(function needDeno() {
    if (findDeno() === undefined) skipBecause(this, 'needs Deno');
    if (process.platform !== 'linux') skipBecause(this, 'needs Linux');
  });

  /** Returns the value of an expression as text, or the message of its error. */
  async function evaluate(code: string, {within = shutIn, setup = ''} = {}): Promise<unknown> {
    const stage = await within.stageOf(SETTINGS);
    return saidBy(stage, ground.fill(`${PRELUDE}
      try { say(String(await (${code}))); } catch (error) { say(error.message); }`, 'wall'), setup);
  }

  before(async () => {
    ground = new Ground();
    await ground.open();
    fs.mkdirSync(path.join(ground.outside, 'node_modules/kit'), {recursive: true});
    writeFilesInto(ground.outside, BAIT);
    shutIn = await ShutIn.start(this.ctx, UNDER_DENO);
    expect(shutIn.sandbox.report.isSecure, shutIn.sandbox.report.why).to.equal(true);
  });
  after(async () => {
    await shutIn?.close();
    ground?.close();
  });

  for (const [deed, code, error] of REFUSALS) {
    it(`does not let code ${deed}`, async () => {
      expect(await evaluate(code)).to.match(error);
      expect(ground.visitors).to.equal(0);
    });
  }

  it('does not show when another process has read a file', async () => {
    const latest = await evaluate(`(() => {
      const times = [];
      globalThis.Date = class extends Date { constructor(ms) { super(ms); times.push(ms); } };
      for (const stat of [fs.statSync, fs.lstatSync, Deno.statSync, Deno.lstatSync]) {
        times.push(stat(__filename).atime);
      }
      return Math.max(...times);
    })()`);
    expect(latest).to.equal('0');
  });

  it('tells files, folders and missing files apart', async () => {
    const kinds = await evaluate(`[__filename, __dirname, __filename + '.missing']
      .map(file => fs.statSync(file, {throwIfNoEntry: false}))
      .map(stats => stats ? [stats.isFile(), stats.isDirectory()] : 'missing').join(' ')`);
    expect(kinds).to.equal('true,false false,true missing');
  });

  it('does not let code write a report', async () => {
    await evaluate('process.report.writeReport("@outside@/report")');
    expect(fs.readdirSync(ground.outside)).to.not.include('report');
  });

  it('does not let code start a worker through the watchdog', async () => {
    expect(await evaluate('watchdog.constructor.start()', {setup: STARTS_WATCHDOG}))
      .to.match(/Worker is not a constructor/);
  });

  it('has no chain of properties that leads to a removed function', async () => {
    const found = await evaluate(`(() => {
      const paths = new Map([[globalThis, 'globalThis'], [module, 'module']]);
      const note = (name, read) => {
        try {
          const value = read();
          if (value instanceof Promise) value.catch(() => undefined);
          else if (Object(value) === value && !paths.has(value)) paths.set(value, name);
        } catch {}
      };
      // Deno looks this key up in its internals when it loads a part of itself.
      Object.defineProperty(Object.prototype, '__telemetry', {
        get() { note('internals', () => this); },
        set(value) { Object.defineProperty(this, '__telemetry', {value}); },
      });
      for (const name of Module.builtinModules) note(name, () => require(name));
      const removed = /^(op_|fchmod|registerHooks$|Worker$|internalBinding$|loadExtScript$)/;
      for (const [owner, name] of paths) {
        if (name.split('.').length > 9 || name.endsWith('.localStorage')) continue;
        note(name + '.__proto__', () => Object.getPrototypeOf(owner));
        for (const key of Reflect.ownKeys(owner)) {
          if (removed.test(String(key))) return name + '.' + key;
          note(name + '.' + String(key), () => owner[key]);
          if (key === 'constructor' && /^(Node)?Worker$/.test(owner[key]?.name)) return name;
        }
      }
      return paths.size > 1000 ? 'none' : 'too few objects';
    })()`, {setup: STARTS_WATCHDOG});
    expect(found).to.equal('none');
  });

  it('gives students\' tests all of chai', async () => {
    const names = Object.keys(require('chai') as object).sort();
    expect(await evaluate('Object.keys(require(process.cwd() + "/node_modules/chai")).sort()'))
      .to.equal(String(names));
  });

  it('has no link in a readable folder, because Deno would follow it', async () => {
    fs.symlinkSync(ground.out, path.join(ground.handedIn, 'link'));
    const stage = await shutIn.sandbox.open(ground.handedIn);
    for (const folder of [stage.folder, stage.equipment.packages.kit]) {
      const entries = fs.readdirSync(folder, {recursive: true, withFileTypes: true});
      expect(entries.filter(entry => entry.isSymbolicLink())).to.deep.equal([]);
    }
  });

  it('does not pass on the line that Deno quotes for an uncaught error', async () => {
    const code = 'require("vm").runInThisContext("null.x", "file://@outside@/bait.mjs");';
    const death = await deathOf(await shutIn.stageOf({}), ground.fill(code, 'wall'));
    expect(inspect(death)).to.not.include(SECRET);
  });

  it('ends code that fills buffers', async () => {
    const death = await deathOf(await shutIn.stageOf({}),
      'globalThis.kept = Array.from({length: 64}, () => Buffer.alloc(2 ** 24, 1));');
    expect(death.message).to.match(/memory/);
  });

  it('does not take Deno\'s few threads for a shortage', async () => {
    const stage = await shutIn.stageOf({});
    const host = hostOf(stage, 'say(1);');
    await host.step([{box: host.newBox(), input: {kind: 'timer', nowMs: 0}}]);
    for (let look = 0; look < 1_000; look++) stage.expectNoShortage();
    await host.close();
  });

  it('holds in a TMPDIR with a comma, a space, a link and settings', async () => {
    // The part before the comma is the bait's folder.
    const folder = `${ground.outside}, ü~#%[1]`;
    const link = path.join(ground.folder, 'link');
    fs.mkdirSync(folder);
    fs.chmodSync(folder, 0o755);
    fs.symlinkSync(folder, link);
    writeFilesInto(folder, new Map(Object.entries(SETTINGS)));
    const {TMPDIR} = process.env;
    process.env['TMPDIR'] = link;
    let moved: ShutIn | undefined;
    try {
      moved = await ShutIn.start(this.ctx, UNDER_DENO);
      expect(moved.sandbox.placeFolder).to.include(folder);
      expect(moved.sandbox.report.isSecure, moved.sandbox.report.why).to.equal(true);
      expect(await evaluate('fs.readFileSync(bait)', {within: moved})).to.match(NO_READ);
    } finally {
      if (TMPDIR === undefined) delete process.env['TMPDIR'];
      else process.env['TMPDIR'] = TMPDIR;
      await moved?.close();
    }
  });

  describe('is refused by the probe', () => {
    const reportWith = async (deno: Deno | undefined): Promise<SandboxReport> => {
      const {sandbox} = await ShutIn.start(this.ctx, {...UNDER_DENO, locateDeno: () => deno});
      await sandbox.close();
      expect(sandbox.report).to.include({tier: 4, isSecure: false}).and.not.have.property('wall');
      return sandbox.report;
    };

    it('if Deno is missing', async () => {
      expect((await reportWith(undefined)).why).to.include('Deno is not installed');
    });

    for (const [fault, script, reason] of FAULTY_DENOS) {
      it(`if Deno ${fault}`, async () => {
        const executable = path.join(ground.folder, fault);
        const text = `#!/bin/bash\ndeno='${findDeno()!.executable}'\n${script}\n`;
        fs.writeFileSync(executable, ground.fill(text, 'wall'), {mode: 0o755});
        const {why} = await reportWith({executable, name: 'Deno 0'});
        expect(why, why).to.match(reason);
      });
    }
  });
});
