/**
 * Answers the player's messages in a worker, for the model or for a student's code.
 *
 * Read next: live-cluster.ts; ../page/player/cluster-link.ts, the other end.
 */
import {InProcessHost} from '../../../host/in-process-host';
import type {LiveCommand} from '../../../tutor/player/live-commands';
import {MODEL_LAB} from '../../../tutor/play/model/model-subject';
import {labNumbered} from '../../../scenario/labs';
import {cut} from '../../../world/text-layout';
import {LiveCluster} from './live-cluster';
import type {OwnCode} from './live-cluster';
import type {LiveAnswer} from './live-messages';
import {scope} from './worker-loop';

const INPUTS_PER_SIGN_OF_LIFE = 100;
/** A reason may quote an address, which anybody can write. */
const REASON_LENGTH_MAX = 300;

/** Takes over the worker's messages. Its first answer is `ready` or `refused`. */
export function serveCluster(ownCode?: OwnCode): void {
  let inputs = 0;
  const beforeInput = (): void => {
    inputs++;
    if (inputs % INPUTS_PER_SIGN_OF_LIFE === 0) postAnswer({kind: 'busy'});
  };
  const host = new InProcessHost({beforeInput, isSynchronous: ownCode === undefined});
  const cluster = new LiveCluster(host, ownCode);
  scope.onmessage = ({data}) => {
    cluster.answer(data as LiveCommand).then(frame => postAnswer({kind: 'frame', frame}), refuse);
  };
  if (ownCode === undefined) return postAnswer({kind: 'ready'});
  if (labNumbered(MODEL_LAB) === undefined) {
    return refuse(new Error(`your servers need lab ${MODEL_LAB}, which is not on this site`));
  }
  cluster.expectRunnable().then(() => postAnswer({kind: 'ready'}), refuse);
}

export function postAnswer(answer: LiveAnswer): void {
  scope.postMessage(answer);
}

function refuse({message}: Error): void {
  const text = cut(message, REASON_LENGTH_MAX).replace(/\.$/, '');
  postAnswer({kind: 'refused', reason: `${text.charAt(0).toUpperCase()}${text.slice(1)}.`});
}
