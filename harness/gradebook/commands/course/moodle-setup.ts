/**
 * Reads what a new course needs from its Moodle: the class, and the settings that must change.
 *
 * Promises: it only reads, and takes neither points nor dates from Moodle.
 * Read next: course-new.ts; moodle/class.ts; moodle/settings.ts.
 */
import {allLabs} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {WrongUse} from '../../../system/wrong-use';
import {counted} from '../../../world/text-layout';
import type {Student} from '../../../grade/model/grade';
import {worthOf} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {chooseAssignment, listAssignments, NoAssignment} from '../../moodle/assignment';
import type {Assignment} from '../../moodle/assignment';
import {readClass} from '../../moodle/class';
import {listSettingsToChange} from '../../moodle/settings';
import type {Site} from '../../moodle/site';

export interface MoodleSetup {
  readonly students: readonly Student[];
  readonly notes: readonly string[];
}

export const WITHOUT_LOGIN: MoodleSetup = {
  students: [],
  notes: ['Without a login, the kit has not looked at Moodle. Set MOODLE_TOKEN to what npx ' +
    'flotilla course token prints. A fetch then gives the lines that students.csv lacks.'],
};

/** @param hasList is true if staff have given the class themselves. @throws WrongUse */
export async function readMoodleSetup(
  site: Site, policy: Policy, {hasList}: {readonly hasList: boolean},
): Promise<MoodleSetup> {
  const assignments = await listAssignments(site);
  const {students = [], inactiveCount = 0} = hasList ? {} : await readClass(site);
  const ofInactive = `It leaves out ${counted(inactiveCount, 'student')} whose enrolment in ` +
    'Moodle is not active.';
  return {
    students,
    notes: [...inactiveCount === 0 ? [] : [ofInactive], ...await describeLabs(assignments, policy)],
  };
}

async function describeLabs(
  assignments: readonly Assignment[], policy: Policy,
): Promise<readonly string[]> {
  const lines: string[] = [];
  const missing: string[] = [];
  for (const lab of allLabs().filter(one => worthOf(policy, one) > 0)) {
    const found = findOrExplain(assignments, policy, lab);
    const points = worthOf(policy, lab);
    if (found instanceof NoAssignment) missing.push(`"Lab ${lab.number}" (${points})`);
    else if (found instanceof WrongUse) lines.push(`Lab ${lab.number}: ${found.message}`);
    else {
      const changes = await listSettingsToChange(found, lab.number, points);
      const verdict = changes.length === 0
        ? 'which is ready.' : `with ${counted(changes.length, 'setting')} to change:`;
      lines.push(`Lab ${lab.number} is ${found.shown} in Moodle, ${verdict}`,
        ...changes.map(change => `  ${change}`));
    }
  }
  if (missing.length === 0) return lines;
  return [...lines,
    `Moodle has no assignment yet with these titles and maximum grades: ${missing.join(', ')}.`,
    '  Tick "Feedback files" in each. For another title, set "assignments" in course.json\'s ' +
    '"moodle".'];
}

function findOrExplain(
  assignments: readonly Assignment[], policy: Policy, lab: Lab,
): Assignment | WrongUse {
  try {
    return chooseAssignment(assignments, {policy, settings: {}}, lab);
  } catch (error) {
    if (error instanceof WrongUse) return error;
    throw error;
  }
}
