/**
 * Stops a mover that keeps repeating answered requests, and says which step it leaves out.
 *
 * Promises: a mover that waits for an answer, or only reads the register, is never stopped. One
 * that is stopped has circled for longer than the simplest test gives a whole move.
 * Read next: shards.ts.
 */
import type {Answered, Asked} from '../../guests/shards/messages';
import type {BoxId, Effect, Input} from '../../host/box';
import {LabFailure} from '../../world/lab-failure';
import type {Origin} from '../../world/lab-failure';
import type {Observer} from '../../world/observer';
import type {World} from '../../world/world';

interface Circle {
  /** Answers to repeated requests, since the mover last asked anything new. */
  repeats: number;
  readonly sinceMs: number;
  /** A repeated write names an old version, so the register refuses it. */
  refusedVersion?: number;
}

interface MoverCall {
  readonly openById: Map<string, Asked>;
  readonly answered: Set<string>;
  circle?: Circle | undefined;
}

const REPEATS_MIN = 100;

export class CirclingMovers implements Observer {
  private readonly callsByMover = new Map<BoxId, MoverCall>();

  /** @param moveMsMax the time that the simplest test gives a move. */
  constructor(
    private readonly world: Pick<World, 'nowMs'>, private readonly movers: readonly BoxId[],
    private readonly moveMsMax: number,
  ) {}

  input(box: BoxId, input: Input): void {
    if (!this.movers.includes(box) || input.kind === 'timer') return;
    if (input.kind === 'receive') this.received(box, JSON.parse(input.message) as Answered);
    else this.callsByMover.set(box, {openById: new Map(), answered: new Set()});
  }

  effect(box: BoxId, effect: Effect): void {
    const call = this.callsByMover.get(box);
    if (call === undefined || effect.kind !== 'send') return;
    const asked = JSON.parse(effect.message) as Asked;
    if (asked.type !== 'Read') call.openById.set(asked.id, asked);
  }

  /** Undefined unless this mover is circling. */
  originAt(mover: BoxId): Origin | undefined {
    const {repeats = 0, sinceMs = 0, refusedVersion} = this.callsByMover.get(mover)?.circle ?? {};
    if (repeats < REPEATS_MIN) return undefined;
    const text = `Since t=${sinceMs}ms, ${mover} has only repeated requests that were answered.`;
    const functions = ['shards/mover.changeTo'];
    return refusedVersion === undefined ? {
      text: `${text} It has not tried to write the register.`, functions,
      hint: 'When all shards have moved, does changeTo write next as the current configuration? ' +
        'Does moveShard go on if freeze returns nothing?',
    } : {
      text: `${text} The register refuses its write for version ${refusedVersion}.`, functions,
      hint: 'Does changeTo read the register in every round, and does each write name the ' +
        'version of that read?',
    };
  }

  private received(mover: BoxId, answer: Answered): void {
    const call = this.callsByMover.get(mover);
    const asked = call?.openById.get(answer.id);
    if (call === undefined || asked === undefined) return;
    call.openById.delete(answer.id);
    const request = JSON.stringify({...asked, id: ''});
    if (!call.answered.has(request)) {
      call.answered.add(request);
      call.circle = undefined;
    } else if (call.openById.size === 0) {
      const circle = call.circle ??= {repeats: 0, sinceMs: this.world.nowMs};
      circle.repeats++;
      if (asked.type === 'Write') circle.refusedVersion = asked.version;
      if (this.world.nowMs - circle.sinceMs > this.moveMsMax) this.stopIfCircling(mover);
    }
  }

  private stopIfCircling(mover: BoxId): void {
    const origin = this.originAt(mover);
    if (origin === undefined) return;
    throw new LabFailure({
      kind: 'progress', rule: 'mover-makes-progress', origin,
      claim: `No progress by ${mover} within ${this.moveMsMax}ms of virtual time.`,
      why: {source: 'movers', text: 'No other configuration can begin until this one is current.'},
    });
  }
}
