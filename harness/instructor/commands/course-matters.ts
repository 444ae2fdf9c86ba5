/**
 * Lists what needs a look in a course as a whole, for `course status` and the class page alike.
 *
 * It compares what is meant (course.json, tests/, pages/, skeleton/, the kit), what is released and
 * what is graded.
 * Promises: one line for each matter, however many students it concerns. A matter stays for as long
 * as its cause does. Nothing is written.
 * Read next: result-matters.ts; course-notes.ts; gradebook-matters.ts; flag-matters.ts.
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
import type {Matter} from '../reports/formats/report-maker';
import {notesOnLostFailures} from '../reports/lost-failures';
import {
  asHarmless, asRepeated, describeHandIn, IN_TEXT, joinedMatter, listingMatter,
  matterTexts, offerConfirmation, summarizeItems,
} from '../reports/matters';
import type {CountedWords, MatterItem} from '../reports/matters';
import {findPairMatters, listStandingPairs} from '../reports/similar-pairs';
import {countOf} from '../../report/markup';
import {shardJournalsBeside} from '../upkeep/one-journal';
import {findClassMatters, findOverriddenAdjustments} from './course-notes';
import {findDownloadGaps} from './download-gaps';
import {notesOnOffsets} from './grade-options';
import {findMissingWork, findUngradedLabs} from './missing-work';
import {findCommonMatters} from './result-matters';
import {findRulesMatters} from './rules-matters';
import {findIgnoredSectionColumns} from './section-matters';
import {findTeamMatters, findTeamSlips} from './team-matters';
import {unreleasedChanges} from './unreleased';
import {findZoneMatters} from './zone-matters';

export function courseMatters(course: CourseFolder, grades: ClassGrades): readonly Matter[] {
  const findings = new Findings(course.resultsFolder);
  return [
    ...asRepeated([...findDamage(grades), ...findUnfinished(grades)]), ...findUnmerged(course),
    ...findRulesMatters(grades), ...findMissingWork(grades),
    ...asHarmless(findReleaseMatters(course, grades)), ...findCommonMatters(findings, grades),
    ...findOutdatedMatters(course, grades), ...findZoneMatters(grades),
    ...joinedMatter(notesOnOffsets(course.policy), 'due dates', IN_TEXT),
    ...joinedMatter(course.classList().notes, 'students.csv',
      'Correct students.csv, and run: course report'),
    ...joinedMatter(course.classList().teamNotes ?? [], 'the teams',
      'Correct that file, and run: course report'),
    ...findIgnoredSectionColumns(course), ...findTeamMatters(grades),
    ...findTeamSlips(course, grades),
    ...findClassMatters(grades), ...findOverriddenAdjustments(grades),
    ...findPairMatters(listStandingPairs(findings, grades)),
    ...asHarmless(findHousekeeping(course, findings, grades)),
  ];
}

/** A grade that is held back is in no file for upload. */
function findHousekeeping(
  course: CourseFolder, findings: Findings, grades: ClassGrades,
): readonly Matter[] {
  const held = grades.grades.filter(grade => grade.held !== undefined);
  const textless = grades.grades.filter(grades.hasLostTexts);
  return [
    ...summarized(notesOnLostFailures({...grades, grades: textless}),
      textless.map(({submission}) => ({submission})),
      ['page lacks the texts of its failures', 'pages lack the texts of their failures']),
    ...listingMatter('Held back', held.map(({submission}) => ({submission})),
      ['grade is held back', 'grades are held back'],
      'To release a grade, remove its "held" from course.json, and run: course report'),
    ...listingMatter(`Damaged in ${FINDINGS}/, or from a newer kit (restore or delete them)`,
      findings.damaged.map(shown => ({shown})),
      ['finding cannot be read', 'findings cannot be read'], IN_TEXT),
    ...joinedMatter(course.classList().exportNotes ?? [], 'students.csv', IN_TEXT),
    ...joinedMatter(notesOnSize(journalFile(course.resultsFolder)), 'the size of the journal',
      IN_TEXT),
  ];
}

export function notesOnUnfinished(grades: ClassGrades): readonly string[] {
  return matterTexts([...findUnfinished(grades), ...findDownloadGaps(grades)]);
}

function findUnfinished({waiting, acts}: ClassGrades): readonly Matter[] {
  return [...Map.groupBy(waiting, ({lab}) => String(lab))].flatMap(([lab, own]) => {
    const act = acts.find(({id}) => id === own.at(-1)!.act);
    const download = act?.type === 'grade' ? act.source : 'its download';
    const what = `The grading of lab ${lab} is unfinished (give ${download} to course grade ` +
      `${lab} again). Not graded yet`;
    return listingMatter(what, own.map(({submission}) => ({submission, labs: [Number(lab)]})),
      ['submission waits to be graded', 'submissions wait to be graded'], IN_TEXT);
  });
}

function findDamage(grades: ClassGrades): readonly Matter[] {
  const lines = grades.journal?.damaged ?? [];
  const what = 'These lines of results/journal.jsonl cannot be read, so points may be missing ' +
    '(restore the file, or repeat the commands that they recorded)';
  return listingMatter(what, lines.map(line => ({shown: String(line)})),
    ['line of the journal is damaged', 'lines of the journal are damaged'], IN_TEXT)
    .flatMap(matter => offerConfirmation(matter, {kind: 'damage', facts: lines}, grades));
}

function findUnmerged(course: CourseFolder): readonly Matter[] {
  const journal = journalFile(course.resultsFolder);
  const shardCount = shardJournalsBeside(journal).length;
  const shards = `${countOf(shardCount, 'shard')} to merge`;
  return [
    ...shardCount === 0 ? []
      : [{text: `${shards}: course merge`, remedy: IN_TEXT, headline: shards}],
    ...listingMatter('Conflicted copies of the journal (course report merges them)',
      conflictedCopies(journal).map(file => ({shown: path.basename(file)})),
      ['copy of the journal is not merged', 'copies of the journal are not merged'], IN_TEXT),
    ...joinedMatter(notesOnConflictedFiles(course), 'conflicted files', IN_TEXT),
  ];
}

function findReleaseMatters(course: CourseFolder, grades: ClassGrades): readonly Matter[] {
  const {folder, studentKitFolder, policy} = course;
  try {
    const {sources, unused} = new OwnPages(folder).check();
    const changes = unreleasedChanges(
      studentKitFolder, policy, {ownPages: sources, skeleton: new OwnSkeleton(folder)});
    const unreleased = {
      text: `Not released to students yet (run: course release): ${changes.join(' ')}`,
      remedy: IN_TEXT,
      headline: countOf(changes.length, 'change is not released', 'changes are not released'),
    };
    return [
      ...changes.length === 0 ? [] : [unreleased], ...findUngradedLabs(course, grades),
      ...listingMatter('In no release, because no page links to them',
        unused.map(file => ({shown: `${PAGES_FOLDER}/${file}`})),
        [`file in ${PAGES_FOLDER}/ is not used`, `files in ${PAGES_FOLDER}/ are not used`],
        'Link to them from a page, or remove them'),
    ];
  } catch (error) {
    // A missing git has this name too, but another class.
    if (!(error instanceof Error) || error.name !== 'WrongUse') throw error;
    const text = `No release can be made: ${error.message}`;
    const remedy = 'Correct that, and run: course release';
    return [{text, remedy, headline: '1 fault stops the next release'}];
  }
}

function findOutdatedMatters(course: CourseFolder, grades: ClassGrades): readonly Matter[] {
  const {policy, resultsFolder} = course;
  const today = {policy, kitDigest: kitDigest(), keptFolder: keptFolderBeside(resultsFolder)};
  const groups = Map.groupBy(findOutdated(grades, today), ({lab, isKept, handIn}) =>
    `${lab} ${isKept ? 'kept' : handIn.actIds[0]}`);
  return [...groups.values()].flatMap(own => {
    const items = own.map(({handIn, lab}) =>
      ({...describeHandIn(handIn, grades), labs: [lab]}));
    const need = `${own[0]!.isKept ? 'a regrade' : 'a download'} in lab ${own[0]!.lab}`;
    return summarized(notesOnOutdated(own, grades), items,
      [`submission needs ${need}`, `submissions need ${need}`]);
  });
}

/** Gives a headline to notes that other commands print too. Each note says what to do. */
function summarized(
  notes: readonly string[], items: readonly MatterItem[], words: CountedWords,
): readonly Matter[] {
  return notes.map(text => ({text, remedy: IN_TEXT, ...summarizeItems(items, words)}));
}
