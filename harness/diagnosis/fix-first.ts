/**
 * Finds what to fix first for the problem that a report tells: an earlier lab, or a function.
 *
 * Promises: a function is named as the one to fix only if it failed a direct test and no helper is
 * more suspect, if trial edits of it alone fixed the failures, or if it threw and has no rival.
 * Otherwise it is only a suspect.
 * Read next: ranking/inquiry.ts; ranking/tested-code.ts; ranking/ranking.ts.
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
import {isClass, rankTestedCode} from './ranking/tested-code';
import {listPossibleCulprits, testsSameFunction} from './ranking/tested-function';
import {listTestedFunctions} from './trials/avoidance';
import {findRepairs} from './trials/repair-search';
import type {Repair} from './trials/repair-search';
import {suspectValues} from './values/suspect-values';

interface BlamedCode {
  /** A single suspect is the function to fix. */
  readonly suspects: readonly SourceFunction[];
  readonly repairs: readonly Repair[];
  /** True if the first suspect ran a helper that is neither listed nor cleared by a trial edit. */
  readonly hasOtherHelpers: boolean;
}

const PLACES_MAX = 3;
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
  const blamed = await blameTestedCode(inquiry);
  if (blamed === undefined) return undefined;
  const {suspects, repairs, hasOtherHelpers} = blamed;
  const named = await describeSuspects(suspects, repairs, inquiry);
  return hasOtherHelpers ? {...named, remark: OR_A_HELPER} : named;
}

/** A trial edit decides if it can. Otherwise the test's functions share the blame with helpers. */
async function blameTestedCode(inquiry: Inquiry): Promise<BlamedCode | undefined> {
  const culprits = await listPossibleCulprits(inquiry);
  if (culprits.length === 0) return undefined;
  const {candidates, leaders, evidence} = await rankTestedCode(culprits, inquiry);
  const editable = new Set([...leaders.filter(leader => !isClass(leader)), ...candidates]);
  const repairs = await findRepairs([...editable], inquiry, {
    required: listRequiredFailures(culprits, inquiry),
    tested: evidence === undefined ? [] : listTestedFunctions(evidence),
  });
  const repairable = [...new Set(repairs.map(({suspect}) => suspect))];
  if (repairable.length === 1) return {suspects: repairable, repairs, hasOtherHelpers: false};
  const suspects = [...new Set([...repairable, ...leaders])].slice(0, PLACES_MAX);
  const hasOtherHelpers = [...withHelpers(suspects.slice(0, 1))]
    .some(helper => !suspects.includes(helper) && inquiry.hasRun(helper));
  return {suspects, repairs: [], hasOtherHelpers};
}

/** If a test needs several functions, an edit of one may make up for another. It must fix all. */
function listRequiredFailures(
  culprits: readonly SourceFunction[], {problem, otherFailures}: Inquiry,
): readonly Judged[] {
  if (culprits.length > 1 || culprits.some(isClass)) return otherFailures;
  return otherFailures.filter(failure => testsSameFunction(failure, problem[0]!));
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
  const blamed =
    await blameTestedCode(Inquiry.open(added, subject, {...search, problem: [definition]})!);
  if (blamed === undefined) return undefined;
  const command = [
    `npx flotilla test ${labWord(definition.lab)} --id ${definition.name}`,
    ...subjectOptions(subject.named),
  ];
  const named = await describeSuspects(blamed.suspects, [], inquiry);
  return {...named, remark: `It fails a test of step ${step}: ${command.join(' ')}`};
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

async function describeSuspects(
  [first, ...rivals]: readonly SourceFunction[], repairs: readonly Repair[], inquiry: Inquiry,
): Promise<FunctionToFix> {
  const named = await describeFunction(first!, repairs, inquiry);
  if (rivals.length === 0) return named;
  return {...named, isUnsure: true, otherPlaces: rivals.map(functionPlace)};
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
