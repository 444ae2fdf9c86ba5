/** An upload takes back the kit's own marks, and leaves other people's marks alone. */
import {expect} from 'chai';
import sinon from 'sinon';
import {forgetInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {readGivenLines} from '../../../../../harness/gradebook/journal/given';
import {Exports} from '../../trials/agreeing-exports';
import type {Column} from '../../trials/platform-models';
import {printedBy, tickOnEachLook} from '../../trials/trial-course';
import {TeamStaff, withStaff} from '../../trials/trial-teams';
import {UploadStaff} from '../../trials/trial-uploads';
import type {Command, Route} from '../../trials/trial-uploads';

const [ADA, BEN, CLEO, EVE] = [0, 1, 2, 4];
/** With this list, an upload makes a student, and an undo takes her out of the class. */
const EMPTY_LIST = 'id,name,email\n';
const LEAVES = 'leaves marks on the platform that totals.csv does not have';
const STAYS = '[marks-stay]';

describe('after an upload,', () => {
  let staff: UploadStaff;
  const run = (type: Command['type'], who = ADA, lab = 1): Promise<string> =>
    staff.run({type, who, lab, amount: 5});
  const read = (who: number, column: Column = 'lab 1'): string =>
    staff.platform.read(who, column).text;

  async function upload(type: Command['type'], who = ADA, lab = 1): Promise<void> {
    await run(type, who, lab);
    staff.upload(lab);
  }

  /** Ada gets 5 points in lab 1, and Cleo a 0. */
  async function begin(route: Route): Promise<void> {
    staff = new UploadStaff(route);
    await run('grade');
    await staff.trial.confirmMissing();
    if (route === 'worksheet') await run('report');
    staff.upload(1);
    expect([read(ADA), read(CLEO)]).to.deep.equal(['5', '0']);
  }

  beforeEach(() => void tickOnEachLook());
  afterEach(() => {
    sinon.restore();
    staff.trial.remove();
  });

  for (const age of ['a fresh', 'an old']) {
    describe(`Canvas with ${age} export`, () => {
      const exportAgain = (): void => (age === 'a fresh' ? staff.exportAgain() : undefined);
      beforeEach(async () => {
        await begin('Canvas');
        exportAgain();
      });

      it('has EX for as long as the kit excuses the student', async () => {
        await upload('excuse', CLEO);
        expect([read(CLEO), read(CLEO, 'total')]).to.deep.equal(['EX', 'EX']);
        exportAgain();
        await upload('excuse', CLEO);
        expect([read(CLEO), read(CLEO, 'total')]).to.deep.equal(['0', '0']);
      });

      it('loses a 0 by an extension, and a whole column by an undo', async () => {
        await upload('extend', CLEO);
        await upload('midterm');
        expect([read(CLEO), read(ADA, 'midterm')]).to.deep.equal(['', '5']);
        exportAgain();
        await upload('undo');
        expect(read(ADA, 'midterm')).to.equal('');
      });

      it('has the exam and the override of a student without a submission', async () => {
        await run('excuse', CLEO);
        await upload('exam line', CLEO);
        expect(read(CLEO, 'quiz')).to.equal('5');
        await run('excuse', BEN);
        await upload('override', BEN);
        expect(read(BEN, 'total')).to.equal('5');
      });
    });
  }

  describe('Canvas', () => {
    beforeEach(() => begin('Canvas'));

    for (const [mark, shown, command] of [
      ['6.5', '6.50', 'extend'], ['6.5', '6.50', 'excuse'], ['EX', 'EX', 'extend'],
    ] as const) {
      it(`keeps a tutor's ${mark} after "${command}", and an item names it`, async () => {
        staff.markOnPlatform(CLEO, 'lab 1', mark);
        staff.exportAgain();
        await upload(command, CLEO);
        expect(read(CLEO)).to.equal(mark);
        expect(staff.readStatus()).to.include(`${LEAVES}. - Cleo Ash (s102): ${shown} in lab 1`);
      });
    }

    it('may keep an excuse that staff have confirmed', async () => {
      staff.markOnPlatform(CLEO, 'lab 1', 'EX');
      staff.exportAgain();
      expect(staff.readStatus()).to.include(LEAVES);
      await staff.confirmAll();
      expect(staff.readStatus()).to.not.include(STAYS);
    });
  });

  describe('a tutor\'s mark in lab 1', () => {
    const OMITS = 'canvas.csv (without the unchanged lab 1)';
    beforeEach(async () => {
      await begin('Canvas');
      expect(await staff.confirmAll()).to.include(' Upload ');
      staff.markOnPlatform(ADA, 'lab 1', '7');
    });

    it('outlasts lab 2, with its marking and its confirmations', async () => {
      expect(await run('grade', ADA, 2)).to.include(OMITS);
      staff.markOnPlatform(BEN, 'lab 2', 'EX');
      staff.exportAgain();
      expect(await staff.confirmAll()).to.include(OMITS);
      expect(await run('adjust', ADA, 2)).to.include(OMITS);
      await upload('report', ADA, 2);
      expect([read(ADA), read(ADA, 'lab 2'), read(ADA, 'total')]).to.deep.equal(['7', '6', '11']);
    });

    it('is named if a fresh export shows it', async () => {
      staff.exportAgain();
      await upload('grade', ADA, 2);
      expect(read(ADA)).to.equal('7');
      expect(staff.readStatus()).to.include(`${LEAVES}. - Ada Lovelace (s100): 7.00 in lab 1`);
    });

    it('is replaced by a bare report', async () => {
      await run('grade', ADA, 2);
      await upload('report all');
      expect(read(ADA)).to.equal('5');
    });

    it('is replaced after a change that was undone, until lab 1 is reported', async () => {
      await run('adjust', BEN);
      await run('undo');
      expect(await run('grade', ADA, 2) + await staff.trial.confirmMissing())
        .to.not.include('without');
      expect(await run('report', ADA, 1)).to.include('(without the unchanged lab 2)');
      expect(await run('report', ADA, 2)).to.include(OMITS);
    });
  });

  it('a lab is written again if a fresh export lacks its points', async () => {
    await begin('Canvas');
    await staff.confirmAll();
    await run('grade', ADA, 2);
    staff.exportAgain();
    await upload('report', ADA, 1);
    expect(read(ADA, 'lab 2')).to.equal('5');
  });

  it('an item names the mark of a student whom an undo takes out of the class', async () => {
    staff = new UploadStaff('Canvas');
    const {trial} = staff;
    trial.write('course/export.csv', staff.platform.exportCanvas());
    trial.write('course/students.csv', EMPTY_LIST);
    trial.edit({gradebook: {file: 'export.csv'}});
    await run('grade', EVE);
    await upload('grade', BEN);
    await upload('undo');
    expect(read(BEN)).to.equal('5');
    expect(staff.readStatus()).to.include(`${LEAVES}. - Ben Moog: any uploaded mark in lab 1`);
  });

  describe('a student who had a row in moodle.csv', () => {
    const listImported = (): string =>
      JSON.stringify(readGivenLines(staff.trial.at('course/results/journal.jsonl')));

    beforeEach(async () => {
      staff = new UploadStaff('moodle.csv');
      staff.trial.write('course/students.csv', EMPTY_LIST);
      await run('grade', EVE);
      staff.trial.handIn('late/ben', 5);
      staff.trial.write('roster.csv', 'file,name,email\nben,Ben Moog,ben@school.example\n');
      await staff.trial.grade(1, 'late', {roster: staff.trial.at('roster.csv')});
      await staff.confirmAll();
    });

    it('is named once an undo takes him out of the class', async () => {
      expect(staff.readStatus()).to.not.include(STAYS);
      await run('undo');
      await run('undo');
      expect(staff.trial.read('results/moodle.csv')).to.not.include('Ben');
      expect(staff.readStatus()).to.include('leaves their marks in Moodle. - ben@school.example');
      await staff.confirmAll();
      expect(staff.readStatus()).to.not.include(STAYS);
    });

    it('leaves the memory when he is forgotten', async () => {
      expect(listImported()).to.include('ben@');
      await printedBy(() => forgetInCourse(staff.trial.open(), 'ben@school.example'));
      expect(listImported()).to.not.include('ben@');
      expect(staff.readStatus()).to.not.include(STAYS);
    });
  });

  it('an empty cell that would clear a partner\'s mark is a doubt', async () => {
    staff = new UploadStaff('Canvas with a group');
    await run('grade', CLEO);
    await staff.trial.confirmMissing();
    staff.upload(1);
    staff.markOnPlatform(BEN, 'lab 1', '6.5');
    staff.trial.write('course/students.csv',
      staff.platform.exportCanvas().replace('Raft,6.50', 'Raft,0.00'));
    await run('extend', ADA);
    expect(staff.readStatus()).to.match(/Individually.*Ada.*: has none - Ben.*: has 6\.5/);
  });

  it('moodle.csv has cleared a student and a column that have no points left', async () => {
    await begin('moodle.csv');
    await upload('midterm');
    await run('undo');
    await upload('extend', CLEO);
    expect([read(CLEO), read(CLEO, 'total'), read(ADA, 'midterm')]).to.deep.equal(['', '', '']);
  });

  it('an item names a 0 that the worksheet cannot clear, until Moodle has lost it', async () => {
    await begin('worksheet');
    await run('excuse', CLEO);
    expect(await run('report')).to.include(`${LEAVES}: any uploaded mark in lab 1 of Cleo Ash`);
    staff.exportAgain();
    await upload('report');
    expect(staff.readStatus()).to.include(`${LEAVES}. - Cleo Ash (s102): 0.00 in lab 1`);
    expect(staff.trial.read('results/moodle-worksheet.csv')).to.not.include('Cleo');
    staff.markOnPlatform(CLEO, 'lab 1', '');
    staff.exportAgain();
    expect(await run('report')).to.not.include(LEAVES);
  });
});

describe('in a term with teams,', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  const pair = {
    lab: 1, members: [ADA, BEN], teamNumber: 0, namedAfter: 'id', points: 9, day: 0, version: 'v',
  } as const;
  const download = {type: 'download', lab: 1, uploads: [pair]} as const;
  const excuse = {type: 'excuse', who: ADA, lab: 1, amount: 1} as const;
  const teams = [pair.members, [2], [3], [4]];
  const term = {teamsByLab: {1: teams, 2: teams, 3: teams}, alone: [ADA]};

  it('an excused student whose submission is withdrawn gets her exam points', () => {
    const steps = [
      download, excuse, {type: 'withdrawal', upload: pair}, {...excuse, type: 'exam line'},
    ] as const;
    const settings = {formats: ['moodle']};
    return withStaff(new TeamStaff({...term, steps}, 'declaration', settings), async staff => {
      staff.trial.reports = ['csv'];
      await staff.enterTerm();
      expect(staff.trial.gradebook()['s100']).to.equal('EX,,,2');
      new Exports(staff.trial).expectEqualGradebooks();
    });
  });

  it('an excused partner does not hide that the other lacks the group\'s mark', () => {
    const steps = [download, {type: 'entry for the group', upload: pair}, excuse] as const;
    return withStaff(new TeamStaff({...term, steps}, 'corrected roster'), async staff => {
      await staff.enterTerm();
      expect(staff.readStatus().join('\n')).to.match(/\[unmarked].*group has marks.*Ben Moog/s);
    });
  });
});
