/**
 * Finds what today's rules change in a course, before a command replaces the old reports.
 *
 * The change is recorded in a class list. That line belongs to no act, so it outlasts an undo and
 * `compact`, and git brings it to every clone.
 * Promises: nothing is written.
 * Read next: course-journal.ts, which records it; commands/items/rules-items.ts, which words it.
 */
import {definedFields} from '../../host/json';
import {hasGradingBeforeSchema8, todaysRulesVersion} from '../journal/former-rules';
import type {RulesChange} from '../journal/former-rules';
import {HandIns} from '../journal/hand-ins';
import {journalFile} from '../journal/journal';
import type {RunLine} from '../journal/journal';
import {classListsIn, policyThatStands} from '../journal/telling-runs';
import {hasGroupNewInVersion4} from '../people/section-cells';
import {sectionsIn} from '../people/sections';
import {wholeClassGrades} from '../points/class-grades';
import type {ClassGrades} from '../points/class-grades';
import {ownReports} from '../reports/writing/report-files';
import {areReportsBehind, hasStamp} from '../reports/writing/report-stamp';
import {COMPARED_REPORT, findMovedTotals} from '../reports/reported-totals';

/** Returns the change that the journal lacks so far. @param folder has the reports. */
export function findRulesChange(folder: string, grades: ClassGrades): RulesChange | undefined {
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

/** Returns the version that the reports went by, unless today's rules cannot move this class. */
export function findFormerRules({journal, run, people, labs}: ClassGrades): number | undefined {
  const from = policyThatStands(journal?.runs ?? [])?.formerRules;
  if (from !== 3) return from;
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
  return [...Map.groupBy(lists, list => list.formerRules ?? todaysRulesVersion(list.policy))]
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
  return moves.length === 0 ? undefined : {from: todaysRulesVersion(grades.run.policy), moves};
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
