/**
 * A sealed worker with the engine. Each request waits for the scripts that it needs.
 *
 * Promises: requests of one kind keep their order. A request whose script does not load is refused.
 * Read next: engine-pieces.ts; test-runner.ts.
 */
import type {WorkerAnswer, WorkerRequest} from '../engine/messages';
import {chooseAdditions, loadEngine} from './engine-pieces';
import {loadPiece} from './pieces';
import {SealedWorker} from './sealed-worker';
import type {Listeners} from './sealed-worker';

const connection = new EventTarget();

/**
 * Other large downloads wait for this, so that they delay neither the first verdict nor that of the
 * first edit. If the transpiler does not load here, that edit tries again.
 */
export const connectionIsFree: Promise<unknown> =
  new Promise(resolve => connection.addEventListener('free', resolve))
    .then(() => loadPiece('transpiler'))
    .catch(() => undefined);

function freeConnection(): void {
  connection.dispatchEvent(new Event('free'));
}

export class EngineWorker {
  private worker: SealedWorker<WorkerRequest, WorkerAnswer> | undefined;
  private readonly sentAdditions = new Set<string>();
  private readonly queuesByKind = new Map<string, Promise<void>>();
  private waitingCount = 0;
  private isEnded = false;

  constructor(private readonly listeners: Listeners<WorkerAnswer>) {}

  /** Silence during a download is no fault of the student's code. */
  get isLoading(): boolean {
    return this.waitingCount > 0;
  }

  post(request: WorkerRequest): void {
    this.waitingCount++;
    const queue = this.queuesByKind.get(request.kind) ?? Promise.resolve();
    this.queuesByKind.set(request.kind, queue.then(() => this.deliver(request)));
  }

  end(): void {
    this.isEnded = true;
    this.worker?.end();
    freeConnection();
  }

  private async deliver(request: WorkerRequest): Promise<void> {
    try {
      const {engine, additions} = await loadEngine(chooseAdditions(request));
      if (this.isEnded) return;
      this.worker ??= new SealedWorker([engine], {
        ...this.listeners,
        onAnswer: answer => this.receive(answer),
      });
      const unsent = Object.entries(additions).filter(([name]) => !this.sentAdditions.has(name));
      for (const [name] of unsent) this.sentAdditions.add(name);
      this.worker.post({...request, ...Object.fromEntries(unsent)});
      // A lab's tests may run for long, and the engine needs nothing more.
      if (additions.labs !== undefined) freeConnection();
    } catch (error) {
      this.receive({id: request.id, kind: 'refused', reason: (error as Error).message});
    } finally {
      this.waitingCount--;
    }
  }

  private receive(answer: WorkerAnswer): void {
    if (this.isEnded) return;
    if (answer.kind === 'done' || answer.kind === 'refused') freeConnection();
    this.listeners.onAnswer(answer);
  }
}
