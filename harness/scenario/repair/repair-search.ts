/**
 * Looks for one small edit of the student's code that makes the failed tests pass.
 *
 * A helper and its caller fail the same tests, so coverage cannot tell them apart. An edit that
 * repairs those tests and breaks no other can.
 * Promises: only the place is reported, never the edit. No file is changed.
 * Read next: host/edits/function-edits.ts, which lists the edits; trial-tests.ts.
 */
import {EDIT_KINDS, FunctionEdits} from '../../host/edits/function-edits';
import type {Edit} from '../../host/edits/function-edits';
import {ParsedFile} from '../../host/edits/parsed-file';
import {Probes} from '../../host/edits/probes';
import {compile} from '../../host/register.js';
import type {Guard} from '../../host/watchdog';
import type {SourceFunction} from '../blame/functions';
import type {Judged} from '../fix-first';
import type {RerunBudget} from '../rerun-budget';
import {modulesOf} from '../subject';
import type {Subject} from '../subject';
import {TrialRuns} from './trial-runs';
import {TrialTests} from './trial-tests';

export interface Repair {
  readonly repaired: SourceFunction;
  readonly line: number;
}

export interface RepairSearch {
  readonly subject: Subject;
  readonly lab: number;
  /** The lab's short tests. */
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

/** @param suspects the most likely first. */
export async function findRepair(
  suspects: readonly SourceFunction[], {subject, lab, judged, watchdog, budget}: RepairSearch,
): Promise<Repair | undefined> {
  const runs = new TrialRuns(subject, watchdog, budget);
  const tests = new TrialTests(judged, runs);
  const mayGoOn = (): boolean => budget.allows() && !runs.hasWaited && tests.hasFailures;
  const sources = Object.values(modulesOf(subject, lab));
  const candidates: Candidate[] = [];
  try {
    for (const shownAs of new Set(suspects.map(({file}) => file))) {
      if (!mayGoOn()) break;
      const path = sources.find(source => source.shownAs === shownAs)!.file;
      const parsed = new ParsedFile(path, compile(path));
      const ofFile = suspects.filter(({file}) => file === shownAs);
      candidates.push(...await candidatesInFile(parsed, ofFile, tests));
    }
    candidates.sort((a, b) => EDIT_KINDS.indexOf(a.edit.kind) - EDIT_KINDS.indexOf(b.edit.kind) ||
      suspects.indexOf(a.suspect) - suspects.indexOf(b.suspect));
    for (const {suspect, file, edit} of candidates) {
      if (!mayGoOn()) break;
      budget.charge(EVENTS_PER_EDIT);
      if (await tests.allPass(file.edited([edit]))) {
        return {repaired: suspect, line: edit.line ?? suspect.line};
      }
    }
    return undefined;
  } finally {
    await runs.close();
  }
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
  return functions.flatMap(({suspect, syntax}) =>
    new FunctionEdits(syntax, file, probes).all.map(edit => ({suspect, file, edit})));
}
