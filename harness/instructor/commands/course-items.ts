/**
 * Lists what needs a look in a course as a whole, for `course status` and the class page alike.
 *
 * It compares what is meant (course.json, tests/, pages/, skeleton/, the kit), what is released and
 * what is graded.
 * Promises: one line for each matter, however many students it concerns. A matter stays for as long
 * as its cause does. Nothing is written.
 * Read next: result-items.ts; course-notes.ts; gradebook-items.ts; flag-items.ts.
 */
import path from 'node:path';
import type {CourseFolder} from '../course-folder/course';
import {conflictedCopies, notesOnConflictedFiles, notesOnSize} from '../course-folder/sharing';
import {OwnPages, PAGES_FOLDER} from '../handout/own-pages';
import {OwnSkeleton} from '../handout/own-skeleton';
import type {ClassGrades} from '../points/class-grades';
import {journalFile} from '../journal/journal';
import {keptFolderBeside} from '../journal/kept-files';
import {kitDigest} from '../grader/kit-digest';
import {findOutdated, notesOnOutdated} from '../grader/outdated';
import {FINDINGS, Findings} from '../reports/findings';
import {notesOnLostFailures} from '../reports/lost-failures';
import {findPairItems, listStandingPairs} from '../reports/similar-pairs';
import {countOf} from '../../report/markup';
import {ALL_LABS} from '../reports/items/item';
import type {Item, Subject} from '../reports/items/item';
import type {ItemKind} from '../reports/items/kinds';
import {
  asHarmless, asRepeated, describeHandIn, joinedItem, listingItem, offerConfirmation,
  summarizeSubjects,
} from '../reports/items/make';
import {itemTexts} from '../reports/items/wording';
import {shardJournalsBeside} from '../upkeep/one-journal';
import {findClassItems, findOverriddenAdjustments} from './course-notes';
import {findDownloadGaps} from './download-gaps';
import {notesOnOffsets} from './grade-options';
import {findMissingWork, findUngradedLabs} from './missing-work';
import {findCommonItems} from './result-items';
import {findRulesItems} from './rules-items';
import {findIgnoredSectionColumns} from './section-items';
import {findTeamItems, findTeamSlips} from './team-items';
import {unreleasedChanges} from './unreleased';
import {findZoneItems} from './zone-items';

export function courseItems(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const findings = new Findings(course.resultsFolder);
  return [
    ...asRepeated([...findDamage(grades), ...findUnfinished(grades)]), ...findUnmerged(course),
    ...findRulesItems(grades), ...findMissingWork(grades),
    ...asHarmless(findReleaseItems(course, grades)), ...findCommonItems(findings, grades),
    ...findOutdatedItems(course, grades), ...findZoneItems(grades),
    ...joinedItem(notesOnOffsets(course.policy), {kind: 'settings', labs: ALL_LABS}),
    ...joinedItem(course.classList().notes, {kind: 'class-list', labs: ALL_LABS},
      'Correct students.csv, and run: course report'),
    ...joinedItem(course.classList().teamNotes ?? [], {kind: 'teams-file', labs: ALL_LABS},
      'Correct that file, and run: course report'),
    ...findIgnoredSectionColumns(course), ...findTeamItems(grades),
    ...findTeamSlips(course, grades),
    ...findClassItems(grades), ...findOverriddenAdjustments(grades),
    ...findPairItems(listStandingPairs(findings, grades)),
    ...asHarmless(findHousekeeping(course, findings, grades)),
  ];
}

/** A grade that is held back is in no file for upload. */
function findHousekeeping(
  course: CourseFolder, findings: Findings, grades: ClassGrades,
): readonly Item[] {
  const held = grades.grades.filter(grade => grade.held !== undefined);
  const textless = grades.grades.filter(grades.hasLostTexts);
  return [
    ...summarized(notesOnLostFailures({...grades, grades: textless}),
      textless.map(({submission}) => ({submission, labs: ALL_LABS})),
      'housekeeping'),
    ...listingItem('Held back', held.map(({submission}) => ({submission, labs: ALL_LABS})),
      'held',
      'To release a grade, remove its "held" from course.json, and run: course report'),
    ...listingItem(`Damaged in ${FINDINGS}/, or from a newer kit (restore or delete them)`,
      findings.damaged.map(shown => ({shown, labs: ALL_LABS})),
      'housekeeping'),
    ...joinedItem(course.classList().exportNotes ?? [], {kind: 'class-list', labs: ALL_LABS}),
    ...joinedItem(notesOnSize(journalFile(course.resultsFolder)), {kind: 'housekeeping', labs: ALL_LABS}),
  ];
}

export function notesOnUnfinished(grades: ClassGrades): readonly string[] {
  return itemTexts([...findUnfinished(grades), ...findDownloadGaps(grades)]);
}

function findUnfinished({waiting, acts}: ClassGrades): readonly Item[] {
  return [...Map.groupBy(waiting, ({lab}) => String(lab))].flatMap(([lab, own]) => {
    const act = acts.find(({id}) => id === own.at(-1)!.act);
    const download = act?.type === 'grade' ? act.source : 'its download';
    const what = `The grading of lab ${lab} is unfinished (give ${download} to course grade ` +
      `${lab} again). Not graded yet`;
    return listingItem(what, own.map(({submission}) => ({submission, labs: [Number(lab)]})),
      'not-graded');
  });
}

function findDamage(grades: ClassGrades): readonly Item[] {
  const lines = grades.journal?.damaged ?? [];
  const what = 'These lines of results/journal.jsonl cannot be read, so points may be missing ' +
    '(restore the file, or repeat the commands that they recorded)';
  return listingItem(what, lines.map(line => ({shown: String(line), labs: ALL_LABS})),
    'record')
    .flatMap(item => offerConfirmation(item, {kind: 'damage', facts: lines}, grades));
}

function findUnmerged(course: CourseFolder): readonly Item[] {
  const journal = journalFile(course.resultsFolder);
  const shardCount = shardJournalsBeside(journal).length;
  const shards = `${countOf(shardCount, 'shard')} to merge`;
  return [
    ...shardCount === 0 ? []
      : joinedItem([`${shards}: course merge`], {kind: 'record', labs: ALL_LABS}),
    ...listingItem('Conflicted copies of the journal (course report merges them)',
      conflictedCopies(journal).map(file => ({shown: path.basename(file), labs: ALL_LABS})),
      'record'),
    ...joinedItem(notesOnConflictedFiles(course), {kind: 'record', labs: ALL_LABS}),
  ];
}

function findReleaseItems(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const {folder, studentKitFolder, policy} = course;
  try {
    const {sources, unused} = new OwnPages(folder).check();
    const changes = unreleasedChanges(
      studentKitFolder, policy, {ownPages: sources, skeleton: new OwnSkeleton(folder)});
    const unreleased = `Not released to students yet (run: course release): ${changes.join(' ')}`;
    return [
      ...changes.length === 0 ? [] : joinedItem([unreleased], {kind: 'release', labs: ALL_LABS}),
      ...findUngradedLabs(course, grades),
      ...listingItem('In no release, because no page links to them',
        unused.map(file => ({shown: `${PAGES_FOLDER}/${file}`, labs: ALL_LABS})),
        'release',
        'Link to them from a page, or remove them'),
    ];
  } catch (error) {
    // A missing git has this name too, but another class.
    if (!(error instanceof Error) || error.name !== 'WrongUse') throw error;
    const text = `No release can be made: ${error.message}`;
    const remedy = 'Correct that, and run: course release';
    return joinedItem([text], {kind: 'release', labs: ALL_LABS}, remedy);
  }
}

function findOutdatedItems(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const {policy, resultsFolder} = course;
  const today = {policy, kitDigest: kitDigest(), keptFolder: keptFolderBeside(resultsFolder)};
  const groups = Map.groupBy(findOutdated(grades, today), ({lab, isKept, handIn}) =>
    `${lab} ${isKept ? 'kept' : handIn.actIds[0]}`);
  return [...groups.values()].flatMap(own => {
    const items = own.map(({handIn, lab}) =>
      ({...describeHandIn(handIn, grades), labs: [lab]}));
    return summarized(notesOnOutdated(own, grades), items,
      'outdated');
  });
}

/** Makes items of notes that other commands print too. Each note says what to do. */
function summarized(
  notes: readonly string[], items: readonly Subject[], kind: ItemKind,
): readonly Item[] {
  return notes.map(text => ({text, ...summarizeSubjects(items, kind)}));
}
