/**
 * Chooses whose submission `course replay` runs, and on which test.
 *
 * Promises: no code of a student is loaded, not even a scenario of their own.
 * Read next: student-replay.ts.
 */
import {readReplay, storyDefinition} from '../../runner/replay/replayed-run';
import type {Replay, ScenarioReplay} from '../../runner/replay/replayed-run';
import {isStoryFile} from '../../runner/replay/story-file';
import {tokenIn} from '../../runner/replay/token-file';
import type {ScenarioDefinition} from '../../scenario/definition';
import {findGraded} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {kitVersion} from '../../scenario/token';
import {WrongUse} from '../../system/wrong-use';
import {studentsOf} from '../../grade/model/grade';
import type {Grade, LabGrade, ScenarioGrade} from '../../grade/model/grade';
import {studentLabel} from '../people/student-label';
import type {ClassGrades} from '../points/class-grades';
import {findMistakes} from '../points/own-mistakes';
import {staffToken} from '../reports/staff-replay';
import {findInClass} from './course/course-adjust';
import {labsAsked} from './grade-options';

export interface ReplayChoice {
  readonly grade: Grade;
  /** The grade of the lab, whose checksum names the submission that counts. */
  readonly graded: LabGrade;
  readonly lab: Lab;
  readonly replay: ScenarioReplay;
  /** The grader's result for the test, if it ran that test. */
  readonly recorded: ScenarioGrade | undefined;
}

/**
 * Also takes a checksum and the name of a group's submission. The grade then has only their labs.
 *
 * @throws WrongUse
 */
export function findGrade(classGrades: ClassGrades, word: string): Grade {
  const {grades, people, gradeOf} = classGrades;
  for (const grade of grades) {
    const labs = grade.labs.filter(({checksum}) => checksum === word);
    if (labs.length > 0) return {...grade, labs};
  }
  const ofGroup = findGroupGrade(classGrades, word.normalize());
  if (ofGroup !== undefined) return ofGroup;
  const {person, label} = findInClass(people, word);
  const grade = gradeOf(person);
  if (grade === undefined) throw new WrongUse(`${label} has no graded submission`);
  return grade;
}

/** A group's name belongs to one assignment, so other students may have it in another lab. */
function findGroupGrade(
  {grades, people, standingOf}: ClassGrades, name: string,
): Grade | undefined {
  const members = [...people.everybody.values()].filter(names => names.includes(name));
  if (members.length < 2) return undefined;
  const named = grades.flatMap(grade => {
    const handIns = standingOf(grade).handIns.filter(({submission}) => submission === name);
    const labs = grade.labs.filter(({lab}) => handIns.some(({asked}) => asked.includes(lab)));
    return labs.map(lab => ({grade, lab}));
  });
  if (named[0] === undefined) return undefined;
  const {student: _student, students: _students, ...grade} = named[0].grade;
  const labsByNumber = new Map(named.map(({lab}) => [lab.lab, lab]));
  const labs = [...labsByNumber.values()].sort((a, b) => a.lab - b.lab);
  return {...grade, submission: name, labs};
}

export function gradeLabel(grade: Grade): string {
  const [student, ...partners] = studentsOf(grade);
  if (student === undefined || partners.length > 0) return grade.submission;
  return studentLabel({student}, [grade.submission]);
}

/**
 * @param word a token, the file of a token or a story, or a lab.
 * @returns undefined if no token was given and every test passed.
 * @throws WrongUse
 */
export function chooseReplay(grade: Grade, word: string | undefined): ReplayChoice | undefined {
  const isReplay = word !== undefined && (isStoryFile(word) || tokenIn(word) !== undefined);
  const text = isReplay ? word : findFirstProblem(grade, word);
  if (text === undefined) return undefined;
  const replay = readReplay(text);
  const graded = findGradedLab(grade, replay.token.lab);
  const lab = labsAsked([String(graded.lab)])[0]!;
  const definition = findDefinition(replay, lab);
  const recorded = graded.scenarios.find(({name}) => name === definition.name);
  return {grade, graded, lab, replay: {...replay, definition}, recorded};
}

/** Returns the token of the worst mistake in the first lab that has lost points. */
function findFirstProblem(grade: Grade, labWord: string | undefined): string | undefined {
  if (grade.labs.length === 0 && labWord === undefined) throw notGraded(grade, 'any lab');
  const selection = labWord === undefined ? undefined : readLab(labWord);
  const labs = selection === undefined ? grade.labs : [findGradedLab(grade, selection.lab.number)];
  const letter = selection?.part?.letter;
  for (const lab of labs) {
    const scenarios = lab.scenarios.filter(({part}) => letter === undefined || part === letter);
    const failure = findMistakes({...lab, scenarios})[0]?.failures[0] ??
      scenarios.find(({verdict}) => verdict !== 'passed');
    if (failure !== undefined) return staffToken(lab, failure);
  }
  return undefined;
}

function readLab(word: string): ReturnType<typeof findGraded> {
  try {
    return findGraded(word);
  } catch {
    throw new WrongUse(`"${word}" is neither a lab nor a replay token; a token looks like ` +
      `5-random-five-s7-v${kitVersion()}`);
  }
}

function findGradedLab(grade: Grade, number: number): LabGrade {
  const graded = grade.labs.find(({lab}) => lab === number);
  if (graded === undefined) throw notGraded(grade, `lab ${number}`, number);
  return graded;
}

function notGraded(grade: Grade, what: string, number?: number): WrongUse {
  const refusal = grade.refusals?.find(({lab}) => number === undefined || lab === number);
  const why = refusal === undefined ? '' : `. One was refused: ${refusal.reason}`;
  return new WrongUse(`${gradeLabel(grade)} has no graded submission for ${what}${why}`);
}

function findDefinition({token, story}: Replay, lab: Lab): ScenarioDefinition {
  if (story !== undefined) return storyDefinition(story, token.name);
  try {
    return registry.find(lab, token.name);
  } catch (error) {
    throw new WrongUse((error as Error).message);
  }
}
