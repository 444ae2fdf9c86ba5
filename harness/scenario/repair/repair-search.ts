/**
 * Looks for one small edit of the student's code that makes the failed tests pass.
 *
 * A helper and its caller fail the same tests, so coverage cannot tell them apart. An edit that
 * repairs those tests and breaks no other can.
 * Promises: only the place is reported, never the edit. No file is changed.
 * Read next: host/edits/function-edits.ts and host/edits/missing-statements.ts, which list the
 * edits; trial-tests.ts.
 */
import {EDIT_KINDS, FunctionEdits, isInsertion} from '../../host/edits/function-edits';
import type {Edit} from '../../host/edits/function-edits';
import {MissingStatements} from '../../host/edits/missing-statements';
import type {ParsedFile} from '../../host/edits/parsed-file';
import {Probes} from '../../host/edits/probes';
import type {Guard} from '../../host/watchdog';
import {withCallees} from '../blame/duties';
import type {SourceFunction} from '../blame/functions';
import type {Judged} from '../fix-first';
import type {RerunBudget} from '../rerun-budget';
import type {Subject} from '../subject';
import {TrialRuns} from './trial-runs';
import {TrialTests} from './trial-tests';

export interface Repair {
  readonly repaired: SourceFunction;
  readonly line: number;
  readonly kind: Edit['kind'];
}

export interface RepairSearch {
  readonly subject: Subject;
  /** @param shownAs a file of the subject, as failures name it. */
  readonly parsed: (shownAs: string) => ParsedFile;
  readonly judged: readonly Judged[];
  readonly watchdog: Guard;
  readonly budget: RerunBudget;
}

interface Candidate {
  readonly suspect: SourceFunction;
  readonly file: ParsedFile;
  readonly edit: Edit;
}

/** Compiling an edit and running it cold costs about as much as this many events. */
const EVENTS_PER_EDIT = 100;
const EVENTS_MAX = 100_000;
/** Each kind of edit gets this many events, so that the later kinds are tried as well. */
const EVENTS_BY_KIND: Readonly<Record<Edit['kind'], number>> = {
  'loose end': 15_000, 'exchange': 45_000, 'adjustment': 15_000, 'removal': 10_000,
  'insertion': 40_000,
};

/** @param suspects the most likely first. */
export async function findRepair(
  suspects: readonly SourceFunction[], {subject, parsed, judged, watchdog, ...search}: RepairSearch,
): Promise<Repair | undefined> {
  const budget = search.budget.share(EVENTS_MAX);
  const runs = new TrialRuns(subject, watchdog, budget);
  const tests = new TrialTests(judged, runs);
  const mayGoOn = (): boolean => budget.allows() && !runs.hasWaited && tests.hasFailures;
  const firstRepair = async (some: readonly Candidate[]): Promise<Candidate | undefined> => {
    const until = budget.spent + EVENTS_BY_KIND[some[0]?.edit.kind ?? 'exchange'];
    for (const one of some) {
      if (!mayGoOn() || budget.spent >= until) break;
      budget.charge(EVENTS_PER_EDIT);
      if (await tests.allPass(one.file.edited([one.edit]))) return one;
    }
    return undefined;
  };
  const candidates: Candidate[] = [];
  try {
    for (const shownAs of new Set(suspects.map(({file}) => file))) {
      if (!mayGoOn()) break;
      const ofFile = suspects.filter(({file}) => file === shownAs);
      candidates.push(...await candidatesInFile(parsed(shownAs), ofFile, tests));
    }
    candidates.sort((a, b) => suspects.indexOf(a.suspect) - suspects.indexOf(b.suspect));
    for (const kind of EDIT_KINDS) {
      const found = await firstRepair(candidates.filter(({edit}) => edit.kind === kind));
      if (found === undefined) continue;
      const {suspect, edit} = await firstRepair(inHelpers(found, candidates)) ?? found;
      return {repaired: suspect, line: edit.line ?? suspect.line, kind};
    }
    return undefined;
  } finally {
    await runs.close();
  }
}

/** Lists the same statement in the helpers of its function. There it serves all their callers. */
function inHelpers({suspect, edit}: Candidate, all: readonly Candidate[]): readonly Candidate[] {
  if (!isInsertion(edit.kind)) return [];
  const helpers = [...withCallees(suspect.callees)].filter(({line}) => line !== suspect.line);
  return all.filter(other => other.edit.text === edit.text && other.suspect.file === suspect.file &&
    helpers.some(({line}) => line === other.suspect.line));
}

async function candidatesInFile(
  file: ParsedFile, suspects: readonly SourceFunction[], tests: TrialTests,
): Promise<readonly Candidate[]> {
  const functions = suspects.flatMap(suspect => {
    const syntax = file.functionAt(suspect);
    return syntax === undefined ? [] : [{suspect, syntax}];
  });
  const probes = new Probes(file, functions.map(({syntax}) => syntax));
  await tests.runFailuresWith(probes);
  if (probes.failures === 0) return [];
  return functions.flatMap(({suspect, syntax}) => {
    const members = file.classAround(syntax);
    const missing = members && new MissingStatements(syntax, file, probes, members).edits();
    return [...new FunctionEdits(syntax, file, probes).all, ...missing ?? []]
      .map(edit => ({suspect, file, edit}));
  });
}
