/**
 * Lets trial edits correct a suspicion, and says what they have found.
 *
 * Promises: a function that an edit repairs takes the first place. The edit is never shown.
 * Read next: repair-search.ts; host/edits/class-members.ts, for loose ends.
 */
import type {LooseEnd} from '../../host/edits/class-members';
import {isInsertion} from '../../host/edits/function-edits';
import {ParsedFile} from '../../host/edits/parsed-file';
import {compile} from '../../host/register.js';
import {dutyInFailure} from '../blame/duties';
import type {Evidence} from '../blame/evidence';
import type {SourceFunction} from '../blame/functions';
import {ranking} from '../blame/ranking';
import type {Suspicion} from '../blame/ranking';
import {modulesOf} from '../subject';
import {findRepair} from './repair-search';
import type {RepairSearch} from './repair-search';

const LOOSE_END_TEXTS: Readonly<Record<LooseEnd['kind'], (name: string) => string>> = {
  uncalled: name => `Nothing calls ${name}.`,
  unfilled: name => `Nothing ever puts a value into this.${name}.`,
  unstopped: name => `Nothing stops the timer in this.${name}.`,
};

export async function afterTrialEdits(
  found: Suspicion, evidence: Evidence,
  {lab, ...search}: Omit<RepairSearch, 'parsed'> & {readonly lab: number},
): Promise<Suspicion> {
  if (evidence.failing.length === 0) return found;
  const sources = Object.values(modulesOf(search.subject, lab));
  const filesByName = new Map<string, ParsedFile>();
  const parsed = (shownAs: string): ParsedFile => {
    const {file} = sources.find(source => source.shownAs === shownAs)!;
    if (!filesByName.has(shownAs)) filesByName.set(shownAs, new ParsedFile(file, compile(file)));
    return filesByName.get(shownAs)!;
  };
  const [first] = found.suspects;
  const others = ranking(evidence).map(({suspect}) => suspect)
    .filter(one => !found.suspects.some(named => isSame(named, one)));
  const repair = await findRepair([...found.suspects, ...others], {...search, parsed});
  if (repair === undefined) return first ? withLooseEnd(found, parsed(first.file)) : found;
  const {repaired, line, kind} = repair;
  const edit = isInsertion(kind) ? 'One more statement' : 'A small change';
  const isElsewhere = first !== undefined && !isSame(first, repaired);
  return {
    suspects: isElsewhere ? [repaired, first] : [repaired],
    isUnsure: isElsewhere &&
      (kind === 'removal' || kind === 'insertion' || isBlamedByReport(first, evidence)),
    remark: `Look near line ${line}. ${edit} there fixed the failures in a trial run.`,
  };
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
  if (end === undefined) return found;
  const hasStumbled = end.kind === 'unfilled' && first.words.has(end.name);
  return {
    ...found, remark: LOOSE_END_TEXTS[end.kind](end.name),
    isUnsure: found.isUnsure === true || hasStumbled,
  };
}
