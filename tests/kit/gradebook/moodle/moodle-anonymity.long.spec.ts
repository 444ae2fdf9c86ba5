/** Moodle's hidden names, where a download does not have the English word for them. */
import {expect} from 'chai';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {textOf} from '../reports/html/made-pages';
import {fullStatus} from '../trials/status-text';
import {emailOf, idOf, NAMES, printedBy, TrialCourse} from '../trials/trial-course';
import {COMMENT, expectSaved, TrialPage} from '../trials/trial-page';

const SIGNATURE = 'Okafor';
const GERMAN = ['Teilnehmerin_501', 'Teilnehmerin_502', 'Teilnehmerin_503'];
const GROUPS = ['Otters_12', 'Seals_13'];
const TEAMS = ['Otters', 'Otters', 'Seals'];
const fullName = (who: string): string => `${who}_assignsubmission_file`;

describe('Moodle hides names', () => {
  let trial: TrialCourse;
  let downloadCount = 0;

  beforeEach(() => {
    trial = new TrialCourse({platform: 'moodle', gradebook: undefined});
    trial.reports = ['html', 'csv'];
  });
  afterEach(() => trial.remove());

  /** The first three students have handed in. The first two are one group. */
  function writeWorksheet({hasNames = false, hasGroups = false, groups = TEAMS} = {}): string {
    const header = [
      'Identifier', ...hasNames ? ['Full name', 'Email address'] : [], 'Status',
      ...hasGroups ? ['Group'] : [], 'Grade', 'Maximum Grade', 'Last modified (submission)',
    ];
    const rows = [0, 1, 2].map(n => [
      `Participant ${501 + n}`, ...hasNames ? [NAMES[n], emailOf(n)] : [], 'Submitted for grading',
      ...hasGroups ? [groups[n]] : [], '', 10, '"10 November 2020, 11:00 AM"',
    ]);
    return trial.write('worksheet.csv', [header, ...rows].join('\n'));
  }

  /** The submissions earn 9, 8 and 7 points. */
  function grade(names: readonly string[], moodle?: string, lab = 1): Promise<string> {
    const folder = `download-${downloadCount++}`;
    for (const [n, who] of names.entries()) {
      trial.handIn(`${folder}/${fullName(who)}`, 9 - n, {version: `${SIGNATURE} ${lab}`});
    }
    return trial.grade(lab, folder, moodle === undefined ? {} : {moodle});
  }

  const giveWorksheet = (moodle: string, labs = '1') =>
    printedBy(() => reportCourse(trial.open(), {labs, moodle}));
  const adjust = (who: string) => printedBy(() =>
    adjustPoints(trial.open(), {student: fullName(who), part: '1', points: '-3', reason: 'Why'}));
  const readLabPage = (lab = 1): string => textOf(trial.read(`results/report/lab-${lab}.html`));
  const listTotals = (): readonly string[] => pointsByStudent(currentGrades(trial.open()))
    .filter(({grade: {labs}}) => labs.length > 0)
    .map(({who, total}) => `${who.student?.id ?? 'nobody'} ${total}`);

  function showsCode(who: string): boolean {
    const links = trial.read('results/report/all.html').match(/submissions\/[^"#]+\.html/g)!;
    const own = links.filter(link => decodeURIComponent(link).includes(who.split('_')[1]!));
    expect(own, `the pages of ${who}`).not.to.have.length(0);
    return own.some(link =>
      trial.read(`results/report/${decodeURIComponent(link)}`).includes(SIGNATURE));
  }

  describe('in another language', () => {
    it('so the pages show no code, and count each student once', async () => {
      await grade(GERMAN);
      expect(GERMAN.filter(showsCode)).to.deep.equal([]);
      expect(readLabPage()).to.include('of 3 students').and.not.include(NAMES[0]);
      expect(fullStatus(trial.open())).to.include('anonymous').and.not.include('--roster');
      expect(trial.read(`results/feedback/${fullName(GERMAN[0]!)}.html`)).to.include(SIGNATURE);
    });

    it('so the class page quotes no file of theirs', async () => {
      for (const who of GERMAN) trial.handIn(`in/${fullName(who)}`, 8);
      await trial.grade(1, 'in');
      // The warning about a file that was added later quotes its name.
      const log = readKitFile('reference/log.ts');
      for (const who of GERMAN) trial.write(`in/${fullName(who)}/log ${SIGNATURE}.txt`, log);
      await trial.grade(1, 'in');
      expect(fullStatus(trial.open())).to.include(SIGNATURE);
      expect(readLabPage()).not.to.include(SIGNATURE);
    });

    it('by several words, also for a latecomer', async () => {
      await grade([501, 502, 503].map(number => `Người tham gia_${number}`));
      await grade(['Người tham gia_504']);
      expect(['_501', '_504'].filter(showsCode)).to.deep.equal([]);
    });

    it('in a download of one student, if the worksheet has no names', async () => {
      await grade([GERMAN[0]!], writeWorksheet());
      expect(showsCode(GERMAN[0]!)).to.equal(false);
    });

    it('in downloads of one student each', async () => {
      for (const who of GERMAN) await grade([who]);
      expect(GERMAN.filter(showsCode)).to.deep.equal([]);
    });

    it('until a named download replaces the rows, and takes their adjustments', async () => {
      await grade(GERMAN);
      await adjust(GERMAN[0]!);
      await grade([0, 1, 2].map(n => `${NAMES[n]}_${501 + n}`));
      expect(listTotals()).to.have.members(['s100 6', 's101 8', 's102 7']);
      expect(showsCode('_501')).to.equal(true);
    });

    it('until a worksheet has the names', async () => {
      await grade(GERMAN, writeWorksheet());
      await giveWorksheet(writeWorksheet({hasNames: true}));
      expect(listTotals()).to.have.members(['s100 9', 's101 8', 's102 7']);
    });
  });

  describe('in a group assignment', () => {
    beforeEach(() => grade(GROUPS, writeWorksheet({hasGroups: true})));

    it('so the pages show no code, and nobody misses the lab', () => {
      expect(GROUPS.filter(showsCode)).to.deep.equal([]);
      expect(readLabPage()).not.to.include(NAMES[0]);
      expect(currentGrades(trial.open()).grades.filter(({missed}) => missed)).to.deep.equal([]);
      expect(fullStatus(trial.open())).not.to.include('--roster');
      expect(trial.read('results/moodle-worksheet.csv')).to.match(/501,9,.*502,9,.*503,8,/s);
    });

    it('also of a group that is graded later, without the worksheet', async () => {
      await grade(['Whales_14']);
      expect(showsCode('Whales_14')).to.equal(false);
    });

    for (const route of ['with the download', 'alone']) {
      it(`until a worksheet with names comes ${route}, and changes follow the files`, async () => {
        await adjust('Otters_12');
        expectSaved(new TrialPage(trial).set(fullName('Otters_12'), COMMENT, 'Well done.'));
        const moodle = writeWorksheet({hasNames: true, hasGroups: true});
        await (route === 'alone' ? giveWorksheet(moodle) : grade(GROUPS, moodle));
        expect(listTotals()).to.have.members(['s100 6', 's101 6', 's102 8']);
        const {grades} = currentGrades(trial.open());
        const commented = grades.filter(({comments}) => comments !== undefined);
        expect(commented.flatMap(({students, student}) => students ?? student)).to.have.length(2);
        expect(GROUPS.filter(showsCode)).to.deep.equal(GROUPS);
      });
    }

    it('only in the labs whose worksheet has no names', async () => {
      await giveWorksheet(writeWorksheet({hasNames: true, hasGroups: true}));
      await grade(GROUPS, writeWorksheet({hasGroups: true}), 2);
      expect(trial.read('results/moodle-worksheet.csv')).to.match(/501,9,.*502,9,.*503,8,/s);
      const {grades} = currentGrades(trial.open());
      const anonymous = grades.filter(({isAnonymous, submission}) =>
        isAnonymous === true && submission.startsWith('Otters'));
      expect(anonymous.map(({labs}) => labs.map(({lab}) => lab))).to.deep.equal([[2]]);
      expect(readLabPage(1)).to.include(NAMES[0]);
      expect(readLabPage(2)).not.to.include(NAMES[0]);
    });
  });

  describe('in two group assignments, between which two students change places', () => {
    const groups = ['Otters', 'Seals', 'Otters'];
    const revealFirst = () => giveWorksheet(writeWorksheet({hasNames: true, hasGroups: true}));
    const gradeSecond = () => grade(GROUPS, writeWorksheet({hasGroups: true, groups}), 2);
    const revealSecond = () =>
      giveWorksheet(writeWorksheet({hasNames: true, hasGroups: true, groups}), '2');

    beforeEach(() => grade(GROUPS, writeWorksheet({hasGroups: true})));

    it('and the first one\'s members keep their adjustment', async () => {
      await adjust('Otters_12');
      await revealFirst();
      await gradeSecond();
      expect(listTotals()).to.include.members(['s100 6', 's101 6']);
    });

    it('and an adjustment follows the files of its own lab', async () => {
      await gradeSecond();
      await adjust('Otters_12');
      await revealFirst();
      await revealSecond();
      expect(listTotals()).to.have.members(['s100 15', 's101 14', 's102 17']);
    });

    it('also of a group that had one member before', async () => {
      await revealFirst();
      await gradeSecond();
      expect(readLabPage(2)).not.to.include(NAMES[2]);
      await revealSecond();
      expect(listTotals()).to.have.members(['s100 18', 's101 17', 's102 17']);
    });
  });

  it('and an adjustment of an assignment\'s lower lab reaches that lab\'s members', async () => {
    const groups = ['Otters', 'Seals', 'Otters'];
    for (const [n, who] of GROUPS.entries()) trial.handIn(`first/${fullName(who)}`, 9 - n);
    await trial.grade(1, 'first', {labs: '1-2', moodle: writeWorksheet({hasGroups: true})});
    await grade(GROUPS, writeWorksheet({hasGroups: true, groups}), 3);
    await adjust('Otters_12');
    await giveWorksheet(writeWorksheet({hasNames: true, hasGroups: true}), '1-2');
    await giveWorksheet(writeWorksheet({hasNames: true, hasGroups: true, groups}), '3');
    const adjusted = pointsByStudent(currentGrades(trial.open()))
      .filter(({grade: {adjustments = []}}) => adjustments.length > 0);
    expect(adjusted.map(({who}) => who.student?.id)).to.have.members(['s100', 's101']);
  });

  it('also of groups that the course declares as teams', async () => {
    const lines = TEAMS.map((team, n) => `${idOf(n)},${team}`);
    trial.write('course/teams.csv', ['id,team', ...lines].join('\n'));
    trial.edit({teams: {'1-3': 'teams.csv'}});
    await grade(GROUPS, writeWorksheet({hasGroups: true}));
    expect(trial.read('results/moodle-worksheet.csv')).to.match(/501,9,.*502,9,.*503,8,/s);
    expect(GROUPS.filter(showsCode)).to.deep.equal([]);
    expect(readLabPage()).not.to.include(NAMES[0]);
    await giveWorksheet(writeWorksheet({hasNames: true, hasGroups: true}));
    expect(listTotals()).to.have.members(['s100 9', 's101 9', 's102 8']);
  });

  describe('but not those of', () => {
    const NAMESAKES = ['Wei_501', 'Wei_502'];

    it('two namesakes whom the class list has', async () => {
      trial.write('course/students.csv', 'id,name\ns1,Wei\ns2,Wei\n');
      await grade(NAMESAKES);
      expect(NAMESAKES.filter(showsCode)).to.deep.equal(NAMESAKES);
    });

    it('two namesakes whom a later download has among other students', async () => {
      await grade(NAMESAKES);
      await grade([...NAMESAKES, `${NAMES[2]}_503`, `${NAMES[3]}_504`]);
      expect(NAMESAKES.filter(showsCode)).to.deep.equal(NAMESAKES);
    });

    for (const [hiddenLabs, namedLabs] of [['1', '1-2'], ['1-2', '1']] as const) {
      it(`a group in labs ${namedLabs}, if only labs ${hiddenLabs} are anonymous`, async () => {
        const moodle = writeWorksheet({hasGroups: true});
        trial.handIn(`hidden/${fullName('Otters_12')}`, 9);
        trial.handIn(`named/${fullName('Whales_14')}`, 8, {version: SIGNATURE});
        await trial.grade(1, 'hidden', {labs: hiddenLabs, moodle});
        await trial.grade(1, 'named', {labs: namedLabs});
        expect(showsCode('Whales_14')).to.equal(true);
      });
    }

    it('a listed student who hands in alone beside hidden groups', async () => {
      await grade(GROUPS, writeWorksheet({hasGroups: true}));
      await grade([`${NAMES[3]}_604`]);
      expect(showsCode('_604')).to.equal(true);
      expect(listTotals()).to.include('s103 9');
    });

    it('a named download that comes with the old worksheet', async () => {
      await grade([`${NAMES[0]}_501`], writeWorksheet());
      expect(showsCode('_501')).to.equal(true);
      expect(listTotals()).to.deep.equal(['s100 9']);
    });
  });
});
