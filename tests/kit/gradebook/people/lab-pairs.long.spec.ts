/** Partners change between two labs. Each lab is marked by its own pairs. */
import {expect} from 'chai';
import {TrialCourse} from '../trials/trial-course';
import {TrialPage} from '../trials/trial-page';
import {TrialSheet} from '../trials/trial-sheet';

describe('marking after partners have changed', () => {
  let trial: TrialCourse;

  async function listRows(lab: number): Promise<readonly string[]> {
    const {rows} = await TrialSheet.write(trial, {}, lab);
    return rows.filter(row => row['row'] === 'student' && row['submission'] !== '')
      .map(row => `${row['id']} in ${row['submission']}`);
  }

  before(async () => {
    trial = new TrialCourse();
    for (const pair of ['s100+s103', 's101+s102']) trial.handIn(`one/${pair}`, 8, {version: pair});
    await trial.grade(1, 'one');
    for (const pair of ['s100+s101', 's102+s104']) trial.handIn(`two/${pair}`, 8, {version: pair});
    await trial.grade(2, 'two');
  });
  after(() => trial.remove());

  it('names and sorts a sheet by the pairs of its lab', async () => {
    expect(await listRows(1)).to.deep.equal(
      ['s100 in s100+s103', 's103 in s100+s103', 's101 in s101+s102', 's102 in s101+s102']);
    expect(await listRows(2)).to.deep.equal(
      ['s100 in s100+s101', 's101 in s100+s101', 's102 in s102+s104', 's104 in s102+s104']);
  });

  it('goes through the pairs of the open lab on the page', () => {
    const ids = new TrialPage(trial).describe().students.map(({label}) => /s\d+/.exec(label)![0]);
    expect(ids.slice(0, 4)).to.deep.equal(['s100', 's103', 's101', 's102']);
  });
});
