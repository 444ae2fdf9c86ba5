/**
 * Finds the function that a student should fix first in a lab, once it is known which tests fail.
 *
 * Promises: decides no verdict, and fails none: whatever goes wrong here, nobody is named. Only
 * tests that students have are run, so that nothing is told of the others. The search always runs
 * on the student's own files, so it tells nothing about stand-ins either.
 * Read next: direct-suspects.ts; feedback/diagnosis/fix-first.ts, which students' own runs use as
 * well; ../verdicts/known-advice.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import {startLimit} from '../../host/limits/awake-clock';
import {definedFields} from '../../host/json';
import {parseFrame} from '../../host/stack-frames';
import {groupIntoProblems} from '../../feedback/report/problems';
import type {Problem} from '../../feedback/report/problems';
import {testsCode} from '../../scenario/definition';
import type {ScenarioDefinition} from '../../scenario/definition';
import type {Judged} from '../../scenario/diagnosis';
import {needsOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import type {Subject} from '../../scenario/subject';
import type {LabFound} from '../model/found';
import type {FunctionToFix} from '../model/grade';
import {firstLabWith} from '../model/lab-files';
import {gradedSymptom} from '../model/graded-problems';
import {findRepeatedFailures} from '../model/stand-in-runs';
import type {Stage} from '../sandbox/stage';
import type {KnownAdvice, SearchedAdvice} from '../verdicts/known-advice';
import {mayBeKept} from '../verdicts/known-verdicts';
import {verdictName} from '../verdicts/names';
import {digestOfSearchCode} from '../verdicts/verdict-files';
import {digestOfDirectTests, listDirectTests, withDirectTests} from './direct-stage';
import {nameSuspects} from './direct-suspects';
import type {Finding} from './finding';
import {LimitWatch} from './limit-watch';

export interface FixFirstOptions {
  /** It is called only if something is to run. */
  readonly compile: () => Promise<void>;
  readonly subject?: Subject;
  /** The default is the lab with the worst problem. */
  readonly lab?: Lab;
  /** The lab after its run on stand-ins. A failure that these repeat is the lab's own. */
  readonly bothRuns?: LabFound;
  readonly known?: KnownAdvice | undefined;
  /** Only the direct tests with these names run. The default is all of them. */
  readonly only?: readonly string[] | undefined;
}

interface Question {
  readonly problem: Problem<Finding>;
  /** All public tests of the problem's lab. */
  readonly tests: readonly Finding[];
  readonly directTests: readonly ScenarioDefinition[];
}

/** The grader's own process parses these files, and must not be kept busy by a huge one. */
const COMPILED_BYTES_MAX = 300_000;
/** Slow direct tests must not use up the time that the submission has for its verdicts. */
const DIRECT_SEARCH_MS_MAX = 60_000;

/**
 * Undefined if nobody can be named.
 *
 * @param all the findings of all labs that were run, on the student's own files.
 */
export async function functionToFixOn(
  stage: Stage, all: readonly Finding[], options: FixFirstOptions,
): Promise<{readonly lab: Lab; readonly found: FunctionToFix} | undefined> {
  const {subject = stage.subject, bothRuns, known, only} = options;
  const findings = bothRuns === undefined ? all : withoutEarlierBugs(all, bothRuns);
  const problem = problemToExplain(findings, {...options, subject});
  if (problem === undefined) return undefined;
  const {lab, definition: {part}} = problem.failures[0].task;
  const tests = findings.filter(({task}) => task.lab === lab && !task.isHidden);
  const chosen = listDirectTests(lab, part).filter(({name}) => only?.includes(name) ?? true);
  // Direct tests never run on stand-ins, so an earlier lab's mistake could be why they fail.
  const directTests = bothRuns === undefined ? chosen : [];
  const question = {problem, tests, directTests};
  const search = (): Promise<SearchedAdvice> => searchOn(stage, question, options);
  const {found} = await (known?.answer(lab, questionName(question), search) ?? search());
  if (found === undefined) return undefined;
  if (bothRuns === undefined) return {lab, found};
  // The failure does not need the earlier labs' mistakes, so their functions are not to blame.
  if (isInEarlierLab(found.place, lab)) return undefined;
  const otherPlaces = found.otherPlaces?.filter(place => !isInEarlierLab(place, lab));
  return {lab, found: {...found, ...definedFields({otherPlaces})}};
}

async function searchOn(
  stage: Stage, question: Question, {compile, subject = stage.subject}: FixFirstOptions,
): Promise<SearchedAdvice> {
  await compile();
  if (question.directTests.length === 0) return searchInOneProcess(stage, question, subject);
  try {
    const sideStage = withDirectTests(stage, question.directTests);
    return await searchInOneProcess(sideStage, question, subject);
  } catch {
    // The graded tests alone may still name a function.
    const advice = await searchInOneProcess(stage, {...question, directTests: []}, subject);
    return {...advice, isFleeting: true};
  }
}

async function searchInOneProcess(
  stage: Stage, {problem, tests, directTests}: Question, subject: Subject,
): Promise<SearchedAdvice> {
  const limits = new LimitWatch();
  const plain = stage.newHost({isWatched: true});
  const host = Object.assign(limits.over(plain), {whatRan: () => plain.whatRan()});
  try {
    const search = nameSuspects({
      host, subject, readCompiled, directTests,
      graded: tests.map(judgedAs),
      problem: problem.failures.map(({task}) => task.definition),
    });
    const named = await (directTests.length > 0 ? withTimeLimit(search) : search);
    const isFleeting = limits.count > 0 || stage.isCompiledByLimit || !tests.every(mayBeKept);
    if (named === undefined) return {isFleeting};
    const {place, otherPlaces, isUnsure} = named;
    const found = {
      place, scenarios: problem.failures.map(({task}) => task.definition.name),
      ...definedFields({otherPlaces}), ...isUnsure === true ? {isUnsure} : {},
    };
    return {found, isFleeting};
  } finally {
    await host.close();
  }
}

function withTimeLimit<Result>(search: Promise<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    const cancel =
      startLimit(DIRECT_SEARCH_MS_MAX, () => reject(new Error('the search took too long')));
    search.finally(cancel).then(resolve, reject);
  });
}

function questionName({problem, tests, directTests}: Question): string {
  const results = tests.map(finding => {
    const {verdict, seed, isEndless} = judgedAs(finding);
    return [verdictName(finding.task), verdict, seed, isEndless];
  });
  const names = problem.failures.map(({task}) => task.definition.name);
  const directNames = directTests.map(({name}) => name);
  const digests = [digestOfSearchCode(), digestOfDirectTests(directTests)];
  return crypto.hash('sha256', JSON.stringify([digests, names, directNames, results]));
}

/** The worst problem whose mistake can only be in the files of its own lab or part. */
function problemToExplain(
  findings: readonly Finding[], {subject, lab, bothRuns}: FixFirstOptions,
): Problem<Finding> | undefined {
  const failures = findings.filter(({verdict, told, task: {isHidden, definition}}) => (
    verdict === 'failed' && !isHidden && told.cause !== 'grader' && testsCode(definition)
  ));
  // A process that was ended would be waited for once more.
  const endedLabs = failures.filter(wasEnded).map(({task}) => task.lab);
  const isWanted = ({failures: [{task, told}]}: Problem<Finding>): boolean =>
    (lab === undefined || task.lab === lab) && !endedLabs.includes(task.lab) &&
    told.card?.brokenFile === undefined;
  const problems = findProblems(failures);
  if (bothRuns !== undefined) return problems.find(isWanted);
  const harmfulTests = problems.filter(({harm}) => harm !== 'nothing')
    .map(problem => problem.failures[0].task.definition);
  const compiledLabs = Object.keys(subject?.compiled ?? {}).map(firstLabWith);
  return problems.filter(isWanted).find(problem => {
    const {lab: own, part = ''} = problem.failures[0].task.definition;
    const {labs} = needsOf(own);
    const areGraded = labs.every(number => compiledLabs.includes(number) ||
      findings.some(({task}) => task.lab.number === number));
    const hasEarlierCause = harmfulTests.some(test =>
      labs.includes(test.lab) || test.lab === own && (test.part ?? '') < part);
    return areGraded && !hasEarlierCause;
  });
}

function findProblems(failures: readonly Finding[]): readonly Problem<Finding>[] {
  return groupIntoProblems(failures,
    ({task, told}) => gradedSymptom(task.lab.number, {...task.definition, ...told}));
}

/** A failure that an earlier lab has caused would make the wrong functions look suspicious. */
function withoutEarlierBugs(findings: readonly Finding[], bothRuns: LabFound): readonly Finding[] {
  const repeated = new Set([...findRepeatedFailures(bothRuns)].map(({name}) => name));
  return findings.filter(({verdict, task}) =>
    verdict !== 'failed' || repeated.has(task.definition.name));
}

function isInEarlierLab(place: string, lab: Lab): boolean {
  const file = parseFrame(place)?.file.replace(/^skeleton\//, '') ?? '';
  const continued = lab.parts?.flatMap(({goesOnIn = []}) => goesOnIn) ?? [];
  return needsOf(lab.number).labs.includes(firstLabWith(file)) && !continued.includes(file);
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
