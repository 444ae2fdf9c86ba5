/**
 * Which kit grades: a digest of all that a verdict may depend on.
 *
 * A version number is not enough: an instructor who mends a hidden test has the same kit by its
 * number, and wants everybody graded again. A course's own tests count, too.
 * Read next: ./verdicts/verdict-files.ts; points/class-grades.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {digestKitFiles} from '../../parts/build';
import {importedNames} from '../../parts/imports';
import {liesIn} from '../../parts/kit-files';
import {sandboxFiles} from '../../parts/sandbox-files';
import {describeHarms} from '../../rules/table';
import {courseTestsFolder, listCourseTests} from '../../scenario/course-tests';
import type {Lab} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';
import {PACKAGES_USED} from './sandbox/guest-package';
import {listSharedDigests} from './verdicts/shared-digests';
import type {DigestsByName} from './verdicts/shared-digests';
import {digestFrom} from './verdicts/spec-digest';
import {
  digestOfSearchCode, electiveDigest, owningElective, RULE_ROWS, verdictFiles,
} from './verdicts/verdict-files';
import {describePackages, describeSettings, loadedPackages} from './verdicts/verdict-settings';

/** The name of a verdict covers these itself: its own tests, and the files that were handed in. */
const IN_VERDICT_NAME = /^(tests|skeleton|harness\/(instructor|submission)\/intake)\//;

const digestWithoutCourse = computedOnce((): string => digestWithHarms(verdictFiles()));

export function kitDigest(): string {
  const kit = digestWithoutCourse();
  const specs = listCourseTests().filter(name => name.endsWith('.spec.ts'))
    .map(name => path.join(courseTestsFolder()!, name));
  return (specs.length === 0 ? kit : crypto.hash('sha256', kit + digestFrom(specs))).slice(0, 12);
}

/** The kit's share in the name of each verdict. An elective's verdicts add its own files. */
export const verdictRoomsDigest = computedOnce((): string => {
  const shared = verdictFiles()
    .filter(file => !IN_VERDICT_NAME.test(file) && owningElective(file) === undefined);
  return digestWithHarms(shared);
});

/** The sandbox's digest is among these too, because a run opens a sandbox before it grades. */
export function digestsForWorkers(labs: readonly Lab[]): DigestsByName {
  digestOfSearchCode();
  for (const lab of labs) electiveDigest(lab);
  return listSharedDigests();
}

const describeSetup = computedOnce((): string => {
  const imported = loadedPackages(verdictFiles().flatMap(importedNames));
  const packages = describePackages([...imported, ...PACKAGES_USED, 'typescript-native']);
  return describeSettings() + packages;
});

function digestWithHarms(files: readonly string[]): string {
  const digest = digestKitFiles(files.filter(file => !liesIn(file, RULE_ROWS)));
  const inSandbox = sandboxFiles().filter(file => files.includes(file));
  const facts = [digest, describeHarms(), describeSetup(), inSandbox];
  return crypto.hash('sha256', JSON.stringify(facts)).slice(0, digest.length);
}
