/**
 * Finds the hand-ins that today's tests and seeds have not graded.
 *
 * Hand-ins that do not count are among them, because one may count once it is graded again.
 * Read next: journal/kept-files.ts; commands/course/course-regrade.ts.
 */
import type {Lab} from '../../scenario/labs';
import {checksumOf} from '../../runner/submission/checksum';
import {computedOnce} from '../../system/computed-once';
import type {ClassGrades} from '../points/class-grades';
import type {HandIn} from '../journal/hand-ins';
import {listChecksums, readKeptFiles} from '../journal/kept-files';
import {labInputsKey} from '../journal/lab-inputs';
import {hasSameTests} from '../journal/same-tests';
import type {KitDigests} from '../journal/same-tests';
import {runDigestOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {withLabDigests} from './kit-digest';
import {isComplete, isOverruled} from './known';
import {nameList} from '../people/name-list';

export interface Today {
  readonly policy: Policy;
  readonly kitDigest: string;
  readonly keptFolder: string;
  /** The default is all labs. */
  readonly labs?: readonly Lab[];
  /**
   * True if the caller only advises the next command. One intact submission shows that its lab
   * needs a regrade, so the lab's other files are not read. That regrade finds any edited ones.
   */
  readonly isForAdvice?: boolean;
}

export interface Outdated {
  readonly handIn: HandIn;
  readonly lab: number;
  /** False if the course lacks the files, so that their download has to be given again. */
  readonly isKept: boolean;
}

export function findOutdated({people, labs}: ClassGrades, today: Today): readonly Outdated[] {
  const outdated = new Map<string, Outdated>();
  const digests = withLabDigests(today.kitDigest, labs.map(({lab}) => lab));
  const runDigest = runDigestOf(today.policy);
  for (const {lab} of labs) {
    if (today.labs?.some(({number}) => number === lab) === false) continue;
    const hasFiles = makeFilesCheck(today);
    for (const {handIns} of people.standings) {
      const ofLab = handIns.filter(({asked, digest}) => asked.includes(lab) && digest !== '');
      const current = ofLab.filter(handIn => handIn.grading?.runDigest === runDigest &&
        hasCurrentTests(handIn, lab, today.policy, digests) && !isOverruled(handIn, lab, ofLab));
      // The last line about some files stands for all lines about them.
      for (const handIn of new Map(ofLab.map(line => [line.digest, line])).values()) {
        if (current.some(({digest}) => digest === handIn.digest)) continue;
        const isKept = handIn.isDated && hasFiles(checksumOf(handIn.digest));
        const inputs = labInputsKey(handIn, lab);
        const isReplaced = current.some(other => labInputsKey(other, lab) === inputs);
        if (isKept || !isReplaced) outdated.set(`${lab} ${handIn.position}`, {handIn, lab, isKept});
      }
    }
  }
  return [...outdated.values()];
}

function makeFilesCheck({keptFolder, isForAdvice = false}: Today): (checksum: string) => boolean {
  const listFolders = computedOnce(() => new Set(listChecksums(keptFolder)));
  let hasFoundIntact = false;
  return checksum => {
    if (isForAdvice && hasFoundIntact) return listFolders().has(checksum);
    hasFoundIntact = readKeptFiles(keptFolder, checksum) !== undefined;
    return hasFoundIntact;
  };
}

/** One line for each lab that a regrade would change, and one for each download that it needs. */
export function notesOnOutdated(
  outdated: readonly Outdated[], {acts}: ClassGrades,
): readonly string[] {
  const sources = new Map(
    acts.filter(act => act.type === 'grade').map(act => [act.id, act.source]));
  const byRemedy = Map.groupBy(outdated, ({handIn, lab, isKept}) => {
    if (isKept) return `Not graded by today's tests yet (run: course regrade ${lab})`;
    const download = sources.get(handIn.actIds[0] ?? '') ?? 'their download';
    return `To regrade lab ${lab}, the course needs ${download} once more (give it to: course ` +
      `grade ${lab})`;
  });
  return [...byRemedy].map(([remedy, own]) =>
    `${remedy}: ${nameList([...new Set(own.map(({handIn}) => handIn.submission))])}`);
}

function hasCurrentTests(
  {grading, labs}: HandIn, lab: number, policy: Policy, today: KitDigests,
): boolean {
  return grading !== undefined && hasSameTests(lab, grading, today) &&
    labs.some(found => found.lab === lab && isComplete(found, policy.standIns !== false));
}
