/** Without a course, `grade` and `grade merge` treat an old roster as a course does. */
import {expect} from 'chai';
import sinon from 'sinon';
import {gradeCommand} from '../../../../../harness/gradebook/commands/grade/grade';
import {gradeMergeCommand} from '../../../../../harness/gradebook/commands/grade/grade-merge';
import {classGradesInFolder} from '../../../../../harness/gradebook/points/class-grades';
import {dueOn, handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {keepCommandsInProcess} from '../../trials/trial-routes';

for (const way of ['grade', 'grade merge']) {
  describe(`an old roster in ${way}`, () => {
    let trial: TrialCourse;

    function give(line: string, {anyway = false, isFirst = false} = {}) {
      const roster = trial.write('roster.csv', `file,id,submitted_at,excused\notter,${line}`);
      const options =
        {out: trial.at('out'), lab: ['1'], policy: trial.at('p.json'), roster, anyway};
      return printedBy(() => (way === 'grade' || isFirst
        ? gradeCommand(trial.at('download'), options) : gradeMergeCommand([options.out], options)));
    }

    const listEarners = () => classGradesInFolder(trial.at('out'))!.grades
      .filter(({total}) => total > 0).map(({student, total}) => `${student?.id}: ${total}`);

    beforeEach(async () => {
      tickOnEachLook();
      keepCommandsInProcess();
      trial = new TrialCourse();
      trial.handIn('download/otter', 7);
      trial.write('p.json',
        JSON.stringify({late: {penaltyPerDay: 0.1}, labs: {1: {points: 10, due: dueOn(0)}}}));
      await give(`s17,${handedInOn(2)},`, {isFirst: true});
    });

    afterEach(() => {
      trial.remove();
      sinon.restore();
    });

    it('has its time skipped, until that is changed by a second', async () => {
      await give(`s17,${handedInOn(0)},`);
      expect(await give(`s17,${handedInOn(2)},`)).to.include('make it a second later');
      expect(listEarners()).to.deep.equal(['s17: 7']);
      await give(`s17,${handedInOn(2).replace(':00+', ':01+')},`);
      expect(listEarners()).to.deep.equal(['s17: 5']);
    });

    it('needs --anyway for an earlier owner or excuse', async () => {
      await give('s17,,2');
      expect(await give('s17,,').catch(String)).to.include('earlier excuses');
      await give('s18,,');
      expect(await give('s17,,2').catch(String)).to.include('earlier owners');
      expect(listEarners()).to.deep.equal(['s18: 5']);
      await give('s17,,2', {anyway: true});
      expect(listEarners()).to.deep.equal(['s17: 5']);
    });
  });
}
