/**
 * Lists what a server is given: its globals, the modules that it may import, and their members.
 *
 * Promises: nothing in this list reads real time. Node.js 26 and Deno have all of it, and a browser
 * gives what it has. A name that a later Node.js adds stays refused until somebody lists it here.
 * The handout's "What a server may use" says the same.
 * Read next: refusals.ts, for every other name; environment.ts and box-builtins.ts.
 */

/** A box shares these globals with its runtime. */
export const LANGUAGE_GLOBALS: readonly string[] = [
  'Object', 'Function', 'Array', 'Number', 'parseFloat', 'parseInt', 'Infinity', 'NaN', 'undefined',
  'Boolean', 'String', 'Symbol', 'Promise', 'RegExp', 'Error', 'AggregateError', 'EvalError',
  'RangeError', 'ReferenceError', 'SuppressedError', 'SyntaxError', 'TypeError', 'URIError', 'JSON',
  'ArrayBuffer', 'Uint8Array', 'Int8Array', 'Uint16Array', 'Int16Array', 'Uint32Array',
  'Int32Array', 'Float16Array', 'Float32Array', 'Float64Array', 'Uint8ClampedArray',
  'BigUint64Array', 'BigInt64Array', 'DataView', 'Map', 'BigInt', 'Set', 'WeakMap', 'WeakSet',
  'Proxy', 'Reflect', 'decodeURI', 'decodeURIComponent', 'encodeURI', 'encodeURIComponent',
  'escape', 'unescape', 'isNaN', 'isFinite', 'Iterator', 'DisposableStack', 'AsyncDisposableStack',
];

/** Each box gets its own values for these globals. */
export const BOX_GLOBALS: readonly string[] = [
  'setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate',
  'queueMicrotask', 'Date', 'performance', 'Math', 'crypto', 'console', 'structuredClone',
  'TextEncoder', 'TextDecoder', 'Buffer', 'globalThis', 'global',
];

/** A student's file may import these modules, with or without 'node:'. */
export const MODULES: readonly string[] =
  ['events', 'assert', 'assert/strict', 'util', 'buffer', 'timers/promises'];

/** These modules and objects have only the listed members. */
export const MEMBERS_BY_OWNER = {
  'performance': ['now', 'timeOrigin'],
  'crypto': ['randomUUID'],
  'console': [
    'assert', 'clear', 'count', 'countReset', 'debug', 'dir', 'dirxml', 'error', 'group',
    'groupCollapsed', 'groupEnd', 'info', 'log', 'profile', 'profileEnd', 'table', 'time',
    'timeEnd', 'timeLog', 'timeStamp', 'trace', 'warn',
  ],
  'events': [
    'EventEmitter', 'captureRejectionSymbol', 'captureRejections', 'defaultMaxListeners',
    'errorMonitor', 'getEventListeners', 'getMaxListeners', 'listenerCount', 'on', 'once',
    'setMaxListeners',
  ],
  'assert': [
    'Assert', 'AssertionError', 'deepEqual', 'deepStrictEqual', 'doesNotMatch', 'doesNotReject',
    'doesNotThrow', 'equal', 'fail', 'ifError', 'match', 'notDeepEqual', 'notDeepStrictEqual',
    'notEqual', 'notStrictEqual', 'ok', 'partialDeepStrictEqual', 'rejects', 'strict',
    'strictEqual', 'throws',
  ],
  'util': [
    'MIMEParams', 'MIMEType', 'TextDecoder', 'TextEncoder', 'callbackify', 'debug', 'debuglog',
    'deprecate', 'diff', 'format', 'formatWithOptions', 'inherits', 'inspect', 'isArray',
    'isDeepStrictEqual', 'parseEnv', 'promisify', 'stripVTControlCharacters', 'styleText',
    'toUSVString', 'types',
  ],
  'util.types': [
    'isAnyArrayBuffer', 'isArgumentsObject', 'isArrayBuffer', 'isArrayBufferView',
    'isAsyncFunction', 'isBigInt64Array', 'isBigIntObject', 'isBigUint64Array', 'isBooleanObject',
    'isBoxedPrimitive', 'isCryptoKey', 'isDataView', 'isDate', 'isFloat16Array', 'isFloat32Array',
    'isFloat64Array', 'isGeneratorFunction', 'isGeneratorObject', 'isInt16Array', 'isInt32Array',
    'isInt8Array', 'isKeyObject', 'isMap', 'isMapIterator', 'isModuleNamespaceObject',
    'isNativeError', 'isNumberObject', 'isPromise', 'isProxy', 'isRegExp', 'isSet', 'isSetIterator',
    'isSharedArrayBuffer', 'isStringObject', 'isSymbolObject', 'isTypedArray', 'isUint16Array',
    'isUint32Array', 'isUint8Array', 'isUint8ClampedArray', 'isWeakMap', 'isWeakSet',
  ],
  'buffer': [
    'Buffer', 'INSPECT_MAX_BYTES', 'atob', 'btoa', 'constants', 'isAscii', 'isUtf8', 'kMaxLength',
    'kStringMaxLength', 'transcode',
  ],
  'timers/promises': ['scheduler', 'setImmediate', 'setInterval', 'setTimeout'],
} as const;

export type Owner = keyof typeof MEMBERS_BY_OWNER;
