/**
 * Decides which problem of a run is told first.
 *
 * Read next: report/problems.ts; explain-problems.ts.
 */
import type {InProcessHost} from '../host/in-process-host';
import {readUnit} from '../progress/read-unit';
import {canStayOpen, findStepNumber} from '../progress/units';
import {findProblems} from '../report/problems';
import type {Problem} from '../report/problems';
import {fullTitleOf} from '../report/scenario-list';
import {withBulkNoted} from '../scenario/bounded-runs';
import type {ScenarioDefinition} from '../scenario/definition';
import {PASSED_LABS_FOLDER, judgedAs, loadDiagnosis} from '../scenario/diagnosis';
import type {FixFirst, FixFirstSearch, History, OpenSearch} from '../scenario/diagnosis';
import {labNumbered} from '../scenario/labs';
import {endedInTimeout} from '../scenario/loops';
import type {ScenarioResult} from '../scenario/outcome';
import type {ResultOptions} from '../scenario/results';
import {codeForLab} from '../scenario/run';
import {withObjectTestsFirst} from './object-tests-first';

export interface RunToOrder {
  /** In the order of the tests. */
  readonly definitionsByResult: ReadonlyMap<ScenarioResult, ScenarioDefinition>;
  readonly running: ResultOptions;
  readonly search: Omit<FixFirstSearch, 'host'>;
  readonly historyFor?: (failed: ScenarioDefinition) => History | undefined;
  /** This host notes which statements run. */
  readonly watchedHost: InProcessHost;
}

/** It has at most one of `earlierLab` and `search`. */
interface FirstProblem {
  readonly first: Problem;
  readonly earlierLab?: FixFirst;
  readonly search?: OpenSearch | undefined;
}

export interface OrderedProblems extends Omit<FirstProblem, 'first'> {
  readonly problems: readonly Problem[];
}

/** At least one test must have failed. */
export async function orderProblems(run: RunToOrder): Promise<OrderedProblems> {
  const sorted = withOpenStepsLast(findProblems([...run.definitionsByResult.keys()]), run);
  const found = withObjectTestsFirst(sorted, result => run.definitionsByResult.get(result)!);
  const {first, ...nextStep} = await chooseProblem(found[0]!, found, run);
  return {problems: [first, ...found.filter(problem => problem !== first)], ...nextStep};
}

/** A step that may stay open must not push a later lab's problem out of the report. */
function withOpenStepsLast(
  problems: readonly Problem[], {definitionsByResult}: RunToOrder,
): readonly Problem[] {
  const lastLab = Math.max(...problems.map(({failures}) => failures[0].lab));
  const canWait = ({failures}: Problem): boolean => failures.every(result => {
    const lab = labNumbered(result.lab);
    if (result.lab === lastLab || lab?.usableAfterStep === undefined) return false;
    const unit = readUnit({lab});
    return canStayOpen(unit, findStepNumber(unit, fullTitleOf(definitionsByResult.get(result)!)));
  });
  return [...problems.filter(problem => !canWait(problem)), ...problems.filter(canWait)];
}

/** A problem waits if it ran on an earlier lab that has a harmful problem in this run. */
async function chooseProblem(
  worst: Problem, problems: readonly Problem[], run: RunToOrder,
): Promise<FirstProblem> {
  const search = await openSearch(worst, run);
  const failing = search?.earlierLab;
  if (failing === undefined) return {first: worst, search};
  const earlier = problems.find(({failures}) => failures.some(({lab, part}) =>
    lab === failing.lab.number && part?.letter === failing.part?.letter));
  if (earlier === undefined || earlier === worst) {
    return {first: worst, earlierLab: {kind: 'earlier lab', ...failing}};
  }
  if (earlier.harm !== 'nothing') return chooseProblem(earlier, problems, run);
  return {first: worst, search};
}

async function openSearch(
  {failures}: Problem, {definitionsByResult, running, search, watchedHost, historyFor}: RunToOrder,
): Promise<OpenSearch | undefined> {
  const {subject, host: plainHost, budget} = codeForLab(running, failures[0]);
  if (subject.program !== undefined) return undefined;
  if (failures[0].shown.failure!.parts.namesItsMistake === true) return undefined;
  const outcomes = [...definitionsByResult.keys()].map(({shown}) => shown);
  // The search would wait for the clock again and again, and the failure names its line.
  if (outcomes.some(endedInTimeout)) return undefined;
  const judged = [...definitionsByResult].map(([{shown}, test]) => judgedAs(test, shown));
  const problem = failures.map(result => definitionsByResult.get(result)!);
  const history = historyFor?.(problem[0]!);
  return loadDiagnosis().openSearch(withBulkNoted(judged, outcomes), subject, {
    ...search, problem, history, plainHost, budget,
    host: watchedHost, notesFolder: PASSED_LABS_FOLDER,
  });
}
