/**
 * Tells which tests a run has left out, and why.
 *
 * Read next: report-ending.ts.
 */
import {isCourseCopy} from '../../scenario/course/course';
import {roundPoints} from '../../scenario/points';
import {alignColumns, counted} from '../../world/text-layout';
import type {PlainTest} from './plain-test';
import type {NotRun} from './report-ending';

export function notRunLines(notRun: readonly NotRun[], verboseCommand?: string): readonly string[] {
  const others = notRun.filter(test => !test.needsNode && !test.isAfterLoop);
  const lines = [...afterLoopLines(notRun), ...leftOutLines(others, verboseCommand)];
  const titles = notRun.filter(test => test.needsNode).map(({title}) => `  ${title}`);
  if (titles.length === 0) return lines;
  const remark = isCourseCopy() ? ', but graded as usual' : '';
  return [...lines, `Not run in a browser${remark}:`, ...titles];
}

function afterLoopLines(notRun: readonly NotRun[]): readonly string[] {
  const count = notRun.filter(test => test.isAfterLoop).length;
  return count === 0 ? [] : [`${counted(count, 'long test')} will run once the loop is fixed.`];
}

function leftOutLines(notRun: readonly NotRun[], verboseCommand?: string): readonly string[] {
  return [...new Set(notRun.map(({loop}) => loop))].flatMap(loop => {
    const alike = notRun.filter(one => one.loop === loop);
    if (loop !== undefined) {
      return `${counted(alike.length, 'test')} will run once ${loop} is fixed.`;
    }
    const worth = roundPoints(alike.reduce((sum, one) => sum + one.points, 0));
    return [
      `${counted(alike.length, 'long test')} for ${worth} of the points did not run, because ` +
        'several failures were slow or had to be stopped.',
      `To run all tests${verboseCommand ? `: ${verboseCommand}` : ', add --verbose.'}`,
    ];
  });
}

export function skippedLines(skipped: readonly PlainTest[]): readonly string[] {
  const reasons = new Set(skipped.map(({reason}) => reason));
  return ['Skipped:', ...alignColumns([...reasons].flatMap(reason => {
    const names = skipped.filter(test => test.reason === reason)
      .map(({path, title}) => [...path, title].join(' · '));
    const isCounted = reason !== undefined && names.length > 3;
    return (isCounted ? [`${names.length} tests`] : names)
      .map(name => ['', name, reason ?? 'no reason given']);
  }))];
}
