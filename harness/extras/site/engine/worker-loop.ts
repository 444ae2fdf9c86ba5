/**
 * The event loop of a Web Worker.
 *
 * A browser reports an unhandled rejection in a task of its own. Work must wait for that task, or
 * the rejection would be blamed on the next input.
 * Read next: host/in-process-host.ts.
 */
import type {EventLoop, RejectionListener} from '../../../host/surroundings';

interface RejectionEvent extends Event {
  readonly reason: unknown;
  readonly promise: Promise<unknown>;
}

/** The kit is checked with the types of Node.js, which lack these names. */
interface WorkerScope {
  readonly scheduler?: {postTask(work: () => void, options: {priority: string}): unknown};
  onunhandledrejection: ((event: RejectionEvent) => void) | null;
  onrejectionhandled: ((event: RejectionEvent) => void) | null;
  onmessage: (event: {readonly data: unknown}) => void;
  postMessage(message: unknown): void;
}

declare const self: WorkerScope;

export const scope = self;

/** A promise is rejected with this only to get a task. */
class NextTask {
  constructor(readonly work: () => void) {}
}

const listeners = new Set<RejectionListener>();
const handledListeners = new Set<(promise: Promise<unknown>) => void>();

scope.onrejectionhandled = ({promise}) => {
  for (const listener of handledListeners) listener(promise);
};

scope.onunhandledrejection = event => {
  const {reason, promise} = event;
  if (reason instanceof NextTask) {
    event.preventDefault();
    reason.work();
    return;
  }
  for (const listener of listeners) {
    event.preventDefault();
    listener(reason, promise);
  }
};

/** In WebKit, this is about 30 times as fast as a `MessageChannel`. A timer would take 4 ms. */
function inNextTask(work: () => void): void {
  void Promise.reject(new NextTask(work));
}

function inBackground(work: () => void): void {
  scope.scheduler?.postTask(work, {priority: 'background'});
}

/** Firefox may run a background task before it reports a rejection. Only it has InternalError. */
const IS_FIREFOX = 'InternalError' in scope;

export const eventLoop: EventLoop = {
  later(work) {
    // The first task may come before the rejections of microtasks that have yet to run.
    if (scope.scheduler === undefined) inNextTask(() => inNextTask(work));
    else if (IS_FIREFOX) inBackground(() => inBackground(work));
    else inBackground(work);
  },
  watchRejections(listener) {
    listeners.add(listener);
    return () => listeners.delete(listener);
  },
  watchHandled(listener) {
    handledListeners.add(listener);
    return () => handledListeners.delete(listener);
  },
};
