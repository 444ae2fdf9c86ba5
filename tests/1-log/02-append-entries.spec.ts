/**
 * Tables of the receiver's rules: what one AppendEntries does to one log.
 *
 * Paper: §5.3; Figure 2, "AppendEntries RPC", steps 2 to 4; Figures 6, 7 and 8.
 */
import {lab, scenario, section, table} from '../../harness/scenario';
import type {Past, Scene} from '../../harness/scenario';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {termsOf} from './log-notation';
import {LogScript} from './log-script';

/** `prev` is prevLogIndex/prevLogTerm; logs and entries are drawn as in Figure 7. */
interface Request {
  readonly log: string;
  readonly prev: string;
  readonly entries: string;
  /** What the log holds then; 'refused' if it holds what it held, and answers false. */
  readonly after: string;
  readonly because: string;
  /** Brings a new log to `log` in another way than by appends. */
  readonly reach?: (script: LogScript) => LogScript;
}

const checks: Request[] = [
  {log: '',          prev: '0/0', entries: '1',     after: '1',
    because: 'prevLogIndex 0 always matches'},
  {log: '',          prev: '0/0', entries: '',      after: '',
    because: 'an empty log accepts a heartbeat with prevLogIndex 0'},
  {log: '1 1',       prev: '2/1', entries: '1',     after: '1 1 1',
    because: 'the log has the entry before the new ones, in the right term'},
  {log: '1 1',       prev: '2/1', entries: '',      after: '1 1',
    because: 'a heartbeat that matches changes nothing'},
  {log: '1 1',       prev: '2/1', entries: '2 3',   after: '1 1 2 3',
    because: 'the terms of new entries may increase'},
  {log: '',          prev: '1/1', entries: '1',     after: 'refused',
    because: 'an empty log refuses prevLogIndex 1'},
  {log: '1 1',       prev: '3/1', entries: '1',     after: 'refused',
    because: 'prevLogIndex is one past the end of the log'},
  {log: '1 1',       prev: '9/1', entries: '1 1',   after: 'refused',
    because: 'prevLogIndex is far past the end of the log'},
  {log: '1 1',       prev: '9/1', entries: '',      after: 'refused',
    because: 'a heartbeat is checked like any other request'},
  {log: '1 1 2',     prev: '3/3', entries: '3',     after: 'refused',
    because: 'the entry at prevLogIndex has an earlier term'},
  {log: '1 1 4 4',   prev: '3/3', entries: '3',     after: 'refused',
    because: 'the entry at prevLogIndex has a later term'},
  {log: '1 1 2',     prev: '3/3', entries: '',      after: 'refused',
    because: 'a heartbeat with the wrong prevLogTerm is refused'},
];

const conflicts: Request[] = [
  {log: '1 1 1',     prev: '2/1', entries: '2',     after: '1 1 2',
    because: 'the last entry conflicts'},
  {log: '1 1 1 1 1', prev: '2/1', entries: '2',     after: '1 1 2',
    because: 'the entries after a conflict are removed too'},
  {log: '1 1 2 2',   prev: '1/1', entries: '1 3 3', after: '1 1 3 3',
    because: 'the first new entry is already there, the second conflicts'},
  {log: '2 2 2',     prev: '0/0', entries: '3 3',   after: '3 3',
    because: 'the very first entry conflicts'},
  {log: '1 2 2 2',   prev: '1/1', entries: '2 2 3', after: '1 2 2 3',
    because: 'only the last new entry conflicts'},
  {log: '1 2 4',     prev: '1/1', entries: '3',     after: '1 3',
    because: 'an entry of term 3 replaces entries of terms 2 and 4 (Figure 8)'},
  {log: '1 1 5 5',   prev: '2/1', entries: '2 2 2', after: '1 1 2 2 2',
    because: 'a new entry wins even if its term is earlier'},
  {log: '1 1',       prev: '1/1', entries: '4294967297', after: '1 4294967297',
    because: 'a term may be too large for 32 bits'},
];

const late: Request[] = [
  {log: '1 1 2',     prev: '2/1', entries: '2',     after: '1 1 2',
    because: 'the last request arrives twice'},
  {log: '1 1 2 2 3', prev: '0/0', entries: '1 1',   after: '1 1 2 2 3',
    because: 'an old, short request covers the beginning of the log'},
  {log: '1 1 2 2 3', prev: '2/1', entries: '2',     after: '1 1 2 2 3',
    because: 'an old, short request covers the middle of the log'},
  {log: '1 1 2 2 3', prev: '2/1', entries: '',      after: '1 1 2 2 3',
    because: 'a heartbeat says nothing about the entries after prevLogIndex'},
  {log: '1 1 2 2 3', prev: '0/0', entries: '',      after: '1 1 2 2 3',
    because: 'a heartbeat with prevLogIndex 0 removes nothing'},
  {log: '1 1 2',     prev: '1/1', entries: '1 2 2', after: '1 1 2 2',
    because: 'the request overlaps the end of the log and goes beyond it'},
];

/** The leader of Figure 6 and its followers, from the top. */
const figure6Leader = '1 1 1 2 3 3 3 3';
const figure6 = [
  {follower: '1 1 1 2 3',       because: 'the first follower lacks three entries'},
  {follower: '1 1 1 2 3 3 3 3', because: 'the second follower is up to date'},
  {follower: '1 1',             because: 'the third follower lacks six entries'},
  {follower: '1 1 1 2 3 3 3',   because: 'the fourth follower lacks the last entry'},
];

/** The leader at the top of Figure 7, with the first entry of its own term. */
const figure7Leader = '1 1 1 4 4 5 5 6 6 6 8';
const figure7 = [
  {follower: '1 1 1 4 4 5 5 6 6',         fits: 9,  because: '(a) lacks an entry'},
  {follower: '1 1 1 4',                   fits: 4,  because: '(b) lacks many entries'},
  {follower: '1 1 1 4 4 5 5 6 6 6 6',     fits: 10, because: '(c) has an extra entry'},
  {follower: '1 1 1 4 4 5 5 6 6 6 7 7',   fits: 10, because: '(d) has two extra entries'},
  {follower: '1 1 1 4 4 4 4',             fits: 5,  because: '(e) has two wrong entries'},
  {follower: '1 1 1 2 2 2 3 3 3 3 3',     fits: 3,  because: '(f) has eight wrong entries'},
];

lab(1, 'log', () => {
  section('Figure 2', 'the consistency check', () => {
    table('an AppendEntries is accepted only if the entry before it matches', {
      points: 0.6, name: 'check', module: 'log', pastsBefore,
    }, checks, async ({object}, row) => {
      await scriptOf(object, row).run();
    });
  });

  section('§5.3', 'conflicts', () => {
    table('new entries replace a conflicting entry and all that follow it', {
      points: 0.5, name: 'conflict', module: 'log', pastsBefore,
    }, conflicts, async ({object}, row) => {
      await scriptOf(object, row).appendEntries(row.prev, row.entries, true).holds(row.after).run();
    });
  });

  section('§5.3', 'late and repeated requests', () => {
    table('entries that are already in the log stay, with all that follow them', {
      points: 0.45, name: 'late', module: 'log', pastsBefore,
    }, late, async ({object}, row) => {
      await scriptOf(object, row).run();
    });

    scenario('only index and term decide whether two entries are the same', {
      points: 0.05, name: 'terms-decide', module: 'log',
    }, async ({object}) => {
      const old = {term: 1, command: {put: 'x'}};
      const newer = {term: 2, command: {put: 'x'}};

      await new LogScript(object).appendAll([old, old, old])
        .keep('late', [old]).appendKept('0/0', 'late', [old])
        .holdsEntries([old, old, old], 'whole')
        .keep('newer', [newer]).appendKept('1/1', 'newer', [newer])
        .holdsEntries([old, newer], 'whole').run();
    });
  });

  section('Figure 6', 'several entries at once', () => {
    table('one AppendEntries adds all missing entries', {
      points: 0.2, name: 'figure6', module: 'log',
    }, figure6, async ({object}, {follower}) => {
      const count = termsOf(follower).length;

      await new LogScript(object).start(follower)
        .appendEntries(lastOf(figure6Leader, count), rest(figure6Leader, count), true)
        .holds(figure6Leader).run();
    });
  });

  section('Figure 7', 'six followers', () => {
    table('a leader backs up until the logs match, and then makes them equal', {
      points: 0.6, name: 'figure7', module: 'log',
    }, figure7, async ({object}, {follower, fits}) => {
      const script = new LogScript(object).start(follower);

      for (let index = 10; index > fits; index--) {
        script.appendEntries(lastOf(figure7Leader, index), rest(figure7Leader, index), false);
      }
      script.holds(follower)
        .appendEntries(lastOf(figure7Leader, fits), rest(figure7Leader, fits), true);

      await script.holds(figure7Leader).run();
    });
  });
});

/** The log was longer and was read, before a request replaced all of it. */
function pastsBefore(row: Request): readonly Past<Scene, Request>[] {
  if (row.log === '') return [];
  const longer = '90 '.repeat(termsOf(row.log).length + 2).trim();
  const reach = (script: LogScript): LogScript =>
    script.start(longer).holds(longer).appendEntries('0/0', row.log, true).holds(row.log);
  return [{
    told: 'the log had held more entries, of term 90', row: {...row, reach},
    // A log that cannot do this yet fails the table of conflicts.
    play: ({object}) => reach(new LogScript(object)).run(),
  }];
}

function scriptOf(object: ScriptedObject, row: Request): LogScript {
  const {log, prev, entries, after, reach = script => script.start(log)} = row;
  const isRefused = after === 'refused';
  return reach(new LogScript(object))
    .appendEntries(prev, entries, !isRefused).holds(isRefused ? log : after);
}

/** Index and term of a log's entry, '3/1'. */
function lastOf(drawn: string, index: number): string {
  return `${index}/${termsOf(drawn)[index - 1]}`;
}

/** What follows an index. */
function rest(drawn: string, index: number): string {
  return termsOf(drawn).slice(index).join(' ');
}
