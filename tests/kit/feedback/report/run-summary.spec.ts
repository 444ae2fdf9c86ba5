/** A run of all labs prints one line for each lab and part, and tells failures in full. */
import {expect} from 'chai';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import type {PlainTest} from '../../../../harness/feedback/report/plain-test';
import {safetyStory} from './stories';
import {passed, waiting} from './trace-builder';

function printed(run: (report: LabReport) => void, {isSummary = true} = {}): string {
  let text = '';
  const report = new LabReport({
    write: more => {
      text += more;
    },
    plain: false, colour: false, isSummary, brief: true,
  });
  run(report);
  report.end();
  return text;
}

function passLab1(report: LabReport): void {
  for (const points of [3, 5]) report.result(passed({lab: 1, labName: 'log', points}));
}

function kitTest(part: string, state: PlainTest['state'], more = {}): PlainTest {
  return {path: ['a world'], title: `is ${state}`, state, part, ...more};
}

describe('the summary of a whole run', () => {
  it('has one line for each lab and each part, then the sum', () => {
    expect(printed(report => {
      passLab1(report);
      report.result(passed({lab: 4, labName: 'commit', points: 10}));
      report.plainTest(kitTest('simulator', 'passed'));
      report.plainTest(kitTest('simulator', 'passed'));
      report.plainTest(kitTest('tutor', 'skipped', {reason: 'no browser'}));
    }).split('\n')).to.deep.equal([
      '',
      '✔ Lab 1 · log                           2 passed   8 of 8 points',
      '✔ Lab 4 · commit                        1 passed   10 of 10 points',
      '✔ Kit · simulator                       2 passed',
      '✔ Kit · tutor                           0 passed, 1 skipped',
      '',
      'Skipped:',
      '  a world · is skipped  no browser',
      '',
      '18 of 18 points',
      '5 passed, 0 failed, 1 skipped',
      '',
    ]);
  });

  it('tells a lab that fails as a run of that lab does', () => {
    const run = (report: LabReport): void => {
      report.result(passed());
      report.result(safetyStory());
    };
    expect(printed(run)).to.equal(printed(run, {isSummary: false}));
  });

  it('counts unwritten tests as failed, which a run of their lab does not', () => {
    const run = (report: LabReport): void => {
      report.result(passed());
      report.result(waiting('advanceCommitIndex', 27, {lab: 4, labName: 'commit'}));
    };
    expect(printed(run)).to.match(/advanceCommitIndex.*\n1 passed, 1 failed\n$/s);
    expect(printed(run, {isSummary: false}))
      .to.match(/✔ a leader .*advanceCommitIndex.*\n1 passed, 1 to go\n$/s).and.not.include('fail');
  });

  it('tells a failing test of the kit in full, and marks its part', () => {
    const text = printed(report => {
      passLab1(report);
      report.plainTest(kitTest('simulator', 'passed'));
      report.plainTest(kitTest('simulator', 'failed', {error: new Error('the link was whole')}));
    });
    expect(text).to.include('1) a world\n       is failed').and.to.include('the link was whole')
      .and.to.match(/✘ Kit · simulator +1 passed, 1 failed\n/).and.to.not.include('is passed');
  });
});
