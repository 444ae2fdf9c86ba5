/** Each person has a sheet of their own, which names them. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {withDeclaredTeams, withListedStudents}
  from '../../../../harness/gradebook/course-folder/exam-students';
import {examWithSheets, writeExam} from '../../../../harness/gradebook/exams/exam';
import {examineesAmong} from '../../../../harness/gradebook/exams/examinees';
import {readKeptExam, refuseChangedSheets} from '../../../../harness/gradebook/exams/kept-exam';
import {marksOf} from '../../../../harness/gradebook/exams/marks';
import type {Submission} from '../../../../harness/grade/intake/submission';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {madeQuestion} from '../../tutor/quiz/made-question';

const [ADA, BEN] = [{id: 's1', name: 'Ada <b>'}, {email: 'ben@x.example', name: 'Ben Bo'}];
const CLASS: readonly Submission[] = [
  {name: 'team1', path: 'team1', student: ADA, students: [ADA, BEN]},
  {name: 'submission_71', path: '71', student: {id: 's3', name: 'Cleo Cho'}},
];

describe('the people in an exam', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-examinees-'));
  const read = (name: string): string => fs.readFileSync(path.join(folder, name), 'utf8');
  const submissions = examineesAmong(CLASS);
  const wanted = {
    secret: 'ours', count: 1, labs: [3, 4],
    digestsBySubmission: new Map(submissions.map(({name}) => [name, 'code'])),
  };
  before(() => writeExam(folder, examWithSheets(undefined, {
    ...wanted, submissions,
    asked: submissions.map(({name}) => ({submission: name, questions: [madeQuestion(name)]})),
  })));
  after(() => removeFolder(folder));

  it('have a sheet each, with their name and id on every side', () => {
    const sheets = read('sheets.html');
    for (const who of ['Ada &lt;b&gt; (s1)', 'Ben Bo (ben@x.example)', 'Cleo Cho (s3)']) {
      expect(sheets).to.include(`<span translate="no">${who}</span>`).and.include(`${who} · exam`);
    }
    expect(fs.readdirSync(path.join(folder, 'pages'))).to.have.lengthOf(3);
  });

  it('are counted apart, from a list that shows who is who', () => {
    const list = read('answers.csv').replace(/(Ben Bo .*,)\n/, '$1a\n')
      .replace(/(\(s1\).*)/, '$1b');
    fs.writeFileSync(path.join(folder, 'answers.csv'), list);
    expect(marksOf(folder, folder).map(({submission, right, isThere}) =>
      [submission, right, isThere])).to.deep.equal([
      ['team1 / s1', 0, true], ['team1 / ben@x.example', 1, true], ['submission_71', 0, false],
    ]);
  });

  it('stay one group where an earlier kit has printed one sheet for them', () => {
    expect(examineesAmong(CLASS, [{submission: 'team1'}]).map(({name}) => name))
      .to.deep.equal(['team1', 'submission_71']);
  });

  it('are found in a course\'s class list, and never by a name against an id', () => {
    const members = [ADA, BEN, {id: 's3', name: 'Cleo Cho', canvasId: '7'}]
      .map(student => ({name: student.name, student}));
    const found = withListedStudents([
      {name: 's1+ben@x.example', path: ''}, {name: 'otters', path: ''},
      {name: 'choc_7', path: '', student: {canvasId: '7'}},
      {name: 'other', path: '', student: {id: 's9', name: 'Cleo Cho'}}, {name: 'x', path: ''},
    ], members, [{names: ['otters'], students: [{id: 's3'}, {id: 's1'}]}]);
    expect(found.submissions.map(({students = []}) => students.map(one => one.id ?? one.name)))
      .to.deep.equal([['s1', 'Ben Bo'], ['s3', 's1'], ['s3'], ['s9'], []]);
    expect(found.strangers).to.deep.equal(['other', 'x']);
  });

  it('include the declared partners of an uploader, unless they have uploaded too', () => {
    const members = ['a', 'a', 'b', 'b', 'c', 'c'].map((team, n) =>
      ({name: `s${n}`, student: {id: `s${n}`}, teams: {1: team}}));
    const uploads = ['s1', 's2', 's3', 'c'].map(name => ({name, path: ''}));
    const idsIn = (lab: number): readonly string[] =>
      withDeclaredTeams(withListedStudents(uploads, members, []), members, lab).submissions
        .map(({students = []}) => students.map(({id}) => id).join());
    expect(idsIn(1)).to.deep.equal(['s1,s0', 's2', 's3', 's4,s5']);
    expect(idsIn(2)).to.deep.equal(['s1', 's2', 's3', '']);
  });

  it('are all asked about the same labs, also if one comes late', () => {
    const kept = readKeptExam(folder)!;
    expect(() => refuseChangedSheets(kept, wanted)).to.not.throw();
    expect(() => refuseChangedSheets(kept, {...wanted, labs: [3]})).to.throw(/about labs 3, 4/);
  });
});
