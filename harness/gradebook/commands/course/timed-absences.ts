/**
 * Adds to a course's grading the students whom its roster gives a time, but its download lacks.
 *
 * Such a student has probably handed in, so the question about zeros leaves her out.
 * Promises: it looks at the whole download, so --only and --shard store the same.
 * Read next: items/missing-work.ts.
 */
import {stemOf} from '../../../grade/intake/open-file-tree';
import type {Absence, ActLine} from '../../journal/acts';
import type {Member} from '../../journal/journal';
import {classListsIn} from '../../journal/telling-runs';
import {referToPerson} from '../../people/find-student';
import type {Person} from '../../people/register';
import type {ClassGrades} from '../../points/class-grades';
import {foreseeRun} from './coming-run';
import type {ComingRun} from './coming-run';
import type {Setup} from '../grade/grade-setup';

/** @param grades are those before the grading, with today's class list and policy. */
export function withTimedAbsences(act: ActLine, setup: Setup, grades: ClassGrades): ActLine {
  if (act.type !== 'grade') return act;
  const members = classListsIn(grades.people.runs).at(-1)?.members ?? [];
  const timedAbsences =
    act.labs.flatMap(lab => findTimedAbsence(lab, setup, members, grades) ?? []);
  return timedAbsences.length === 0 ? act : {...act, timedAbsences};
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
