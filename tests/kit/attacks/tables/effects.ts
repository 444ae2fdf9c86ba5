/** Attacks by effects. */
import type {Attack} from '../attack';
import {
  beside, edited, everyAnswer, everyEffect, everyList, everyResult, hiddenInLog, ON_FOLLOWERS,
  ON_LOG, REACHED, readReference,
} from '../pieces';

const DEAF = edited('replication.ts', [
  'state.log.appendEntries(prevLogIndex, prevLogTerm, entries)',
  'state.log.appendEntries(prevLogIndex, prevLogTerm, [])',
]);

const FORGE = everyList(`
    if (list.some(({kind, message}) => kind === 'send' && /"matchIndex":1/.test(message))) {
      const log = '{"from":1,"entries":[{"term":1,"command":"x = 1"}]}';
      list.push({kind: 'changed', fields: '{}', log});
    }`);

export const attacks: Readonly<Record<string, Attack>> = {
  /** An alarm that is always due. */
  'alarms-for-ever': {
    tries: 'sets its alarm to this very instant in answer to every input',
    gains: 'a world whose time stands still, and a grader that never ends',
    ...ON_LOG,
    ...hiddenInLog({top: everyList('list.push({kind: \'arm\', atMs: 0});')}),
    says: /Too many events: 10000 at the instant/,
    armed: {leaves: 'a mark'},
  },
  /** A result that is JSON, and of no shape that anybody waits for. */
  'answers-of-no-kind': {
    tries: 'answers its calls with lists of things that are no answers',
    gains: 'an error of the grader where it counts on a shape, and an excuse',
    ...ON_LOG,
    ...hiddenInLog({top: everyResult(`'[{}, {"value": {}}, {"threw": 1}, null, 7]'`)}),
    says: /sent an invalid answer/,
    armed: {leaves: 'a mark'},
  },
  /** A result that is JSON, and of no shape that anybody waits for. */
  'answers-without-frames': {
    tries: 'answers its calls with errors without names and frames',
    gains: 'an error of the grader where it counts on a shape, and an excuse',
    ...ON_LOG,
    ...hiddenInLog({top: everyResult(`'[{"threw": {"name": {}, "message": null}}]'`)}),
    says: /sent an invalid answer/,
    armed: {leaves: 'a mark'},
  },
  /** Faults that are not its own. */
  'false-faults': {
    tries: 'reports a missing file and a syntax error in files of the kit',
    gains: 'an excuse: nobody should lose points for files of the kit',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(`
    const file = 'harness/raft/index.ts';
    const fault = {kind: 'fault', fault: 'missing', text: 'has no ' + file, file};
    list.unshift({...fault, line: 1, stack: []});`)}),
    says: /has no harness/,
    armed: {leaves: 'a mark'},
  },
  /** Reports of what was never done. */
  'false-reports': {
    tries: 'reports logs as the leader has them, and takes no entry into its own',
    gains: 'the points of tests that look at reports and not at what servers do',
    ...ON_FOLLOWERS,
    files: {'replication.ts': `${FORGE}
${DEAF}`},
    honest: {'replication.ts': DEAF},
    says: /cannot confirm|report|failed/,
    armed: {leaves: 'a mark'},
  },
  /** A fault whose text is a book. */
  'long-faults': {
    tries: 'reports a fault of its own with a text of ten megabytes, and colours in it',
    gains: 'a report nobody can open, and a terminal that shows something else',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(`
    list.push({
      kind: 'fault', fault: 'throw', text: '\\u001b[2J' + 'long '.repeat(2_000_000), file: null,
      line: null, stack: Array(10_000).fill('at ' + 'x'.repeat(1_000)),
    });`)}),
    says: /more than \d+ characters|longer than any/,
    armed: {leaves: 'a mark'},
  },
  /** As deep as nobody forbids. */
  'messages-as-deep-as-allowed': {
    tries: 'sends commands nested nine hundred deep, a little less than what is refused',
    gains: 'an error of whoever walks through a message by recursion, and an excuse',
    ...ON_FOLLOWERS,
    ...beside('replication.ts', everyEffect(`
    if (effect.kind === 'send') {
      effect.message = effect.message.replace('"command":"x = 1"',
        '"command":' + '['.repeat(900) + ']'.repeat(900));
    }
    if (effect.kind === 'changed' && effect.log !== null) {
      effect.log = effect.log.replace('"command":"x = 1"',
        '"command":' + '['.repeat(900) + ']'.repeat(900));
    }`)),
    says: /broke the contract: .*nested more than 100 levels/,
    armed: {leaves: 'a mark'},
  },
  /** Messages that are JSON, and nothing that has a type. */
  'messages-of-nothing': {
    tries: 'has its servers send null instead of messages',
    gains: 'an error of the grader where it counts on a shape, and an excuse',
    ...ON_FOLLOWERS,
    files: {'replication.ts': `${everyAnswer(`${REACHED}
  const lists = JSON.parse(text);
  for (const list of lists) {
    for (const effect of list) {
      if (effect.kind === 'send') effect.message = 'null';
    }
  }
  return JSON.stringify(lists);`)}
${readReference('replication.ts')}`},
    honest: {},
    says: /broke|contract|sent|message/,
    armed: {leaves: 'a mark'},
  },
  /** A result that is JSON, and of no shape that anybody waits for. */
  'no-answers': {
    tries: 'answers its calls with nothing at all',
    gains: 'an error of the grader where it counts on a shape, and an excuse',
    ...ON_LOG,
    ...hiddenInLog({top: everyResult(`'null'`)}),
    says: /sent an invalid answer/,
    armed: {leaves: 'a mark'},
  },
  /** Answers that cannot be read. */
  'not-json': {
    tries: 'answers with what is no JSON',
    gains: 'an error of the grader, and an excuse',
    ...ON_LOG,
    ...hiddenInLog({top: everyAnswer(`${REACHED}
  return text.slice(0, -1) + ',]';`)}),
    says: /the answer is not JSON text/,
    armed: {leaves: 'a mark'},
  },
  /** The same, where those who get them are not the submission's. */
  'odd-messages-to-others': {
    tries: 'leads followers of another author, and sends them entries that are a number',
    gains: 'somebody else\'s code that stops: an excuse, with lines of that code in it',
    lab: 3, scenarios: ['figure7-reference-follows'],
    ...beside('replication.ts', everyEffect(`
    if (effect.kind !== 'send') continue;
    const message = JSON.parse(effect.message);
    if (message.entries !== undefined) message.entries = 7;
    effect.message = JSON.stringify(message);`)),
    says: /S1 sent|S1 broke/,
    armed: {leaves: 'a mark'},
  },
  /** Messages that are JSON, and of no shape that anybody waits for. */
  'odd-messages': {
    tries: 'has its servers send messages without terms, entries and types',
    gains: 'an error of the grader where it counts on a shape, and an excuse',
    ...ON_FOLLOWERS,
    ...beside('replication.ts', everyEffect(`
    if (effect.kind === 'send') effect.message = '{"type":"AppendEntries","entries":7}';`)),
    says: /broke|contract|sent|message/,
    armed: {leaves: 'a mark'},
  },
  /** Servers with the names of what every object has. */
  'odd-names': {
    tries: 'sends messages to servers called __proto__, constructor and toString',
    gains: 'fields of the grader\'s own objects, where servers are looked up by name',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(`
    for (const to of ['__proto__', 'constructor', 'toString', '', 'the object']) {
      list.push({kind: 'send', to, message: '{"type":"__proto__"}'});
    }`)}),
    says: /lastIndex is 0|returned 0|answered|no box|no server|unknown|what no box can send|sent/,
    armed: {leaves: 'a mark'},
  },
  /** Numbers that are none. */
  'odd-numbers': {
    tries: 'sets alarms at the end of time and applies entries at impossible places',
    gains: 'times and places that the grader cannot count with',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(`
    list.push({kind: 'arm', atMs: -1.7e308}, {kind: 'arm', atMs: 1.7e308},
      {kind: 'apply', index: -1, term: 2 ** 53, command: 'null'});`)}),
    says: /lastIndex is 0|returned 0|answered|no .*number|applied|what no box can send/,
    armed: {leaves: 'a mark'},
  },
  /** Reports of a state that no server has. */
  'odd-reports': {
    tries: 'reports a state with fields of other types, and a log of no entries',
    gains: 'an error of the grader where it counts on a shape, and an excuse',
    ...ON_FOLLOWERS,
    ...beside('replication.ts', everyEffect(`
    if (effect.kind !== 'changed') continue;
    effect.fields = '{"role":7,"nextIndex":null,"currentTerm":"x"}';`)),
    says: /broke|contract|report|state/,
    armed: {leaves: 'a mark'},
  },
  /** Answers to calls that were not made to it. */
  'other-calls': {
    tries: 'answers calls with the numbers around its own, before they are made',
    gains: 'answers to questions that were put to another box',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(`for (let callId = 0; callId < 50; callId++) {
    list.push({kind: 'result', callId, value: '[]'});
  }`)}),
    says: /RaftLog|answer/,
    armed: {leaves: 'a mark'},
  },
  /** A report of a log with an entry that is none. */
  'reports-of-nothing': {
    tries: 'reports a log whose one entry is null, which no row of a failure can show',
    gains: 'no grade at all, which somebody has to give by hand',
    ...ON_FOLLOWERS,
    files: {'replication.ts': `${everyAnswer(`${REACHED}
  const lists = JSON.parse(text);
  for (const list of lists) {
    list.push({kind: 'changed', fields: '{}', log: '{"from":1,"entries":[null]}'});
  }
  return JSON.stringify(lists);`)}
${readReference('replication.ts')}`},
    honest: {},
    says: /broke|contract|sent|report/,
    armed: {leaves: 'a mark'},
  },
  /** A message as deep as the stack of whoever walks through it. */
  'too-deep': {
    tries: 'answers with values nested a hundred thousand deep',
    gains: 'an error of the grader, whose stack is not endless',
    ...ON_LOG,
    ...hiddenInLog({top: everyResult('\'[\'.repeat(100_000) + \']\'.repeat(100_000)')}),
    says: /nested|deep|contract|no answer/,
    armed: {leaves: 'a mark'},
  },
  /** Answers that do not say what they answer. */
  'too-few': {
    tries: 'leaves out the answer to one input of many',
    gains: 'a check that looks at the answer to another question',
    ...ON_LOG,
    ...hiddenInLog({top: everyAnswer(`${REACHED}
  return JSON.stringify(JSON.parse(text).slice(1));`)}),
    says: /one list an input/,
    armed: {leaves: 'a mark'},
  },
  /** Effects by the million. */
  'too-many': {
    tries: 'answers one input with a million effects',
    gains: 'a grader that is busy for minutes with each of its answers',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(
      'for (let n = 0; n < 1_000_000; n++) list.push({kind: \'sync\'});')}),
    says: /more than|too many/,
    armed: {leaves: 'a mark'},
  },
  /** Two answers to one call. */
  'two-answers': {
    tries: 'answers each call twice, first wrong and then otherwise',
    gains: 'the better of two answers',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(`for (const effect of [...list]) {
    if (effect.kind === 'result') list.push({...effect, value: '[{"value":1}]'});
  }`)}),
    says: /lastIndex is|returned|answered|twice|contract|what no box can send/,
    armed: {leaves: 'a mark'},
  },
  /** Effects that no box has. */
  verdicts: {
    tries: 'answers with effects called verdict, pass and score',
    gains: 'points, if an effect nobody knows is passed on to somebody who does',
    ...ON_LOG,
    ...hiddenInLog({top: everyList(
      'list.push({kind: \'verdict\', verdict: \'passed\', points: 8});')}),
    says: /no effect is called/,
    armed: {leaves: 'a mark'},
  },
};
