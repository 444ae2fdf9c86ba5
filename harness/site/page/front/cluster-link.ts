/**
 * Connects the front page to a cluster in a sealed worker.
 *
 * Promises: commands are answered in their order, whatever the servers do. An error's message is a
 * sentence for the visitor.
 * Read next: ../../engine/live-messages.ts; ../../engine/live-service.ts, the other end.
 */
import type {LiveAnswer, LiveCommand, LiveFrame, OwnCodeRequest} from '../../engine/live-messages';
import {SILENCE_MS_MAX} from '../../engine/messages';
import {loadPiece} from '../pieces';
import {readEditedTexts} from '../saved-work';
import {SealedWorker} from '../sealed-worker';
import {SiteStorage} from '../site-storage';
import {TICK_MS, TOO_LONG} from '../test-runner';

export interface ClusterLink {
  send(command: LiveCommand): Promise<LiveFrame>;
  end(): void;
}

export async function connectToModel(): Promise<ClusterLink> {
  return new WorkerLink([await loadPiece('live')]).connect();
}

export async function connectToOwnCode(): Promise<ClusterLink> {
  const scripts = await Promise.all([loadPiece('compiler'), loadPiece('engine')]);
  const files = readEditedTexts(new SiteStorage(() => undefined));
  return new WorkerLink(scripts).connect({kind: 'cluster', files});
}

class WorkerLink implements ClusterLink {
  private readonly worker: SealedWorker<LiveCommand | OwnCodeRequest, LiveAnswer>;
  // Silence is counted in ticks, so the time in which a laptop sleeps does not count.
  private readonly ticker = setInterval(() => this.tick(), TICK_MS);
  private silentMs = 0;
  private listener: ((answer: LiveAnswer) => void) | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private lastFrame: LiveFrame | undefined;
  private stopReason: string | undefined;

  constructor(scripts: readonly string[]) {
    this.worker = new SealedWorker(scripts, {
      onAnswer: answer => this.receive(answer),
      onError: message => this.stop(`The cluster has stopped: ${message}`),
    });
  }

  async connect(request?: OwnCodeRequest): Promise<ClusterLink> {
    if (request !== undefined) this.worker.post(request);
    const answer = await this.nextAnswer();
    if (answer.kind !== 'refused') return this;
    this.end();
    throw new Error(answer.reason);
  }

  send(command: LiveCommand): Promise<LiveFrame> {
    const frame = this.queue.then(() => this.exchange(command));
    this.queue = frame.catch(() => undefined);
    return frame;
  }

  end(): void {
    this.stop('The cluster has stopped.');
  }

  private async exchange(command: LiveCommand): Promise<LiveFrame> {
    if (this.stopReason !== undefined) throw new Error(this.stopReason);
    this.worker.post(command);
    const answer = await this.nextAnswer();
    if (answer.kind === 'frame') {
      this.lastFrame = answer.frame;
      return answer.frame;
    }
    const remark = answer.kind === 'refused' ? answer.reason : 'The cluster did not answer.';
    if (this.stopReason === undefined || this.lastFrame === undefined) throw new Error(remark);
    return {...this.lastFrame, remark, hasEnded: true};
  }

  private nextAnswer(): Promise<LiveAnswer> {
    return new Promise(resolve => { this.listener = resolve; });
  }

  private receive(answer: LiveAnswer): void {
    this.silentMs = 0;
    if (answer.kind === 'busy') return;
    this.listener?.(answer);
    this.listener = undefined;
  }

  private tick(): void {
    if (this.listener === undefined) return;
    this.silentMs += TICK_MS;
    if (this.silentMs >= SILENCE_MS_MAX) this.stop(TOO_LONG);
  }

  private stop(reason: string): void {
    this.stopReason = reason;
    clearInterval(this.ticker);
    this.worker.end();
    this.receive({kind: 'refused', reason});
  }
}
