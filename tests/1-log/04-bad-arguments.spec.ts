/**
 * Tables of arguments that no log can take: each is refused with an error, and the log stays as it
 * was.
 *
 * Paper: Figure 2, "State": indexes and terms are whole numbers, and the first index is 1.
 */
import type {ScriptValue} from '../../harness/guests/scripted/script';
import {lab, section, table} from '../../harness/scenario';
import {LogScript} from './log-script';

const LOG = '1 1 4 4';

interface BadIndex {
  readonly index: ScriptValue;
  readonly because: string;
}

const indexes: BadIndex[] = [
  {index: -1, because: 'the index is negative'},
  {index: 1.5, because: 'the index is 1.5'},
  {index: {$special: 'NaN'}, because: 'the index is NaN'},
  {index: {$special: 'Infinity'}, because: 'the index is Infinity'},
  {index: '1', because: 'the index is a string'},
];

interface BadEntries {
  /** LOG if absent. */
  readonly log?: string;
  readonly method: 'append' | 'appendEntries';
  readonly given: readonly ScriptValue[];
  readonly because: string;
}

const entry = (term: ScriptValue): ScriptValue => ({term, command: 'x'});
const after2 = (...entries: ScriptValue[]): readonly ScriptValue[] => [2, 1, entries];

const NAN: ScriptValue = {$special: 'NaN'};

const terms: BadEntries[] = [
  {method: 'append', given: [entry(0)], log: '', because: 'append gets term 0'},
  {method: 'append', given: [entry(4.5)], because: 'append gets term 4.5'},
  {method: 'append', given: [entry(NAN)], because: 'append gets NaN as the term'},
  {method: 'append', given: [entry('4')], because: 'append gets a string as the term'},
  {method: 'appendEntries', given: after2(entry(-1)), because: 'appendEntries gets term -1'},
  {method: 'appendEntries', given: after2(entry(NAN)), because: 'appendEntries gets NaN as a term'},
  {
    method: 'appendEntries', given: after2(entry(5), entry('5')),
    because: 'the second entry is bad, so the first must not be stored either',
  },
  {
    method: 'appendEntries', given: after2(entry(5), entry(4)),
    because: 'the term decreases from one new entry to the next',
  },
  {
    method: 'appendEntries', given: [4, 4, [entry(3)]],
    because: 'the first new entry has a term below prevLogTerm',
  },
];

lab(1, 'log', () => {
  section('Figure 2', 'bad indexes', () => {
    table('a bad index causes an error', {
      points: 0.25, name: 'bad-index', module: 'log',
    }, indexes, async ({object}, {index}) => {
      await new LogScript(object).start(LOG)
        .refuses('termAt', [index], 'index')
        .refuses('entryAt', [index], 'index')
        .refuses('entriesFrom', [index], 'index')
        .refuses('appendEntries', [index, 1, [entry(5)]], 'prevLogIndex')
        .holds(LOG).run();
    });
  });

  section('§5.3', 'bad terms', () => {
    table('an entry with a bad term causes an error', {
      points: 0.35, name: 'bad-term', module: 'log',
    }, terms, async ({object}, {method, given, log = LOG}) => {
      await new LogScript(object).start(log).refuses(method, given, 'term').holds(log).run();
    });
  });
});
