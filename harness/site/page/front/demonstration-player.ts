/**
 * Plays "Show me what breaks": a recorded run without a rule, and then its moves with the rule.
 *
 * Read next: ../../../tutor/play/model/demonstrations.ts; ../../../picture/film.ts.
 */
import {frameAt, shotsOfRuns} from '../../../picture/film';
import type {Shot} from '../../../picture/film';
import {clamp} from '../../../picture/shapes';
import {lastReached} from '../../../picture/timeline';
import type {Demonstration} from '../../../tutor/play/model/demonstrations';
import {MODEL_RULES} from '../../../tutor/play/model/rules';
import type {Player, Scene} from './scene';

export const DEMONSTRATION_ADDRESS = 'break-';

/** A visitor who is new to Raft needs longer for a caption than a lecture's audience. */
const READING_PACE = 0.7;

export class DemonstrationPlayer implements Player {
  private readonly shots: readonly Shot[];
  private filmMs = 0;

  constructor(readonly demonstration: Demonstration, private readonly onChange: () => void) {
    this.shots = shotsOfRuns([demonstration.off, demonstration.on], {readsOpening: true});
  }

  get scene(): Scene {
    const {rule, off, on} = this.demonstration;
    const {position, isMoving} = this;
    const isOff = position < off.stops.length;
    const run = isOff ? off : on;
    const stop = isOff ? position : position - off.stops.length;
    const {label} = MODEL_RULES.find(({name}) => name === rule)!;
    const opening = isOff ? 'Without the rule' : 'The same moves with the rule';
    const chapter = `${opening} “${label}” · ${position + 1} of ${this.shots.length}`;
    const {timeline, cursor} = frameAt(this.shots, this.filmMs);
    return {
      timeline,
      cursor,
      safety: run.safetyByStop[isMoving ? stop - 1 : stop]!,
      rulesOff: isOff ? [rule] : [],
      slider: {value: position, max: this.shots.length - 1, text: chapter},
      caption: {chapter, text: run.stops[stop]!.remark, isMoving},
    };
  }

  get hasEnded(): boolean {
    return this.position === this.shots.length - 1 && !this.isMoving;
  }

  advance(realMs: number): void {
    this.filmMs += READING_PACE * realMs;
  }

  /** A step forward first completes the move that has begun. */
  step(direction: 1 | -1): void {
    const completesMove = direction > 0 && this.isMoving;
    this.seek(completesMove ? this.position : this.position + direction);
  }

  seek(position: number): void {
    this.filmMs = arrivalMs(this.shots[clamp(position, 0, this.shots.length - 1)]!);
    this.onChange();
  }

  address(): Promise<string> {
    return Promise.resolve(DEMONSTRATION_ADDRESS + this.demonstration.rule);
  }

  private get position(): number {
    return lastReached(this.shots, shot => shot.startMs <= this.filmMs);
  }

  private get isMoving(): boolean {
    return this.filmMs < arrivalMs(this.shots[this.position]!);
  }
}

function arrivalMs(shot: Shot): number {
  return shot.startMs + shot.moveMs;
}
