/**
 * Follows a surplus of requests back to the kind of input that sent most of them.
 *
 * Paper: §5.2, §5.3.
 * Read next: turns.ts.
 */
import {userOf} from '../../../world/lab-failure';
import type {CodeName, Origin} from '../../../world/lab-failure';
import {inputName} from '../handlers';
import type {FailedCluster} from './failed-cluster';
import type {Turn} from './turns';

interface Sender {
  readonly input: string;
  readonly words: string;
  readonly functions: readonly CodeName[];
}

const SENDING = userOf('timing', 'sendAppendEntries');
const SENDERS: readonly Sender[] = [
  {input: 'submit', words: 'a new command', functions: ['timing.entriesAppended', SENDING]},
  {input: 'read', words: 'a read', functions: ['reads.read', userOf('reads', 'sendHeartbeat')]},
  {
    input: 'AppendEntriesResults', words: 'a follower\'s answer',
    functions: ['timing.resultsReceived', SENDING],
  },
  {
    input: 'timer', words: 'a timer',
    functions: [userOf('timing', 'sendHeartbeat'), SENDING, 'timing.leadershipBegan'],
  },
];

export function busiestSender({turns, parts}: FailedCluster): Origin | undefined {
  const countsAll = parts.rule === 'no-storm-of-messages' || parts.form?.startsWith('requests');
  // A flood has thousands of long messages, so they are not parsed.
  const mark = countsAll === true ? '"type":"AppendEntries"' : '"entries":[{';
  const sendingTurns = turns.flatMap(turn => turn.effects
    .filter(effect => effect.kind === 'send' && effect.message.includes(mark))
    .map((): Turn => turn));
  for (const {input, words, functions} of SENDERS) {
    const own = sendingTurns.filter(turn => inputName(turn.input) === input);
    if (2 * own.length <= sendingTurns.length) continue;
    const requests = countsAll === true ? 'requests' : 'requests with entries';
    return {
      text: `Of the last ${sendingTurns.length} ${requests}, ${own.length} were sent right after ` +
        `${words}.`,
      functions: [...functions, ...parts.functions ?? []],
      steps: own.slice(-1).map(({sequence}) => sequence),
    };
  }
  return undefined;
}
