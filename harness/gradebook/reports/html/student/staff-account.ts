/**
 * Tells staff whose extension, tutor group and excused days applied to a lab.
 *
 * Read next: attempt-list.ts; points/time/account-sources.ts.
 */
import type {
  GrantedExtension, SpentTime, StaffAccount, TutorGroupDate,
} from '../../../../grade/model/lab-account';
import {courseMoment} from '../../../model/lateness';
import type {LabClock} from '../../../model/lateness';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html} from '../markup';

const SOURCES: Readonly<Record<GrantedExtension['source'], string>> = {
  'policy': 'in the policy',
  'command': 'from course extend',
  'Moodle': 'from Moodle',
  'forgotten partner': 'that was kept when a partner was forgotten',
};

export function staffAccount(account: StaffAccount, clock: LabClock): Content {
  const {members = [], withdrawals = [], lateCosts = []} = account;
  const lines = [
    ...withdrawals.map(({at, by = 'staff'}) =>
      `A submission was withdrawn by ${by} on ${courseMoment(at, clock)}.`),
    ...describeDates(account, clock), ...lateCosts, ...describeSpentTime(account),
  ];
  if (lines.length === 0) return NOTHING;
  if (members.length > 1) lines.unshift(`${members.join(' and ')} were partners here.`);
  const items = lines.map(line => html`<li>${brief(line, 600)}</li>`);
  return html`<div class="comment"><b>Only staff see this</b><ul>${items}</ul></div>`;
}

function describeDates(account: StaffAccount, clock: LabClock): readonly string[] {
  const {classDueAt, tutorGroups = [], extensions = [], members = []} = account;
  if (tutorGroups.length + extensions.length === 0) return [];
  const lines = [
    `The class has ${dateInWords(classDueAt, clock)}.`,
    ...tutorGroups.map(group => describeTutorGroup(group, clock)),
    ...extensions.map(extension => describeExtension(extension, clock)),
  ];
  if (tutorGroups.length > 0 && extensions.length > 0) {
    lines.push('An extension by days or hours is added to the latest date of these tutor groups.');
  }
  if (members.length > 1) {
    lines.push('Everybody who handed in this lab together gets the latest of their dates.');
  } else if (tutorGroups.length + extensions.length > 1) {
    lines.push('The latest of these dates counts.');
  }
  return lines;
}

function describeTutorGroup({name, dueAt, students}: TutorGroupDate, clock: LabClock): string {
  const members = students.length === 0
    ? 'a member, by an earlier list or a roster' : students.join(' and ');
  const subject = name === '' ? 'A student without a tutor group' : `The tutor group ${name}`;
  return `${subject} has ${dateInWords(dueAt, clock)}. That concerns ${members}.`;
}

function describeExtension({student, source, dueAt}: GrantedExtension, clock: LabClock): string {
  const holder = student ?? 'this submission';
  return `An extension ${SOURCES[source]} gives ${holder} ${dateInWords(dueAt, clock)}.`;
}

function describeSpentTime(account: StaffAccount): readonly string[] {
  const {spent, excusedStudents = []} = account;
  if (spent === undefined) return [];
  const {unit, excused, free, excusedDaysGiven} = spent;
  const used = Object.entries({excused, free})
    .filter(([, count]) => count > 0)
    .map(([kind, count]) => countOf(count, `${kind} ${unit}`));
  const lines = [`This lab used ${used.join(' and ')}.`];
  if (excused > 0) {
    const holder = excusedStudents.length === 0
      ? 'this group' : excusedStudents.join(' and ');
    lines.push(`The policy gives ${holder} ${countOf(excusedDaysGiven, 'excused day')} for the ` +
      'course. They are used first, and cover everybody in the same submission.');
  }
  return spent.freeGiven === 0 ? lines : [...lines, describeFreeTime(spent)];
}

function describeFreeTime({unit, freeGiven, freeLeft}: SpentTime): string {
  return `The course gives each student ${countOf(freeGiven, `free ${unit}`)}. ` +
    `That leaves ${freeLeft} after this lab.`;
}

function dateInWords(dueAt: string | undefined, clock: LabClock): string {
  return dueAt === undefined ? 'no due date' : `until ${courseMoment(dueAt, clock)}`;
}
