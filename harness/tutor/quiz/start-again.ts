/**
 * Servers that crash when they have done everything, and start again with what they had synced.
 *
 * Read next: world/disk.ts; ask-crash.ts.
 */
import type {Effect, Host} from '../../host/box';
import {Disk} from '../../world/disk';
import type {Balancing} from './balanced-answers';
import {knownBy} from './deeds';
import {stepFromOutside} from './lone-server';
import type {Reaction} from './lone-server';
import type {Evidence} from './second-run';

/** The next life of each of some servers. Undefined for one that has stopped by itself. */
export async function startAgain(
  lives: readonly (Evidence | undefined)[], host: Host,
): Promise<readonly (Evidence | undefined)[]> {
  const boots = lives.flatMap(life => life === undefined ? [] : [bootAfter(life, host.newBox())]);
  const effects = await stepFromOutside(host, boots);
  for (const {box} of boots) host.drop(box);
  let place = 0;
  return lives.map(life => {
    if (life === undefined) return undefined;
    const {spec, input} = boots[place]!;
    return {spec, inputs: [input], effects: [effects[place++]!], since: 0};
  });
}

/** A server as it stands then, in words. Undefined if it has stopped. */
export function knownThen({spec: {id}, effects}: Evidence): string | undefined {
  return effects.flat().some(({kind}) => kind === 'fault') ? undefined : knownBy({id, effects});
}

/** Tells what servers know when they have started again. Each reaction takes one start. */
export function knowledgeAfterCrash(host: Host): Balancing['told'] {
  const knowledge = new Map<Reaction | undefined, string | undefined>();
  return async reactions => {
    const untried = [...new Set(reactions)].filter(one => !knowledge.has(one));
    const lives = untried.length === 0 ? []
      : await startAgain(untried.map(one => one?.evidence), host);
    for (const [n, life] of lives.entries()) knowledge.set(untried[n], life && knownThen(life));
    return reactions.map(one => knowledge.get(one));
  };
}

function bootAfter({spec, inputs, effects}: Evidence, box: number) {
  const [first] = inputs;
  if (first?.kind !== 'boot') throw new Error('a life begins with a boot');
  return {
    box, spec, input: {
      ...first, nowMs: inputs.at(-1)!.nowMs + 1, incarnation: first.incarnation + 1,
      disk: diskAfter(first.disk, effects.flat()),
    },
  };
}

function diskAfter(records: readonly string[], effects: readonly Effect[]): readonly string[] {
  const disk = new Disk(records);
  for (const effect of effects) {
    if (effect.kind === 'append') disk.append(effect.record);
    if (effect.kind === 'rewrite') disk.rewrite(effect.records);
    if (effect.kind === 'sync') disk.sync();
  }
  disk.crash();
  return disk.records;
}
