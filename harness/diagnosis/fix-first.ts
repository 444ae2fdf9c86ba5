/**
 * Finds what to fix first for the problem that a report tells: an earlier lab, or a function.
 *
 * Promises: a function is named as the one to fix only if it failed a direct test, if a trial edit
 * of it fixed all failures, or if it threw and has no rival. Otherwise it is only a suspect.
 * Read next: ranking/inquiry.ts; ranking/tested-function.ts; ranking/ranking.ts.
 */
import {path} from '../host/surroundings';
import {runUnselectedDirectTests} from '../runner/unselected-direct-tests';
import {judgedAs} from '../scenario/diagnosis';
import type {FixFirst, FixFirstSearch, FunctionToFix, Judged} from '../scenario/diagnosis';
import type {Subject} from '../scenario/subject';
import {subjectOptions} from '../scenario/token';
import {labWord} from '../stories/lab-words';
import {earlierLabThatFails} from './ranking/earlier-labs';
import {withHelpers} from './ranking/evidence';
import type {SourceFunction} from './ranking/functions';
import {Inquiry} from './ranking/inquiry';
import {rankSuspects} from './ranking/ranking';
import {
  findTestedFunction, listPossibleCulprits, testsSameFunction,
} from './ranking/tested-function';
import {listTestedFunctions} from './trials/avoidance';
import {findRepairs} from './trials/repair-search';
import type {Repair} from './trials/repair-search';
import {suspectValues} from './values/suspect-values';

const PLACES_MAX = 3;
const CLASS_NAME = /^[A-Z]/;
const ONLY_A_GUESS = 'This is a guess. The mistake may also be in a function that ran before it.';
const OR_A_HELPER = 'The mistake may also be in a function that it calls.';

export async function findFixFirst(
  judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
): Promise<FixFirst | undefined> {
  const {host, plainHost = host, budget, notesFolder} = search;
  const inquiry = Inquiry.open(judged, subject, search);
  if (inquiry === undefined) return undefined;
  const passed = judged.filter(({verdict}) => verdict === 'passed');
  const earlier = await earlierLabThatFails(inquiry.lab, {
    subject, host: plainHost, budget, notesFolder, files: await inquiry.filesThatRan(),
    ...await inquiry.describeFailure(),
    passed: new Set(passed.map(({definition}) => definition)),
    skipsLongLife: inquiry.problem.some(({hasLongLife}) => hasLongLife !== true),
  });
  return earlier === undefined ? conclude(inquiry) : {kind: 'earlier lab', ...earlier};
}

export async function functionToFix(
  judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
): Promise<FunctionToFix | undefined> {
  const inquiry = Inquiry.open(judged, subject, search);
  return inquiry && conclude(inquiry);
}

async function conclude(inquiry: Inquiry): Promise<FunctionToFix | undefined> {
  const unselected = await nameByUnselectedTest(inquiry);
  if (unselected !== undefined) return unselected;
  if (inquiry.problem[0]!.directFailure === undefined) return nameSuspects(inquiry);
  // A loop may be stopped in a function that it only calls, so the stack is not evidence enough.
  const looping = inquiry.problem[0]!.isEndless === true ? await nameSuspects(inquiry) : undefined;
  if (looping !== undefined) return looping;
  const culprits = await listPossibleCulprits(inquiry);
  return culprits.length > 1 ? nameOneOfSeveral(culprits, inquiry) : nameTestedFunction(inquiry);
}

/** The direct test needs several functions, so only a trial edit can tell which one is wrong. */
async function nameOneOfSeveral(
  culprits: readonly SourceFunction[], inquiry: Inquiry,
): Promise<FunctionToFix> {
  const editable = [...withHelpers(culprits)]
    .filter(({file}) => culprits.some(culprit => culprit.file === file));
  const repairs = await findRepairs(editable, inquiry, {required: inquiry.otherFailures});
  const repairable = [...new Set(repairs.map(({suspect}) => suspect))];
  if (repairable.length === 1) return describeFunction(repairable[0]!, repairs, inquiry);
  const named = await describeFunction(culprits[0]!, [], inquiry);
  const otherPlaces = culprits.slice(1, PLACES_MAX).map(functionPlace);
  const hasHelpers = [...withHelpers(culprits.slice(0, 1))]
    .some(helper => !culprits.includes(helper) && inquiry.hasRun(helper));
  return {...named, isUnsure: true, otherPlaces, ...hasHelpers && {remark: OR_A_HELPER}};
}

async function nameTestedFunction(inquiry: Inquiry): Promise<FunctionToFix | undefined> {
  const tested = await findTestedFunction(inquiry);
  if (tested === undefined) return undefined;
  // A test of a whole class does not say which method is wrong, but a trial edit may.
  const suspected = CLASS_NAME.test(tested.name) ? await nameSuspects(inquiry) : undefined;
  if (suspected !== undefined && suspected.isUnsure !== true) return suspected;
  const editable = [...withHelpers([tested])];
  const required = inquiry.otherFailures
    .filter(failure => testsSameFunction(failure, inquiry.problem[0]!));
  const repairs = await findRepairs(editable, inquiry, {required});
  if (repairs.length === 1) return describeFunction(repairs[0]!.suspect, repairs, inquiry);
  const named = await describeFunction(tested, [], inquiry);
  const hasHelpers = editable.some(helper => helper !== tested && inquiry.hasRun(helper));
  return hasHelpers ? {...named, remark: OR_A_HELPER} : named;
}

/** The report does not show this test, so the remark has its command. */
async function nameByUnselectedTest(inquiry: Inquiry): Promise<FunctionToFix | undefined> {
  const {subject, search, problem, otherFailures, passed} = inquiry;
  if (search.isSelection !== true) return undefined;
  const selected = [...problem, ...otherFailures, ...passed];
  const results = await runUnselectedDirectTests(problem[0]!.definition,
    selected.map(({definition}) => definition), {subject, host: search.plainHost ?? search.host});
  const added = results.map(({definition, result}) => judgedAs(definition, result.shown));
  const failed = results.find(({result}) => result.shown.failure?.parts.isDirect === true);
  if (failed === undefined) {
    passed.push(...added.filter(({verdict}) => verdict === 'passed'));
    return undefined;
  }
  const {definition, step} = failed;
  // The report already shows a direct test of that step.
  if (definition.group === problem[0]!.definition.group) return undefined;
  const [tested, ...rivals] =
    await listPossibleCulprits(Inquiry.open(added, subject, {...search, problem: [definition]})!);
  if (tested === undefined) return undefined;
  const command = [
    `npx flotilla test ${labWord(definition.lab)} --id ${definition.name}`,
    ...subjectOptions(subject.named),
  ];
  const named = await describeFunction(tested, [], inquiry);
  const remark = `It fails a test of step ${step}: ${command.join(' ')}`;
  if (rivals.length === 0) return {...named, remark};
  return {...named, remark, isUnsure: true, otherPlaces: rivals.map(functionPlace)};
}

async function nameSuspects(inquiry: Inquiry): Promise<FunctionToFix | undefined> {
  const evidence = await inquiry.gatherEvidence();
  if (evidence === undefined) return undefined;
  const {suspects, leaders, hasThrown} = rankSuspects(evidence);
  // An edit that leaves other failures may only hide this one.
  const repairs = await findRepairs(suspects, inquiry,
    {required: inquiry.otherFailures, tested: listTestedFunctions(evidence)});
  const repairable = new Set(repairs.map(({suspect}) => suspect));
  const [first, ...others] = new Set([...repairable, ...leaders]);
  if (first === undefined) return undefined;
  const isUnsure = !hasThrown && repairable.size !== 1;
  const rivals = isUnsure ? others : leaders.slice(0, 1).filter(leader => leader !== first);
  const otherPlaces = rivals.slice(0, PLACES_MAX - 1).map(functionPlace);
  const named = await describeFunction(first, repairs, inquiry);
  if (otherPlaces.length > 0) return {...named, isUnsure, otherPlaces};
  return isUnsure ? {...named, isUnsure, remark: ONLY_A_GUESS} : named;
}

async function describeFunction(
  blamed: SourceFunction, repairs: readonly Repair[], inquiry: Inquiry,
): Promise<FunctionToFix> {
  const repair = repairs.length === 1 ? repairs[0] : undefined;
  const named = {
    kind: 'function', place: functionPlace(blamed),
    fullName: `${path.basename(blamed.file, '.ts')}.${blamed.name}`,
    values: await suspectValues(blamed, repair?.edit, inquiry),
  } as const;
  if (repair === undefined) return named;
  const {edit: {line}, repaired} = repair;
  return {
    ...named, line, repaired: repaired.map(({definition}) => definition),
    remark: `Look near line ${line}. A small change there fixed this problem in a trial run.`,
  };
}

export function functionPlace({name, file, line}: SourceFunction): string {
  return `${name} (${file}:${line})`;
}
