/**
 * What running one task came to, as far as a grade tells it.
 *
 * Promises: where a run had access to what stands in for earlier labs, nothing its code said is
 * kept. Such a failure has only its seed, its cause, whether the code has loaded, and ids from the
 * kit's table of rules.
 * Read next: lab-found.ts.
 */
import {LOST_MEMBER} from '../../host/loading/added-members';
import {definedFields} from '../../host/json';
import {describeDifference} from '../../host/same-again';
import {MISSING_FILE} from '../../scenario/errors/fault-watch';
import {RULE_TABLE} from '../../scenario/rules/table';
import {cut, escapeControls} from '../../world/text-layout';
import {failedToLoad} from '../../scenario/outcome';
import type {FailureReport, ScenarioResult, Verdict} from '../../scenario/outcome';
import {formOf, ruleOf} from '../../world/broken-rule';
import type {Told} from '../model/found';
import type {Cause, ScenarioGrade} from '../model/grade';
import {withListedNames} from '../model/safety';
import type {Pictured} from '../cards/graded-cards';
import type {Difference} from './confirm';
import {safeFeedback} from './failure-feedback';
import type {Task} from './tasks';

/** Characters of a reason. It may quote what code threw, which may be anything. */
const REASON_MOST = 1_000;
const LACKS_MEMBER = 'This test needs a method or field that you added to a class of an earlier ' +
  'lab. The correct version of that lab cannot keep it, so ask the staff to check these points.';

/** What a run may tell, and what the grader itself saw in it. */
export interface Seen {
  readonly mayTell: boolean;
  readonly picture: Pictured | null;
  /** In any of its seeds; none if absent. */
  readonly broke?: readonly string[];
}

export interface Finding {
  readonly task: Task;
  readonly verdict: Verdict;
  readonly seedsRun: number;
  readonly seedsPassed: number;
  readonly told: Told;
  /** True where a limit of time or memory had a part in it. */
  readonly isByLimit?: true;
  /** Present while the failure's report is unfinished (put-off-failures.ts). */
  readonly putOff?: PutOffWork;
}

export interface PutOffWork {
  /** The report shows this seed. */
  readonly seed: number;
  /** False if the report would not name the faults that the failure needs in any case. */
  readonly needsSearch: boolean;
}

export function findingOf(
  task: Task, result: ScenarioResult, {mayTell, picture, broke = []}: Seen,
): Finding {
  const {verdict, seedsRun, seedsPassed} = result;
  const names = mayTell ? broke : withListedNames(broke);
  const told = {
    ...toldBy(result, mayTell), ...names.length === 0 ? {} : {broke: names}, ...picture,
  };
  return {task, verdict, seedsRun, seedsPassed, told};
}

/**
 * A pass that was not the same in processes apart.
 *
 * @param differences by seed; at least one.
 */
export function unconfirmed(
  finding: Finding, differences: ReadonlyMap<number, Difference>, mayTell: boolean,
): Finding {
  const [[seedFailed, difference]] = [...differences] as [[number, Difference]];
  const reason = mayTell ? explain(difference)
    : 'the servers behaved differently in processes of their own';
  return {
    ...finding, verdict: 'failed',
    seedsPassed: Math.max(0, finding.seedsPassed - differences.size),
    told: {cause: 'unconfirmed', reason: oneLine(reason), seedFailed},
  };
}

/** Stands for a test that was not run on the student's own earlier labs, because these loop. */
export function postponedFinding(task: Task, loop: string): Finding {
  const reason = oneLine(`an earlier lab has an endless loop in ${loop}, so this test was not ` +
    'run on it');
  return {
    task, verdict: 'failed', seedsRun: 1, seedsPassed: 0, told: {cause: 'fault', reason},
    isByLimit: true,
  };
}

/**
 * Stands for the run on stand-ins of a test whose part has none of its files.
 * Such a test fails on its first seed, as it did on the student's own files.
 */
export function lackingFinding(own: Finding): Finding {
  const {seedFailed} = own.told;
  const told: Told = {
    ...definedFields({seedFailed}), cause: 'fault', isOfLoading: true, rule: MISSING_FILE,
    reason: failsWithStandIns(own.task.definition.section),
  };
  return {task: own.task, verdict: 'failed', seedsRun: 1, seedsPassed: 0, told};
}

function failsWithStandIns(section: string): string {
  return `failed, also with stand-ins for earlier labs (${section})`;
}

function toldBy({section, shown, ...result}: ScenarioResult, mayTell: boolean): Told {
  if (shown.notWritten !== undefined) {
    // The name of the function is the code's word, too.
    if (!mayTell) return {reason: `not written yet (${section})`};
    const {functionName, file, line} = shown.notWritten;
    const place = file === null ? '' : ` (${file}${line === null ? '' : `:${line}`})`;
    return {reason: oneLine(`not written yet: ${functionName}()${place}`)};
  }
  const {failure} = shown;
  if (failure === undefined) return {};
  const cause = causeOf(failure);
  const seed = result.seedsRun > 1 || shown.seed !== 1 ? {seedFailed: shown.seed} : {};
  const loading = failedToLoad(shown) && {isOfLoading: true as const};
  if (!mayTell) {
    const {rule = '', claim, facts} = failure.parts;
    if (JSON.stringify([claim, facts]).includes(LOST_MEMBER)) {
      return {...seed, cause, lacksMember: true, reason: LACKS_MEMBER};
    }
    return {
      ...seed, cause, ...loading, ...RULE_TABLE.has(rule) && {rule},
      reason: failsWithStandIns(section),
    };
  }
  return {
    ...seed, cause, ...brokenBy(failure, result.name), reason: oneLine(failure.parts.claim),
    token: failure.token, ...loading, ...definedFields({isLucky: failure.parts.isLucky}),
    text: safeFeedback.text({section, shown, ...result}),
    ...definedFields({card: safeFeedback.card({section, shown, ...result})}),
  };
}

/** Rows of a table say the same only if they are the same row. */
function brokenBy({parts}: FailureReport, scenario: string): Pick<ScenarioGrade, 'rule' | 'form'> {
  const form = [formOf(parts), parts.isOfRow === true ? scenario : ''].join(' ').trim();
  return {rule: ruleOf(parts), ...form === '' ? {} : {form: oneLine(form)}};
}

/** Nothing in it speaks to a terminal, a browser or a build service. */
function oneLine(text: string): string {
  return cut(escapeControls(text), REASON_MOST);
}

function causeOf({parts}: FailureReport): Cause {
  if (parts.kind === 'kit') return 'grader';
  return parts.cause ?? 'rule';
}

function explain(difference: Difference): string {
  const {box, inputNumber, input, death} = difference;
  const [first, second] = describeDifference(difference);
  const effects = death === undefined && difference.effects !== undefined
    ? ` First: ${first}. Then: ${second}.` : '';
  const what = inputNumber === 1 ? 'its boot'
    : `input ${inputNumber} (${input.kind} at t=${Math.round(input.nowMs)}ms)`;
  const did = death === undefined
    ? `${box} answered ${what} differently` : `${box} did not answer ${what}: ${death.message}`;
  return `Run alone, in a process of its own, with the same inputs, ${did} — a server has only ` +
    `its messages, its disk and its clock, and the same inputs give the same answers.${effects}`;
}
