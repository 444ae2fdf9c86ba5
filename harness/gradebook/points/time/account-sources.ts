/**
 * Finds whose extension, tutor group and excused days reached a lab of a student.
 *
 * Promises: pure. It asks the same sources as the grade did, for one member at a time.
 * Read next: reach.ts, which says whom each of them reaches; grade/model/lab-account.ts.
 */
import type {GrantedExtension, LabAccount, TutorGroupDate} from '../../../grade/model/lab-account';
import {lateCostsInWords} from '../../../grade/model/late-rule';
import type {StudentPolicy} from '../../../grade/model/policy';
import type {Person} from '../../people/register';
import {isSameSection} from '../../people/section-cells';
import type {Standing} from '../../people/standings';
import {listOwnSections, ownDueDates} from './due-dates';
import type {DueFor} from './due-dates';
import {teamIn} from '../reach';
import type {Class} from '../student-grade';

type Origin = Omit<GrantedExtension, 'dueAt'>;

interface LabOfStudent {
  readonly lab: number;
  readonly standing: Standing;
  readonly members: readonly Person[];
  readonly dueFor: DueFor;
  readonly of: Class;
}

export function withSources(
  account: LabAccount, setting: Omit<LabOfStudent, 'lab' | 'members'>,
): LabAccount {
  const {lab, because, forStaff: {spent} = {}} = account;
  const place = {...setting, lab, members: teamIn(setting.standing, lab, setting.of.people)};
  const {late} = setting.of.run.policy;
  const usedExcuse = spent !== undefined && spent.excused > 0;
  const forStaff = {
    spent,
    classDueAt: setting.of.run.policy.labs[lab]?.due,
    tutorGroups: listTutorGroups(place),
    extensions: because === 'extension' ? listExtensions(place) : [],
    excusedStudents: usedExcuse ? listExcused(place, spent.excusedDaysGiven) : [],
    members: place.members.map(person => nameMember(person, place)),
    withdrawals: setting.of.people.listWithdrawals(setting.standing.person, lab)
      .map(({at, by}) => ({at, by})),
    lateCosts: account.attempts.some(({delay}) => delay) ? lateCostsInWords(late) : [],
  };
  return {...account, forStaff};
}

/** The list is empty if all of the members' groups have the class's date. */
function listTutorGroups(place: LabOfStudent): readonly TutorGroupDate[] {
  const {lab, members, dueFor, of: {run: {policy}}} = place;
  if (policy.sections === undefined) return [];
  const classDueAt = policy.labs[lab]?.due;
  const groups = dueFor.sectionsFor(lab).map(name => {
    const [own] = ownDueDates({entries: [], sectionsFor: () => [name]}, policy, [lab]);
    return {name, dueAt: own?.dueAt ?? classDueAt};
  });
  if (groups.every(({dueAt}) => dueAt === classDueAt)) return [];
  return groups.map(group => {
    const students = members
      .filter(person => listOwnSections(person).some(own => isSameSection(own, group.name)));
    return {...group, students: students.map(person => nameMember(person, place))};
  });
}

function listExtensions(place: LabOfStudent): readonly GrantedExtension[] {
  const {lab, standing, members, dueFor: {sectionsFor}, of} = place;
  const {reach, acts, run: {policy}} = of;
  const grant = (entry: StudentPolicy, origin: Origin): readonly GrantedExtension[] =>
    ownDueDates({entries: [entry], sectionsFor}, policy, [lab])
      .filter(({because}) => because === 'extension')
      .map(({dueAt}) => ({...origin, dueAt}));
  return members.flatMap(person => {
    const student = nameMember(person, place);
    const kept = acts.keptExtensions(person);
    const ofActs = acts.extensionsFor([person], lab, person).flatMap(entry => {
      const extension = entry.labs![lab]!;
      if (!kept.includes(extension)) {
        return grant(entry, {student, source: 'isFromMoodle' in extension ? 'Moodle' : 'command'});
      }
      return person === standing.person ? grant(entry, {source: 'forgotten partner'}) : [];
    });
    const ofPolicy = reach.extensionsFor([person], lab)
      .flatMap(entry => grant(entry, {student, source: 'policy'}));
    return [...ofPolicy, ...ofActs];
  });
}

/** A group has the excused days of the member who has the most. */
function listExcused(place: LabOfStudent, days: number): readonly string[] {
  return place.members
    .filter(person => place.of.reach.excusedDaysOf([person], []) === days)
    .map(person => nameMember(person, place));
}

function nameMember(person: Person, {standing}: LabOfStudent): string {
  const {name, id, email} = person.student ?? {};
  if (name !== undefined && id !== undefined) return `${name} (${id})`;
  return name ?? id ?? email ?? (person === standing.person ? standing.title : 'a partner');
}
