/**
 * Lists the members of the built-ins that a box can reach, on the Node.js that runs this file.
 *
 * fixtures/node-22-built-ins.json holds the result on Node.js 22.13.
 */
const GLOBALS = [
  'Array', 'ArrayBuffer', 'BigInt', 'Boolean', 'Buffer', 'DataView', 'Date', 'Error', 'Function',
  'Iterator', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Promise', 'Reflect', 'RegExp', 'Set',
  'String', 'Symbol', 'TextDecoder', 'TextEncoder', 'Uint8Array', 'WeakMap', 'WeakSet',
];
const MODULES = ['assert', 'buffer', 'events', 'util'];

/** Returns the names by their owner: {'Set.prototype': ['add', …]}. */
export function listBuiltIns(): Record<string, readonly string[]> {
  const owners: (readonly [string, object])[] = [
    ...GLOBALS.map(name => [name, Reflect.get(globalThis, name) as object] as const),
    ...MODULES.map(name => [name, process.getBuiltinModule(name)!] as const),
    ['util.types', process.getBuiltinModule('util').types],
    ['TypedArray', Object.getPrototypeOf(Uint8Array) as object],
  ];
  const prototypes = owners.filter(([, owner]) => typeof owner === 'function').map(
    ([name, owner]) => [`${name}.prototype`, Reflect.get(owner, 'prototype') as object] as const);
  return Object.fromEntries([...owners, ...prototypes]
    .map(([name, owner]) => [name, Object.getOwnPropertyNames(owner).sort()]));
}
