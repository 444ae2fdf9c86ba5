/** Telling people apart: certain keys, names that are enough, and cases for a roster alone. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {moodle} from '../../../../harness/gradebook/reports/formats/moodle';
import type {JournalLine, Member, PeopleLine} from '../../../../harness/gradebook/journal/journal';
import type {Grade, Student} from '../../../../harness/grade/model/grade';
import {flotilla} from '../../cli/run-flotilla';
import {context} from '../reports/formats/example-grades';
import {foundLab, foundLine, madeRun, standingFrom, writtenJournal} from '../grading/made-grades';

const download = (name: string, number: number): string =>
  `${name}_${number}_assignsubmission_file`;
const ADA = {id: 'u1', name: 'Ada Lovelace', email: 'ada@school.example'};
const JOHN = {name: 'John Smith', email: 'john.a@school.example'};
const OTHER_JOHN = {name: 'John Smith', email: 'john.b@school.example'};

/** A lab with a point more for each next submission. */
function lab(
  number: number, names: readonly string[], ...listed: readonly Member[]
): readonly JournalLine[] {
  const at = `2026-10-1${number}T08:00:00.000Z`;
  const members = names.map(name => listed.find(one => one.name === name) ?? {name});
  const absent = listed.filter(({name}) => !names.includes(name))
    .map(one => ({...one, handedInNothing: true}));
  return [
    {...madeRun([], {labs: [number], at}), members: [...members, ...absent]},
    ...members.map(({name, student}: Member, n) => foundLine(name, [foundLab(number, n + 1)], {
      at: at.replace('08', '09'), files: {[number]: 'written'},
      stated: student === undefined ? {} : {students: [student]},
    })),
  ];
}

function list(...members: readonly (readonly [string, Student])[]): PeopleLine {
  return {
    kind: 'people', schema: 3, at: '2026-12-01T08:00:00Z', isCorrection: true,
    members: members.map(([name, student]) => ({name, student})),
  };
}

const totals = (grades: readonly Grade[]): readonly number[] => grades.map(({total}) => total);

describe('the register of people', () => {
  it('knows a student by name whom Moodle numbers anew, as kits before it wrote it', () => {
    const {grades} = standingFrom(...lab(1, [download('Ada Lovelace', 500)]),
      ...lab(3, [download('Ada Lovelace', 930)]));
    expect(grades.map(({submission, total, student}) => [submission, total, student?.name]))
      .to.deep.equal([[download('Ada Lovelace', 930), 2, 'Ada Lovelace']]);
  });

  it('keeps a student together whom a later roster does not find in a Canvas download', () => {
    const inCanvas = {name: 'lovelaceada_4101', student: {canvasId: '4101'}};
    const gradebook = list(['', {...ADA, canvasId: '4101'}]);
    const {grades} = standingFrom({...gradebook, at: '2026-10-11T07:00:00Z'},
      ...lab(1, [inCanvas.name], inCanvas), ...lab(3, ['ada'], {name: 'ada', student: ADA}),
      ...lab(5, [inCanvas.name], inCanvas, {name: 'ada', student: ADA}));
    expect(totals(grades)).to.deep.equal([3]);
  });

  it('reads a roster that lists the downloads of all assignments', () => {
    const roster = [500, 930].map(number =>
      ({name: download('Ada Lovelace', number), student: ADA}));
    const {grades, absent} = standingFrom(...lab(1, [roster[0]!.name], ...roster),
      ...lab(3, [roster[1]!.name], ...roster));
    expect([totals(grades), absent]).to.deep.equal([[2], []]);
  });

  it('asks where two students have a name, and a correction answers without a new run', () => {
    const lines = [
      ...lab(1, [download('John Smith', 500), download('John Smith', 501)]),
      ...lab(3, [download('John Smith', 930)]),
    ];
    const {grades} = standingFrom(...lines);
    expect(totals(grades)).to.deep.equal([1, 2, 1]);
    expect(grades.map(({maybeAlso = []}) => maybeAlso.length)).to.deep.equal([1, 1, 2]);
    const corrected = standingFrom(...lines, list([download('John Smith', 500), JOHN],
      [download('John Smith', 501), OTHER_JOHN], [download('John Smith', 930), OTHER_JOHN]));
    expect(totals(corrected.grades)).to.deep.equal([1, 3]);
    expect(corrected.grades.filter(({maybeAlso}) => maybeAlso !== undefined)).to.deep.equal([]);
  });

  it('follows the newer of two rosters that give two students each other\'s numbers', () => {
    const [ada, ben] = [{id: '17', email: 'ada@x.example'}, {id: '18', email: 'ben@x.example'}];
    const wrong = [
      {name: 'a', student: {...ada, id: '18'}}, {name: 'b', student: {...ben, id: '17'}},
    ];
    const right = [{name: 'a', student: ada}, {name: 'b', student: ben}];
    const {grades} = standingFrom(...lab(1, ['a', 'b'], ...wrong), ...lab(3, ['a', 'b'], ...right));
    expect(grades.map(({student, total}) => [student, total])).to.deep.equal([[ada, 2], [ben, 4]]);
  });

  it('lets no "-" delete a grade in Moodle of somebody whose submission is not known', () => {
    const {grades} = standingFrom(...lab(1, ['Team 3']),
      ...lab(3, ['ada', 'ben'], {name: 'ada', student: ADA}, {name: 'ben', student: JOHN}),
      ...lab(1, ['ben'], {name: 'ben', student: JOHN}), madeRun(['Team 3'], {labs: [5]}));
    const asked = context({});
    const rows = String(moodle.write(grades, asked).get('moodle.csv')).trim().split('\n').slice(1);
    expect(rows).to.deep.equal(['john.a@school.example,,John Smith,1,2,3']);
    expect(asked.told.join('\n')).to.match(/left out, because submissions .* may be theirs: ada$/m);
  });

  it('is corrected by a roster that a merge is given', () => {
    const folder = path.dirname(writtenJournal([...lab(1, ['a']), ...lab(3, ['b'])]));
    const roster = path.join(folder, 'roster.csv');
    fs.writeFileSync(roster, 'file,id\na,17\nb,17\n');
    const merged = (...words: readonly string[]): readonly string[] => {
      const {code, err} = flotilla([
        'grade', 'merge', folder, '--out', folder, '--plain', ...words,
      ]);
      expect([code, err]).to.deep.equal([0, '']);
      return fs.readFileSync(path.join(folder, 'grades.csv'), 'utf8').trim().split('\n').slice(1)
        .map(row => row.split(',').slice(0, 2).join());
    };
    expect(merged()).to.deep.equal(['a,', 'b,']);
    expect(merged('--roster', roster)).to.deep.equal(['b,17']);
    expect(merged(), 'it stands').to.deep.equal(['b,17']);
  });
});
