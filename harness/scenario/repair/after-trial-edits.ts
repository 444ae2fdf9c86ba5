/**
 * Lets trial edits correct a suspicion. The failures decide which edits are tried.
 *
 * Read next: repair-search.ts, which tries them; conclusion.ts, which says what they have found.
 */
import {ParsedFile} from '../../host/edits/parsed-file';
import {compile} from '../../host/register.js';
import {Coverage} from '../blame/coverage';
import {dutyInFailure} from '../blame/duties';
import type {Duty} from '../blame/duties';
import type {Evidence} from '../blame/evidence';
import type {SourceFunction} from '../blame/functions';
import {ranking} from '../blame/ranking';
import type {Ranked, Suspicion} from '../blame/ranking';
import {mayBeShort} from '../blame/watched-runs';
import {protectedBy} from '../protection';
import {modulesOf} from '../subject';
import type {Subject} from '../subject';
import {conclusion, isSame} from './conclusion';
import {findRepairs} from './repair-search';
import type {Candidate, RepairSearch} from './repair-search';

type TrialSetting =
  Pick<RepairSearch, 'subject' | 'judged' | 'watchdog' | 'budget'> & {readonly lab: number};

/** A function that was left when all others were ruled out begins with this chance. */
const SOLE_CHANCE = 0.7;
/** An endless loop has cost seconds already, and its failure names a line. */
const LOOP_EVENTS_MAX = 30_000;

export async function afterTrialEdits(
  found: Suspicion, evidence: Evidence,
  {lab, ...search}: TrialSetting,
): Promise<Suspicion> {
  if (evidence.failing.length === 0) return found;
  const parsed = parserOf(search.subject, lab);
  const duties = evidence.failing.map(run => dutyInFailure(run, evidence));
  const sole = found.isUnsure === undefined ? found.suspects[0] : undefined;
  const ranked = sole === undefined ? ranking(evidence) : rankingWith(sole, evidence);
  const repairs = await repairsAmong(ranked, {evidence, duties}, {...search, parsed});
  return conclusion(found, evidence, {ranked, repairs, parsed});
}

/** Lets the failures decide which functions are edited, and how. */
function repairsAmong(
  ranked: readonly Ranked[],
  {evidence, duties}: {readonly evidence: Evidence; readonly duties: readonly Duty[]},
  search: Omit<TrialSetting, 'lab'> & Pick<RepairSearch, 'parsed'>,
): Promise<readonly Candidate[]> {
  const failureWords = duties.flatMap(({keywords, mentions}) => [...keywords, ...mentions]);
  // Far from a known cause, one statement more or less would only make up for the mistake.
  const causes = duties.filter(({hasOrigin, responsible}) => hasOrigin && responsible.size > 0);
  const mayBeRebuilt = (suspect: SourceFunction): boolean =>
    causes.length === 0 || causes.some(({responsible}) => responsible.has(suspect));
  const coverage = new Coverage(evidence);
  // Only the edited file has a trial's low limit, so a loop in another one would take long.
  const hasLoop = search.judged.some(({isEndless}) => isEndless);
  const loopFile = duties.find(({isLoop}) => isLoop)?.onStack[0]?.file;
  const harmsData = protectedBy(evidence.failing[0]!.parts) === 'data';
  // One long run may lose data by a coincidence, which almost any edit would avoid.
  const isCoincidence = harmsData &&
    !search.judged.some(one => one.verdict === 'failed' && mayBeShort(one));
  const tried = isCoincidence ? []
    : ranked.filter(({suspect}) => !hasLoop || suspect.file === loopFile);
  return findRepairs(tried, {
    ...search, failureWords, mayBeRebuilt, stuckLines: one => coverage.stuckLines(one),
    budget: hasLoop ? search.budget.share(LOOP_EVENTS_MAX) : search.budget,
  });
}

function parserOf(subject: Subject, lab: number): RepairSearch['parsed'] {
  const sources = Object.values(modulesOf(subject, lab));
  const filesByName = new Map<string, ParsedFile>();
  return shownAs => {
    const {file} = sources.find(source => source.shownAs === shownAs)!;
    if (!filesByName.has(shownAs)) filesByName.set(shownAs, new ParsedFile(file, compile(file)));
    return filesByName.get(shownAs)!;
  };
}

function rankingWith(sole: SourceFunction, evidence: Evidence): readonly Ranked[] {
  const others = ranking(evidence).filter(({suspect}) => !isSame(suspect, sole));
  const total = others.reduce((sum, {chance}) => sum + chance, 0);
  return [
    {suspect: evidence.functions.find(one => isSame(one, sole)) ?? sole, chance: SOLE_CHANCE},
    ...others.map(({suspect, chance}) => ({suspect, chance: (1 - SOLE_CHANCE) * chance / total})),
  ];
}
