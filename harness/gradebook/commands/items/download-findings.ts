/**
 * Records the warnings that only a grading can give, because they are about its download.
 *
 * Promises: they stay until that grading is undone, or the lab's download is graded again.
 * Read next: journal/doubts.ts; course/download-doubts.ts.
 */
import crypto from 'node:crypto';
import {isDeepStrictEqual} from 'node:util';
import {definedFields} from '../../../host/json';
import {checksumOf} from '../../../runner/submission/checksum';
import {kitDigest, withLabDigests} from '../../grading/kit-digest';
import {digestsIn, hasSameTests} from '../../journal/same-tests';
import {labsWorthPoints} from '../../grading/run-line';
import type {ActLine} from '../../journal/acts';
import {findRosterWarning} from '../../journal/doubts';
import type {DoubtLine, DownloadFinding} from '../../journal/doubts';
import {HandIns} from '../../journal/hand-ins';
import type {HandIn} from '../../journal/hand-ins';
import {Journal, journalFile, lockResults} from '../../journal/journal';
import type {RunLine} from '../../journal/journal';
import {inTime} from '../../journal/telling-runs';
import {
  FETCHED_SOURCE, listWorksheetActs, listWorksheets, REPLACED_WORKSHEET, worksheetIn,
} from '../../journal/worksheets';
import {ForgottenFilter} from '../../people/forgotten-filter';
import {hasMoodleName} from '../../people/moodle-download';
import type {Person} from '../../people/register';
import {classGradesInFolder} from '../../points/class-grades';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import {findMoodleEntries} from '../../points/time/moodle-dates';
import {Findings} from '../../reports/findings';
import type {StoredFinding} from '../../reports/findings';
import {makeWorksheetAct} from '../../reports/formats/moodle-record';
import type {MoodleWorksheet} from '../../reports/formats/report-maker';
import type {Item} from '../../reports/items/item';
import {
  joinedItem, listingItem, offerConfirmation, unlessConfirmed,
} from '../../reports/items/make';
import type {Setup} from '../grade/grade-setup';
import type {DoubtAboutTests} from '../run-checks';
import {nameLabs} from '../upload-files';

export type GradingAct = Extract<ActLine, {type: 'grade'}>;

interface Download {
  readonly act: GradingAct;
  readonly finding: DownloadFinding;
}

type ResultsPlace = Pick<Setup['run'], 'outFolder' | 'shard'>;

interface Listing {
  readonly submissions: readonly {readonly name: string}[];
  /** ISO 8601: the download cannot lack what was first graded after this time. */
  readonly listedAt?: string;
}

type DownloadNotes = Pick<DownloadFinding, 'doubts' | 'warnings' | 'leftBehind' | 'listedAt'>;

/** @returns the grades with the new findings. */
export function keepDownloadFindings<Grades extends ClassGrades>(
  setup: Setup, graded: Grades, notes: DownloadNotes,
): Grades {
  const grades = keepNotes(setup, graded, notes);
  const {run, files: {moodle}} = setup;
  if (moodle === undefined) return grades;
  const labs = moodle.lab === undefined ? labsWorthPoints(run) : [moodle.lab];
  const ignored = worksheetIn(run.act) === undefined ? moodle : undefined;
  return keepWorksheetFinding(run, grades, {labs, ignored});
}

/** A repeated grading may record no act. It then speaks for the one that it repeats. */
function keepNotes<Grades extends ClassGrades>(
  {run, submissions, outFolder, notInRoster}: Setup, grades: Grades, notes: DownloadNotes,
): Grades {
  const gradings = listGradings(grades)
    .filter(({labs}) => String(labs) === String(labsWorthPoints(run)));
  const source = run.act?.type === 'grade' ? run.act.source : undefined;
  const act = gradings.findLast(grading => grading.source === source) ?? gradings.at(-1);
  if (act === undefined) return grades;
  const finding: DownloadFinding = {
    kind: 'download', act: act.id, submissionCount: submissions.length, ...notes,
    ...definedFields({shard: run.shard, notInRoster}),
  };
  const hasNotes = Object.values(notes).some(list => list.length > 0);
  const earlier = listDownloads(new Findings(outFolder), grades);
  if (earlier.some(other => isDeepStrictEqual(other.finding, finding))) return grades;
  // A shard's journal lacks the earlier gradings.
  const mayReplace = run.shard !== undefined ||
    earlier.some(other => replaces({act, finding}, other, grades));
  return hasNotes || mayReplace ? withDoubts(grades, appendDoubt(run, finding)) : grades;
}

/** @returns the grades with the new findings, of which each lab has its own. */
export function keepDoubtsAboutTests<Grades extends ClassGrades>(
  run: ResultsPlace, grades: Grades, doubts: readonly DoubtAboutTests[],
): Grades {
  return doubts.reduce((earlier, {lab, text}) => {
    const digests = digestsIn(withLabDigests(kitDigest(), [lab]));
    const finding = {kind: 'tests', labs: [lab], ...digests, doubts: [text]} as const;
    return withDoubts(earlier, appendDoubt(run, finding));
  }, grades);
}

/**
 * The warning about an ignored worksheet belongs to the act whose worksheet counts instead. So it
 * ends when that one is undone, replaced or given again.
 */
export function keepWorksheetFinding<Grades extends ClassGrades>(
  place: ResultsPlace, grades: Grades,
  {labs, ignored}: {labs: readonly number[]; ignored: MoodleWorksheet | undefined},
): Grades {
  // A shard's journal lacks the earlier worksheets.
  const known = place.shard === undefined ? grades : classGradesInFolder(place.outFolder) ?? grades;
  const hash = ignored !== undefined && hasOtherDates(ignored, labs, known)
    ? crypto.hash('sha256', ignored.text).slice(0, 12) : undefined;
  // The worksheet of labs 1 and 2 says nothing about lab 1 if that has its own.
  const dated = labs.filter(lab =>
    listWorksheets(known.acts, lab).some(record => isDeepStrictEqual(record.labs, labs)));
  let latest = grades;
  for (const act of listCountingWorksheets(known, dated)) {
    const {ignoredWorksheet, ...finding}: DownloadFinding = findFinding(known, act) ??
      {kind: 'download', act: act.id, submissionCount: 0, doubts: [], warnings: [], leftBehind: []};
    const others = finding.warnings.filter(warning => warning !== REPLACED_WORKSHEET);
    const isKnown =
      hash === undefined ? others.length === finding.warnings.length : hash === ignoredWorksheet;
    if (isKnown) continue;
    const news = hash === undefined ? {warnings: others}
      : {warnings: [...others, REPLACED_WORKSHEET], ignoredWorksheet: hash};
    latest = withDoubts(latest, appendDoubt(place, {...finding, ...news}));
  }
  return latest;
}

/** An ignored worksheet may differ from the one that counts only in its times or states. */
function hasOtherDates(
  ignored: MoodleWorksheet, labs: readonly number[], grades: ClassGrades,
): boolean {
  const act = makeWorksheetAct(ignored, labs, grades, grades.run.policy);
  const toMinute = (date = ''): number => Math.floor(Date.parse(date) / 60_000);
  const listDates = (acts: readonly ActLine[]): unknown => labs.map(lab => [
    listWorksheets(acts, lab).at(-1)?.commonestDates.map(toMinute),
    [...findMoodleEntries(acts, grades.people, lab).values()].map(({dueAt}) => toMinute(dueAt)),
  ]);
  return !isDeepStrictEqual(listDates(grades.acts), listDates([...grades.acts, act]));
}

function listCountingWorksheets({acts}: ClassGrades, labs: readonly number[]): readonly ActLine[] {
  return [...new Set(labs.flatMap(lab => listWorksheetActs(acts, lab).at(-1) ?? []))];
}

function findIgnoredWorksheets(grades: ClassGrades): readonly Item[] {
  return listCountingWorksheets(grades, grades.labs.map(({lab}) => lab)).flatMap(act => {
    const {warnings = [], ignoredWorksheet = []} = findFinding(grades, act) ?? {};
    if (!warnings.includes(REPLACED_WORKSHEET)) return [];
    const {labs} = worksheetIn(act)!;
    const item: Item = {
      text: `A worksheet for ${nameLabs(labs)} repeats an earlier one. ${REPLACED_WORKSHEET}`,
      remedy: 'If the later one is right, give that again',
      kind: 'download', labs, about: [{name: 'the worksheet', labs}],
    };
    const facts = [act.id, ignoredWorksheet].flat();
    return offerConfirmation(item, {kind: 'ignored worksheet', lab: labs[0], facts}, grades);
  });
}

function findFinding({journal}: ClassGrades, {id}: ActLine): DownloadFinding | undefined {
  return listNewest(journal?.doubts)
    .filter(finding => finding.kind === 'download')
    .find(({act}) => act === id);
}

function withDoubts<Grades extends ClassGrades>(grades: Grades, doubts: DoubtLine[]): Grades {
  return {...grades, journal: {runs: [], lists: [], ...grades.journal, doubts}};
}

/** Returns all doubts of the journal. @throws CannotWrite, FolderInUse */
function appendDoubt({outFolder, shard}: ResultsPlace, finding: DoubtLine['finding']): DoubtLine[] {
  const file = journalFile(outFolder, shard);
  const unlock = lockResults(file);
  let journal: Journal | undefined;
  try {
    const handIns = new HandIns();
    handIns.read(file);
    const {doubts} = handIns;
    // The line must be the newest, even if another machine's clock was ahead.
    const ms = Math.max(Date.now(), ...doubts.map(({at}) => Date.parse(at) + 1));
    const line = new ForgottenFilter([journalFile(outFolder)])
      .filterDoubt({kind: 'doubt', schema: 9, at: new Date(ms).toISOString(), finding});
    if (listNewest(doubts).some(known => isDeepStrictEqual(known, line.finding))) return doubts;
    journal = new Journal(file);
    journal.append(line);
    return [...doubts, line];
  } finally {
    journal?.close();
    unlock();
  }
}

/** Each grading has one finding. @param older are the files that earlier kits wrote. */
function listNewest(
  lines: readonly DoubtLine[] = [], older: readonly StoredFinding[] = [],
): readonly StoredFinding[] {
  const inOrder = lines.toSorted((a, b) => a.at.localeCompare(b.at)).map(({finding}) => finding);
  const newest = new Map<string, StoredFinding>();
  for (const finding of [...older, ...inOrder]) {
    if (finding.kind === 'pair') continue;
    newest.set(finding.kind === 'download' ? finding.act : JSON.stringify(finding), finding);
  }
  return [...newest.values()];
}

export function findDownloadItems(findings: Findings, grades: ClassGrades): readonly Item[] {
  const ofDownloads = listStanding(findings, grades).flatMap(download =>
    [...findWarnings(download, grades), ...findLeftBehind(download, grades)]);
  return [...ofDownloads, ...findIgnoredWorksheets(grades)];
}

function findWarnings({act, finding: {warnings}}: Download, grades: ClassGrades): readonly Item[] {
  const {labs, source} = act;
  const facts = warnings.map(note => locateNote(note, act, grades));
  const about = [{name: source === FETCHED_SOURCE ? 'the fetch from Moodle' : `"${source}"`, labs}];
  return joinedItem(warnings, {kind: 'download', labs}, adviseOnWarnings(act, grades))
    .map(item => ({...item, text: `In ${source}: ${item.text}`, about}))
    .flatMap(item => offerConfirmation(item, {kind: 'download', lab: labs[0], facts}, grades));
}

function adviseOnWarnings(act: GradingAct, grades: ClassGrades): string | undefined {
  if (act.source === FETCHED_SOURCE) {
    return `Once that is corrected in Moodle, run: course grade ${act.labs.join()}`;
  }
  const isOfMoodle = hasMoodleName(findRun(act, grades)?.members.map(({name}) => name) ?? []);
  if (!isOfMoodle && canConfirm(grades)) return undefined;
  const lists = isOfMoodle ? ', its worksheet (--moodle) or its roster,' : ' or its roster';
  return `Correct the download${lists} and grade it again, or grade a newer download`;
}

/** A note has only words, so its first place in the journal stands for it in a confirmation. */
function locateNote(note: string, {id, labs, source}: GradingAct, grades: ClassGrades): string {
  const ofDownload = new Set(listGradings(grades)
    .filter(act => act.source === source && String(act.labs) === String(labs))
    .map(act => act.id));
  const places = grades.journal?.doubts?.flatMap(({at, finding}) => {
    if (finding.kind !== 'download' || !ofDownload.has(finding.act)) return [];
    const position = [...finding.doubts, ...finding.warnings].indexOf(note);
    return position < 0 ? [] : `${at} ${position}`;
  });
  // Before schema 9, a grading's notes were in a file.
  return places?.sort()[0] ?? id;
}

function listStanding(findings: Findings, grades: ClassGrades): readonly Download[] {
  const downloads = listDownloads(findings, grades);
  const standing = downloads.filter((download, position) =>
    !downloads.slice(position + 1).some(later => replaces(later, download, grades)));
  const byDownload = Map.groupBy(standing, ({act}) => `${act.labs.join()} ${act.source}`);
  return [...byDownload.values()]
    .map(shards => joinShards(shards.map(shard => withoutEnded(shard, grades))));
}

/** An ignored worksheet has an item of its own. */
function withoutEnded({act, finding}: Download, grades: ClassGrades): Download {
  const {warning, names} = findRosterWarning(finding) ?? {};
  const ended = [REPLACED_WORKSHEET, names && areInLaterRoster(names, act, grades) && warning];
  const warnings = finding.warnings.filter(text => !ended.includes(text));
  return {act, finding: {...finding, warnings}};
}

function areInLaterRoster(names: readonly string[], act: GradingAct, grades: ClassGrades): boolean {
  const corrections = grades.journal?.lists
    .filter(({isCorrection, at = ''}) => isCorrection && at > act.at);
  const corrected = new Set(corrections?.flatMap(({members}) => members)
    .filter(({labs = act.labs}) => labs.some(lab => act.labs.includes(lab)))
    .map(({name}) => name));
  if (names.every(name => corrected.has(name))) return true;
  // An older kit did not store all the names.
  const run = findRun(act, grades);
  if (run === undefined) return false;
  return run.members.every(member => member.handedInNothing ?? corrected.has(member.name));
}

function joinShards(shards: readonly Download[]): Download {
  const warnings = [...new Set(shards.flatMap(({finding}) => finding.warnings))];
  const {act, finding} = shards[0]!;
  return {act, finding: {...finding, warnings}};
}

export function listGiven(
  {people}: ClassGrades, {submissions}: Listing, lab: number,
): readonly HandIn[] {
  const ofLab = [...people.owners.keys()].filter(({assignment}) => assignment.includes(lab));
  const newestByName = new Map(ofLab.map(handIn => [handIn.submission, handIn]));
  return submissions.flatMap(({name}) => newestByName.get(name) ?? []);
}

/** Returns the checksums of a lab's earlier submissions whose students a download lacks. */
export function listLacking(grades: ClassGrades, listing: Listing, lab: number): readonly string[] {
  const {people} = grades;
  // One submission says nothing about the others, even if only one other was graded.
  if (listing.submissions.length < 2) return [];
  const present = new Set(listGiven(grades, listing, lab).flatMap(given => people.ownersOf(given)));
  const isEarlier = ({assignment, at = ''}: HandIn): boolean =>
    assignment.includes(lab) && at <= (listing.listedAt ?? at);
  const lacking = [...new Set(people.standings.filter(({person}) => !present.has(person))
    .flatMap(({handIns}) => handIns.findLast(isEarlier) ?? []))];
  // A folder of a few latecomers lacks most of the class, as it should.
  return lacking.length > present.size ? [] : lacking.map(({digest}) => checksumOf(digest));
}

function listLackingInShards({listedAt}: DownloadFinding, grades: ClassGrades): readonly string[] {
  if (listedAt === undefined) return [];
  const run = grades.journal?.runs.find(({at, shard}) => at === listedAt && shard !== undefined);
  if (run === undefined) return [];
  const submissions = run.members.filter(({handedInNothing}) => handedInNothing !== true);
  return run.labs.flatMap(lab => listLacking(grades, {submissions, listedAt}, lab));
}

function findLeftBehind({act, finding}: Download, grades: ClassGrades): readonly Item[] {
  const checksums = [...finding.leftBehind, ...listLackingInShards(finding, grades)];
  if (checksums.length === 0) return [];
  // A classmate may have handed in the same files.
  const present = new Set(listPresent(findRun(act, grades), grades));
  const absent = grades.grades
    .filter(grade => !grades.peopleOf(grade).some(person => present.has(person)));
  const subjects = absent.flatMap(({submission, labs}) =>
    [...new Set(checksums)].flatMap(checksum => {
      const left = labs.filter(own => own.checksum === checksum && act.labs.includes(own.lab));
      if (left.length === 0) return [];
      const doubt = {kind: 'left behind', facts: [checksum]};
      return unlessConfirmed({submission, labs: left.map(({lab}) => lab)}, doubt, grades);
    }));
  const what = `Not in ${act.source}, but an earlier submission still counts`;
  return listingItem(what, subjects, 'left-behind');
}

/** The doubts hold for as long as their labs' tests and the kit are the same. */
export function findTestItems(findings: Findings, grades: ClassGrades): readonly Item[] {
  const standing = listNewest(grades.journal?.doubts, findings.all())
    .filter(finding => finding.kind === 'tests')
    .filter(finding => {
      const today = withLabDigests(kitDigest(), finding.labs);
      return finding.labs.every(lab => hasSameTests(lab, finding, today));
    });
  // A grading after a change in another lab finds the same doubt again.
  return [...new Map(standing.map(finding => [finding.doubts.join(), finding])).values()]
    .map(({labs, doubts}) => ({
      text: `${doubts.join(' ')} Correct the test, and run: course regrade`,
      kind: 'own-test', labs, about: [], details: doubts,
    }));
}

export function listGradings({acts}: ClassGrades): readonly GradingAct[] {
  return acts.filter(act => act.type === 'grade').sort((a, b) => a.at.localeCompare(b.at));
}

/** The oldest comes first. An undone grading has none. */
function listDownloads(findings: Findings, grades: ClassGrades): readonly Download[] {
  const stored = listNewest(grades.journal?.doubts, findings.all())
    .filter(finding => finding.kind === 'download');
  return listGradings(grades).flatMap(act =>
    stored.filter(finding => finding.act === act.id).map(finding => ({act, finding})));
}

/** A few latecomers do not replace the download of a class. */
function replaces(later: Download, earlier: Download, grades: ClassGrades): boolean {
  if (!earlier.act.labs.every(lab => later.act.labs.includes(lab))) return false;
  const {shard} = later.finding;
  const other = earlier.finding.shard;
  if (shard?.count === other?.count && shard?.index !== other?.index) return false;
  const count = later.finding.submissionCount;
  const isAsLarge = count > 1 && 2 * count > earlier.finding.submissionCount;
  if (later.act.source !== earlier.act.source && !isAsLarge) return false;
  return !areOfOtherStudents(later.act, earlier.act, grades);
}

/** Two tutors may each grade half of the class, even from downloads with the same name. */
function areOfOtherStudents(later: GradingAct, earlier: GradingAct, grades: ClassGrades): boolean {
  const [newRun, oldRun] = [later, earlier].map(act => findRun(act, grades));
  if (newRun === undefined || oldRun === undefined) return false;
  // The names in a misread download may all change when it is repaired.
  const isSamePlace = later.source === earlier.source && newRun.mergedFrom === oldRun.mergedFrom;
  if (isSamePlace && !hasEnrolledStudent(oldRun, grades)) return false;
  const listStudents = (run: RunLine): readonly unknown[] => run.members
    .filter(({handedInNothing}) => handedInNothing !== true)
    .flatMap(member => [member.name, ...grades.people.ownersBehind(member, run)]);
  // Anonymous names may be anybody's.
  if (oldRun.members.some(({name}) => grades.people.anonymity.isPseudonym(name))) return false;
  const known = new Set(listStudents(oldRun));
  return !listStudents(newRun).some(student => known.has(student));
}

function hasEnrolledStudent(run: RunLine, grades: ClassGrades): boolean {
  const present = new Set(listPresent(run, grades));
  const classLists = grades.journal?.runs.filter(({isClassList}) => isClassList) ?? [];
  return classLists.some(list => list.members.some(member =>
    grades.people.behind(member, list).some(person => present.has(person))));
}

function listPresent(run: RunLine | undefined, {people}: ClassGrades): readonly Person[] {
  if (run === undefined) return [];
  return run.members
    .filter(({handedInNothing}) => handedInNothing !== true)
    .flatMap(member => people.ownersBehind(member, run));
}

/** A line of a compacted journal no longer names its act. */
function findRun({id, at}: GradingAct, {journal}: ClassGrades): RunLine | undefined {
  const runs = inTime(journal?.runs ?? []).filter(({isClassList}) => isClassList !== true);
  return runs.find(({act}) => act === id) ?? runs.find(run => (run.at ?? '') >= at);
}
