/**
 * Says what a course's skeleton gives away with a release, and asks before anything is built.
 *
 * Promises: no new line of the course's skeleton/ leaves without a yes, even with --no-proof. A
 * whole lab leaves only by --unlock.
 * Read next: handout/skeleton-news.ts; given-points.ts.
 */
import {print} from '../../../cli/leave';
import {readKitFile} from '../../../parts/kit-files';
import {allLabs, warmUp} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {isTestSource} from '../../../system/source-names';
import {WrongUse} from '../../../system/wrong-use';
import {counted, escapeControls} from '../../../world/text-layout';
import {filesOf} from '../../../handout/choice';
import type {Choice} from '../../../handout/choice';
import type {CopyFiles} from '../../../handout/copy-files';
import {isLabFile, withImportedFiles} from '../../../handout/course-skeleton';
import type {ChosenSkeleton, OwnSkeleton, SkeletonTexts} from '../../../handout/own-skeleton';
import {nameLabs} from '../../../handout/recoverable-labs';
import {findSkeletonNews, listLeftToWrite} from '../../../handout/skeleton-news';
import type {FileNews, SkeletonFunction} from '../../../handout/skeleton-news';
import type {Policy} from '../../../grade/model/policy';
import {nameList, naming} from '../../people/name-list';
import {findTypeErrors, gradeGivenCode} from './given-points';
import {isAtTerminal, isConfirmed} from '../run-checks';

interface Giving {
  readonly skeleton: OwnSkeleton;
  readonly policy: Policy;
  /** These are the files of the last release. */
  readonly released: CopyFiles;
  /** True after --yes. */
  readonly isAgreed: boolean;
}

const REFUSAL = 'nothing was released, because';

export function notesOnOwnSkeleton({texts, merged, unused, unlocked}: ChosenSkeleton): string[] {
  return [
    ...naming('from the course', [...texts.keys()].map(file => `skeleton/${file}`)),
    ...naming('merged with the kit\'s newer code (course edit updates your files)', merged),
    ...naming('left out, because no lab\'s file imports them', unused),
    ...naming('left out, because students get the unlocked files', unlocked),
  ];
}

/** @throws WrongUse */
export async function confirmGivenCode(choice: Choice, giving: Giving): Promise<void> {
  const texts = choice.ownSkeleton ?? new Map<string, string>();
  if (giving.skeleton.selectUnstored(texts).size === 0) return;
  const news = findSkeletonNews(choice, giving.released);
  const labs = listAffectedLabs(news, texts);
  refuseFinishedLabs(labs.filter(lab => !hasWorkLeft(lab, texts)));
  refuseTypeErrors(await findTypeErrors(texts));
  await refuseUnfitRevisions(texts, giving.released);
  if (news.length === 0) return;
  print('New for students, from the course\'s skeleton/:');
  for (const line of news.flatMap(describeNews)) print(`  ${escapeControls(line)}`);
  for (const lab of labs) {
    const {points, pointsMost, typeErrors} = await gradeGivenCode(lab, texts, giving.policy);
    refuseTypeErrors(typeErrors, ' beside the kit\'s finished earlier labs');
    if (pointsMost > 0 && points >= pointsMost) refuseFinishedLabs([lab]);
    print(`  On finished earlier labs, all given code earns ${points} of ${
      counted(pointsMost, 'point')} in lab ${lab.number}.`);
  }
  if (news.some(({hasNewCode}) => hasNewCode)) {
    print('  Its types are right, but no test has checked that the given code is correct.');
  }
  if (giving.isAgreed) return;
  if (!isAtTerminal()) {
    throw new WrongUse(`${REFUSAL} you have not agreed to give this away. To do so, add --yes`);
  }
  if (!await isConfirmed('Give this to students? You cannot take it back.')) {
    throw new WrongUse('nothing was released');
  }
}

function describeNews({file, newLineCount, hasNewCode, ...news}: FileNews): readonly string[] {
  const {given, changed, quoted} = news;
  const withLab = ({name, lab}: SkeletonFunction): string => `${name} (lab ${lab})`;
  const lists: Readonly<Record<string, readonly string[]>> = {
    'newly given': given.map(withLab),
    'changed, with a todo left': changed.filter(({lab}) => lab !== undefined).map(withLab),
    'added or changed': changed.filter(({lab}) => lab === undefined).map(({name}) => name),
    'has pieces of': quoted,
  };
  return [
    `skeleton/${file}: ${counted(newLineCount, 'new line')}${hasNewCode ? '' : ' of comments'}`,
    ...Object.entries(lists).filter(([, names]) => names.length > 0)
      .map(([title, names]) => `  ${title}: ${names.join(', ')}`),
  ];
}

/** A file may have functions of a later lab too, as log.ts has for lab 7. */
function listAffectedLabs(news: readonly FileNews[], texts: SkeletonTexts): readonly Lab[] {
  const files = news.filter(({hasNewCode}) => hasNewCode).map(({file}) => file);
  const numbers = news.flatMap(({given, changed}) => [...given, ...changed]).map(({lab}) => lab);
  return allLabs().filter(lab => numbers.includes(lab.number) ||
    withImportedFiles(lab.files.map(({file}) => file), file => texts.get(file))
      .some(file => files.includes(file)));
}

/** A student's own tests do not count, because the lab's code could be whole beside them. */
function hasWorkLeft({number}: Lab, texts: SkeletonTexts): boolean {
  const codeFiles = filesOf(allLabs()).map(({file}) => file).filter(file => !isTestSource(file));
  const isLeftIn = (own: SkeletonTexts): boolean => codeFiles.some(file => {
    const ofKit = readKitFile(`skeleton/${file}`);
    return listLeftToWrite(ofKit, own.get(file) ?? ofKit).some(({lab}) => lab === number);
  });
  return isLeftIn(texts) || !isLeftIn(new Map());
}

function refuseFinishedLabs(labs: readonly Lab[]): void {
  if (labs.length === 0) return;
  throw new WrongUse(`${REFUSAL} the course's skeleton/ leaves nothing to write in ${
    nameLabs(labs)}. If you were only trying it, move that work elsewhere. To give students the ` +
    `kit's solution, add --unlock ${labs.map(({number}) => number).join(' ')}`);
}

/** Students keep an added file's first text, but the grader supplies its newest one. */
async function refuseUnfitRevisions(texts: SkeletonTexts, released: CopyFiles): Promise<void> {
  const held = (file: string): string | undefined =>
    released.get(`skeleton/${file}`)?.toString('utf8') ?? texts.get(file);
  const revised = [...texts].filter(([file, text]) => !isLabFile(file) && held(file) !== text);
  if (revised.length === 0) return;
  const names = nameList(revised.map(([file]) => `skeleton/${file}`));
  const [inCopy] = await findTypeErrors(selectOwnFiles(texts, held));
  if (inCopy !== undefined) {
    throw new WrongUse(`${REFUSAL} students keep their ${names} as first released, so code ` +
      `that a new lab needs must go into a new file. Their copy would have this error: ${inCopy}`);
  }
  const supplied = (file: string): string | undefined =>
    (isLabFile(file) ? undefined : texts.get(file)) ?? held(file);
  const [inUpload] = await findTypeErrors(selectOwnFiles(texts, supplied));
  if (inUpload !== undefined) {
    throw new WrongUse(`${REFUSAL} ${names} must still fit the files that students have. An ` +
      `upload that the grader completes would have this error: ${inUpload}`);
  }
}

/** Students may also hold files that the course has since taken back. */
function selectOwnFiles(
  texts: SkeletonTexts, read: (file: string) => string | undefined,
): SkeletonTexts {
  const labFiles = filesOf([warmUp, ...allLabs()]).map(({file}) => file)
    .filter(file => texts.has(file) || withImportedFiles([file], read).length > 1);
  return new Map(withImportedFiles(labFiles, read).map(file => [file, read(file) ?? '']));
}

function refuseTypeErrors([first, ...others]: readonly string[], where = ''): void {
  if (first === undefined) return;
  const count = others.length === 0 ? 'a type error' : `${others.length + 1} type errors`;
  throw new WrongUse(`${REFUSAL} the course's skeleton has ${count}${where}: ${first}`);
}
