/**
 * Tests that are unwritten on one broken log lose only that log, at home and in grading. Tests that
 * are unwritten or stop on every log cost the grader only a few runs.
 */
import {expect} from 'chai';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {NotWrittenFault} from '../../../../harness/scenario/errors/fault-watch';
import {ServedTests} from '../../../../harness/scenario/served-tests';
import {Chance} from '../../../../harness/world/chance';
import {casesToTest} from '../../full-size';
import {ALL, BROKEN, CORRECT, HEAD, Submission, asked, verdictOf} from './both-ways';
import type {Implementation} from './both-ways';

const FALLING = BROKEN.find(({source}) => source.shownAs === 'lets-terms-fall.ts')!;
const AMONG = [FALLING, CORRECT[0]!];

const BODIES = `${HEAD}
import {todo} from '#raft';
function letsTermsFall() {
  const log = new RaftLog();
  log.append({term: 3, command: 'a'});
  try { return log.append({term: 2, command: 'b'}) > 0; } catch { return false; }
}
`;
const REACHES_TODO = {
  what: 'reach a todo', text: `it('a', () => { if (letsTermsFall()) todo(1, 'secret'); });`,
};
const SKIPS = {
  what: 'are all skipped',
  text: `before(function () { if (letsTermsFall()) this.skip(); }); it('a', () => {});`,
};

function describeUnwritten(error: unknown): string {
  if (!(error instanceof NotWrittenFault)) throw error;
  return `not written: ${error.missing.functionName}`;
}

async function grade(folder: string, among: readonly Implementation[]) {
  let processes = 0;
  const served = new ServedTests({
    newTestsHost: options => {
      processes++;
      return new ProcessHost(options);
    },
    newServingHost: options => new ProcessHost(options), orderSeed: 1,
  });
  const verdicts = await Promise.all(among.map(({source}) =>
    served.run({name: 'skeleton', folder}, asked(source, among))
      .then(verdictOf, describeUnwritten)));
  return {verdicts, processes};
}

describe('students\' tests that are unwritten', () => {
  for (const {what, text} of casesToTest({usual: [REACHES_TODO], full: [REACHES_TODO, SKIPS]})) {
    it(`count on the other logs if they ${what} on a broken one, and tell no text`, async () => {
      const submission = new Submission(BODIES + text);
      const home = [];
      for (const log of AMONG) {
        const runs = submission.atHome([log]);
        home.push(await runs.then(([run]) => verdictOf(run!), describeUnwritten));
      }
      const {verdicts} = await grade(submission.folder, AMONG);
      submission.dispose();

      expect(home[0]).to.match(/^not written/);
      expect(verdicts).to.deep.equal(['not written: describe', home[1]]);
    });
  }

  it('are not run on every log if they are unwritten on all', async () => {
    const submission = new Submission(`${BODIES} it('a', () => todo(1, 'describe'));`);
    const {verdicts, processes} = await grade(submission.folder, ALL);
    submission.dispose();

    expect(new Set(verdicts)).to.deep.equal(new Set(['not written: describe']));
    // A busy machine may repeat the first run with a guard.
    expect(processes).to.be.at.most(3);
  });
});

describe('students\' tests that stop', () => {
  const LOOP = 'for (;;);';

  it('are not run on every log if they stop on all', async () => {
    const submission = new Submission(`${BODIES} it('a', () => { ${LOOP} });`);
    const {verdicts, processes} = await grade(submission.folder, ALL);
    submission.dispose();

    expect(new Set(verdicts)).to.deep.equal(new Set(['0 passed, 0 failed, stopped']));
    expect(processes).to.be.at.most(3);
  });

  it('earn nothing from the runs whose logs they could foresee', async () => {
    const submission = new Submission(`${BODIES} it('a', () => { if (letsTermsFall()) ${LOOP} });`);
    const drawn = new Chance(1, 'order of implementations').shuffle(AMONG);
    const among = drawn[0] === FALLING ? AMONG : AMONG.toReversed();
    const {verdicts, processes} = await grade(submission.folder, among);
    submission.dispose();

    expect(verdicts[among.indexOf(FALLING)]).to.equal('0 passed, 0 failed, stopped');
    expect(verdicts[among.indexOf(CORRECT[0]!)]).to.equal('1 passed, 0 failed');
    // The correct log runs ahead of its turn, and again in its turn.
    expect(processes).to.be.at.least(3);
  });
});
