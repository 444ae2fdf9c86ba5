/**
 * The screens of the course, in their order, and their addresses.
 *
 * A lab has an overview (`#lab-5/start`), a screen for each step (`#lab-5/3`), and a last one with
 * all its tests (`#lab-5/end`). The warm-up begins at once with its first step.
 * Read next: navigation.ts.
 */
import type {Step} from '../../../../feedback/progress/units';
import type {SiteUnit} from '../../site-data';

export const OVERVIEW = 'start';
export const ENDING = 'end';

export interface Screen {
  readonly unit: SiteUnit;
  /** The part of the address after the slash. */
  readonly name: string;
  readonly address: string;
  readonly title: string;
  readonly step: Step | undefined;
}

export function listScreens(units: readonly SiteUnit[]): readonly Screen[] {
  return units.flatMap(unit => {
    const makeScreen = (name: string, title: string, step?: Step): Screen =>
      ({unit, name, title, step, address: `${unit.address}/${name}`});
    const screens = unit.steps
      .map(step => makeScreen(String(step.number), step.title.replaceAll('`', ''), step));
    if (unit.kind !== 'warm-up') screens.unshift(makeScreen(OVERVIEW, 'Overview'));
    return [...screens, makeScreen(ENDING, 'All together')];
  });
}

/** A link into another lab names that lab, and not its screen. */
export function labelLink(target: Screen, from: SiteUnit): string {
  return target.unit === from ? target.title : target.unit.name;
}

export function hasOwnTests({name, step}: Screen): boolean {
  return step === undefined ? name === ENDING : step.greps.length > 0;
}

/** A step with nothing to write and nothing to test has no use for the editor. */
export function needsEditor(screen: Screen): boolean {
  if (screen.step === undefined || hasOwnTests(screen)) return true;
  const mentions = screen.unit.mentionsByStep[screen.name] ?? [];
  return mentions.some(({files}) => files.length > 0);
}

/** Takes every name that the command line or an earlier site has for a lab. */
export function findUnit(units: readonly SiteUnit[], name = ''): SiteUnit | undefined {
  return units.find(({id, address, page, lab, part}) =>
    [id, address, page, lab.name, part?.name, `lab-${lab.number}`].includes(name));
}
