/**
 * Says for which work the dates of files count as times.
 *
 * Staff accept them for a whole lab, with `--file-times`. Kits before 0.12.0 went by those dates
 * without a record, so their gradings keep them in the labs in which they charged for lateness.
 * Promises: pure.
 * Read next: undated-work.ts, for all other work without a time.
 */
import {newAct} from '../journal/acts';
import type {ActLine} from '../journal/acts';
import type {HandIns} from '../journal/hand-ins';
import {inTime, policyThatStands} from '../journal/telling-runs';
import {lateRuleInWords} from '../model/late-rule';
import {dueDatesIn} from '../model/policy';
import type {ClassGrades} from './class-grades';
import {hashFacts} from './confirmations';

/** @param gradedAt ISO 8601: when the work was first graded. */
export type FileTimesTest = (lab: number, gradedAt: string | undefined) => boolean;

const FILE_DATES = 'file dates';

export function makeFileTimesTest({acts, runs}: Pick<HandIns, 'acts' | 'runs'>): FileTimesTest {
  const accepted = listAcceptedLabs(acts);
  const {policy} = policyThatStands(runs.filter(({needsTimes}) => needsTimes !== true)) ?? {};
  const hadRule = policy !== undefined && lateRuleInWords(policy.late).length > 0;
  const gradings = inTime(runs.filter(run => run.labs.length > 0 && run.policyAt === undefined));
  return (lab, gradedAt = '') => {
    if (accepted.includes(lab)) return true;
    if (!hadRule || dueDatesIn(policy, lab).length === 0) return false;
    return gradings.findLast(({at = ''}) => at <= gradedAt)?.needsTimes !== true;
  };
}

export function listAcceptedLabs(acts: readonly ActLine[]): readonly number[] {
  return acts.flatMap(act => {
    if (act.type === 'grade') return act.acceptsFileTimes === true ? act.labs : [];
    if (act.type !== 'confirm') return [];
    return act.items.flatMap(({kind, lab = []}) => (kind === FILE_DATES ? lab : []));
  });
}

/**
 * Returns the act for a command that grades nothing, unless the labs are accepted already.
 *
 * @param named The default is the labs that wait, or else all labs that have dates of files.
 */
export function acceptFileTimes(
  {grades, acts}: ClassGrades, named?: readonly number[],
): ActLine | undefined {
  const waiting = grades.flatMap(({awaitingTime = []}) => awaitingTime);
  const undated = grades.flatMap(({accounts = []}) => accounts)
    .filter(({attempts}) => attempts.some(({isByFileTimes}) => isByFileTimes))
    .map(({lab}) => lab);
  const accepted = listAcceptedLabs(acts);
  const items = [...new Set(named ?? (waiting.length > 0 ? waiting : undated))]
    .filter(lab => !accepted.includes(lab))
    .sort((a, b) => a - b)
    .map(lab => ({kind: FILE_DATES, lab, who: [], facts: hashFacts([])}));
  return items.length === 0 ? undefined : newAct({type: 'confirm', items});
}
