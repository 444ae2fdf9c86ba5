/**
 * Finds the first missing link of a read: the leader appends an entry of its term, and it begins a
 * round after the read has arrived. If it steps down first, it refuses the read.
 *
 * Paper: §8.
 * Read next: index.ts.
 */
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import type {Passage} from './exchanges';
import type {StuckCluster} from './missing-link';

const OF_WAITING_READS: ReadonlySet<RuleId | undefined> =
  new Set<RuleId>(['reads-are-answered', 'no-read-waits-for-ever']);

/** Undefined unless a read was stale, and the latest leader has no entry of its term. */
export function missingOwnEntry(
  {rule}: FailureParts, views: readonly ServerView[],
): Origin | undefined {
  const [leader, ...others] = views.filter(({state}) => state.role === 'leader');
  if (rule !== 'reads-show-what-was-applied' || !leader || others.length > 0) return undefined;
  const {id, log, state: {currentTerm}} = leader;
  return log.at(-1)?.term === currentTerm ? undefined : {
    text: `${id} leads term ${currentTerm}, but it has appended no entry of that term.`,
    functions: ['reads.leadershipBegan'],
  };
}

/** Undefined if a round has begun since the oldest read that waits at a leader. */
export function missingRound({rule}: FailureParts, cluster: StuckCluster): Origin | undefined {
  if (!OF_WAITING_READS.has(rule)) return undefined;
  return cluster.views.filter(({state, log}) =>
    state.role === 'leader' && log.at(-1)?.term === state.currentTerm)
    .map(({id}) => roundNotBegun(id, cluster)).find(origin => origin !== undefined);
}

/** Undefined unless a server has stepped down since its oldest waiting read arrived. */
export function missingRefusal(
  {rule}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  if (rule !== 'no-read-waits-for-ever') return undefined;
  return views.map(({id}) => notRefused(id, steps)).find(origin => origin !== undefined);
}

function notRefused(server: string, steps: readonly Step[]): Origin | undefined {
  const read = oldestWaitingRead(server, steps);
  if (read === undefined) return undefined;
  const roles = steps.filter(step => reportedRole(step, server) !== undefined);
  const before = roles.findLast(({sequence}) => sequence < read.sequence);
  const end = roles.find(({sequence}) => sequence > read.sequence);
  if (!before || !end || reportedRole(before, server) !== 'leader') return undefined;
  return {
    text: `${server} stepped down at t=${end.atMs}ms, and did not refuse the read that had been ` +
      `waiting since t=${read.atMs}ms.`,
    hint: 'Where do reads wait, and does leadershipEnded resolve each of them to false?',
    functions: ['reads.leadershipEnded'], steps: [end.sequence],
  };
}

function reportedRole(step: Step, server: string): unknown {
  const isReport = step.kind === 'effect' && step.box === server;
  return isReport && step.effect.kind === 'changed' ? fieldsOf(step.effect.fields)?.['role']
    : undefined;
}

interface WaitingRead {
  readonly sequence: number;
  readonly atMs: number;
  /** No other read was waiting when it arrived. */
  readonly isAlone: boolean;
}

function oldestWaitingRead(leader: string, steps: readonly Step[]): WaitingRead | undefined {
  const waiting = new Map<number, WaitingRead>();
  for (const step of steps) {
    if (!('box' in step) || step.box !== leader) continue;
    if (step.kind === 'crash') waiting.clear();
    if (step.kind === 'effect' && step.effect.kind === 'result') waiting.delete(step.effect.callId);
    if (step.kind === 'input' && step.input.kind === 'call' && step.input.method === 'read') {
      const {sequence, atMs} = step;
      waiting.set(step.input.callId, {sequence, atMs, isAlone: waiting.size === 0});
    }
  }
  const [read] = waiting.values();
  return read;
}

function roundNotBegun(leader: string, {steps, exchanges}: StuckCluster): Origin | undefined {
  const read = oldestWaitingRead(leader, steps);
  if (read === undefined) return undefined;
  const requests = exchanges.sent
    .filter(({from, message}) => from === leader && message.type === 'AppendEntries');
  const before = roundOf(requests.findLast(({sequence}) => sequence < read.sequence));
  const since = requests.filter(({sequence}) => sequence > read.sequence);
  if (since.length === 0 || since.some(one => roundOf(one) !== before)) return undefined;
  return {
    text: `${leader} was asked for a read at t=${read.atMs}ms, and began no round for it. Its ` +
      `requests still carry ${before === 0 ? 'no round' : `round ${before}`}.`,
    hint: read.isAlone
      ? 'Does a read wait for a later round than the current one, and does read begin that ' +
        'round? Does currentRound return it?'
      : 'This read arrived while another one was waiting. Who begins the next round when the ' +
        'current one is confirmed?',
    functions: read.isAlone ? ['reads.read', 'reads.currentRound']
      : ['reads.roundAnswered', 'reads.read'],
  };
}

function roundOf(request: Passage | undefined): number {
  return request?.message.type === 'AppendEntries' ? request.message.round ?? 0 : 0;
}
