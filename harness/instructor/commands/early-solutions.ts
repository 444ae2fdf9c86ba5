/**
 * Stops a release that would give a class the compiled solution of a lab that is still open.
 *
 * A lab is open while it has points and is not yet due for every student.
 * Promises: the clock decides only whether a release is made, and never what it contains. Unlocked
 * files, and solutions that the last release has, stop nothing.
 * Read next: handout/recoverable-labs.ts, which lists those solutions; filled-skeleton.ts.
 */
import {FINISHED} from '../../protocols/given-files';
import type {Lab} from '../../scenario/labs';
import {groupedBy} from '../../system/grouped-by';
import {WrongUse} from '../../system/wrong-use';
import type {CourseFolder} from '../course-folder/course';
import {currentGrades} from '../course-folder/course-journal';
import {choiceBehind} from '../handout/carried-choice';
import {isUnlocked, neededFiles} from '../handout/choice';
import type {Choice, OwnedFile} from '../handout/choice';
import {listHuntedFiles, nameLabs} from '../handout/recoverable-labs';
import type {LastRelease} from '../handout/releases';
import {listOwnSections, NO_SECTION} from '../points/due-dates';
import type {DueFor} from '../points/due-dates';
import {lateRuleFrom} from '../points/late-rule';
import {deadlineMs} from '../points/missed-labs';
import {PersonalActs} from '../points/personal-acts';
import {DEFAULT_POLICY, worthOf} from '../points/policy';
import type {Policy} from '../points/policy';

const DAY_MS = 86_400_000;

export interface Releasing {
  readonly last: Pick<LastRelease, 'files' | 'labs'> | undefined;
  /** The labs that this command names. With --hunts, the instructor asks for their solutions. */
  readonly named: readonly Lab[];
  readonly policy: Policy | undefined;
  readonly course: CourseFolder | undefined;
}

interface OpenLab {
  readonly lab: Lab;
  readonly why: string;
}

/** @throws WrongUse */
export function refuseEarlySolutions(choice: Choice, releasing: Releasing): void {
  if (choice.isSelfStudy === true) return;
  const shipped = listShippedFiles(releasing.last);
  const isNew = ({file}: OwnedFile): boolean => !shipped.includes(file);
  const omitted = findOpenLabs(neededFiles(choice).filter(isNew), releasing);
  if (omitted.length > 0) throw new WrongUse(explainOmitted(omitted, releasing));
  const unasked = listHuntedFiles(choice)
    .filter(isNew)
    .filter(({file, lab}) => !isUnlocked(choice, file) && !releasing.named.includes(lab));
  const hunted = findOpenLabs(unasked, releasing);
  if (hunted.length > 0) throw new WrongUse(explainHunted(hunted, choice, releasing));
}

function listShippedFiles(last: Releasing['last']): readonly string[] {
  if (last === undefined) return [];
  const compiled = [...last.files.keys()]
    .filter(file => file.startsWith(`${FINISHED}/`))
    .map(file => file.slice(FINISHED.length + 1));
  return [...compiled, ...listHuntedFiles(choiceBehind(last)).map(({file}) => file)];
}

function findOpenLabs(files: readonly OwnedFile[], releasing: Releasing): readonly OpenLab[] {
  const {policy = DEFAULT_POLICY, course} = releasing;
  return [...new Set(files.map(({lab}) => lab))].flatMap(lab => {
    const why = worthOf(policy, lab) === 0 ? undefined : whyNotDue(lab.number, policy, course);
    return why === undefined ? [] : [{lab, why}];
  });
}

function whyNotDue(
  lab: number, policy: Policy, course: CourseFolder | undefined,
): string | undefined {
  if (policy.labs[lab]?.due === undefined) return 'no due date';
  const sectionsFor = (): readonly string[] => [NO_SECTION, ...Object.keys(policy.sections ?? {})];
  if (deadlineMs(lab, {entries: [], sectionsFor}, policy) >= Date.now()) return 'not yet due';
  // The policy's extensions count from the latest tutor group's date, because no roster is read.
  const ofPolicy = {entries: Object.values(policy.students), sectionsFor};
  const recorded = course === undefined ? [] : listRecordedExtensions(course, lab);
  const lastMs = Math.max(...[ofPolicy, ...recorded].map(one => deadlineMs(lab, one, policy)));
  if (lastMs >= Date.now()) return 'an extension is running';
  const mayBeFree = lastMs + mostFreeDays(policy) * DAY_MS >= Date.now();
  return mayBeFree ? 'free late days may be running' : undefined;
}

/** A student may have saved all free and excused days for one lab. */
function mostFreeDays({late, students}: Policy): number {
  const {free, unitsPerDay} = lateRuleFrom(late);
  const excused = Object.values(students).map(({excusedDays = 0}) => excusedDays);
  return free / unitsPerDay + Math.max(0, ...excused);
}

/** Lists each row's extensions from `course extend` and from Moodle's worksheets. */
function listRecordedExtensions(course: CourseFolder, lab: number): readonly DueFor[] {
  const {acts, people, reach} = currentGrades(course);
  const personal = new PersonalActs(acts, people, reach);
  return people.rows.map(row => ({
    entries: personal.extensionsFor(row.people, lab, row),
    sectionsFor: () => row.people.flatMap(listOwnSections),
  }));
}

function explainOmitted(open: readonly OpenLab[], {course}: Releasing): string {
  const [those, them] = open.length === 1 ? ['that lab', 'it'] : ['those labs', 'them'];
  const settings = course === undefined ? 'a --policy' : 'course.json';
  const numbers = open.map(({lab}) => lab.number).join(' ');
  return `nothing was released, because your labs run on ${describeOpen(open)}, so students ` +
    `would get a compiled solution that earns points. Release ${those} too, give ${them} ` +
    `0 points in ${settings}, or give the solution away with --unlock ${numbers}`;
}

function explainHunted(open: readonly OpenLab[], choice: Choice, releasing: Releasing): string {
  const {last, named, course} = releasing;
  const numbers = choice.labs
    .filter(lab => last === undefined || named.includes(lab) || open.some(one => one.lab === lab))
    .map(({number}) => number);
  const words = course === undefined
    ? `--labs ${numbers.join(',')}` : `course release ${numbers.join(' ')}`;
  return `nothing was released, because the hunts contain ${describeOpen(open)}, so students ` +
    'would get a compiled solution that earns points. Release the hunts later, or name each lab ' +
    `whose solution students may have: ${words} --hunts`;
}

/** Returns a text such as 'labs 1, 2 (no due date) and lab 3 (not yet due)'. */
function describeOpen(open: readonly OpenLab[]): string {
  return [...groupedBy(open, ({why}) => why)]
    .map(([why, labs]) => `${nameLabs(labs.map(({lab}) => lab))} (${why})`)
    .join(' and ');
}
