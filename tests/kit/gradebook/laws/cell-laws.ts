/**
 * Says what each report must show of the model's grades, and compares the two.
 *
 * Read next: cell-model.ts; trials/shown-cells.ts.
 */
import {expect} from 'chai';
import {idOf} from '../trials/event-files';
import * as shown from '../trials/shown-cells';
import type {Field, Shown} from '../trials/shown-cells';
import type {CellStaff} from '../trials/trial-cells';
import {CELL_LABS, CELLS, COLUMNS, LISTS, STUDENTS} from './cell-model';
import type {ModelGrade} from './cell-model';

interface Signs {
  readonly excused: string;
  readonly empty: string;
}

const BLANK: Signs = {excused: '', empty: ''};
const OTHER_CELLS = [...COLUMNS, ...LISTS];

function spellGrade(grade: ModelGrade, {excused, empty}: Signs): Shown {
  const spell = (points: number | 'excused' | undefined): string =>
    (points === 'excused' ? excused : String(points ?? empty));
  const cells = grade.cells.map(({name, state, points}) =>
    [name, spell(state === 'excused' ? state : points)] as const);
  return {
    ...Object.fromEntries([...CELLS.map(name => [name, empty] as const), ...cells]),
    total: spell(grade.total), maximum: spell(grade.maximum), uploaded: spell(grade.uploaded),
  };
}

/** A report with all details shows 0 in place of a total that does not exist yet. */
function spellDetails(grade: ModelGrade, signs = BLANK): Shown {
  const cells = grade.cells.map(cell => (cell.state === 'missed' ? {...cell, points: 0} : cell));
  return spellGrade({...grade, cells, total: grade.total ?? 0}, signs);
}

/** A field that the report lacks counts as empty. */
function expectFields(
  where: string, found: Shown, wanted: Shown, fields: readonly Field[], empty = '',
): void {
  const pick = (all: Shown): string =>
    fields.map(field => `${field}: ${all[field] ?? empty}`).join(', ');
  const [has, needs] = [pick(found), pick(wanted)];
  expect(has === needs, `${where} has\n  ${has}\nin place of\n  ${needs}\n`).to.equal(true);
}

/** @param isWhole is false after a command that may leave unchanged labs out of canvas.csv. */
export function expectGradebooks(staff: CellStaff, {isWhole}: {isWhole: boolean}): void {
  const {model, setting: {platform, freeDays}, files: {course}} = staff;
  // grades.csv has the details of tests, so it lists only the labs in which some work counts.
  const testedLabs = CELL_LABS.filter(lab =>
    STUDENTS.some(who => model.find('work', who, lab) && !model.isExcused(who, lab)));
  for (const who of STUDENTS) {
    const [id, grade] = [idOf(who), model.grade(who)];
    expectFields(`totals.csv for ${id}`, shown.readTotals(course, id), {
      ...spellGrade(grade, BLANK), ...grade.total === undefined && {maximum: ''},
      ...freeDays > 0 && {'free days': String(grade.freeDaysLeft)},
    }, [...CELLS, 'total', 'maximum', 'free days']);
    expectFields(`grades.csv for ${id}`, shown.readGrades(course, id), spellDetails(grade),
      [...testedLabs, ...OTHER_CELLS, 'total', 'maximum']);
    if (platform === 'Moodle') {
      expectFields(`moodle.csv for ${id}`, shown.readMoodle(course, id),
        spellGrade(grade, {excused: '-', empty: '-'}), [...CELLS, 'uploaded'], '-');
    }
    if (platform.startsWith('Canvas')) expectCanvas(staff, who, isWhole);
  }
}

function expectCanvas({model, setting, files}: CellStaff, who: number, isWhole: boolean): void {
  const found = shown.readCanvas(files.course, idOf(who));
  const optional = [...CELL_LABS, 'review1', 'review2'] as const;
  const fields: Field[] =
    [...optional.filter(cell => isWhole || cell in found), 'midterm', ...LISTS];
  if (setting.platform === 'Canvas') fields.push('uploaded');
  // An excuse from a cell that has not begun may be sent early, or may replace an earlier mark.
  const early = CELLS.filter(cell => found[cell] === 'EX' && model.isExcused(who, cell));
  expectFields(`canvas.csv for ${idOf(who)}`, found, {
    ...spellGrade(model.grade(who), {excused: 'EX', empty: ''}),
    ...Object.fromEntries(early.map(cell => [cell, 'EX'])),
  }, fields);
}

export function expectWorksheet({model, files}: CellStaff): void {
  for (const who of STUDENTS) {
    expectFields(`the worksheet for ${idOf(who)}`, shown.readWorksheet(files.course, idOf(who)),
      spellGrade(model.grade(who), BLANK), ['uploaded']);
  }
}

/** Returns the number of rows that it has compared. */
export function expectTable({model}: CellStaff, printed: string): number {
  const rows = STUDENTS.flatMap(who => {
    const found = shown.readTable(printed, idOf(who));
    return found === undefined ? [] : {who, found};
  });
  for (const {who, found} of rows) {
    const {total = '-', uploaded = total} = found;
    const wanted = spellGrade(model.grade(who), {excused: 'excused', empty: '-'});
    // A grading prints only its own students, and no column in which none of them has points.
    const fields = ([...CELLS, 'total', 'uploaded'] as const)
      .filter(field => field in found || wanted[field] !== 'excused');
    expectFields(`the printed table for ${idOf(who)}`, {...found, uploaded}, wanted, fields, '-');
  }
  return rows.length;
}

/** The staff must have asked for the reports 'json' and 'html'. */
export function expectPages({model, files: {course}}: CellStaff): void {
  for (const who of STUDENTS) {
    const [id, grade] = [idOf(who), model.grade(who)];
    const fields = [...OTHER_CELLS, 'total', 'maximum'] as const;
    expectFields(`${id}.json`, shown.readJson(course, id), spellDetails(grade), fields);
    const row = shown.readClassPage(course, id);
    const inClass = spellDetails(grade, {excused: 'excused', empty: ''});
    expectFields(`the class page for ${id}`, row, inClass,
      grade.total === undefined ? OTHER_CELLS : fields);
    if (grade.total === undefined) expect(row.total, `the total of ${id}`).to.equal('');
    const isScaled = grade.total !== undefined && grade.excusedWorth > 0;
    for (const folder of ['feedback', 'report/submissions']) {
      expectFields(`${folder}/${id}.html`, shown.readPage(course, id, folder),
        {...spellDetails(grade), ...!isScaled && {uploaded: ''}}, [...fields, 'uploaded']);
    }
  }
}

/**
 * Compares the staff's view after a further lab, which has only anonymous work.
 *
 * Such a lab is overdue for nobody. So it is only in the maximum of a student without a graded lab.
 *
 * @param senders have earned all its points.
 */
export function expectAnonymousView(
  {model, files: {course}}: CellStaff, worth: number, senders: readonly string[],
): void {
  const named = STUDENTS.map(who => {
    const {cells, total, maximum} = model.grade(who);
    const hasLab = cells.some(({name, state}) => typeof name === 'number' && state === 'graded');
    return {id: idOf(who), total, maximum: hasLab ? maximum : maximum + worth, hasLab};
  });
  const anonymous = senders.map(id => ({id, total: worth, maximum: worth}));
  // If no other lab has work that counts, the staff's pages have only the anonymous submissions.
  const rows = [...named.some(({hasLab}) => hasLab) ? named : [], ...anonymous];
  for (const {id, total, maximum} of rows.filter(row => row.total !== undefined)) {
    const wanted = {total: String(total), maximum: String(maximum)};
    for (const [where, found] of Object.entries({
      'totals.csv': shown.readTotals(course, id),
      'the class page': shown.readClassPage(course, id),
      'the staff\'s page': shown.readPage(course, id, 'report/submissions'),
    })) {
      expectFields(`with hidden names, ${where} for ${id}`, found, wanted, ['total', 'maximum']);
    }
  }
}
