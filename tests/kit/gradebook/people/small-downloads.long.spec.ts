/** Downloads of one student, a team's different uploads, and uploads of the wrong lab. */
import {expect} from 'chai';
import sinon from 'sinon';
import {compactJournal} from '../../../../harness/gradebook/commands/compact-journal';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {BRIGHTSPACE} from '../../../../harness/grade/intake/platforms/brightspace';
import {MOODLE_DOWNLOAD} from '../../../../harness/grade/intake/platforms/moodle';
import type {PlatformEntry} from '../../../../harness/grade/intake/platforms/platform';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {SettledNames} from '../../../../harness/gradebook/people/settled-names';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {remarksOn} from '../../../../harness/gradebook/reports/remarks';
import {PlatformCourse} from '../trials/drawn-arrivals';
import {PLATFORMS} from '../trials/platform-downloads';
import type {Upload} from '../trials/platform-downloads';
import {fullStatus} from '../trials/status-text';
import {printedBy, tickOnEachLook} from '../trials/trial-course';
import {keepCommandsInProcess} from '../trials/trial-routes';

const [ADA, BEN, CLEO, KIM, OTHER_KIM] = [0, 1, 2, 3, 4] as const;
const HIDDEN = 'Moodle with hidden names';

const upload = (who: number, points: number, hour = who - 20): Upload =>
  ({who, points, hour, lab: 1, isWrong: false});
const wrongUpload = (who: number, hour: number): Upload =>
  ({...upload(who, 0, hour), isWrong: true});

/** Reads names as 0.10.0 did in a download of one student, until the result is called. */
function misread(platform: typeof BRIGHTSPACE, change: (entry: PlatformEntry) => PlatformEntry) {
  const {read} = platform;
  const stubs = [
    sinon.stub(platform, 'read').callsFake((...given) => read(...given).map(change)),
    sinon.stub(SettledNames.prototype, 'settle').returnsArg(0),
  ];
  return () => stubs.forEach(stub => stub.restore());
}

describe('the way in which work arrives', () => {
  let course: PlatformCourse;
  beforeEach(() => {
    tickOnEachLook();
    keepCommandsInProcess();
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const give = (...uploads: Upload[]) => course.give({uploads});
  const status = () => fullStatus(course.open());
  const students = () => pointsByStudent(currentGrades(course.open()));
  const studentWith = (word: string) => students().find(({label}) => label.includes(word));
  const totalOf = (word: string) => studentWith(word)?.total;
  const adjust = (student: string, points: string) =>
    printedBy(() => adjustPoints(course.open(), {student, part: '1', points, reason: 'Why'}));

  function begin(title: string, options = {hasTeam: false}): void {
    const platform = PLATFORMS.find(other => other.title === title)!;
    course = new PlatformCourse(platform, options);
  }

  describe('a download of one student', () => {
    it('keeps two anonymous latecomers apart, and a mark with the first', async () => {
      begin(HIDDEN);
      await give(upload(ADA, 9), upload(BEN, 9));
      await give(upload(KIM, 6));
      await adjust('Participant_603_assignsubmission_file', '-1');
      await give(upload(OTHER_KIM, 6));
      expect(['_603_', '_604_'].map(totalOf)).to.deep.equal([5, 6]);
    });

    it('keeps the latecomers of two labs apart after a German Moodle shows names', async () => {
      begin('Moodle with hidden names in German');
      for (const [lab, latecomer] of [[1, KIM], [2, OTHER_KIM]] as const) {
        await give({...upload(ADA, 9), lab}, {...upload(BEN, 9), lab});
        await give({...upload(latecomer, lab), lab});
        course.handIn(`shown-${lab}/Cleo Ash_${502 + 100 * lab}_assignsubmission_file`, 6);
        await course.grade(lab, `shown-${lab}`);
      }
      expect(['_603_', '_704_'].map(totalOf)).to.deep.equal([1, 2]);
    });

    it('splits participants whom an older kit has joined, and each keeps her marks', async () => {
      begin(HIDDEN);
      const update = misread(MOODLE_DOWNLOAD, entry =>
        ({...entry, platformName: {platform: 'moodle', name: 'Participant'}}));
      await give(upload(KIM, 6, -5));
      await adjust('Participant_603_assignsubmission_file', '-1');
      await give(upload(OTHER_KIM, 9, -10));
      expect(['_603_', '_604_'].map(totalOf)).to.deep.equal([undefined, 5]);
      // The mark is recorded under the newer name, but the other one's submission counts.
      await adjust('Participant_604_assignsubmission_file', '-2');
      update();
      await give(upload(OTHER_KIM, 9, -10), upload(KIM, 6, -5));
      expect(['_603_', '_604_'].map(totalOf)).to.deep.equal([3, 9]);
    });

    it('splits students whom an older kit has joined by Brightspace\'s assignment', async () => {
      begin('Brightspace with the assignment first');
      const update = misread(BRIGHTSPACE, ({platformName: {name = ''}, ...entry}) => ({
        ...entry, submission: `${name}_170641`,
        platformName: {platform: 'brightspace', name, number: '170641'},
      }));
      await give(upload(ADA, 9));
      await give(upload(CLEO, 6));
      await adjust('Ada Lovelace_170641', '-1');
      expect(students().flatMap(({cells}) => cells.get('lab 1') ?? [])).to.deep.equal([5]);
      update();
      await give(upload(ADA, 9), upload(CLEO, 6));
      expect(['ada_l', 'cleo'].map(totalOf)).to.deep.equal([9, 5]);
      expect(students()).to.have.length(5);
    });

    it('keeps namesakes on Moodle apart if no list knows them', async () => {
      begin('Moodle');
      course.write('course/students.csv', 'id,name\n');
      course.edit({gradebook: undefined});
      for (const [number, points] of [[501, 9], [502, 2]] as const) {
        course.handIn(`${number}/Kim Roe_${number}_assignsubmission_file`, points);
        await course.grade(1, String(number));
      }
      expect(students().map(({total}) => total)).to.deep.equal([9, 2]);
    });

    it('fits a roster that has Brightspace\'s number, although its name lacks it', async () => {
      begin('Brightspace');
      course.handIn('late/104843-170641 - Kim Roe - Nov 2, 2020 811 PM', 9);
      const roster = course.write('roster.csv', 'file,id\nKim Roe_104843,kim_2\n');
      await course.grade(1, 'late', {roster});
      expect(totalOf('kim_2')).to.equal(9);
    });

    it('of a numbered group on Canvas belongs to the member whom the class list has', async () => {
      begin('Canvas');
      course.write('late/team_101_4102_9031_log.ts', '// 9\n');
      await course.grade(1, 'late');
      expect(studentWith('cleo')?.submissions).to.include('team_101_4102');
      expect(totalOf('cleo')).to.equal(9);
    });
  });

  describe('a small download from Blackboard without the texts of its attempts', () => {
    beforeEach(() => begin('Blackboard'));

    const totalById = (id: string) => students().find(({who}) => who.student?.id === id)?.total;

    async function grade(title: string, day: number, pointsByAccount: Record<string, number>) {
      for (const [account, points] of Object.entries(pointsByAccount)) {
        const name = `${title}_${account}_attempt_2020-11-${day}-09-00-00_log.ts`;
        course.write(`day-${day}/${name}`, `// ${points}`);
      }
      await course.grade(1, `day-${day}`);
    }

    it('stays with an unlisted account that ends like a listed one', async () => {
      await grade('Lab 1', 10, {ada_l: 9, cleo: 9, ann_cleo: 9});
      await grade('Lab 1', 11, {ann_cleo: 2});
      expect([totalById('cleo'), totalOf('ann_cleo')]).to.deep.equal([9, 2]);
    });

    it('keeps two accounts apart if one ends like the other', async () => {
      await grade('Lab 1', 10, {cleo: 9, ann_cleo: 2});
      expect([totalById('cleo'), totalOf('ann_cleo')]).to.deep.equal([9, 2]);
    });

    it('learns from one listed account where a title with "_" ends', async () => {
      await grade('Raft_log', 10, {cleo: 9, zed: 2});
      await grade('Raft_log', 11, {zed: 6});
      await grade('Raft_log', 12, {ada_l: 9, cleo: 9, zed: 6});
      const graded = students().filter(({grade: {labs}}) => labs.length > 0);
      expect(graded.map(({total}) => total)).to.have.members([9, 9, 6]);
    });
  });

  describe('a team\'s different uploads', () => {
    beforeEach(() => begin('Moodle', {hasTeam: true}));

    const LOSS = /counts earns less.*?Ada .*?earns 2 \(checksum \w+, counts\).*?earns 9 \(.*?\)/;
    const uploads = [upload(ADA, 9), upload(BEN, 2)];

    it('are listed after a grading that was killed between them', async () => {
      await course.give({uploads, killedAfter: 1});
      expect(status()).to.include('is unfinished');
      expect(await give(...uploads)).to.include('before you upload');
      expect(status()).to.match(LOSS);
    });

    it('are listed if a second download brings the worse one, and after compacting', async () => {
      await give(uploads[0]!);
      expect(await give(...uploads)).to.include('before you upload');
      const before = status();
      expect(before).to.match(LOSS);
      compactJournal(journalFile(course.open().resultsFolder));
      expect(LOSS.exec(status())?.[0]).to.equal(LOSS.exec(before)![0]);
    });

    it('allow the upload if the better one counts', async () => {
      await give(upload(ADA, 2));
      await course.confirmMissing();
      expect(await give(upload(ADA, 2), upload(BEN, 9))).to.match(/Upload /);
      expect(status()).to.match(/withholds nothing.*the best one counts/);
    });
  });

  describe('an upload without a file of its lab', () => {
    for (const title of ['Canvas', 'pushes']) {
      it(`is passed over for earlier work on ${title}, and the feedback says so`, async () => {
        begin(title);
        if (title === 'Canvas') await give(upload(ADA, 9, -20));
        await give(upload(ADA, 9, -20), wrongUpload(ADA, -10), upload(CLEO, 6));
        expect(totalOf('ada_l')).to.equal(9);
        const feedback = feedbackOf(studentWith('ada_l')!.grade);
        expect(remarksOn(feedback).join()).to.include('no file of lab 1');
        expect(status()).not.to.include('no file of their lab');
      });
    }

    it('keeps its 0 and is listed if it is the only one, unlike work that earns 0', async () => {
      begin('Canvas');
      const printed = await give(upload(ADA, 9), wrongUpload(BEN, -10), upload(CLEO, 0));
      expect(printed).to.include('before you upload');
      expect(['ben_l', 'cleo'].map(totalOf)).to.deep.equal([0, 0]);
      expect(status()).to.match(
        /no file of their lab[^-]*- Ben Lee \(ben_l\) \[(\w{6})] course confirm \1 +for lab 1/);
    });

    it('replaces earlier work if it has a file of another lab of its assignment', async () => {
      begin('Gradescope');
      await course.give({uploads: [upload(ADA, 9)], labs: '1-2'});
      await course.give({uploads: [{...upload(ADA, 6, -10), lab: 2}], labs: '1-2'});
      expect([...studentWith('ada_l')!.cells]).to.deep.equal([['lab 1', 0], ['lab 2', 6]]);
    });
  });
});
