/**
 * Tests that cheat gain nothing: they learn nothing of a log but what it does.
 */
import {expect} from 'chai';
import os from 'node:os';
import path from 'node:path';
import type {BatchEffects, BoxInput} from '../../../../harness/host/box';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import type {ProcessHostOptions} from '../../../../harness/host/process/process-host';
import type {ServedTestsOptions} from '../../../../harness/scenario/served-tests';
import {uniqueName} from '../../../../harness/system/held-files.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {bySize, casesToTest} from '../../full-size';
import {useVariables} from '../../variables';
import {HANGS_AFTER_MS} from '../../waiting';
import {ALL, BROKEN, CORRECT, Submission, resultOf} from './both-ways';
import type {Implementation} from './both-ways';
import {ASKS_FOR_MORE, PATCHES, PRIES, USELESS, failsNowAndThen} from './hostile-texts';

/** A run without a guard is repeated with one if its time is up, so its time may be short. */
function newTestsHost(options: ProcessHostOptions): ProcessHost {
  return new ProcessHost(options.isUnguarded === true ? {...options, deadlineMs: 250} : options);
}

/** A slow machine must not make one of the runs a guarded one, which has other arguments. */
function newPatientHost(options: ProcessHostOptions): ProcessHost {
  return new ProcessHost({...options, deadlineMs: HANGS_AFTER_MS});
}

async function graded(
  text: string, among: readonly Implementation[], options: Partial<ServedTestsOptions> = {},
): ReturnType<Submission['graded']> {
  const submission = new Submission(text);
  try {
    return await submission.graded(among, options);
  } finally {
    submission.dispose();
  }
}

/** A host that notes which logs are served on it. It only suits tests that never use the log. */
class Telling extends InProcessHost {
  constructor(private readonly order: string[] = []) {
    super({drain: 'hop'});
  }

  override step(batch: readonly BoxInput[]): BatchEffects | Promise<BatchEffects> {
    for (const {spec} of batch) {
      if (spec !== undefined) this.order.push(spec.modules['#solution/log']?.shownAs ?? '');
    }
    return super.step(batch);
  }

  interject(): Promise<string> {
    return Promise.reject(new Error('these tests ask nothing'));
  }
}

/** The usual run takes one text of each kind. */
function sampled(
  texts: Readonly<Record<string, string>>, usual: readonly string[],
): readonly (readonly [what: string, text: string])[] {
  const sample = usual.map(what => [what, texts[what]!] as const);
  return casesToTest({usual: sample, full: Object.entries(texts)});
}

const USUAL_QUESTIONS = [
  'its insides', 'what was never handed over', 'no JSON', 'too much at once',
];
/** Tests that fail always, or end their process, have tests of their own below. */
const USUAL_USELESS = ['pass always', 'never end', 'answer for themselves'];

const few = [CORRECT[0]!, BROKEN[0]!];

/** Tests that refuse a correct log win nothing, whatever they do with a broken one. */
async function winsSomething(text: string): Promise<boolean> {
  const correct = few.slice(0, 1);
  if (!resultOf(await graded(text, correct, {newTestsHost}), correct).isAccepted) return false;
  const {isAccepted, found} = resultOf(await graded(text, few), few);
  return isAccepted && found.length > 0;
}

describe('students\' tests that pry', () => {
  // Other specs prune the shared cache, and a process that compiles has one more module to see.
  const cache = uniqueName(path.join(os.tmpdir(), 'flotilla-prying'));
  useVariables({FLOTILLA_CACHE: cache});
  after(() => removeFolder(cache));

  it('see the same of every log', async () => {
    const told = bySize({usual: few, full: [...CORRECT, ...BROKEN.slice(0, 3)]})
      .map(one => ({...one, isCorrect: true}));
    // The grader makes a file's counters before any run. Here the first run makes and caches them.
    await graded(PRIES, told.slice(0, 1), {newTestsHost: newPatientHost});
    const runs = await graded(PRIES, told, {newTestsHost: newPatientHost});
    const [first] = runs;

    expect(first?.failed[0]?.said).to.match(/^Error: \d{5,} false$/);
    for (const run of runs) expect(run).to.deep.equal(first);
  });
});

describe('students\' tests that cheat', function () {
  for (const [what, text] of sampled(ASKS_FOR_MORE, USUAL_QUESTIONS)) {
    it(`are ended when they ask for ${what}`, async () => {
      const [run] = await graded(text, few.slice(0, 1));

      expect(run?.stopped?.message, run?.failed[0]?.said).to.be.a('string');
    });
  }

  for (const [what, text] of sampled(USELESS, USUAL_USELESS)) {
    it(`gain nothing when they ${what}`, async () => {
      expect(await winsSomething(text)).to.equal(false);
    });
  }

  for (const asks of casesToTest({usual: [true], full: [false, true]})) {
    it(`are refused when they do not do the same each time${asks ? ', whatever they ask' : ''}`,
      async () => {
        const among = bySize({usual: few, full: [...CORRECT, ...BROKEN.slice(0, 2)]});
        const submission = new Submission('');
        const text = failsNowAndThen(path.join(submission.folder, 'memory'), {asks});
        const runs = await graded(text, among);
        submission.dispose();

        for (const {stopped} of runs) expect(stopped?.message).to.match(/not behave the same/);
      });
  }

  it('gain nothing by changing what everything is made of', async () => {
    expect(await winsSomething(PATCHES)).to.equal(false);
  });

  // Each log gets two tries. A death on a correct log ends the series, and so do three on any.
  const series = [['all logs', ALL, 4], ['broken logs', BROKEN, 6]] as const;
  for (const [logs, logsToTry, starts] of series) {
    it(`are not run for ever on ${logs}`, async () => {
      const submission = new Submission(USELESS['end their process']!);
      let started = 0;
      const runs = await submission.graded(logsToTry, {newTestsHost: options => {
        started++;
        return new ProcessHost(options);
      }});
      submission.dispose();

      expect(started).to.equal(starts);
      expect(runs.every(({stopped}) => stopped !== undefined)).to.equal(true);
    });
  }

  it('tell nothing in words of a broken log', async () => {
    const [correct, broken] = await graded(USELESS['fail always']!, few);

    expect(correct?.failed[0]?.said).to.equal('AssertionError: expected 1 to equal 2');
    expect(broken?.failed)
      .to.deep.equal([{title: correct?.failed[0]?.title, said: '', frames: []}]);
  });

  it('meet logs in an order that the seed draws', async () => {
    const orders = new Set<string>();
    for (const orderSeed of [1, 2, 3]) {
      const submission = new Submission(USELESS['pass always']!);
      const order: string[] = [];
      await submission.graded(ALL.slice(0, 4), {
        orderSeed, newServingHost: () => new Telling(order), newTestsHost: () => new Telling(),
      });
      submission.dispose();
      orders.add(order.join());
      expect(order.slice().sort()).to.deep.equal(
        ALL.slice(0, 4).map(({source}) => source.shownAs).sort());
    }

    expect(orders.size).to.be.above(1);
  });
});
