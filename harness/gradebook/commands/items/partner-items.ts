/**
 * Lists the partners who may share too much, or too little.
 *
 * Promises: no points change, because the kit cannot know what was meant.
 * Read next: points/reach.ts; guess-items.ts, which collects these.
 */
import {checksumOf} from '../../../runner/submission/checksum';
import type {HandIn} from '../../journal/hand-ins';
import {settledPoints} from '../../../grade/model/grade';
import type {Person} from '../../people/register';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm} from '../../points/confirmations';
import type {Grant} from '../../points/reach';
import {advisingItem} from '../../reports/items/advising-item';
import {ALL_LABS, joinLabs} from '../../reports/items/item';
import type {Item, Subject} from '../../reports/items/item';
import {unlessConfirmed} from '../../reports/items/make';
import {countedChecksum, findRivalUploads} from './rival-uploads';

export function findPartnerItems(grades: ClassGrades): readonly Item[] {
  return [...findUnnamed(grades), ...findRivalUploads(grades), ...findPartnersApart(grades)];
}

function findUnnamed(grades: ClassGrades): readonly Item[] {
  const ofPartners = 'An entry in the policy\'s students also reaches these partners';
  const ofTeams = 'An entry in the policy\'s students names a team whose members have changed, ' +
    'and it reaches these students';
  const list = (cause: string, advice: string, subjects: readonly Subject[]): readonly Item[] =>
    advisingItem({cause, advice}, subjects, 'entry-reach');
  return [
    ...list(ofPartners,
      'add "alone": true to it, or if it is meant for both, give the partner the same entry',
      listReached(grades, grant => !grant.isOfChangedTeam)),
    ...list(ofTeams, 'name the students whom you mean by their ids',
      listReached(grades, grant => grant.isOfChangedTeam)),
  ];
}

function listReached(
  {reach, gradeOf, standingOf}: ClassGrades, isMeant: (grant: Grant) => boolean,
): readonly Subject[] {
  const reached = reach.listUnnamed().filter(({grant}) => isMeant(grant))
    .flatMap(({grant, unnamed}) => unnamed.map(person => ({person, grant})));
  return [...Map.groupBy(reached, ({person}) => person)].flatMap(([person, own]) => {
    const grade = gradeOf(person);
    if (grade === undefined) return [];
    const detail = own.map(({grant}) => describeGrant(grant)).join(', ');
    return {
      submission: grade.submission, detail,
      shown: `${studentLabel(person, standingOf(grade).names)} (${detail})`,
      labs: joinLabs(own.map(({grant}) => grant.setting.excused ?? ALL_LABS)),
    };
  });
}

function describeGrant({entry, setting: {override, excused, excusedDays}}: Grant): string {
  if (override !== undefined) return `the override of ${entry.name}`;
  if (excused !== undefined) return `the excuse of ${entry.name} from lab ${excused.join()}`;
  if (excusedDays !== undefined) return `the excused days of ${entry.name}`;
  return `the hold of ${entry.name}`;
}

/** Finds the students who stay on a shared submission, while a partner's own one counts for her. */
function findPartnersApart(grades: ClassGrades): readonly Item[] {
  const pointsOf = (person: Person, lab: number): number =>
    settledPoints({...grades.gradeOf(person)!, adjustments: []}, lab) ?? 0;
  const describe = (person: Person, lab: number): string => {
    const label = studentLabel(person, grades.standingOf(grades.gradeOf(person)!).names);
    return `${label} has ${pointsOf(person, lab)}`;
  };
  const subjects = grades.grades.flatMap(grade => grade.labs.flatMap(({lab}) => {
    const {person} = grades.standingOf(grade);
    return listLeavers(person, lab, grades).flatMap(leaver => {
      const checksums = [person, leaver].map(one => countedChecksum(grades.gradeOf(one)!, lab));
      const shown = `${describe(person, lab)} in lab ${lab}, and ${describe(leaver, lab)}`;
      const detail = `has ${pointsOf(person, lab)} in lab ${lab}, and ${describe(leaver, lab)}`;
      const subject = {shown, detail, submission: grade.submission, labs: [lab]};
      const doubt = {kind: 'apart', people: [person, leaver], facts: [checksums]};
      return unlessConfirmed(subject, doubt, grades);
    });
  }));
  const cause = 'These students stay on a shared submission, while their partner\'s own one counts';
  const advice = 'if that is for both, declare the team, or grade it under a name such as s1+s2';
  const remedy = canConfirm(grades) ? 'If the partner\'s submission is for both, declare the ' +
    'team, or grade it under a name such as s1+s2' : undefined;
  return advisingItem({cause, advice}, subjects, 'other-attempt').map(item => ({...item, remedy}));
}

/** Lists the co-owners of her counted submission who have other points from work that she lacks. */
function listLeavers(person: Person, lab: number, grades: ClassGrades): readonly Person[] {
  const grade = grades.gradeOf(person)!;
  const own = grades.standingOf(grade).handIns.filter(({asked}) => asked.includes(lab));
  const findOwn = (checksum: string | undefined): readonly HandIn[] =>
    own.filter(({digest}) => checksumOf(digest) === checksum);
  const owners = findOwn(countedChecksum(grade, lab)).flatMap(one => grades.people.ownersOf(one));
  const points = grade.labs.find(one => one.lab === lab)?.points;
  return [...new Set(owners)].filter(partner => {
    const theirs = grades.gradeOf(partner)?.labs.find(one => one.lab === lab);
    if (theirs === undefined || theirs.points === points) return false;
    return findOwn(theirs.checksum).length === 0;
  });
}
