/** `course new --moodle` takes the class and finds the assignments, and needs no export. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {
  askAboutCourse, makeMoodleCourse,
} from '../../../../harness/gradebook/commands/course/course-new';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {printedBy} from '../trials/trial-course';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {ChangingMoodle} from './changing-moodle';
import {failureOf} from './connected-course';
import {TOKEN} from './recorded-moodle';

describe('a new course with a Moodle', () => {
  let moodle: ChangingMoodle;
  let root: string;
  let folder: string;
  const make = (token = TOKEN, more = {}) =>
    printedBy(() => makeMoodleCourse(folder, {moodle: moodle.address, ...more}, token));
  const readList = () => fs.readFileSync(path.join(folder, 'students.csv'), 'utf8');
  beforeEach(async () => {
    moodle = new ChangingMoodle();
    await moodle.start();
    root = makeScratchFolder('flotilla-setup-');
    folder = path.join(root, 'course');
  });
  afterEach(() => {
    moodle.stop();
    removeFolder(root);
  });

  it('lists the active students with their numbers, and no staff', async () => {
    moodle.enrol('tutor', 1, {role: 'staff'});
    moodle.enrol('sam', 1, {role: 'suspended'});
    moodle.user('ada').idnumber = 's1';
    moodle.user('cleo').idnumber = moodle.user('dan').idnumber = '0';
    expect(await make()).to.include('with 4 students').and.include('leaves out 1 student whose');
    expect(readList().split('\n')).to.deep.equal([
      'id,name,email,Moodle id', 's1,Ada Test,ada@uni.example,11', ',Ben Test,ben@uni.example,12',
      ',Cleo Test,cleo@uni.example,13', ',Dan Test,dan@uni.example,14', '',
    ]);
    expect(openCourse({course: folder}).settings)
      .to.deep.include({platform: 'moodle', moodle: {course: moodle.address}});
  });

  it('stores no password or key that the address holds', async () => {
    await make(TOKEN, {moodle: `${moodle.address.replace('//', '//me:pw@')}&sesskey=k#section-2`});
    expect(openCourse({course: folder}).settings.moodle).to.deep.equal({course: moodle.address});
  });

  it('prints every setting to change, and keeps its own points and dates', async () => {
    Object.assign(moodle.assignment, {grade: 100, configs: [], blindmarking: 1});
    expect(await make()).to.include('Lab 1 is "Lab 1" in Moodle, with 3 settings to change')
      .and.include('a maximum of 100').and.match(/no assignment yet .*"Lab 2" \(\d+\)/)
      .and.not.include('Due dates go into');
    expect(openCourse({course: folder}).policy.labs).to.deep.equal({});
  });

  it('refuses a login that sees only some groups, unless the class is given', async () => {
    moodle.seesAllGroups = false;
    expect(await failureOf(make())).to.match(/^WrongUse: .*only some groups/);
    expect(fs.existsSync(folder)).to.equal(false);
    const students = path.join(root, 'class.csv');
    fs.writeFileSync(students, 'email\nada@uni.example\n');
    expect(await make(TOKEN, {students})).to.include('Lab 1 is "Lab 1"');
    expect(readList()).to.equal('email\nada@uni.example\n');
  });

  it('makes the course without a login', async () => {
    expect(await make('')).to.include('Without a login');
    expect(readList()).to.equal('id,name,email,Moodle id\n');
    expect(moodle.requests).to.deep.equal([]);
  });

  it('refuses a wrong address or another platform before it writes anything', async () => {
    expect(await failureOf(make('', {moodle: 'https://moodle.example/my/'})))
      .to.match(/^WrongUse: --moodle needs the address of the course's page/);
    expect(await failureOf(make('', {platform: 'canvas'}))).to.match(/^WrongUse: .*--platform/);
    expect(fs.existsSync(folder)).to.equal(false);
  });

  it('asks for neither the platform nor a file with the class', async () => {
    const asked: string[] = [];
    await askAboutCourse({moodle: moodle.address}, question => {
      asked.push(question.split(' ')[0]!);
      return Promise.resolve('');
    });
    expect(asked).to.deep.equal(['Name', 'Time']);
  });
});
