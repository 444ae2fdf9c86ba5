/** Mistakes in log.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

const OWN_ENTRIES = '  private entries: LogEntry[] = [];';
const SHARED_ENTRIES = `
  private get entries(): LogEntry[] { return shared; }
  private set entries(entries: LogEntry[]) { shared = entries; }`;
const DECLARES_SHARED =
  ['function checkIndex(', 'let shared: LogEntry[] = [];\n\nfunction checkIndex('] as const;

export const mutants = mutantsOf(1, 'log.ts', {
  // entries
  'L-shared-array': {
    mistake: 'all logs of a process keep their entries in one array',
    harms: 'data',
    edits: [[OWN_ENTRIES, SHARED_ENTRIES], DECLARES_SHARED],
    caughtBy: ['append', 'array-out', 'two-logs', 'histories'],
    says: /^A new RaftLog is not empty after an earlier log got entries/,
    golden: true,
  },
  'L-shared-array-emptied': {
    mistake: 'all logs keep their entries in one array, and each new log empties it',
    harms: 'data',
    edits: [[OWN_ENTRIES, `${SHARED_ENTRIES}\n  constructor() { shared = []; }`], DECLARES_SHARED],
    caughtBy: ['two-logs'],
    says: /^A RaftLog changed when a second log was made/,
  },

  // lastIndex
  'L-copies-to-count': {
    mistake: 'copies the whole log to find its last index',
    harms: 'progress',
    edits: [
      ['    return this.lastIncludedIndex + this.entries.length;',
       '    return this.lastIncludedIndex + structuredClone(this.entries).length;'],
    ],
    caughtBy: ['long-log'],
    says: /is too slow for/,
  },

  // lastTerm
  'L-empty-throws': {
    mistake: 'lastTerm throws in an empty log',
    harms: 'progress',
    edits: [
      ['this.entries.at(-1)?.term ?? this.lastIncludedTerm',
       'this.entries[this.entries.length - 1]!.term'],
    ],
    caughtBy: ['entry-in', 'command-in', 'bad-index-1'],
    says: /threw TypeError in/,
  },
  'L-last-term-of-first': {
    mistake: 'lastTerm is the term of the first entry',
    harms: 'data',
    edits: [['this.entries.at(-1)?.term', 'this.entries.at(0)?.term']],
    caughtBy: ['figure7-6', 'entries-in', 'entry-out'],
    says: /returned 1 for lastTerm/,
  },

  // termAt
  'L-no-term-at-0': {
    mistake: 'has no term at index 0, so that nothing can come first',
    harms: 'progress',
    edits: [
      [`
    if (index === this.lastIncludedIndex) return this.lastIncludedTerm;
    if (index === 0) return 0;
`, ''],
    ],
    caughtBy: ['empty', 'append', 'commands'],
    says: /undefined for termAt\(0\)|refused an AppendEntries with prev=0\/0/,
  },

  // entryAt
  'L-entry-at-from-0': {
    mistake: 'entryAt counts from 0',
    harms: 'data',
    edits: [
      [`
  entryAt(index: number): LogEntry | undefined {
    checkIndex(index, 'index');
    return this.entries[this.positionOf(index)];`, `
  entryAt(index: number): LogEntry | undefined {
    checkIndex(index, 'index');
    return this.entries[index];`],
    ],
    caughtBy: ['check-1', 'check-5', 'figure6-2'],
    says: /wrong result for entryAt\(1\)/,
  },

  // entriesFrom
  'L-entries-from-from-0': {
    mistake: 'entriesFrom counts from 0 and leaves out the entry that was asked for',
    harms: 'data',
    edits: [
      ['    return this.entries.slice(this.positionOf(index));',
       '    return this.entries.slice(index);'],
    ],
    caughtBy: ['figure7-4', 'append', 'commands'],
    says: /wrong result for entriesFrom\(1\)/,
  },
  'L-entries-from-one': {
    mistake: 'entriesFrom gives one entry only',
    harms: 'data',
    edits: [
      ['    return this.entries.slice(this.positionOf(index));',
       '    return this.entries.slice(this.positionOf(index), index);'],
    ],
    caughtBy: ['figure7-3', 'figure7-4', 'append'],
    says: /wrong result for entriesFrom\(1\)/,
  },
  'no-array-past-the-end': {
    mistake: 'entriesFrom returns undefined in place of an empty array',
    harms: 'progress',
    edits: [
      ['    return this.entries.slice(this.positionOf(index));', `
    if (index > this.lastIndex) return undefined!;
    return this.entries.slice(this.positionOf(index));`],
    ],
    caughtBy: ['empty'],
    says: /answered entriesFrom\(1\) with undefined/,
  },
  'L-lends-array': {
    mistake: 'entriesFrom(1) hands out the array in which the entries are kept',
    harms: 'data',
    edits: [
      ['    return this.entries.slice(this.positionOf(index));',
       '    return index === 1 ? this.entries : this.entries.slice(this.positionOf(index));'],
    ],
    caughtBy: ['entries-out', 'array-out'],
    says: /caller modified taken\.length —|array that it had returned/,
  },
  'L-past-end-throws': {
    mistake: 'entriesFrom throws for the index behind the last entry',
    harms: 'progress',
    edits: [
      ['    return this.entries.slice(this.positionOf(index));', `
    if (index > this.lastIndex) throw new RangeError(\`index \${index} is past the end\`);
    return this.entries.slice(this.positionOf(index));`],
    ],
    caughtBy: ['check-2', 'figure6-3', 'figure6-4'],
    says: /threw RangeError in entriesFrom/,
  },

  // append
  'L-append-terms-fall': {
    mistake: 'append takes an entry of an earlier term',
    harms: 'nothing',
    edits: [['checkEntry(entry, \'entry\', this.lastTerm)', 'checkEntry(entry, \'entry\', 0)']],
    caughtBy: ['terms-rise'],
    says: /accepted a bad argument .* term/,
  },
  'L-append-returns-length-before': {
    mistake: 'append returns the position, counted from 0',
    harms: 'data',
    edits: [
      [`
    this.entries.push(frozenCopy(entry));
    return this.lastIndex;`, '    return this.entries.push(frozenCopy(entry)) - 1;'],
    ],
    caughtBy: ['terms-rise', 'two-logs', 'check-4'],
    says: /returned 0 for append/,
  },

  // checkIndex
  'L-index-unchecked': {
    mistake: 'takes any number for an index',
    harms: 'nothing',
    edits: [
      [`
  checkWhole(index, argument, 0);
}

function checkWhole`, `
  void [index, argument];
}

function checkWhole`],
    ],
    caughtBy: ['bad-index-2', 'bad-index-3', 'bad-index-4'],
    says: /accepted a bad argument .* index/,
  },

  // checkWhole
  'L-text-passes': {
    mistake: 'takes a text of digits for a number',
    harms: 'nothing',
    edits: [
      [`
  if (typeof value !== 'number') {
    throw new TypeError(\`\${argument} must be a number, but is \${describe(value)}\`);
  }
  if (!Number.isSafeInteger(value) || value < least) {`,
       '  if (value % 1 !== 0 || value < least || value > 2 ** 50) {'],
    ],
    caughtBy: ['bad-index-5', 'bad-term-4', 'bad-term-7'],
    says: /accepted a bad argument/,
  },
  'L-nan-passes': {
    mistake: 'refuses what is too small, and NaN is not',
    harms: 'nothing',
    edits: [['!Number.isSafeInteger(value) || value < least', 'value < least || value % 1 > 0']],
    caughtBy: ['bad-term-3', 'bad-term-6', 'bad-index-3'],
    says: /accepted a bad argument/,
  },
  'L-throws-text': {
    mistake: 'throws a text in place of an Error',
    harms: 'nothing',
    edits: [
      ['    throw new RangeError(`${argument} must be whole',
       '    throw (`${argument} must be whole'],
    ],
    caughtBy: ['bad-index-1', 'bad-index-2', 'bad-index-4'],
    says: /not an Error/,
  },

  // checkEntry
  'L-append-terms-must-rise': {
    mistake: 'refuses a second entry of the same term',
    harms: 'progress',
    edits: [['entry.term < termBefore', 'entry.term <= termBefore']],
    caughtBy: ['bad-term-8', 'bad-term-9', 'two-logs'],
    says: /threw RangeError in append\(/,
  },
  'L-refuses-falsy': {
    mistake: 'takes null, 0 and an empty text for no command',
    harms: 'progress',
    edits: [['entry.command === undefined', '!entry.command']],
    caughtBy: ['commands'],
    says: /threw TypeError in append/,
  },

  // checkEntries
  'L-prev-term-uncompared': {
    mistake: 'does not compare the first new entry with prevLogTerm',
    harms: 'nothing',
    edits: [
      ['  let termBefore = prevLogTerm;', `
  let termBefore = 0;
  void prevLogTerm;`],
    ],
    caughtBy: ['bad-term-9'],
    says: /accepted a bad argument .* term/,
  },
  'L-entries-may-fall': {
    mistake: 'does not compare the terms of new entries with each other',
    harms: 'nothing',
    edits: [['    termBefore = entry.term;\n', '']],
    caughtBy: ['bad-term-8'],
    says: /accepted a bad argument .* term/,
  },

  // frozenCopy
  'L-R30-freezes-in-place': {
    mistake: 'freezes the entry that it was given, and not what its command holds',
    harms: 'data',
    edits: [
      ['  return Object.freeze({term: entry.term, command: frozenJson(entry.command)});',
       '  return Object.freeze(entry);'],
    ],
    caughtBy: ['entry-out', 'entries-out', 'command-in'],
    says: /after the caller modified/,
  },
  'L-R30-hands-out': {
    mistake: 'copies on the way in, and hands out what it keeps',
    harms: 'data',
    edits: [
      ['  return Object.freeze({term: entry.term, command: frozenJson(entry.command)});',
       '  return structuredClone(entry);'],
    ],
    caughtBy: ['entries-out', 'entry-out'],
    says: /the caller modified taken/,
  },
  'L-R30-keeps-callers-objects': {
    mistake: 'keeps the very objects that it was given',
    harms: 'data',
    edits: [
      ['  return Object.freeze({term: entry.term, command: frozenJson(entry.command)});',
       '  return entry;'],
    ],
    caughtBy: ['entry-in', 'command-in', 'entries-in'],
    says: /the caller modified (entry|entries\[0\])\.\S+ —/,
    golden: true,
  },
  'L-R30-shallow-copy': {
    mistake: 'copies an entry, and not what its command holds',
    harms: 'data',
    edits: [
      ['  return Object.freeze({term: entry.term, command: frozenJson(entry.command)});',
       '  return {...entry};'],
    ],
    caughtBy: ['entries-in', 'entry-out', 'entries-out'],
    says: /after the caller modified/,
  },
  'L-R30-shallow-freeze': {
    mistake: 'freezes its copy of an entry, and not what the command holds',
    harms: 'data',
    edits: [
      ['  return Object.freeze({term: entry.term, command: frozenJson(entry.command)});',
       '  return Object.freeze({term: entry.term, command: entry.command});'],
    ],
    caughtBy: ['command-in', 'entries-in', 'entry-out'],
    says: /after the caller modified/,
  },
  'L-adds-index': {
    mistake: 'adds a field to the entries that it keeps',
    harms: 'nothing',
    edits: [
      ['  return Object.freeze({term: entry.term, command: frozenJson(entry.command)});',
       '  return Object.freeze({...entry, command: frozenJson(entry.command), kept: true});'],
    ],
    caughtBy: ['append'],
    says: /added a field to entry 1 in append\(\)/,
  },
  'L-commands-as-text': {
    mistake: 'keeps a command as a text',
    harms: 'data',
    edits: [
      ['  return Object.freeze({term: entry.term, command: frozenJson(entry.command)});',
       '  return Object.freeze({term: entry.term, command: String(entry.command)});'],
    ],
    caughtBy: ['entry-in', 'commands', 'command-in'],
    says: /changed entry 1 in/,
  },

  // frozenJson
  'L-R30-arrays-not-frozen': {
    mistake: 'hands out commands whose lists can be changed',
    harms: 'data',
    edits: [['Object.freeze(value.map(frozenJson))', 'value.map(frozenJson)']],
    caughtBy: ['entry-out'],
    says: /caller modified \S+values\[1\] —/,
  },
  'loses-odd-keys': {
    mistake: 'copies a command field by field, and loses what is called __proto__',
    harms: 'progress',
    edits: [
      [`
  return Object.freeze(Object.fromEntries(
    Object.entries(value).map(([key, field]) => [key, frozenJson(field)]),
  ));`, `
  const copy: Record<string, Json> = {};
  for (const [key, field] of Object.entries(value)) copy[key] = frozenJson(field);
  return Object.freeze(copy);`],
    ],
    caughtBy: ['keys-of-javascript', 'commands', 'awkward-copies'],
    says: /lost a key named __proto__/,
    hint: /structuredClone/,
  },
  'takes-frozen-for-safe': {
    mistake: 'keeps the caller\'s entry if that is frozen, though its command is not',
    harms: 'data',
    edits: [['  return Object.freeze({term: entry.term,',
             '  return Object.isFrozen(entry) ? entry : Object.freeze({term: entry.term,']],
    caughtBy: ['awkward-copies'],
    says: /changed at index 1 after the caller modified entry\.command\[0\] —/,
  },
});
