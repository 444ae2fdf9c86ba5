/**
 * Lists what needs a look in a course as a whole, for `course status` and the class page alike.
 *
 * It compares what is meant (course.json, tests/, the kit), what is released and what is graded.
 * Promises: one line for each matter, however many students it concerns. Nothing is written.
 * Read next: course-notes.ts; reports/html/flags.ts, for matters of single submissions.
 */
import path from 'node:path';
import type {CourseFolder} from '../course-folder/course';
import {conflictedCopies, notesOnSize} from '../course-folder/sharing';
import {OwnPages} from '../handout/own-pages';
import type {Grade} from '../points/grade';
import {dueDatesIn, worthOf} from '../points/policy';
import type {ClassGrades} from '../points/class-grades';
import {journalFile} from '../journal/journal';
import {keptFolderBeside} from '../journal/kept-files';
import {kitDigest} from '../grader/kit-digest';
import {shardJournalsBeside} from '../journal/one-journal';
import {findOutdated, notesOnOutdated} from '../grader/outdated';
import {naming} from '../people/who-is-who';
import {notesOnLostFailures} from '../reports/lost-failures';
import {allLabs} from '../../scenario/labs';
import {groupedBy} from '../../system/grouped-by';
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {notesOnClass, notesOnDoubledBonus, notesOnUnknownTimes} from './course-notes';
import {notesOnOffsets} from './grade-options';
import {notesOnPoints} from './grade-report';
import {unreleasedChanges} from './unreleased';

export function courseMatters(course: CourseFolder, grades: ClassGrades): readonly string[] {
  const {policy, resultsFolder} = course;
  const journal = journalFile(resultsFolder);
  const shards = shardJournalsBeside(journal);
  const today = {policy, kitDigest: kitDigest(), keptFolder: keptFolderBeside(resultsFolder)};
  const namesWith = (fits: (grade: Grade) => boolean): readonly string[] =>
    grades.grades.filter(fits).map(({submission}) => submission);
  const overdue = allLabs().filter(lab => {
    const dates = dueDatesIn(policy, lab.number);
    const isDue = dates.length > 0 && dates.every(date => Date.parse(date) < Date.now());
    return isDue && worthOf(policy, lab) > 0 && grades.labs.every(own => own.lab !== lab.number);
  });
  return [
    ...notesOnUnfinished(grades),
    ...shards.length === 0 ? [] : [`${counted(shards.length, 'shard')} to merge: course merge`],
    ...naming('Conflicted copies of the journal (course report merges them)',
      conflictedCopies(journal).map(file => path.basename(file))),
    ...notesOnLostFailures(grades), ...notesOnSize(journal),
    ...notesOnRelease(course), ...notesOnOutdated(findOutdated(grades, today), grades),
    ...naming('Due, and not graded yet', overdue.map(({number}) => `lab ${number}`)),
    ...notesOnUnknownTimes(grades),
    ...notesOnOffsets(policy), ...course.classList().notes, ...notesOnClass(grades),
    ...notesOnDoubledBonus(grades), ...notesOnPoints(grades),
    ...naming('Held back', namesWith(({held}) => held !== undefined)),
  ];
}

export function notesOnUnfinished({waiting, acts}: ClassGrades): readonly string[] {
  return [...groupedBy(waiting, ({lab}) => String(lab))].flatMap(([lab, own]) => {
    const act = acts.find(({id}) => id === own.at(-1)!.act);
    const download = act?.type === 'grade' ? act.source : 'its download';
    return naming(`The grading of lab ${lab} is unfinished (give ${download} to course grade ` +
      `${lab} again). Not graded yet`, [...new Set(own.map(({submission}) => submission))]);
  });
}

function notesOnRelease({folder, studentKitFolder, policy}: CourseFolder): readonly string[] {
  try {
    const {sources} = new OwnPages(folder).check();
    const changes = unreleasedChanges(studentKitFolder, policy, sources);
    if (changes.length === 0) return [];
    return [`Not released to students yet (run: course release): ${changes.join(' ')}`];
  } catch (error) {
    if (error instanceof WrongUse) return [`No release can be made: ${error.message}`];
    throw error;
  }
}
