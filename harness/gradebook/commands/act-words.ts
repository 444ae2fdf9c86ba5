/**
 * Describes the acts of a journal, for `history`, `undo` and the commands that record them.
 *
 * Read next: journal/acts.ts.
 */
import {listConfirmedCodes, mayConfirmByText} from '../points/confirmations';
import {signed} from '../reports/remarks';
import {excusedKey} from '../journal/acts';
import type {
  ActLine, AdjustEntry, ConfirmedItem, ExcuseEntry, StudentReference,
} from '../journal/acts';
import type {Edit, GivenCell, Owner} from '../journal/edits';
import {checksumOf} from '../../runner/submission/checksum';
import {alignColumns, counted} from '../../world/text-layout';
import {momentWith, offsetMs} from '../model/calendar';
import {momentInWords} from '../model/lateness';
import {oneLine} from '../model/plain-text';
import type {Extension} from '../../grade/model/policy';
import {studentLabel} from '../people/student-label';
import type {HistoryEntry} from '../upkeep/undo';

const MINUTE_MS = 60_000;

/** @param history gives an undo the number of the act that it cancels. */
export function actInWords(act: ActLine, history: readonly HistoryEntry[] = []): string {
  switch (act.type) {
    case 'grade': return `Graded lab ${act.labs.join(', ')} from ${act.source}`;
    case 'regrade': return `Graded lab ${act.labs.join(', ')} again`;
    case 'merge': return 'Merged results';
    case 'edit': return editInWords(act);
    case 'adjust': return adjustmentInWords(act.entries);
    case 'mark':
      return act.summary === undefined ? sheetInWords(act.source, act.lab, act.entries)
        : saveInWords(act.summary, act.lab, act.entries);
    case 'extend': {
      const students = [act.who, ...act.partners ?? []].map(who => whoInWords(who)).join(', ');
      return `Extended lab ${act.lab} for ${students} ${timeInWords(act.extension)}`;
    }
    case 'excuse': return excuseInWords(act.entries);
    case 'worksheet': return `Read Moodle's worksheet for lab ${act.worksheet.labs.join(', ')}`;
    case 'confirm': return confirmationInWords(act.codes ?? [], act.items);
    case 'forget': return 'Forgot a student';
    case 'readmit': return 'Readmitted a forgotten student';
    case 'withdraw': {
      const students = act.entries.map(({who}) => whoInWords(who)).join(', ');
      const what = act.digest === ''
        ? 'the ungraded submission' : `submission ${checksumOf(act.digest)}`;
      return `Withdrew ${what} of ${students} from lab ${act.lab}`;
    }
    case 'undo': {
      const number = history.findLast(entry => entry.act.id === act.undoes)?.number;
      return number === undefined ? 'Undid an earlier change' : `Undid change ${number}`;
    }
  }
}

export function historyLines(
  history: readonly HistoryEntry[], timeZone: string | undefined,
): readonly string[] {
  if (history.length === 0) return ['No change has been recorded yet.'];
  return alignColumns(history.map(({number, act, isUndone}) => {
    const ms = Date.parse(act.at);
    return [
      String(number), momentInWords(momentWith(ms, offsetMs(ms, timeZone) / MINUTE_MS)),
      act.by ?? '-',
      `${act.merge === undefined ? '' : '  merged: '}${actInWords(act, history)}` +
        (isUndone ? ' (undone)' : ''),
    ];
  }), ['right', 'left', 'left', 'left']);
}

function confirmationInWords(codes: readonly string[], items: readonly ConfirmedItem[]): string {
  const parts = [...Map.groupBy(items, ({kind, lab}) => `${kind} ${lab}`).values()].map(own => {
    const {kind, lab} = own[0]!;
    const students = [...new Set(own.flatMap(({who}) => who.map(whoInWords)))];
    const whose = students.length > 2 ? counted(students.length, 'student') : students.join(', ');
    // A match by an id in the file name is stored under this kind too.
    const what = kind === 'matched by name alone' ? 'matched by a guess' : kind;
    return `"${what}"${lab === undefined ? '' : ` in lab ${lab}`}${whose && ` for ${whose}`}`;
  });
  return `Confirmed ${codes.length === 0 ? '' : `${codes.join(', ')}: `}${parts.join('; ')}`;
}

function excuseInWords(entries: readonly ExcuseEntry[]): string {
  const byStudent = Map.groupBy(entries, ({who}) => whoInWords(who));
  const listCells = (student: string): string => {
    const keys = byStudent.get(student)!.map(excusedKey);
    // The labs come first.
    return `${typeof keys[0] === 'number' ? 'lab ' : ''}${keys.join(', ')}`;
  };
  const parts = [...Map.groupBy(byStudent.keys(), listCells)]
    .map(([cells, students]) => `${students.join(', ')} from ${cells}`);
  return `Excused ${parts.join('; ')}`;
}

function editInWords(act: ActLine & Edit): string {
  const {lab, changes, sheet, save} = act;
  if (save !== undefined) return saveInWords(save.summary, lab, changes);
  if (sheet !== undefined) return sheetInWords(sheet.source, lab, sheet.cells);
  const codes = changes.map(({text = '', points}) => (points ? [] : listConfirmedCodes(text)));
  if (mayConfirmByText(act) && codes.length > 0 && codes.every(own => own.length > 0)) {
    return `Confirmed ${[...new Set(codes.flat())].join(', ')}`;
  }
  const byStudent = Map.groupBy(changes, ({who}) => JSON.stringify(who));
  return adjustmentInWords([...byStudent.values()].map(own => {
    const {who, column, points = 0, isAdded} = own[0]!;
    const reason = own.map(({text}) => text).join('\n');
    const part = column === undefined ? {lab} : {column};
    return {who: who!, ...part, points, reason, ...!isAdded && {replaces: true}};
  }));
}

function adjustmentInWords(entries: readonly AdjustEntry[]): string {
  const [{who, lab, column, points, reason, replaces}] = entries as [AdjustEntry];
  const part = column ?? `lab ${lab}`;
  if (entries.length > 1) return `Adjusted ${part} for ${counted(entries.length, 'student')}`;
  const ending = reason === '' ? '' : `: ${oneLine(reason)}`;
  const isComment = column === undefined && points === 0;
  if (isComment) return `Commented on ${part} for ${whoInWords(who)}${ending}`;
  const change = replaces === true ? `to ${points}` : `by ${signed(points)}`;
  return `Adjusted ${part} for ${whoInWords(who)} ${change}${ending}`;
}

function sheetInWords(source: string, lab: number, cells: readonly GivenCell[]): string {
  const cellCount = cells.filter(({isRepeat}) => !isRepeat).length;
  return `Marked lab ${lab} from ${source}: ${counted(cellCount, 'cell')}`;
}

function saveInWords(summary: string, lab: number, owners: readonly Owner[]): string {
  const names = new Set(owners.flatMap(({who, mistake}) => {
    if (who !== undefined) return whoInWords(who);
    return mistake === undefined ? [] : `the mistake ${mistake}`;
  }));
  return `${summary}${names.size === 0 ? '' : ` for ${[...names].join(', ')}`} in lab ${lab}`;
}

function whoInWords(who: StudentReference): string {
  return studentLabel(who, [who.submission]);
}

function timeInWords({due, extraDays = 0, extraHours}: Extension): string {
  if (due !== undefined) return `to ${momentInWords(due)}`;
  return `by ${extraHours === undefined ? counted(extraDays, 'day') : counted(extraHours, 'hour')}`;
}
