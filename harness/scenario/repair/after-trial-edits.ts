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
import {dutyInFailure} from '../blame/duties';
import type {Duty} from '../blame/duties';
import type {Evidence} from '../blame/evidence';
import type {SourceFunction} from '../blame/functions';
import {SUSPECTS_MAX, ranking, suspicionFromRanking} from '../blame/ranking';
import type {Ranked, Suspicion} from '../blame/ranking';
import {modulesOf} from '../subject';
import type {Subject} from '../subject';
import {findRepairs} from './repair-search';
import type {RepairSearch} from './repair-search';
import {revisedRanking} from './revised-ranking';

type TrialSetting =
  Pick<RepairSearch, 'subject' | 'judged' | 'watchdog' | 'budget'> & {readonly lab: number};

const LOOSE_END_TEXTS: Readonly<Record<LooseEnd['kind'], (name: string) => string>> = {
  uncalled: name => `Nothing calls ${name}.`,
  unfilled: name => `Nothing ever puts a value into this.${name}.`,
  unstopped: name => `Nothing stops the timer in this.${name}.`,
};
/** A function that was left when all others were ruled out begins with this chance. */
const SOLE_CHANCE = 0.7;
const SETTING = /(?:Timeout|Interval|reconnect)Ms$|^snapshotBytes$|BytesMax$/;

export async function afterTrialEdits(
  found: Suspicion, evidence: Evidence,
  {lab, ...search}: TrialSetting,
): Promise<Suspicion> {
  if (evidence.failing.length === 0) return found;
  const parsed = parserOf(search.subject, lab);
  const duties = evidence.failing.map(run => dutyInFailure(run, evidence));
  const failureWords = duties.flatMap(({keywords, mentions}) => [...keywords, ...mentions]);
  // Far from a known cause, one statement more or less would only make up for the mistake.
  const causes = duties.filter(({hasOrigin, responsible}) => hasOrigin && responsible.size > 0);
  const mayBeRebuilt = (suspect: SourceFunction): boolean =>
    causes.length === 0 || causes.some(({responsible}) => responsible.has(suspect));
  const [first] = found.suspects;
  const sole = found.isUnsure === undefined ? first : undefined;
  const ranked = sole === undefined ? ranking(evidence) : rankingWith(sole, evidence);
  const repairs = await findRepairs(ranked, {...search, parsed, failureWords, mayBeRebuilt});
  const revised = sole !== undefined && repairs.length === 0 ? found
    : suspicionFromRanking(revisedRanking(ranked, repairs), evidence);
  const [best] = revised.suspects;
  if (best === undefined) return revised;
  const isAgainstReport =
    first !== undefined && !isSame(first, best) && isBlamedByReport(first, evidence);
  const isUnsure = revised.isUnsure === true || isAgainstReport;
  // In doubt, only an exchange gives a line. The other kinds too often point to correct code.
  const repair = repairs
    .find(({suspect, edit}) => suspect === best && (!isUnsure || edit.kind === 'exchange'));
  const remark = repair === undefined
    ? revised.remark ?? (isUnsure ? unusedSetting(duties[0]!, evidence, parsed) : undefined)
    : repairText(repair.edit);
  const told = withLooseEnd({...revised, isUnsure, remark}, parsed(best.file));
  const listed = [
    best, ...isAgainstReport ? [first] : [], ...repairs.map(({suspect}) => suspect),
    ...revised.suspects,
  ].filter((one, n, all) => all.findIndex(other => isSame(other, one)) === n);
  return {...told, suspects: listed.slice(0, SUSPECTS_MAX)};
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
 * edit elsewhere may then be only another way to make up for the mistake.
 */
function isBlamedByReport(suspect: SourceFunction, evidence: Evidence): boolean {
  const run = evidence.failing[0]!;
  const {hasOrigin, named, onStack} = dutyInFailure(run, evidence);
  const [blamed] = hasOrigin ? named : run.parts.rule === 'survives-every-input' ? onStack : [];
  return blamed !== undefined && isSame(blamed, suspect);
}

function isSame(one: SourceFunction, other: SourceFunction): boolean {
  return one.file === other.file && one.line === other.line && one.name === other.name;
}

/** Adds the first loose end of the suspect's class. The reader of an empty field may be right. */
function withLooseEnd(found: Suspicion, file: ParsedFile): Suspicion {
  const first = found.suspects[0]!;
  const syntax = file.functionAt(first);
  const [end] = (syntax && file.classAround(syntax)?.looseEnds) ?? [];
  if (end === undefined || found.remark !== undefined) return found;
  const hasStumbled = end.kind === 'unfilled' && first.words.has(end.name);
  return {
    ...found, remark: LOOSE_END_TEXTS[end.kind](end.name),
    isUnsure: found.isUnsure === true || hasStumbled,
  };
}
