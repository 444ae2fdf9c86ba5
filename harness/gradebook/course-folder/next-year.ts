/**
 * The settings of last year's course that next year's starts with.
 *
 * Promises: nothing about last year's students, dates or secret is among them.
 * Read next: new-course.ts.
 */
import fs from 'node:fs';
import {allLabs} from '../../scenario/labs';
import {readJson} from '../inputs/json-text';
import {readPolicy} from '../inputs/policy-file';
import type {Policy} from '../../grade/model/policy';
import {coursePaths} from './course';
import type {CourseSettings} from './course';

interface LastYear {
  readonly policy: Policy;
  readonly settings: CourseSettings;
  readonly testsFolder: string;
}

/** Returns undefined if the folder is no course. @throws WrongUse */
export function readLastYear(folder: string): LastYear | undefined {
  const {file, testsFolder} = coursePaths(folder);
  if (!fs.existsSync(file)) return undefined;
  const {
    sections: _sections, compiledLabs: _compiledLabs, hasSnapshots: _hasSnapshots, ...old
  } = readPolicy(file, allLabs());
  const labs = Object.entries(old.labs)
    .flatMap(([lab, {points}]) => (points === undefined ? [] : [[lab, {points}] as const]));
  const {platform, formats, handout} = readJson(fs.readFileSync(file)) as CourseSettings;
  // These two would give away solutions with the first release.
  const {unlock: _unlock, hunts: _hunts, ...harmless} = handout ?? {};
  return {
    testsFolder,
    policy: {
      ...old, labs: Object.fromEntries(labs), students: {},
      hiddenSeeds: {...old.hiddenSeeds, secret: ''},
    },
    settings: {
      ...platform && {platform}, ...formats && {formats}, ...handout && {handout: harmless},
    },
  };
}
