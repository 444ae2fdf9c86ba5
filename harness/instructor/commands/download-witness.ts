/**
 * Adds to a course's grading whom its download lacks, if it is a download of the class.
 *
 * Promises: it looks at the whole download, so --only and --shard store the same. A lab that has a
 * worksheet from Moodle gets no such witness, because Moodle leaves students out of its downloads.
 * Read next: points/witnesses.ts; points/class-download.ts.
 */
import type {ClassOptions} from '../grader/grade-class';
import {stemOf} from '../intake/open-file-tree';
import type {Absence, ActLine} from '../journal/acts';
import type {Member} from '../journal/journal';
import {classListsIn} from '../journal/telling-runs';
import {listWorksheets} from '../journal/worksheets';
import {referToPerson} from '../people/find-student';
import type {Person} from '../people/register';
import {isOfClass} from '../points/class-download';
import type {ClassGrades} from '../points/class-grades';
import {joinSettings} from '../points/settle';
import {foreseeRun} from './coming-run';
import type {ComingRun} from './coming-run';
import type {Setup} from './grade-setup';
import {bringsWitness} from './missing-work';

interface Download extends ComingRun {
  readonly atMs: number;
}

/** @param grades are those before the grading, with today's class list and policy. */
export function withWitness(setup: Setup, grades: ClassGrades): ClassOptions {
  const {run, files} = setup;
  if (run.act?.type !== 'grade') return run;
  const members = classListsIn(grades.people.runs).at(-1)?.members ?? [];
  const download = {...foreseeRun(setup, members), atMs: Date.parse(run.act.at)};
  const hasWorksheet = (files.moodle ?? run.act.worksheet) !== undefined;
  const labs = run.act.labs
    .filter(lab => !hasWorksheet && listWorksheets(grades.acts, lab).length === 0);
  const absences = labs.flatMap(lab => findAbsence(lab, download, grades) ?? []);
  const timedAbsences = labs.flatMap(lab => findTimedAbsence(lab, setup, members, grades) ?? []);
  const act: ActLine = {
    ...run.act, ...absences.length > 0 && {absences},
    ...timedAbsences.length > 0 && {timedAbsences},
  };
  return {...run, act, bringsWitness: bringsWitness(act, grades)};
}

/** A roster's line with a time but no files is matched to students as if its files had come. */
function findTimedAbsence(
  lab: number, setup: Setup, members: readonly Member[], grades: ClassGrades,
): Absence | undefined {
  const isOfCanvas = setup.submissions.some(one => one.platformName?.platform === 'canvas');
  const lost = (setup.unusedLines ?? [])
    .filter(line => (line.submittedAtByLab?.[lab] ?? line.submittedAt) !== undefined)
    .map(line => ({
      ...isOfCanvas && readCanvasName(line.name), ...line, name: stemOf(line.name), path: line.name,
    }));
  if (lost.length === 0) return undefined;
  const submissions = [...setup.submissions, ...lost];
  const coming = foreseeRun({...setup, submissions, run: {...setup.run, missing: []}}, members);
  const {people} = grades;
  const who = listOwners(lab, coming, grades).slice(setup.submissions.length).flat()
    .filter(person => people.listed.has(person)).map(person => referToPerson(person, people, lab));
  return who.length === 0 ? undefined : {lab, who};
}

function readCanvasName(submission: string): Pick<Member, 'platformName' | 'student'> {
  const [, name, number] = /^(.+)_(\d+)$/.exec(submission) ?? [];
  if (name === undefined || number === undefined) return {};
  return {platformName: {platform: 'canvas', name, number}, student: {canvasId: number}};
}

/** Lists the owners of each submission, as the students of these grades. */
function listOwners(
  lab: number, download: ComingRun, {people}: ClassGrades,
): readonly (readonly Person[])[] {
  const {line, classList} = download;
  const senders = line.members.filter(({handedInNothing}) => handedInNothing !== true);
  // A lone submission is spared the search through the whole class.
  if (people.listed.size === 0 || senders.length < 2) {
    return senders.map(member => people.ownersBehind(member, line, [lab]));
  }
  const coming = download.people();
  const recorded = classListsIn(people.runs).at(-1)!;
  const listedByName = new Map(recorded.members.map(member =>
    [member.name, people.behind(member, recorded)]));
  const listedByOwner = new Map(classList.members.flatMap(member =>
    coming.behind(member, classList).map(owner => [owner, listedByName.get(member.name)])));
  return senders.map(member =>
    coming.ownersBehind(member, line, [lab]).flatMap(owner => listedByOwner.get(owner) ?? []));
}

function findAbsence(lab: number, download: Download, grades: ClassGrades): Absence | undefined {
  const {people} = grades;
  const present = new Set<Person>();
  let senderCount = 0;
  for (const owners of listOwners(lab, download, grades)) {
    if (owners.some(owner => !present.has(owner))) senderCount++;
    for (const owner of owners) present.add(owner);
  }
  const due = listDue(lab, download, grades);
  const lacking = due.filter(person => !present.has(person));
  const counts = {senderCount, dueCount: due.length, lackingCount: lacking.length};
  if (due.length === 0 || !isOfClass(counts)) return undefined;
  return {lab, who: lacking.map(person => referToPerson(person, people, lab))};
}

/** The roster that comes with the download may excuse students too. */
function listDue(lab: number, {line, atMs}: Download, grades: ClassGrades): readonly Person[] {
  const {people, reach} = grades;
  const excused = new Set(line.members.filter(member => member.excused?.includes(lab))
    .flatMap(member => people.behind(member, line)));
  return people.standings
    .filter(({person}) => !joinSettings(reach.settingsFor(person)).excused?.includes(lab))
    .filter(standing => grades.findDeadlineMs(standing, lab) < atMs)
    .map(({person}) => person)
    .filter(person => !people.isUnlisted(person) && !excused.has(person));
}
