/**
 * The sealed worker of a cluster. Each question gets an answer, even if the worker hangs or dies.
 *
 * Read next: cluster-link.ts; ../../engine/live-service.ts, the other end.
 */
import type {LiveCommand} from '../../../../tutor/player/live-commands';
import type {LiveAnswer, OwnCodeRequest} from '../../engine/live-messages';
import {SealedWorker} from '../sealed-worker';

const TICK_MS = 1_000;
/** A worker that names each statement has hung once already. */
const STATEMENT_MS_MAX = 5_000;

type Stop =
  | {readonly kind: 'stopped'; readonly reason: string}
  | {readonly kind: 'hung'; readonly place: string | undefined};

export type Reply = Exclude<LiveAnswer, {readonly kind: 'busy'}> | Stop;

export class ClusterWorker {
  private readonly worker: SealedWorker<LiveCommand | OwnCodeRequest, LiveAnswer>;
  // Silence is counted in ticks, so the time in which a laptop sleeps does not count.
  private readonly ticker = setInterval(() => this.tick(), TICK_MS);
  private silentMs = 0;
  private place: string | undefined;
  private listener: ((reply: Reply) => void) | undefined;
  private finalReply: Stop | undefined;

  constructor(script: string, private readonly silenceMsMax: number) {
    this.worker = new SealedWorker([script], {
      onAnswer: answer => this.receive(answer),
      onError: message => this.end(`The cluster has stopped: ${message}`),
    });
  }

  /** Without a request, it waits for the worker's first answer. */
  ask(request?: LiveCommand | OwnCodeRequest): Promise<Reply> {
    if (this.finalReply !== undefined) return Promise.resolve(this.finalReply);
    if (request !== undefined) this.worker.post(request);
    return new Promise(resolve => { this.listener = resolve; });
  }

  end(reason = 'The cluster has stopped.'): void {
    this.stop({kind: 'stopped', reason});
  }

  private receive(answer: LiveAnswer | Stop): void {
    this.silentMs = 0;
    if (answer.kind === 'busy') {
      this.place = answer.place ?? this.place;
      return;
    }
    this.listener?.(answer);
    this.listener = undefined;
  }

  private tick(): void {
    if (this.listener === undefined) return;
    this.silentMs += TICK_MS;
    const limitMs = this.place === undefined ? this.silenceMsMax : STATEMENT_MS_MAX;
    if (this.silentMs >= limitMs) this.stop({kind: 'hung', place: this.place});
  }

  private stop(stop: Stop): void {
    this.finalReply = stop;
    clearInterval(this.ticker);
    this.worker.end();
    this.receive(stop);
  }
}
