/**
 * `flotilla course new`: makes the folder of a course. In a terminal it asks for what no flag says.
 *
 * Promises: every answer is checked before the first file is written.
 * Read next: course-folder/new-course.ts; course-folder/take-over.ts; moodle-setup.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import readline from 'node:readline/promises';
import {EXIT} from '../../../cli/exit-codes';
import {leave, print} from '../../../cli/leave';
import {
  describeCarriedRubric, readCarriedRubric, recordCarriedRubric,
} from '../../course-folder/carried-rubric';
import {readStudentsFile} from '../../course-folder/class-list';
import {openCourse, PLATFORMS} from '../../course-folder/course';
import type {CourseFolder} from '../../course-folder/course';
import {CourseJournal} from '../../course-folder/course-journal';
import {refuseUsedFolder, writeNewCourse} from '../../course-folder/new-course';
import {readLastYear} from '../../course-folder/next-year';
import {writeStudentList} from '../../course-folder/student-lines';
import {
  makeTeamFiles, policySettings, readOldResults, takeOverResults, writePointLists,
} from '../../course-folder/take-over';
import type {OldResults} from '../../course-folder/take-over';
import {RELEASED_FOLDER} from '../../../handout/course-skeleton';
import {OwnPages, PAGES_FOLDER} from '../../../handout/pages/own-pages';
import {OwnSkeleton} from '../../../handout/own-skeleton';
import {journalFile} from '../../journal/journal';
import {pointsByStudent} from '../../points/point-changes';
import {percent} from '../../../scenario/course/course';
import {withDefaultRules} from '../../../scenario/course/default-rules';
import {allLabs} from '../../../scenario/labs';
import {nameNumbers} from '../../../scenario/course/step-point-words';
import {copyFolder} from '../../../system/copy-folder';
import {takeMoodleToken} from '../../../system/moodle-token';
import {shellWord} from '../../../system/shell-option';
import {WrongUse} from '../../../system/wrong-use';
import {counted} from '../../../world/text-layout';
import {readGivenFile} from '../../inputs/lists/given-file';
import {readPolicy, WALL_TIME} from '../../inputs/policy-file';
import {isTimeZone} from '../../model/calendar';
import {DEFAULT_POLICY, dueDatesIn} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import {findOppositeOffset, isClearZoneName, suggestZone} from '../../model/zone-names';
import {connect, readCourseAddress} from '../../moodle/site';
import {naming} from '../../people/name-list';
import {dueDateFrom} from './course-adjust';
import {CourseChange} from './course-reports';
import {offerLogin} from './course-token';
import {wholeLab} from '../grade-options';
import {readMoodleSetup, WITHOUT_LOGIN} from './moodle-setup';
import type {MoodleSetup} from './moodle-setup';

export interface NewCourseOptions {
  readonly name?: string;
  readonly zone?: string;
  readonly platform?: string;
  readonly students?: string;
  /** The address of the course's page in Moodle. */
  readonly moodle?: string;
  /** Each is a lab and a date: '1=2026-10-16 23:59'. */
  readonly due?: readonly string[];
  readonly policy?: string;
  readonly from?: string;
}

type Asked = 'name' | 'zone' | 'platform' | 'students';

const NAME_LENGTH_MAX = 200;
const DUE_EXAMPLE = '"labs": {"1": {"due": "2026-10-16 23:59"}}';

/** Each check throws an error whose name is 'WrongUse'. */
const CHECKS: Readonly<Record<Asked, (answer: string) => unknown>> = {
  name: name => name.trim() !== '' && name.length <= NAME_LENGTH_MAX ||
    refuse(`the name must have 1 to ${NAME_LENGTH_MAX} characters`),
  zone: zone => isPlainZone(zone) || refuseZone(zone),
  platform: word => PLATFORMS.some(one => one === word) ||
    refuse(`the platform is one of ${PLATFORMS.join(', ')}, not "${word}"`),
  students: file => readStudentsFile(file).table.refuseLongRows(file),
};

export async function courseNewCommand(folder: string, options: NewCourseOptions): Promise<void> {
  refuseUsedFolder(folder);
  const isAsking = process.stdin.isTTY && process.stdout.isTTY && options.from === undefined;
  const terminal = isAsking
    ? readline.createInterface({input: process.stdin, output: process.stdout}) : undefined;
  const stop = (): Promise<never> => leave(EXIT.interrupted);
  terminal?.on('SIGINT', () => void stop());
  const answers = terminal === undefined ? options
    : await askAboutCourse(options, question => terminal.question(question).catch(stop));
  terminal?.close();
  if (answers.moodle === undefined) makeCourse(folder, answers);
  else await makeMoodleCourse(folder, answers, await findToken(answers, answers.moodle));
  await leave(0);
}

/** Returns an empty token if nobody logs in. @throws WrongUse */
async function findToken(options: NewCourseOptions, address: string): Promise<string> {
  checkGiven(options);
  const token = takeMoodleToken();
  return token === '' && process.stdin.isTTY ? offerLogin(readCourseAddress(address)) : token;
}

/** @param token may be empty. @throws WrongUse */
export async function makeMoodleCourse(
  folder: string, options: NewCourseOptions, token: string,
): Promise<void> {
  checkGiven(options);
  const {old, policy} = readOrigin(options);
  const hasList = options.students !== undefined || old !== undefined;
  const setup = token === '' ? WITHOUT_LOGIN
    : await readMoodleSetup(connect(options.moodle, token), policy, {hasList});
  makeCourse(folder, {...options, platform: 'moodle'}, setup);
}

/** Repeats a question until its answer can be used. An empty answer takes the default. */
export async function askAboutCourse(
  options: NewCourseOptions, ask: (question: string) => Promise<string>,
): Promise<NewCourseOptions> {
  checkGiven(options);
  const questions: Readonly<Record<Asked, string>> = {
    name: 'Name of the course (Enter: that of the folder): ',
    zone: `Time zone of its due dates (Enter: ${machineZone()}): `,
    platform: `Platform: ${PLATFORMS.join(', ')} (Enter: other): `,
    students: 'CSV file with the class, such as the platform\'s export (Enter: later): ',
  };
  const answers: Partial<Record<Asked, string>> = {};
  for (const key of ['name', 'zone', 'platform', 'students'] as const) {
    if (options.moodle !== undefined && (key === 'platform' || key === 'students')) continue;
    let mistake = '';
    while (options[key] === undefined && answers[key] === undefined) {
      const answer = answerFrom(key, await ask(mistake + questions[key]));
      if (answer === '') break;
      mistake = mistakeIn(key, answer);
      if (mistake === '') answers[key] = answer;
    }
  }
  return {...options, ...answers};
}

/** No shell reads an answer, but people type paths as for one, or drag a file into the window. */
function answerFrom(key: Asked, typed: string): string {
  const answer = typed.trim().replace(/^(["'])(.*)\1$/, '$2');
  if (key === 'platform') return answer.toLowerCase();
  if (key !== 'students' || fs.existsSync(answer)) return answer;
  const unescaped = process.platform === 'win32' ? answer : answer.replace(/\\(.)/g, '$1');
  return unescaped.replace(/^~(?=[\\/])/, () => os.homedir());
}

function mistakeIn(key: Asked, answer: string): string {
  try {
    CHECKS[key](answer);
    return '';
  } catch (error) {
    if (error instanceof Error && error.name === 'WrongUse') return `${error.message}\n`;
    throw error;
  }
}

/** @throws WrongUse */
function checkGiven(options: NewCourseOptions): void {
  for (const key of ['name', 'zone', 'platform', 'students'] as const) {
    if (options[key] !== undefined) CHECKS[key](options[key]);
  }
  const {moodle, platform = 'moodle'} = options;
  if (moodle === undefined) return;
  if (platform !== 'moodle') refuse(`--moodle does not go with --platform ${platform}`);
  try {
    readCourseAddress(moodle);
  } catch {
    refuse('--moodle needs the address of the course\'s page, with https://, such as ' +
      '"https://moodle.example.edu/course/view.php?id=42"');
  }
}

/** A copied address may hold a password or a session's key, which must stay out of the course. */
function trimAddress(address: string): string {
  const {root, courseId} = readCourseAddress(address);
  return `${root}course/view.php?id=${courseId}`;
}

function readOrigin(options: NewCourseOptions): {
  lastYear: ReturnType<typeof readLastYear>; old: OldResults | undefined; policy: Policy;
} {
  const {from} = options;
  const lastYear = from === undefined ? undefined : readLastYear(from);
  const old = from === undefined || lastYear !== undefined ? undefined : readOldResults(from);
  // The rules go into course.json, so that the instructor sees them and older kits apply them.
  const policy = withDefaultRules(policyFor(options, (lastYear ?? old)?.policy), old?.policy);
  return {lastYear, old, policy};
}

/** @throws WrongUse */
export function makeCourse(folder: string, options: NewCourseOptions, setup?: MoodleSetup): void {
  checkGiven(options);
  const {name, platform, students, from, moodle} = options;
  const {lastYear, old, policy} = readOrigin(options);
  const rubric = lastYear && readCarriedRubric(from!);
  const teamFiles = old === undefined ? [] : makeTeamFiles(old.grades.people);
  const teams = Object.fromEntries(teamFiles.map(file => [file.range, file.name]));
  const paths = writeNewCourse(folder, {
    ...lastYear?.settings, ...teamFiles.length === 0 ? {} : {teams},
    ...name === undefined ? {} : {name}, ...platform === undefined ? {} : {platform},
    ...moodle === undefined ? {} : {moodle: {course: trimAddress(moodle)}},
    ...policySettings(policy),
  });
  if (setup !== undefined) fs.writeFileSync(paths.studentsFile, writeStudentList(setup.students));
  if (lastYear === undefined) writePointLists(paths, policy);
  else if (fs.existsSync(lastYear.testsFolder)) copyFolder(lastYear.testsFolder, paths.testsFolder);
  if (lastYear !== undefined) copyOwnText(from!, paths.folder);
  if (old !== undefined) takeOverResults(paths, old);
  if (students !== undefined) fs.writeFileSync(paths.studentsFile, readGivenFile(students, 'list'));
  if (rubric !== undefined) recordCarriedRubric(paths.folder, rubric);
  const {members, exportNotes = []} =
    readStudentsFile(paths.studentsFile, journalFile(paths.resultsFolder));
  const count = members.length;
  print(`The course is in ${folder}: course.json, tests/, and students.csv with ` +
    `${counted(count, 'student')}. Keep it private: course.json has the secret of hidden seeds.`);
  for (const note of [...setup?.notes ?? [], ...notesOnZone(policy), ...exportNotes]) print(note);
  for (const note of notesOnOrigin(options, lastYear !== undefined)) print(note);
  for (const note of notesOnCopiedText(paths.folder)) print(note);
  if (rubric !== undefined) for (const line of describeCarriedRubric(rubric)) print(line);
  if (old === undefined) {
    const needsDates = moodle === undefined && dueDatesIn(policy).length === 0;
    if (needsDates) print(`Due dates go into course.json: ${DUE_EXAMPLE}`);
    const cap = policy.safety?.labAtMost ?? 1;
    if (cap < 1) {
      print(`A lab that can lose data earns at most ${percent(cap)} of its points: see ` +
        '"safety" in course.json.');
    }
    for (const note of notesOnStepPoints(policy)) print(note);
    print(`Next: cd ${shellWord(folder)}, then npx flotilla course release 1`);
    return;
  }
  if (policy.hiddenSeeds.secret === '') {
    print('The course has a new secret, so a lab that is graded again runs on other hidden seeds.');
  }
  reportTakeOver(openCourse({course: folder}), old, from!);
}

function reportTakeOver(course: CourseFolder, {grades, journals}: OldResults, from: string): void {
  const takenOver = path.dirname(journals[0]!);
  const journal = new CourseJournal(course, {acceptsNewOwners: true, takenOver});
  const change = new CourseChange(course, {before: pointsByStudent(grades), journal});
  change.finish(change.record(), `Took over ${from}.`);
}

/**
 * The bases come along, so a newer kit's changes are still merged in. The released texts do not,
 * because the new class has been given nothing yet.
 */
function copyOwnText(from: string, to: string): void {
  const released = path.resolve(from, RELEASED_FOLDER);
  for (const Folder of [OwnPages, OwnSkeleton]) {
    const old = new Folder(path.resolve(from));
    if (old.list().length === 0) continue;
    copyFolder(old.folder, new Folder(to).folder, file => file !== released);
  }
}

function notesOnCopiedText(folder: string): readonly string[] {
  const pages = new OwnPages(folder).list().filter(file => file.endsWith('.md'));
  return [
    ...naming(`It has the old course's text in ${PAGES_FOLDER}/. Check it for dates and names`,
      pages),
    ...naming('It has the old course\'s skeleton/. Each release asks before it gives that away',
      new OwnSkeleton(folder).listEditable()),
  ];
}

function notesOnOrigin({policy: file}: NewCourseOptions, isNextYear: boolean): string[] {
  if (file === undefined) {
    return !isNextYear ? [] : ['It has the old course\'s policy and tests, and a new secret. ' +
      'Dates, students, gradebook columns, unlocked labs and hunts were not copied.'];
  }
  const policy = readPolicy(file, allLabs());
  const reused = [
    ...policy.hiddenSeeds.secret === DEFAULT_POLICY.hiddenSeeds.secret ? [] : ['secret'],
    ...dueDatesIn(policy).length === 0 ? [] : ['due dates'],
    ...Object.keys(policy.students).length === 0 ? [] : ['rules for single students'],
  ];
  return reused.length === 0 ? [] : [`It keeps the ${reused.join(' and the ')} of ${file}. For ` +
    'a new class, use --from with last year\'s course folder instead.'];
}

function policyFor(
  {zone, due = [], policy: file}: NewCourseOptions, old: Policy | undefined,
): Policy {
  const base = file === undefined ? old ?? DEFAULT_POLICY : readPolicy(file, allLabs());
  // A zone changes how days are counted, so old results get one only on request.
  const timeZone = zone ?? base.timeZone ?? (old === undefined ? machineZone() : undefined);
  const policy = {...base, ...timeZone === undefined ? {} : {timeZone}};
  const dated = due.map(text => {
    const [, lab, date] = /^(\w+)=(.+)$/.exec(text) ??
      refuse(`--due takes a lab and a date, such as "1=2026-10-16 23:59", not "${text}"`);
    const {number} = wholeLab(lab!, '--due');
    const moment = dueDateFrom(date!, '--due', policy);
    // People copy this line for the next lab, and an offset would be wrong after summer time.
    const isByClock = timeZone !== undefined && WALL_TIME.test(date!);
    return [number, {...base.labs[number], due: isByClock ? date! : moment}] as const;
  });
  return {...policy, labs: {...base.labs, ...Object.fromEntries(dated)}};
}

function notesOnStepPoints({stepPoints = []}: Policy): readonly string[] {
  if (stepPoints.length === 0) return [];
  return [`In ${nameNumbers('lab', stepPoints)}, unfinished work can earn step points: see ` +
    '"stepPoints" in course.json.'];
}

function machineZone(): string {
  const {timeZone = ''} = Intl.DateTimeFormat().resolvedOptions();
  return isPlainZone(timeZone) ? timeZone : 'UTC';
}

function isPlainZone(name: string): boolean {
  return isClearZoneName(name) && isTimeZone(name);
}

function refuseZone(name: string): never {
  const offset = findOppositeOffset(name);
  const wanted = `a time zone with an area and a city, such as ${suggestZone(name)}`;
  if (offset === undefined) refuse(`"${name}" is not ${wanted}`);
  refuse(`"${name}" means ${offset}, with the opposite sign: give ${wanted}`);
}

function notesOnZone({timeZone}: Policy): readonly string[] {
  if (timeZone === undefined) return [];
  return [`Its time zone is ${timeZone}: see "timeZone" in course.json.`];
}

function refuse(message: string): never {
  throw new WrongUse(message);
}
