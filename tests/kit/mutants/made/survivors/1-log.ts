/**
 * Made mutants of lab 1 that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

export const groups: readonly Group[] = [
  {
    file: 'log.ts', reason: 'allowed',
    because: 'It answers what no leader asks.',
    sentence: {
      file: 'skeleton/log.ts',
      text: 'There is no right answer for an index up to lastIncludedIndex, 0 included, and ' +
        'no test asks for one.',
    },
    survivors: {
      'RaftLog.entriesFrom': [
        ['left out', 'if (index <= this.lastIncludedIndex)'],
        ['<= to <', 'if (index <= this.lastIncludedIndex)'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'allowed',
    because: 'Only indexes and the terms of entries have to be checked.',
    sentence: {
      file: 'skeleton/log.ts',
      text: 'throw an error if an index is negative or not an integer',
    },
    survivors: {
      'RaftLog.appendEntries': [
        ['left out', 'checkWhole(prevLogTerm, \'prevLogTerm\', 0);'],
        ['prevLogIndex for prevLogTerm', 'checkWhole(prevLogTerm, \'prevLogTerm\', 0);'],
      ],
      'RaftLog.resetTo': [
        ['left out', 'checkIndex(lastIncludedIndex, \'lastIncludedIndex\');'],
        [
          'lastIncludedTerm for lastIncludedIndex',
          'checkIndex(lastIncludedIndex, \'lastIncludedIndex\');',
        ],
        ['left out', 'checkWhole(lastIncludedTerm, \'lastIncludedTerm\', 0);'],
        [
          'lastIncludedIndex for lastIncludedTerm',
          'checkWhole(lastIncludedTerm, \'lastIncludedTerm\', 0);',
        ],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'allowed',
    because: 'It takes the last entry of a snapshot for equal.',
    sentence: {
      file: 'skeleton/log.ts',
      text: 'what a snapshot covers is committed, so all servers agree on it',
    },
    survivors: {
      'RaftLog.appendEntries': [
        ['>= to >', 'if (prevLogIndex >= this.lastIncludedIndex && this.termAt(p…'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'guarded',
    because: 'What is no number is no whole one.',
    guard: {
      file: 'reference/log.ts',
      text: 'if (!Number.isSafeInteger(value) || value < least)',
    },
    survivors: {
      checkWhole: [
        ['left out', 'if (typeof value !== \'number\')'],
        ['least for value', 'if (typeof value !== \'number\')'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'guarded',
    because: 'The term of what is no entry is no number, or cannot be read.',
    guard: {
      file: 'reference/log.ts',
      text: 'checkWhole(entry.term, `${argument}.term`, 1);',
    },
    survivors: {
      checkEntry: [
        ['left out', 'if (typeof entry !== \'object\' || entry === null)'],
        ['without entry === null', 'if (typeof entry !== \'object\' || entry === null)'],
        [
          'without typeof entry !== \'object\'',
          'if (typeof entry !== \'object\' || entry === null)',
        ],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'allowed',
    because: 'It takes a command that is no JSON.',
    sentence: {
      file: 'labs/1-log/README.md',
      text: 'A command is any JSON',
    },
    survivors: {
      checkEntry: [
        ['left out', 'if (entry.command === undefined) throw new TypeError(`${arg…'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'guarded',
    because: 'What is no array has no entries to go through.',
    guard: {
      file: 'reference/log.ts',
      text: 'for (const [offset, entry] of entries.entries())',
    },
    survivors: {
      checkEntries: [
        ['left out', 'if (!Array.isArray(entries))'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'no difference',
    because: 'No entry has term 0.',
    survivors: {
      'RaftLog.lastTerm': [
        ['?? to ||', 'return this.entries.at(-1)?.term ?? this.lastIncludedTerm;'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'no difference',
    because: 'Behind the last new entry nothing is left to compare or to add.',
    survivors: {
      'RaftLog.appendEntries': [
        ['< to <=', 'while (offset < entries.length && this.entries[position]?.t…'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'no difference',
    because: 'Discarding what is gone puts the same values in their places.',
    survivors: {
      'RaftLog.discardThrough': [
        ['<= to <', 'if (index <= this.lastIncludedIndex) return;'],
      ],
    },
  },
  {
    file: 'log.ts', reason: 'allowed',
    because: 'Only the words of an error differ.',
    sentence: {
      file: 'skeleton/log.ts',
      text: 'You can use any class of Error',
    },
    survivors: {
      describe: [
        ['left out', 'if (value === null || value === undefined) return String(va…'],
        ['always true', 'if (value === null || value === undefined) return String(va…'],
        [
          'without value === undefined',
          'if (value === null || value === undefined) return String(va…',
        ],
        ['without value === null', 'if (value === null || value === undefined) return String(va…'],
        ['always true', 'return typeof value === \'object\' ? \'an object\' : `a ${typeo…'],
        ['always false', 'return typeof value === \'object\' ? \'an object\' : `a ${typeo…'],
      ],
    },
  },
];
