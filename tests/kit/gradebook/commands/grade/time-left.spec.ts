/** The progress bar estimates the time left from the submissions that have been graded. */
import {expect} from 'chai';
import sinon from 'sinon';
import {GradeProgress} from '../../../../../harness/gradebook/commands/grade/grade-progress';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {PLAIN} from '../../../../../harness/feedback/report/look';
import {progress} from '../../../../../harness/system/progress';

interface Run {
  readonly jobs: number;
  readonly count: number;
  readonly known?: number;
  /** Each of these minutes of the run ends one grading. */
  readonly gradedAt: readonly number[];
}

const GRADE: Partial<Grade> = {submission: 'kim', slips: []};

function lastBar({jobs, count, known = 0, gradedAt}: Run): string | undefined {
  const stubs = sinon.createSandbox();
  try {
    const clock = stubs.useFakeTimers({now: 0, toFake: ['Date']});
    const show = stubs.stub(progress, 'show');
    stubs.stub(process.stdout, 'write');
    const watcher = new GradeProgress(PLAIN, true);
    const sandbox = {tier: 1, name: 'a fake', isSecure: true} as const;
    watcher.onStart({count, jobs, sandbox, damaged: [], isPolicyGone: false});
    for (let n = 0; n < known; n++) watcher.onKnown('ada');
    for (const minute of gradedAt) {
      clock.setSystemTime(minute * 60_000);
      watcher.onGraded(GRADE as Grade);
    }
    return show.lastCall.args[0];
  } finally {
    stubs.restore();
  }
}

describe('the estimate of the time left', () => {
  it('allows for all jobs as soon as the first one ends', () => {
    expect(lastBar({jobs: 1, count: 101, gradedAt: [2]})).to.include(', 200 min left');
    expect(lastBar({jobs: 4, count: 101, gradedAt: [2]})).to.include(', 50 min left');
  });

  it('follows the pace of the run after the first round', () => {
    expect(lastBar({jobs: 2, count: 104, gradedAt: [2, 2, 4, 4]})).to.include(', 100 min left');
  });

  it('counts no job that has nothing to grade', () => {
    expect(lastBar({jobs: 8, count: 100, known: 98, gradedAt: [10]})).to.include(', 5 min left');
  });
});
