/**
 * Finds the moves of a demonstration: it plays a random world, and shrinks one that does harm.
 *
 * In each round one server acts, and reaches some of the others. A move never names a single
 * message, because the answers differ when the rule is on.
 */
import type {LiveOptions} from '../../../../../harness/tutor/play/live-run';
import {MODEL_LAB} from '../../../../../harness/tutor/play/model/model-subject';
import {readActs} from '../../../../../harness/protocols';
import type {Scene} from '../../../../../harness/scenario/definition';
import {fewest} from '../../../../../harness/scenario/reruns/fewest';
import {scenarioOf} from '../../../../../harness/scenario/played-story';
import {runSeed} from '../../../../../harness/scenario/run';
import {playStory} from '../../../../../harness/scenario/stories/play-story';
import {Chance} from '../../../../../harness/world/chance';

const SERVERS = ['S1', 'S2', 'S3'];
const ROUNDS = 16;
const SHRINKING_RUNS_MAX = 200;

/** Returns undefined if the world of this seed has neither two leaders nor a lost write. */
export async function findHarmfulMoves(
  seed: number, code: LiveOptions,
): Promise<string | undefined> {
  const rounds = drawRounds(new Chance(seed, 'test'));
  if (!await doesHarm(rounds, code)) return undefined;
  const needed = await fewest(
    rounds, async some => await doesHarm(some, code) ? some : undefined, SHRINKING_RUNS_MAX);
  return withNamesInOrder(needed.join('\n'));
}

function drawRounds(chance: Chance): readonly string[] {
  const rounds: string[] = [];
  const addRound = (act: string, server: string, reachedMin: number): void => {
    const others = chance.shuffle(SERVERS.filter(other => other !== server));
    const reached = others.slice(0, chance.between(reachedMin, others.length));
    const lines = [act, ...reached.map(other => `${server} and ${other} exchange messages`)];
    if (reached.length < others.length) lines.push('lose all messages');
    rounds.push(lines.join('\n'));
  };
  while (rounds.length < ROUNDS) {
    const server = chance.pick(SERVERS);
    addRound(`${server} stands for election`, server, 1);
    if (chance.happens(0.6)) addRound(`submit c${rounds.length} to ${server}`, server, 0);
    const crashing = chance.pick(SERVERS);
    if (chance.happens(0.2)) rounds.push(`crash ${crashing}\nstart ${crashing}`);
  }
  return rounds;
}

async function doesHarm(rounds: readonly string[], code: LiveOptions): Promise<boolean> {
  let isHarmed = false;
  const body = async (scene: Scene): Promise<void> => {
    const damage = scene.ownActs!.recordDamage!();
    await playStory(readActs(rounds.join('\n'), SERVERS.length), scene);
    isHarmed = damage.harm.some(({text}) => / both lead | is lost/.test(text));
  };
  const empty = scenarioOf({lab: MODEL_LAB, servers: SERVERS.length, acts: []}, 'demonstration');
  await runSeed({...empty, body}, {...code, seed: 1, isUnjudged: true});
  return isHarmed;
}

/** The first server to appear becomes S1, and the first write x=1. */
function withNamesInOrder(moves: string): string {
  const servers = [...new Set(moves.match(/S\d/g))];
  const unusedWrites = ['x=1', 'y=2', 'z=3'];
  return moves
    .replace(/S\d/g, server => SERVERS[servers.indexOf(server)]!)
    .replace(/\bc\d+/g, command => unusedWrites.shift() ?? command);
}
