/**
 * Lists what needs a look in a course as a whole, for `course status` and the class page alike.
 *
 * It compares what is meant (course.json, tests/, pages/, skeleton/, the kit), what is released and
 * what is graded.
 * Promises: one item for each cause, however many students it concerns. An item stays for as long
 * as its cause does. Nothing is written.
 * Read next: result-items.ts; course-notes.ts; gradebook-items.ts; reports/items/flag-items.ts.
 */
import path from 'node:path';
import {WrongUse} from '../../../system/wrong-use';
import type {CourseFolder} from '../../course-folder/course';
import {conflictedCopies, notesOnConflictedFiles, notesOnSize} from '../../course-folder/sharing';
import {OwnPages, PAGES_FOLDER} from '../../../handout/pages/own-pages';
import {OwnSkeleton} from '../../../handout/own-skeleton';
import type {ClassGrades} from '../../points/class-grades';
import {FAILURES} from '../../journal/failure-files';
import {journalFile} from '../../journal/journal';
import {keptFolderBeside} from '../../journal/kept-files';
import {kitDigest} from '../../grading/kit-digest';
import {findOutdated, notesOnOutdated} from '../../grading/outdated';
import {FINDINGS, Findings} from '../../reports/findings';
import {notesOnLostFailures} from '../../reports/lost-failures';
import {findPairItems, listStandingPairs} from '../../reports/similar-pairs';
import {countOf} from '../../../feedback/report/markup';
import {advisingItem} from '../../reports/items/advising-item';
import {ALL_LABS} from '../../reports/items/item';
import type {Item, Subject} from '../../reports/items/item';
import {
  asHarmless, asRepeated, describeOwners, joinedItem, listingItem, offerConfirmation,
  summarizeSubjects, withCause,
} from '../../reports/items/make';
import {itemTexts} from '../../reports/items/wording';
import {shardJournalsBeside} from '../../upkeep/one-journal';
import {findClassItems, findOverriddenAdjustments} from './course-notes';
import {findDownloadGaps} from './download-gaps';
import {notesOnOffsets} from '../grade-options';
import {findJoiners} from './joiners';
import {findLostExcuses} from './lost-excuses';
import {findMissingWork, findUngradedLabs} from './missing-work';
import {findCommonItems} from './result-items';
import {findRulesItems} from './rules-items';
import {findIgnoredSectionColumns} from './section-items';
import {findTeamItems, findTeamSlips, listTeamLabs} from './team-items';
import {unreleasedChanges} from '../handout/unreleased';
import {findZoneItems} from './zone-items';

export function courseItems(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const findings = new Findings(course.resultsFolder);
  const {notes, exportNotes = [], teamNotes = []} = course.classList();
  return [
    ...asRepeated([...findDamage(grades), ...findUnfinished(grades)]), ...findUnmerged(course),
    ...findRulesItems(grades), ...findMissingWork(grades),
    ...findReleaseItems(course, grades), ...findCommonItems(findings, grades),
    ...findOutdatedItems(course, grades), ...findZoneItems(grades), ...findLostExcuses(grades),
    ...joinedItem(notesOnOffsets(course.policy), {kind: 'settings', labs: ALL_LABS}),
    ...joinedItem(notes, {kind: 'class-list', labs: ALL_LABS}),
    ...joinedItem(teamNotes, {kind: 'teams-file', labs: listTeamLabs(course)}),
    ...findIgnoredSectionColumns(course), ...findTeamItems(grades),
    ...findTeamSlips(course, grades), ...findJoiners(course, grades),
    ...findClassItems(grades), ...findOverriddenAdjustments(grades),
    ...findPairItems(listStandingPairs(findings, grades)),
    ...findHeldGrades(grades), ...findHousekeeping(course, findings, grades),
    ...asHarmless(joinedItem(exportNotes, {kind: 'class-list', labs: ALL_LABS})),
  ];
}

function findHeldGrades({grades}: ClassGrades): readonly Item[] {
  const subjects = grades.flatMap(({submission, held}) =>
    (held === undefined ? [] : {submission, shown: submission, detail: held, labs: ALL_LABS}));
  return listingItem('Held back', subjects, 'held');
}

function findHousekeeping(
  course: CourseFolder, findings: Findings, grades: ClassGrades,
): readonly Item[] {
  const textless = grades.grades.filter(grades.hasLostTexts);
  const pages = textless.map(({submission}) => ({submission, labs: ALL_LABS}));
  const lostTexts = notesOnLostFailures({...grades, grades: textless})
    .map(text => ({text, ...summarizeSubjects(pages, 'housekeeping')}));
  return [
    ...withCause(lostTexts, `Files in results/${FAILURES}/ are missing or damaged, so these ` +
      'students\' pages do not show their failures in full'),
    ...listingItem(`Damaged in results/${FINDINGS}/, or from a newer kit`,
      findings.damaged.map(name => ({name, labs: ALL_LABS})), 'housekeeping'),
    ...joinedItem(notesOnSize(journalFile(course.resultsFolder)),
      {kind: 'housekeeping', labs: ALL_LABS}),
  ];
}

export function notesOnUnfinished(grades: ClassGrades): readonly string[] {
  return itemTexts([...findUnfinished(grades), ...findDownloadGaps(grades)]);
}

function findUnfinished({waiting, acts, people}: ClassGrades): readonly Item[] {
  return [...Map.groupBy(waiting, ({lab}) => String(lab))].flatMap(([lab, own]) => {
    const act = acts.find(({id}) => id === own.at(-1)!.act);
    const download = act?.type === 'grade' ? act.source : 'its download';
    const what = `The grading of lab ${lab} is unfinished (give ${download} to course grade ` +
      `${lab} again). Not graded yet`;
    // An upload's name may have been another student's in an earlier lab.
    const subjects = own.flatMap(({submission: shown, people: owners}): Subject[] => {
      const names = owners.flatMap(owner => people.standingOf(owner)?.name ?? []);
      return names.length === 0 ? [{name: shown, labs: [Number(lab)]}]
        : names.map(submission => ({submission, shown, labs: [Number(lab)]}));
    });
    const remedy = `Give ${download} to course grade ${lab} again`;
    return withCause(listingItem(what, subjects, 'not-graded', remedy),
      `The grading of lab ${lab} is unfinished`);
  });
}

function findDamage(grades: ClassGrades): readonly Item[] {
  const lines = grades.journal?.damaged ?? [];
  const cause = 'These lines of results/journal.jsonl cannot be read, so points may be missing';
  const advice = 'restore the file, or repeat the commands that they recorded';
  const subjects = lines.map(line => ({name: `line ${line}`, shown: `${line}`, labs: ALL_LABS}));
  return advisingItem({cause, advice}, subjects, 'record')
    .flatMap(item => offerConfirmation(item, {kind: 'damage', facts: lines}, grades));
}

/** A rewritten journal has no damaged lines, so their item would vanish. @throws WrongUse */
export function refuseOpenDamage(grades: ClassGrades): void {
  if (findDamage(grades).length === 0) return;
  throw new WrongUse('this would delete the lines of results/journal.jsonl that cannot be read ' +
    `(${grades.journal!.damaged.join(', ')}). Restore them or confirm their loss, and then ` +
    'repeat this command. See: course status record');
}

function findUnmerged(course: CourseFolder): readonly Item[] {
  const journal = journalFile(course.resultsFolder);
  const nameFiles = (files: readonly string[]): readonly Subject[] =>
    files.map(file => ({name: path.basename(file), labs: ALL_LABS}));
  const shards = nameFiles(shardJournalsBeside(journal));
  const copies = nameFiles(conflictedCopies(journal));
  return [
    ...listingItem(`${countOf(shards.length, 'shard')} to merge`, shards, 'record'),
    ...listingItem('Conflicted copies of the journal', copies, 'record'),
    ...joinedItem(notesOnConflictedFiles(course), {kind: 'record', labs: ALL_LABS}),
  ];
}

function findReleaseItems(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const {folder, studentKitFolder, policy} = course;
  try {
    const {sources, unused} = new OwnPages(folder).check();
    const changes = unreleasedChanges(
      studentKitFolder, policy, {ownPages: sources, skeleton: new OwnSkeleton(folder)});
    const text = `Not released to students yet (run: course release): ${changes.join(' ')}`;
    const unreleased: Item = {kind: 'release', labs: ALL_LABS, about: [], text, details: changes};
    const pages = unused.map(file => ({name: `${PAGES_FOLDER}/${file}`, labs: ALL_LABS}));
    return [
      ...changes.length === 0 ? [] : [unreleased], ...asHarmless(findUngradedLabs(course, grades)),
      ...listingItem('In no release, because no page links to them', pages, 'housekeeping'),
    ];
  } catch (error) {
    // A missing git has this name too, but another class.
    if (!(error instanceof Error) || error.name !== 'WrongUse') throw error;
    const text = `No release can be made: ${error.message}`;
    return joinedItem([text], {kind: 'release', labs: ALL_LABS});
  }
}

function findOutdatedItems(course: CourseFolder, grades: ClassGrades): readonly Item[] {
  const {policy, resultsFolder} = course;
  const keptFolder = keptFolderBeside(resultsFolder);
  const today = {policy, kitDigest: kitDigest(), keptFolder, isForAdvice: true};
  const groups = Map.groupBy(findOutdated(grades, today), ({lab, isKept, handIn}) =>
    `${lab} ${isKept ? 'kept' : handIn.actIds[0]}`);
  return [...groups.values()].flatMap(own => {
    const {lab, isKept, handIn: {actIds}} = own[0]!;
    const owners = own.flatMap(({handIn}) => describeOwners(handIn, grades));
    const byName = new Map(owners.map(owner => [owner.submission ?? owner.name, owner]));
    const subjects = [...byName.values()].map(owner => ({...owner, labs: [lab]}));
    const items = notesOnOutdated(own, grades)
      .map(text => ({text, ...summarizeSubjects(subjects, 'outdated')}));
    const cause = 'Not graded by today\'s tests yet';
    if (isKept) return withCause(items, cause);
    const act = grades.acts.find(({id}) => id === actIds[0]);
    const download = act?.type === 'grade' ? act.source : 'their download';
    const remedy = `Give ${download} to course grade ${lab} once more`;
    return withCause(items, `${cause}, and a regrade lacks their files`)
      .map(item => ({...item, remedy}));
  });
}
