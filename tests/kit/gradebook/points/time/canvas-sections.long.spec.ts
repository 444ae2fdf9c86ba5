/** Canvas joins a student's sections with "and". Each of them counts, also in a stored course. */
import {expect} from 'chai';
import fs from 'node:fs';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {unpack} from '../../../compatibility/archive';
import {fixture} from '../../../compatibility/fixtures';
import {storeWithFormerRules} from '../../trials/former-rules';
import {fullStatus, fullStatusLines} from '../../trials/status-text';
import {printedBy, TrialCourse} from '../../trials/trial-course';
import {refusalOf, TrialSheet} from '../../trials/trial-sheet';

const MOVES = 'reports. - Ann Abel (s1): 4 -> 5.6 - Dan Dunn (s4): 4 -> 5.6 Check';

describe('sections that Canvas has joined', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse();
    trial.reports = ['csv'];
  });
  afterEach(() => trial.remove());

  async function unpackCourse(name: string): Promise<void> {
    fs.rmSync(trial.folder, {recursive: true});
    fs.mkdirSync(trial.folder);
    await unpack(fixture(name, 'sections.tar.br'), trial.folder);
  }

  const report = (): Promise<string> => printedBy(() => reportCourse(trial.open()));
  const listItems = (): readonly string[] =>
    fullStatusLines(trial.open()).filter(line => line.includes('corrected rules'));
  const confirm = (): Promise<string> =>
    printedBy(() => confirmItems(trial.open(), [/confirm (\w+)/.exec(listItems()[0]!)![1]!]));
  const listSheet = async (section: string): Promise<readonly unknown[]> =>
    (await TrialSheet.write(trial, {section})).rows.map(({id}) => id)
      .filter(id => /^s\d$/.test(id ?? ''));

  it('give each student the date of her tutorial', async () => {
    await unpackCourse('6626916c');
    expect(currentGrades(trial.open()).grades.map(({total}) => total))
      .to.deep.equal([5.6, 5.6, 5.6, 5.6]);
    expect(fullStatus(trial.open())).not.to.include('no student of it');
  });

  it('choose the students of a sheet, unless the policy names the whole', async () => {
    await unpackCourse('6626916c');
    expect(await listSheet('tutorial 014')).to.have.members(['s1', 's4']);
    expect(await listSheet('Logic and Proof')).to.deep.equal(['s3']);
    expect(await refusalOf(listSheet('Logic'))).to.include('no student is in the tutor group');
  });

  for (const name of ['6626916c', 'rules-4']) {
    it(`have one item with the moved totals in a course of ${name}`, async () => {
      await unpackCourse(name);
      await report();
      expect(listItems()).to.have.length(1);
      expect(listItems()[0]).to.include(MOVES);
      await confirm();
      await report();
      expect(listItems()).to.deep.equal([]);
    });
  }

  it('have an item with the rule in a clone without reports', async () => {
    await unpackCourse('6626916c');
    fs.rmSync(trial.at('course/results/grades.csv'));
    expect(listItems().join()).to.include('are new: a student is in each tutor group');
  });

  it('have no item if the policy names none of them', async () => {
    trial.edit({sections: {Raft: {labs: {}}}});
    trial.handIn('lab/s100', 8);
    await trial.grade(1, 'lab');
    storeWithFormerRules(trial, 3);
    expect(listItems()).to.deep.equal([]);
  });

  it('leave the item of an earlier change of rules confirmed', async () => {
    await unpackCourse('rules-4');
    // The recorded change is made to look like one that version 3 has recorded.
    storeWithFormerRules(trial, 3);
    await confirm();
    expect(listItems()).to.have.length(1);
    expect(listItems()[0]).to.include('are new: a student').and.not.include(MOVES);
  });
});
