/**
 * Finds what today's rules change in a course, before a command replaces the old reports.
 *
 * The change is recorded in a class list. That line belongs to no act, so it outlasts an undo and
 * `compact`, and git brings it to every clone.
 * Promises: nothing is written.
 * Read next: course-journal.ts, which records it; commands/items/rules-items.ts, which words it.
 */
import {definedFields} from '../../host/json';
import {hasGradingBeforeSchema8, RULES_VERSION} from '../journal/former-rules';
import type {RulesChange} from '../journal/former-rules';
import {HandIns} from '../journal/hand-ins';
import {journalFile} from '../journal/journal';
import type {RunLine} from '../journal/journal';
import {classListsIn, policyThatStands} from '../journal/telling-runs';
import {hasGroupNewInVersion4} from '../people/section-cells';
import {sectionsIn} from '../people/sections';
import {findCellMoves} from '../points/cell-moves';
import {wholeClassGrades} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';
import {ownReports} from '../reports/writing/report-files';
import {areReportsBehind, hasStamp} from '../reports/writing/report-stamp';
import {COMPARED_REPORT, findMovedTotals} from '../reports/reported-totals';

/** This version brought the states of cells. The journal alone shows whom it has moved. */
const CELLS_VERSION = 5;

/** Returns the change that the journal lacks so far. @param folder has the reports. */
export function findRulesChange(folder: string, grades: ClassGrades): RulesChange | undefined {
  return withCellMoves(findChangeInReports(folder, grades), grades);
}

/** @param reported has the moves of the versions before cells, which only old reports can show. */
export function withCellMoves(
  reported: RulesChange | undefined, grades: ClassGrades,
): RulesChange | undefined {
  const from = policyThatStands(grades.journal?.runs ?? [])?.formerRules;
  if (from === undefined || from >= CELLS_VERSION) return reported;
  const change = reported ?? {from, moves: []};
  if (change.moves === undefined) return change;
  const movesByStudent =
    Map.groupBy([...findCellMoves(grades), ...change.moves], ({who}) => JSON.stringify(who));
  const moves = [...movesByStudent.values()].map(own => ({...own[0]!, ...own.at(-1)}));
  return {from: Math.min(from, change.from), moves};
}

function findChangeInReports(folder: string, grades: ClassGrades): RulesChange | undefined {
  const runs = grades.journal?.runs ?? [];
  const from = findFormerRules(grades);
  if (from !== undefined) return {from, ...definedFields({moves: compareReports(folder, grades)})};
  const recorded = recordedRulesChange(runs);
  if (recorded === undefined) return findChangeOfOldGradings(folder, grades);
  if (recorded.moves !== undefined) return undefined;
  if (!hasStamp(folder) || !areReportsBehind(folder, grades)) return undefined;
  const moves = compareAfterPull(folder, runs);
  return moves && {...recorded, moves};
}

/** Returns the version that the reports went by, if versions 2 to 4 can move this class. */
export function findFormerRules({journal, run, people, labs}: ClassGrades): number | undefined {
  const from = policyThatStands(journal?.runs ?? [])?.formerRules;
  if (from === undefined || from < 3) return from;
  if (from > 3 || Object.keys(run.policy.sections ?? {}).length === 0) return undefined;
  const cells = new Set(people.standings.flatMap(standing =>
    labs.flatMap(({lab}) => sectionsIn(standing, lab, people))));
  return [...cells].some(cell => hasGroupNewInVersion4(cell, run.policy)) ? from : undefined;
}

export interface RecordedChange {
  /** The course took up this version. */
  readonly version: number;
  /** The first clone did so at this time. */
  readonly at: string;
  readonly change: RulesChange;
}

/** Lists one change for each version that a course has taken up, the oldest first. */
export function listRulesChanges(runs: readonly RunLine[]): readonly RecordedChange[] {
  const lists = classListsIn(runs).filter(({rulesChange}) => rulesChange !== undefined);
  return [...Map.groupBy(lists, list => list.formerRules ?? RULES_VERSION)]
    .map(([version, own]) =>
      ({version, at: own[0]!.at!, change: joinChanges(own.map(list => list.rulesChange!))}));
}

export function recordedRulesChange(runs: readonly RunLine[]): RulesChange | undefined {
  return listRulesChanges(runs).at(-1)?.change;
}

/** Joins what the clones of a course have found. One with reports knows more than one without. */
function joinChanges(changes: readonly RulesChange[]): RulesChange {
  const from = Math.min(...changes.map(change => change.from));
  if (changes.every(({moves}) => moves === undefined)) return {from};
  const movesByStudent = new Map(changes.toReversed().flatMap(({moves = []}) => moves)
    .map(move => [JSON.stringify(move.who), move]));
  return {from, moves: [...movesByStudent.values()]};
}

/** If git has restored the journal, this kit may have written the reports, which show no move. */
function compareReports(folder: string, grades: ClassGrades): RulesChange['moves'] {
  const mayBeTodays = ownReports(folder).hasRecord() && hasStamp(folder) &&
    areReportsBehind(folder, grades);
  return mayBeTodays ? undefined : findMovedTotals(folder, grades);
}

/** A policy of today's version says nothing about the reports, so only a move that shows counts. */
function findChangeOfOldGradings(folder: string, grades: ClassGrades): RulesChange | undefined {
  if (!hasGradingBeforeSchema8(grades.people.owners.keys())) return undefined;
  if (areReportsBehind(folder, grades)) return undefined;
  // Somebody's edit of the file is no change of rules.
  const own = ownReports(folder);
  if (own.hasRecord() && !own.isUnchanged(COMPARED_REPORT)) return undefined;
  const moves = findMovedTotals(folder, grades) ?? [];
  return moves.length === 0 ? undefined : {from: RULES_VERSION, moves};
}

/** A clone without reports took up the rules first. This clone may have those of that moment. */
function compareAfterPull(folder: string, runs: readonly RunLine[]): RulesChange['moves'] {
  const {at} = listRulesChanges(runs).at(-1)!;
  const handIns = new HandIns();
  handIns.read(journalFile(folder), {before: at});
  if (handIns.runs.length === 0) return undefined;
  const grades = wholeClassGrades(handIns);
  return areReportsBehind(folder, grades) ? undefined : findMovedTotals(folder, grades);
}
