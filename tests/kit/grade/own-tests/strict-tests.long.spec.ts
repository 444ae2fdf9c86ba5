/**
 * One test that is too strict costs a student the same at home and in grading.
 */
import {expect} from 'chai';
import type {Scene} from '../../../../harness/scenario/definition';
import type {
  StudentTestsOptions, StudentTestsRun,
} from '../../../../harness/scenario/student-tests';
import {LabFailure} from '../../../../harness/world/lab-failure';
import {expectCounting} from '../../../1-log/own-tests';
import {casesToTest} from '../../full-size';
import {BROKEN, CORRECT, HEAD, Submission} from './both-ways';

const MISTAKE = 'lets-terms-fall';
const FALLING = BROKEN.find(({source}) => source.shownAs === `${MISTAKE}.ts`)!;
const AMONG = [...CORRECT, FALLING];

/** `sound` fails only on the broken log. `strict` fails on it, and on a correct one too. */
const BODIES = `${HEAD}
function fall() {
  const log = new RaftLog();
  log.append({term: 3, command: 'a'});
  log.append({term: 2, command: 'b'});
}
function isBroken() {
  try { fall(); return true; } catch { return false; }
}
const sound = () => { expect(fall).to.throw(); };
const strict = () => { expect(fall).to.throw(RangeError); };
const idle = () => {};
`;

const USUAL = [
  {
    what: 'a sound test stands beside it', counts: true,
    text: `it('throws', sound); it('throws a RangeError', strict);`,
  },
  {
    what: 'a failing hook moves it to the place of a test that passes', counts: false,
    text: `
      describe('hooked', () => { before(sound); it('a', idle); it('b', idle); });
      it('strict', strict); it('c', idle);`,
  },
];
const OTHERS = [
  {
    what: 'a sound test comes after a failing hook', counts: true,
    text: `
      describe('hooked', () => { before(strict); it('a', idle); it('b', idle); });
      it('sound', sound);`,
  },
  {
    what: 'a hook of a test finds the mistake', counts: true,
    text: `describe('hooked', () => { afterEach(sound); it('a', idle); }); it('strict', strict);`,
  },
  {
    what: 'a skipped test moves it', counts: false,
    text: `it('a', function () { if (isBroken()) this.skip(); }); it('strict', strict);`,
  },
  {
    what: 'the test that fails is skipped on correct logs', counts: false,
    text: `it('a', function () { if (!isBroken()) this.skip(); sound(); }); it('strict', strict);`,
  },
  {
    what: 'a sound test has its title', counts: false,
    text: `it('throws', sound); it('throws', strict);`,
  },
  {
    what: 'two sound tests share a title', counts: true,
    text: `it('throws', idle); it('throws', sound); it('strict', strict);`,
  },
  {
    what: 'a test has no title, and another takes its title from the log', counts: false,
    text: `it('', idle); it('broken: ' + isBroken(), sound); it('strict', strict);`,
  },
  {
    what: 'a sound test is inside a test', counts: true,
    text: `it('outer', () => { it('inner', sound); }); it('strict', strict);`,
  },
];

/** Whether lab 1 counts these runs for the broken log. */
async function isCounted(runs: readonly StudentTestsRun[]): Promise<boolean> {
  const run = ({implementation}: StudentTestsOptions) =>
    Promise.resolve(runs[AMONG.findIndex(({source}) => source.file === implementation.file)]!);
  try {
    await expectCounting({studentTests: {run}} as Scene, MISTAKE);
    return true;
  } catch (error) {
    if (error instanceof LabFailure) return false;
    throw error;
  }
}

describe('a student\'s test that is too strict', () => {
  for (const {what, counts, text} of casesToTest({usual: USUAL, full: [...USUAL, ...OTHERS]})) {
    it(`costs ${counts ? 'no' : 'the'} broken log in both places if ${what}`, async () => {
      const submission = new Submission(BODIES + text);
      const home = await submission.atHome(AMONG);
      const graded = await submission.graded(AMONG);
      submission.dispose();

      expect(home.slice(0, -1).flatMap(({failed}) => failed)).to.not.have.length(0);
      expect({home: await isCounted(home), graded: await isCounted(graded)})
        .to.deep.equal({home: counts, graded: counts});
    });
  }
});

describe('the titles of a graded run on a broken log', () => {
  it('are only those of a run on a correct log, whichever comes first', async () => {
    const submission = new Submission(`${BODIES}
      it('passes', idle); it('fails', sound);
      it('passes: ' + isBroken(), idle); it('fails: ' + isBroken(), sound);`);
    // One seed shuffles both lists alike, so each log is the first once.
    const [, afterwards] = await submission.graded([CORRECT[0]!, FALLING]);
    const [first] = await submission.graded([FALLING, CORRECT[0]!]);
    submission.dispose();

    expect(first).to.deep.equal(afterwards).and.to.deep.equal({
      passed: ['passes', ''],
      failed: [{title: 'fails', said: '', frames: []}, {title: '', said: '', frames: []}],
    });
  });
});
