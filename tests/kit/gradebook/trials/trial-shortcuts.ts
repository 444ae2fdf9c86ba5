/**
 * Spares this process the work that no test of a trial course looks at, while such a course exists.
 *
 * A usual report is written only if a trial wants it. An act starts neither git for its author's
 * name, nor `flock`, whose lock is for other containers. The lock file is still written. A real
 * grading in this process has no control, which has its own specs.
 */
import sinon from 'sinon';
import {kitDigest} from '../../../../harness/gradebook/grading/kit-digest';
import {EarlierZeros} from '../../../../harness/gradebook/points/time/earlier-zeros';
import {ALWAYS, REPORT_MAKERS} from '../../../../harness/gradebook/reports/reports';

export const ALL_REPORTS: readonly string[] = [...ALWAYS];

interface Trial {
  readonly reports: readonly string[];
  readonly vetoesFileTimes?: boolean;
}

const AUTHOR = 'Trial Author';
const kernelLock = require('../../../../harness/system/kernel-lock') as
  typeof import('../../../../harness/system/kernel-lock');
const control = require('../../../../harness/gradebook/grading/class-control') as
  typeof import('../../../../harness/gradebook/grading/class-control');
const outdated = require('../../../../harness/gradebook/grading/outdated') as
  typeof import('../../../../harness/gradebook/grading/outdated');
const trials = new Set<Trial>();
/** A spec's own `sinon.restore()` does not reach this. */
const sandbox = sinon.createSandbox();

export function beginShortcuts(trial: Trial): void {
  if (trials.size === 0) {
    skipUnwantedReports();
    dateFilesAfterZeros();
    takeFakeKitAsCurrent();
    sandbox.replace(kernelLock, 'holdKernelLock', () => () => undefined);
    sandbox.replace(control, 'controlClass', () => Promise.resolve());
    process.env['GIT_AUTHOR_NAME'] ??= AUTHOR;
  }
  trials.add(trial);
}

export function endShortcuts(trial: Trial): void {
  trials.delete(trial);
  if (trials.size > 0) return;
  sandbox.restore();
  if (process.env['GIT_AUTHOR_NAME'] === AUTHOR) delete process.env['GIT_AUTHOR_NAME'];
}

/** A fake worker has a digest such as 'code 1'. Otherwise all its grades would need a regrade. */
function takeFakeKitAsCurrent(): void {
  const {findOutdated} = outdated;
  sandbox.replace(outdated, 'findOutdated', (grades, today) => {
    const isFake = today.kitDigest === kitDigest() && grades.run.kitDigest.startsWith('code ');
    return findOutdated(grades, isFake ? {...today, kitDigest: grades.run.kitDigest} : today);
  });
}

/** Most tests let a file's date stand for a platform's time, which counts after a 0 too. */
function dateFilesAfterZeros(): void {
  const {has} = EarlierZeros.prototype;
  sandbox.replace(EarlierZeros.prototype, 'has', function hasIfAsked(this: EarlierZeros, ...given) {
    return [...trials].some(({vetoesFileTimes}) => vetoesFileTimes) && has.apply(this, given);
  });
}

function skipUnwantedReports(): void {
  for (const maker of REPORT_MAKERS.filter(({name}) => ALWAYS.has(name))) {
    const key = maker.files === undefined ? 'write' : 'files';
    const write = maker[key]!;
    sandbox.replace(maker, key, (grades, context) => {
      const isWanted = [...trials].some(({reports}) => reports.includes(maker.name));
      return new Map(isWanted ? write(grades, context) : []);
    });
  }
}
