/**
 * The site's worker. It takes the page's requests, and works on one at a time.
 *
 * Read next: messages.ts; tasks.ts.
 */
import {path} from '../../../host/surroundings';
import {findSubject} from '../../../scenario/subject';
import {addOwnScenarios} from './console/run-file';
import {findHang} from './hang-finder';
import {SKELETON_FOLDER, image} from './kit-image';
import type {OwnCodeRequest} from './live-messages';
import {asOwnCode} from './live-report';
import {serveCluster} from './live-service';
import type {StudentFiles, WorkerAnswer, WorkerRequest} from './messages';
import {runTask} from './tasks';
import {takeAdditions} from './worker-additions';
import {scope} from './worker-loop';
import {output} from './worker-output';
import {textsByFile} from './worker-surroundings';

/** The first request is the one that runs. */
const controllersByRequest = new Map<WorkerRequest, AbortController>();

scope.onmessage = ({data}) => {
  const request = data as WorkerRequest | OwnCodeRequest;
  takeAdditions(request);
  if (request.kind === 'cluster') {
    useFiles(request.files);
    if (request.hungCommands === undefined) serveCluster(asOwnCode(findSubject()));
    else void findHang(findSubject(), request.hungCommands);
    return;
  }
  for (const [earlier, controller] of controllersByRequest) {
    if (earlier.kind !== request.kind || controller.signal.aborted) continue;
    controller.abort();
    scope.postMessage({id: earlier.id, kind: 'overtaken'} satisfies WorkerAnswer);
  }
  controllersByRequest.set(request, new AbortController());
  if (controllersByRequest.size === 1) void answerAll();
};

async function answerAll(): Promise<void> {
  // Iterating over a map also visits the entries that are added meanwhile.
  for (const [request, {signal}] of controllersByRequest) {
    output.begin(request.id, signal);
    try {
      signal.throwIfAborted();
      useFiles(request.files);
      if (request.isOfConsole) addOwnScenarios(request.files);
      output.send(await runTask(request, signal));
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      output.send({kind: 'refused', reason});
    }
    controllersByRequest.delete(request);
  }
}

export function useFiles(files: StudentFiles): void {
  for (const file of textsByFile.keys()) {
    if (!file.startsWith(SKELETON_FOLDER)) continue;
    const shipped = image.textsByFile[file];
    if (shipped === undefined) textsByFile.delete(file);
    else textsByFile.set(file, shipped);
  }
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(SKELETON_FOLDER, name);
    if (!file.startsWith(SKELETON_FOLDER)) throw new Error(`"${name}" is not in skeleton/`);
    // A student's own scenarios could change the kit, so only the Console's workers get them.
    if (!file.endsWith('.spec.ts')) textsByFile.set(file, text);
  }
}
