/**
 * Finds the faults of one student's work that staff must look at before anybody sees its score.
 *
 * Read next: ../items/flag-items.ts, which makes items of them; class/row-notes.ts.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import type {Grade, LabGrade} from '../../../grade/model/grade';
import {NEEDS_BETTER_SANDBOX, waitsForSandbox} from '../../../grade/model/sandbox-identity';
import type {ClassGrades} from '../../points/class-grades';
import {findOpen} from '../../points/confirmations';
import {findMarkedLabs, findRefusalTime, LOW_SCORE} from '../../points/marks/marked-by-hand';
import {listUnloadedTests, readSyntaxError} from '../../points/not-loaded';
import {ALL_LABS, joinLabs} from '../items/item';
import type {ItemLabs, Subject} from '../items/item';
import {unlessConfirmed} from '../items/make';
import {describeRefusals, labState} from '../lab-states';
import {pastedPlaces} from '../pasted-code';
import {countOf} from './markup';

/** The journal stores these words as the kinds of confirmations. */
export type FlagKind =
  'refused' | 'compile' | 'files' | 'waiting' | 'grader' | 'unconfirmed' | 'pasted' | 'sandbox';

/** The subject of an item, which the student's row and page show too. */
export interface FlaggedSubject extends Subject {
  readonly flag: FlagKind;
  readonly detail: string;
  /** The labs that it concerns, in words. */
  readonly place?: string;
}

/** A mark and a word for each, the most urgent first. */
export const FLAG_WORDS: Readonly<Record<FlagKind, Readonly<Record<'mark' | 'word', string>>>> = {
  refused: {mark: '⊘', word: 'refused'},
  compile: {mark: '!', word: 'code that does not load'},
  files: {mark: '?', word: 'which file counts'},
  waiting: {mark: '…', word: 'not graded yet'},
  grader: {mark: '⚙', word: 'error of the grader'},
  unconfirmed: {mark: '≠', word: 'failed the recheck'},
  pasted: {mark: '≡', word: 'pasted from the kit'},
  sandbox: {mark: '⚠', word: 'weak sandbox'},
};

/** Only the student could remove the causes of these. */
const CONFIRMABLE: readonly FlagKind[] = ['refused', 'files', 'unconfirmed', 'pasted'];

/** Returns a text such as 'weak sandbox' or 'refused in lab 3'. */
export function flagTitle({flag, place}: FlaggedSubject): string {
  const {word} = FLAG_WORDS[flag];
  return place === undefined ? word : `${word} in ${place}`;
}

/**
 * A mark by hand settles the labs that the tests could not judge. It says nothing about other
 * doubts, such as pasted code. A grade does not say in which labs the grader failed or had a weak
 * sandbox, so only `findOpenFlags` narrows those.
 *
 * @param markedLabs the labs in which staff have marked this very submission.
 */
export function flagsOf(
  grade: Grade, markedLabs: readonly number[] = [],
): readonly FlaggedSubject[] {
  const subjects = [...flagUnjudgedLabs(grade, markedLabs)];
  const add = (flag: FlagKind, detail: string): void => {
    subjects.push({flag, detail, labs: orAllLabs(findLabs(grade, {flag, detail}))});
  };
  const all = grade.labs.flatMap(lab => lab.scenarios.filter(({cause}) => cause !== undefined)
    .map(scenario => ({lab, scenario})));
  const withCause = (cause: string): string[] => all.filter(one => one.scenario.cause === cause)
    .map(({lab, scenario}) => `lab ${lab.lab}, ${scenario.title}`);
  const {unclearFiles = []} = grade;
  if (unclearFiles.length > 0) add('files', unclearFiles.join('; '));
  if (grade.slips.some(waitsForSandbox)) add('waiting', NEEDS_BETTER_SANDBOX);
  const slips = grade.slips.filter(slip => !waitsForSandbox(slip));
  const errors = slips.length > 0 ? slips : withCause('grader');
  if (errors.length > 0) add('grader', errors.join('; '));
  const unconfirmed = withCause('unconfirmed');
  if (unconfirmed.length > 0) {
    const where = unconfirmed.slice(0, 3).join('; ');
    const more = unconfirmed.length > 3 ? ` and ${unconfirmed.length - 3} more` : '';
    add('unconfirmed', 'a server behaved differently in a process of its own ' +
      `in ${countOf(unconfirmed.length, 'scenario')}: ${where}${more}`);
  }
  const pasted = pastedPlaces(grade);
  if (pasted !== '') add('pasted', `compiled or given code in ${pasted}`);
  if (!grade.sandbox.isSecure) {
    const {tier, name} = grade.sandbox;
    add('sandbox', `its code was not fully shut in: tier ${tier}, ${name}`);
  }
  return subjects;
}

/** Leaves out the flags that staff have marked or confirmed. */
export function findOpenFlags(grade: Grade, grades: ClassGrades): readonly FlaggedSubject[] {
  const {submission} = grade;
  const settled = [...findMarkedLabs(grades, grade), ...findAcceptedLabs(grade, grades)];
  const open = flagsOf(grade, settled).flatMap((subject): readonly FlaggedSubject[] => {
    const {flag} = subject;
    if (flag === 'compile') return [{...subject, submission}];
    if (!CONFIRMABLE.includes(flag)) {
      return [{...subject, submission, labs: findLabsOfGradings(grade, flag, grades)}];
    }
    // A confirmation is stored with the first lab that has this fault, even if that is marked.
    const labs = findLabs(grade, subject).map(({lab}) => lab);
    const doubt = {kind: flag, facts: identifyWork(grade, subject, grades)};
    return unlessConfirmed({submission, labs}, doubt, grades)
      .map(coded => ({...coded, ...subject}));
  });
  return [...open, ...flagOtherUploads(grade, grades)];
}

/** Kits before 0.13.0 listed some code that does not load as a low score. */
function findAcceptedLabs({labs}: Grade, grades: ClassGrades): readonly number[] {
  const isAccepted = ({lab, checksum}: LabGrade): boolean =>
    findOpen({kind: LOW_SCORE, lab, facts: [checksum]}, grades) === undefined;
  return labs.filter(own => listUnloadedTests(own).length > 0 && isAccepted(own))
    .map(({lab}) => lab);
}

/** A grade has the remarks on its last upload, but other uploads may count in other labs. */
function flagOtherUploads(grade: Grade, grades: ClassGrades): readonly FlaggedSubject[] {
  const {submission} = grade;
  const gradingByDigest = new Map(grades.standingOf(grade).handIns.flatMap(({digest, grading}) =>
    (grading === undefined || digest === grade.digest ? [] : [[digest, grading] as const])));
  return [...gradingByDigest].flatMap(([digest, {unclearFiles = []}]) => {
    if (unclearFiles.length === 0) return [];
    const labs = grade.labs.filter(own => own.checksum === checksumOf(digest)).map(({lab}) => lab);
    if (labs.length === 0) return [];
    return unlessConfirmed({submission, labs}, {kind: 'files', facts: [digest]}, grades)
      .map(coded => ({...coded, flag: 'files' as const, detail: unclearFiles.join('; ')}));
  });
}

/** Results of early kits may not tell the lab. */
function orAllLabs(places: readonly Pick<LabGrade, 'lab'>[]): ItemLabs {
  return places.length === 0 ? ALL_LABS : joinLabs(places.map(({lab}) => [lab]));
}

function findLabs(
  grade: Grade, {flag, detail}: Pick<FlaggedSubject, 'flag' | 'detail'>,
): readonly Pick<LabGrade, 'lab' | 'checksum'>[] {
  const {labs, refusals = [], digest} = grade;
  if (flag === 'refused') return refusals.filter(({reason}) => reason === detail);
  if (flag === 'files') return labs.filter(({checksum}) => checksum === checksumOf(digest));
  if (flag === 'pasted') return labs.filter(({pastedCode = []}) => pastedCode.length > 0);
  return flag === 'unconfirmed' ? findLabsWithCause(grade, flag) : [];
}

function findLabsWithCause({labs}: Grade, wanted: 'unconfirmed' | 'grader'): readonly LabGrade[] {
  return labs.filter(({scenarios}) => scenarios.some(({cause}) => cause === wanted));
}

/** Finds the labs whose grading has waited for a sandbox, has failed, or had a weak sandbox. */
function findLabsOfGradings(grade: Grade, flag: FlagKind, {standingOf}: ClassGrades): ItemLabs {
  const accepted = standingOf(grade).handIns.filter(({refused}) => refused === undefined);
  if (flag === 'sandbox') {
    return orAllLabs(grade.labs.filter(({lab, checksum}) => {
      const counted = accepted.findLast(({labs}) =>
        labs.some(found => found.lab === lab && found.checksum === checksum));
      return counted?.grading?.sandbox.isSecure !== true;
    }));
  }
  const isOfFlag = (slip: string): boolean => waitsForSandbox(slip) === (flag === 'waiting');
  const newestByLab =
    new Map(accepted.flatMap(handIn => handIn.assignment.map(lab => [lab, handIn] as const)));
  const slipped = [...newestByLab].filter(([, {grading}]) => grading?.slips.some(isOfFlag));
  const failed = flag === 'grader' ? findLabsWithCause(grade, flag) : [];
  return orAllLabs([...slipped.map(([lab]) => ({lab})), ...failed]);
}

/** A later submission may raise a flag with the same words, and needs a look of its own. */
function identifyWork(
  grade: Grade, subject: FlaggedSubject, grades: ClassGrades,
): readonly unknown[] {
  const {digest, labs, refusals = []} = grade;
  const {flag, detail} = subject;
  if (flag === 'files') return [digest];
  if (flag === 'unconfirmed') return findLabs(grade, subject).map(({checksum}) => checksum);
  // Pasted lines stay in the files of later labs, so their places are enough.
  if (flag === 'pasted') return [pastedPlaces(grade)];
  // A refused upload has no checksum, so the time of its first grading stands for it.
  const standing = grades.standingOf(grade);
  return refusals.filter(({reason}) => reason === detail).map(({lab, submittedAt}) => [
    findRefusalTime(standing, lab, grades), submittedAt,
    labs.find(own => own.lab === lab)?.checksum,
  ]);
}

/** A row still says that its code does not load, after a mark has settled that. */
export function listSettledFlags(
  grade: Grade, markedLabs: readonly number[],
): readonly FlaggedSubject[] {
  return flagCompileError(grade.labs.filter(({lab}) => markedLabs.includes(lab)));
}

function flagUnjudgedLabs(grade: Grade, markedLabs: readonly number[]): readonly FlaggedSubject[] {
  // If an earlier submission counts, then the mark is on that one, and not on the refused one.
  const refusals = grade.refusals
    ?.filter(({lab}) => !markedLabs.includes(lab) || labState(grade, lab) === 'graded');
  const refused = describeRefusals(refusals === undefined ? grade : {...grade, refusals})
    .map(({place, reason, labs = ALL_LABS}): FlaggedSubject =>
      ({flag: 'refused', detail: reason, place, labs}));
  return [...refused, ...flagCompileError(grade.labs.filter(({lab}) => !markedLabs.includes(lab)))];
}

function flagCompileError(graded: readonly LabGrade[]): readonly FlaggedSubject[] {
  const errors = graded.flatMap(own => listUnloadedTests(own)
    .map(test => ({lab: own.lab, text: readSyntaxError(test) ?? test.reason ?? ''})));
  if (errors.length === 0) return [];
  const labs = [...new Set(errors.map(({lab}) => lab))];
  const place = `${labs.length === 1 ? 'lab' : 'labs'} ${labs.join(', ')}`;
  return [{flag: 'compile', detail: errors.at(-1)!.text.replace(/^skeleton\//, ''), place, labs}];
}
