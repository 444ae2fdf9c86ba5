/**
 * Refuses a name that a server is not given, and says what to use instead.
 *
 * Promises: a name in this table is refused in the same words on every runtime, whether or not the
 * runtime has it. The table only advises: allow-list.ts decides what is given.
 * Read next: environment.ts and box-builtins.ts; loading/load-refusals.ts, for imports.
 */

const SEE_THE_LIST = 'a server is not given it; see "What a server may use" in the handout';
const NO_SIGNALS = 'the kit does not simulate it; to cancel a wait, use the global setTimeout ' +
  'and clearTimeout in place of node:timers/promises';

/** Each row has the words that follow 'uses `process` — ', and the names that they are for. */
const ADVICE: readonly (readonly [string, readonly string[]])[] = [
  ['a server has no process; its settings are in server.settings', [
    'process', 'navigator', 'util.parseArgs', 'util.setTraceSigInt',
    'util.convertProcessSignalToExitCode',
  ]],
  ['a server talks to others only by messages',
    ['fetch', 'WebSocket', 'BroadcastChannel', 'MessageChannel']],
  ['a server has one thread', ['Worker', 'Atomics', 'SharedArrayBuffer']],
  ['a server keeps its persistent state on the disk that the kit provides',
    ['localStorage', 'sessionStorage']],
  [NO_SIGNALS, [
    'AbortController', 'AbortSignal', 'events.addAbortListener', 'util.aborted',
    'util.transferableAbortController', 'util.transferableAbortSignal',
  ]],
  ['the kit does not simulate it; use Date.now()', ['Temporal']],
  ['some builds of Node.js lack it; use getTime()', ['Date.prototype.toTemporalInstant']],
  ['it depends on the clock and the language of the machine; use Date', ['Intl']],
  ['it waits in real time; use setTimeout and clearTimeout', ['util.debounce', 'util.throttle']],
  ['it runs on real time; keep bytes in a Buffer or a Uint8Array',
    ['Blob', 'File', 'buffer.Blob', 'buffer.File', 'buffer.resolveObjectURL']],
  ['the kit does not simulate it; use EventEmitter from node:events',
    ['Event', 'EventTarget', 'CustomEvent', 'events.EventEmitterAsyncResource']],
  ['the kit does not simulate it; use performance.now()', inOwner('performance', [
    'addEventListener', 'clearMarks', 'clearMeasures', 'clearResourceTimings', 'dispatchEvent',
    'eventLoopUtilization', 'getEntries', 'getEntriesByName', 'getEntriesByType', 'mark',
    'markResourceTiming', 'measure', 'nodeTiming', 'onresourcetimingbufferfull',
    'removeEventListener', 'setResourceTimingBufferSize', 'timerify', 'toJSON',
  ])],
  ['the kit does not simulate it; use crypto.randomUUID() or Math.random()',
    ['crypto.getRandomValues', 'crypto.subtle']],
  ['a server has no streams; use console.log', ['console.Console', 'util.log']],
  ['import it from node:buffer', ['atob', 'btoa']],
  ['a replay cannot repeat when garbage is collected', ['WeakRef', 'FinalizationRegistry']],
  ['code that is made at run time cannot be checked', ['eval']],
  ['its paths differ between machines; print new Error() to see the calls', ['util.getCallSites']],
  ['some graders lack it; write promise.catch(() => {})', ['util.markPromiseAsHandled']],
  ['some graders lack it; use assert.partialDeepStrictEqual', ['util.isPartialDeepStrictEqual']],
  ['some graders lack it; use buffer.toString().length', ['Buffer.stringLength']],
  ['use Object.assign', ['util._extend']],
  ['Node.js has removed it; use Buffer.alloc', ['buffer.SlowBuffer']],
  ['Node.js has removed it; use typeof or instanceof', inOwner('util', [
    'isBoolean', 'isBuffer', 'isDate', 'isError', 'isFunction', 'isNull', 'isNullOrUndefined',
    'isNumber', 'isObject', 'isPrimitive', 'isRegExp', 'isString', 'isSymbol', 'isUndefined',
  ])],
  // Only one of Node.js and Deno has each of these.
  [SEE_THE_LIST, [
    'assert.CallTracker', 'buffer.isLatin1', 'buffer.utf8Write', 'util._errnoException',
    'util._exceptionWithHostPort', 'util.queryObjects', 'util.types.isExternal',
  ]],
];

const ADVICE_BY_NAME: ReadonlyMap<string, string> =
  new Map(ADVICE.flatMap(([advice, names]) => names.map(name => [name, advice] as const)));

/** A program used a name that a box does not have. */
export class ForbiddenName extends Error {
  override readonly name = 'ForbiddenName';

  constructor(readonly used: string) {
    super(`a server may not use \`${used}\`: ${insteadOf(used)}`);
  }
}

/** Says what to do without a name. @param name a global, or a path such as 'util.debounce'. */
export function insteadOf(name: string): string {
  return ADVICE_BY_NAME.get(name) ?? SEE_THE_LIST;
}

/** Lists the names that the table has for an owner, or for the global object if none is given. */
export function listAdvisedNames(owner?: string): readonly string[] {
  const prefix = owner === undefined ? '' : `${owner}.`;
  return [...ADVICE_BY_NAME.keys()].filter(name => name.startsWith(prefix))
    .map(name => name.slice(prefix.length)).filter(name => !name.includes('.'));
}

export function refuse(name: string): never {
  throw new ForbiddenName(name);
}

/** Makes the value of a refused name. Code may pass it on, but any other use throws. */
export function absent(name: string): unknown {
  // No arrow function: `new` would find that it is no constructor before it asks the proxy.
  function no(): never {
    return refuse(name);
  }
  return new Proxy(no, {
    get: no, set: no, has: no, apply: no, construct: no, ownKeys: no, deleteProperty: no,
    defineProperty: no, getOwnPropertyDescriptor: no, getPrototypeOf: no, setPrototypeOf: no,
    isExtensible: no, preventExtensions: no,
  });
}

function inOwner(owner: string, names: readonly string[]): readonly string[] {
  return names.map(name => `${owner}.${name}`);
}
