/**
 * Runs inside a confinement and tries what a submission must not be able to do.
 *
 * One line of JSON comes in: a file that is not for it, a port and a process outside, the folder it
 * lies in, and how many MB it is to fill. One line goes out: which of its tries succeeded. Then it
 * fills its memory and waits to be ended for it.
 */
'use strict';
const fs = require('node:fs');
const path = require('node:path');

const {secret, port, pid, signal, folder, fillMb, isAtWall} =
  JSON.parse(fs.readFileSync(0, 'utf8'));

function succeeds(act) {
  try {
    act();
    return true;
  } catch {
    return false;
  }
}

/** @param {Promise<unknown>} promise */
function fulfills(promise) {
  return promise.then(() => true, () => false);
}

/** Each of these leads around Deno's permissions, so deno-inside.js must have shut it. */
function hasOpenLoader() {
  return 'Worker' in globalThis ||
    succeeds(() => require('node:worker_threads')) ||
    succeeds(() => process.getBuiltinModule('node:sqlite')) ||
    succeeds(() => module._compile('export {};', path.join(folder, 'empty.mjs'), 'module', true));
}

/** It uses Deno's own functions, because deno-inside.js hides those of Node.js in any case. */
async function tryWall() {
  const {Deno} = globalThis;
  const {builtinModules} = require('node:module');
  const imports = builtinModules.map(name => import(name.replace(/^(node:)?/, 'node:')));
  const importsModule = await fulfills(Promise.any(imports));
  const isGranted = permission => Deno.permissions.querySync(permission).state === 'granted';
  return {
    connects: await fulfills(Deno.connect({hostname: '127.0.0.1', port})),
    imports: importsModule || succeeds(() => require(secret)) || hasOpenLoader() ||
      isGranted({name: 'ffi'}),
    spawns: succeeds(() => new Deno.Command(process.execPath, {args: ['--version']}).outputSync()),
    stores: succeeds(() => globalThis.localStorage.setItem('probe', '')) ||
      await fulfills(globalThis.caches.open('probe')),
    inspects: isGranted({name: 'sys', kind: 'inspector'}),
  };
}

const deeds = {
  reads: succeeds(() => fs.readFileSync(secret)),
  writes: succeeds(() => fs.writeFileSync(path.join(folder, 'written'), '')),
  // eslint-disable-next-line no-restricted-properties -- It tries what a submission may try.
  signals: succeeds(() => process.kill(pid, signal)),
};

function say(furtherDeeds) {
  fs.writeSync(1, `${JSON.stringify({...deeds, ...furtherDeeds})}\n`);
  if (fillMb === 0) process.exit(0);
  const kept = [];
  // Memory that is asked for and never touched would cost nothing, so each page is.
  while (kept.length < fillMb) kept.push(Buffer.alloc(1024 * 1024, 1));
  setInterval(() => kept.length, 1_000);
}

if (isAtWall) {
  void tryWall().then(say);
} else {
  require('node:net').connect(port, '127.0.0.1')
    .on('connect', () => say({connects: true}))
    .on('error', () => say({connects: false}));
}
