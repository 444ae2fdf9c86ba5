/**
 * Chooses the spec files for `flotilla test --changed`, and explains the choice.
 *
 * Read next: changed-files.ts; affected-specs.ts; spec-budget.ts.
 */
import path from 'node:path';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import {toKitPath} from '../../parts/kit-files';
import {chooseSpecs} from '../../runner/spec-choice';
import type {ChangedChoice, TestOptions} from '../../runner/test-options';
import {findAllNamed} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {knownCosts} from '../spec-runner/spec-costs';
import {AffectedSpecs, DISTANCE} from './affected-specs';
import type {SpecGroup} from './affected-specs';
import {listChangedFiles} from './changed-files';
import {checksWholeTree} from './declared-links';
import {takeNearest} from './spec-budget';

export const FOR_LABS =
  ['subject', 'program', 'step', 'id', 'seed', 'seeds', 'trace', 'watch'] as const;
const MAX_REASONS = 8;

/** @throws WrongUse */
export function chooseChanged(words: readonly string[], options: TestOptions): ChangedChoice {
  if (words.length > 0) {
    throw new WrongUse(`--changed chooses the tests itself: leave out "${words[0]}"`);
  }
  refuseOptions('--changed', FOR_LABS, options);
  const commit = typeof options.changed === 'string' ? options.changed : undefined;
  const changed = listChangedFiles(root, commit);
  if (changed.length > 0) return chooseForFiles(changed, options);
  const since = commit ?? 'the last commit';
  return {files: [], lines: [`Nothing has changed since ${since}, so no test runs.`]};
}

/** @throws WrongUse if one of the named options is given. */
export function refuseOptions(
  usage: string, names: readonly (keyof TestOptions)[], options: TestOptions,
): void {
  const other = names.find(name => (options[name] ?? false) !== false);
  if (other !== undefined) throw new WrongUse(`${usage} does not work with --${other}`);
}

export function listSpecs({all, rest}: TestOptions): readonly KitPath[] {
  const {labs, kit} = chooseSpecs(findAllNamed([]), {
    withLong: all === true || rest === true,
    withUsual: rest !== true,
  });
  return [...labs, ...kit].map(toKitPath);
}

export function chooseForFiles(
  changed: readonly KitPath[], options: TestOptions, costs = knownCosts(),
): ChangedChoice {
  const all = listSpecs({all: true});
  const affectedSpecs = new AffectedSpecs(all);
  const offered = new Set(listSpecs(options));
  const ofWholeTree =
    {specs: all.filter(checksWholeTree), distance: DISTANCE.direct, why: 'they check all files'};
  const causes = [
    ...changed.map(file => ({name: file, groups: affectedSpecs.by(file)})),
    {name: 'any change', groups: [ofWholeTree]},
  ];
  const groups = causes.flatMap(cause => cause.groups);
  const {specs: chosen, cpuSeconds} = takeNearest(keepOnly(offered, groups), costs);
  const reasons = causes
    .flatMap(({name, groups: own}) => countByReason(name, keepOnly(chosen, own)))
    .toSorted((a, b) => b.count - a.count)
    .map(({count, text}) => `${String(count).padStart(5)} for ${text}`);
  const minutes = (cpuSeconds / 60).toFixed(1);
  const lines = [
    `Chose ${chosen.size} of ${all.length} spec files, for about ${minutes} CPU minutes:`,
    ...options.verbose === true ? reasons : shorten(reasons),
    `That leaves ${counted(all.length - chosen.size, 'spec file')} to CI.`,
  ];
  const direct = groups.filter(({distance}) => distance === DISTANCE.direct);
  const notOffered = new Set(direct.flatMap(({specs}) => specs)).difference(offered);
  if (notOffered.size > 0) {
    lines.push(`npm run test:all would choose at least ${notOffered.size} of those.`);
  }
  const files = [...offered].filter(spec => chosen.has(spec)).map(spec => path.join(root, spec));
  return {files, lines};
}

function keepOnly(kept: ReadonlySet<KitPath>, groups: readonly SpecGroup[]): readonly SpecGroup[] {
  return groups.map(group => ({...group, specs: group.specs.filter(spec => kept.has(spec))}));
}

function countByReason(
  name: string, groups: readonly SpecGroup[],
): readonly {readonly count: number; readonly text: string}[] {
  return [...Map.groupBy(groups, ({why}) => why)]
    .map(([why, alike]) =>
      ({count: alike.flatMap(({specs}) => specs).length, text: `${name}: ${why}`}))
    .filter(({count}) => count > 0);
}

function shorten(reasons: readonly string[]): readonly string[] {
  if (reasons.length <= MAX_REASONS + 1) return reasons;
  const rest = `--verbose lists ${reasons.length - MAX_REASONS} more reasons.`;
  return [...reasons.slice(0, MAX_REASONS), rest];
}
