/**
 * Flips a switch of servers whose settings have some, such as the model for lectures.
 *
 * A running server is told by a call. A crashed one finds the new setting when it boots.
 * Read next: guests/model/model-program.ts, which takes the call.
 */
import type {World} from '../../world/world';

type Switches = Readonly<Record<string, boolean>>;

export function hasSwitch(world: World, rule: string): boolean {
  return world.boxes.every(box => Object.hasOwn(readSwitches(world, box), rule));
}

export function flipSwitch(
  world: World, {rule, isOn}: {readonly rule: string; readonly isOn: boolean},
): void {
  for (const box of world.boxes) {
    const switches = {...readSwitches(world, box), [rule]: isOn};
    const inhabitant = world.inhabitants.get(box);
    inhabitant.spec = {...inhabitant.spec, settings: {...inhabitant.spec.settings, switches}};
    if (world.isUp(box)) world.call(box, 'switch', {switches});
  }
}

function readSwitches(world: World, box: string): Switches {
  const settings: {readonly switches?: Switches} = world.inhabitants.get(box).spec.settings ?? {};
  return settings.switches ?? {};
}
