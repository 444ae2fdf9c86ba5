/**
 * Reads what each report shows of one student's cells, total and maximum, as its reader would.
 *
 * A reader returns only what its report has. So a column that is missing differs from an empty one.
 * Read next: laws/cell-laws.ts, which compares this with the model.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Grade} from '../../../../harness/grade/model/grade';
import {CELLS, COLUMNS, LISTS} from '../laws/cell-model';
import type {CellName} from '../laws/cell-model';
import {titleInCanvas} from './cell-files';
import {readReport} from './kit-process';
import type {Row} from './kit-process';

export type Field = CellName | 'total' | 'maximum' | 'uploaded' | 'free days';
export type Shown = Readonly<Partial<Record<Field, string>>>;
type Titles = readonly (readonly [Field, RegExp | string])[];

const TAG = /<[^>]*>/g;

/** @param labTitle is the pattern of a lab's title, with N for its number. */
function listTitles(labTitle: string): Titles {
  return CELLS.map(cell => [cell, new RegExp(typeof cell === 'number'
    ? `^${labTitle.replace('N', String(cell))}` : `^${cell}(?:$| [(/o])`, 'i')]);
}

function pickFields(row: Row | undefined, titles: Titles): Shown {
  return Object.fromEntries(titles.flatMap(([field, wanted]) => {
    const found = Object.entries(row ?? {})
      .find(([title]) => (typeof wanted === 'string' ? title === wanted : wanted.test(title)));
    return found === undefined ? [] : [[field, found[1]]];
  }));
}

function findRow(course: string, file: string, id: string): Row | undefined {
  return readReport(course, file)
    .find(row => Object.values(row).some(cell => cell === id || cell.startsWith(`${id}@`)));
}

function readResult(course: string, name: string): string {
  return fs.readFileSync(path.join(course, 'results', name), 'utf8');
}

export function readTotals(course: string, id: string): Shown {
  return pickFields(findRow(course, 'totals.csv', id), [
    ...listTitles('lab N\\b'), ['total', 'total'], ['maximum', 'out of'],
    ['free days', 'free days left'],
  ]);
}

export function readGrades(course: string, id: string): Shown {
  return pickFields(findRow(course, 'grades.csv', id),
    [...listTitles('final lab N$'), ['total', 'total'], ['maximum', 'points most']]);
}

export function readCanvas(course: string, id: string): Shown {
  return pickFields(findRow(course, 'canvas.csv', id), [
    ...CELLS.map(cell => [cell, titleInCanvas(cell)] as const),
    ['uploaded', titleInCanvas('total')],
  ]);
}

export function readMoodle(course: string, id: string): Shown {
  return pickFields(findRow(course, 'moodle.csv', id),
    [...listTitles('Lab N\\b'), ['uploaded', 'Total']]);
}

export function readWorksheet(course: string, id: string): Shown {
  return pickFields(findRow(course, 'moodle-worksheet.csv', id), [['uploaded', 'Grade']]);
}

/** A result has no field for a lab's final points. */
export function readJson(course: string, id: string): Shown {
  const grade = JSON.parse(readResult(course, `${id}.json`)) as Grade;
  const pointsByCell = [
    ...COLUMNS.map(cell => [cell, grade.columns?.find(({name}) => name === cell)?.points] as const),
    ...LISTS.map(cell => [cell, grade[cell]?.points] as const),
  ];
  return {
    ...Object.fromEntries(pointsByCell.map(([cell, points]) => [cell, String(points ?? '')])),
    total: String(grade.total), maximum: String(grade.pointsMost),
  };
}

/** The class's table shows a lab's points before lateness, so the labs are left out. */
export function readClassPage(course: string, id: string): Shown {
  const [head = '', body = ''] =
    readResult(course, 'report/all.html').split('<table class="class">')[1]!.split('<tbody>');
  const listTexts = (html: string, cells: RegExp): readonly string[] =>
    [...html.matchAll(cells)].map(([, content]) => content!.replace(TAG, '').trim());
  const titles = listTexts(head, /<th scope="col" class="number[^>]*>(.*?)<\/th>/gs);
  const row = body.split('<tr ').find(own => own.startsWith(`data-find="${id}`)) ?? '';
  const texts = listTexts(row, /<td class="number[^>]*>(.*?)<\/td>/gs)
    .map(text => (text.includes('not graded') ? '' : text));
  const [total = '', maximum = titles[0]!.split(' of ')[1]] = (texts[0] ?? '').split(' of ');
  const cells = Object.fromEntries(titles.map((title, column) => [title, texts[column] ?? '']));
  const others = listTitles('').filter(([field]) => typeof field !== 'number');
  return {...pickFields(cells, others), total, ...maximum !== undefined && {maximum}};
}

/** @param folder has the students' pages, or the staff's. */
export function readPage(course: string, id: string, folder: string): Shown {
  const [, tab = ''] = readResult(course, `${folder}/${id}.html`).split('id="total"');
  const [, total = '', maximum = ''] = /class="count">([\d.]+) of ([\d.]+)/.exec(tab) ?? [];
  const [, uploaded = ''] = /Scaled.*?([\d.]+) of/s.exec(tab.replace(TAG, '')) ?? [];
  const rows = tab.split('<tfoot>')[0]!.split('<tr').slice(1).flatMap(row => {
    const text = `<tr${row}`.replace(TAG, ' ').trim();
    const points = /([\d.]+) of [\d.]+$/.exec(text)?.[1];
    return points === undefined ? [] : [[text.split(/\W/)[0]!, points] as const];
  });
  const others = listTitles('').filter(([field]) => typeof field !== 'number');
  return {...pickFields(Object.fromEntries(rows), others), total, maximum, uploaded};
}

/** Returns undefined if the command has printed no row for this student. */
export function readTable(printed: string, id: string): Shown | undefined {
  const lines = printed.split('\n');
  const head = lines.find(line => line.startsWith('submission  '));
  const row = lines.find(line => line.startsWith(`${id}  `));
  if (head === undefined || row === undefined) return undefined;
  // A number ends where its title does.
  const cells = [...head.matchAll(/\S+(?: \S+)*/g)].map(({0: title, index}) =>
    [title, row.slice(0, index + title.length).split(' ').at(-1)!] as const);
  return pickFields(Object.fromEntries(cells),
    [...listTitles('N '), ['total', /^total/], ['uploaded', /^scaled total/]]);
}
