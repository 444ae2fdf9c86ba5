/**
 * Gives a student's live cluster the report that a failed test would print.
 *
 * Read next: live-cluster.ts; feedback/failure/render-failure.ts.
 */
import {PLAIN} from '../../../feedback/report/look';
import {quoteOwnCode} from '../../../feedback/failure/own-code';
import {renderFailure} from '../../../feedback/failure/render-failure';
import type {ScenarioResult} from '../../../scenario/outcome';
import type {Subject} from '../../../scenario/subject';
import type {OwnCode} from './live-cluster';

/** A trace credits every act to a test, but here a visitor has acted. */
const TEST_AS_ACTOR = /(?<=={6} +)test: /;

export function asOwnCode(subject: Subject): OwnCode {
  // Every frame after a failure carries its report.
  const reportsByFailure = new WeakMap<ScenarioResult, string>();
  const writeReport = (failure: ScenarioResult): string => {
    const report = reportsByFailure.get(failure) ?? renderReport(failure, subject);
    reportsByFailure.set(failure, report);
    return report;
  };
  return {subject, writeReport};
}

function renderReport(failure: ScenarioResult, subject: Subject): string {
  const quote = quoteOwnCode(failure.shown, subject);
  // The cluster runs the code of several labs, so no single lab's page is the one to read.
  const lines = renderFailure(failure, {...PLAIN, replayCommand: '', handout: '', quote});
  return lines.map(line => line.replace(TEST_AS_ACTOR, '')).join('\n');
}
