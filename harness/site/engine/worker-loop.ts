/**
 * The event loop of a Web Worker.
 *
 * A browser reports an unhandled rejection in a task of its own. Work must wait for that task, or
 * the rejection would be blamed on the next input.
 * Read next: host/in-process-host.ts.
 */
import type {EventLoop} from '../../host/surroundings';

interface RejectionEvent extends Event {
  readonly reason: unknown;
  readonly promise: Promise<unknown>;
}

/** The kit is checked with the types of Node.js, which lack these names. */
interface WorkerScope {
  readonly scheduler?: {postTask(work: () => void, options: {priority: string}): unknown};
  onunhandledrejection: ((event: RejectionEvent) => void) | null;
  onmessage: (event: {readonly data: unknown}) => void;
  postMessage(message: unknown): void;
}

declare const self: WorkerScope;

export const scope = self;

const channel = new MessageChannel();
const waitingWork: (() => void)[] = [];
Object.assign(channel.port1, {onmessage: () => waitingWork.shift()!()});

function inNextTask(work: () => void): void {
  waitingWork.push(work);
  channel.port2.postMessage(null);
}

export const eventLoop: EventLoop = {
  later(work) {
    // One task of the lowest priority takes a third of the time of two messages.
    if (scope.scheduler === undefined) inNextTask(() => inNextTask(work));
    else scope.scheduler.postTask(work, {priority: 'background'});
  },
  watchRejections(listener) {
    scope.onunhandledrejection = event => {
      event.preventDefault();
      listener(event.reason, event.promise);
    };
    return () => { scope.onunhandledrejection = null; };
  },
};
