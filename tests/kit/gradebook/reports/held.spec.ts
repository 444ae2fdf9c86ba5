/**
 * A grade that is held back: whatever came out, no file for students or platforms differs by it.
 *
 * Read next: ../../../../docs/policy.md, "A grade that is held back".
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import type {Grade} from '../../../../harness/grade/model/grade';
import {FORMATS, ONE_FORMATS} from '../../../../harness/gradebook/reports/formats/formats';
import {gradeTable} from '../../../../harness/gradebook/reports/grade-table';
import {htmlReport} from '../../../../harness/gradebook/reports/html/html-report';
import {coreLabs} from '../../../../harness/scenario/labs';
import {context, failed, grade, lab, scenario} from './formats/example-grades';

const HELD = 'asked about lab 3 on Monday';
const KIM = {id: '4711', name: 'Kim Lee', email: 'kim@uni.example'};
const ADA = grade([lab([scenario({points: 0.5})])], {
  submission: 'ada', student: {id: '4712', name: 'Ada Lovelace', email: 'ada@uni.example'},
});
const CANVAS = {
  text: 'Student,ID,SIS Login ID,Section,Raft (901),Lab 5 (902)\n' +
    '"Lee, Kim",11,kim@uni.example,Monday,3,2\n"Lovelace, Ada",12,ada@uni.example,Monday,1,1\n',
  columns: [{title: 'Raft (901)'}, {title: 'Lab 5 (902)', lab: 5}],
};
const MOODLE = {
  text: 'Identifier,Full name,Email address,Grade\nParticipant 1,Kim Lee,kim@uni.example,3\n' +
    'Participant 2,Ada Lovelace,ada@uni.example,1\n',
};

/** Texts and points of every kind that a grade has. */
const outcome: fc.Arbitrary<Partial<Grade>> = fc.record({
  text: fc.string({minLength: 1, maxLength: 20}), points: fc.integer({min: 0, max: 9_999}),
  isRefused: fc.boolean(), isOverridden: fc.boolean(),
}).map(({text, points, isRefused, isOverridden}) => {
  const some = points / 100;
  const labs = isRefused ? [] : [lab([
    scenario({points: some, pointsMost: 100, title: text}),
    failed({reason: text, text, title: text, broke: ['Log Matching']}),
  ], {pointsMost: 1, safetyBroken: ['Log Matching']})];
  return {
    labs, points: some, total: some, typeErrors: [text], typePenalty: some, slips: [text],
    passedOver: [text], newestRefused: text, ...isRefused ? {refused: text} : {},
    ...isOverridden ? {override: {points: some, why: text}} : {},
    late: [{lab: 5, submittedAt: '2026-11-03T10:00:00Z', dueAt: '2026-11-01T10:00:00Z',
      daysLate: 2, daysFree: 0, points: some}],
  };
});

function kim(change: Partial<Grade>): Grade {
  return {...grade([]), submission: 'kim', student: KIM, held: HELD, ...change};
}

/** All files but those that only the instructor reads. */
function filesFor(held: Grade): ReadonlyMap<string, string> {
  const around = context({canvas: CANVAS, moodle: MOODLE});
  const files = [...FORMATS, htmlReport].flatMap(maker => [...maker.write([ADA, held], around)]);
  return new Map(files.filter(([name]) => name !== 'kim.json' && !name.startsWith('report/'))
    .map(([name, content]) => [name, String(content)]));
}

describe('a grade that is held back', () => {
  it('changes no file for students and platforms, whatever it is', async () => {
    await fc.assert(fc.property(outcome, outcome, (one, other) => {
      expect([...filesFor(kim(one))]).to.deep.equal([...filesFor(kim(other))]);
    }), {seed: 1, numRuns: 40});
  });

  it('changes no report of a single submission, except the instructor\'s', async () => {
    await fc.assert(fc.property(outcome, outcome, (one, other) => {
      for (const format of ONE_FORMATS.filter(({name}) => name !== 'json')) {
        expect(format.write(kim(one)), format.name).to.deep.equal(format.write(kim(other)));
      }
    }), {seed: 1, numRuns: 40});
  });

  it('leaves what gradebooks have, and gives its student no file', () => {
    const files = filesFor(kim({labs: ADA.labs, total: 0.5}));
    expect(files.get('canvas.csv')).to.include('Student').and.not.include('kim');
    expect(files.get('moodle-worksheet.csv')).to.include('Identifier').and.not.include('kim');
    expect(files.get('moodle.csv')).to.include('ada@uni.example').and.not.include('kim');
    expect([...files.keys()].filter(name => name.includes('kim'))).to.deep.equal([]);
    expect([...files.keys()]).to.include('feedback/ada.html');
    for (const text of files.values()) expect(text).to.not.include(HELD);
  });

  it('is told to the instructor, with the reason', () => {
    const [ada, held] = gradeTable([ADA, kim({})], coreLabs()).slice(1);
    expect(held).to.include(`held back: ${HELD}`);
    expect(ada).to.not.include('held back');
    const pages = htmlReport.write([ADA, kim({})], context());
    expect(pages.get('report/index.html')).to.include(`held back: ${HELD}`);
    expect(pages.get('report/submissions/kim.html')).to.include(HELD);
  });
});
