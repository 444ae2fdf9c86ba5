/** A report under `--watch` says nothing about tests that it has not run. */
import {expect} from 'chai';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import {PLAIN} from '../../../../harness/feedback/report/look';

describe('what a save has changed', () => {
  function reportWith(unreachedCount: number): string {
    let text = '';
    const report = new LabReport({...PLAIN, write: more => { text += more; }});
    report.unreached({scenarios: [], plainCount: unreachedCount});
    report.end({before: new Map()});
    return text;
  }

  it('calls the passing tests the same only if the run has reached all tests', () => {
    expect(reportWith(0)).to.include('the same tests pass');
    expect(reportWith(3)).not.to.include('the same tests pass');
  });
});
