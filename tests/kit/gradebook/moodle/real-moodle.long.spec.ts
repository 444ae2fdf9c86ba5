/**
 * The kit reads each download of a real Moodle, and writes the grades that this Moodle stored.
 *
 * Read next: moodle-4.5.6/README.md, for the situation behind each file.
 */
import {expect} from 'chai';
import {createHash} from 'node:crypto';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {isOutdated} from '../trials/moodle-worksheet';
import {MoodleCourse, readColumn, readReal, realFile, useGradedLab1} from './real-moodle';
import {printedBy, tickOnEachLook} from '../trials/trial-course';

/** In the later assignments, Noor has joined and Sam is suspended. */
const LATER_CLASS = 'german-participants.csv';
const NOW = '2027-01-05T19:00:00Z';
const GRADED_AT = 'Last modified (grade)';

/** Gives the grades that Moodle has in a worksheet, in the form in which the kit writes them. */
function readStored(worksheet: string): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(readColumn(readReal(worksheet), 'Grade'))
    .flatMap(([who, grade]) => (grade === '' ? [] : [[who, String(Number(grade))]])));
}

describe('the downloads of Moodle 4.5.6', () => {
  it('are unchanged, also in their line ends', () => {
    const names = fs.readdirSync(realFile('')).filter(name => /\.(?:csv|zip)$/.test(name)).sort();
    const hash = createHash('sha256');
    for (const name of names) hash.update(fs.readFileSync(realFile(name)));
    expect([names.length, hash.digest('hex').slice(0, 16)]).to.deep.equal([36, '2af53d1c3e698b03']);
  });
});

describe('a course on a real Moodle', () => {
  const copyGradedLab1 = useGradedLab1(NOW);
  let course: MoodleCourse;
  let clock: sinon.SinonFakeTimers;
  beforeEach(() => {
    clock = tickOnEachLook(NOW);
    course = new MoodleCourse();
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const readRefusal = (command: Promise<string>): Promise<string> =>
    command.then(() => 'It was not refused.', String);

  function declarePairs(): void {
    course.write('course/pairs.csv', readReal('grouping.csv'));
    course.edit({teams: {2: 'pairs.csv'}});
  }

  describe('knows its class', () => {
    for (const list of ['participants.csv', LATER_CLASS]) {
      it(`from ${list}, with both Kim Lees`, () => {
        course.listClass(list);
        const students = course.open().classList().members
          .map(({student}) => `${student?.name} ${student?.email}`);
        expect(students).to.have.length(9).and.include.members([
          'Kim Lee kim1@uni.example', 'Kim Lee kim2@uni.example', '小明 王 ming@uni.example',
          'Seán O\'Brady sean@uni.example', 'Zoë Müller-Ñúñez zoe@uni.example',
        ]);
      });
    }

    it('and its pairs, by the names that Moodle shows', () => {
      declarePairs();
      const teams = course.open().classList().members.flatMap(({student, teams: own}) =>
        (own?.[2] === undefined ? [] : `${student?.email?.split('@')[0]} ${own[2]}`));
      expect(teams).to.have.members([
        'ada Team 1.2', 'zoe Team 1.2', 'max Team 2.1', 'kim2 Team 2.1',
        'kim1 R&D: Kim\'s_team', 'sean R&D: Kim\'s_team',
      ]);
    });

    it('and gives no 0 to the staff in an export of all participants', async () => {
      course.listClass('participants-all.csv');
      await course.gradeReal(1, 'of100.zip', 'of100-worksheet-1.csv');
      expect(course.readStatus()).to.match(/no 0 yet[^:]*- Tess Thaler \S+ - Tom Tutor \S+ Grade/);
      expect(currentGrades(course.open()).grades.filter(({missed}) => missed)).to.have.length(6);
    });
  });

  describe('in lab 1', () => {
    it('writes the same grades from a download without folders', async () => {
      await course.gradeReal(1, 'lab1-flat.zip', 'lab1-worksheet-1.csv');
      expect(course.readUpload()).to.deep.equal(readStored('lab1-worksheet-2-graded.csv'));
    });

    it('gives no 0 to two namesakes while no worksheet tells them apart', async () => {
      expect(await course.gradeReal(1, 'of100.zip')).not.to.match(/\d handed in nothing/);
      expect(currentGrades(course.open()).grades.filter(({missed}) => missed)).to.deep.equal([]);
      expect(course.readStatus()).to.match(/Several students may have these names[^-]*- Kim Lee/);
    });

    it('counts lateness, an extension and an override, and lists a draft', async () => {
      copyGradedLab1(course, clock);
      expect(course.readUpload()).to.deep.equal(readStored('lab1-worksheet-2-graded.csv'));
      expect(await course.reportReal(1, 'lab1-worksheet-2-graded.csv'))
        .to.include('Nobody\'s points moved. 1 item can still').and.not.include('replaces marks');
      expect(course.readStatus()).to.include('never submitted. - 小明 王');
    });

    it('keeps the work of a reopened and of a suspended student', async () => {
      copyGradedLab1(course, clock);
      await course.gradeReal(1, 'lab1-after-reopen.zip', 'lab1-worksheet-3-reopened.csv');
      const graded = currentGrades(course.open()).grades.filter(({total}) => total === 8);
      expect(graded.map(({student}) => student?.name)).to.include('Max Berger')
        .and.to.include('Sam Pausch');
      expect(course.readUpload()).not.to.have.any.keys('max', 'sam');
      expect(course.readStatus()).to.match(/still counts\. - Max Berger[^-]*- Sam Pausch/)
        .and.not.include('newer submission');
    });

    it('names the profile\'s time zone, and a mark that somebody else has set', async () => {
      copyGradedLab1(course, clock);
      await course.reportReal(1, 'lab1-worksheet-teacher-new-york.csv');
      expect(course.readStatus()).to.include('the time zone in your Moodle profile')
        .and.to.include('Ada Lindqvist (ada@uni.example): 7.00 -> 8 in lab 1');
    });
  });

  describe('in a group assignment', () => {
    for (const hasPairs of [true, false]) {
      it(`gives each member the points, ${hasPairs ? 'with' : 'without'} a grouping`, async () => {
        if (hasPairs) declarePairs();
        const printed = await course.gradeReal(2, 'lab2-groups.zip', 'lab2-worksheet-1.csv');
        expect(course.readUpload())
          .to.deep.equal({...readStored('lab2-worksheet-2-graded.csv'), sam: '7'});
        expect(printed, 'two did nothing for "Default group"').to.include('1 item can still');
        expect(course.readStatus()).to.match(/drops the page[^:]*: feedback\/Default-group/);
        expect(await course.reportReal(2, 'lab2-worksheet-2-graded.csv'))
          .to.include('Nobody\'s points moved').and.not.include('replaces marks');
      });
    }

    it('lists "Default group" for that lab only, whichever lab was graded last', async () => {
      const listLabs = (): readonly string[] =>
        course.readStatus().match(/(?<=all get its points in )lab \d/g) ?? [];
      copyGradedLab1(course, clock);
      await course.gradeReal(2, 'lab2-groups.zip', 'lab2-worksheet-1.csv');
      expect(listLabs()).to.deep.equal(['lab 2']);
      await course.gradeReal(1, 'lab1-after-reopen.zip', 'lab1-worksheet-3-reopened.csv');
      expect(course.readStatus()).to.match(/all get its points in lab 2\. [^:]*- 小明/);
    });
  });

  it('grades hidden names, and gives the same points after the reveal', async () => {
    course.listClass(LATER_CLASS);
    expect(await course.gradeReal(1, 'anonymous.zip', 'anonymous-worksheet-1.csv'))
      .to.match(/Moodle hides the names.*Upload \S*moodle-worksheet/s).and.not.include('--roster');
    expect(course.readUpload())
      .to.deep.equal({'Participant 22': '8', 'Participant 21': '6.4', 'Participant 27': '5.6'});
    await course.gradeReal(1, 'anonymous-revealed.zip', 'anonymous-worksheet-2-revealed.csv');
    expect(course.readUpload()).to.include(readStored('anonymous-worksheet-2-revealed.csv'));
    expect(course.readStatus()).to.include('Nothing needs a look');
  });

  it('names another maximum, and refuses a German worksheet or another assignment\'s', async () => {
    await course.gradeReal(1, 'of100.zip', 'of100-worksheet-1.csv');
    expect(course.readStatus()).to.include('in Moodle is 100.00, but the points are out of 8');
    expect(await readRefusal(course.reportReal(1, 'german-worksheet.csv')))
      .to.match(/^WrongUse: .*as Moodle exports it in English/);
    expect(await readRefusal(course.reportReal(1, 'overridden-worksheet.csv')))
      .to.match(/^WrongUse: .*may belong to another assignment/);
  });

  describe('in which only Ada\'s work is downloaded', () => {
    beforeEach(() => course.listClass(LATER_CLASS));

    it('writes no grade that an import has overridden', async () => {
      course.handIn('in/Ada Lindqvist_48_assignsubmission_file', 10);
      await course.grade(1, 'in', {moodle: realFile('overridden-worksheet.csv')});
      await course.confirmAbsentees(1);
      await course.reportReal(1, 'overridden-worksheet.csv');
      expect(course.readUpload()).to.deep.equal({noor: '0'});
      expect(course.readStatus()).to.match(/lets nobody change their grades[^-]*- Ada/);
      await printedBy(() => reportCourse(course.open()));
      expect(course.readStatus()).not.to.match(/no current worksheet|lets nobody/);
    });

    it('says that marking workflow holds the grades back', async () => {
      expect(await course.gradeReal(1, 'workflow-small.zip', 'workflow-small-worksheet-1.csv'))
        .to.match(/release/i);
      expect(course.readUpload())
        .to.deep.equal({...readStored('workflow-small-worksheet-2-graded.csv'), noor: '0'});
      expect(await course.reportReal(1, 'workflow-small-worksheet-2-graded.csv'))
        .to.match(/release/i).and.not.include('replaces marks');
    });

    it('writes a correction that a site in another zone takes', async () => {
      const labs = {1: {points: 8, due: '2026-10-16 23:59'}};
      course.edit({timeZone: 'America/New_York', labs});
      await course.gradeReal(1, 'new-york.zip', 'new-york-worksheet-1.csv');
      expect(course.readUpload()).to.include(readStored('new-york-worksheet-2-graded.csv'));
      const bonus = {student: 'ada@uni.example', part: '1', points: '+2', reason: 'oral'};
      await printedBy(() => adjustPoints(course.open(), bonus));
      await course.reportReal(1, 'new-york-worksheet-2-graded.csv');
      expect(course.readUpload()).to.include({ada: '7.6'});
      const {ada: cell = ''} = readColumn(course.read('results/moodle-worksheet.csv'), GRADED_AT);
      const skips = ['17:58:59', '18:00:00'].map(time =>
        isOutdated(cell, new Date(`2027-01-05T${time}Z`), 'UTC'));
      expect(skips, 'only a later mark is protected').to.deep.equal([false, true]);
    });

    it('gives no 0 for a reopened attempt', async () => {
      await course.gradeReal(1, 'reopened.zip', 'reopened-worksheet.csv');
      expect(course.readUpload()).to.include({ada: '5.6', eva: '0'}).and.not.have.property('max');
      expect(course.readStatus()).to.match(/no 0 yet[^-]*Moodle says "Reopened"[^-]*- Max Berger/);
    });

    it('uses up no second attempt where Moodle grants them by itself', async () => {
      await course.gradeReal(1, 'attempts.zip', 'attempts-worksheet-1.csv');
      expect(course.readUpload()).to.include({ada: '5.6', eva: '0'});
      await course.reportReal(1, 'attempts-worksheet-2.csv');
      expect(course.readUpload()).to.deep.equal({noor: '0'});
      expect(course.readStatus()).not.to.include('newer submission');
    });

    it('gives no 0 to the groups that the page had filtered out', async () => {
      await course.gradeReal(1, 'one-group.zip', 'one-group-worksheet.csv');
      expect(course.readUpload()).to.deep.equal({ada: '5.6', zoe: '0'});
      expect(currentGrades(course.open()).grades.filter(({missed}) => missed)).to.have.length(1);
      await course.reportReal(1, 'one-group-worksheet-all.csv');
      await course.confirmAbsentees(1);
      await course.reportReal(1, 'one-group-worksheet-all.csv');
      expect(course.readUpload()).to.include({kim1: '0'}).and.not.have.property('kim2');
      expect(course.readStatus()).to.include('for grading" for these students. - Kim Lee (kim2@');
    });
  });
});
