/**
 * Finds the first missing link of an election that a candidate should have won: it asks for votes,
 * the voters grant them, and it counts them.
 *
 * Paper: §5.2.
 * Read next: index.ts.
 */
import type {Origin} from '../../world/lab-failure';
import {counted} from '../../world/text-layout';
import {Exchanges} from './exchanges';
import type {FailedCluster} from './failed-cluster';

/** Undefined unless the server that was last told to stand for election has failed to win. */
export function missingVote({steps, size}: FailedCluster): Origin | undefined {
  const start = steps.filter(step => step.kind === 'input')
    .findLast(({input}) => input.kind === 'call' && input.method === 'startElection');
  if (start === undefined) return undefined;
  const candidate = start.box;
  const {sent, arrived} = new Exchanges(steps.filter(({sequence}) => sequence > start.sequence));
  const asked = new Set(sent
    .filter(({from, message}) => from === candidate && message.type === 'RequestVote')
    .map(({to}) => to));
  const voters = new Set(arrived
    .filter(({to, message}) =>
      to === candidate && message.type === 'RequestVoteResults' && message.voteGranted)
    .map(({from}) => from));

  if (2 * (voters.size + 1) > size) {
    return {
      text: `${candidate} has ${voters.size + 1} of ${counted(size, 'vote')}, including its own. ` +
        'That is a majority.',
      functions: ['election.receiveRequestVoteResults', 'election.becomeCandidate'],
    };
  }
  if (asked.size < size - 1) {
    return {
      text: `${candidate} sent RequestVote to ${namesOrNobody(asked)}, in a cluster of ${size}.`,
      functions: ['election.requestVoteFor', 'election.becomeCandidate'],
    };
  }
  return {
    text: `${candidate} asked all other servers, but received ` +
      `${voters.size === 0 ? 'no votes' : `votes from only ${namesOrNobody(voters)}`}.`,
    functions: ['election.handleRequestVote', 'terms.becomeFollower'],
  };
}

function namesOrNobody(servers: ReadonlySet<string>): string {
  return [...servers].sort().join(' ') || 'nobody';
}
