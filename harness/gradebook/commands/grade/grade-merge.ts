/**
 * `flotilla grade merge`: the results of shards, and of runs over different labs, made one class.
 *
 * Promises: exit 1 when shards or submissions are missing, so that no script takes a part for the
 * whole; 2 when the results do not belong together, and then nothing has changed. What was merged
 * is in the one journal of the results before any report is written.
 * Read next: upkeep/merge.ts; upkeep/one-journal.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {newAct} from '../../journal/acts';
import type {ActLine} from '../../journal/acts';
import {classGradesInFolder} from '../../points/class-grades';
import {findGradedRules, findTermJournal, isDefaultPolicy} from '../../journal/graded-rules';
import {hasGradingBeforeSchema8} from '../../journal/former-rules';
import {journalFile, journalsIn, lockResults} from '../../journal/journal';
import type {JournalLine, RunLine} from '../../journal/journal';
import {copyKeptFiles, keptFolderWithin, readNamedChecksums} from '../../journal/kept-files';
import {renewedPolicy, settleBy} from '../../journal/last-policy';
import type {PolicyFrom} from '../../journal/last-policy';
import {acceptFileTimes} from '../../points/time/file-times';
import {pointsByStudent} from '../../points/point-changes';
import {tidy} from '../../../feedback/report/look';
import {turnsRuleOn} from '../../../scenario/course/default-rules';
import {counted} from '../../../world/text-layout';
import {FolderInUse} from '../../../system/folder-lock';
import {refuseLostPoints} from '../items/extra-notes';
import {labsAsked, policyAsked, policyEditedSince} from '../grade-options';
import {findOpenDoubts, report, sayWhatIsNext} from './grade-report';
import {setUpReporting} from './grade-reporting';
import type {Reporting, ReportingOptions} from './grade-reporting';
import {mergedScope, movesSince} from '../moved-elsewhere';
import type {TimeFlags} from './required-times';
import {notesOnRules} from '../items/rules-items';
import {leave, print} from '../../../cli/leave';
import {copyFindings} from '../../reports/findings';
import {WrongUse} from '../../../system/wrong-use';
import {linesOfRoster} from '../../grading/roster-correction';
import {studentsOf} from '../../../grade/model/grade';
import {naming} from '../../people/name-list';
import {doubtsAboutList} from '../../people/rosters/old-lines';
import {notesOnStudents} from '../../points/policy-notes';
import {addAbsentMembers} from '../../upkeep/absent-members';
import {journalFilesOf, merge} from '../../upkeep/merge';
import type {Merged} from '../../upkeep/merge';
import {gatherInto} from '../../upkeep/one-journal';
import {warn} from '../run-checks';
import {adviseOnFailure} from '../unfinished-acts';

export interface MergeCommandOptions extends ReportingOptions, TimeFlags {
  readonly policy?: string;
  readonly roster?: string;
  readonly lab?: readonly string[];
  readonly anyway?: boolean;
}

export async function gradeMergeCommand(
  folders: readonly string[], options: MergeCommandOptions,
): Promise<void> {
  await adviseOnFailure(journalFile(options.out), () => mergeAndLeave(folders, options));
}

async function mergeAndLeave(
  folders: readonly string[], options: MergeCommandOptions,
): Promise<void> {
  const named = folders.flatMap(journalFilesOf);
  const reporting = setUpReporting(options);
  const file = journalFile(reporting.outFolder);
  const {outFolder} = reporting;
  const sources = [...new Set([...journalsIn(outFolder), ...named].map(one => path.resolve(one)))];
  const termJournal = findTermJournal(file, sources);
  const asked = options.policy === undefined ? undefined
    : {policy: policyAsked(options.policy, termJournal), policyFile: options.policy};
  if (asked !== undefined) refuseLostPoints(asked.policy, asked.policyFile, outFolder);
  const labs = listCorrectedLabs(options);
  const before = pointsByStudent(classGradesInFolder(outFolder));
  try {
    const first = merge(sources, {...asked, outFolder});
    const decided = asked ?? policyWithRulesOf(termJournal, first.run);
    const edited = decided === undefined ? policyEditedSince(first.run, outFolder) : undefined;
    const from = decided ?? edited ?? renewedPolicy(first.run);
    const lines = options.roster === undefined ? []
      : linesOfRoster(options.roster, first, labs, note => print(tidy(note, reporting.look)));
    checkRoster(lines, first, options);
    const accepting = options.fileTimes === true
      ? acceptFileTimes(merge(sources, {...from, outFolder}), labs) : undefined;
    const scope = before.length === 0 ? undefined : mergedScope(file, sources);
    for (const note of notesOnFolders(sources, first)) print(tidy(note, reporting.look));
    keep(file, sources, {from, lines, accepting});
    const {notes, missingShards} = first;
    const isWhole = lines.length === 0 && from === asked && accepting === undefined &&
      !first.handIns.acts.some(({type}) => type === 'undo' || type === 'forget');
    const merged = isWhole ? first : {...merge([file], {...from, outFolder}), notes, missingShards};
    copyFindings(named.map(source => path.dirname(source)), outFolder, merged);
    const strangers = from === undefined ? []
      : notesOnStudents(from.policy, merged.grades.map(grade =>
        ({names: merged.standingOf(grade).names, students: studentsOf(grade)})));
    const idle = lines.length === 0 ? [] : naming('In the roster, but nothing was handed in',
      merged.grades.filter(one => one.handedInNothing === true).map(one => one.submission));
    const moves = scope && movesSince(before, merged, {scope});
    await leave(tell(merged, reporting, {
      first: [...edited?.notes ?? [], ...idle, ...strangers],
      last: moves === undefined ? [] : [...moves.lines, moves.verdict],
    }));
  } catch (error) {
    if (error instanceof FolderInUse) {
      throw new WrongUse(`another run is writing to ${reporting.outShown}/ (${error.message})`);
    }
    throw error;
  }
}

/** @throws WrongUse */
function checkRoster(
  lines: readonly JournalLine[], {people, handIns}: Merged, {anyway}: MergeCommandOptions,
): void {
  const doubts = lines.filter(line => line.kind === 'people')
    .flatMap(list => doubtsAboutList(list, {people, journal: handIns}));
  if (doubts.length > 0 && anyway !== true) {
    throw new WrongUse(`nothing was merged. ${doubts.join(' ')} If you mean it, add --anyway`);
  }
  warn(doubts);
}

/** @throws WrongUse */
function listCorrectedLabs({lab, roster}: MergeCommandOptions): readonly number[] | undefined {
  if (lab !== undefined && roster === undefined) {
    throw new WrongUse('--lab says which lab a roster corrects: give --roster, too');
  }
  return lab && labsAsked(lab).map(({number}) => number);
}

/**
 * A shard that began in an empty folder has the default rules, although the term may lack them.
 * Its policy is then decided again, by the rules of the term's journal.
 *
 * @throws WrongUse
 */
function policyWithRulesOf(termJournal: string, run: RunLine): PolicyFrom | undefined {
  const graded = findGradedRules(termJournal);
  if (graded === undefined || !turnsRuleOn(graded, run.policy)) return undefined;
  const {policyFile} = run;
  if (policyFile === undefined && isDefaultPolicy(run)) {
    return {policy: policyAsked(undefined, termJournal)};
  }
  if (policyFile !== undefined && fs.existsSync(policyFile)) {
    return {policy: policyAsked(policyFile, termJournal), policyFile};
  }
  throw new WrongUse('the new results have a safety cap or step points that the earlier ones ' +
    'lack, and their policy\'s file is not here: name it with --policy');
}

/** Each folder has its own reports. Its journal is read again only if it may be old. */
function notesOnFolders(sources: readonly string[], {handIns}: Merged): readonly string[] {
  const hasFormerRules = handIns.runs.some(({formerRules}) => formerRules !== undefined);
  if (!hasFormerRules && !hasGradingBeforeSchema8(handIns.all)) return [];
  const folders = [...new Set(sources.map(source => path.dirname(source)))];
  return [...new Set(folders.flatMap(folder => notesOnRules(folder, classGradesInFolder(folder))))];
}

/** Writes all that was merged, and the policy, into one journal. */
function keep(
  file: string, sources: readonly string[], {from, lines, accepting}: {
    readonly from: PolicyFrom | undefined; readonly lines: readonly JournalLine[];
    /** The act for --file-times. An undo of the merge takes it back. */
    readonly accepting: ActLine | undefined;
  },
): void {
  const act = newAct({type: 'merge'});
  const unlock = lockResults(file);
  try {
    const stamped = accepting === undefined ? [] : [{...accepting, merge: act.id}];
    gatherInto(file, sources, [...lines, ...stamped], act);
    bringKeptFiles(file, sources);
    addAbsentMembers(file, lines.flatMap(line => (line.kind === 'people' ? line.members : []))
      .filter(({handedInNothing}) => handedInNothing === true), act);
  } finally {
    unlock();
  }
  if (from !== undefined) settleBy([file], from, act);
}

/** A forgotten student's files stay behind, because the merged journal does not name them. */
function bringKeptFiles(file: string, sources: readonly string[]): void {
  const folder = path.dirname(file);
  const others = new Set(sources.map(source => path.dirname(source)));
  others.delete(folder);
  if (others.size === 0) return;
  const named = readNamedChecksums([file]);
  for (const other of others) {
    copyKeptFiles(keptFolderWithin(other), keptFolderWithin(folder), named);
  }
}

/** The exit code. */
function tell(merged: Merged, reporting: Reporting, {first, last}: {
  readonly first: readonly string[]; readonly last: readonly string[];
}): number {
  const {grades, absent, notes, missingShards} = merged;
  const {length} = grades.filter(grade => grade.handedInNothing !== true);
  print(`Merged: ${counted(length, 'submission')} of ${length + absent.length}`);
  for (const note of [...notes, ...first]) print(tidy(note, reporting.look));
  if (missingShards.length > 0) print(`Missing shards: ${missingShards.join(', ')}`);
  const code = report(merged, reporting);
  for (const line of last) print(tidy(line, reporting.look));
  sayWhatIsNext(merged, reporting, {doubts: findOpenDoubts(merged, reporting)});
  return missingShards.length + absent.length > 0 ? 1 : code;
}
