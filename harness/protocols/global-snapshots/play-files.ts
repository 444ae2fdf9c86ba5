/**
 * Plays a story from files with a student's code, as a scenario that no lab has.
 *
 * A tick is 1 ms, and a message takes 1 to 5 of them, by the seed. When the story is over, all
 * messages arrive and all snapshots end.
 * Promises: the rules are those of the lab's tests, and a failure is told like theirs.
 * Read next: protocols/global-snapshots/snapshot-command.ts.
 */
import type {Host} from '../../host/box';
import type {ScenarioDefinition, Scene} from '../../scenario/definition';
import {runSeed} from '../../scenario/run';
import type {SeedRun} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';
import {protocol, type TokenSystem, type Topology} from '.';
import {StoryMistake} from './story-file';
import type {Happening} from './story-file';
import type {Taken} from './system';
import {tokens} from './words';

export interface Story {
  /** What a failure calls it, and where a mistake is looked for. */
  readonly name: string;
  readonly topology: Topology;
  readonly happenings: readonly Happening[];
}

export interface Played extends SeedRun {
  readonly definition: ScenarioDefinition;
  /** In the order in which they began; complete if the run passed. */
  readonly snapshots: readonly Taken[];
}

/** @throws StoryMistake if a server is to send what it has not got. */
export async function playFiles(
  {name, topology, happenings}: Story,
  run: {readonly subject: Subject; readonly host: Host; readonly seed: number},
): Promise<Played> {
  let mistake: StoryMistake | undefined;
  let snapshots: readonly Taken[] = [];
  const body = async (scene: Scene): Promise<void> => {
    const {system} = scene as Scene & {readonly system: TokenSystem};
    for (const one of happenings) {
      mistake = mistakeIn(one, system, name);
      if (mistake !== undefined) return;
      await happen(one, system);
    }
    await system.complete();
    snapshots = system.taken;
  };
  const options = {
    points: 0, protocol, topology, conditions: {delayMsMin: 1, delayMsMax: 5},
  };
  const definition: ScenarioDefinition = {
    lab: 8, labName: 'global-snapshots', section: 'your files', group: 'your files', title: name,
    name: 'files', points: 0, seeds: [run.seed], options, body,
  };
  const played = await runSeed(definition, {...run, wholeTrace: true});
  if (mistake !== undefined) throw mistake;
  return {...played, definition, snapshots};
}

async function happen(one: Happening, system: TokenSystem): Promise<void> {
  switch (one.kind) {
    case 'send': return system.send(one.from, one.to, one.count);
    case 'snapshot': return void await system.startSnapshot(one.server);
    case 'tick': return system.runFor(one.ticks);
  }
}

/** What a server has depends on what has arrived, so nobody sees this in the file alone. */
function mistakeIn(
  one: Happening, system: TokenSystem, name: string,
): StoryMistake | undefined {
  if (one.kind !== 'send' || one.count <= system.tokensOf(one.from)) return undefined;
  return new StoryMistake(`${name}:${one.line}: ${one.from} must send ${tokens(one.count)}, but ` +
    `has only ${tokens(system.tokensOf(one.from))} at that moment`);
}
