/**
 * Answers `flotilla test --list FILE` for a source file of the kit: where are its tests?
 *
 * Read next: affected-specs.ts.
 */
import path from 'node:path';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import type {TestOptions} from '../../runner/test-options';
import {counted} from '../../world/text-layout';
import {AffectedSpecs, DISTANCE} from './affected-specs';
import type {SpecGroup} from './affected-specs';
import {FOR_LABS, listSpecs, refuseOptions} from './changed-choice';

/**
 * The lines include the long specs, because most commands have no others.
 * @throws WrongUse
 */
export function describeSpecsOfSources(
  files: readonly KitPath[], options: TestOptions = {},
): readonly string[] {
  refuseOptions('--list with a source file', [...FOR_LABS, 'grep', 'rest'], options);
  const affectedSpecs = new AffectedSpecs(listSpecs({all: true}));
  return files.flatMap(file => describeGroups(file, affectedSpecs.by(file)));
}

/** Lists the groups up to the nearest importers, and only counts the others. */
function describeGroups(file: KitPath, groups: readonly SpecGroup[]): readonly string[] {
  if (groups.length === 0) return [`No spec imports or names ${file}.`];
  const nearest = groups.find(({distance}) => !isNamedOrAround(distance)) ?? groups[0]!;
  const distanceMax = Math.max(nearest.distance, DISTANCE.named);
  const shown = groups.filter(({distance}) => distance <= distanceMax);
  const lines = shown.flatMap(({specs, why}) => [
    `${counted(specs.length, 'spec file')} for ${file}: ${why}`,
    ...specs.map(spec => `  ${path.relative('.', path.join(root, spec))}`),
  ]);
  const further = groups.slice(shown.length);
  if (further.length === 0) return lines;
  return [...lines, `and ${further.flatMap(({specs}) => specs).length} more: ${further[0]!.why}`];
}

function isNamedOrAround(distance: number): boolean {
  return distance === DISTANCE.named || distance === DISTANCE.around;
}
