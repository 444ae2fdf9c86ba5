/**
 * Looks for small edits of the student's code that make the failed tests pass.
 *
 * A helper and its caller fail the same tests, so coverage cannot tell them apart. An edit that
 * repairs those tests and breaks no other can. The most likely edits are tried first.
 * Promises: only the place is reported, never the edit. No file is changed.
 * Read next: host/edits/all-edits.ts, which lists the edits; trial-tests.ts; revised-ranking.ts.
 */
import {editsOf} from '../../host/edits/all-edits';
import {EDIT_KINDS, LIKELY_WEIGHT} from '../../host/edits/function-edits';
import type {Edit} from '../../host/edits/function-edits';
import type {ParsedFile} from '../../host/edits/parsed-file';
import {Probes} from '../../host/edits/probes';
import type {Guard} from '../../host/watchdog';
import type {SourceFunction} from '../blame/functions';
import {SURE_CHANCE_MIN} from '../blame/ranking';
import type {Ranked} from '../blame/ranking';
import type {Judged} from '../fix-first';
import {needsOf} from '../labs';
import type {RerunBudget} from '../rerun-budget';
import type {Subject} from '../subject';
import {CHANCE_ADDED, isSameStatement, looseEndFactor, oddsAfterRepair} from './revised-ranking';
import {TrialRuns} from './trial-runs';
import {TrialTests} from './trial-tests';

export interface Candidate extends Ranked {
  readonly file: ParsedFile;
  readonly edit: Edit;
  /** How likely this edit is, compared with the other edits of its function. */
  readonly share: number;
  /** Another line of the function at which an edit works as well. */
  readonly otherLine?: number | undefined;
}

export interface RepairSearch {
  readonly subject: Subject;
  /** @param shownAs a file of the subject, as failures name it. */
  readonly parsed: (shownAs: string) => ParsedFile;
  /** The names from code that the failures mention. */
  readonly failureWords: readonly string[];
  /** Whether a statement may be added to a function, or code removed from it. */
  readonly mayBeRebuilt: (suspect: SourceFunction) => boolean;
  /** The lines of a function's conditions that came out the same in all tests. */
  readonly stuckLines: (suspect: SourceFunction) => readonly number[];
  readonly judged: readonly Judged[];
  readonly watchdog: Guard;
  readonly budget: RerunBudget;
}

/** Compiling an edit and running it cold costs about as much as this many events. */
const EVENTS_PER_EDIT = 100;
const EVENTS_MAX = 100_000;
/** Events cost more in a lab with timers, where a first repair rarely turns up later than this. */
const FRUITLESS_EVENTS_MAX = 70_000;
/** An edit counts this many times if it adds a word of the failure that the function lacks. */
const MENTION_FACTOR = 6;
/** The edits of one kind in a function share this weight. The weights are set by hand. */
const WEIGHTS_BY_KIND: Readonly<Record<Edit['kind'], number>> = {
  'loose end': 0.5, 'exchange': 0.34, 'reversal': 0.15, 'adjustment': 0.1, 'removal': 0.08,
  'insertion': 0.45, 'condition': 0.6, 'clause': 0.15, 'blocker': 0.4, 'move': 0.25,
};
/** No list of edits is complete. The others of a kind have this weight together. */
const UNLISTED_WEIGHTS: Readonly<Partial<Record<Edit['kind'], number>>> = {
  insertion: 30, condition: 20, clause: 30, exchange: 4, reversal: 2, adjustment: 4,
};
/** A second repair leaves the first one in doubt if it has this share of its odds. */
const RIVAL_ODDS_MIN = 0.4;
const LAST_RIVALS_MAX = 4;
const FIRST_VALUE = /^ [01]$/;
/** These repairs often make up for a mistake in another line of their function. */
const ROUGH_KINDS: readonly Edit['kind'][] = ['move', 'insertion'];
const REBUILDING_KINDS: readonly Edit['kind'][] = ['insertion', 'removal', 'clause'];

/** Returns the edits that passed the sample of tests in trial-tests.ts, or else the blockers. */
export async function findRepairs(
  ranked: readonly Ranked[], search: RepairSearch,
): Promise<readonly Candidate[]> {
  const budget = search.budget.share(EVENTS_MAX);
  const runs = new TrialRuns(search.subject, search.watchdog, budget);
  const tests = new TrialTests(search.judged, runs);
  const mayGoOn = (): boolean => budget.allows() && !runs.hasWaited && tests.hasFailures;
  // The search gets its whole budget if the clues leave the name open.
  const mayEndEarly = (ranked[0]?.chance ?? 0) >= SURE_CHANCE_MIN &&
    search.judged.some(({definition}) => needsOf(definition.lab).time === 'timers');
  const candidates: Candidate[] = [];
  let repairs: Candidate[] = [];
  const blockers: Candidate[] = [];
  try {
    for (const shownAs of new Set(ranked.map(({suspect}) => suspect.file))) {
      if (!mayGoOn()) break;
      const ofFile = ranked.filter(({suspect}) => suspect.file === shownAs);
      candidates.push(...await candidatesInFile(ofFile, tests, search));
    }
    // The clues were fitted to generated mistakes, so a real one is more often in a far suspect.
    const promiseOf = ({chance, share}: Candidate): number =>
      Math.sqrt(chance + CHANCE_ADDED) * share;
    let waiting = candidates.toSorted((a, b) => promiseOf(b) - promiseOf(a));
    while (waiting.length > 0 && mayGoOn()) {
      if (mayEndEarly && repairs.length === 0 && budget.spent > FRUITLESS_EVENTS_MAX) break;
      const one = waiting.shift()!;
      budget.charge(EVENTS_PER_EDIT);
      const edited = one.file.edited(one.edit);
      if (one.edit.kind === 'blocker') {
        if (await tests.failuresPass(edited)) blockers.push(one);
      } else if (await tests.allPass(edited)) {
        repairs = withRepair(repairs, one);
        waiting = rivalsOf(one, waiting, search.failureWords);
      }
    }
    repairs.push(...await lastRivals(repairs, waiting, {tests, runs}));
    return repairs.length > 0 ? repairs : blockers;
  } finally {
    await runs.close();
  }
}

/** Each function has one repair. A better one replaces it, and one elsewhere adds its line. */
function withRepair(repairs: readonly Candidate[], repair: Candidate): Candidate[] {
  const known = repairs.find(({suspect}) => suspect === repair.suspect);
  const {line} = repair.edit;
  const isElsewhere = known !== undefined && known.edit.line !== line &&
    !ROUGH_KINDS.includes(known.edit.kind);
  const kept = isElsewhere ? {...known, otherLine: line} : repair;
  return [...repairs.filter(one => one !== known), kept];
}

/**
 * The budget may end before a repair's statement is tried in other functions. It would then name a
 * place by luck, so a few of those edits are still tried on the failures alone.
 */
async function lastRivals(
  repairs: readonly Candidate[], waiting: readonly Candidate[],
  {tests, runs}: {readonly tests: TrialTests; readonly runs: TrialRuns},
): Promise<readonly Candidate[]> {
  const rivals: Candidate[] = [];
  const alike = waiting.filter(one => repairs.some(repair => isSameStatement(one, repair)));
  for (const one of alike.slice(0, LAST_RIVALS_MAX)) {
    if (runs.hasWaited || rivals.some(({suspect}) => suspect === one.suspect)) continue;
    if (await tests.failuresPass(one.file.edited(one.edit))) rivals.push(one);
  }
  return rivals;
}

/** One function writes a value and another reads it, so either can make up for the other. */
export function isCounterpart(one: Candidate, repair: Candidate): boolean {
  const {kind, text} = repair.edit;
  return one.suspect !== repair.suspect && one.file === repair.file && (
    kind === 'adjustment' ? one.edit.kind === kind
      : kind === 'exchange' && / [<>]=? /.test(text) && isOffset(one.edit) ||
        isMirror(one, repair));
}

/** One edit puts `index` for `term`, and the other `term` for `index`. */
function isMirror(one: Candidate, other: Candidate): boolean {
  const restores = ({edit}: Candidate, {file, edit: {at, until = at}}: Candidate): boolean =>
    edit.kind === 'exchange' && edit.text.trim() === file.source({start: at, end: until});
  return restores(one, other) && restores(other, one);
}

/** Such an edit drops a `+ 1`, or adds one to a count. */
function isOffset({kind, weight}: Edit): boolean {
  return kind === 'adjustment' && weight >= LIKELY_WEIGHT;
}

/** Lists the edits that would matter if they were repairs too. */
function rivalsOf(
  repair: Candidate, waiting: readonly Candidate[], failureWords: readonly string[],
): Candidate[] {
  const elsewhere = waiting.filter(({suspect}) => suspect !== repair.suspect);
  const alike = elsewhere.filter(one => isSameStatement(one, repair));
  // A repair that leaves a loose end has more rivals.
  const oddsMin = RIVAL_ODDS_MIN * oddsAfterRepair(repair) * Math.min(1, looseEndFactor(repair));
  const strong = elsewhere.filter(one => oddsAfterRepair(one) > oddsMin);
  // The opposite of a test is weak evidence, and another operator in its place would be strong.
  const better = repair.edit.kind !== 'reversal' ? [] : waiting.filter(({suspect, edit}) =>
    suspect === repair.suspect && edit.kind === 'exchange' && edit.at === repair.edit.at);
  // A rough repair gives way to a common slip, or to a name that the failure mentions.
  const finer = !ROUGH_KINDS.includes(repair.edit.kind) ? [] : waiting.filter(({suspect, edit}) =>
    suspect === repair.suspect && edit.kind === 'exchange' &&
    (edit.weight >= LIKELY_WEIGHT || failureWords.includes(edit.text.trim())));
  // A number that is off by one can be corrected where it begins, or where it is used.
  const uses = !FIRST_VALUE.test(repair.edit.text) ? [] : waiting.filter(({suspect, edit}) =>
    suspect === repair.suspect && edit.kind === 'adjustment' && edit.line !== repair.edit.line);
  // A move is the weakest evidence, and often gets a statement around a wrong condition.
  const stronger = repair.edit.kind !== 'move' ? [] : waiting.filter(one =>
    one.suspect === repair.suspect && !ROUGH_KINDS.includes(one.edit.kind) &&
    oddsAfterRepair(one) > oddsAfterRepair(repair));
  const counterparts = elsewhere.filter(one =>
    isCounterpart(one, repair) && (isOffset(one.edit) || isMirror(one, repair)));
  const rest = new Set([...stronger, ...strong]);
  return [...new Set([
    ...alike, ...better, ...finer, ...uses, ...counterparts,
    ...waiting.filter(one => rest.has(one)),
  ])];
}

async function candidatesInFile(
  ranked: readonly Ranked[], tests: TrialTests,
  {parsed, failureWords, mayBeRebuilt, stuckLines}: RepairSearch,
): Promise<readonly Candidate[]> {
  const file = parsed(ranked[0]!.suspect.file);
  const functions = ranked.flatMap(one => {
    const syntax = file.functionAt(one.suspect);
    return syntax === undefined ? [] : [{...one, syntax}];
  });
  const probes = new Probes(file, functions.map(({syntax}) => syntax));
  await tests.runFailuresWith(probes);
  if (probes.failures === 0) return [];
  return functions.flatMap(({suspect, chance, syntax}) => {
    const edits = editsOf(syntax, {file, probes, failureWords, stuckLines: stuckLines(suspect)})
      .filter(({kind}) => mayBeRebuilt(suspect) || !REBUILDING_KINDS.includes(kind));
    const lacked = failureWords.filter(word => !suspect.words.has(word));
    const weightOf = ({text, weight}: Edit): number =>
      weight * (text.match(/\w+/g)?.some(word => lacked.includes(word)) ? MENTION_FACTOR : 1);
    const totalsByKind = new Map(EDIT_KINDS.map(kind => [kind, edits
      .reduce((sum, edit) => sum + (edit.kind === kind ? weightOf(edit) : 0),
        UNLISTED_WEIGHTS[kind] ?? 1)]));
    const shareOf = (edit: Edit): number =>
      WEIGHTS_BY_KIND[edit.kind] * weightOf(edit) / totalsByKind.get(edit.kind)!;
    return edits.map(edit => ({suspect, chance, file, edit, share: shareOf(edit)}));
  });
}
