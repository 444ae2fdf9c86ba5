/**
 * Connects a player to a cluster in a sealed worker.
 *
 * Promises: commands are answered in their order, whatever the servers do. An error's message is a
 * sentence for the visitor. After a hang, the next command gets a new worker with the same run.
 * Read next: ../../engine/live-messages.ts; cluster-worker.ts.
 */
import type {ClusterLink, LiveCommand, LiveFrame} from '../../../../tutor/player/live-commands';
import type {OwnCodeRequest} from '../../engine/live-messages';
import {SILENCE_MS_MAX} from '../../engine/messages';
import {chooseLibraries, loadEngine} from '../engine-pieces';
import {loadPiece} from '../pieces';
import {readEditedTexts} from '../saved-work';
import {SiteStorage} from '../site-storage';
import {ClusterWorker} from './cluster-worker';
import type {Reply} from './cluster-worker';

export async function connectToModel(): Promise<ClusterLink> {
  return new WorkerLink(await loadPiece('live')).connect();
}

export async function connectToOwnCode(): Promise<ClusterLink> {
  const files = readEditedTexts(new SiteStorage());
  const {engine, additions} = await loadEngine(['transpiler', 'labs', ...chooseLibraries(files)]);
  return new WorkerLink(engine, {kind: 'cluster', files, ...additions}).connect();
}

class WorkerLink implements ClusterLink {
  private worker!: ClusterWorker;
  private queue: Promise<unknown> = Promise.resolve();
  /** These commands lead a new worker to the last frame. */
  private history: LiveCommand[] = [];
  private lastFrame: LiveFrame | undefined;
  private hasHung = false;
  private isEnded = false;

  constructor(private readonly script: string, private readonly ownCode?: OwnCodeRequest) {}

  async connect(): Promise<ClusterLink> {
    const reply = await this.startWorker(this.ownCode);
    if (reply.kind === 'ready') return this;
    const reason = await this.explain(reply, []);
    this.end();
    throw new Error(reason);
  }

  send(command: LiveCommand): Promise<LiveFrame> {
    const frame = this.queue.then(() => this.exchange(command));
    this.queue = frame.catch(() => undefined);
    return frame;
  }

  end(): void {
    this.isEnded = true;
    this.worker.end();
  }

  private startWorker(request: OwnCodeRequest | undefined): Promise<Reply> {
    // The model never hangs, however slow the machine is.
    const silenceMsMax = request === undefined ? Infinity : SILENCE_MS_MAX;
    this.worker = new ClusterWorker(this.script, silenceMsMax);
    return this.worker.ask(request);
  }

  private async exchange(command: LiveCommand): Promise<LiveFrame> {
    if (this.hasHung && !this.isEnded) await this.recover();
    const reply = await this.worker.ask(command);
    if (reply.kind === 'frame') {
      this.remember(command);
      this.lastFrame = reply.frame;
      return reply.frame;
    }
    this.hasHung = reply.kind === 'hung';
    const remark = await this.explain(reply, [...this.history, command]);
    if (!this.hasHung || this.lastFrame === undefined) throw new Error(remark);
    return {...this.lastFrame, remark, hasEnded: true};
  }

  private remember(command: LiveCommand): void {
    if (command.kind === 'begin' || command.kind === 'open') this.history = [];
    if (command.kind === 'show' && this.history.at(-1)?.kind === 'show') this.history.pop();
    this.history.push(command);
  }

  private async recover(): Promise<void> {
    this.hasHung = false;
    await this.connect();
    for (const command of this.history) await this.worker.ask(command);
  }

  private async explain(reply: Reply, hungCommands: readonly LiveCommand[]): Promise<string> {
    if ('reason' in reply) return reply.reason;
    if (reply.kind !== 'hung' || this.ownCode === undefined) return 'The cluster did not answer.';
    const repeated = await this.startWorker({...this.ownCode, hungCommands});
    this.worker.end();
    const place = repeated.kind === 'hung' ? repeated.place : undefined;
    if (place === undefined) return 'Your code took too long, so it was stopped.';
    return `Your code hangs at ${place}, so it was stopped.`;
  }
}
