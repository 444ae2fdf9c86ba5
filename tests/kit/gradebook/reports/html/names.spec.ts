/** The pages call students by their names, and staff can still tell namesakes apart. */
import {expect} from 'chai';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {madeGrade, madeLab} from '../../grading/made-grades';
import {allOf, pagesOf, textOf} from './made-pages';

describe('a name on a page', () => {
  const made = (submission: string, more: Partial<Grade>): Grade =>
    madeGrade(submission, {labs: [madeLab(1, 5)], ...more});
  const pages = pagesOf([
    made('ada_1001', {student: {name: 'Ada Lovelace', id: 's1'}}),
    made('kim_1002', {student: {name: 'Kim Lee', id: 's2'}}),
    made('kim_1003', {student: {name: 'Kim lee', id: 's3'}}),
    made('max_1004', {student: {name: 'Max Born'}}),
    made('max_1005', {student: {name: 'Max Born'}}),
    made('team_1006', {students: [{name: 'Ann'}, {name: 'Bob'}]}),
    made('team_1007', {students: [{name: 'Cleo'}, {id: 's9'}]}),
  ]);
  const read = (file: string): string => textOf(pages.get(file)!);

  it('has an id or a file name in the class\'s table only where that is needed', () => {
    const names = allOf(pages.get('report/index.html')!, /<th scope="row"><a [^>]*>(.*?)<\/th>/gs);
    expect(names.map(name => textOf(name).trim())).to.deep.equal([
      'Ada Lovelace s1', 'Kim Lee (s2)', 'Kim lee (s3)', 'Max Born (max_1004)',
      'Max Born (max_1005)', 'Ann, Bob team', 'Cleo (team_1007)',
    ]);
  });

  it('tells namesakes apart in the staff\'s headings and links', () => {
    expect(read('report/submissions/kim_1002.html')).to.include('Kim Lee (s2): 5 of')
      .and.include('← Ada Lovelace Kim lee (s3) →').and.include('Submission kim_1002');
  });

  it('stands alone on the student\'s own page', () => {
    expect(read('feedback/max_1004.html')).to.include('Max Born: 5 of').and.not.include('1004');
  });
});
