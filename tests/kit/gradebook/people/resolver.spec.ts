/** The meaning of a word or a line, without a course. */
import {expect} from 'chai';
import type {Student} from '../../../../harness/grade/model/grade';
import {cellsOfStudent, Resolver} from '../../../../harness/gradebook/people/resolver';
import type {Cell} from '../../../../harness/gradebook/people/resolver';

const STUDENTS: readonly Student[] = [
  {id: 's1', name: 'Ada Lovelace', email: 'ada@uni.example', logins: ['alove'], canvasId: '41'},
  {id: 's2', name: 'Kim Lee', email: 'lee@home.example'},
  {id: 's3', name: 'Anna Lee', email: 'lee@home.example'},
  {id: 's4', name: '王小明'}, {id: 's5', name: 'Kim'}, {id: '41', name: 'Lee, Kim'},
];

const resolver = new Resolver(STUDENTS.map(student => [student.id!, student]), [
  {name: 's1', members: ['s1', 's2'], labs: [1]},
  {name: 'alove', members: ['s1', 's2'], labs: [2]},
  {name: 'otters', members: ['s3', 's4'], labs: [1]},
  {name: 'otters', members: ['s3', 's5'], labs: [2]},
]);

describe('the resolver', () => {
  const WORDS: readonly (readonly [Cell & {readonly lab?: number}, string])[] = [
    [{word: 's1', lab: 1}, 'student s1'],
    [{word: 'ALOVE', lab: 2}, 'student s1'],
    [{word: 's1', column: 'login', lab: 1}, 'student s1'],
    [{word: 's1', column: 'submission', lab: 1}, 'team s1,s2'],
    [{word: 's2', column: 'submission'}, 'student s2'],
    [{word: 'otters', lab: 2}, 'team s3,s5'],
    [{word: 'otters'}, 'team s3,s4,s5'],
    [{word: '王小明'}, 'student s4'],
    [{word: 'Leeanna'}, 'nobody '],
    [{word: 'Ada'}, 'nobody '],
    [{word: 'Kim Lee'}, 'several s2,41'],
    [{word: '41'}, 'student 41'],
    [{word: '41', column: 'number'}, 'student s1'],
  ];
  for (const [cell, expected] of WORDS) {
    it(`reads ${JSON.stringify(cell)} as ${expected}`, () => {
      const {kind, people} = resolver.resolve(cell, {lab: cell.lab});
      expect(`${kind} ${people.join()}`).to.equal(expected);
    });
  }

  it('says that a name has had different members, unless a lab decides', () => {
    expect(resolver.resolve({word: 'otters'}).hasChangedMembers).to.equal(true);
    expect(resolver.resolve({word: 'otters'}, {lab: 1}).hasChangedMembers).to.equal(false);
  });

  const CONTRADICTIONS: readonly (readonly [Student, string])[] = [
    [{id: 's2', email: 'ADA@uni.example'}, 'the e-mail "ADA@uni.example" means Ada Lovelace (s1)'],
    [{id: 's2', name: 'Lee, Anna'}, 'the name "Lee, Anna" means Anna Lee (s3)'],
    [{id: 's2', name: '王小明'}, 'the name "王小明" means 王小明 (s4)'],
    [{id: 's2', logins: ['alove']}, 'the login "alove" means Ada Lovelace (s1)'],
    [{id: 's2', canvasId: '41'}, 'the Canvas number "41" means Ada Lovelace (s1)'],
  ];
  for (const [line, clause] of CONTRADICTIONS) {
    it(`reports that ${clause}`, () => {
      expect(resolver.resolveLine(cellsOfStudent(line)).contradiction)
        .to.equal(`the id "s2" means Kim Lee (s2), but ${clause}`);
    });
  }

  const HARMLESS: Readonly<Record<string, Student>> = {
    'a nickname': {name: 'Kimmy'},
    'the first name of another student': {name: 'Ada'},
    'her first name, which is the whole name of another student': {name: 'Kim'},
    'a name that she shares': {name: 'Kim Lee'},
    'an e-mail that she shares': {email: 'lee@home.example'},
    'an unknown e-mail': {email: 'ada@home.example'},
    'a login that looks like another id': {logins: ['41']},
  };
  for (const [what, cells] of Object.entries(HARMLESS)) {
    it(`accepts a student's id beside ${what}`, () => {
      const {people, contradiction} = resolver.resolveLine(cellsOfStudent({id: 's2', ...cells}));
      expect([people, contradiction]).to.deep.equal([['s2'], undefined]);
    });
  }
});
