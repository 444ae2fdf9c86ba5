/**
 * Looks for small edits of the suspects that make the failed tests pass, and break no other test.
 *
 * A helper and its caller fail the same tests, so coverage cannot tell them apart. An edit can.
 * Promises: only the place is reported, never the edit. No file is changed.
 * Read next: function-edits.ts, which lists the edits; trial-tests.ts.
 */
import {callsInNode} from '../../../host/loading/function-facts';
import {mayBeShort} from '../../../scenario/reruns/bounded-runs';
import type {Judged} from '../../../scenario/diagnosis';
import {RerunBudget} from '../../../scenario/reruns/rerun-budget';
import type {ParsedFile} from '../code/parsed-file';
import {withHelpers} from '../ranking/evidence';
import type {SourceFunction} from '../ranking/functions';
import type {Inquiry} from '../ranking/inquiry';
import {AvoidanceCheck} from './avoidance';
import {listEdits} from './function-edits';
import type {Edit} from './function-edits';
import {Probes} from './probes';
import {TrialRuns} from './trial-runs';
import {TrialTests} from './trial-tests';

interface Candidate {
  readonly suspect: SourceFunction;
  readonly edit: Edit;
}

export interface Repair extends Candidate {
  /** The failures of other problems that pass with this edit too. */
  readonly repaired: readonly Judged[];
  /** True if every short test that had failed is seen to pass with this edit. */
  readonly curesAll: boolean;
  /** The helpers of the edited function that do less in the failed test with this edit. */
  readonly bypassedHelpers: readonly SourceFunction[];
  /** The suspects that ran in the failed test, and that this edit keeps from running there. */
  readonly skipped: readonly SourceFunction[];
  /** True if one of them runs in no other test either. */
  readonly switchesOff: boolean;
}

interface Demands {
  /** Lists the failures of other problems that an edit of a function must fix too. */
  readonly listRequired: (suspect: SourceFunction) => readonly Judged[];
  /** The functions that must still run after an edit. */
  readonly tested: readonly SourceFunction[];
  /** The functions that may have the mistake, so that an edit could go round it. */
  readonly skippable: readonly SourceFunction[];
}

/** Compiling an edit and running it cold costs about as much as this many events. */
const EVENTS_PER_EDIT = 100;
const EVENTS_MAX = 80_000;
const SUSPECTS_TRIED = 6;
/** A second place with a repair shows that one of the two only makes up for the other. */
const REPAIRS_MAX = 2;

/** The search ends at the second function that has a repair which cures all. */
export async function findRepairs(
  suspects: readonly SourceFunction[], inquiry: Inquiry, demands: Demands,
): Promise<readonly Repair[]> {
  const {listRequired, tested, skippable} = demands;
  const {watchdog, budget: whole = new RerunBudget()} = inquiry.search;
  if (watchdog === undefined) return [];
  const budget = whole.share(EVENTS_MAX);
  const runs = new TrialRuns(inquiry.subject, watchdog, budget);
  const tests = new TrialTests(inquiry.problem, runs);
  const others = inquiry.otherFailures.filter(mayBeShort);
  const watched = [...new Set([...tested, ...skippable])];
  const avoidance = new AvoidanceCheck(watched, inquiry.subject, watchdog, budget);
  const repairs: Repair[] = [];
  try {
    for await (const {suspect, edit} of listCandidates(suspects, inquiry, tests)) {
      const full = repairs.filter(({curesAll}) => curesAll);
      const repairable = new Set(full.map(known => known.suspect));
      if (!budget.allows() || runs.hasWaited || repairable.size === REPAIRS_MAX) break;
      if (!addsLine({suspect, edit}, full)) continue;
      budget.charge(EVENTS_PER_EDIT);
      const file = inquiry.parsed(suspect.file);
      if (!await tests.removesProblem(file.edited(edit))) continue;
      const edited = file.editedWithMap(edit);
      const lost = await avoidance.findLostWork(tests.shortestFailure!, edited, suspect.file);
      if (lost.idle.some(known => tested.includes(known))) continue;
      const effect = await tryOnOthers(others, listRequired(suspect), tests);
      if (effect === undefined) continue;
      if (!effect.curesAll && !addsLine({suspect, edit}, repairs)) continue;
      // Most searches never get this far, and so need no further tests.
      await inquiry.addUnselected();
      const sample = tests.sampleOf(inquiry.passed);
      if (!await tests.breaksNothing(sample)) continue;
      const replaced = listReplaced(lost.idle, {suspect, edit}, inquiry);
      // Reading another getter changes only a value, unless the old getter is then left unused.
      const exempt = withHelpers(await avoidance.switchesOff(replaced, sample) ? [] : replaced);
      const skipped = lost.idle.filter(known => !exempt.has(known));
      const switchesOff = await avoidance.switchesOff(skipped, sample);
      // A true fix also changes the state, and so the way that a later call of a helper takes.
      const shortened = isInCall(edit, suspect, file) ? lost.shortened : lost.alwaysShortened;
      const bypassedHelpers = keepHelpersOf(suspect, [...skipped, ...shortened]);
      repairs.push({suspect, edit, ...effect, bypassedHelpers, skipped, switchesOff});
    }
    return repairs;
  } finally {
    await runs.close();
    await avoidance.close();
  }
}

/** Whether an edit changes what a function passes to one of its helpers. */
function isInCall({at}: Edit, {callees}: SourceFunction, file: ParsedFile): boolean {
  return file.nodes.some(node => node.type === 'CallExpression' &&
    node.callee.end <= at && at < node.end &&
    callees.some(({name}) => callsInNode(node).includes(name)));
}

/** Calls are matched by name, so a function may seem to be its own helper. */
function keepHelpersOf(
  caller: SourceFunction, functions: readonly SourceFunction[],
): readonly SourceFunction[] {
  const helpers = withHelpers([caller]);
  return functions.filter(known => helpers.has(known) && known.name !== caller.name);
}

/** Lists the getters whose name an edit replaces. */
function listReplaced(
  idle: readonly SourceFunction[], {suspect, edit}: Candidate, inquiry: Inquiry,
): readonly SourceFunction[] {
  const oldText = inquiry.parsed(suspect.file).source({start: edit.at, end: edit.until ?? edit.at});
  return idle.filter(({name}) => name === oldText);
}

/** Whether an edit is in a new line of a function that has too few repairs to end its search. */
function addsLine({suspect, edit}: Candidate, repairs: readonly Repair[]): boolean {
  const lines = repairs.filter(known => known.suspect === suspect).map(known => known.edit.line);
  return lines.length < REPAIRS_MAX && !lines.includes(edit.line);
}

/** Tries the loaded edit on other failures. Undefined if a required one still fails. */
export async function tryOnOthers(
  failures: readonly Judged[], required: readonly Judged[],
  tests: Pick<TrialTests, 'verdictOfOther'>,
): Promise<Pick<Repair, 'repaired' | 'curesAll'> | undefined> {
  const repaired: Judged[] = [];
  for (const failure of failures) {
    const verdict = await tests.verdictOfOther(failure);
    if (verdict === 'passed') repaired.push(failure);
    // An unclear trial proves nothing, either for the edit or against it.
    else if (verdict !== 'unclear' && required.includes(failure)) return undefined;
  }
  return {repaired, curesAll: repaired.length === failures.length};
}

/** Operators come first, because they are few. */
async function* listCandidates(
  suspects: readonly SourceFunction[], inquiry: Inquiry, tests: TrialTests,
): AsyncGenerator<Candidate> {
  const names: Candidate[] = [];
  // Only the edited file has a trial's low limit, so a loop in another one would take long.
  const hasLoop = inquiry.problem.some(({isEndless}) => isEndless);
  for (const suspect of suspects.slice(0, SUSPECTS_TRIED)) {
    if (hasLoop && suspect.file !== suspects[0]!.file) continue;
    const file = inquiry.parsed(suspect.file);
    const syntax = file.functionAt(suspect);
    if (syntax === undefined) continue;
    const probes = new Probes(file, [syntax]);
    await tests.runFailuresWith(probes);
    if (probes.failures === 0) break;
    for (const edit of listEdits(syntax, file, probes)) {
      if (edit.kind === 'operator') yield {suspect, edit};
      else names.push({suspect, edit});
    }
  }
  yield* names;
}
