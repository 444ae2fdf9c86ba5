/**
 * A student's mover or client in a box, as in the tests, but with real groups to ask.
 *
 * Promises: a question that is asked again before it is answered is sent once.
 * Read next: group-links.ts; ../../../guests/shards/mover-program.ts.
 */
import type {Answer, Answered, Asked, Question} from '../../../guests/shards/messages';
import type {Json} from '../../../raft/messages';
import {inGuests} from '../../../scenario/subject';
import {RealBox} from '../real-box';
import {shardsModules} from './group-modules';
import type {GroupLinks} from './group-links';

export interface AskingBoxParts {
  /** Part of the name of its sessions: no other client of this cluster may have it. */
  readonly self: string;
  /** Within harness/guests/shards. */
  readonly program: 'mover-program.ts' | 'client-program.ts';
  /** 'skeleton', 'reference' or a folder. */
  readonly subject: string;
  readonly links: GroupLinks;
  /** Called before a question is sent for the first time. */
  asks?(to: string, question: Question): void;
  /** Called with its answer, also if that gets lost. */
  answered?(question: Question, answer: Answer): void;
  /** Whether this answer gets lost. */
  loses?(): boolean;
  log(line: string): void;
  /** The student's code has stopped: one line. */
  failed(line: string): void;
}

const AGAIN_AFTER_MS_MOST = 2_000;

export class AskingBox {
  private readonly box: RealBox;
  private readonly underWay = new Set<string>();

  constructor(private readonly parts: AskingBoxParts) {
    const {self, program, subject, log, failed} = parts;
    this.box = new RealBox({
      self, program: inGuests(`shards/${program}`), modules: shardsModules(subject), servers: [],
      settings: {againAfterMsMost: AGAIN_AFTER_MS_MOST}, life: 0, log, failed,
      send: (to, message) => void this.forward(to, JSON.parse(message) as Asked),
    });
  }

  async start(): Promise<this> {
    await this.box.boot();
    return this;
  }

  /** Resolves when the student's function has. */
  call(method: string, given: Json): Promise<Json> {
    return this.box.call(method, given);
  }

  /** As in a crash: nothing more comes from it. */
  end(): void {
    this.box.end();
  }

  private async forward(to: string, {id, ...question}: Asked): Promise<void> {
    if (this.underWay.has(id)) return;
    this.underWay.add(id);
    this.parts.asks?.(to, question);
    const answer = await this.parts.links.ask(to, question);
    this.underWay.delete(id);
    if (answer === undefined) return;
    this.parts.answered?.(question, answer);
    if (this.parts.loses?.() === true) return;
    const answered: Answered = {...answer, id};
    await this.box.receive(to, JSON.stringify(answered));
  }
}
