/**
 * The failure of a read that is still waiting at the end of a world.
 *
 * Paper: §8.
 * Read next: timed-cluster.ts, which says when a read is overdue.
 */
import type {Call} from '../../../world/calls';
import {LabFailure} from '../../../world/lab-failure';
import type {AnsweredSince} from './read-watch';
import {roleAndTerm} from './server-view';
import type {ServerView} from './server-view';

export function refuseOpenRead(
  {box, invokedAtMs = 0}: Call, server: ServerView,
  {answers, atMs}: {readonly answers: readonly AnsweredSince[]; readonly atMs: number},
): never {
  const leads = server.state.role === 'leader';
  const heard = answers.map(({server: follower, round}) =>
    `${follower} (${round === undefined ? 'no round' : `round ${round}`})`);
  throw new LabFailure({
    kind: 'progress', rule: 'no-read-waits-for-ever', form: leads ? 'leader' : 'no leader',
    claim: `${box} never answered the read that arrived at t=${invokedAtMs}ms — ` +
      `${leads
      ? 'it must, because it is the leader and a majority responds'
      : 'it does not lead, so it must refuse'}.`,
    facts: [
      {who: box, what: 'was asked for a read', atMs: invokedAtMs},
      {who: box, what: `got its latest answers from ${heard.join(', ') || 'nobody'}`},
      {who: box, what: `is ${roleAndTerm(server)}, and the read is still waiting`, atMs},
    ],
    why: {
      source: '§8',
      text: 'A client whose read is forgotten waits forever. A leader allows a read once a ' +
        'majority answers its round or a later one, and refuses it if it steps down first.',
    },
    hint: leads ? 'Which answers confirm a read if the answers to its own round never come?'
      : 'Where do reads wait, and does leadershipEnded refuse all of them?',
    functions: leads ? ['reads.roundAnswered', 'reads.read'] : ['reads.leadershipEnded'],
  });
}
