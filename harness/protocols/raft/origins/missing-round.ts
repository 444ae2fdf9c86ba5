/**
 * Finds the first missing link of a read: the leader appends an entry of its term, and it begins a
 * round after the read has arrived. If it steps down first, it refuses the read.
 *
 * Paper: §8.
 * Read next: early-read.ts.
 */
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {Exchanges} from './exchanges';
import type {Passage} from './exchanges';
import type {StuckCluster} from './missing-link';

const OF_WAITING_READS: ReadonlySet<RuleId | undefined> =
  new Set<RuleId>(['reads-are-answered', 'no-read-waits-for-ever']);
export const OF_ALLOWED_READS: ReadonlySet<RuleId | undefined> =
  new Set<RuleId>(['reads-show-what-was-applied', 'reads-are-confirmed-by-a-majority']);
/** An answer to an older round comes from a follower that was away, and says nothing on digits. */
const RECENT_ROUNDS = 4;
/** The function that allows reads has to look at lastApplied, whatever its name. */
export const ALLOWING = 'reads.@lastApplied';
/** The function that looks for a majority needs the size of the cluster. */
export const COUNTING = 'reads.@servers.length';
/** The function that begins a round usually sends its heartbeats. */
export const BEGINNING = 'reads.@sendHeartbeat';
/** A helper of roundAnswered may be the function that ends a round. */
const SETTLING = 'reads.~roundAnswered.round';

export function noOwnEntry({id, log, state: {currentTerm}}: ServerView): Origin | undefined {
  return log.at(-1)?.term === currentTerm ? undefined : {
    text: `${id} leads term ${currentTerm}, but it has appended no entry of that term.`,
    hint: 'Does leadershipBegan in reads.ts call server.append(null)? A read must wait until ' +
      'that entry is applied.',
    functions: ['reads.leadershipBegan', 'reads.@append'],
  };
}

/**
 * Undefined unless a read went wrong just when its leader's round had gained a digit, and a
 * follower's latest answer still had the shorter number.
 */
export function roundsAsText({rule}: FailureParts, steps: readonly Step[]): Origin | undefined {
  if (!OF_ALLOWED_READS.has(rule) && !OF_WAITING_READS.has(rule)) return undefined;
  const {sent, arrived} = new Exchanges(steps);
  const read = steps.filter(step => step.kind === 'input')
    .findLast(({input}) => input.kind === 'call' && input.method === 'read');
  if (read === undefined) return undefined;
  const leader = read.box;
  const recent = [...new Set(sent.filter(one => isRequestOf(leader, one)).map(roundOf))]
    .filter(round => round > 0).slice(-RECENT_ROUNDS);
  const current = recent.at(-1) ?? 0;
  const longer = recent.find(round => String(round).length === String(current).length);
  const answers = [...new Map(
    arrived.filter(one => isAnswerTo(leader, one)).map(one => [one.from, one])).values()];
  const shorter = answers.map(roundOf)
    .find(round => recent.includes(round) && String(round).length < String(current).length);
  if (shorter === undefined || longer === undefined) return undefined;
  const latest = answers.map(one => `round ${roundOf(one)} from ${one.from}`).join(', ');
  return {
    text: `${leader} is in round ${current}, and its latest answers are: ${latest}. These ` +
      'numbers differ in length.',
    hint: 'Does your code compare rounds as numbers? Without a compare function, sort() compares ' +
      `them as text, where "${longer}" comes before "${shorter}".`,
    functions: ['reads.roundAnswered', 'reads.read'],
    steps: [...answers, read].map(one => one.sequence),
  };
}

/** Finds the first thing that the oldest read at a leader waits for in vain. */
export function missingRound({rule}: FailureParts, cluster: StuckCluster): Origin | undefined {
  if (!OF_WAITING_READS.has(rule)) return undefined;
  return cluster.views.filter(({id, state}) =>
    state.role === 'leader' && oldestWaitingRead(id, cluster.steps) !== undefined)
    .map(view => noOwnEntry(view) ?? roundNotBegun(view, cluster) ?? notAllowed(view, cluster))
    .find(origin => origin !== undefined);
}

/** Undefined unless a read waits at a server that did not lead all the time. */
export function missingRefusal(
  {rule, claim}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  if (!OF_WAITING_READS.has(rule)) return undefined;
  return views.map(({id}) => notRefused(id, steps, claim)).find(origin => origin !== undefined);
}

function notRefused(server: string, steps: readonly Step[], claim: string): Origin | undefined {
  const read = oldestWaitingRead(server, steps);
  if (read === undefined) return undefined;
  const roles = steps.filter(step => reportedRole(step, server) !== undefined);
  const before = roles.findLast(({sequence}) => sequence < read.sequence);
  const end = roles.find(({sequence}) => sequence > read.sequence);
  const role = before ? reportedRole(before, server) : undefined;
  // The check sees only the end of the run, when the server may lead again.
  const unanswered = `${server} never answered the read of t=${read.atMs}ms`;
  const dueAt = (moment: string): Pick<Origin, 'restated'> => !claim.startsWith(unanswered) ? {}
    : {restated: {claim: `${unanswered} — it had to refuse it when it ${moment}.`}};
  if (role === 'follower' || role === 'candidate') {
    return {
      text: `${server} was a ${role} when the read arrived at t=${read.atMs}ms, and did not ` +
        'refuse it.',
      hint: 'Does read() check the role first, and resolve to false at once?',
      functions: ['reads.read'], steps: [read.sequence], ...dueAt('was asked'),
    };
  }
  if (role !== 'leader' || !end) return undefined;
  return {
    text: `${server} stepped down at t=${end.atMs}ms, and did not refuse the read that had been ` +
      `waiting since t=${read.atMs}ms.`,
    hint: 'Where do reads wait, and does leadershipEnded resolve each of them to false? Can a ' +
      'read be removed before that, without an answer?',
    functions: ['reads.leadershipEnded'], steps: [end.sequence], ...dueAt('stepped down'),
  };
}

export function reportedRole(step: Step, server: string): unknown {
  const isReport = step.kind === 'effect' && step.box === server;
  return isReport && step.effect.kind === 'changed' ? fieldsOf(step.effect.fields)?.['role']
    : undefined;
}

interface WaitingRead {
  readonly sequence: number;
  readonly atMs: number;
  /** No other read was waiting when it arrived. */
  readonly isAlone: boolean;
  /** The last time at which an earlier read was answered while this one waited. */
  readonly passedAtMs?: number;
}

function oldestWaitingRead(leader: string, steps: readonly Step[]): WaitingRead | undefined {
  const waiting = new Map<number, WaitingRead>();
  let oldestAnswer: Step | undefined;
  for (const step of steps) {
    if (!('box' in step) || step.box !== leader) continue;
    if (step.kind === 'crash') waiting.clear();
    if (step.kind === 'effect' && step.effect.kind === 'result') {
      const [oldest] = waiting.keys();
      if (oldest === step.effect.callId) oldestAnswer = step;
      waiting.delete(step.effect.callId);
    }
    if (step.kind === 'input' && step.input.kind === 'call' && step.input.method === 'read') {
      const {sequence, atMs} = step;
      waiting.set(step.input.callId, {sequence, atMs, isAlone: waiting.size === 0});
    }
  }
  const [read] = waiting.values();
  return read && oldestAnswer && oldestAnswer.sequence > read.sequence
    ? {...read, passedAtMs: oldestAnswer.atMs} : read;
}

function roundNotBegun(
  {id: leader, state}: ServerView, {steps, exchanges, size}: StuckCluster,
): Origin | undefined {
  const read = oldestWaitingRead(leader, steps);
  if (read === undefined) return undefined;
  const requests = exchanges.sent.filter(one => isRequestOf(leader, one));
  const before = roundOf(requests.findLast(({sequence}) => sequence < read.sequence));
  const since = requests.filter(({sequence}) => sequence > read.sequence);
  if (since.length === 0 || since.some(one => roundOf(one) !== before)) return undefined;
  if (before === 0 && since[0]!.atMs === read.atMs) {
    return {
      text: `${leader} sent requests when it was asked for a read at t=${read.atMs}ms, but they ` +
        'carry no round. currentRound has returned 0 every time.',
      hint: 'Does currentRound return your round, or still the 0 of step 3? Does your code ' +
        'increase that number when it begins a round?',
      functions: [BEGINNING, 'reads.currentRound', 'reads.read'],
    };
  }
  const text = `${leader} was asked for a read at t=${read.atMs}ms, and began no round for it. ` +
    `Its requests still carry ${before === 0 ? 'no round' : `round ${before}`}.`;
  const answers = exchanges.arrived.filter(one => isAnswerTo(leader, one) &&
    roundOf(one) === before && 'term' in one.message && one.message.term === state.currentTerm);
  const earlier = answers.filter(one => one.sequence < read.sequence);
  const leftOver = read.isAlone && before > 0
    ? roundOfFormerTerm(before, requests, {exchanges, size}) : undefined;
  if (leftOver !== undefined) return {...leftOver, text: `${text} ${leftOver.text}`};
  if (read.isAlone && before > 0 && 2 * withLeader(earlier) <= size) {
    const underWay = `Does your code treat round ${before} as still under way?`;
    return {
      text: `${text} When the read arrived, no majority had answered that round in this term.`,
      hint: 2 * withLeader(answers) <= size
        ? `${underWay} Then who begins the next round when a majority has answered it?`
        : 'A majority has answered it since. Does roundAnswered begin the next round then? ' +
          underWay,
      functions: [SETTLING, 'reads.roundAnswered', 'reads.read'],
    };
  }
  return {
    text,
    hint: read.isAlone
      ? 'Does a read wait for a later round than the current one, and does read begin that ' +
        `round? Is the read stored by then? Does your code treat round ${before} as still under ` +
        'way? Does currentRound return the new one?'
      : 'This read arrived while another one was waiting. Who begins the next round when the ' +
        'current one is confirmed? Only roundAnswered and its helpers see that moment. If they ' +
        'do it for waiting reads, is this read still stored by then?',
    functions: read.isAlone ? ['reads.read', BEGINNING, 'reads.currentRound', COUNTING]
      : [SETTLING, 'reads.roundAnswered'],
  };
}

/** Undefined unless this round began in an earlier term, and got no majority there. */
function roundOfFormerTerm(
  round: number, requests: readonly Passage[],
  {exchanges, size}: Pick<StuckCluster, 'exchanges' | 'size'>,
): Origin | undefined {
  const [began, later] = new Set(requests.filter(one => roundOf(one) === round)
    .flatMap(({message}) => ('term' in message ? message.term : [])));
  const answers = exchanges.arrived.filter(one => isAnswerTo(requests[0]!.from, one) &&
    roundOf(one) === round && 'term' in one.message && one.message.term === began);
  return later === undefined || 2 * withLeader(answers) > size ? undefined : {
    text: `That round is left over from term ${began}, which it led too.`,
    hint: 'Does your code treat that round as still under way? Then either leadershipEnded must ' +
      'end it, or roundAnswered must begin the next one when a majority has answered it.',
    functions: ['reads.leadershipEnded', SETTLING, 'reads.roundAnswered', 'reads.read'],
  };
}

const MAJORITY_ONLY = 'Not every follower has answered. If reads fail only then: is a majority ' +
  'enough, and does the leader count itself?';

const STORED = 'Is the read still stored, with the right round and index?';
const PASSED_OVER: Pick<Origin, 'hint' | 'functions'> = {
  hint: `When your code answers one read, does it keep those that must go on waiting? ${STORED}` +
    ' A loop that removes reads from the list that it walks skips every second one.',
  functions: [ALLOWING, 'reads.roundAnswered', 'reads.read'],
};

/** Undefined unless a waiting read has all that it needs. The last thing to come was overlooked. */
function notAllowed(
  {id: leader, log, state}: ServerView, {steps, exchanges: {sent, arrived}, size}: StuckCluster,
): Origin | undefined {
  const read = oldestWaitingRead(leader, steps);
  const {currentTerm, commitIndex, lastApplied} = state;
  if (!read || lastApplied < commitIndex || log[lastApplied - 1]?.term !== currentTerm) {
    return undefined;
  }
  const before = roundOf(sent.findLast(one =>
    isRequestOf(leader, one) && one.sequence < read.sequence));
  const confirmers = new Set<string>();
  const answers = arrived.filter(one => isAnswerTo(leader, one) && roundOf(one) > before);
  const deciding = answers.find(({from}) => 2 * (confirmers.add(from).size + 1) > size);
  if (deciding === undefined) return undefined;
  const text = `The read arrived at t=${read.atMs}ms, and a majority had answered a later round ` +
    `at t=${deciding.atMs}ms.`;
  const ownIndex = log.findIndex(({term}) => term === currentTerm) + 1;
  const applied = steps.find(step => step.kind === 'effect' && step.box === leader &&
    step.effect.kind === 'apply' && step.effect.index === ownIndex);
  if (applied !== undefined && applied.sequence > deciding.sequence) {
    const isUnanimous = withLeader(answers) === size;
    return {
      text: `${text} After that, ${leader} applied the first entry of its term.`,
      hint: `${isUnanimous ? 'The read was safe from then on.' : MAJORITY_ONLY} Does ` +
        'entriesApplied look at the reads that are confirmed, and compare lastApplied with the ' +
        `right index? ${STORED}`,
      functions: ['reads.entriesApplied', ...isUnanimous ? [] : [COUNTING], ALLOWING,
        'reads.roundAnswered', 'reads.read'],
      steps: [deciding.sequence, applied.sequence],
    };
  }
  const ownRound = roundOf(sent.find(one => isRequestOf(leader, one) && roundOf(one) > before));
  const isPassedOver = read.passedAtMs !== undefined;
  return {
    text: `${text} An entry of the leader's term had been applied by then.` +
      (isPassedOver ? ` An earlier read was answered at t=${read.passedAtMs}ms.`
        : ` No index above ${lastApplied} is needed.`),
    ...isPassedOver ? PASSED_OVER : overlookedAnswers(answers, ownRound, size),
    steps: [deciding.sequence],
  };
}

/** @param ownRound the first round that began after the read had arrived. */
function overlookedAnswers(
  answers: readonly Passage[], ownRound: number, size: number,
): Pick<Origin, 'hint' | 'functions'> {
  const functions = ['reads.roundAnswered', 'reads.read'];
  if (2 * withLeader(answers.filter(one => roundOf(one) === ownRound)) <= size) {
    return {
      hint: `No majority answered round ${ownRound} itself. Does an answer to a later round ` +
        `confirm the read as well? ${STORED}`,
      functions,
    };
  }
  return withLeader(answers) < size ? {
    hint: `${MAJORITY_ONLY} ${STORED}`,
    functions: [COUNTING, ALLOWING, ...functions],
  } : {
    hint: 'Nothing else was missing then. Is the read still stored, with the right round and ' +
      'index, or does your code drop reads that are not safe yet? Does roundAnswered note each ' +
      'answer, also a follower\'s first? Are the answers counted, and is the read then resolved?',
    functions: [ALLOWING, 'reads.roundAnswered', COUNTING, 'reads.read'],
  };
}

/** The number of servers that gave these answers, plus their leader. */
function withLeader(answers: readonly Passage[]): number {
  return new Set(answers.map(({from}) => from)).size + 1;
}

export function isRequestOf(leader: string, {from, message}: Passage): boolean {
  return from === leader && message.type === 'AppendEntries';
}

export function isAnswerTo(leader: string, {to, message}: Passage): boolean {
  return to === leader && message.type === 'AppendEntriesResults';
}

export function roundOf(passage: Passage | undefined): number {
  return passage !== undefined && 'round' in passage.message ? passage.message.round ?? 0 : 0;
}
