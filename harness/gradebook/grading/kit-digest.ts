/**
 * Which kit grades: a digest of all that a verdict may depend on.
 *
 * A version number is not enough: an instructor who mends a hidden test has the same kit by its
 * number, and wants everybody graded again. A course's own tests and files count, too.
 * Each lab also has a digest, which leaves out the tests and files of labs that it does not use.
 * Read next: ../../grade/verdicts/verdict-files.ts; journal/same-tests.ts.
 */
import crypto from 'node:crypto';
import path from 'node:path';
import {root} from '../../host/register.js';
import {digestKitFiles} from '../../parts/build';
import {importedNames} from '../../parts/imports';
import {liesIn} from '../../parts/kit-files';
import {sandboxFiles} from '../../parts/sandbox-files';
import {describeHarms} from '../../scenario/rules/table';
import {courseTestsFolder, listCourseTests} from '../../scenario/course/course-tests';
import {allLabs, folderOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';
import {courseSkeleton} from '../../handout/course-skeleton';
import {listInputLabs} from '../journal/lab-inputs';
import type {KitDigests} from '../journal/same-tests';
import {PACKAGES_USED} from '../../grade/sandbox/guest-package';
import {listSharedDigests} from '../../grade/verdicts/shared-digests';
import type {DigestsByName} from '../../grade/verdicts/shared-digests';
import {digestFrom} from '../../grade/verdicts/spec-digest';
import {
  digestOfSearchCode, electiveDigest, listOwnVerdictFiles, owningElective, RULE_ROWS,
  sharedVerdictFiles, verdictFiles,
} from '../../grade/verdicts/verdict-files';
import {
  describePackages, describeSettings, loadedPackages,
} from '../../grade/verdicts/verdict-settings';

/** The name of a verdict covers these itself: its own tests, and the files that were handed in. */
const IN_VERDICT_NAME = /^(tests|skeleton|harness\/(grade|runner\/submission)\/intake)\//;

const DIGEST_LENGTH = 12;

const digestWithoutCourse = computedOnce((): string => digestWithHarms(verdictFiles()));
const digestOfSharedFiles = computedOnce((): string =>
  digestWithHarms(sharedVerdictFiles(), describeSetup(sharedVerdictFiles())));

/** The kit's files do not change while a process runs. */
const ownDigestsByLab = new Map<number, string>();

export function kitDigest(): string {
  return hashFacts([digestWithoutCourse(), describeCourse(allLabs())]);
}

/**
 * Adds the digests of these labs to a kit's digest. They are computed when they are first read,
 * because a comparison needs them only if the kit or the course has changed.
 *
 * @param digest gets none unless it is today's, because only today's files can be read.
 */
export function withLabDigests(digest: string, labs: readonly number[]): KitDigests {
  const compute = computedOnce((): KitDigests['labDigests'] => (digest !== kitDigest() ? undefined
    : Object.fromEntries(labs.map(lab => [lab, digestLab(lab)]))));
  return {kitDigest: digest, get labDigests() { return compute(); }};
}

/** The tests of the labs that it uses count too, because they decide which stand-ins it gets. */
function digestLab(lab: number): string {
  const inputs = allLabs().filter(({number}) => listInputLabs(lab).includes(number));
  return hashFacts([digestOfSharedFiles(), inputs.map(digestOwnFiles), describeCourse(inputs)]);
}

function digestOwnFiles(lab: Lab): string {
  let digest = ownDigestsByLab.get(lab.number);
  if (digest === undefined) {
    const files = listOwnVerdictFiles(lab);
    // A test may also run files of another lab's folder by their names, without an import.
    const tests = files.filter(file => liesIn(file, 'tests')).map(file => path.join(root, file));
    const packages = describePackages(loadedPackages(files.flatMap(importedNames)));
    digest = hashFacts([digestWithHarms(files, packages), digestFrom(tests)]);
    ownDigestsByLab.set(lab.number, digest);
  }
  return digest;
}

/** Describes the tests that the course has for these labs, and the files that it has given. */
function describeCourse(labs: readonly Lab[]): readonly unknown[] {
  const folders = labs.flatMap(lab => [folderOf(lab), `hidden/${folderOf(lab)}`]);
  const specs = listCourseTests()
    .filter(name => name.endsWith('.spec.ts') && folders.includes(path.posix.dirname(name)))
    .map(name => path.join(courseTestsFolder()!, name));
  const given = [...courseSkeleton()]
    .filter(([, file]) => file.courseTexts.length > 0 && file.labs.some(lab => labs.includes(lab)))
    .map(([name, {text}]) => `${name}\0${text}`);
  return [digestFrom(specs), given.sort()];
}

function hashFacts(facts: readonly unknown[]): string {
  return crypto.hash('sha256', JSON.stringify(facts)).slice(0, DIGEST_LENGTH);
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

const setupOfAllLabs = computedOnce((): string => describeSetup(verdictFiles()));

function describeSetup(files: readonly string[]): string {
  const imported = loadedPackages(files.flatMap(importedNames));
  const packages = describePackages([...imported, ...PACKAGES_USED, 'typescript-native']);
  return describeSettings() + packages;
}

function digestWithHarms(files: readonly string[], setup = setupOfAllLabs()): string {
  const digest = digestKitFiles(files.filter(file => !liesIn(file, RULE_ROWS)));
  const inSandbox = sandboxFiles().filter(file => files.includes(file));
  const facts = [digest, describeHarms(), setup, inSandbox];
  return crypto.hash('sha256', JSON.stringify(facts)).slice(0, digest.length);
}
