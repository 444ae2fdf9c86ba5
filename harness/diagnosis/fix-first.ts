/**
 * Finds what to fix first for the problem that a report tells: an earlier lab, or a function.
 *
 * Promises: a function is named as the one to fix only if a trial edit of it removed the problem,
 * or if the ranking leaves no rival. Otherwise it is one of the suspects, or nothing is said.
 * Read next: ranking/inquiry.ts; ranking/ranking.ts; trials/repair-search.ts.
 */
import {path} from '../host/surroundings';
import type {FixFirst, FixFirstSearch, FunctionToFix, Judged} from '../scenario/diagnosis';
import type {Subject} from '../scenario/subject';
import {earlierLabThatFails} from './ranking/earlier-labs';
import type {SourceFunction} from './ranking/functions';
import {Inquiry} from './ranking/inquiry';
import {rankSuspects} from './ranking/ranking';
import {listTestedFunctions} from './trials/avoidance';
import {findRepair} from './trials/repair-search';
import {suspectValues} from './values/suspect-values';

const PLACES_MAX = 3;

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
  const evidence = await inquiry.gatherEvidence();
  if (evidence === undefined) return undefined;
  const ranking = rankSuspects(evidence);
  const repair = await findRepair(ranking, inquiry, listTestedFunctions(evidence));
  const first = repair?.suspect ?? ranking.leaders[0];
  if (first === undefined) return undefined;
  const rivals = repair === undefined ? ranking.leaders : ranking.leaders.slice(0, 1);
  const others = rivals.filter(rival => rival !== first).slice(0, PLACES_MAX - 1);
  const named = {
    kind: 'function', place: functionPlace(first),
    fullName: `${path.basename(first.file, '.ts')}.${first.name}`,
    ...others.length > 0 && {otherPlaces: others.map(functionPlace)},
    values: await suspectValues(first, repair?.edit, inquiry),
  } as const;
  if (repair === undefined) return {...named, isUnsure: others.length > 0, remark: ranking.remark};
  return {
    ...named, line: repair.edit.line, repaired: repair.repaired.map(({definition}) => definition),
    remark: `Look near line ${repair.edit.line}. A small change there fixed this problem in a ` +
      'trial run.',
  };
}

export function functionPlace({name, file, line}: SourceFunction): string {
  return `${name} (${file}:${line})`;
}
