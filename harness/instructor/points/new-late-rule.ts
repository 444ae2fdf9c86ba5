/**
 * Stops a late rule or a due date that would charge graded work by the dates of its files.
 *
 * A grading accepts work without times as long as lateness is free, so the rule may come later.
 * Promises: a rule that the results already have stops nothing.
 * Read next: commands/required-times.ts, which checks a download.
 */
import {WrongUse} from '../../system/wrong-use';
import {HandIns} from '../journal/hand-ins';
import {journalFile} from '../journal/journal';
import type {RunLine} from '../journal/journal';
import {policyLine} from '../journal/last-policy';
import {runsWithMembers, wholeRuns} from '../journal/telling-runs';
import {nameList} from '../people/name-list';
import {classGradesOf} from './class-grades';
import type {ClassGrades} from './class-grades';
import {lateRuleInWords} from './late-rule';
import {dueDatesIn} from './policy';
import type {Policy} from './policy';

/** The work whose times the command brings. */
export interface Redated {
  readonly names: ReadonlySet<string>;
  /** The default is all labs. */
  readonly labs?: readonly number[] | undefined;
}

interface PolicyChange {
  readonly resultsFolder: string;
  readonly before: ClassGrades | undefined;
  readonly policy: Policy;
  readonly redated?: Redated;
}

/** The rules by which some labs were settled so far. */
type Settled = Pick<RunLine, 'labs' | 'policy'>;

/** @throws WrongUse */
export function refuseNewLateRule({resultsFolder, before, policy, redated}: PolicyChange): void {
  if (before === undefined) return;
  const labs = listNewlyChargedLabs([describeSettled(before)], before.acts, policy);
  if (labs.length > 0) refuseCharges(gradesUnder(policy, resultsFolder), labs, redated);
}

export function describeSettled({labs, run}: ClassGrades): Settled {
  return {labs: labs.map(({lab}) => lab), policy: run.policy};
}

/** @throws WrongUse if work in these labs is late by the dates of its files. */
export function refuseCharges(
  after: ClassGrades, labs: readonly number[], redated: Redated | undefined,
): void {
  const charged = after.grades.flatMap(grade => {
    const isNamed = after.namesOf(grade).some(name => redated?.names.has(name));
    return grade.late
      .filter(({lab, isByFileTimes}) => isByFileTimes === true && labs.includes(lab))
      .filter(({lab}) => !isNamed || redated?.labs?.includes(lab) === false)
      .map(({lab}) => `${grade.submission} (lab ${lab})`);
  });
  if (charged.length === 0) return;
  const isCourse = after.journal?.runs.some(({isClassList}) => isClassList) === true;
  throw new WrongUse('nothing was changed, because the new late rule or due date would make ' +
    `these late by the dates of their files alone: ${nameList(charged)}. Grade them again with ` +
    '--roster (submitted_at). If that takes several runs, set the rule afterwards. To go by ' +
    `those dates, ${isCourse ? 'run course report' : 'add'} --file-times`);
}

/** Leaves out the labs that were graded with --file-times. */
export function listNewlyChargedLabs(
  settled: readonly Settled[], acts: ClassGrades['acts'], policy: Policy,
): readonly number[] {
  const accepted = acts.flatMap(act =>
    (act.type === 'grade' && act.acceptsFileTimes === true ? act.labs : []));
  return settled.flatMap(one => one.labs.filter(lab => !chargesLateness(one.policy, lab)))
    .filter(lab => chargesLateness(policy, lab) && !accepted.includes(lab));
}

function chargesLateness(policy: Policy, lab: number): boolean {
  return lateRuleInWords(policy.late).length > 0 && dueDatesIn(policy, lab).length > 0;
}

function gradesUnder(policy: Policy, resultsFolder: string): ClassGrades {
  const handIns = new HandIns();
  handIns.read(journalFile(resultsFolder));
  handIns.dropSamples();
  return classGradesOf(wholeRuns(runsWithMembers(handIns.runs), policyLine({policy})), handIns);
}
