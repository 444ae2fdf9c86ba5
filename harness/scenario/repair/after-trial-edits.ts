/**
 * Lets trial edits correct a suspicion, and says what they have found.
 *
 * Promises: the edit is never shown. It does not hide the function that the failure blames.
 * Read next: repair-search.ts; host/edits/class-members.ts, for loose ends.
 */
import type {LooseEnd} from '../../host/edits/class-members';
import {isInsertion} from '../../host/edits/function-edits';
import type {Edit} from '../../host/edits/function-edits';
import {ParsedFile} from '../../host/edits/parsed-file';
import {compile} from '../../host/register.js';
import {Coverage} from '../blame/coverage';
import {dutyInFailure} from '../blame/duties';
import type {Duty} from '../blame/duties';
import type {Evidence} from '../blame/evidence';
import type {SourceFunction} from '../blame/functions';
import {SUSPECTS_MAX, ranking, suspicionFromRanking} from '../blame/ranking';
import type {Ranked, Suspicion} from '../blame/ranking';
import {mayBeShort} from '../blame/watched-runs';
import {protectedBy} from '../protection';
import {modulesOf} from '../subject';
import type {Subject} from '../subject';
import {findRepairs} from './repair-search';
import type {Candidate, RepairSearch} from './repair-search';
import {revisedRanking} from './revised-ranking';

type TrialSetting =
  Pick<RepairSearch, 'subject' | 'judged' | 'watchdog' | 'budget'> & {readonly lab: number};

const LOOSE_END_TEXTS: Readonly<Record<LooseEnd['kind'], (name: string) => string>> = {
  uncalled: name => `Nothing calls ${name}.`,
  unfilled: name => `Nothing ever puts a value into this.${name}.`,
  unread: name => `Nothing ever reads this.${name}.`,
  unstopped: name => `Nothing stops the timer in this.${name}.`,
};
/** A function that was left when all others were ruled out begins with this chance. */
const SOLE_CHANCE = 0.7;
/** If edits of two functions work, only clues of this strength can choose between them. */
const DECISIVE_CHANCE = 0.9;
/** An endless loop has cost seconds already, and its failure names a line. */
const LOOP_EVENTS_MAX = 30_000;
const SETTING = /(?:Timeout|Interval|reconnect)Ms$|^snapshotBytes$|BytesMax$/;

export async function afterTrialEdits(
  found: Suspicion, evidence: Evidence,
  {lab, ...search}: TrialSetting,
): Promise<Suspicion> {
  if (evidence.failing.length === 0) return found;
  const parsed = parserOf(search.subject, lab);
  const duties = evidence.failing.map(run => dutyInFailure(run, evidence));
  const [first] = found.suspects;
  const sole = found.isUnsure === undefined ? first : undefined;
  const ranked = sole === undefined ? ranking(evidence) : rankingWith(sole, evidence);
  const repairs = await repairsAmong(ranked, {evidence, duties}, {...search, parsed});
  const revised = repairs.length === 0 ? found
    : suspicionFromRanking(revisedRanking(ranked, repairs), evidence);
  const [best] = revised.suspects;
  if (best === undefined) return revised;
  const bestRepair = repairs.find(({suspect}) => suspect === best);
  const isOverruled = first !== undefined && !isSame(first, best);
  const listed = (...leading: readonly SourceFunction[]): readonly SourceFunction[] =>
    [...leading, ...repairs.map(({suspect}) => suspect), ...revised.suspects]
      .filter((one, n, all) => all.findIndex(other => isSame(other, one)) === n)
      .slice(0, SUSPECTS_MAX);
  if (isOverruled &&
    (isWeak(bestRepair, evidence) || isBlamedByReport(first, evidence, bestRepair))) {
    return {...found, suspects: listed(first, best), isUnsure: true};
  }
  const isContested = repairs.some(({suspect}) => suspect !== best) &&
    bestRepair !== undefined && bestRepair.chance < DECISIVE_CHANCE;
  const isUnsure = revised.isUnsure === true || isContested;
  // In doubt, only an exchange gives a line. The other kinds too often point to correct code.
  const repair = !isUnsure || bestRepair?.edit.kind === 'exchange' ? bestRepair : undefined;
  const remark = repair === undefined
    ? revised.remark ?? (isUnsure ? unusedSetting(duties[0]!, evidence, parsed) : undefined)
    : repairText(repair.edit);
  const told = withLooseEnd({...revised, isUnsure, remark}, parsed(best.file));
  return {...told, suspects: listed(best)};
}

/** Lets the failures decide which functions are edited, and how. */
async function repairsAmong(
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
  // Only an edited file counts its turns, so an endless loop in another one would be waited for.
  const hasLoop = search.judged.some(({isEndless}) => isEndless);
  const loopFile = duties.find(({isLoop}) => isLoop)?.onStack[0]?.file;
  const harmsData = protectedBy(evidence.failing[0]!.parts) === 'data';
  // One long run may lose data by a coincidence, which almost any edit would avoid.
  const isCoincidence = harmsData &&
    !search.judged.some(one => one.verdict === 'failed' && mayBeShort(one));
  const tried = isCoincidence ? []
    : ranked.filter(({suspect}) => !hasLoop || suspect.file === loopFile);
  const repairs = await findRepairs(tried, {
    ...search, failureWords, mayBeRebuilt, stuckLines: one => coverage.stuckLines(one),
    budget: hasLoop ? search.budget.share(LOOP_EVENTS_MAX) : search.budget,
  });
  // A blocker explains work that was not done. Switching code off only hides a wrong answer.
  return repairs.filter(({edit}) => !harmsData || edit.kind !== 'blocker');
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

function unusedSetting(
  {mentions}: Duty, {functions, isOfLab}: Evidence, parsed: RepairSearch['parsed'],
): string | undefined {
  const files = new Set(functions.map(({file}) => file).filter(isOfLab));
  const used = [...files].flatMap(file => parsed(file).words);
  const unused = mentions.find(word => SETTING.test(word) && !used.includes(word));
  return unused && `The failure mentions ${unused}, which your code for this lab never uses.`;
}

function repairText({kind, line}: Edit): string {
  const edit = isInsertion(kind) ? 'One more statement' : 'A small change';
  return `Look near line ${line}. ${edit} there fixed the failures in a trial run.`;
}

/**
 * Whether the first failure points to this suspect, by its cause or by the stack of an error. An
 * edit elsewhere may then be only another way to make up for the mistake. A cause knows no helpers,
 * so a repair in one of those agrees with it. An exchange is stronger evidence than a cause.
 */
function isBlamedByReport(
  suspect: SourceFunction, evidence: Evidence, repair: Candidate | undefined,
): boolean {
  const run = evidence.failing[0]!;
  const {hasOrigin, named, onStack, responsible} = dutyInFailure(run, evidence);
  if (hasOrigin && repair && (repair.edit.kind === 'exchange' || responsible.has(repair.suspect))) {
    return false;
  }
  const [blamed] = hasOrigin ? named : run.parts.rule === 'survives-every-input' ? onStack : [];
  return blamed !== undefined && isSame(blamed, suspect);
}

/** Many edits get one test under its bound, past one guard, or out of its loop. */
function isWeak(repair: Candidate | undefined, {failing}: Evidence): boolean {
  const {parts} = failing[0]!;
  return failing.length === 1 && (protectedBy(parts) === 'nothing' ||
    parts.rule === 'finishes-each-input' || repair?.edit.kind === 'blocker');
}

function isSame(one: SourceFunction, other: SourceFunction): boolean {
  return one.file === other.file && one.line === other.line && one.name === other.name;
}

/** Adds the first loose end of the suspect's class. The reader of an empty field may be right. */
function withLooseEnd(found: Suspicion, file: ParsedFile): Suspicion {
  const first = found.suspects[0]!;
  const syntax = file.functionAt(first);
  const [end] = syntax === undefined ? [] : file.looseEndsAround(syntax);
  if (end === undefined || found.remark !== undefined) return found;
  const hasStumbled = end.kind === 'unfilled' && first.words.has(end.name);
  return {
    ...found, remark: LOOSE_END_TEXTS[end.kind](end.name),
    isUnsure: found.isUnsure === true || hasStumbled,
  };
}
