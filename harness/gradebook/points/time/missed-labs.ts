/**
 * Finds the labs in which a student of a course can be overdue, and her deadline in each.
 *
 * Promises: pure, because the time is that of the journal's newest run. A submission that a stopped
 * run has not reached was handed in.
 * Read next: student-grade.ts; witnesses.ts, which decides whether an overdue lab is a 0;
 * course-folder/course-journal.ts, which records that a date has passed.
 */
import {ownDueDates} from './due-dates';
import type {DueFor} from './due-dates';
import type {HandIns} from '../../journal/hand-ins';
import type {RunLine} from '../../journal/journal';
import {lastMomentMs} from '../../model/due-day';
import type {Policy} from '../../../grade/model/policy';
import type {People} from '../../people/people';
import type {Person} from '../../people/register';

/** A submission that a run has listed, and not graded. */
export interface Waiting {
  readonly submission: string;
  readonly lab: number;
  readonly people: readonly Person[];
  readonly act: string | undefined;
}

const MINUTE_MS = 60_000;

/**
 * Lists the graded labs of a course. Labs that only kits before schema 5 have graded keep their old
 * rules. An anonymous lab is left out, because a submission with a hidden name may be anybody's.
 */
export function findStrictLabs({runs, acts}: HandIns, people: People): readonly number[] {
  if (!runs.some(({isClassList}) => isClassList)) return [];
  const hidden = findAnonymousLabs(people);
  return acts.flatMap(act => (act.type === 'grade' && act.schema >= 5 ? act.labs : []))
    .filter(lab => !hidden.includes(lab));
}

export function findAnonymousLabs({owners, listed, anonymity}: People): readonly number[] {
  return [...new Set([...owners]
    .filter(([handIn, people]) => anonymity.hides(handIn) && !listed.has(people[0]!))
    .flatMap(([{assignment}]) => assignment))];
}

export function findWaiting(
  runs: readonly RunLine[], handIns: HandIns, people: People,
): readonly Waiting[] {
  return runs.flatMap(run => run.members.flatMap(member => {
    if (member.handedInNothing === true) return [];
    const graded = handIns.of(member.name)
      .filter(({digest, at = ''}) => digest.startsWith(member.checksum ?? '') || at > run.at!)
      .flatMap(({assignment}) => assignment);
    return run.labs.filter(lab => !graded.includes(lab)).map(lab => ({
      submission: member.name, lab, act: run.act,
      people: people.ownersBehind(member, run, [lab]),
    }));
  }));
}

/** The last moment at which a lab is in time. A lab without a due date has Infinity. */
export function deadlineMs(lab: number, student: DueFor, policy: Policy): number {
  const [own] = ownDueDates(student, policy, [lab]);
  const dueAt = own?.dueAt ?? policy.labs[lab]?.due;
  if (dueAt === undefined) return Infinity;
  return lastMomentMs(dueAt, policy) + policy.late.graceMinutes * MINUTE_MS;
}
