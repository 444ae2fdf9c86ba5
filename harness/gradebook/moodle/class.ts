/**
 * Reads the students of a course in Moodle.
 *
 * An assignment's participants would not do: they include a tutor who has tried an upload, and lack
 * the students whom a restriction keeps out.
 * Promises: it returns the whole class, or refuses.
 * Read next: commands/course/moodle-setup.ts.
 */
import {WrongUse} from '../../system/wrong-use';
import type {Student} from '../../grade/model/grade';
import type {UserAnswer} from './answers';
import {MoodleRefusal} from './site';
import type {Site} from './site';

export interface MoodleClass {
  readonly students: readonly Student[];
  /** These students are left out, because their enrolment is suspended, over or yet to begin. */
  readonly inactiveCount: number;
}

const HANDS_IN = {withcapability: 'mod/assign:submit'};
const GRADES = {withcapability: 'mod/assign:grade'};
/** Moodle answers this only for a login that may access all groups. */
const WITHOUT_GROUP = {groupid: -1, limitnumber: 1};

/** @throws WrongUse */
export async function readClass(site: Site): Promise<MoodleClass> {
  await listUsers(site, WITHOUT_GROUP,
    'Moodle may show your login only some groups, so the class would be incomplete');
  const lacksRight = 'Moodle does not tell your login who is an active student';
  const staff = new Set((await listUsers(site, GRADES, lacksRight)).map(({id}) => id));
  const isStudent = ({id}: UserAnswer): boolean => !staff.has(id);
  const enrolled = (await listUsers(site, HANDS_IN, lacksRight)).filter(isStudent);
  const active = (await listUsers(site, {
    ...HANDS_IN, onlyactive: 1, sortby: 'lastname', userfields: 'id,fullname,email,idnumber',
  }, lacksRight)).filter(isStudent);
  // Moodle lets several accounts have one ID number or one address.
  const idCounts = Map.groupBy(active, ({idnumber}) => idnumber?.trim().toLowerCase());
  const emailCounts = Map.groupBy(active, ({email}) => email?.toLowerCase());
  const students = active.map(({id, fullname, email = '', idnumber = ''}): Student => ({
    moodleId: String(id), ...fullname && {name: fullname},
    ...idnumber && idCounts.get(idnumber.trim().toLowerCase())!.length === 1 && {id: idnumber},
    ...email && emailCounts.get(email.toLowerCase())!.length === 1 && {email},
  }));
  return {students, inactiveCount: enrolled.length - active.length};
}

/** @param refusal is the reason to give if the login lacks a right. */
async function listUsers(
  site: Site, options: Readonly<Record<string, string | number>>, refusal: string,
): Promise<readonly UserAnswer[]> {
  const fields = Object.entries({userfields: 'id', ...options}).flatMap(([name, value], place) =>
    [[`options[${place}][name]`, name], [`options[${place}][value]`, value]] as const);
  try {
    return await site.call('core_enrol_get_enrolled_users',
      {courseid: site.course.courseId, ...Object.fromEntries(fields)});
  } catch (error) {
    if (!(error instanceof MoodleRefusal) || error.code !== 'nopermissions') throw error;
    throw new WrongUse(`${refusal}: use the login of a teacher who may edit the course and ` +
      'access all groups, or give the class with --students');
  }
}
