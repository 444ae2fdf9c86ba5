/**
 * Finds the function that a student should mend first, once it is known which tests fail.
 *
 * Promises: decides no verdict, and fails none: whatever goes wrong here, nobody is named. Only
 * tests that students have are run, so that nothing is told of the others.
 * Read next: diagnosis/fix-first.ts, which students' own runs use as well.
 */
import fs from 'node:fs';
import {groupIntoProblems} from '../../../report/problems';
import type {Problem} from '../../../report/problems';
import {testsCode} from '../../../scenario/definition';
import {loadDiagnosis} from '../../../scenario/diagnosis';
import type {Judged} from '../../../scenario/diagnosis';
import {needsOf} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import type {Subject} from '../../../scenario/subject';
import type {FunctionToFix} from '../../points/grade';
import {gradedSymptom} from '../../reports/graded-problems';
import type {Stage} from '../sandbox/stage';
import type {Finding} from './finding';
import {firstLabWith} from './lab-files';

/** The grader's own process parses these files, and must not be kept busy by a huge one. */
const COMPILED_BYTES_MAX = 300_000;

/**
 * Undefined if nobody can be named.
 *
 * @param findings of all labs that were graded, on the student's own files.
 * @param compile is called if something is to run.
 */
export async function functionToFixOn(
  stage: Stage, findings: readonly Finding[],
  {compile, subject = stage.subject}: {
    readonly subject?: Subject;
    readonly compile: () => Promise<void>;
  },
): Promise<{readonly lab: Lab; readonly found: FunctionToFix} | undefined> {
  const failures = problemToExplain(findings, subject)?.failures;
  if (failures === undefined) return undefined;
  const {lab} = failures[0].task;
  const problem = failures.map(({task}) => task.definition);
  await compile();
  const host = stage.newHost({isWatched: true});
  try {
    const judged = findings.filter(({task}) => task.lab === lab && !task.isHidden).map(judgedAs);
    const named = await loadDiagnosis().functionToFix(judged, subject,
      {host, problem, readCompiled});
    if (named === undefined) return undefined;
    const {place, otherPlaces, isUnsure} = named;
    const found = {
      place, scenarios: problem.map(({name}) => name),
      ...otherPlaces === undefined ? {} : {otherPlaces}, ...isUnsure === true ? {isUnsure} : {},
    };
    return {lab, found};
  } catch {
    return undefined;
  } finally {
    await host.close();
  }
}

/** The worst problem whose mistake can only be in the files of its own lab or part. */
function problemToExplain(
  findings: readonly Finding[], {compiled = {}}: Subject,
): Problem<Finding> | undefined {
  const failures = findings.filter(({verdict, told, task: {isHidden, definition}}) => (
    verdict === 'failed' && !isHidden && told.cause !== 'grader' && testsCode(definition)
  ));
  // A process that was ended would be waited for once more.
  if (failures.some(wasEnded)) return undefined;
  const problems = groupIntoProblems(failures,
    ({task, told}) => gradedSymptom(task.lab.number, {...task.definition, ...told}));
  const harmfulTests = problems.filter(({harm}) => harm !== 'nothing')
    .map(problem => problem.failures[0].task.definition);
  const compiledLabs = Object.keys(compiled).map(firstLabWith);
  return problems.find(problem => {
    const {lab, part = ''} = problem.failures[0].task.definition;
    const {labs} = needsOf(lab);
    const areGraded = labs.every(number => compiledLabs.includes(number) ||
      findings.some(({task}) => task.lab.number === number));
    const hasEarlierCause = harmfulTests.some(test =>
      labs.includes(test.lab) || test.lab === lab && (test.part ?? '') < part);
    return areGraded && !hasEarlierCause;
  });
}

function wasEnded({told: {cause, rule}}: Finding): boolean {
  // A malformed message has the cause 'process', although its process goes on.
  if (rule === 'known-shapes') return false;
  return cause === 'time' || cause === 'memory' || cause === 'output' || cause === 'process';
}

function judgedAs({task: {definition}, verdict, told}: Finding): Judged {
  return {
    definition, verdict, seed: told.seedFailed ?? definition.seeds[0]!,
    isEndless: told.rule === 'finishes-each-input' || told.cause === 'time',
  };
}

/** Reads the JavaScript that the sandbox has made of a file. */
function readCompiled(file: string): string {
  const compiled = file.replace(/\.ts$/, '.js');
  if (fs.statSync(compiled).size > COMPILED_BYTES_MAX) throw new Error(`${file} is too long`);
  return fs.readFileSync(compiled, 'utf8');
}
