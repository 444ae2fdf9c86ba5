/** The setting `teams` and its files, as people type them and as platforms export them. */
import {expect} from 'chai';
import {TrialCourse} from '../trials/trial-course';

const TYPED = 'id,team\ns100,Ötter\ns101,Ötter\ns102,\n';
const CANVAS_TITLES = 'name,canvas_user_id,user_id,login_id,sections,group_name,canvas_group_id';
const MOODLE_TITLES = 'Grouping,Group,"First name","Last name","Email address"';
const CONFLICT = '<<<<<<< HEAD\ns101,a\n=======\ns102,a\n>>>>>>> main\n';

describe('a file of teams', () => {
  let course: TrialCourse;
  beforeEach(() => {
    course = new TrialCourse({teams: {'1-2': 'pairs.csv'}});
  });
  afterEach(() => course.remove());

  function readTeams(text: string | Uint8Array): readonly (string | undefined)[] {
    course.write('course/pairs.csv', text);
    return course.open().classList().members.map(({teams}) => teams?.[2]);
  }

  const files: Readonly<Record<string, string | Uint8Array>> = {
    'typed': TYPED,
    'with a BOM, semicolons and CRLF':
      `\ufeff${TYPED.replaceAll(',', ';').replaceAll('\n', '\r\n')}`,
    'as UTF-16 with tabs': Buffer.from(`\ufeff${TYPED.replaceAll(',', '\t')}`, 'utf16le'),
    'as Windows-1252': Buffer.from(TYPED, 'latin1'),
    'with another case, a repeated line and dashes':
      'Team,ID\nÖtter,S100\n ötter ,s101\nÖtter,s100\n-,s102\n-,s103\n',
    'with any word for a student': 'student,team\nben@school.example,Ötter\nAda Lovelace,Ötter\n',
    'with a tutor group too': 'id,group,team\ns100,Mon,Ötter\ns101,Tue,Ötter\ns102,Mon,\n',
    'exported by Canvas': `${CANVAS_TITLES}\n"King, A",4100,,,Raft,Ötter,71\n` +
      '"Moog, Ben",4101,,,Raft,Ötter,71\n"Ash, Cleo",4102,,,Raft,,\n',
    'exported by Moodle': `${MOODLE_TITLES}\nPairs,Ötter,Ada,Lovelace,ada@school.example\n` +
      'Pairs,Ötter,Ben,Moog,ben@school.example\nPairs,Empty,,,\n' +
      'Not in a group,No group,Cleo,Ash,cleo@school.example\n' +
      'Not in a group,No group,Dan,Roe,dan@school.example\n' +
      'Not in a group,No group,Tea,Cher,teacher@school.example\n',
  };
  for (const [form, text] of Object.entries(files)) {
    it(`is read ${form}`, () => {
      expect(readTeams(text)).to.deep.equal(['Ötter', 'Ötter', undefined, undefined, undefined]);
    });
  }

  it('keeps teams apart whose numbers differ', () => {
    expect(readTeams('id,team\ns100,Team 1.2\ns101,Team 2.1\ns102,Team 12\n').slice(0, 3))
      .to.deep.equal(['Team 1.2', 'Team 2.1', 'Team 12']);
    expect(readTeams(`${CANVAS_TITLES}\n,4100,,,,Pair,71\n,4101,,,,Pair,72\n`).slice(0, 2))
      .to.deep.equal(['Pair', 'Pair (72)']);
  });

  it('takes an emoji for a team\'s name', () => {
    expect(readTeams('id,team\ns100,🦦\ns101,🦦\n').slice(0, 2)).to.deep.equal(['🦦', '🦦']);
  });

  it('is refused if the class list cannot tell who a member is', () => {
    course.write('course/students.csv', 'id,name\ns100,Kim Lee\ns101,Kim Lee\n,Ben Moog\n');
    expect(() => readTeams('name,team\nKim Lee,a\n')).to.throw('"Kim Lee" fits several students');
    expect(() => readTeams('name,team\nBen Moog,a\n')).to.throw('"Ben Moog" needs an id or e-mail');
  });

  const mistakes = [
    ['id,team\ns100,a\ns100,b\n', 'csv:3: Ada Lovelace (s100) is in "b", and on line 2 in "a"'],
    ['id,team\ns100,a\ns999,a\n', 'pairs.csv:3: "s999" is not in students.csv'],
    ['id,team\ns100,a\ns101;a\n', 'pairs.csv:3: "s101;a" is not in students.csv'],
    ['id,name,team\ns999,Ben Moog,a\n', 'pairs.csv:2: "Ben Moog (s999)" is not in students.csv'],
    ['id,name,team\ns100,Ben Moog,a\n', 'but the name "Ben Moog" means Ben Moog (s101)'],
    ['id,team\ns100,a\n,a\n', 'pairs.csv:3: this line of "a" names no student'],
    ['id,partner\ns100,s101\n', 'and a column "team", with one line for each student; it has id,'],
    ['Team,Student 1,Student 2\na,s100,s101\n', 'with one line for each student'],
    [`${MOODLE_TITLES}\nTutors,Mon,Ben,Moog,\nPairs,a,Ben,Moog,\n`, 'Export only the grouping'],
    [`id,team\ns100,a\n${CONFLICT}`, 'pairs.csv has a conflict from git at line 3'],
    [`${CONFLICT}id,team\ns100,a\n`, 'pairs.csv has a conflict from git at line 1'],
    ['id,team\r\ns100,a\r\ns101,a\r\n>>>>>>> main\r\n', 'has a conflict from git at line 4'],
  ] as const;
  for (const [text, message] of mistakes) {
    it(`is refused with: ${message}`, () => {
      expect(() => readTeams(text)).to.throw(message).with.property('name', 'WrongUse');
    });
  }

  it('names a conflict from git in the class list as such', () => {
    course.write('course/students.csv', course.read('students.csv') + CONFLICT);
    expect(() => readTeams(TYPED)).to.throw('students.csv has a conflict from git');
  });

  const settings = [
    [{'1-3': 'pairs.csv', '3-4': 'pairs.csv'}, 'lab 3 is in both "1-3" and "3-4"'],
    [{'3-1': 'pairs.csv'}, '"3-1" is no range of labs'],
    [{'1-99': 'pairs.csv'}, '"1-99" is no range of labs'],
    [{'': 'pairs.csv'}, '"" is no range of labs'],
    [{'7a': 'pairs.csv'}, '"7a" is no range of labs'],
    [{1: 'gone.csv'}, 'there is no file "gone.csv" for "1"'],
    ['pairs.csv', 'teams: takes files of teams by their labs'],
  ] as const;
  for (const [teams, message] of settings) {
    it(`is not found by the setting ${JSON.stringify(teams)}`, () => {
      course.edit({teams});
      expect(() => readTeams(TYPED)).to.throw(message).with.property('name', 'WrongUse');
    });
  }
});
