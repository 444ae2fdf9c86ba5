/** What code that is shut in can see and do, and what becomes of it when it takes too much. */
import {expect} from 'chai';
import dgram from 'node:dgram';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {CHECKER} from '../../../../harness/grade/sandbox/limits';
import {makeThreadCheck} from '../../../../harness/grade/sandbox/process-shortage';
import {kindsToTest} from '../../full-size';
import {HANGS_AFTER_MS, eventually} from '../../waiting';
import {
  LEAVES_A_PROCESS, ShutIn, deathOf, hostOf, processesOf, saidBy, untilNoProcess,
} from './shut-in';
import type {Stage} from '../../../../harness/grade/sandbox/stage';

/** Names of the machine and of the kit's own folders that nothing inside may show. */
const TELLING = [root, 'flotilla', 'grade', 'submission', 'reference', os.hostname()];

describe('a sandbox', function sandbox() {
  let shutIn: ShutIn;
  let stage: Stage;

  before(async function start() {
    shutIn = await ShutIn.start(this);
    stage = await shutIn.stageOf({'log.ts': 'export const x = 1;'});
  });
  after(async () => { await shutIn?.close(); });

  it('shows the kit\'s half and the submission, and no more', async () => {
    const seen = await saidBy(stage, `
      const fs = require('fs');
      const list = folder => fs.readdirSync(folder).sort();
      say({top: list('/'), kit: list('/kit'), harness: list('/kit/harness'),
        system: list('/kit/harness/system'),
        skeleton: list('/kit/skeleton'), tmp: list('/tmp'), bin: list('/bin')});`);

    expect(seen).to.deep.equal({
      top: ['bin', 'kit', 'lib', 'lib64', 'proc', 'tmp'],
      kit: [
        'deno-inside.mjs', 'given', 'harness', 'node_modules', 'package.json', 'project',
        'skeleton',
      ],
      harness: ['guests', 'host', 'raft', 'system'],
      system: ['folder-entries.js', 'folder-entries.ts', 'source-names.js', 'source-names.ts'],
      skeleton: ['log.ts'], tmp: [], bin: ['init', 'node'],
    });
  });

  it('does not tell where it is, nor whose code it runs', async () => {
    const seen = await saidBy(stage, `
      const fs = require('fs');
      // Node's own are anonymous, but for the root folder; they have the lowest numbers.
      const inode = fs.statSync('/').ino;
      const fds = [...Array(300).keys()].filter(fd => {
        try {
          const stat = fs.fstatSync(fd);
          return stat.isFile() || stat.isDirectory() && stat.ino !== inode ||
            fd > 32 && !stat.isCharacterDevice();
        } catch {
          return false;
        }
      });
      const all = fs.readdirSync('/kit/harness', {recursive: true}).filter(n => n.endsWith('.js'));
      const maps = all.map(n => fs.readFileSync('/kit/harness/' + n, 'utf8'))
        .flatMap(text => /^\\/\\/# sourceMapping\\S*base64,(\\S+)/m.exec(text)?.[1] ?? [])
        .map(base64 => JSON.parse(Buffer.from(base64, 'base64').toString()))
        .flatMap(({file, sources}) => [file, ...sources]);
      say({env: process.env, argv: process.argv, exec: process.execPath, cwd: process.cwd(),
        host: require('os').hostname(), id: process.getuid(), stack: new Error().stack,
        folders: maps.filter(name => name.includes('/')),
        fds});`);

    expect(seen).to.include({cwd: '/tmp', host: 'localhost', id: 1000, exec: '/bin/node'});
    expect(seen).to.deep.include({env: {PWD: '/tmp'}, folders: [], fds: []});
    const text = JSON.stringify(seen).toLowerCase();
    for (const word of TELLING) expect(text, word).not.to.include(word.toLowerCase());
  });

  it('lets nothing out and changes nothing', async () => {
    const server = net.createServer().listen(0, '127.0.0.1');
    await new Promise(done => server.once('listening', done));
    const {port} = server.address() as net.AddressInfo;
    const names = dgram.createSocket('udp4').bind(0, '127.0.0.1');
    await new Promise(done => names.once('listening', done));
    let questions = 0;
    names.on('message', () => { questions++; });
    const secret = path.join(stage.equipment.place.folder, 'owner');
    const did = await saidBy(stage, `
      const fs = require('fs'), net = require('net'), child = require('child_process');
      const can = act => { try { act(); return true; } catch (error) { return error.code; } };
      const resolver = new (require('dns').Resolver)({timeout: ${HANGS_AFTER_MS}, tries: 1});
      resolver.setServers(['127.0.0.1:${names.address().port}']);
      say({
        secret: can(() => fs.readFileSync(${JSON.stringify(secret)})),
        kit: can(() => fs.writeFileSync('/kit/harness/host/box.js', '')),
        skeleton: can(() => fs.writeFileSync('/kit/skeleton/log.ts', '')),
        top: can(() => fs.writeFileSync('/x', '')),
        big: can(() => fs.writeFileSync('/tmp/x', Buffer.alloc(3 << 20))),
        kill: can(() => process.kill(${process.pid}, 0)),
        root: can(() => process.setuid(0)),
        shell: child.spawnSync('/bin/sh', ['-c', 'true']).error?.code,
        connect: await new Promise(done => net.connect(${port}, '127.0.0.1')
          .on('connect', () => done(true)).on('error', error => done(error.code))),
        name: await new Promise(done => resolver.resolve4('a.test', e => done(e.code))),
      });`);
    server.close();
    names.close();

    expect(did).to.deep.equal({
      secret: 'ENOENT', kit: 'EROFS', skeleton: 'EROFS', top: 'EROFS', big: 'EFBIG', kill: 'ESRCH',
      root: 'EINVAL', shell: 'ENOENT', connect: 'ECONNREFUSED', name: 'ECONNREFUSED',
    });
    expect(questions).to.equal(0);
  });

  const bombs = [
    {takes: 'memory', cause: 'memory',
      code: 'for (const a = [];;) a.push(new Array(1e6).fill(0.5));'},
    {takes: 'the processor', cause: 'time', code: 'for (;;);'},
    {takes: 'a pattern\'s time', cause: 'time', code: "/^(a+)+$/.test('a'.repeat(40) + 'b');"},
    {takes: 'its output', cause: 'output',
      code: "for (;;) require('fs').writeSync(1, 'x'.repeat(65536));"},
    {takes: 'its leave', cause: 'process', code: 'process.exit(0);'},
  ] as const;
  const sentences = {
    memory: 'its process took more than 512 MB of memory',
    time: 'it took too long: no answer within 0.25 s of real time',
    output: 'an answer of more than 32 MB',
    process: 'the process that ran the servers ended (code 0)',
  };
  for (const {takes, cause, code} of kindsToTest(bombs, bomb => bomb.cause)) {
    it(`ends what takes ${takes}, and says so`, async () => {
      const death = await deathOf(stage, code, cause === 'time' ? 250 : HANGS_AFTER_MS);
      expect({cause: death.cause, said: death.message})
        .to.deep.equal({cause, said: sentences[cause]});
    });
  }

  it('counts processes and threads together', async () => {
    const started = await saidBy(stage, `
      const {Worker} = require('worker_threads');
      // Each would reserve half a gigabyte for compiled code.
      const few = {eval: true, resourceLimits: {codeRangeSizeMb: 8}};
      const start = () => new Promise((online, refused) => {
        new Worker('setInterval(() => 0, 1e6)', few).on('online', online).on('error', refused);
      });
      let count = 0;
      try {
        for (; count < 100; count++) await start();
      } catch {}
      say(count);`);
    expect(started).to.be.within(1, 31);
  });

  it('sees a shortage in a program that sleeps with one thread', async () => {
    const {child, kill, gone} = stage.start({
      executable: {outside: '/bin/sh', inside: '/bin/node'}, arguments: ['-c', 'read x'],
      mounts: [], limits: CHECKER,
    });
    const check = makeThreadCheck(child.pid!, '/bin/node');
    await eventually('the shortage is seen', () => Array.from({length: 100}, check).some(Boolean));
    kill();
    await gone;
  });

  it('sees no shortage in a shell that calls itself Node.js', async () => {
    const host = hostOf(stage, `
      process.title = 'other';
      require('child_process').spawn('/bin/init/sh', ['-c', 'echo; read x'], {argv0: '/bin/node'})
        .stdout.once('data', () => say(1));`);
    await host.step([{box: 0, input: {kind: 'timer', nowMs: 0}}]);
    const looks = Array.from({length: 200}, makeThreadCheck(host.pid!, '/bin/node'));
    await host.close();
    expect(looks.at(-1)).to.equal(undefined);
  });

  it('ends what it started with it', async () => {
    const code = `for (let n = 0; n < 2; n++) ${LEAVES_A_PROCESS}`;
    await saidBy(stage, `${code} say(1);`);
    await untilNoProcess(stage);

    // This one ends by itself when it is asked again.
    const host =
      hostOf(stage, `${code} say(1); process.stdin.once('data', () => process.exit(0));`);
    const ask = (): Promise<unknown> => host.step([{box: 0, input: {kind: 'timer', nowMs: 0}}]);
    await ask();
    // These are bubblewrap, the shell, the program and its two children.
    expect(processesOf(stage)).to.have.length.at.least(5);
    expect(await ask().catch(String)).to.include('ended (code 0)');
    await untilNoProcess(stage);
    await host.close();
  });

  it('leaves no file and no place behind', async () => {
    // No other test takes this place when it is free again.
    const other = await ShutIn.start(this.ctx, {slot: 160});
    const opened = await other.stageOf({'log.ts': 'export {};'});
    await opened.compile();
    const {folder} = opened.equipment.place;
    const third = await ShutIn.start(this.ctx, {slot: 160});
    expect(third.sandbox.placeFolder, 'each has a place of its own').not.to.equal(folder);
    await third.close();
    await opened.close();
    expect(fs.existsSync(opened.folder)).to.equal(false);
    await other.close();
    expect(fs.existsSync(folder)).to.equal(false);
  });
});
