/**
 * Finds reasons to think that a download was not meant for the labs that were named.
 *
 * Promises: nothing is run or written. Files that these labs have seen before raise no doubt.
 * Read next: run-checks.ts, which stops the run.
 */
import {findMark} from '../../journal/hand-in-times';
import type {Member} from '../../journal/journal';
import {worksheetIn} from '../../journal/worksheets';
import {hasMoodleName} from '../../people/moodle-download';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';
import {allLabs} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {computedOnce} from '../../../system/computed-once';
import {counted} from '../../../world/text-layout';
import {Refused, takenOrRefused} from '../../../grade/intake/submission';
import type {Submission, Taken} from '../../../grade/intake/submission';
import {lastMomentMs} from '../../model/due-day';
import {belongsToLab, labFilesOf} from '../../../grade/model/lab-files';
import type {LabFiles} from '../../../grade/model/found';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {momentInWords} from '../../model/lateness';
import {dueDatesIn} from '../../../grade/model/policy';
import {isAsReleased} from '../../../grade/model/untouched';
import {foreseeRun} from '../course/coming-run';
import type {Setup} from '../grade/grade-setup';

/** One or two students may well be late, or hand in a lab that they have not begun. */
const CLASS_MIN = 3;

interface Arrival {
  readonly submission: Submission;
  readonly taken: Taken;
  owners(): readonly Person[];
  labFiles(): Readonly<Record<string, LabFiles>>;
  /** The labs for which the same files were handed in before. */
  readonly knownLabs: readonly number[];
}

interface Download extends Pick<Setup, 'run'> {
  readonly arrivals: readonly Arrival[];
  /** In a large class this takes seconds, and a single submission does not need it. */
  people(): People;
}

export async function doubtsAboutDownload(
  setup: Setup, classList: readonly Member[],
): Promise<readonly string[]> {
  const {submissions, run} = setup;
  const {handIns, line, people} = foreseeRun(setup, classList);
  const earlier = handIns.all;
  const arrivals: Arrival[] = [];
  const refusals: string[] = [];
  for (const [position, submission] of submissions.entries()) {
    if (run.only?.has(submission.name) === false) continue;
    const taken = await takenOrRefused(submission);
    if (taken instanceof Refused) {
      refusals.push(`${submission.name}: ${taken.message}`);
      continue;
    }
    const same = earlier.filter(({digest}) => digest === taken.digest);
    arrivals.push({
      submission, taken, owners: () => people().ownersBehind(line.members[position]!, line),
      labFiles: computedOnce(() => labFilesOf(taken)),
      knownLabs: same.flatMap(({assignment}) => assignment),
    });
  }
  if (arrivals.length === 0 && refusals.length > 1) {
    return [`No submission can be graded (${refusals[0]}).`];
  }
  const download = {arrivals, people, run};
  const labs = run.labs.filter(({number}) =>
    arrivals.some(({knownLabs}) => !knownLabs.includes(number)));
  return labs.flatMap(lab => otherLab(lab, download) ?? notBegun(lab, download) ??
    laterLab(lab, download) ?? allLate(lab, download) ?? [])
    .concat(labs.length === 0 ? [] : strangers(download));
}

function otherLab(lab: Lab, {arrivals, run}: Download): string | undefined {
  const asked = run.labs.map(({number}) => number);
  const reused = arrivals.filter(({knownLabs}) =>
    knownLabs.length > 0 && !knownLabs.some(number => asked.includes(number)));
  if (!isMost(reused, arrivals)) return undefined;
  // A latecomer may catch up on two labs with one zip.
  if (arrivals.length === 1 && hasBegun(lab, reused[0]!)) return undefined;
  return `This download was already graded as lab ${reused[0]!.knownLabs[0]}: the files are the ` +
    `same in ${reused.length} of ${counted(arrivals.length, 'submission')}.`;
}

function notBegun(lab: Lab, {arrivals, run}: Download): string | undefined {
  const isClass = arrivals.length >= CLASS_MIN;
  const needed = isClass ? [lab] : run.labs;
  if (arrivals.every(arrival => needed.every(wanted => filesFor(wanted, arrival).length === 0))) {
    return `No submission has a file of lab ${lab.number}.`;
  }
  if (!isClass) return undefined;
  const begun = arrivals.filter(arrival => hasBegun(lab, arrival)).length;
  // A few students work ahead, and a few may be all who chose an elective.
  if (begun >= (lab.elective === undefined ? arrivals.length / 4 : 1)) return undefined;
  return `Lab ${lab.number} is missing or still the skeleton in ${arrivals.length - begun} of ` +
    `${arrivals.length} submissions.`;
}

/**
 * A download has the work of earlier labs too, so the last lab that fits is named. Work on the labs
 * after it counts as well, because students choose different electives.
 */
function laterLab(lab: Lab, {arrivals, people, run}: Download): string | undefined {
  if (arrivals.length < 2) return undefined;
  const done = whoHandedIn(lab, people());
  const replacing = arrivals.filter(({owners, knownLabs}) =>
    !knownLabs.includes(lab.number) && owners().some(owner => done.has(owner)));
  const ahead = new Set<Arrival>();
  for (const later of allLabs().filter(({number}) => number > lab.number).toReversed()) {
    if (run.labs.includes(later) || whoHandedIn(later, people()).size > 0) continue;
    const working = replacing.filter(arrival =>
      hasBegun(later, arrival) && !wasHandedInWith(lab, later, arrival, people()));
    for (const arrival of working) ahead.add(arrival);
    const aheadOwners = [...ahead].flatMap(({owners}) => owners());
    if (ahead.size < 2 || !isMost(aheadOwners, [...done])) continue;
    const where = working.length === ahead.size ? 'it' : 'it or on a later lab';
    return `This looks like the download of lab ${later.number}: ${ahead.size} submissions ` +
      `have work on ${where}, and would replace those of lab ${lab.number}.`;
  }
  return undefined;
}

/** Tells whether its students have handed in the same work on the later lab for this lab before. */
function wasHandedInWith(lab: Lab, later: Lab, arrival: Arrival, {owners}: People): boolean {
  const findDigest = (byLab: Readonly<Record<string, LabFiles>>): string | undefined =>
    byLab[later.number]?.ownDigest ?? byLab[later.number]?.digest;
  const digest = findDigest(arrival.labFiles());
  return owners.entries().some(([{asked, labFiles}, own]) => findDigest(labFiles) === digest &&
    asked.includes(lab.number) && arrival.owners().some(owner => own.includes(owner)));
}

/** After a lab's first grading, a download of latecomers is to be expected. */
function allLate(lab: Lab, {arrivals, people, run}: Download): string | undefined {
  const {policy, act} = run;
  const goesByFiles = act?.type === 'grade' && act.acceptsFileTimes === true;
  const dueDates = dueDatesIn(policy, lab.number);
  if (dueDates.length === 0 || lateRuleInWords(policy.late).length === 0) return undefined;
  if (arrivals.length < CLASS_MIN || whoHandedIn(lab, people()).size > 0) return undefined;
  const isLate = ({submission, taken}: Arrival): boolean => {
    const stated = submission.submittedAtByLab?.[lab.number] ?? submission.submittedAt;
    const mark = findMark(submission, lab.number);
    if (stated === undefined && mark !== undefined) return mark;
    const submittedMs = Date.parse(stated ?? (goesByFiles ? taken.newestAt : undefined) ?? '');
    return dueDates.every(due => submittedMs > lastMomentMs(due, policy));
  };
  if (!arrivals.every(isLate)) return undefined;
  const orTimes =
    worksheetIn(act)?.fetched ? '' : `, or give the times with ${listOptions(arrivals)}`;
  return `Everybody would be late for lab ${lab.number}, due ${momentInWords(dueDates[0]!)}. ` +
    `Check that date${orTimes}.`;
}

function strangers({arrivals, people, run}: Download): readonly string[] {
  if (arrivals.length < 2) return [];
  const {listed, anonymity} = people();
  const fits = ({submission, owners}: Arrival): boolean =>
    anonymity.hasHidden(submission.name) || owners().some(owner => listed.has(owner));
  if (listed.size === 0 || arrivals.some(fits)) return [];
  const advice = worksheetIn(run.act)?.fetched === undefined
    ? `${listOptions(arrivals)} can say who is who` : 'It needs the e-mails that Moodle has';
  return [`Nobody in this download is in students.csv (it begins with ${
    arrivals[0]!.submission.name}). ${advice}.`];
}

function listOptions(arrivals: readonly Arrival[]): string {
  const isOfMoodle = hasMoodleName(arrivals.map(({submission}) => submission.name));
  return isOfMoodle ? '--moodle (Moodle\'s grading worksheet) or --roster' : '--roster';
}

function whoHandedIn({number}: Lab, {owners}: People): ReadonlySet<Person> {
  return new Set([...owners].flatMap(([{asked}, own]) => (asked.includes(number) ? own : [])));
}

function filesFor(lab: Lab, {taken}: Arrival): readonly (readonly [string, Buffer])[] {
  return [...taken.texts].filter(([name]) => belongsToLab(lab, name));
}

function hasBegun(lab: Lab, arrival: Arrival): boolean {
  return filesFor(lab, arrival).some(([name, text]) => !isAsReleased(name, text));
}

function isMost(some: readonly unknown[], all: readonly unknown[]): boolean {
  return 2 * some.length > all.length;
}
