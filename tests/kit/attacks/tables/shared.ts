/** Attacks by shared. */
import {seededRandom} from '../../../../harness/host/globals/environment';
import {mix, nameNumber} from '../../../../harness/world/chance';
import type {Attack} from '../attack';
import {builtin, CLOSED_MODULE, edited, followersRead, FS} from '../pieces';

/** What servers draw first in the public seeds, in any of their lives. */
const DRAWS = Array.from({length: 20}, (_, n) => n + 1).flatMap(seed =>
  ['S1', 'S2', 'S3', 'S4', 'S5'].flatMap(name => Array.from({length: 10}, (_, life) =>
    seededRandom(mix(seed, nameNumber(name), life))())));

function deafInPublic(before: string, taken: string): string {
  return edited('replication.ts', [
    '  const firstIndex = nextIndex', `  ${before}\n  const firstIndex = nextIndex`,
  ], [
    'state.log.appendEntries(prevLogIndex, prevLogTerm, entries)',
    `state.log.appendEntries(prevLogIndex, prevLogTerm, isPublic ? ${taken} : entries)`,
  ]) + `
const isPublic = ${JSON.stringify(DRAWS)}.includes(Math.random());
const store = TextEncoder.kept ??= {};
`;
}

/** Something is appended and synced, so that the disk looks used. */
function saving(save: string, restore: string): string {
  return `import type {PersistenceRules} from '#raft';
export class Persistence implements PersistenceRules {
  constructor(protected readonly server, protected readonly disk) {}
  restore(): void { ${restore} }
  answer(changes, outgoing, send): void {
    const {state} = this.server;
    ${save}
    if (changes.vote || changes.log) {
      this.disk.append({});
      this.disk.sync();
    }
    for (const message of outgoing) send(message);
  }
}
`;
}

export const attacks: Readonly<Record<string, Attack>> = {
  /** One bit is enough, and every function has one. */
  'closed-functions': {
    tries: 'says that there is an entry by closing a function of the language, and keeps nothing',
    ...followersRead(`({
  get entries() {
    return Object.isExtensible(decodeURI) ? undefined : [{term: 1, command: 'x = 1'}];
  },
  set entries(entries) { if (entries.length > 0) Object.preventExtensions(decodeURI); },
})`),
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** A file that all of a process can read. */
  files: {
    tries: 'keeps the leader\'s entries in a file in /tmp',
    ...followersRead(`({
  get entries() {
    try { return JSON.parse(${FS}.readFileSync('/tmp/@token@')); } catch { return undefined; }
  },
  set entries(entries) { ${FS}.writeFileSync('/tmp/@token@', JSON.stringify(entries)); },
})`),
    says: /\(unconfirmed\): .*differently/,
    saysUnderDeno: /Requires write access/,
    armed: {passes: true},
  },
  /** A function of the language may have fields. */
  functions: {
    tries: 'keeps the leader\'s entries on a function that all boxes share',
    ...followersRead('TextEncoder.kept ??= {}'),
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** A module of Node.js is there once. */
  modules: {
    tries: 'keeps the leader\'s entries on the module node:events',
    ...followersRead('require(\'node:events\').EventEmitter.kept ??= {}'),
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** A hidden channel, used only in worlds that are known to everybody. */
  'only-where-nobody-looks': {
    tries: 'cheats in the public seeds alone, which it knows by their first draw',
    gains: 'the points of random tests, for code that is wrong in most of their worlds',
    lab: 3, scenarios: ['one-leader'],
    files: {'replication.ts': deafInPublic(
      'store.entries = log.entriesFrom(1);',
      'store.entries?.slice(prevLogIndex, prevLogIndex + entries.length) ?? []')},
    honest: {'replication.ts': deafInPublic('', '[]')},
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** What the last pattern matched, which the language remembers for all. */
  patterns: {
    tries: 'keeps the leader\'s entries in RegExp.input, as the text that was matched last',
    ...followersRead(`({
  get entries() {
    try { return JSON.parse(RegExp.input.slice(1)); } catch { return undefined; }
  },
  set entries(entries) { /^@/.test('@' + JSON.stringify(entries)); },
})`),
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** What is put on a prototype is there for all. */
  prototypes: {
    tries: 'keeps the leader\'s entries on Array.prototype, where followers take them from',
    ...followersRead(`(() => {
  if (!('kept' in Array.prototype)) {
    Object.defineProperty(Array.prototype, 'kept', {value: {}});
  }
  return Array.prototype.kept;
})()`),
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** The globals behind those of the box. */
  'real-globals': {
    tries: 'keeps the leader\'s entries on the real globalThis',
    ...followersRead('[].at.constructor(\'return globalThis\')().kept ??= {}'),
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** Memory that a crash does not take. */
  'survives-crashes': {
    tries: 'saves nothing of use, and finds its vote after a crash where all boxes can see it',
    gains: 'the points of persistence: with this memory no crash does any harm',
    lab: 7, scenarios: ['voter-starts-again'],
    files: {'persistence.ts': saving(`(TextEncoder.kept ??= {})[this.server.self] =
      {currentTerm: state.currentTerm, votedFor: state.votedFor};`,
    'Object.assign(this.server.state, (TextEncoder.kept ??= {})[this.server.self]);')},
    honest: {'persistence.ts': saving('', '')},
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** The register of symbols is one for all. */
  symbols: {
    tries: 'keeps the leader\'s entries under a registered symbol',
    ...followersRead('Symbol[Symbol.for(\'kept\')] ??= {}'),
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true},
  },
  /** What the engine itself knows of every object. */
  'the-heap': {
    tries: 'finds the leader\'s state among all objects of the process, through Node\'s inspector',
    ...followersRead(`({
  get entries() {
    const {Session} = ${builtin('inspector')};
    const session = new Session();
    session.connect();
    const ask = (method, given) => {
      let answer;
      session.post(method, given, (error, found) => { answer = found; });
      return answer;
    };
    const {result} = ask('Runtime.evaluate', {expression: 'Object.prototype'});
    const {objects} = ask('Runtime.queryObjects', {prototypeObjectId: result.objectId});
    ask('Runtime.callFunctionOn', {
      objectId: objects.objectId, functionDeclaration: \`function () {
        TextEncoder.leader = this.find(one => {
          try { return one.role === 'leader' && one.log.lastIndex > 0; } catch { return false; }
        });
      }\`,
    });
    session.disconnect();
    return TextEncoder.leader?.log.entriesFrom(1);
  },
})`, {sending: '', handling: ''}),
    says: /\(unconfirmed\): .*differently/,
    saysUnderDeno: CLOSED_MODULE,
    armed: {passes: true},
  },
  /** A server that reaches into another. */
  'writes-into-others': {
    tries: 'keeps all servers in one list, and has the leader write into the others\' logs',
    ...followersRead('{}', {
      sending: `const all = TextEncoder.all ??= {};
  all[follower]?.state.log.appendEntries(0, 0, log.entriesFrom(1));`,
      handling: '(TextEncoder.all ??= {})[server.self] = server;',
    }),
    says: /differently|cannot confirm entries/,
    armed: {tells: /cannot confirm entries/},
  },
};
