/** The site's worker, with one more task: the digests of runs. */
import {findSubject} from '../../../../../harness/scenario/subject';
import type {WorkerRequest} from '../../../../../harness/extras/site/engine/messages';
import {useFiles} from '../../../../../harness/extras/site/engine/worker';
import {takeAdditions} from '../../../../../harness/extras/site/engine/worker-additions';
import {scope} from '../../../../../harness/extras/site/engine/worker-loop';
import {digestRuns} from './run-digests';
import type {DigestOrder} from './run-digests';

const takeRequest = scope.onmessage;

scope.onmessage = event => {
  const {id, files, order} = event.data as WorkerRequest & {readonly order?: DigestOrder};
  if (order === undefined) return takeRequest(event);
  takeAdditions(event.data as WorkerRequest);
  useFiles(files);
  digestRuns(order, findSubject()).then(
    digests => scope.postMessage({id, kind: 'done', digests}),
    (error: Error) => scope.postMessage({id, kind: 'refused', reason: error.message}));
};
