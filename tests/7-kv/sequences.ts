/**
 * This search tries every short sequence of some events, and compares each with a model.
 *
 * Promises: a failure tells a shortest sequence that loses data. If none does, it tells a shortest
 * one that fails in another way. No sequences are merged, because code may remember their order.
 * Does not: go on after the code has refused a request or stayed silent. Other tests judge that.
 * Read next: server-model.ts, c-session-model.ts; harness/guests/sequences/, which plays them.
 */
import type {Played} from '../../harness/guests/sequences/script';
import {LabFailure} from '../../harness/scenario';
import type {AnyScene} from '../../harness/scenario/definition';
import type {FailureParts} from '../../harness/world/lab-failure';

export interface Move<Model, Step> {
  readonly told: string;
  readonly steps: readonly Step[];
  readonly after: Model;
  /** The longest sequences do not end with a restart, because one follows them anyway. */
  readonly isRestart?: boolean;
}

/** An event returns undefined if it cannot happen in this state. */
export type Event<Model, Step> = (model: Model) => Move<Model, Step> | undefined;

export interface Search<Model, Step, Seen> {
  readonly player: 'server' | 'service';
  readonly start: Move<Model, Step>;
  readonly events: readonly Event<Model, Step>[];
  readonly depth: number;
  /** These steps follow each sequence. They look at the code before and after a restart. */
  ending(model: Model): readonly Step[];
  readonly endingTold: string;
  judge(model: Model, played: Played<Seen>): FailureParts | undefined;
}

type Sequence<Model, Step> = readonly Move<Model, Step>[];
type SearchScene = Pick<AnyScene, 'world' | 'addBox'>;

const BOX = 'S1';
/** The box starts again after this many scripts, which drops the timers that they left behind. */
const BATCH_SIZE = 50;

/** @throws LabFailure */
export async function expectEverySequence<Model, Step, Seen>(
  scene: SearchScene,
  search: Search<Model, Step, Seen>,
): Promise<void> {
  scene.addBox('sequences', BOX, [BOX]);
  const sequence = await findFailing(scene, search);
  if (sequence === undefined) return;
  const {moves, failure} = sequence;
  if (failure === undefined) return throwAgain(scene, search, moves);
  const facts = moves.map(({told}, n) => ({who: n === 0 ? 'at first' : 'then', what: told}));
  throw new LabFailure({...failure, facts: [...facts, ...failure.facts ?? []], code: []});
}

interface Failing<Model, Step> {
  readonly moves: Sequence<Model, Step>;
  /** Undefined if the code only threw an error. */
  readonly failure: FailureParts | undefined;
}

async function findFailing<Model, Step, Seen>(
  scene: SearchScene,
  search: Search<Model, Step, Seen>,
): Promise<Failing<Model, Step> | undefined> {
  const queue: Sequence<Model, Step>[] = [[search.start]];
  let harmless: Failing<Model, Step> | undefined;
  while (queue.length > 0) {
    const batch = queue.splice(0, BATCH_SIZE);
    const results = await play(scene, search, batch, {catchesErrors: true});
    for (const [position, moves] of batch.entries()) {
      const played = results[position]!;
      const model = moves.at(-1)!.after;
      const failure = search.judge(model, played);
      if (failure !== undefined && risksData(failure)) return {moves, failure};
      if (failure !== undefined || played.thrown !== undefined) harmless ??= {moves, failure};
      if (!played.isComplete || moves.length > search.depth) continue;
      const nextMoves = search.events.flatMap(event => event(model) ?? [])
        .filter(move => move.isRestart !== true || moves.length < search.depth);
      queue.push(...nextMoves.map(move => [...moves, move]));
    }
  }
  return harmless;
}

/** Plays a sequence without catching its error, so that the failure has the student's stack. */
async function throwAgain<Model, Step, Seen>(
  scene: SearchScene,
  search: Search<Model, Step, Seen>,
  moves: Sequence<Model, Step>,
): Promise<void> {
  try {
    await play(scene, search, [moves], {catchesErrors: false});
  } catch (error) {
    if (!(error instanceof LabFailure)) throw error;
    const lines = [...moves.map(({told}) => told), search.endingTold];
    const facts = lines.map((what, n) => ({who: n === 0 ? 'the plan' : 'then', what}));
    throw new LabFailure({...error.parts, facts, code: []});
  }
}

async function play<Model, Step, Seen>(
  {world}: SearchScene,
  search: Search<Model, Step, Seen>,
  batch: readonly Sequence<Model, Step>[],
  {catchesErrors}: {readonly catchesErrors: boolean},
): Promise<readonly Played<Seen>[]> {
  const positions = new Map<Step, number>();
  const positionOf = (step: Step): number => {
    if (!positions.has(step)) positions.set(step, positions.size);
    return positions.get(step)!;
  };
  const scripts = batch.map(moves => {
    const ending = search.ending(moves.at(-1)!.after);
    return [...moves.flatMap(({steps}) => steps), ...ending].map(positionOf);
  });
  if (!world.isUp(BOX)) world.boot(BOX);
  const steps = [...positions.keys()];
  const answer = world.call(BOX, search.player, {steps, scripts, catchesErrors});
  await world.run(world.nowMs);
  world.crash(BOX);
  return JSON.parse(answer.value ?? '[]') as Played<Seen>[];
}

/** A passing run has no use for the table of rules, so it is loaded here. */
function risksData(failure: FailureParts): boolean {
  const {protectedBy} = require('../../harness/scenario/protection') as
    typeof import('../../harness/scenario/protection');
  return protectedBy(failure) === 'data';
}
