/**
 * What an instructor must look at before anybody sees a score.
 *
 * Read next: class/upload-box.ts.
 */
import {checksumOf} from '../../../submission/checksum';
import type {Grade, LabGrade} from '../../model/grade';
import {NEEDS_BETTER_SANDBOX, waitsForSandbox} from '../../model/sandbox-identity';
import type {ClassGrades} from '../../points/class-grades';
import type {Confirmable} from '../../points/confirmations';
import {findMarkedLabs, findRefusalTime} from '../../points/marked-by-hand';
import {notLoaded} from '../../points/not-loaded';
import {unlessConfirmed} from '../items/make';
import {describeRefusals, labState} from '../lab-states';
import {pastedPlaces} from '../pasted-code';
import {countOf} from './markup';

export type FlagKind =
  'refused' | 'compile' | 'files' | 'waiting' | 'grader' | 'unconfirmed' | 'pasted' | 'sandbox';

export interface Flag {
  readonly kind: FlagKind;
  readonly text: string;
  /** The labs that it concerns, in words. */
  readonly place?: string;
  /** The page of a lab leaves it out if it concerns only other labs. */
  readonly labs?: readonly number[];
  readonly code?: string | undefined;
  readonly confirms?: Confirmable['confirms'] | undefined;
}

/** A mark and a word for each, the most urgent first. */
export const FLAG_WORDS: Readonly<Record<FlagKind, Readonly<Record<'mark' | 'word', string>>>> = {
  refused: {mark: '⊘', word: 'refused'},
  compile: {mark: '!', word: 'code that does not compile'},
  files: {mark: '?', word: 'which file counts'},
  waiting: {mark: '…', word: 'not graded yet'},
  grader: {mark: '⚙', word: 'error of the grader'},
  unconfirmed: {mark: '≠', word: 'not confirmed'},
  pasted: {mark: '≡', word: 'pasted from the kit'},
  sandbox: {mark: '⚠', word: 'weak sandbox'},
};

/** Without a time, a repaired submission would count as handed in on the day of the repair. */
const REPAIR = 'repair it, and grade it with --at and a time just after the original\'s';

/** `course status` prints these after the flags of each kind. */
export const FLAG_REMEDIES: Readonly<Record<FlagKind, string>> = {
  refused: `If it should count, ${REPAIR}. If no other submission counts in that lab, you can ` +
    'also give it points or a comment with course open',
  compile: `Give each submission points or a comment with course open. Or ${REPAIR}`,
  files: `Check the student's page. If the wrong file of a submission counted, ${REPAIR}`,
  waiting: 'Repeat its course grade on a machine with sandbox tier 1 or 2, or with ' +
    '--allow-unconfined',
  grader: 'Repeat its course grade, and report a bug in the kit if the error returns',
  unconfirmed: 'Read the code, and correct the points with course adjust if they are wrong',
  pasted: 'Read those lines, and correct the points with course adjust if they are unearned',
  sandbox: 'Repeat its course grade with --force, on a machine with a secure sandbox',
};

/** Only the student could remove the causes of these. */
const CONFIRMABLE: readonly FlagKind[] = ['refused', 'files', 'unconfirmed', 'pasted'];

/** Returns a text such as 'weak sandbox' or 'refused in lab 3'. */
export function flagTitle({kind, place}: Omit<Flag, 'text'>): string {
  const {word} = FLAG_WORDS[kind];
  return place === undefined ? word : `${word} in ${place}`;
}

/**
 * A mark by hand settles the labs that the tests could not judge. It says nothing about other
 * doubts, such as pasted code.
 *
 * @param markedLabs the labs in which staff have marked this very submission.
 */
export function flagsOf(grade: Grade, markedLabs: readonly number[] = []): readonly Flag[] {
  const flags = [...flagUnjudgedLabs(grade, markedLabs)];
  const all = grade.labs.flatMap(lab => lab.scenarios.filter(({cause}) => cause !== undefined)
    .map(scenario => ({lab, scenario})));
  const withCause = (cause: string): string[] => all.filter(one => one.scenario.cause === cause)
    .map(({lab, scenario}) => `lab ${lab.lab}, ${scenario.title}`);
  const {unclearFiles = []} = grade;
  if (unclearFiles.length > 0) flags.push({kind: 'files', text: unclearFiles.join('; ')});
  if (grade.slips.some(waitsForSandbox)) flags.push({kind: 'waiting', text: NEEDS_BETTER_SANDBOX});
  const slips = grade.slips.filter(slip => !waitsForSandbox(slip));
  const errors = slips.length > 0 ? slips : withCause('grader');
  if (errors.length > 0) flags.push({kind: 'grader', text: errors.join('; ')});
  const unconfirmed = withCause('unconfirmed');
  if (unconfirmed.length > 0) {
    const where = unconfirmed.slice(0, 3).join('; ');
    const more = unconfirmed.length > 3 ? ` and ${unconfirmed.length - 3} more` : '';
    flags.push({kind: 'unconfirmed', text: 'a server behaved differently in a process of its own '
      + `in ${countOf(unconfirmed.length, 'scenario')}: ${where}${more}`});
  }
  const pasted = pastedPlaces(grade);
  if (pasted !== '') flags.push({kind: 'pasted', text: `compiled or given code in ${pasted}`});
  if (!grade.sandbox.isSecure) {
    const {tier, name} = grade.sandbox;
    flags.push({kind: 'sandbox', text: `its code was not fully shut in: tier ${tier}, ${name}`});
  }
  return flags;
}

/** Leaves out the flags that staff have marked or confirmed. */
export function findOpenFlags(grade: Grade, grades: ClassGrades): readonly Flag[] {
  return flagsOf(grade, findMarkedLabs(grades, grade)).flatMap(flag => {
    const {kind} = flag;
    if (!CONFIRMABLE.includes(kind)) return flag;
    const item = {submission: grade.submission, labs: findLabs(grade, flag).map(({lab}) => lab)};
    return unlessConfirmed(item, {kind, facts: identifyWork(grade, flag, grades)}, grades)
      .map(({code, confirms}) => ({...flag, code, confirms}));
  });
}

function findLabs(grade: Grade, {kind, text}: Flag): readonly Pick<LabGrade, 'lab' | 'checksum'>[] {
  const {labs, refusals = [], digest} = grade;
  if (kind === 'refused') return refusals.filter(({reason}) => reason === text);
  if (kind === 'files') return labs.filter(({checksum}) => checksum === checksumOf(digest));
  if (kind === 'pasted') return labs.filter(({pastedCode = []}) => pastedCode.length > 0);
  return labs.filter(({scenarios}) => scenarios.some(({cause}) => cause === 'unconfirmed'));
}

/** A later submission may raise a flag with the same words, and needs a look of its own. */
function identifyWork(grade: Grade, {kind, text}: Flag, grades: ClassGrades): readonly unknown[] {
  const {digest, labs, refusals = []} = grade;
  if (kind === 'files') return [digest];
  if (kind === 'unconfirmed') return findLabs(grade, {kind, text}).map(({checksum}) => checksum);
  // Pasted lines stay in the files of later labs, so their places are enough.
  if (kind === 'pasted') return [pastedPlaces(grade)];
  // A refused upload has no checksum, so the time of its first grading stands for it.
  const standing = grades.standingOf(grade);
  return refusals.filter(({reason}) => reason === text).map(({lab, submittedAt}) => [
    findRefusalTime(standing, lab, grades), submittedAt,
    labs.find(own => own.lab === lab)?.checksum,
  ]);
}

/** A row still says that its code does not compile, after a mark has settled that. */
export function listSettledFlags(grade: Grade, markedLabs: readonly number[]): readonly Flag[] {
  return flagCompileError(grade.labs.filter(({lab}) => markedLabs.includes(lab)));
}

function flagUnjudgedLabs(grade: Grade, markedLabs: readonly number[]): readonly Flag[] {
  // If an earlier submission counts, then the mark is on that one, and not on the refused one.
  const refusals = grade.refusals
    ?.filter(({lab}) => !markedLabs.includes(lab) || labState(grade, lab) === 'graded');
  const refused = describeRefusals(refusals === undefined ? grade : {...grade, refusals})
    .map(({place, reason}): Flag => ({kind: 'refused', text: reason, place}));
  return [...refused, ...flagCompileError(grade.labs.filter(({lab}) => !markedLabs.includes(lab)))];
}

function flagCompileError(graded: readonly LabGrade[]): readonly Flag[] {
  const errors = graded.flatMap(({lab, scenarios}) =>
    scenarios.flatMap(test => notLoaded(test) ?? []).map(text => ({lab, text})));
  if (errors.length === 0) return [];
  const labs = [...new Set(errors.map(({lab}) => lab))];
  const place = `${labs.length === 1 ? 'lab' : 'labs'} ${labs.join(', ')}`;
  return [{kind: 'compile', text: errors.at(-1)!.text.replace(/^skeleton\//, ''), place, labs}];
}
