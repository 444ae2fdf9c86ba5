/**
 * The world a scenario asks for: its network, its disks, and what its boxes are told at boot.
 *
 * Promises: conditions that are drawn come from a stream of their own for each seed, so that
 * nothing else moves when a scenario begins to draw them.
 * Read next: world/world.ts.
 */
import {isResults} from '../cluster/is-results';
import {Chance} from '../world/chance';
import {CALM} from '../world/network';
import type {Conditions} from '../world/network';
import {World} from '../world/world';
import {protocolOf} from './definition';
import type {ScenarioOptions} from './definition';
import {FaultWatch} from './errors/fault-watch';
import type {RunOptions} from './run';

/** The conditions this seed begins with. */
export function conditionsOf({conditions = {}}: ScenarioOptions, seed: number): Conditions {
  const given = typeof conditions === 'function'
    ? conditions(new Chance(seed, 'conditions')) : conditions;
  return {...CALM, ...given};
}

export function openWorld(
  options: ScenarioOptions, run: RunOptions & {conditions: Conditions},
): World {
  const {host, seed, conditions, sparing, onPrint} = run;
  const world = new World({
    host, seed, conditions, off: new Set(run.off ?? []), isResults, onPrint,
    crashesAfterPrints: run.crashesAfterPrints === true,
    ...sparing === undefined ? {} : {isSpared: () => sparing.isFaultSpared()},
    settings: toldAtBoot(options, seed), unsynced: options.unsynced ?? 'lost',
    traceCapacity: run.wholeTrace === true ? Infinity : 4_000,
  });
  run.prepare?.(world);
  return world;
}

/** A world beside the scenario's own, for one run of a student's tests. */
export function freshWorld(run: RunOptions, settings: object): World {
  const {host, seed, onPrint} = run;
  const world = new World({host, seed, conditions: CALM, settings, onPrint});
  run.prepare?.(world);
  world.observe(new FaultWatch(() => world.nowMs));
  return world;
}

/** Servers are told what their protocol says, and a scripted object its module. */
function toldAtBoot(options: ScenarioOptions, seed: number): object {
  const {module} = options;
  const told = protocolOf(options).settingsOf?.(options, seed) ?? {};
  if (module === undefined) return told;
  return {...told, module: module.startsWith('#') ? module : `#solution/${module}`};
}
