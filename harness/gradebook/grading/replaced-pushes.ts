/**
 * Grades the pushes to one repository, for a grader that has no journal.
 *
 * Promises: the punctual push of every lab is graded and reported before any late one. A replaced
 * late push is not run if it could not count even with full points.
 * Read next: push-history.ts; earlier-attempts.ts, which does this for a class.
 */
import {definedFields} from '../../host/json';
import type {Lab} from '../../scenario/labs';
import type {Submission} from '../../grade/intake/submission';
import type {LabFound, SubmissionFound} from '../../grade/model/found';
import type {Grade, Unfinished} from '../../grade/model/grade';
import {dueDateAlone, gradeAlone} from '../points/grade-alone';
import type {AloneOptions} from '../points/grade-alone';
import type {LabHandIn} from '../points/settle';
import {chargesTypeErrors} from '../points/type-penalty';
import {
  findCounting, isBeforeDueDates, pushedHandIn, pushesToGrade, pushTime, readPushes,
} from './push-history';
import type {Push} from './push-history';
import {describeUnreadPushes} from './unread-pushes';

type LabsGrader = (
  submission: Submission, labs: readonly Lab[], onProgress?: (found: SubmissionFound) => void,
) => Promise<SubmissionFound>;

export interface PushOptions extends AloneOptions {
  /** This is called with the grade so far, whenever a lab is finished. */
  readonly onGrade?: (grade: Grade) => void;
}

/** A run is the grading of one lab in one push. */
interface LabRun {
  readonly push: Push;
  readonly lab: Lab;
  readonly kind: (typeof KINDS_IN_ORDER)[number];
  found?: SubmissionFound;
}

/** The last late push is the most likely to count. */
const KINDS_IN_ORDER = ['punctual', 'last late', 'replaced late'] as const;

/** A submission that is no list of pushes is graded as it is. */
export async function gradeWithPushes(
  given: Submission, options: PushOptions, gradeLabs: LabsGrader,
): Promise<Grade> {
  const {labs, onGrade} = options;
  const pushes = await readPushes(given, labs);
  if (pushes.length === 0 || labs.length === 0) {
    const settle = (found: SubmissionFound): Grade => gradeAlone(found, given, options);
    return settle(await gradeLabs(given, labs, onGrade && (found => onGrade(settle(found)))));
  }
  const unread = await describeUnreadPushes(given, options);
  return new PushGrading(pushes, options, unread).run(gradeLabs);
}

class PushGrading {
  /** The runs of each lab are in the order of their times. */
  private readonly runs: readonly LabRun[];

  constructor(
    private readonly pushes: readonly Push[],
    private readonly options: PushOptions,
    private readonly remarks: readonly string[],
  ) {
    this.runs = options.labs.flatMap(lab => this.planRuns(lab));
  }

  async run(gradeLabs: LabsGrader): Promise<Grade> {
    const {onGrade} = this.options;
    for (const kind of KINDS_IN_ORDER) {
      for (const push of this.pushes) {
        const batch =
          this.runs.filter(run => run.kind === kind && run.push === push && this.isOpen(run));
        if (batch.length === 0) continue;
        const note = (found: SubmissionFound): void => {
          for (const run of batch) run.found = found;
          onGrade?.(this.gradeSoFar());
        };
        note(await gradeLabs(push.submission, batch.map(({lab}) => lab), onGrade && note));
      }
    }
    return this.gradeSoFar();
  }

  private planRuns(lab: Lab): readonly LabRun[] {
    const {policy} = this.options;
    const pushes = pushesToGrade(this.pushes, lab.number, policy);
    const due = dueDateAlone(pushes[0]!.submission, lab.number, this.options);
    const dueDates = due === undefined ? [] : [due];
    const counting = findCounting(
      pushes.filter(push => isBeforeDueDates(pushTime(push, lab.number), dueDates, policy)));
    const punctual = pushes.findIndex(push => push === counting);
    return pushes.flatMap((push, n): readonly LabRun[] => {
      if (n < punctual) return [];
      if (n === punctual) return [{push, lab, kind: 'punctual'}];
      return [{push, lab, kind: push === pushes.at(-1) ? 'last late' : 'replaced late'}];
    });
  }

  private isOpen(run: LabRun): boolean {
    if (run.found === undefined) return !this.isHopeless(run);
    return run.found.unfinished?.labs.includes(run.lab.number) === true;
  }

  /** A late rival with fewer than full points proves nothing, because labs share free days. */
  private isHopeless(run: LabRun): boolean {
    if (run.kind !== 'replaced late' || chargesTypeErrors(this.options.policy)) return false;
    const earlier = this.runs.slice(0, this.runs.indexOf(run)).filter(({lab}) => lab === run.lab);
    return earlier.some(rival => {
      const result = handInOfRun(rival)?.found;
      if (result === undefined || this.isOpen(rival)) return false;
      if (rival.kind !== 'punctual') return result.scenarios.every(isPassed);
      const flawless = {...run, found: {...rival.found!, labs: [withAllPassed(result)]}};
      return this.pointsAlone(flawless) <= this.pointsAlone(rival);
    });
  }

  private pointsAlone(run: LabRun): number {
    const handIn = handInOfRun(run)!;
    const found = {...run.found!, labs: [handIn.found]};
    const {points, late} =
      gradeAlone(found, run.push.submission, {...this.options, handInsOf: () => [handIn]});
    return points - (late[0]?.points ?? 0);
  }

  private gradeSoFar(): Grade {
    const begun = this.pushes.flatMap(push =>
      this.runs.filter(run => run.push === push && run.found !== undefined));
    const {push, found} = begun.at(-1)!;
    const handIns = (lab: number): readonly LabHandIn[] =>
      this.runs.filter(run => run.lab.number === lab).flatMap(run => handInOfRun(run) ?? []);
    const unclearFiles = [...found!.unclearFiles ?? [], ...this.remarks];
    const grade = gradeAlone({
      ...found!,
      labs: this.options.labs.flatMap(({number}) => handIns(number).at(-1)?.found ?? []),
      ...unclearFiles.length === 0 ? {} : {unclearFiles},
      ...definedFields({unfinished: this.unfinished()}),
    }, push.submission, {...this.options, handInsOf: ({lab}) => handIns(lab)});
    const findings = begun.flatMap(run => [run.found!, ...run.found!.labs]);
    return {...grade, slips: [...new Set(findings.flatMap(({slips = []}) => slips))]};
  }

  private unfinished(): Unfinished | undefined {
    const open = this.runs.filter(run => this.isOpen(run));
    if (open.length === 0) return undefined;
    const labs = [...new Set(open.map(({lab}) => lab.number))];
    const [loop] = open.flatMap(({found}) => found?.unfinished?.loop ?? []);
    const unfinished = {labs, ...definedFields({loop})};
    if (open.some(({kind}) => kind === 'punctual')) return unfinished;
    return {...unfinished, latePushes: new Set(open.map(({push}) => push)).size};
  }
}

function handInOfRun({push, lab, found}: LabRun): LabHandIn | undefined {
  return found && pushedHandIn(push, found, lab.number);
}

function isPassed({verdict, broke}: LabFound['scenarios'][number]): boolean {
  return verdict === 'passed' && broke === undefined;
}

function withAllPassed(lab: LabFound): LabFound {
  const scenarios = lab.scenarios.map(({stoodIn: _stoodIn, broke: _broke, ...scenario}) =>
    ({...scenario, verdict: 'passed' as const}));
  return {...lab, scenarios};
}
