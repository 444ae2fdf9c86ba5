/** Each platform's export serves as a class list, with all the ids and logins in it. */
import {expect} from 'chai';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {findStudent} from '../../../../harness/gradebook/people/find-student';
import {listTutorGroupsOf} from '../../../../harness/gradebook/people/listed-sections';
import {printedBy, TrialCourse} from '../trials/trial-course';

interface Export {
  readonly lines: readonly string[];
  /** The id that the reports show. */
  readonly id: string | undefined;
  /** Other words that name the student. */
  readonly words: readonly string[];
}

const BRIGHTSPACE = [
  'OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator',
  '#0041001,#aroe,Roe,Ann,ann@uni.example,#',
];

const EXPORTS: Readonly<Record<string, Export>> = {
  'Brightspace\'s grades': {lines: BRIGHTSPACE, id: '0041001', words: ['aroe', '#aroe']},
  'Brightspace\'s grades by login': {
    lines: ['Username,Lab 1 Points Grade,End-of-Line Indicator', '#aroe,,#'],
    id: undefined, words: ['aroe'],
  },
  'Brightspace\'s class list': {
    lines: ['Name,UserName,Org Defined ID,Email,Role', '"Roe, Ann",aroe,0041001,,Student'],
    id: '0041001', words: ['aroe'],
  },
  'Blackboard\'s grade center': {
    lines: ['Last Name\tFirst Name\tUsername\tStudent ID', 'Roe\tAnn\taroe\t0041001'],
    id: '0041001', words: ['aroe'],
  },
  'Canvas\'s gradebook': {
    lines: [
      'Student,ID,SIS User ID,SIS Login ID,Integration ID,Section',
      '"Roe, Ann",4101,0041001,aroe,int-7,A',
    ],
    id: '0041001', words: ['aroe', '4101', 'int-7'],
  },
  'Canvas\'s class roster': {
    lines: ['Student Name,Student ID,Student SIS ID,Email', 'Ann Roe,4101,u41001,ann@uni.example'],
    id: '4101', words: ['u41001'],
  },
  'Canvas\'s groups': {
    lines: ['name,canvas_user_id,user_id,login_id,group_name', '"Roe, Ann",4101,u41001,aroe,Owls'],
    id: undefined, words: ['u41001', 'aroe'],
  },
  'Moodle\'s participants': {
    lines: ['First name,Last name,Username,ID number,Groups', 'Ann,Roe,aroe,0041001,A'],
    id: '0041001', words: ['aroe'],
  },
  'Moodle\'s participants in German': {
    lines: ['Vorname;Nachname;Anmeldename;ID-Nummer', 'Ann;Roe;aroe;0041001'],
    id: '0041001', words: ['aroe'],
  },
  'Gradescope\'s roster': {
    lines: ['First Name,Last Name,SID,Email,Role', 'Ann,Roe,0041001,ann@uni.example,Student'],
    id: '0041001', words: ['ann@uni.example'],
  },
  'GitHub Classroom\'s roster': {
    lines: ['identifier,github_username,github_id,name', '0041001,annroe,99001,Ann Roe'],
    id: undefined, words: ['0041001', 'annroe'],
  },
};

describe('a platform\'s export as the class list', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({gradebook: {}});
  });
  afterEach(() => trial.remove());

  const listClass = (lines: readonly string[]): string =>
    trial.write('course/students.csv', lines.join('\r\n'));

  for (const [name, {lines, id, words}] of Object.entries(EXPORTS)) {
    it(`keeps the ids and logins of ${name}`, () => {
      listClass(lines);
      const {people, grades} = currentGrades(trial.open());
      expect(grades.map(({student}) => student?.id)).to.deep.equal([id]);
      for (const word of [id ?? [], words].flat()) {
        expect(people.listed.has(findStudent(people, word).person), word).to.equal(true);
      }
    });
  }

  const listed = (fact: 'id' | 'section'): readonly unknown[] =>
    trial.open().classList().members.map(({student}) => student?.[fact]);

  it('leaves out staff, unless another line has them as a student', () => {
    listClass(['SID,Role', 'a,Student', 'b,TA', 'c,Instructor', 'd,Reader', 'e,', 'a,TA']);
    expect(listed('id')).to.deep.equal(['a', 'e']);
    expect(trial.open().classList().exportNotes?.join()).to.include('3 members of staff are left');
  });

  it('ignores staff in a file of teams', () => {
    listClass(['SID,Role', 'a,Student', 'b,TA']);
    trial.write('course/pairs.csv', 'id,team\na,Owls\nb,Staff\n');
    trial.edit({teams: {1: 'pairs.csv'}});
    expect(listed('id')).to.deep.equal(['a']);
  });

  it('takes the tutor groups from Sections, if no other column has them', () => {
    listClass(['SID,Sections', 'a,A', 'b,"A, B"', 'c,"Tuesday, 10:00"', 'd,']);
    expect(listed('section')).to.deep.equal(['A', 'A; B', 'Tuesday, 10:00', undefined]);
    listClass(['OrgDefinedId,Sections,End-of-Line Indicator', '#a,A,#']);
    expect(listed('section')).to.deep.equal(['A']);
    listClass(['SID,Sections,Tutorial', 'a,Lecture,Monday', 'b,Lecture,']);
    expect(listed('section')).to.deep.equal(['Monday', undefined]);
  });

  it('keeps the last of "A, B, and C" in Sections, even if somebody is only in A', () => {
    listClass(['SID,Sections', 'a,A', 'b,"A, B, and C"']);
    const section = String(listed('section')[1]);
    expect(listTutorGroupsOf({section}, {})).to.deep.equal(['A', 'B', 'C']);
  });

  const JOINED: Readonly<Record<string, readonly string[]>> = {
    'typed lists': ['id,name', 'a,Ann Roe', 'ID,Name,notes', 'b,Bob Poe,'],
    'lists from Excel': ['\ufeff"id","name"', 'a,Ann Roe', '\ufeff"id","name"', 'b,Bob Poe'],
    'exports of Canvas': [
      'Student,ID,SIS User ID,Section,Lab 1 (91)', 'Points Possible,,,,10', 'Ann Roe,1,a,A,',
      'Student,ID,SIS User ID,Section,Lab 1 (71)', 'Points Possible,,,,10', 'Bob Poe,2,b,B,',
    ],
  };
  for (const [name, lines] of Object.entries(JOINED)) {
    it(`makes no student of the titles between two ${name}`, () => {
      listClass(lines);
      expect(listed('id')).to.deep.equal(['a', 'b']);
    });
  }

  for (const titles of ['name,id,email', 'id,email,name']) {
    it(`refuses a joined list with its columns in the order ${titles}`, () => {
      listClass(['id,name,email', 'a,Ann Roe,ann@uni.example', titles]);
      expect(() => listed('id')).to.throw('students.csv:3: these titles are in another order');
    });
  }

  it('says so if a column looks like the ids, and has an unknown title', () => {
    listClass(['Name,Campus ID,Phone number', 'Ann Roe,0041001,555']);
    expect(trial.open().classList().notes.join()).to.include('the column "Campus ID" is not used');
  });

  it('keeps the points that a course gave while it ignored Brightspace\'s ids', async () => {
    listClass(['Username,Last Name,First Name', '#aroe,Roe,Ann']);
    await printedBy(() =>
      adjustPoints(trial.open(), {student: '#aroe', part: '1', points: '+2', reason: 'oral'}));
    listClass(BRIGHTSPACE);
    expect(currentGrades(trial.open()).grades.map(({student, total}) => [student?.id, total]))
      .to.deep.equal([['0041001', 2]]);
  });
});
