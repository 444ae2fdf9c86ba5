/**
 * Finds what to fix first for the problem that a report tells: an earlier lab, or a function.
 *
 * Promises: a function is named as the one to fix only if trial edits of it alone cured the failed
 * short tests, or if the failure used no other code of the student's. Otherwise the answer is a
 * list of suspects, which says so if its order is a guess.
 * Read next: ranking/inquiry.ts; ranking/ranking.ts; trials/repair-search.ts.
 */
import type {AnyNode} from 'acorn';
import {readUnit} from '../progress/read-unit';
import {findStepNumber} from '../progress/units';
import {fullTitleOf} from '../report/scenario-list';
import {runUnselectedDirectTests} from '../progress/unselected-direct-tests';
import {judgedAs} from '../../scenario/diagnosis';
import type {
  EarlierLab, FixFirstSearch, FunctionToFix, Judged, OpenSearch,
} from '../../scenario/diagnosis';
import type {Subject} from '../../scenario/subject';
import {subjectOptions} from '../../scenario/token';
import {labWord} from '../../scenario/stories/lab-words';
import {writeTestCommand} from '../../system/test-command';
import {isEmptyConstructor, usesInitialValue} from './code/initial-values';
import {onlyComputes} from './code/pure-functions';
import {blameIn, listSuspects} from './ranking/clues';
import {withLoopFirst} from './ranking/counted-loops';
import {earlierLabThatFails} from './ranking/earlier-labs';
import {holderOf, ranIn, withHelpers} from './ranking/evidence';
import type {Evidence} from './ranking/evidence';
import {isFlood, withSendersFirst} from './ranking/floods';
import type {SourceFunction} from './ranking/functions';
import {Inquiry} from './ranking/inquiry';
import {leadsAlone, rankSuspects} from './ranking/ranking';
import type {Ranking} from './ranking/ranking';
import {shortenList} from './ranking/short-list';
import {
  findOnlyTested, fullNameOf, isTestOf, startFromTest,
} from './ranking/function-under-test';
import {listTestedFunctions} from './trials/avoidance';
import {listAccusedSkipped, mayBeDetour} from './trials/bypasses';
import {findRepairs} from './trials/repair-search';
import type {Repair} from './trials/repair-search';
import {suspectValues} from './values/suspect-values';

const ALONE = 'The test ran no other function of yours.';
const ALONE_WITH_VALUES = `${ALONE} Check the initial values that it uses too.`;
const ALONE_IN_LAB = 'The test ran no other function of this lab, but it did run earlier code.';
const STOPPED_HERE = 'Your code stopped in here. The cause may also be in other code that ran.';
const ONLY_A_GUESS = 'This is a guess. The mistake may also be in other code that the test ran.';

/** A function to fix, before its values in the reported failure are recorded. */
interface NamedFunction extends FunctionToFix {
  readonly suspect: SourceFunction;
  readonly edit?: Repair['edit'];
}

interface RankedEvidence {
  readonly evidence: Evidence;
  /** This evidence leaves out empty constructors. */
  readonly withCode: Evidence;
  readonly ranking: Ranking;
}

export async function openSearch(
  judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
): Promise<OpenSearch | undefined> {
  const inquiry = Inquiry.open(judged, subject, search);
  if (inquiry === undefined) return undefined;
  const passed = judged.filter(({verdict}) => verdict === 'passed');
  const earlierLab = await findEarlierLab(inquiry, passed);
  return {earlierLab, findFunction: () => conclude(inquiry)};
}

async function findEarlierLab(
  inquiry: Inquiry, passed: readonly Judged[],
): Promise<EarlierLab | undefined> {
  const {subject, search} = inquiry;
  const {host, plainHost = host, budget, notesFolder} = search;
  return earlierLabThatFails(inquiry.lab, {
    subject, host: plainHost, budget, notesFolder, files: await inquiry.filesThatRan(),
    ...await inquiry.describeFailure(),
    passed: new Set(passed.map(({definition}) => definition)),
    skipsLongLife: inquiry.problem.some(({hasLongLife}) => hasLongLife !== true),
    hasEarlierCause: async failure => {
      const problem = [failure.definition];
      const ofFailure = Inquiry.open([failure], subject, {...search, problem});
      return ofFailure !== undefined && await findEarlierLab(ofFailure, passed) !== undefined;
    },
  });
}

export async function functionToFix(
  judged: readonly Judged[], subject: Subject, search: FixFirstSearch,
): Promise<FunctionToFix | undefined> {
  const inquiry = Inquiry.open(judged, subject, search);
  return inquiry && conclude(inquiry);
}

async function conclude(inquiry: Inquiry): Promise<FunctionToFix | undefined> {
  const named = await nameByUnselectedTest(inquiry) ?? await nameFunction(inquiry);
  if (named === undefined) return undefined;
  const {suspect, edit, ...described} = named;
  return {...described, values: await suspectValues(suspect, edit, inquiry)};
}

async function nameFunction(inquiry: Inquiry): Promise<NamedFunction | undefined> {
  const ranked = await rank(inquiry);
  if (ranked === undefined) return undefined;
  const {evidence, withCode, ranking} = ranked;
  const {suspects, hasThrown} = ranking;
  // An edit elsewhere may keep a test away from a fault that was seen, and leave it in the code.
  const editable = listEditable(hasThrown ? suspects.slice(0, 1) : suspects, inquiry, evidence);
  const repairs = await findRepairs(editable, inquiry, {
    listRequired: suspect => listRequiredFailures(suspect, inquiry, evidence),
    tested: listTestedFunctions(evidence),
    skippable: listSuspects(withCode),
  });
  const full = repairs.filter(({curesAll}) => curesAll);
  const best = full.length > 0 ? full : repairs;
  const listed = listInOrder([...full, ...repairs], ranked, inquiry);
  const isOfFirst = ({suspect}: Repair): boolean => suspect === listed[0];
  if (full.length > 0 && full.every(repair => isOfFirst(repair) && !mayBeDetour(repair))) {
    return describeFunction(listed[0]!, full);
  }
  const ran = evidence.functions.filter(known => inquiry.hasRun(known));
  if (ran.length === 1 && withCode.functions.includes(ran[0]!)) {
    return describeAlone(ran[0]!, best, inquiry);
  }

  const [first, ...rivals] =
    inquiry.search.isGraded === true ? shortenList(listed, ranking, inquiry) : listed;
  if (first === undefined) return undefined;
  const showsLine = best.every(repair =>
    isOfFirst(repair) && !repair.switchesOff && repair.bypassedHelpers.length === 0);
  const named = {...describeFunction(first, showsLine ? best : []), isUnsure: true};
  if (rivals.length > 0) {
    // In a list, the remark must say whose line it is.
    const remark = named.line === undefined ? {}
      : {remark: lookNear(`line ${named.line}, in ${first.name}`)};
    const isOrderOpen = !(showsLine && best.length > 0) && !leadsAlone(first, ranking);
    return {...named, ...remark, otherPlaces: rivals.map(functionPlace), isOrderOpen};
  }
  const ofLab = ran.filter(known => inquiry.isOfLab(known));
  const isAloneInLab = ofLab.length === 1 && ofLab[0] === first;
  const {stack = []} = evidence.failing[0]!.parts;
  const isOnStack = stack.some(frame => holderOf(frame, evidence.functions) === first);
  const doubt = isOnStack && inquiry.search.isGraded !== true ? STOPPED_HERE : ONLY_A_GUESS;
  return {remark: isAloneInLab ? ALONE_IN_LAB : doubt, ...named};
}

/** The grader tries no edits, so it always needs the whole ranking. */
async function rank(inquiry: Inquiry): Promise<RankedEvidence | undefined> {
  const ofTold = inquiry.search.watchdog && await inquiry.gatherTold();
  const tested = ofTold && findOnlyTested(ofTold);
  const evidence = ofTold && tested ? await inquiry.withDirectFailures(ofTold)
    : await inquiry.gatherEvidence();
  if (evidence === undefined) return undefined;
  const functions = evidence.functions.filter(known => !isEmptySetUp(known, inquiry));
  const withCode = {...evidence, functions};
  const ranking = tested === undefined ? rankSuspects(withCode) : startFromTest(tested, withCode);
  return {evidence, withCode, ranking: withLoopFirst(ranking, withCode, inquiry)};
}

/** Lists the suspects for the report. An edit that switches a function off is no evidence. */
function listInOrder(
  repairs: readonly Repair[], {withCode: evidence, ranking}: RankedEvidence, inquiry: Inquiry,
): readonly SourceFunction[] {
  const {suspects, leaders} = ranking;
  const telling = repairs.filter(({switchesOff}) => !switchesOff);
  const skipped = repairs.flatMap(repair => repair.skipped);
  const uncleared = listUncleared(leaders, inquiry, evidence);
  const listed = [...new Set([
    ...repairs.flatMap(repair => listAccusedSkipped(repair, evidence)),
    ...telling.map(({suspect}) => suspect),
    ...telling.flatMap(({bypassedHelpers}) => bypassedHelpers),
    ...leaders.filter(leader => !skipped.includes(leader)).slice(0, 1),
    ...repairs.map(({suspect}) => suspect),
    ...skipped,
    ...repairs.flatMap(({bypassedHelpers}) => bypassedHelpers),
    ...leaders,
    ...suspects.filter(suspect => uncleared.includes(suspect)),
    ...uncleared,
  ])];
  if (!isFlood(evidence.failing[0]!.parts)) return listed;
  return withSendersFirst(listed, suspects, known => isPure(known, inquiry));
}

function isPure(known: SourceFunction, inquiry: Inquiry): boolean {
  return [...withHelpers([known])].every(helper => {
    const syntax = inquiry.parsed(helper.file).functionAt(helper);
    return syntax !== undefined && onlyComputes(syntax);
  });
}

function isEmptySetUp(known: SourceFunction, inquiry: Inquiry): boolean {
  if (known.name !== 'constructor') return false;
  const file = inquiry.parsed(known.file);
  const syntax = file.functionAt(known);
  return syntax !== undefined && isEmptyConstructor(syntax, file);
}

/** Initial values are the student's code too, so a function that uses one is only a suspect. */
function describeAlone(
  only: SourceFunction, repairs: readonly Repair[], inquiry: Inquiry,
): NamedFunction {
  const named = describeFunction(only, repairs);
  const file = inquiry.parsed(only.file);
  const syntax = file.functionAt(only);
  if (syntax !== undefined && !usesInitialValue(syntax, file)) return {remark: ALONE, ...named};
  return {remark: ALONE_WITH_VALUES, ...named, isUnsure: true};
}

/** An edit of a function that is not on an endless loop's stack may only slow that loop down. */
function listEditable(
  suspects: readonly SourceFunction[], {problem}: Inquiry, {failing, functions}: Evidence,
): readonly SourceFunction[] {
  const {stack} = failing[0]!.parts;
  if (!problem[0]!.isEndless || stack === undefined) return suspects;
  const onStack = stack.map(frame => holderOf(frame, functions));
  return suspects.filter(suspect => onStack.includes(suspect));
}

/**
 * An edit that leaves other failures may only hide this one, so it must fix all. After a direct
 * test of one function, an edit that fixes that function's direct tests at least makes a suspect.
 */
function listRequiredFailures(
  suspect: SourceFunction, inquiry: Inquiry, evidence: Evidence,
): readonly Judged[] {
  const {problem, otherFailures} = inquiry;
  const [label, ...otherLabels] = problem[0]!.directFailure?.functions ?? [];
  const isUnderTest = withHelpers(findTested(inquiry, evidence)).has(suspect);
  if (otherLabels.length > 0 || !isUnderTest) return otherFailures;
  return otherFailures.filter(({directFailure}) => directFailure?.functions?.[0] === label);
}

/** Finds the function that a failed direct test is about. Two classes may each have one. */
function findTested(inquiry: Inquiry, {functions}: Evidence): readonly SourceFunction[] {
  return functions.filter(known => isTestOf(known, inquiry.problem[0]!) && inquiry.hasRun(known));
}

/**
 * Coverage cannot see missing code, so a low score does not clear the code of the student's step.
 * Without a history, the code that a direct test is about stands for that step.
 * The rest of a suspected class is cleared only by a direct test together with a history.
 */
function listUncleared(
  leaders: readonly SourceFunction[], inquiry: Inquiry, evidence: Evidence,
): readonly SourceFunction[] {
  const {problem, otherFailures} = inquiry;
  const {functions, history, failing, otherFailing} = evidence;
  const {failure: told, responsible} = blameIn(failing[0]!, evidence);
  const isDirect = told.parts.isDirect === true;
  const underTest = withHelpers(isDirect ? [...responsible] : []);
  const showsStep = isDirect && history !== undefined;
  const sharingState = withHelpers(showsStep ? [] : listSharingState(leaders, inquiry, evidence));
  const isOfStep = (known: SourceFunction): boolean =>
    history?.isOfStep(known) ?? underTest.has(known);
  const stepOf = ({definition}: Judged): number =>
    findStepNumber(readUnit(inquiry.lab), fullTitleOf(definition));
  return functions.filter(known => {
    const failedTests = [...problem, ...otherFailures].filter(test => isTestOf(known, test));
    if (inquiry.hasRun(known)) {
      return isOfStep(known) || sharingState.has(known) || failedTests.length > 0;
    }
    return failedTests.some(test => isOfStep(known) || stepOf(test) === stepOf(problem[0]!)) &&
      [...failing, ...otherFailing].some(({ran}) => ranIn(known, ran));
  });
}

/**
 * A method may fail on state that another method or a caller has left in its object. So it brings
 * its class and the functions that the failure names. The leaders pick the class if they can.
 */
function listSharingState(
  leaders: readonly SourceFunction[], inquiry: Inquiry, evidence: Evidence,
): readonly SourceFunction[] {
  const {named} = blameIn(evidence.failing[0]!, evidence);
  const ran = evidence.functions.filter(one => inquiry.isOfLab(one) && inquiry.hasRun(one));
  const classesOf = (some: readonly SourceFunction[]): readonly AnyNode[] => some
    .filter(known => ran.includes(known))
    .flatMap(known => inquiry.parsed(known.file).classOf(known) ?? []);
  const classes = [leaders, named].map(classesOf).find(found => found.length > 0);
  if (classes === undefined) return [];
  return ran.filter(known =>
    named.includes(known) || classesOf([known]).some(own => classes.includes(own)));
}

/** The report does not show this test, so the remark has its command. */
async function nameByUnselectedTest(inquiry: Inquiry): Promise<NamedFunction | undefined> {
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
  // The history is about the selected test's step.
  const ofDirectTest = {...search, problem: [definition], history: undefined};
  const named = await nameFunction(Inquiry.open(added, subject, ofDirectTest)!);
  if (named === undefined) return undefined;
  const options = [`--id ${definition.name}`, ...subjectOptions(subject.named)];
  const command = writeTestCommand({words: [labWord(definition.lab)], options});
  const {line: _line, repaired: _repaired, edit: _edit, ...places} = named;
  return {...places, remark: `A test of step ${step} fails too: ${command}`};
}

function describeFunction(suspect: SourceFunction, repairs: readonly Repair[]): NamedFunction {
  const repair = repairs.length === 1 ? repairs[0] : undefined;
  const named = {
    kind: 'function', suspect, place: functionPlace(suspect), fullName: fullNameOf(suspect),
  } as const;
  if (repair === undefined) return named;
  const {edit, repaired} = repair;
  return {
    ...named, edit, line: edit.line, repaired: repaired.map(({definition}) => definition),
    remark: lookNear(`line ${edit.line}`),
  };
}

function lookNear(place: string): string {
  return `Look near ${place}. A small change there fixed this problem in a trial run.`;
}

export function functionPlace({name, file, line}: SourceFunction): string {
  return `${name} (${file}:${line})`;
}
