/**
 * Rewords the failures of Raft's own checks for lab 13, where only the voters count.
 *
 * Promises: it suspects no function that the test's servers leave out.
 * Read next: ../raft/checks/, which find these failures.
 */
import {hasFeature} from '../../guests/members/contract';
import type {Feature, MemberSettings} from '../../guests/members/contract';
import type {FailedRun} from '../../scenario/advice';
import type {CodeName, FailureParts} from '../../world/lab-failure';

const IS_QUORUM = 'members/quorum.isQuorum';
const COMMITS = 'members/quorum.advanceCommitIndex';
const COUNTS_VOTES = 'members/quorum.receiveRequestVoteResults';
const FINDS_VOTERS = 'members/configuration.configurationAt';
const MAY_LEAD = 'members/configuration.mayLead';

export const REPLACED_FUNCTIONS = new Map([
  ['commit.advanceCommitIndex', COMMITS], ['election.receiveRequestVoteResults', COUNTS_VOTES],
]);

const OVERLAP = {
  source: 'dissertation §4.1',
  text: 'A quorum is more than half of the voters in a server’s latest configuration, committed ' +
    'or not. Changes must keep any two quorums overlapping, or each decides alone.',
};
const COUNTING = 'Does the server count the voters named above, each once, and itself only if it ' +
  'votes? Is exactly half of them a quorum?';
const SPLIT = {
  hint: 'Which voters did each of the two servers count? Could those differ by more than one?',
  functions: ['members/configuration.changeFor', FINDS_VOTERS, IS_QUORUM],
};

const ADVICE_BY_RULE = new Map(Object.entries({
  'commits-by-majority': {hint: COUNTING, functions: [COMMITS, IS_QUORUM, FINDS_VOTERS]},
  'leads-by-majority': {hint: COUNTING, functions: [COUNTS_VOTES, IS_QUORUM, FINDS_VOTERS]},
  'reads-are-confirmed-by-a-majority':
    {hint: COUNTING, functions: [IS_QUORUM, FINDS_VOTERS, 'reads.read']},
  'leader-completeness': SPLIT, 'one-leader': SPLIT,
}));

const PROGRESS = {
  source: 'dissertation §6.2, §9.6',
  text: 'While a quorum of the voters reach each other in both directions, one of them leads ' +
    'and commits. A leader that hears no quorum makes way for it.',
};
const NO_LEADER = {
  hint: 'No server leads. Who asks for a trial, who refuses it, and how many answers must say yes?',
  functions: ['members/pre-vote.receivePreVoteResults', 'members/pre-vote.handlePreVote',
    COUNTS_VOTES, MAY_LEAD],
};
const STUCK_LEADER = {
  hint: 'Does the leader commit what a quorum stores, and step down if it hears no quorum?',
  functions: [COMMITS, 'members/check-quorum.leadershipBegan', 'members/transfer.isTransferring'],
};

export function adviseOnMembers(
  {parts, servers}: FailedRun, settings: Pick<MemberSettings, 'upTo'>,
): FailureParts {
  const isInUse = (name: CodeName): boolean => {
    if (typeof name !== 'string') return true;
    if (name === MAY_LEAD) return hasFeature(settings, 'leaving');
    const file = /^members\/(.*)\./.exec(name)?.[1] ?? 'quorum';
    return hasFeature(settings, file === 'configuration' ? 'changes' : file as Feature);
  };
  const advice = ADVICE_BY_RULE.get(parts.rule ?? '');
  if (advice !== undefined) {
    return {...parts, why: OVERLAP, hint: advice.hint, functions: advice.functions.filter(isInUse)};
  }
  if (parts.field === 'role' && parts.functions !== undefined) {
    return {...parts, functions: parts.functions.filter(isInUse)};
  }
  // A test that waits for something special gives its own reason.
  const isPlainWait = parts.rule === 'gets-there-in-time' && parts.why === undefined;
  if (!isPlainWait && parts.rule !== 'agreement-in-time') return parts;
  const {hint, functions} = servers.some(({role}) => role === 'leader') ? STUCK_LEADER : NO_LEADER;
  return {hint, functions: functions.filter(isInUse), ...parts, why: PROGRESS};
}
