/**
 * Grades the versions of labs that later pushes have replaced, for a grader that has no journal.
 *
 * The last version before a due date counts, unless a later one earns more after its penalty.
 * Promises: a late version is not run if it could not count even with full points.
 * Read next: push-history.ts; earlier-attempts.ts, which does this for a class.
 */
import type {Lab} from '../../scenario/labs';
import {gradeAlone} from '../points/grade-alone';
import type {AloneOptions} from '../points/grade-alone';
import type {Grade} from '../points/grade';
import {dueDatesIn} from '../points/policy';
import type {LabHandIn} from '../points/settle';
import {isBeforeDueDates} from './earlier-attempts';
import type {LabFound, SubmissionFound} from './found';
import type {Submission} from './intake/submission';
import {pushedVersions, readPushes} from './push-history';
import type {Push, PushedVersion} from './push-history';

type LabGrader = (submission: Submission, lab: Lab) => Promise<SubmissionFound>;

export interface GradedPushes {
  /** The last push that can be read, which is still to be graded. */
  readonly submission: Submission;
  /** Settles the findings in that push together with the earlier versions. */
  readonly gradeOf: (found: SubmissionFound) => Grade;
}

interface LabHistory {
  readonly earlier: readonly LabHandIn[];
  /** When the lab's current files were pushed. */
  readonly currentAt: string;
}

/** A submission that is no list of pushes is graded as it is. */
export async function gradeReplacedPushes(
  given: Submission, options: AloneOptions, gradeLab: LabGrader,
): Promise<GradedPushes> {
  const pushes = await readPushes(given);
  const isTimeStated = given.submittedAt !== given.attemptAt;
  if (pushes.length === 0 || isTimeStated) {
    return {submission: given, gradeOf: found => gradeAlone(found, given, options)};
  }
  const {submission} = pushes.at(-1)!;
  const slips: string[] = [];
  const historiesByLab = new Map<number, LabHistory>();
  for (const lab of options.labs) {
    if (given.submittedAtByLab?.[lab.number] !== undefined) continue;
    const versions = versionsThatMayCount(pushes, lab, options);
    const earlier = await gradeVersions(versions.slice(0, -1), options, async version => {
      const found = await gradeLab(version.last.submission, lab);
      slips.push(...found.slips, ...found.labs.flatMap(graded => graded.slips ?? []));
      return found;
    });
    historiesByLab.set(lab.number, {earlier, currentAt: versions.at(-1)!.first.pushedAt});
  }
  const handInsOf = (found: LabFound): readonly LabHandIn[] | undefined => {
    const history = historiesByLab.get(found.lab);
    return history && [...history.earlier, {found, submittedAt: history.currentAt}];
  };
  const unread = submission.path === given.path ? []
    : [`The push of ${given.attemptAt} cannot be read, so an earlier one was graded`];
  return {
    submission,
    gradeOf: found => gradeAlone({
      ...found, slips: [...found.slips, ...slips],
      ...unread.length === 0 ? {} : {unclearFiles: [...found.unclearFiles ?? [], ...unread]},
    }, submission, {...options, handInsOf}),
  };
}

function versionsThatMayCount(
  pushes: readonly Push[], {number}: Lab, {policy}: AloneOptions,
): readonly PushedVersion[] {
  const versions = pushedVersions(pushes, number);
  const dueDates = dueDatesIn(policy, number);
  const lastInTime =
    versions.findLastIndex(({first}) => isBeforeDueDates(first.pushedAt, dueDates, policy));
  return versions.slice(Math.max(0, lastInTime));
}

async function gradeVersions(
  versions: readonly PushedVersion[], options: AloneOptions,
  grade: (version: PushedVersion) => Promise<SubmissionFound>,
): Promise<readonly LabHandIn[]> {
  const handIns: LabHandIn[] = [];
  let previous: SubmissionFound | undefined;
  for (const version of versions) {
    if (previous !== undefined && isHopeless(version, {previous, handIns, options})) continue;
    const found = await grade(version);
    const [lab] = found.labs;
    if (lab === undefined) continue;
    handIns.push({found: lab, submittedAt: version.first.pushedAt});
    previous = found;
  }
  return handIns;
}

interface Rivals {
  /** The findings of an earlier version, which name the lab's tests. */
  readonly previous: SubmissionFound;
  readonly handIns: readonly LabHandIn[];
  readonly options: AloneOptions;
}

function isHopeless({first}: PushedVersion, {previous, handIns, options}: Rivals): boolean {
  const settle = (chosen: readonly LabHandIn[]): Grade =>
    gradeAlone(previous, first.submission, {...options, handInsOf: () => chosen});
  const flawless = {found: withAllPassed(previous.labs[0]!), submittedAt: first.pushedAt};
  const isLate = settle([flawless]).late.length > 0;
  return isLate && settle([...handIns, flawless]).total <= settle(handIns).total;
}

function withAllPassed(lab: LabFound): LabFound {
  const scenarios = lab.scenarios.map(({stoodIn: _stoodIn, broke: _broke, ...scenario}) =>
    ({...scenario, verdict: 'passed' as const}));
  return {...lab, scenarios};
}
