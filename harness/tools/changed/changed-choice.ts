/**
 * Chooses the spec files for `flotilla test --changed`, and explains the choice.
 *
 * Read next: changed-files.ts; affected-specs.ts.
 */
import path from 'node:path';
import {root} from '../../host/register.js';
import type {KitPath} from '../../parts/declaration';
import {toKitPath} from '../../parts/kit-files';
import {chooseSpecs} from '../../runner/spec-choice';
import type {ChangedChoice, TestOptions} from '../../runner/test-options';
import {findAllNamed} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {AffectedSpecs} from './affected-specs';
import {listChangedFiles} from './changed-files';

const FOR_LABS = ['subject', 'program', 'step', 'id', 'seed', 'seeds', 'trace', 'watch'] as const;
const MAX_REASONS = 8;

/** @throws WrongUse */
export function chooseChanged(words: readonly string[], options: TestOptions): ChangedChoice {
  if (words.length > 0) {
    throw new WrongUse(`--changed chooses the tests itself: leave out "${words[0]}"`);
  }
  const other = FOR_LABS.find(name => (options[name] ?? false) !== false);
  if (other !== undefined) throw new WrongUse(`--changed does not work with --${other}`);
  const commit = typeof options.changed === 'string' ? options.changed : undefined;
  const changed = listChangedFiles(root, commit);
  if (changed.length > 0) return chooseFor(changed, options);
  const since = commit ?? 'the last commit';
  return {files: [], lines: [`Nothing has changed since ${since}, so no test runs.`]};
}

export function listSpecs({all, rest}: TestOptions): readonly KitPath[] {
  const {labs, kit} = chooseSpecs(findAllNamed([]), {
    withLong: all === true || rest === true,
    withUsual: rest !== true,
  });
  return [...labs, ...kit].map(toKitPath);
}

function chooseFor(changed: readonly KitPath[], options: TestOptions): ChangedChoice {
  const affectedSpecs = new AffectedSpecs(listSpecs({all: true}));
  const effects = changed.map(file => ({file, ...affectedSpecs.by(file)}));
  const affected = new Set(effects.flatMap(({specs}) => specs));
  const offered = new Set(listSpecs(options));
  const chosen = [...offered].filter(spec => affected.has(spec));
  const reasons = effects
    .map(effect => ({...effect, count: effect.specs.filter(spec => offered.has(spec)).length}))
    .toSorted((a, b) => b.count - a.count)
    .map(({file, count, why}) => `${String(count).padStart(5)} for ${file}: ${why}`);
  const lines = [
    `Chose ${chosen.length} of ${offered.size} spec files:`,
    ...options.verbose === true ? reasons : shorten(reasons),
  ];
  if (affected.size > chosen.length) {
    lines.push(`npm run test:all would choose ${affected.size - chosen.length} more.`);
  }
  return {files: chosen.map(spec => path.join(root, spec)), lines};
}

function shorten(reasons: readonly string[]): readonly string[] {
  if (reasons.length <= MAX_REASONS + 1) return reasons;
  const rest = `${reasons.length - MAX_REASONS} more files have changed. --verbose lists them.`;
  return [...reasons.slice(0, MAX_REASONS), rest];
}
