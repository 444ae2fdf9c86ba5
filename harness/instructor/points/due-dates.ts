/**
 * The due dates of one student or group: those of the class, moved by tutor groups and extensions.
 *
 * A tutor group's date replaces that of the class. An extension only ever moves a date back.
 * Promises: pure. Where several dates could count, the latest does: of the members of a group, of
 * the tutor groups that a student was in, and of several extensions. Where one of them is "none",
 * nothing is late.
 * Read next: ./calendar.ts, for days; late-days.ts, which counts from these dates.
 */
import type {OwnDueDate} from './grade';
import {daysLater, hoursLater} from './calendar';
import {dueDatesIn} from './policy';
import type {Policy, StudentPolicy} from './policy';

/** A student without a tutor group has the dates of the class. */
export const NO_SECTION = '';

export interface DueFor {
  readonly entries: readonly StudentPolicy[];
  sectionsFor(lab: number): readonly string[];
}

/** Only the dates that differ from those of the class. @param labs by number. */
export function ownDueDates(
  {entries, sectionsFor}: DueFor, policy: Policy, labs: readonly number[],
): readonly OwnDueDate[] {
  return labs.flatMap((lab): readonly OwnDueDate[] => {
    const usual = policy.labs[lab]?.due;
    const sections = sectionsFor(lab);
    const base = sections.length === 0
      ? usual : latest(sections.map(section => dueIn(section, lab, policy)));
    if (base === undefined) return [];
    const extended = latest([base, ...entries.flatMap(({labs: own}) => {
      const {due, extraDays = 0, extraHours} = own?.[lab] ?? {};
      return [
        ...due === undefined ? [] : [due], daysLater(base, extraDays, policy.timeZone),
        ...extraHours === undefined ? [] : [hoursLater(base, extraHours, policy.timeZone)],
      ];
    })]) ?? base;
    if (isLater(extended, base)) return [{lab, dueAt: extended, because: 'extension'}];
    return usual === undefined || Date.parse(base) !== Date.parse(usual)
      ? [{lab, dueAt: base, because: 'tutor group'}] : [];
  });
}

/** The policy as it is for this student or group. */
export function withDueDates(policy: Policy, own: readonly OwnDueDate[]): Policy {
  if (own.length === 0) return policy;
  const dated = own.map(({lab, dueAt}) => [lab, {...policy.labs[lab], due: dueAt}]);
  return {...policy, labs: {...policy.labs, ...Object.fromEntries(dated)}};
}

/** Extensions of labs that are never due, or that are due later anyway: 'kim (lab 2)'. */
export function idleExtensions(policy: Policy): readonly string[] {
  return Object.entries(policy.students).flatMap(([name, {labs = {}}]) =>
    Object.entries(labs).filter(([lab, {due, extraDays = 0}]) => {
      const usual = dueDatesIn(policy, Number(lab));
      const moves = extraDays > 0 || due !== undefined && usual.some(one => isLater(due, one));
      return usual.length === 0 || !moves;
    }).map(([lab]) => `${name} (lab ${lab})`));
}

/** Whether a roster's word for a tutor group is the policy's. */
export function isSameSection(one: string, other: string): boolean {
  const keyOf = (text: string): string =>
    text.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase();
  return keyOf(one) === keyOf(other);
}

function dueIn(section: string, lab: number, {sections = {}, labs}: Policy): string | undefined {
  const rules = Object.entries(sections).find(([name]) => isSameSection(name, section))?.[1];
  return rules?.labs[lab]?.due ?? labs[lab]?.due;
}

/** Undefined if one of them is: without a due date nothing is late. */
function latest(dates: readonly (string | undefined)[]): string | undefined {
  return dates.reduce((one, other) =>
    (one === undefined || other === undefined ? undefined : isLater(other, one) ? other : one));
}

function isLater(one: string, other: string): boolean {
  return Date.parse(one) > Date.parse(other);
}
