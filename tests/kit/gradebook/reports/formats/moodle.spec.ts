/**
 * Moodle: the file for the grade import, and the offline grading worksheet.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {stringify} from 'csv-stringify/sync';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import {checkMoodle, moodle} from '../../../../../harness/gradebook/reports/formats/moodle';
import {context, HOSTILE, hostile, PLAIN, REFUSED, WHOLE} from './example-grades';

const SHEET = [
  'Identifier,"Full name","Email address",Status,Grade,"Maximum Grade","Grade can be changed",' +
    '"Last modified (grade)","Feedback comments"',
  'Participant 501,"Ada Lovelace",ada@example.org,"Submitted for grading",,"3,00",Yes,-,' +
    '"Well, ""so"""',
  'Participant 502,"George Boole",george@example.org,"Submitted for grading","1,00","3,00",No,-,',
  'Participant 503,"Kit O\'Neil",kit@example.org,"No submission",,"3,00",Yes,-,',
  '',
].join('\n');

function of(submission: string, student: Grade['student'] = {}, total = 2.5): Grade {
  return {...PLAIN, submission, student, total};
}

function files(
  grades: readonly Grade[], text?: string,
): {read: Map<string, string>; told: string[]; warned: string[]} {
  const asked = context(text === undefined ? {} : {moodle: {text}});
  const made = moodle.write(grades, asked);
  return {...asked, read: new Map([...made].map(([name, bytes]) => [name, String(bytes)]))};
}

describe('Moodle', () => {
  it('does not say that a student has left while her upload waits to be graded', () => {
    const ben = of('ben', {id: '7'});
    const memory = {
      hasGiven: () => false, noteMark() {}, noteColumn() {}, noteImported() {},
      listImported: () => [{id: '7'}], isForgotten: () => false,
    };
    const told = [[], [ben]].map(unreached => {
      const asked = context({memory, unreached});
      moodle.write([of('ada', {id: '8'})], asked);
      return asked.told.some(line => line.includes('any uploaded mark of 7'));
    });
    expect(told).to.deep.equal([true, false]);
  });

  it('imports grades by email or ID number', () => {
    const {refused: _, ...whole} = WHOLE;
    const {read, told, warned} = files([whole, of('ben', {id: '7'}), of('nobody'),
      {...REFUSED, student: {id: '8'}}]);
    expect(read.get('moodle.csv')).to.equal([
      'Email address,ID number,Full name,Lab 5 Election,Lab 7 Key/value,Total',
      'ada@example.org,s1234,Ada Lovelace,-,0.9,15', ',7,,2,-,2.5', '',
    ].join('\n'));
    expect([...told, ...warned]).to.deep.equal([
      'moodle.csv: 1 submission left out, because no email and no ID number is known: nobody',
      'moodle.csv: fills in: "Lab 5 Election"; "Lab 7 Key/value"; "Total"',
      'moodle.csv: "-" marks points that are not there. Importing it deletes the grade that ' +
        'Moodle has: see lab 5; lab 7',
      'moodle.csv: Moodle refuses the whole file if one grade is above its item\'s maximum, ' +
        'unless your site allows unlimited grades. Lower these, or raise the maximum in Moodle: ' +
        '15 of 3 in total of ada',
    ]);
  });

  it('imports a row for each member of a group', () => {
    const [ada, kit] = [{email: 'ada@example.org'}, {email: 'kit@example.org', name: 'Kit'}];
    const {read} = files([{...of('submission_7', ada), students: [ada, kit]}]);
    expect(read.get('moodle.csv')?.split('\n').slice(1))
      .to.deep.equal(['ada@example.org,,,2,2.5', 'kit@example.org,,Kit,2,2.5', '']);
  });

  it('imports a lab in which nobody is graded, if it was missed or has an adjustment', () => {
    const adjustments = [{lab: 1, points: 2, reason: 'oral'}];
    const {read, warned} = files([{...of('ben', {id: '7'}), adjustments, missed: [2]}]);
    expect(read.get('moodle.csv')).to.include(',Lab 1,Lab 2,Lab 5 Election,Total\n,7,,2,0,2,');
    expect(warned.join()).not.to.include('maximum');
  });

  it('keeps the grade of who was refused', () => {
    const graded = SHEET.replace('"No submission",,', '"No submission","7,00",');
    const {read, told} = files([{...REFUSED, submission: 'Kit ONeil_503_assignsubmission_file'}],
      graded);
    expect(read.get('moodle-worksheet.csv')).to.not.include('Participant');
    expect(told[0]).to.match(/: left unchanged, because .*: Kit ONeil_503.* \(refused\)$/);
  });

  it('takes a group\'s number for no participant\'s', () => {
    const {read, told} = files([of('Team 3_501_assignsubmission_file')], SHEET);
    expect(read.get('moodle-worksheet.csv')).to.not.include('Participant');
    expect(told[1]).to.match(/no row, or more than one, for 1 submission: Team 3_501_assign/);
  });

  it('gives a group\'s points to its members, whom the worksheet names', () => {
    const teams = parse(SHEET.replace('Status', 'Group')
      .replace('Submitted for grading', 'Team 9').replace('"Submitted for grading"', 'Team_3')
      .replace('No submission', 'Team_3').replace('No,-', 'Yes,-')) as string[][];
    const {read} = files([of('Team 3_501_assignsubmission_file')], stringify(teams));
    expect(parse(read.get('moodle-worksheet.csv') ?? '').map(row => `${row[0]} ${row[3]}`))
      .to.deep.equal(['Identifier Grade', 'Participant 502 2,5', 'Participant 503 2,5']);
  });

  it('gives no student the row of the partner after whom their folder is named', () => {
    const ada = of('ada@example.org (Ada)', {email: 'ada@example.org'}, 1);
    const {read, told} = files([ada, of('ada@example.org', {email: 'gone@example.org'})], SHEET);
    expect(read.get('moodle-worksheet.csv')).to.include('ada@example.org,1,');
    expect(told[0]).to.match(/no row, or more than one, for 1 submission: ada@example.org$/);
  });

  it('fills in its worksheet, in its own way of writing numbers', () => {
    const {read, told, warned} = files([
      of('Ada Lovelace_501_assignsubmission_file'), of('b', {email: 'george@example.org'}),
      of('c', {name: 'nobody there'}),
    ], SHEET);
    expect(parse(read.get('moodle-worksheet.csv') ?? '')).to.deep.equal([
      ['Identifier', 'Full name', 'Email address', 'Grade', 'Maximum Grade',
        'Last modified (grade)'],
      ['Participant 501', 'Ada Lovelace', 'ada@example.org', '2,5', '3,00', '-'],
    ]);
    expect(warned[1]).to.equal('moodle-worksheet.csv: Moodle lets nobody change the grade of: b');
    expect(told.slice(1)).to.deep.equal([
      'moodle-worksheet.csv: no row, or more than one, for 1 submission: c',
      'moodle-worksheet.csv: no submission for 1 student: Kit O\'Neil',
    ]);
  });

  it('says when the worksheet counts out of another number', () => {
    const {warned} = files([of('501')], SHEET.replaceAll('"3,00"', '100.00'));
    expect(warned).to.include('moodle-worksheet.csv: the maximum grade in Moodle is 100.00, but ' +
      'the points are out of 3');
  });

  it('reports points that Moodle would skip', () => {
    const bonus = {...of('501', {id: '7'}, 4), adjustments: [{lab: 5, points: 2, reason: 'oral'}]};
    const {warned} = files([bonus], SHEET);
    expect(warned[1]).to.match(/whole file.* in lab 5 of 501; .* in total of 501$/);
    expect(warned[2]).to.match(/skips points above its maximum, .*: 4 of Ada Lovelace$/);
    expect(files([of('501')], SHEET.replace('Maximum Grade', 'Scale')).warned[1])
      .to.include('uses a scale');
  });

  describe('the time of the last grade', () => {
    function rewrite(cell: string, zone: {timeZone?: string}): string {
      const text = SHEET.replace('Yes,-', `Yes,"${cell}"`);
      const asked = context({moodle: {text}, policy: {...DEFAULT_POLICY, ...zone}});
      return parse(moodle.write([of('501')], asked).get('moodle-worksheet.csv')!)[1]![5]!;
    }

    for (const [timeZone, cell, written] of [
      ['America/New_York', 'Monday, 6 July 2026, 12:05 AM', '2026-07-06T00:05:00-04:00'],
      ['Asia/Kolkata', 'Tuesday, 5 January 2027, 6:49 PM', '2027-01-05T18:49:00+05:30'],
      ['Europe/Berlin', 'Sunday, 25 October 2026, 1:59 AM', '2026-10-25T01:59:00+02:00'],
      // This hour comes twice. Moodle would skip a grade from the second if it got the first.
      ['Europe/Berlin', 'Sunday, 25 October 2026, 2:30 AM', '2026-10-25T02:30:00+01:00'],
      ['Europe/Berlin', 'Sunday, 28 March 2027, 3:00 AM', '2027-03-28T03:00:00+02:00'],
      ['Europe/Berlin', '-', '-'],
      ['Europe/Berlin', '5/1/27 18:49', '5/1/27 18:49'],
    ] as const) {
      it(`is ${written} for "${cell}" in ${timeZone}`, () => {
        expect(rewrite(cell, {timeZone})).to.equal(written);
      });
    }

    it('stays if the course has no time zone', () => {
      const cell = 'Tuesday, 5 January 2027, 6:49 PM';
      expect(rewrite(cell, {})).to.equal(cell);
    });
  });

  it('gives the points of every reopened row, however many there are', () => {
    const numbers = Array.from({length: 30}, (_, position) => 600 + position);
    const rows = numbers.map(n => `Participant ${n},S${n},s${n}@example.org,Reopened,,3.00,Yes,-,`);
    const grades = numbers.map(n => of(`s${n}`, {email: `s${n}@example.org`}));
    const {read, warned} = files(grades, [SHEET.split('\n')[0], ...rows].join('\n'));
    expect(read.get('moodle-worksheet.csv')).to.include(',Grade,').and.not.include('Participant');
    expect(warned.join().match(/2\.5 for S6\d\d/g)).to.have.length(30);
  });

  it('refuses another table before anybody is graded', () => {
    expect(() => checkMoodle({text: 'Name;Note\nAda;1\n'}))
      .to.throw(/must have the columns Identifier and Grade.* it has Name; Note$/);
    expect(() => checkMoodle({text: SHEET.replace('Status', 'Grade')})).to.throw(/more than one/);
    expect(() => checkMoodle({text: SHEET})).to.not.throw();
  });

  for (const [name, text] of Object.entries(HOSTILE)) {
    it(`imports no formula and no further row with ${name}`, () => {
      const rows = parse(files([hostile(text), WHOLE]).read.get('moodle.csv') ?? '') as string[][];
      expect(rows.length).to.equal(3);
      for (const cell of rows[1]!) expect(cell).to.not.match(/^[=+@\t\r]|^-.|[\x00-\x1f\x7f-\x9f]/);
    });
  }
});
