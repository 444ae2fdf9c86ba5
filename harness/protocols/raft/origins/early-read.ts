/**
 * Finds the link that a leader skipped when it allowed a read too early.
 *
 * Paper: §8.
 * Read next: index.ts.
 */
import type {FailureParts, Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {Exchanges} from './exchanges';
import type {Passage} from './exchanges';
import type {StuckCluster} from './missing-link';
import {
  ALLOWING, BEGINNING, COUNTING, OF_ALLOWED_READS, isAnswerTo, isRequestOf, noOwnEntry, roundOf,
} from './missing-round';
import {turnsOf} from './turns';

/** Undefined unless the latest leader has allowed a stale read, and has no entry of its term. */
export function missingOwnEntry(
  {rule}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  const leader = rule === 'reads-show-what-was-applied' ? latestReader(views, steps) : undefined;
  return leader && noOwnEntry(leader);
}

/** Undefined unless the latest leader has allowed a stale read before its entry was committed. */
export function uncommittedOwnEntry(
  {rule}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  const leader = rule === 'reads-show-what-was-applied' ? latestReader(views, steps) : undefined;
  if (leader === undefined) return undefined;
  const {id, log, state: {currentTerm, commitIndex}} = leader;
  const ownIndex = log.findIndex(({term}) => term === currentTerm) + 1;
  return ownIndex <= commitIndex ? undefined : {
    text: `${id} allowed the read with commitIndex ${commitIndex}. The first entry of its term ` +
      `is at index ${ownIndex}, and the read did not wait for it.`,
    hint: 'Where does your code make a read wait until that entry is applied, and not only in ' +
      'the log? On a new leader, the commitIndex at the arrival of a read is too low.',
    functions: ['reads.@currentTerm', 'reads.read', ALLOWING],
  };
}

/** The server that allowed the last read, if it leads the latest term. */
function latestReader(
  views: readonly ServerView[], steps: readonly Step[],
): ServerView | undefined {
  const reader = lastAnsweredCall(steps)?.box;
  const term = Math.max(...views.map(({state}) => state.currentTerm));
  return views.find(({id, state}) =>
    id === reader && state.role === 'leader' && state.currentTerm === term);
}

/** Undefined unless a leader has just allowed a read on an answer to a round from before it. */
export function earlierRound({rule}: FailureParts, steps: readonly Step[]): Origin | undefined {
  if (!OF_ALLOWED_READS.has(rule)) return undefined;
  const read = lastAnsweredCall(steps);
  if (read === undefined) return undefined;
  const {sent, arrived} = new Exchanges(steps);
  const answers = arrived.filter(one => isAnswerTo(read.box, one) && one.sequence > read.sequence);
  const answer = answers.at(-1);
  const atHand = steps.findLast(step => step.kind === 'input');
  if (answer === undefined || answer.sequence !== atHand?.sequence) return undefined;
  const round = roundOf(answer);
  const begun = sent.find(one => isRequestOf(read.box, one) && roundOf(one) === round);
  if (round === 0 || begun === undefined || begun.sequence > read.sequence) return undefined;
  if (answers.some(one => roundOf(one) > round)) return undefined;
  const text = `${read.box} allowed the read when ${answer.from} answered round ${round}. That ` +
    `round began at t=${begun.atMs}ms, before the read arrived.`;
  const next = sent.find(one => isRequestOf(read.box, one) && roundOf(one) > round &&
    read.sequence < one.sequence && one.sequence < answer.sequence);
  if (next !== undefined) {
    return {
      text: `${text} Round ${roundOf(next)} had begun since, but had no answer yet.`,
      hint: 'Only a round that begins after a read can confirm it. Does roundAnswered use the ' +
        'round that it is given, or the current one? Which round does the read wait for?',
      functions: ['reads.roundAnswered', 'reads.read'], steps: [begun.sequence],
    };
  }
  const origin = {
    text,
    hint: 'Only a round that begins after a read can confirm it. Which round does read make it ' +
      'wait for? Does your code compare each answer with that round?',
    functions: ['reads.read', COUNTING, 'reads.roundAnswered'], steps: [begun.sequence],
  };
  const hasBegunNext = sent.some(one => isRequestOf(read.box, one) && roundOf(one) > round);
  return hasBegunNext ? blamingOldAnswers(origin) : origin;
}

/** Undefined unless a leader has allowed a read in the input in which it arrived. */
export function allowedAtOnce(
  {rule}: FailureParts, {views, steps, size}: Omit<StuckCluster, 'exchanges'>,
): Origin | undefined {
  if (!OF_ALLOWED_READS.has(rule)) return undefined;
  const read = lastAnsweredCall(steps);
  const atHand = steps.findLast(step => step.kind === 'input');
  if (read === undefined || read !== atHand) return undefined;
  if (!views.some(({id, state}) => id === read.box && state.role === 'leader')) return undefined;
  const requests = new Exchanges(steps).sent.filter(one => isRequestOf(read.box, one));
  const round = Math.max(0, ...requests.slice(-1).map(roundOf));
  const begun = requests.find(one => roundOf(one) === round);
  if (begun === undefined) return undefined;
  // The leader is half of two servers, and the check's own hint asks about that.
  if (begun.sequence > read.sequence) return size > 2 ? unansweredRound(begun, steps) : undefined;
  if (round === 0) {
    return {
      text: `${read.box} allowed the read at once, and none of its requests has carried a round.`,
      hint: `How does ${read.box} know that nobody had replaced it? Which round does the read ` +
        'wait for? It must be later than the current one.',
      functions: ['reads.read'],
    };
  }
  return {
    text: `${read.box} allowed the read at once. Its latest round, ${round}, began at ` +
      `t=${begun.atMs}ms, before the read arrived.`,
    hint: 'Only a round that begins after a read can confirm it. Which round does read make it ' +
      'wait for? Do answers to earlier rounds still count?',
    functions: ['reads.read'], steps: [begun.sequence],
  };
}

/** Undefined unless answers to an unfinished round of an earlier term would make the majority. */
export function answersOfFormerTerm(
  {rule}: FailureParts, {steps, size}: Pick<StuckCluster, 'steps' | 'size'>,
): Origin | undefined {
  const read = rule === 'reads-are-confirmed-by-a-majority' ? lastAnsweredCall(steps) : undefined;
  if (read === undefined) return undefined;
  const termOf = ({message}: Passage): number => ('term' in message ? message.term : 0);
  const isMajority = (some: readonly Passage[]): boolean =>
    2 * (new Set(some.map(({from}) => from)).size + 1) > size;
  const answers = new Exchanges(steps).arrived
    .filter(one => isAnswerTo(read.box, one) && roundOf(one) > 0);
  const fresh = answers.filter(({sequence}) => sequence > read.sequence);
  const last = fresh[0] && answers.findLast(one => termOf(one) < termOf(fresh[0]!));
  if (last === undefined) return undefined;
  const old = answers.filter(one => termOf(one) === termOf(last) && roundOf(one) === roundOf(last));
  return isMajority(old) || isMajority(fresh) || !isMajority([...old, ...fresh]) ? undefined : {
    text: `In term ${termOf(last)}, ${last.from} answered round ${roundOf(last)} of ${read.box}, ` +
      'which got no majority. The old and the new answers together would be one.',
    hint: 'Do answers from an earlier term still count? Forget them when a round begins.',
    functions: [BEGINNING, 'reads.leadershipEnded', COUNTING], steps: [last.sequence],
  };
}

function unansweredRound(begun: Passage, steps: readonly Step[]): Origin {
  const old = roundOf(new Exchanges(steps).arrived.findLast(one => isAnswerTo(begun.from, one)));
  const text = `${begun.from} began round ${roundOf(begun)}, and allowed the read at once.`;
  const waits = 'Does the read wait for the round that began after it arrived';
  const origin = old === 0 ? {
    text: `${text} No follower had answered any round.`,
    hint: `${waits}? Must all conditions of step 5 hold, or is one enough for your code? Which ` +
      'servers does it count?',
    functions: ['reads.read', ALLOWING, COUNTING],
  } : {
    text: `${text} Its last answer was to round ${old}.`,
    hint: `${waits}, and does currentRound return that same number? Does your code count ` +
      'answers to earlier rounds? If it notes only who has answered, a new round must empty that.',
    functions: ['reads.read', COUNTING, BEGINNING, 'reads.currentRound', ALLOWING],
  };
  return hasWaitedForRound(begun.from, steps) ? blamingOldAnswers(origin) : origin;
}

/** Whether an answer to a round has ever released a read, and no applied entry did that. */
function hasWaitedForRound(leader: string, steps: readonly Step[]): boolean {
  return turnsOf(steps).some(({box, input, effects}) => box === leader &&
    input.kind === 'receive' && input.message.includes('"round":') &&
    effects.some(({kind}) => kind === 'result') && effects.every(({kind}) => kind !== 'apply'));
}

/** Only code that collects answers in a set can forget to empty it. Other code keeps the advice. */
function blamingOldAnswers(origin: Origin & {readonly hint: string}): Origin {
  const {hint, functions} = origin;
  return {
    ...origin, functions: [BEGINNING, COUNTING, ...functions],
    hint: 'Do the answers to one round still count for the next? If your code notes only who ' +
      'has answered, a new round must empty that. Which round does read make the read wait for?',
    unlessCalled: {module: 'reads', method: 'add', hint, functions},
  };
}

/** The step in which the call arrived that was answered last. */
function lastAnsweredCall(steps: readonly Step[]): Step & {kind: 'input'} | undefined {
  const last = steps.findLast(step => step.kind === 'effect' && step.effect.kind === 'result');
  if (last?.kind !== 'effect' || last.effect.kind !== 'result') return undefined;
  const {box, effect: {callId}} = last;
  return steps.filter(step => step.kind === 'input').filter(step => step.box === box)
    .findLast(({input}) => input.kind === 'call' && input.callId === callId);
}
