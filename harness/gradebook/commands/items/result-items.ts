/**
 * Lists what needs a look in any results, with or without a course.
 *
 * Promises: nothing is written. A course adds its own items to these, and leaves none out.
 * Read next: course-items.ts; upload-advice.ts, which makes the last line of them.
 */
import {coveredTime} from '../../model/lateness';
import {hasMoodleDownload} from '../../people/moodle-download';
import {notesOnLost} from '../../people/who-is-who';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm, findOpen} from '../../points/confirmations';
import type {Doubt} from '../../points/confirmations';
import {listAcceptedLabs} from '../../points/time/file-times';
import type {Findings} from '../../reports/findings';
import {ALL_LABS} from '../../reports/items/item';
import type {Item} from '../../reports/items/item';
import {
  asRepeated, listingItem, listShown, offerConfirmation, summarizeSubjects, withTeam,
} from '../../reports/items/make';
import {findCanvasExtensions} from './canvas-extensions';
import {findOutranked, findTimeItems} from './course-notes';
import {findDownloadItems, findTestItems} from './download-findings';
import {findDoubtfulPushes, findDownloadGaps} from './download-gaps';
import {findExtraItems} from './extra-notes';
import {findGroupChanges} from './group-changes';
import {findGuessItems} from './guess-items';
import {findLowScores} from './low-scores';
import {findMoodleItems} from './moodle-items';
import {findNamesakes} from './namesake-items';
import {findOldLineItems} from './old-line-items';
import {findOldTimeItems} from './old-time-items';
import {findPunctualScores} from './punctual-scores';
import {findUndatedWork} from './time-items';

export function findCommonItems(findings: Findings, grades: ClassGrades): readonly Item[] {
  return [
    ...findTestItems(findings, grades), ...findDownloadItems(findings, grades),
    ...findResultItems(grades), ...findDoubtfulPushes(grades),
    ...findTimeItems(grades), ...findOutranked(grades), ...findLowScores(grades),
  ];
}

/** A grading prints these below its table. It has told of the others while it read the download. */
export function findResultItems(grades: ClassGrades): readonly Item[] {
  return [
    ...findUndatedWork(grades),
    ...findLateByFiles(grades),
    ...findOldTimeItems(grades),
    ...findOldLineItems(grades),
    ...findCanvasExtensions(grades),
    ...findPunctualScores(grades),
    ...findNamesakes(grades),
    ...findExtraItems(grades),
    ...findGuessItems(grades),
    ...findMoodleItems(grades),
    ...findGroupChanges(grades),
    ...asRepeated(findDownloadGaps(grades)),
  ];
}

/** A course lists these as unfinished or outdated instead. */
export function findUngraded({absent, others}: ClassGrades): readonly Item[] {
  const ofOthers = listingItem('Graded by another kit or policy than the rest',
    others.map(submission => ({submission, labs: ALL_LABS})), 'outdated');
  return [
    ...ofOthers.map(item =>
      ({...item, text: `${item.text}. Grade again without --only to update them.`})),
    ...listingItem('Not graded yet', absent.map(name => ({name, labs: ALL_LABS})), 'not-graded'),
  ];
}

/**
 * `--file-times` is its own confirmation, so this lists only what kits before 0.12.0 have charged.
 * Lateness that costs nothing in its own lab still takes the free time that another lab needs.
 */
function findLateByFiles(grades: ClassGrades): readonly Item[] {
  const accepted = listAcceptedLabs(grades.acts);
  const losses = grades.grades.flatMap(({submission, labs, late: all}) => all.flatMap(late => {
    const {lab, points, submittedAt, isByFileTimes} = late;
    if (accepted.includes(lab)) return [];
    const charged = points > 0 ? [late] : all.filter(other => other.points > 0);
    if (!isByFileTimes || charged.length === 0 || points + coveredTime(late) === 0) return [];
    const work = `${labs.find(own => own.lab === lab)?.checksum} ${submittedAt}`;
    const kind = points > 0 ? 'file times' : 'free time';
    const detail = points > 0 ? {} : {detail: 'by using up free time'};
    const lost = {...late, points: charged[0]!.points};
    const subject = {submission, labs: charged.map(own => own.lab), ...detail};
    return {kind, lab, work, lost, subject: withTeam(subject, grades)};
  }));
  const identify = (own: Readonly<typeof losses>): Doubt =>
    ({...own[0]!, facts: [[...new Set(own.map(({work}) => work))].sort()]});
  // Free time may come into doubt after staff have confirmed the lab's own penalties.
  const open = [...Map.groupBy(losses, ({kind, lab}) => `${kind} ${lab}`).values()]
    .filter(own => findOpen(identify(own), grades) !== undefined);
  return [...Map.groupBy(open.flat(), ({lab}) => lab)].flatMap(([lab, own]) => {
    const subjects = own.map(({subject}) => subject);
    const setting = {isOfMoodle: hasMoodleDownload(grades), isInCourse: canConfirm(grades)};
    const named = listShown(subjects).map(submission => ({submission, late: [own[0]!.lost]}));
    const text = `${notesOnLost(named, setting).join(' ')} in lab ${lab}`;
    const details = [`In lab ${lab}, these are late by the times of files alone`];
    const item = {...summarizeSubjects(subjects, 'guessed-time'), text, details};
    return offerConfirmation(item, identify(own), grades);
  });
}
