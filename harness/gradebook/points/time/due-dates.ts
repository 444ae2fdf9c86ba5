/**
 * The due dates of one student or group: those of the class, moved by tutor groups and extensions.
 *
 * A tutor group's date replaces that of the class, and an override in Moodle replaces both. An
 * extension only ever moves a date back.
 * Promises: pure. Where several dates could count, the latest does: of the members of a group, of
 * the tutor groups that a student was in, and of several extensions. Where one of them is "none",
 * nothing is late.
 * Read next: model/calendar.ts, for days; late-days.ts, which counts from these dates.
 */
import {daysLater, hoursLater} from '../../model/calendar';
import {lastMomentMs, moveDueDate, NEVER_DUE, onCourseClock} from '../../model/due-day';
import type {OwnDueDate} from '../../../grade/model/grade';
import {dueDatesIn} from '../../../grade/model/policy';
import type {Extension, Policy, StudentPolicy} from '../../../grade/model/policy';
import {listedSections, NO_SECTION} from '../../people/listed-sections';
import type {Person} from '../../people/register';
import {isSameSection, listGroupsIn} from '../../people/section-cells';

export interface MoodleExtension extends Extension {
  readonly isFromMoodle: true;
  /** True if the date counts even if it is earlier than the usual one. */
  readonly isOverride?: true;
}

export interface DueFor {
  /** The policy's entries that reach these students. */
  readonly entries: readonly StudentPolicy[];
  sectionsFor(lab: number): readonly string[];
}

export function listOwnSections({student}: Person): readonly string[] {
  const sections = listedSections(student);
  return sections.length === 0 ? [NO_SECTION] : sections;
}

/** Only the dates that differ from those of the class. @param labs by number. */
export function ownDueDates(
  {entries, sectionsFor}: DueFor, policy: Policy, labs: readonly number[],
): readonly OwnDueDate[] {
  return labs.flatMap((lab): readonly OwnDueDate[] => {
    const usual = policy.labs[lab]?.due;
    const sections = sectionsFor(lab).flatMap(section => listGroupsIn(section, policy));
    const ofGroups = sections.length === 0
      ? usual : latest(sections.map(section => dueIn(section, lab, policy)), policy);
    const extensions = entries.flatMap(({labs: own}) => own?.[lab] ?? []);
    const overrides = extensions.filter(extension => 'isOverride' in extension).map(({due}) => due);
    const base = overrides.length === 0 ? ofGroups : latest(overrides, policy);
    if (base === undefined) return [];
    if (extensions.some(({due}) => due === NEVER_DUE)) {
      return [{lab, dueAt: NEVER_DUE, because: 'override', isFromMoodle: true}];
    }
    const extend = (some: readonly Extension[]): string =>
      latest([base, ...some.flatMap(one => extendedDates(base, one, policy))], policy) ?? base;
    const extended = extend(extensions.filter(extension => !('isFromMoodle' in extension)));
    const byMoodle = extend(extensions.filter(extension => 'isFromMoodle' in extension));
    if (isLater(byMoodle, extended, policy)) {
      return [{lab, dueAt: byMoodle, because: 'extension', isFromMoodle: true}];
    }
    if (isLater(extended, base, policy)) return [{lab, dueAt: extended, because: 'extension'}];
    if (Date.parse(base) !== Date.parse(ofGroups ?? '')) {
      const isExtension = ofGroups !== undefined && isLater(base, ofGroups, policy);
      const because = isExtension ? 'extension' : 'override';
      return [{lab, dueAt: base, because, isFromMoodle: true}];
    }
    return usual === undefined || Date.parse(base) !== Date.parse(usual)
      ? [{lab, dueAt: base, because: 'tutor group'}] : [];
  });
}

function extendedDates(
  base: string, {due, extraDays = 0, extraHours}: Extension, policy: Policy,
): readonly string[] {
  const {timeZone} = policy;
  const dates = [
    ...due === undefined ? [] : [onCourseClock(due, base, policy)],
    moveDueDate(base, moment => daysLater(moment, extraDays, timeZone), policy),
  ];
  if (extraHours === undefined) return dates;
  return [...dates, moveDueDate(base, moment => hoursLater(moment, extraHours, timeZone), policy)];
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
      const moves = extraDays > 0 ||
        due !== undefined && usual.some(one => isLater(due, one, policy));
      return usual.length === 0 || !moves;
    }).map(([lab]) => `${name} (lab ${lab})`));
}

function dueIn(section: string, lab: number, {sections = {}, labs}: Policy): string | undefined {
  const rules = Object.entries(sections).find(([name]) => isSameSection(name, section))?.[1];
  return rules?.labs[lab]?.due ?? labs[lab]?.due;
}

/** Undefined if one of them is: without a due date nothing is late. */
function latest(dates: readonly (string | undefined)[], policy: Policy): string | undefined {
  return dates.reduce((one, other) => {
    if (one === undefined || other === undefined) return undefined;
    return isLater(other, one, policy) ? other : one;
  });
}

function isLater(one: string, other: string, policy: Policy): boolean {
  return lastMomentMs(one, policy) > lastMomentMs(other, policy);
}
