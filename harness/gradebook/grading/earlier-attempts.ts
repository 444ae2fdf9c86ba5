/**
 * Earlier attempts of students whose last one was late, where a platform keeps all attempts.
 *
 * What was in time counts unless something later has more points, so both have to be graded.
 * Promises: attempts are graded in the order of time, and only those that can count. Work that the
 * untouched skeleton has replaced is graded too, so that staff can let it count.
 * Read next: points/time/late-days.ts, which chooses; grade/intake/downloads.ts, which finds
 * attempts.
 */
import type {Lab} from '../../scenario/labs';
import type {GradedTexts} from '../../runner/submission/checksum';
import {isPushed, Refused, takenOrRefused} from '../../grade/intake/submission';
import type {Attempt, Submission} from '../../grade/intake/submission';
import type {Withdrawal} from '../journal/acts';
import {journalFile} from '../journal/journal';
import {readActLines} from '../journal/journal-lines';
import {labInputsKey, ownFilesKey} from '../journal/lab-inputs';
import {labFilesOf} from '../../grade/model/lab-files';
import {isOfOtherLabs} from '../model/other-labs';
import {dueDatesIn} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {listUntouchedFiles} from '../../grade/model/untouched';
import {asOfAttempt, isBeforeDueDates, pushesToGrade, readPushes} from './push-history';
import type {Push} from './push-history';

/** A class as it was before some students handed in again. */
export interface EarlierRound {
  readonly submissions: readonly Submission[];
  /** Names of those who have such an attempt. */
  readonly only: ReadonlySet<string>;
}

interface Rules {
  readonly labs: readonly Lab[];
  readonly policy: Policy;
  /** Names of those who are graded, if not all. */
  readonly only?: ReadonlySet<string>;
  /** Its journal says which attempts are withdrawn. */
  readonly outFolder?: string;
}

/** The oldest round first. The last attempts are in none of them. */
export async function earlierRounds(
  submissions: readonly Submission[], rules: Rules,
): Promise<readonly EarlierRound[]> {
  const withdrawals = readWithdrawals(rules);
  const earlier = new Map<string, readonly Attempt[]>();
  for (const submission of submissions) {
    if (rules.only?.has(submission.name) === false) continue;
    const counting = await countingBeforeLast(submission, rules, withdrawals);
    if (counting.length > 0) earlier.set(submission.name, counting);
  }
  const count = Math.max(0, ...[...earlier.values()].map(({length}) => length));
  return Array.from({length: count}, (_, n) => {
    const attempts = new Map([...earlier].flatMap(([name, own]) => {
      const attempt = own.at(n - count);
      return attempt === undefined ? [] : [[name, attempt] as const];
    }));
    return {
      only: new Set(attempts.keys()),
      submissions: submissions.map(submission => {
        const attempt = attempts.get(submission.name);
        return attempt === undefined ? submission : asOfAttempt(submission, attempt);
      }),
    };
  });
}

/** An undone withdrawal, or a classmate's of the same code, only costs a needless grading. */
function readWithdrawals({outFolder, labs}: Rules): readonly Withdrawal[] {
  if (outFolder === undefined) return [];
  return readActLines(journalFile(outFolder))
    .filter(act => act.type === 'withdraw')
    .filter(({lab}) => labs.some(({number}) => number === lab));
}

async function countingBeforeLast(
  submission: Submission, rules: Rules, withdrawals: readonly Withdrawal[],
): Promise<readonly Attempt[]> {
  const {attempts = []} = submission;
  if (attempts.length < 2) return [];
  const first = await findLastPunctual(submission, rules, withdrawals);
  if (!isPushed(submission)) {
    return [...await findReplacedWork(submission, first, rules), ...attempts.slice(first, -1)];
  }
  return pushesBeforeLast({...submission, attempts: attempts.slice(first)}, rules, withdrawals);
}

/** Finds the last attempt before this position that has work in a file which is untouched there. */
async function findReplacedWork(
  submission: Submission, position: number, {labs}: Rules,
): Promise<readonly Attempt[]> {
  if (position === 0) return [];
  const attempts = submission.attempts!;
  const later = await takenOrRefused({...submission, ...attempts[position]!});
  // Where attempts add up, intake has already named that work.
  if (later instanceof Refused || later.unclear.length > 0) return [];
  const listUntouched = (texts: GradedTexts): readonly string[] =>
    labs.flatMap(lab => listUntouchedFiles(lab, texts));
  const untouched = listUntouched(later.texts);
  if (untouched.length === 0) return [];
  for (const attempt of attempts.slice(0, position).reverse()) {
    const taken = await takenOrRefused({...submission, ...attempt});
    if (taken instanceof Refused) continue;
    const {texts} = taken;
    const alsoUntouched = listUntouched(texts);
    if (untouched.some(file => texts.has(file) && !alsoUntouched.includes(file))) return [attempt];
  }
  return [];
}

/** Returns its position, or 0. An attempt of other labs is chosen only if there is no other. */
async function findLastPunctual(
  submission: Submission, rules: Rules, withdrawals: readonly Withdrawal[],
): Promise<number> {
  // A roster may move the last push before the others.
  const attempts = submission.attempts!.slice(0, isPushed(submission) ? -1 : undefined);
  const labs = rules.labs.map(({number}) => number);
  let ofOtherLabs: number | undefined;
  for (const [position, attempt] of [...attempts.entries()].reverse()) {
    if (!isInTime(submission, attempt, rules)) continue;
    if (position === 0 && ofOtherLabs === undefined) break;
    const taken = await takenOrRefused({...submission, ...attempt});
    if (taken instanceof Refused) continue;
    if (isWithdrawn({digest: taken.digest, labFiles: labFilesOf(taken)}, withdrawals)) continue;
    if (!isOfOtherLabs([...taken.texts.keys()], labs)) return position;
    ofOtherLabs ??= position;
  }
  return ofOtherLabs ?? 0;
}

function isInTime(submission: Submission, attempt: Attempt, {labs, policy}: Rules): boolean {
  const byPlatform = isPushed(submission) ? attempt.attemptAt : attempt.submittedAt;
  if (byPlatform === undefined) return true;
  // A roster may make the last attempt late.
  const {submittedAt = byPlatform, submittedAtByLab} = asOfAttempt(submission, attempt);
  return labs.every(({number}) => {
    const times = [byPlatform, submittedAtByLab?.[number] ?? submittedAt];
    const dueDates = [...dueDatesIn(policy, number), ...submission.platformDates ?? []];
    return times.every(time => isBeforeDueDates(time, dueDates, policy));
  });
}

async function pushesBeforeLast(
  repository: Submission, {labs, policy}: Rules, withdrawals: readonly Withdrawal[],
): Promise<readonly Attempt[]> {
  const pushes = await readPushes(repository, labs);
  const needed = labs.flatMap(({number}) => {
    const ofLab = withdrawals.filter(({lab}) => lab === number);
    return pushesToGrade(pushes, number, policy, push => isWithdrawn(push, ofLab));
  });
  const paths = new Set(needed.map(({submission}) => submission.path));
  return repository.attempts!.slice(0, -1).filter(attempt => paths.has(attempt.path));
}

function isWithdrawn(
  code: Pick<Push, 'digest' | 'labFiles'>, withdrawals: readonly Withdrawal[],
): boolean {
  return withdrawals.some(({lab, digest, files}) =>
    digest === code.digest || [labInputsKey(code, lab), ownFilesKey(code, lab)].includes(files));
}
