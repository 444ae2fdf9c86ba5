/** `course excuse` is an act, and reaches only the students whom it names. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {excuseFromLabs} from '../../../../../harness/gradebook/commands/course/course-excuse';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {CourseChange} from '../../../../../harness/gradebook/commands/course/course-reports';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {openCourse} from '../../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {fullStatusLines} from '../../trials/status-text';
import {
  dueOn, idOf, NAMES, printedBy, tickOnEachLook, TrialCourse,
} from '../../trials/trial-course';

describe('an excuse by command', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    tickOnEachLook(dueOn(5));
    trial = new TrialCourse();
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function excuse(student: string, labs: string): Promise<string> {
    return printedBy(() => excuseFromLabs(trial.open(), {student, labs}));
  }

  function listExcused(): readonly string[] {
    return currentGrades(trial.open()).grades
      .flatMap(({student, excused}) => (excused ? `${student?.id}: ${excused.join()}` : [])).sort();
  }

  function grade(folders: readonly string[], more: object = {}): Promise<string> {
    for (const folder of folders) trial.handIn(`download/${folder}`, 8, {version: folder});
    return trial.grade(1, 'download', more);
  }

  function declareTeams(): void {
    trial.write('course/first.csv', 'id,team\ns100,otters\ns101,otters\n');
    trial.write('course/later.csv', 'id,team\ns100,otters\ns102,otters\n');
    trial.edit({teams: {'1-2': 'first.csv', '3-4': 'later.csv'}});
  }

  it('settles missing work, and can be undone even after compact', async () => {
    await grade([0, 1, 2, 3].map(idOf));
    expect(await excuse('s104', '1'))
      .to.match(/Excused Eve Stone \(s104\) from lab 1\. Nobody else's points moved\. Upload /);
    expect(trial.gradebook()['s104']).to.match(/^EX,/);
    await printedBy(() => compactCourse(trial.open()));
    expect(await printedBy(() => undoInCourse(trial.open()))).to.include('No submission for lab 1');
    expect(listExcused()).to.deep.equal([]);
  });

  it('records no repeat that adds nothing, so one undo ends it', async () => {
    await excuse('s100', '1-2');
    expect(await excuse('s100', '1-2')).to.include('Already excused, so nothing was recorded');
    await excuse('s100', '2-3');
    await excuse('s100', '1');
    await printedBy(() => undoInCourse(trial.open()));
    expect(listExcused()).to.deep.equal(['s100: 1,2']);
    await printedBy(() => undoInCourse(trial.open()));
    expect(listExcused()).to.deep.equal([]);
    await excuse('s100', '1');
    expect(listExcused()).to.deep.equal(['s100: 1']);
  });

  it('finishes a command that failed after it had recorded its act', async () => {
    await grade(['s100']);
    const finish = sinon.stub(CourseChange.prototype, 'finish').throws(new Error('a full disk'));
    expect(() => excuseFromLabs(trial.open(), {student: 's100', labs: '1'})).to.throw('full disk');
    finish.restore();
    expect(await excuse('s100', '1')).to.include('A command that did not finish');
    expect(trial.gradebook()['s100']).to.match(/^EX,/);
    expect(await excuse('s100', '1')).to.include('Already excused');
  });

  it('does not reach a partner, as the policy\'s does', async () => {
    await grade(['s100+s101', 's102+s103']);
    expect(await excuse('s100', '1-2')).to.include('lab 1: 8 -> none');
    trial.edit({students: {s102: {excused: [1]}}});
    expect(listExcused()).to.deep.equal(['s100: 1,2', 's102: 1', 's103: 1']);
    expect(fullStatusLines(trial.open()).join(' ')).to.include('the excuse of s102');
    await excuse('s103', '1');
    expect(fullStatusLines(trial.open()).join(' ')).to.not.include('the excuse of s102');
  });

  it('reaches the members that a named team has in each lab', async () => {
    declareTeams();
    expect(await excuse('otters', '2-3')).to.include(
      'Ada Lovelace (s100) from lab 2, 3; Ben Moog (s101) from lab 2; Cleo Ash (s102) from lab 3');
    expect(listExcused()).to.deep.equal(['s100: 2,3', 's101: 2', 's102: 3']);
  });

  it('outlasts a roster that excuses nobody', async () => {
    await excuse('s100', '1');
    await grade(['s100'], {roster: trial.write('roster.csv', 'file,id,excused\ns100,s100,\n')});
    expect(listExcused()).to.deep.equal(['s100: 1']);
  });

  it('loses a forgotten student, and keeps her partner', async () => {
    declareTeams();
    await grade(['s103']);
    await excuse('otters', '1');
    await excuse('s100', '2');
    await printedBy(() => forgetInCourse(trial.open(), 's100'));
    expect(JSON.stringify(currentGrades(trial.open()).acts)).to.not.match(/s100|Lovelace/);
    expect(listExcused()).to.deep.equal(['s101: 1']);
  });

  it('comes with a merge', async () => {
    await grade(['s100']);
    const clone = trial.at('clone');
    fs.cpSync(trial.folder, clone, {recursive: true, verbatimSymlinks: true});
    const request = {student: 's101', labs: '1'};
    await printedBy(() => excuseFromLabs(openCourse({course: clone}), request));
    await printedBy(() => mergeIntoCourse(trial.open(), [clone]));
    expect(listExcused()).to.deep.equal(['s101: 1']);
  });

  it('follows an anonymous submission to its student', async () => {
    for (const n of [0, 1]) {
      trial.write(`hidden/Participant_7${n}_assignsubmission_file/log.ts`, `// 8 of ${n}`);
      trial.write(`named/${NAMES[n]}_7${n}_assignsubmission_file/log.ts`, `// 8 of ${n}`);
    }
    await trial.grade(1, 'hidden');
    const anonymous = currentGrades(trial.open()).grades.filter(({isAnonymous}) => isAnonymous);
    await excuse(anonymous[1]!.submission, '1');
    await trial.grade(1, 'named');
    expect(listExcused()).to.deep.equal(['s101: 1']);
  });

  for (const [student, labs, message] of [
    ['s999', '1', 'no student is called "s999"'],
    ['s100', '3-1', 'labs are named in order'],
    ['s100', '8', 'lab 8 is worth 0 points'],
    ['s100', '7a', 'labs are graded whole'],
  ] as const) {
    it(`records nothing if ${message}`, () => {
      expect(() => excuseFromLabs(trial.open(), {student, labs})).to.throw(message);
      expect(currentGrades(trial.open()).acts).to.deep.equal([]);
    });
  }
});
