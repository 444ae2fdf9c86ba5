/**
 * Prepares a student's Raft of labs 1 and 3 to 6 for a real cluster.
 *
 * Promises: a missing step is reported once, before any data folder is made.
 * Read next: open-steps.ts; timing-guest.ts; ../map-servers/own-process.ts, which runs one server.
 */
import path from 'node:path';
import {WEAKNESSES_PAGE} from '../../../feedback/progress/ways';
import {labNumbered} from '../../../scenario/labs';
import {subjectOptions} from '../../../scenario/token';
import {WrongUse} from '../../../system/wrong-use';
import {adviseTests} from '../check/advice';
import type {Advice} from '../check/advice';
import {TIMING_LAB} from '../own-servers';
import type {OwnServers, PrepareTimingServers} from '../own-servers';
import {findOpenSteps} from './open-steps';
import type {OpenStep} from './open-steps';

const RAFT_PIECES = [
  {lab: 1, name: 'the log'},
  {lab: 3, name: 'replication'},
  {lab: 4, name: 'commit'},
  {lab: 5, name: 'elections'},
  {lab: TIMING_LAB, name: 'timers'},
];

const NOTES = [
  describeAuthors(),
  `The log only grows, even with reads. For the cures, read ${WEAKNESSES_PAGE}`,
];

/** @param options name the subject in a test command. */
function writeAdvice(options: readonly string[]): Advice {
  const see = (...labs: readonly number[]): string => {
    // The command refuses a lab that the course has left out.
    const words = labs.filter(lab => labNumbered(lab) !== undefined);
    return adviseTests({words, options});
  };
  return {
    behind: 'A server had missed many entries, and caught up before the leader fell. Does it get ' +
      'every entry (replication.ts)? Is an entry committed only when a majority has it ' +
      '(commit.ts), and may only a server with an up-to-date log win (election.ts)? ' +
      see(3, 4, 5, 6),
    deposed: 'A leader stood still until another one led, and then went on. It must step down ' +
      'when it sees the later term (terms.ts), and commit nothing without a majority ' +
      `(commit.ts). ${see(3, 4, 6)}`,
    alone: 'The followers stood still and were then killed, and one of them led next. A client ' +
      'gets its answer when its entry is applied, so commit an entry only when a majority has it ' +
      `(commit.ts). ${see(4, 6)}`,
    all: 'All servers had been killed at once. The kit saves currentTerm, votedFor and the log. ' +
      'Nothing else survives. Does a vote depend on anything else (election.ts)? Does a follower ' +
      `confirm only entries that it has (replication.ts)? ${see(3, 5, 6)}`,
    leader: 'The leader had been killed. The next one must have all committed entries (§5.4; ' +
      `commit.ts and election.ts). ${see(4, 5, 6)}`,
    staleRead: 'Nothing was lost: later reads show it. So a server answered a read from the ' +
      'past. Reads are entries here, so it applied an entry that was not committed, or skipped ' +
      `earlier ones (commit.ts). ${see(4, 6)}`,
    repeatedWrite: 'A command was carried out twice, although the kit never submits one again. ' +
      'Is it in the log twice (log.ts), or did takeCommitted return it twice (commit.ts)? ' +
      see(1, 4, 6),
  };
}

/** @internal Only the advice depends on the subject. */
export const TIMING_SERVERS: OwnServers = {
  processFile: path.join(__dirname, '../map-servers/own-process.ts'),
  code: {
    lab: TIMING_LAB, guestFile: path.join(__dirname, 'timing-guest.ts'), takesSnapshots: false,
  },
  program: undefined,
  advice: writeAdvice([]),
  notes: NOTES,
};

/** A check is there to judge code that may be wrong, so it refuses only code that is missing. */
export const prepareTimingServers: PrepareTimingServers = async (subject, {isCheck}) => {
  let first: OpenStep | undefined;
  for await (const open of findOpenSteps(subject)) {
    first ??= open;
    // A mistake makes later steps fail too, so only a `todo` shows that one of those is missing.
    if (!isCheck || first.onlyExtends || open.isUnwritten) throw refusalFor(first);
  }
  const servers = {...TIMING_SERVERS, advice: writeAdvice(subjectOptions(subject.named))};
  if (first === undefined) return servers;
  const warning = `Your code fails a test of ${first.place}, even if this check passes: ` +
    first.command;
  return {...servers, notes: [...NOTES, warning]};
};

/** A course may leave a lab out, and its students then run the kit's compiled solution. */
function describeAuthors(): string {
  const yours: string[] = [];
  const kits: string[] = [];
  for (const {lab, name} of RAFT_PIECES) {
    if (labNumbered(lab) === undefined) kits.push(name);
    else yours.push(name);
  }
  kits.push('TCP', 'saving', 'the map');
  const list = new Intl.ListFormat('en-GB');
  return `Yours: ${list.format(yours)}. The kit's: ${list.format(kits)}.`;
}

function refusalFor({place, isUnwritten, command}: OpenStep): WrongUse {
  const problem = isUnwritten ? 'is not written yet' : 'does not pass yet';
  return new WrongUse(`this cluster needs ${place}, which ${problem}. Next: ${command}`);
}
