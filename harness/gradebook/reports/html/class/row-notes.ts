/**
 * The words in a row of the class's table.
 *
 * Promises: the page of one lab tells only of that lab, and of the submission as a whole.
 * Read next: class-table.ts.
 */
import {gradedExtras} from '../../../../grade/model/extras';
import type {Grade, LabGrade} from '../../../../grade/model/grade';
import {freeTime} from '../../../model/lateness';
import {isChange, labLines} from '../../../../grade/model/score-sheet';
import type {ScoreLine} from '../../../../grade/model/score-sheet';
import {needsUnwrittenCode} from '../../../points/missing-files';
import {listChanges, noteLines} from '../../formats/line-words';
import {touchesLab} from '../../items/item';
import {isWaitingSender} from '../../senders';
import {isKnownToHaveNothing, labState} from '../../lab-states';
import {describeMissingFiles} from '../../missing-file-words';
import {isNotCompiling} from '../../mistakes';
import type {MadeMistake} from '../../mistakes';
import {listStepSentences} from '../../step-gains';
import {nameOf, submissionsInWords} from '../class-view';
import type {Entry} from '../class-view';
import {FLAG_WORDS, flagTitle} from '../flags';
import type {FlaggedSubject} from '../flags';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, signedText} from '../markup';

interface NoteScope {
  /** The default is all labs. */
  readonly lab: number | undefined;
  readonly first: MadeMistake | undefined;
}

export function rowNotes(entry: Entry, {lab, first}: NoteScope): Content {
  const {grade} = entry;
  const isMeant = (part: {readonly lab: number}): boolean => lab === undefined || part.lab === lab;
  const prefix = (number: number): string => (lab === undefined ? `Lab ${number}: ` : '');
  const labs = grade.labs.filter(isMeant);
  const lines: Content[] = flagsInLab(entry, lab).map(own =>
    html`<b>${FLAG_WORDS[own.flag].mark} ${flagTitle(own)}:</b> ${brief(own.detail, 90)}`);
  lines.push(...labs.flatMap(graded =>
    describeMissingFiles(graded).map(fact => prefix(graded.lab) + fact)));
  if (first !== undefined && !isNotCompiling(first)) {
    lines.push(prefix(first.lab.lab) + brief(first.title, 120));
  }
  const asides: Content[] = [
    ...flagsInLab({flags: entry.settledFlags ?? []}, lab)
      .map(flag => `${flagTitle(flag)}, marked by hand`),
    ...unwritten(labs).map(([number, words]) => prefix(number) + words),
    ...labs.flatMap(listStepSentences),
    ...isWaitingSender(grade) ? ['not in students.csv, and so in no gradebook'] : [],
    ...grade.held === undefined ? [] : [`held back: ${brief(grade.held, 90)}`],
    ...grade.override === undefined ? [] : ['overridden by the instructor'],
    ...(grade.adjustments ?? []).filter(isMeant).map(({lab: number, points, reason}) =>
      `${prefix(number)}${signedText(points)} by hand (${brief(reason, 60)})`),
    ...noteLines(listNotedLines(grade, lab), signedText),
    ...labs.filter(({handIns = []}) => new Set(handIns.map(({points}) => points)).size > 1)
      .map(graded =>
        html`${prefix(graded.lab)}submitted again, ${submissionsInWords(grade, graded)}`),
    ...lab === undefined ? notesOnTerm(grade) : [],
  ];
  return [
    lines.map(line => html`<div>${line}</div>`),
    asides.map(line => html`<div class="quiet small">${line}</div>`),
  ];
}

/** Adjustments and an override have their own notes, and a lab's page has a column for lateness. */
function listNotedLines(grade: Grade, lab: number | undefined): readonly ScoreLine[] {
  const lines = lab === undefined ? listChanges(grade)
    : labLines(grade, lab).filter(line => isChange(line) && line.kind !== 'lateness');
  return lines.filter(({kind}) => !['adjustment', 'rounding', 'override'].includes(kind));
}

export function flagsInLab(
  {flags}: Pick<Entry, 'flags'>, lab: number | undefined,
): readonly FlaggedSubject[] {
  return flags.filter(({labs}) => lab === undefined || touchesLab(labs, lab));
}

/** The id is left out if the name shows it already. */
export function whoInWords({grade, distinction, team, sections}: Entry): Content {
  const {id = ''} = grade.student ?? {};
  const isShown = id === '' || id === distinction || id === nameOf(grade);
  const words = [...isShown ? [] : [id], ...showTeam(team, grade), ...sections];
  return words.length === 0 ? NOTHING
    : html` <span class="quiet small">${words.map(word => brief(word, 40)).join(' · ')}</span>`;
}

/** A group's submission is called by the team's name, to which Canvas adds a number. */
function showTeam(team: string | undefined, grade: Grade): readonly string[] {
  if (team === undefined || team === grade.student?.id) return [];
  return nameOf(grade).includes(team) ? [] : [team.replace(/_\d{3,}$/, '')];
}

export function timeliness(grade: Grade, lab: number): string {
  const state = labState(grade, lab);
  if (state !== 'graded') return state === 'handed in nothing' ? 'nothing' : state;
  if (grade.awaitingTime?.includes(lab)) return 'no time';
  const late = grade.late.find(lateness => lateness.lab === lab);
  if (late === undefined) {
    const counted = grade.accounts?.find(account => account.lab === lab)
      ?.attempts.find(({isCounted}) => isCounted);
    return counted?.isLatenessUnknown ? 'may be late' : 'not late';
  }
  if (late.isTimeUnknown === true) return 'late, time unknown';
  return `${late.hours ? countOf(late.hours.late, 'hour') : countOf(late.daysLate, 'day')} late`;
}

function notesOnTerm(grade: Grade): readonly string[] {
  const notes: string[] = [];
  const {unit, used, left} = freeTime(grade);
  if (grade.unwitnessed !== undefined) notes.push('no submission, and no 0 yet');
  else if (grade.handedInNothing && grade.maybeAlso) {
    notes.push('an unmatched submission may be theirs');
  } else if (isKnownToHaveNothing(grade)) notes.push('nothing was handed in');
  for (const {lab, safetyBroken} of grade.labs) {
    if (safetyBroken !== undefined) notes.push(`Lab ${lab} can lose data`);
  }
  for (const lab of grade.awaitingTime ?? []) notes.push(`Lab ${lab} waits for a submission time`);
  for (const {lab, isForfeited} of grade.late) {
    if (isForfeited === true) notes.push(`Lab ${lab} earns nothing, which saves its ${unit}s`);
  }
  const rest = left === undefined ? '' : `, ${left} left`;
  if (used > 0) notes.push(`${countOf(used, unit)} used${rest}`);
  for (const {kind, answers, result} of gradedExtras(grade)) {
    if (answers === undefined) notes.push(`${kind}: ${result}`);
  }
  if (grade.release !== undefined) notes.push(`release ${grade.release}`);
  return notes;
}

/** Only the first lab of either kind is told, because later ones mostly lack more. */
function unwritten(labs: readonly LabGrade[]): readonly (readonly [number, string])[] {
  const lacking = labs.map(({lab, scenarios}) => ({
    lab,
    testCount: scenarios.length,
    waitingCount: scenarios.filter(needsUnwrittenCode).length,
  })).filter(({waitingCount}) => waitingCount > 0);
  const begun = lacking.find(({testCount, waitingCount}) => waitingCount < testCount);
  const notBegun = lacking.find(({testCount, waitingCount}) => waitingCount === testCount);
  const notes: (readonly [number, string])[] = [];
  if (begun !== undefined) {
    const waiting = countOf(begun.waitingCount, 'test needs', 'tests need');
    notes.push([begun.lab, `${waiting} code that is not written`]);
  }
  if (notBegun !== undefined) notes.push([notBegun.lab, 'not begun']);
  return notes;
}
