/**
 * The grade of what was found of one submission, with no earlier grades.
 *
 * Read next: settle.ts; class-grades.ts, where earlier grades stand.
 */
import {isDeepStrictEqual} from 'node:util';
import {definedFields} from '../../host/json';
import type {Lab} from '../../scenario/labs';
import type {Submission} from '../../grade/intake/submission';
import {listedSections, NO_SECTION} from '../people/listed-sections';
import {ownDueDates} from './time/due-dates';
import type {DueFor} from './time/due-dates';
import {listAcceptedLabs} from './time/file-times';
import {ExtraResults} from './extra-results';
import {SubmissionEntries} from './named-entries';
import {timeWithoutList} from '../journal/hand-in-times';
import type {HandInTime} from '../journal/hand-in-times';
import type {ActLine} from '../journal/acts';
import type {Member} from '../journal/journal';
import {worksheetIn} from '../journal/worksheets';
import type {WorksheetEntry} from '../journal/worksheets';
import type {LabFound, SubmissionFound} from '../../grade/model/found';
import {studentsOf} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';
import {digestOf, worthOf} from '../../grade/model/policy';
import type {Policy, StudentPolicy} from '../../grade/model/policy';
import {settle} from './settle';
import type {LabHandIn} from './settle';

export interface AloneOptions {
  /** Those that were to be graded. */
  readonly labs: readonly Lab[];
  readonly policy: Policy;
  /** The tutor groups and extensions that a journal has for its students. */
  readonly dueFor?: DueFor | undefined;
  /** The grading that is under way. The journal cannot yet tell whose its worksheet's rows are. */
  readonly act?: ActLine;
  /** The students whom that worksheet names for each submission. */
  readonly listed?: readonly Member[];
  /** Gives all hand-ins of a lab, the newest last, where the submission has a history. */
  readonly handInsOf?: (lab: LabFound) => readonly LabHandIn[] | undefined;
}

export function gradeAlone(
  found: SubmissionFound,
  submission: Submission,
  options: AloneOptions,
): Grade {
  const {labs: asked, policy, dueFor, handInsOf, act} = options;
  const {entries, sectionsFor} = dueFor ?? dueRulesAlone(submission, policy);
  const {name, student, students, submittedAt, submittedAtByLab, excused = []} = submission;
  const {labs, labFiles, slips, slipCode: _code, typeErrorQuote, ...rest} = found;
  const named = {names: [name], students: studentsOf(submission)};
  // A grading that was refused or stopped is out of all the labs that it was meant to have.
  const isCutShort = labs.length === 0 || found.unfinished !== undefined;
  const lacking = asked.filter(({number}) => isCutShort && labs.every(({lab}) => lab !== number));
  const settled = settle({
    emptyLabs: lacking
      .map(lab => ({lab: lab.number, pointsMost: worthOf(policy, lab), deadline: 'passed'})),
    entries: [...entries, {excused}, ...findWorksheetDates(submission, options)], sectionsFor,
    answers: new ExtraResults(policy, [named]).sharedBy(named), typeErrors: found.typeErrors,
    // Without an act this is `grade-one`, which has stopped unless it may go by the files.
    acceptsFileTimes: lab => act === undefined || listAcceptedLabs([act]).includes(lab),
    labs: labs.map(lab => {
      const stated = submittedAtByLab?.[lab.lab] ?? submittedAt;
      const time: HandInTime = stated === undefined
        ? timeWithoutList(lab.lab, [submission], [labFiles[lab.lab]]) : {submittedAt: stated};
      const {digest: files = found.digest, writtenAt} = labFiles[lab.lab] ?? {};
      const when = {...time, gradedAt: act?.at, dated: {files, writtenAt}};
      return handInsOf?.(lab) ??
        [{found: lab, grading: {files: found.files}, ...when, typeErrors: found.typeErrors}];
    }),
  }, policy);
  return {
    schema: 1, ...rest, policy: digestOf(policy), submission: name,
    ...student === undefined ? {} : {student}, ...students === undefined ? {} : {students},
    ...settled.typeErrors === found.typeErrors ? definedFields({typeErrorQuote}) : {},
    slips: [...slips, ...labs.flatMap(lab => lab.slips ?? [])], ...settled,
  };
}

/** Returns the student's own due date for a lab, with their tutor group and extensions. */
export function dueDateAlone(
  submission: Submission, lab: number, {policy, dueFor}: AloneOptions,
): string | undefined {
  const [own] = ownDueDates(dueFor ?? dueRulesAlone(submission, policy), policy, [lab]);
  return own?.dueAt ?? policy.labs[lab]?.due;
}

function findWorksheetDates(
  {name}: Submission, {act, listed = []}: AloneOptions,
): readonly StudentPolicy[] {
  const {labs = [], entries = []} = worksheetIn(act) ?? {};
  const students = listed.filter(member => member.name === name).flatMap(studentsOf);
  const isOwn = ({who}: WorksheetEntry): boolean =>
    who.submission === name || students.some(student => isDeepStrictEqual(student, who.student));
  return entries.filter(isOwn)
    .flatMap(({dueAt}) => dueAt ?? [])
    .flatMap(due => labs.map(lab => ({labs: {[lab]: {due}}})));
}

function dueRulesAlone(submission: Submission, policy: Policy): DueFor {
  const named = {names: [submission.name], students: studentsOf(submission)};
  const sections = named.students.flatMap(member =>
    (member.section === undefined ? NO_SECTION : listedSections(member)));
  const entries = new SubmissionEntries(policy, [named]).settingsFor(submission.name);
  return {entries, sectionsFor: () => sections};
}
