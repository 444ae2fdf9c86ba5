/**
 * Lists the settings of an assignment in Moodle that must change before the kit can send grades.
 *
 * Promises: it only reads. Each line names the assignment, the harm and the setting.
 * Read next: assignment.ts; holdings.ts, which needs one more setting of the course's user report.
 */
import {describeWayByFiles, findAnonymity} from './assignment';
import type {Assignment} from './assignment';

/** Returns one line for each setting. @param pointsMax is the lab's worth. @throws WrongUse */
export async function listSettingsToChange(
  assignment: Assignment, lab: number, pointsMax: number,
): Promise<readonly string[]> {
  return [
    findAnonymity(assignment, lab), findOtherMaximum(assignment, lab, pointsMax),
    findAutomaticAttempts(assignment, lab), findDroppedPages(assignment), findPenalty(assignment),
    findSeveralMarkers(assignment), await findRubric(assignment),
  ].filter(line => line !== undefined);
}

function findOtherMaximum(
  {shown, grade}: Assignment, lab: number, pointsMax: number,
): string | undefined {
  if (grade <= 0) {
    return `${shown} has ${grade < 0 ? 'a scale' : 'no grades'} in Moodle: under "Grade", set ` +
      `its type to "Point", and its maximum to ${pointsMax}`;
  }
  if (grade === pointsMax) return undefined;
  return `${shown} has a maximum of ${grade} in Moodle, but lab ${lab} is worth ${pointsMax}: ` +
    `change "Maximum grade" there, or labs.${lab}.points in course.json`;
}

function findAutomaticAttempts(
  {shown, maxattempts, attemptreopenmethod}: Assignment, lab: number,
): string | undefined {
  if (maxattempts === 1 || ['manual', 'none'].includes(attemptreopenmethod)) return undefined;
  return `${shown} grants attempts automatically, so each grade would use one up: set "Grant ` +
    `attempts" to "Manually", or ${describeWayByFiles(lab)}`;
}

function findDroppedPages({shown, configs}: Assignment): string | undefined {
  const hasFiles = configs.some(({subtype, plugin, name, value}) =>
    subtype === 'assignfeedback' && plugin === 'file' && name === 'enabled' && value === '1');
  if (hasFiles) return undefined;
  return `${shown} would drop the students' pages: tick "Feedback files" in its settings in Moodle`;
}

function findPenalty({shown, gradepenalty}: Assignment): string | undefined {
  if (!gradepenalty) return undefined;
  return `${shown} has Moodle's own late penalty, which would come on top of the kit's points: ` +
    'set "Grade penalties" to "No", and put your rule under "late" in course.json';
}

/** Moodle ignores the number of markers without both of the other settings. */
function findSeveralMarkers(assignment: Assignment): string | undefined {
  const {shown, markingworkflow, markingallocation} = assignment;
  const {markercount = 1, optionalmarkercount = 0} = assignment;
  if (markingworkflow === 0 || markingallocation === 0) return undefined;
  if (markercount + optionalmarkercount <= 1) return undefined;
  return `${shown} has several markers, whose marks Moodle would take in place of the kit's ` +
    'points: allow only one marker, or set "Use marking allocation" to "No"';
}

async function findRubric({site, cmid, shown}: Assignment): Promise<string | undefined> {
  const {cm: {advancedgrading}} = await site.call('core_course_get_course_module', {cmid});
  if (advancedgrading === undefined) {
    return `Moodle does not tell your login whether ${shown} has a rubric, whose marks a save ` +
      'would erase: use the login of a teacher who may edit it';
  }
  if (advancedgrading.every(({method}) => !method)) return undefined;
  return `${shown} has a rubric or a marking guide, so each save would erase a grade: set ` +
    '"Grading method" to "Simple direct grading"';
}
