/** Who is who, by an instructor's list or by a platform's export. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Submission} from '../../../../../harness/grade/intake/submission';
import {CourseClock} from '../../../../../harness/gradebook/model/course-clock';
import {withPlatformExport} from '../../../../../harness/gradebook/people/rosters/platform-export';
import {withRoster} from '../../../../../harness/gradebook/people/rosters/roster';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

const CLASS = ['kim', 'lee', 'submission_71'].map(name => ({name, path: `/class/${name}.zip`}));

describe('a roster', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-roster-')); });
  afterEach(() => removeFolder(folder));

  function listed(csv: string, clock?: CourseClock): ReturnType<typeof withRoster> {
    const file = path.join(folder, 'roster.csv');
    fs.writeFileSync(file, csv);
    return withRoster(CLASS, file, clock);
  }

  it('matches by the name or the file\'s name, and tells who is unknown and who is missing', () => {
    const {submissions, unknown, missing} = listed('File,ID,Name,Email,Submitted_at,Group\n' +
      'kim.zip,17,"Kim, A.",kim@x.edu,2026-11-01T23:59:00+01:00,b\nmax,18,Max,,,\nlee,,,,,\n');
    expect(submissions[0]).to.deep.equal({
      name: 'kim', path: '/class/kim.zip', submittedAt: '2026-11-01T23:59:00+01:00',
      isTimeByRoster: true,
      student: {id: '17', name: 'Kim, A.', email: 'kim@x.edu', section: 'b'},
    });
    expect(submissions[1]).to.deep.equal(CLASS[1]);
    expect(unknown).to.deep.equal(['submission_71']);
    expect(missing).to.deep.equal(['max']);
  });

  it('makes no student of a time that may be meant for another submission', () => {
    const {absent, notes} = listed('file,submitted_at\nkimm,2026-11-01T10:00Z\nmax,\n');
    expect(absent).to.deep.equal([{name: 'max'}]);
    expect(notes.join()).to.match(/match no submission.*kimm/);
  });

  it('may come from a spreadsheet: semicolons, a byte order mark, Windows line ends', () => {
    const {submissions} = listed('\ufeffsubmission;name\r\nkim;Kim Ärö\r\n\r\n');
    expect(submissions[0]?.student).to.deep.equal({name: 'Kim Ärö'});
  });

  it('may say when single labs were handed in', () => {
    const {submissions} = listed('file,submitted_at_1,submitted_at_5,submitted_at\n' +
      'kim,2026-11-01T10:00Z,,2026-12-01T10:00Z\nlee,,,\n');
    expect(submissions[0]).to.deep.equal({
      ...CLASS[0], submittedAt: '2026-12-01T10:00Z', submittedAtByLab: {1: '2026-11-01T10:00Z'},
      isTimeByRoster: true,
    });
    expect(submissions[1]).to.deep.equal(CLASS[1]);
  });

  it('may have times that Excel saved as numbers, which is told once', () => {
    const {submissions, notes} = listed('file;submitted_at_1;submitted_at\n' +
      'kim;46329,87778;46330,87847\n', CourseClock.of({timeZone: 'Europe/Berlin', labs: {}}));
    expect(submissions[0]).to.deep.equal({
      ...CLASS[0], submittedAt: '2026-11-04T21:05:00+01:00', isTimeByRoster: true,
      submittedAtByLab: {1: '2026-11-03T21:04:00+01:00'},
    });
    expect(notes.filter(note => note.includes('numbers are read as dates'))).to.have.length(1);
  });

  it('may call its columns as people do, and names those that it cannot use', () => {
    const {submissions: [kim], notes} = listed('File Name;Student ID;First_Name;Surname;E-mail;' +
      'Submitted At;Excused Labs;Shoe size;E-mail 2\n' +
      'kim.zip;17;Kim;Ahn;kim@x.edu;2026-11-01T10:00Z;3 5;38;k@x.edu\n');
    expect(kim).to.deep.equal({
      ...CLASS[0], submittedAt: '2026-11-01T10:00Z', isTimeByRoster: true, excused: [3, 5],
      student: {id: '17', name: 'Kim Ahn', email: 'kim@x.edu'},
    });
    expect(notes).to.deep.equal(
      [`${path.join(folder, 'roster.csv')}: these columns are not used: Shoe size, E-mail 2`]);
  });

  it('names a group by a line for each member', () => {
    const {submissions: [kim]} = listed('file,id\nkim,1\nkim,2\n');
    expect(kim).to.deep.include({student: {id: '1'}, students: [{id: '1'}, {id: '2'}]});
  });

  it('takes nobody out of a group that a platform names', () => {
    const file = path.join(folder, 'roster.csv');
    fs.writeFileSync(file, 'file,id,name\nkim,1,Kim Ahn\n');
    const students = [{name: 'Lee'}, {id: '1', email: 'kim@x.edu'}];
    const group = {...CLASS[0]!, student: students[0]!, students};
    expect(withRoster([group], file).submissions[0]?.students).to.deep.equal(
      [{id: '1', name: 'Kim Ahn', email: 'kim@x.edu'}, {name: 'Lee'}]);
  });

  it('may excuse from labs, and says the same of who handed in nothing', () => {
    const {submissions, absent} =
      listed('file,name,excused\nkim,Kim,"3, 5"\nlee,Lee,\nmax.zip,Max,7\n');
    expect(submissions.map(({excused}) => excused)).to.deep.equal([[3, 5], [], undefined]);
    expect(absent).to.deep.equal([{name: 'max', student: {name: 'Max'}, excused: [7]}]);
  });

  it('may have students without a file, who handed in nothing', () => {
    const {submissions, absent} = listed('file,id,name\n,17,Kim\n,,Max\nlee,18,Lee\n');
    expect(submissions.map(({student}) => student?.id)).to.deep.equal([undefined, '18', undefined]);
    expect(absent).to.deep.equal([
      {name: '17', student: {id: '17', name: 'Kim'}}, {name: 'Max', student: {name: 'Max'}}]);
  });

  it('without a file finds whom a platform names by their id', () => {
    const file = path.join(folder, 'roster.csv');
    fs.writeFileSync(file, 'file,id,section\n,17,b\n');
    const {submissions: [kim], absent} = withRoster([{...CLASS[0]!, student: {id: '17'}}], file);
    expect([kim?.student, absent]).to.deep.equal([{id: '17', section: 'b'}, []]);
  });

  it('that names an archive is good for a folder of that name, unless it is another\'s', () => {
    const {submissions, unknown, missing} = listed('file,id\nsubmission_71.tar.gz,71\nkim,17\n');
    expect(submissions.map(({student}) => student?.id)).to.deep.equal(['17', undefined, '71']);
    expect([unknown, missing]).to.deep.equal([['lee'], []]);
  });

  it('has a student on several lines in all their sections, alone or in a group', () => {
    const {submissions: [kim]} = listed('file,id,section\nkim,1,Mon\nkim,1,Tue\nkim,1,Mon\n');
    expect(kim).to.deep.include({student: {id: '1', section: 'Mon; Tue'}});
    expect(kim).to.not.have.property('students');
    const group = listed('file,id,section\nkim,1,Mon\nkim,2,Mon\nkim,1,Tue\n').submissions[0];
    expect(group?.students)
      .to.deep.equal([{id: '1', section: 'Mon; Tue'}, {id: '2', section: 'Mon'}]);
  });

  it('says who has several submissions in one folder', () => {
    expect(listed('file,id\nkim,1\nkim,2\nlee,2\n').notes.join())
      .to.match(/the newest counts; if groups have changed, .* own roster: 2 \(kim, lee\)$/);
    expect(listed('file,id\nkim,1\nlee,2\n').notes).to.deep.equal([]);
  });

  it('may list a student under other names, too: those of other downloads', () => {
    const {absent, elsewhere} = listed('file,id\nkim,1\nkim-of-lab-5,1\nzoe,9\n');
    expect([absent, elsewhere].map(all => all.map(({name}) => name)))
      .to.deep.equal([['zoe'], ['kim-of-lab-5']]);
  });

  const MISTAKES: readonly (readonly [string, RegExp])[] = [
    ['file,excused\nkim,99\n', /:2: excused takes numbers of labs, such as "3" .*, not "99"; the/],
    ['id,name\n1,Kim\n', /needs a column "file" or "submission"; it has id, name/],
    ['', /needs a column "file" or "submission"; it has no columns/],
    ['file\nkim\nlee\nkim\n', /roster\.csv:4: "kim" is already on line 2/],
    ['file,name,section\n,,b\n', /:2: there is neither a file nor an id, an email or a name/],
    ['file,submitted_at\nkim,yesterday\n', /roster\.csv:2: submitted_at takes a moment with/],
    ['file,submitted_at\nkim,2026-11-01 23:59\n', /:2: submitted_at .* not "2026-11-01 23:59"/],
    ['file,name\n"kim,Kim\n', /is not CSV: /],
    ['file,id,submitted_at\nkim,1,\nkim,2,2026-11-01T10:00Z\n', /:3: .* has another time/],
  ];
  for (const [csv, says] of MISTAKES) {
    it(`with a mistake is told in one line: ${JSON.stringify(csv)}`, () => {
      expect(() => listed(csv)).to.throw(says);
    });
  }

  it('that is not there is told', () => {
    expect(() => withRoster(CLASS, path.join(folder, 'none.csv'))).to.throw(/none\.csv cannot be/);
  });
});

describe('an export of Gradescope', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-export-')); });
  afterEach(() => removeFolder(folder));

  it('says who handed in, and when', () => {
    fs.writeFileSync(path.join(folder, 'submission_metadata.yml'), `---
submission_71:
  :submitters:
  - :name: Kim A
    :sid: '017'
    :email: kim@x.edu
  :created_at: 2026-11-20 21:04:11.123456000 Z
  :score: 1.0
submission_72:
  :submitters: []
`);
    const submissions = ['submission_71', 'submission_72', 'other']
      .map(name => ({name, path: path.join(folder, name)}));
    const [one, two, other] = withPlatformExport(submissions, folder);
    expect(one).to.deep.equal({
      ...submissions[0], submittedAt: '2026-11-20T21:04:11.123Z',
      student: {id: '017', name: 'Kim A', email: 'kim@x.edu'},
    });
    expect(two).to.deep.equal(submissions[1]);
    expect(other).to.deep.equal(submissions[2]);
  });

  const KIM = "  :submitters:\n  - &1\n    :name: Kim A\n    :sid: '017'\n";
  const LEE = '  :submitters:\n  - :name: Lee B\n  - *1\n  :created_at: 2026-11-21T10:00:00Z\n';

  function read(yaml: string): {submissions: readonly Submission[]; told: readonly string[]} {
    fs.writeFileSync(path.join(folder, 'submission_metadata.yml'), yaml);
    const told: string[] = [];
    const class1 = ['submission_71', 'submission_72'].map(name => ({name, path: `/x/${name}`}));
    return {submissions: withPlatformExport(class1, folder, line => told.push(line)), told};
  }

  for (const between of ['', '...\n', '...  \r\n---\r\n', '---\n']) {
    it(`names a group, and whom an alias means, with ${JSON.stringify(between)} between`, () => {
      const {submissions: [kim, both], told} =
        read(`---\nsubmission_71:\n${KIM}${between}submission_72:\n${LEE}...\n`);
      expect(told).to.deep.equal([]);
      expect(kim).to.include.keys('student').and.not.any.keys('students');
      expect(both).to.deep.include({
        student: {name: 'Lee B'}, submittedAt: '2026-11-21T10:00:00.000Z',
        students: [{name: 'Lee B'}, {name: 'Kim A', id: '017'}],
      });
    });
  }

  it('of a large class may use one alias for everybody', () => {
    const many = Array.from({length: 500}, (_, n) => `s${n}:\n  :submitters: [*1]\n`).join('');
    const {submissions: [, last], told} =
      read(`submission_71:\n${KIM}${many}submission_72:\n  :submitters: [*1]\n`);
    expect([last?.student?.name, told]).to.deep.equal(['Kim A', []]);
  });

  it('that grows without end when it is read does no harm', () => {
    const levels = Array.from({length: 40}, (_, n) =>
      `l${n + 1}: &l${n + 1} [${Array(20).fill(`*l${n}`).join()}]\n`).join('');
    const {submissions: [kim]} = read(`l0: &l0 x\n${levels}submission_71:\n${KIM}` +
      '  :created_at: *l40\n');
    expect(kim?.student).to.deep.equal({name: 'Kim A', id: '017'});
  });

  it('tells what is missing, and that a file is not used', () => {
    expect(read(`submission_72:\n${KIM}`).told).to.deep.equal([
      'submission_metadata.yml does not say who handed in, and when: submission_71']);
    const nobody = 'submission_72:\n  :submitters: []\nsubmission_73: {}\n';
    expect(read(`submission_71:\n${KIM}${nobody}`).told).to.deep.equal([
      'submission_metadata.yml does not say who handed in, and when: submission_72',
      'submission_metadata.yml names submissions that are not in the folder: submission_73']);
    for (const text of ['- 1\n', 'submission_71: [', '']) {
      expect(read(text).told.join('\n')).to.match(/^\S+\.yml cannot be used, .*: .+$/);
    }
  });

  it('that is no YAML, or none of Gradescope\'s, changes nothing', () => {
    for (const text of ['- 1\n', 'a: [', 'kim: 3\n', '']) {
      fs.writeFileSync(path.join(folder, 'submission_metadata.yml'), text);
      expect(withPlatformExport(CLASS, folder)).to.deep.equal(CLASS);
    }
  });
});
