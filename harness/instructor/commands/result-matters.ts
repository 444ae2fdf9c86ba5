/**
 * Lists what needs a look in any results, with or without a course.
 *
 * Promises: nothing is written. A course adds its own matters to these, and leaves none out.
 * Read next: course-matters.ts; upload-advice.ts, which makes the last line of them.
 */
import {groupedBy} from '../../system/grouped-by';
import {GIVE_WORKSHEET, hasMoodleDownload} from '../people/moodle-download';
import {nameList} from '../people/name-list';
import {notesOnLost} from '../people/who-is-who';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm} from '../points/confirmations';
import type {Grade} from '../points/grade';
import {coveredTime} from '../points/lateness';
import type {Findings} from '../reports/findings';
import type {Matter} from '../reports/formats/report-maker';
import {
  asHarmless, asRepeated, IN_TEXT, joinedMatter, listingMatter, offerConfirmation, summarizeItems,
} from '../reports/matters';
import {findCanvasExtensions} from './canvas-extensions';
import {findOutranked, findTimeMatters} from './course-notes';
import {findDownloadMatters, findTestMatters} from './download-findings';
import {findDoubtfulPushes, findDownloadGaps} from './download-gaps';
import {isAboutEmptyList, notesOnExtras} from './extra-notes';
import {findGuessMatters} from './guess-matters';
import {findMoodleMatters} from './moodle-matters';

export function findCommonMatters(findings: Findings, grades: ClassGrades): readonly Matter[] {
  return [
    ...findTestMatters(findings, grades), ...findDownloadMatters(findings, grades),
    ...findResultMatters(grades), ...findDoubtfulPushes(grades),
    ...findTimeMatters(grades), ...findOutranked(grades),
  ];
}

/** A grading prints these below its table. It has told of the others while it read the download. */
export function findResultMatters(grades: ClassGrades): readonly Matter[] {
  return [
    ...findLateByFiles(grades),
    ...findDaysSpentByFiles(grades),
    ...findCanvasExtensions(grades),
    ...findNamesakes(grades),
    ...findExtraMatters(grades),
    ...findGuessMatters(grades),
    ...findMoodleMatters(grades),
    ...asRepeated(findDownloadGaps(grades)),
  ];
}

/** A course lists these as unfinished or outdated instead. */
export function findUngraded({absent, others}: ClassGrades): readonly Matter[] {
  const ofOthers = listingMatter('Graded by another kit or policy than the rest',
    others.map(submission => ({submission})),
    ['submission was graded differently', 'submissions were graded differently'], IN_TEXT);
  return [
    ...ofOthers.map(matter =>
      ({...matter, text: `${matter.text}. Grade again without --only to update them.`})),
    ...listingMatter('Not graded yet', absent.map(shown => ({shown})),
      ['submission waits to be graded', 'submissions wait to be graded'], IN_TEXT),
  ];
}

function findLateByFiles(classGrades: ClassGrades): readonly Matter[] {
  const losses = classGrades.grades.flatMap(grade => grade.late
    .filter(({isByFileTimes, points}) => isByFileTimes === true && points > 0)
    .map(late => ({...grade, late: [late]})));
  return [...groupedBy(losses, ({late}) => late[0]!.lab)].flatMap(([lab, own]) => {
    const gist = summarizeItems(own.map(({submission}) => ({submission, labs: [lab]})),
      ['submission is late by the times of files', 'submissions are late by the times of files']);
    const isOfMoodle = hasMoodleDownload(classGrades.people);
    const text = `${notesOnLost(own, {isOfMoodle}).join(' ')} in lab ${lab}`;
    const work = [...new Set(own.map(grade => identifyLateWork(grade, lab)))].sort();
    const matter = {text, remedy: IN_TEXT, ...gist};
    return offerConfirmation(matter, {kind: 'file times', lab, facts: [work]}, classGrades);
  });
}

/** Lateness that costs nothing in its own lab still takes the free time that another lab needs. */
function findDaysSpentByFiles(classGrades: ClassGrades): readonly Matter[] {
  const spent = classGrades.grades.flatMap(grade => {
    const chargedLabs = grade.late.filter(({points}) => points > 0).map(({lab}) => lab);
    if (chargedLabs.length === 0) return [];
    return grade.late
      .filter(late => late.isByFileTimes === true && late.points === 0 && coveredTime(late) > 0)
      .map(({lab}) => ({grade, lab, submission: grade.submission, labs: chargedLabs}));
  });
  const times = hasMoodleDownload(classGrades.people) ? GIVE_WORKSHEET : 'the times in a roster';
  return [...groupedBy(spent, ({lab}) => lab)].flatMap(([lab, own]) => {
    const what = `Used free time in lab ${lab} by the times of files alone, and lost points for ` +
      `lateness in another lab (give ${times}, and grade lab ${lab}'s download again)`;
    const work = [...new Set(own.map(({grade}) => identifyLateWork(grade, lab)))].sort();
    const words = [
      'submission used free time by the times of files',
      'submissions used free time by the times of files',
    ] as const;
    return listingMatter(what, own, words, IN_TEXT)
      .flatMap(matter => offerConfirmation(matter, {kind: 'free time', lab, facts: [work]}, classGrades));
  });
}

/** The name of a submission changes when partners get different marks, so it is left out. */
function identifyLateWork({labs, late}: Grade, lab: number): string {
  const {checksum} = labs.find(own => own.lab === lab) ?? {};
  const {submittedAt} = late.find(own => own.lab === lab)!;
  return `${checksum} ${submittedAt}`;
}

/** Names alone never make two students one, so a person has to say it. */
function findNamesakes({grades, people}: ClassGrades): readonly Matter[] {
  const names = grades.filter(grade => grade.maybeAlso !== undefined)
    .map(({submission}) => submission);
  if (names.length === 0) return [];
  const worksheet = hasMoodleDownload(people) ? `${GIVE_WORKSHEET}, or else ` : '';
  const text = 'Several students may have these names, and their submissions are counted apart: ' +
    `${nameList(names)}. Give ${worksheet}a roster (--roster) with a line for each: file,id,email`;
  const gist = summarizeItems(names.map(submission => ({submission})),
    ['name may be of several students', 'names may be of several students']);
  return [{text, remedy: IN_TEXT, ...gist}];
}

function findExtraMatters(grades: ClassGrades): readonly Matter[] {
  const notes = notesOnExtras(grades);
  const again = canConfirm(grades) ? 'run: course report' : 'grade again';
  const matters = joinedMatter(notes, 'the points of exams and hunts',
    `Correct or complete that list, and ${again}`);
  if (notes.every(isAboutEmptyList)) return asHarmless(matters);
  // A line that matches nobody may be that of a student who has left.
  const doubt = {kind: 'lists', facts: [notes]};
  return matters.flatMap(matter => offerConfirmation(matter, doubt, grades));
}
