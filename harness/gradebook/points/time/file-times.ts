/**
 * Says for which work the dates of files count as times.
 *
 * With `--file-times`, staff accept them for the uploads that a lab has by then. A student who was
 * given a 0 is left out, because her files were not there at the deadline, whatever their dates.
 * Kit 0.12.0 accepted a whole lab, and earlier kits went by those dates without a record. The
 * uploads that those kits have graded keep their dates.
 * Promises: pure. Only acts and times decide, because a compacted line does not name its act.
 * Read next: undated-work.ts, for all other work without a time; earlier-zeros.ts.
 */
import {newAct} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import type {HandIn, HandIns} from '../../journal/hand-ins';
import type {RunLine} from '../../journal/journal';
import {inTime, policyThatStands} from '../../journal/telling-runs';
import {lateRuleInWords} from '../../../grade/model/late-rule';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import type {ClassGrades} from '../class-grades';
import {hashFacts} from '../confirmations';

/** @param gradedAt ISO 8601: when the work was first graded. */
export type FileTimesTest = (lab: number, gradedAt: string | undefined) => boolean;

const FILE_DATES = 'file dates';
/** Since this schema, an act covers no later upload. */
const BY_THEN_SCHEMA = 13;

export class FileTimes {
  private readonly gradings: readonly ActLine[];
  private readonly accepting: readonly ActLine[];
  private readonly runs: readonly RunLine[];
  /** The last policy of a kit before 0.12.0, if it has a late rule. */
  private readonly formerPolicy: Policy | undefined;
  private linesByTime: ReadonlyMap<string | undefined, readonly HandIn[]> | undefined;

  constructor(private readonly handIns: Pick<HandIns, 'acts' | 'runs' | 'all'>) {
    const {acts, runs} = handIns;
    this.gradings = inTime(acts.filter(({type}) => type === 'grade'));
    this.accepting = acts.filter(act => listAcceptedLabs([act]).length > 0);
    this.runs = inTime(runs.filter(run => run.labs.length > 0 && run.policyAt === undefined));
    const {policy} = policyThatStands(runs.filter(({needsTimes}) => needsTimes !== true)) ?? {};
    this.formerPolicy = policy && lateRuleInWords(policy.late).length > 0 ? policy : undefined;
  }

  /** @param hadZero is slow, so it is asked last. */
  covers(lab: number, gradedAt = '', hadZero = (): boolean => false): boolean {
    if (this.wasChargedWithoutAct(lab, gradedAt)) return true;
    const acts = this.listAccepting(lab);
    if (acts.length === 0) return false;
    const {at: begunAt = gradedAt, schema = 0} = this.findFirstGrading(lab, gradedAt) ?? {};
    if (schema < BY_THEN_SCHEMA && acts.some(act => act.schema < BY_THEN_SCHEMA)) return true;
    return acts.some(act => act.schema >= BY_THEN_SCHEMA && begunAt <= act.at) && !hadZero();
  }

  /** True if another `--file-times` for this lab would change nothing. */
  coversAll(lab: number, handIns: readonly HandIn[]): boolean {
    return this.listAccepting(lab).length > 0 &&
      handIns.every(({asked, at}) => !asked.includes(lab) || this.covers(lab, at));
  }

  /** Finds the grading of a lab that was under way at a time. */
  findGrading(lab: number, at: string): ActLine | undefined {
    return this.gradings
      .findLast(act => act.at <= at && act.type === 'grade' && act.labs.includes(lab));
  }

  /** A lab's files may have come with the grading of another lab. */
  private findFirstGrading(lab: number, gradedAt: string): ActLine | undefined {
    this.linesByTime ??= Map.groupBy(this.handIns.all, ({at}) => at);
    const labs = this.linesByTime.get(gradedAt)?.flatMap(({asked}) => asked) ?? [];
    return this.findGrading(labs.includes(lab) ? lab : labs[0] ?? lab, gradedAt);
  }

  private listAccepting(lab: number): readonly ActLine[] {
    return this.accepting.filter(act => listAcceptedLabs([act]).includes(lab));
  }

  private wasChargedWithoutAct(lab: number, gradedAt: string): boolean {
    return this.formerPolicy !== undefined && dueDatesIn(this.formerPolicy, lab).length > 0 &&
      this.runs.findLast(({at = ''}) => at <= gradedAt)?.needsTimes !== true;
  }
}

export function listAcceptedLabs(acts: readonly ActLine[]): readonly number[] {
  return acts.flatMap(act => {
    if (act.type === 'grade') return act.acceptsFileTimes === true ? act.labs : [];
    if (act.type !== 'confirm') return [];
    return act.items.flatMap(({kind, lab = []}) => (kind === FILE_DATES ? lab : []));
  });
}

/**
 * Returns the act for a command that grades nothing, unless all uploads are covered already.
 *
 * @param named The default is the labs that wait, or else all labs that have dates of files.
 */
export function acceptFileTimes(
  {grades, fileTimes, standingOf}: ClassGrades, named?: readonly number[],
): ActLine | undefined {
  const waiting = grades.flatMap(({awaitingTime = []}) => awaitingTime);
  const undated = grades.flatMap(({accounts = []}) => accounts)
    .filter(({attempts}) => attempts.some(({isByFileTimes}) => isByFileTimes))
    .map(({lab}) => lab);
  const handIns = grades.flatMap(grade => standingOf(grade).handIns);
  const items = [...new Set(named ?? (waiting.length > 0 ? waiting : undated))]
    .filter(lab => !fileTimes.coversAll(lab, handIns))
    .sort((a, b) => a - b)
    .map(lab => ({kind: FILE_DATES, lab, who: [], facts: hashFacts([])}));
  return items.length === 0 ? undefined : newAct({type: 'confirm', items});
}
