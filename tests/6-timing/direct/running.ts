/**
 * Starts the server of a direct test, and checks when it sent what.
 *
 * Paper: §5.2, §5.3.
 * Read next: harness/guests/direct/running-server.ts.
 */
import type {ServerId} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import type {
  RunningOptions, RunningServer, SentMessage,
} from '../../../harness/guests/direct/running-server';

/** These differ from the usual settings, so that a number written into the code shows. */
export const SETTINGS = {heartbeatIntervalMs: 200, electionTimeoutMs: 1_200, rpcTimeoutMs: 800};
export const INTERVAL_MS = SETTINGS.heartbeatIntervalMs;
/** "At once" may take this long, so that a ticker has time to look at the clock. */
export const SLACK_MS = 20;
/** New entries may also gather for a moment. */
export const ENTRIES_SLACK_MS = 40;

export function startServer(run: CaseRun, options: RunningOptions = {}): RunningServer {
  // The runner reads only titles, and need not load a server for that.
  const loaded = require('../../../harness/guests/direct/running-server') as
    typeof import('../../../harness/guests/direct/running-server');
  return new loaded.RunningServer(run, {
    currentTerm: 2, log: '1 1', settings: SETTINGS, ...options,
  });
}

/** Starts a server that leads term 3. Its followers have answered the first heartbeats. */
export async function startLeader(run: CaseRun, options?: RunningOptions): Promise<RunningServer> {
  const leader = startServer(run, options);
  leader.winElection();
  await run.wait(ENTRIES_SLACK_MS);
  return leader;
}

/** A real server waits for at least an election timeout before it leads again. */
export async function leadAgain(run: CaseRun, leader: RunningServer): Promise<void> {
  leader.stepDown();
  await run.wait(SETTINGS.electionTimeoutMs);
  leader.winElection();
}

/** Lists the AppendEntries and InstallSnapshot requests to a follower, from `fromMs` on. */
export function requestsTo(
  {sent}: RunningServer, follower: ServerId, fromMs = -Infinity,
): readonly SentMessage[] {
  return sent.filter(({to, atMs, message}) =>
    to === follower && atMs >= fromMs && message.type !== 'RequestVote');
}

export function requestsWithEntry(
  leader: RunningServer, follower: ServerId, command: string,
): readonly SentMessage[] {
  return requestsTo(leader, follower).filter(({message}) =>
    message.type === 'AppendEntries' && message.entries.some(entry => entry.command === command));
}

/** Lists the time of the first RequestVote in each term, from `fromMs` on. */
export function electionTimes({sent}: RunningServer, fromMs: number): readonly number[] {
  const timesByTerm = new Map<number, number>();
  for (const {atMs, message: {type, term}} of sent) {
    if (type === 'RequestVote' && !timesByTerm.has(term)) timesByTerm.set(term, atMs);
  }
  return [...timesByTerm.values()].filter(atMs => atMs >= fromMs);
}

export function gapsBetween(times: readonly number[]): readonly number[] {
  return times.slice(1).map((atMs, position) => atMs - times[position]!);
}

/** Waits for the longest election timeout, and checks when the first election started. */
export async function expectElectionTimeout(run: CaseRun, running: RunningServer): Promise<void> {
  const timeoutMs = running.server.settings.electionTimeoutMs;
  const fromMs = running.nowMs;
  await run.wait(2 * timeoutMs + SLACK_MS + 1);
  const [atMs = Infinity] = electionTimes(running, fromMs);
  const waitedMs = atMs - fromMs;
  if (waitedMs >= timeoutMs && waitedMs <= 2 * timeoutMs + SLACK_MS) return;
  run.failInWords({
    name: 'the next election',
    actual: waitedMs === Infinity ? 'not started' : `started after ${Math.floor(waitedMs)} ms`,
    expected: `started after ${timeoutMs} to ${2 * timeoutMs} ms`,
  });
}

/** Checks that no follower has waited too long for a request, from `fromMs` until now. */
export function expectHeartbeats(run: CaseRun, leader: RunningServer, fromMs: number): void {
  const gapMsMax = 1.5 * leader.server.settings.heartbeatIntervalMs;
  for (const follower of leader.server.others) {
    const times = requestsTo(leader, follower, fromMs).map(({atMs}) => atMs);
    const gapMs = Math.max(...gapsBetween([fromMs, ...times, leader.nowMs]));
    if (gapMs <= gapMsMax) continue;
    run.failInWords({
      name: `the longest time without a request to ${follower}`,
      actual: `${Math.ceil(gapMs)} ms`, expected: `at most ${gapMsMax} ms`,
    });
  }
}

/** @param name is the subject of "is": 'the number of requests to S2'. */
export function expectAtMost(
  run: CaseRun, name: string, {count, max}: {count: number; max: number},
): void {
  if (count <= max) return;
  run.failInWords({name, actual: String(count), expected: `at most ${max}`});
}

/** Checks that exactly one request has carried this command to the follower. */
export function expectSentOnce(
  run: CaseRun, leader: RunningServer, {command, to}: {command: string; to: ServerId},
): void {
  const {length} = requestsWithEntry(leader, to, command);
  if (length === 1) return;
  run.failInWords({
    name: `the entry '${command}'`, expected: `sent to ${to} once`,
    actual: length === 0 ? `not sent to ${to}` : `sent to ${to} ${length} times`,
  });
}
