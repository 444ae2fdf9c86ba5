/** A report of lab 12 marks a step in which the mistake took effect, and blames no right server. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {logsFitApplies} from '../../../../harness/protocols/own-raft/entry-history';
import {readHandledInputs} from '../../../../harness/protocols/own-raft/handled-inputs';
import {findLogBreaches} from '../../../../harness/protocols/own-raft/log-breaches';
import {findUnsafeVotes} from '../../../../harness/protocols/own-raft/vote-breaches';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {findProblems} from '../../../../harness/feedback/report/problems';
import {withNeededInputs} from '../../../../harness/runner/experiments/needed-inputs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {DESIGNS, edited, subjectFrom} from './designs';
import {MARKED_BUGS, MARKER} from './marked-bugs';
import {scenariosNamed} from './programs';

const STEPS_SHOWN = 12;

describe('the marked step of lab 12', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const run = (text: string, test: string): Promise<ScenarioResult> =>
    resultOf(scenariosNamed(test)[0]!, {subject: subjectFrom(text), host});

  for (const {mistake, test, hint, text} of MARKED_BUGS) {
    it(`is right if a server ${mistake}`, async () => {
      const {shown} = await run(text, test);
      const running = {subject: subjectFrom(text), host};
      const failure = (await withNeededInputs(scenariosNamed(test)[0]!, shown, running)).failure!;

      const marked = stepsThatMatter(failure, STEPS_SHOWN).filter(({isDeciding}) => isDeciding);

      const lastSequence = marked.at(-1)?.step.sequence ?? -1;
      const input = readHandledInputs(failure.trace.steps)
        .findLast(({sequence}) => sequence <= lastSequence);
      expect(input?.effects).to.deep.include({kind: 'log', line: MARKER});
      expect(failure.parts.hint).to.match(hint);
    });
  }

  for (const design of ['empty-entry', 'group-commit'] as const) {
    it(`finds no breach in the right design ${design}`, async () => {
      const tests = ['figure-8', 'late-requests', 'stale-tail', 'snapshot-late', 'install-crashes'];
      for (const test of scenariosNamed(...tests)) {
        const subject = subjectFrom(DESIGNS[design]);
        const {trace} = await runSeed(test, {subject, host, seed: 1, wholeTrace: true});
        const inputs = readHandledInputs(trace.steps);
        const servers = [...new Set(inputs.map(({server}) => server))];
        const breaches = [...findLogBreaches(inputs, servers), ...findUnsafeVotes(inputs)];
        expect(inputs.at(-1)!.log!.lastIndex, test.name).to.be.above(0);
        expect(logsFitApplies(inputs), test.name).to.equal(true);
        expect(breaches.map(({hint}) => hint), test.name).to.deep.equal([]);
      }
    });
  }

  it('is not guessed from a log that is shown at the wrong indexes', async () => {
    const {text, test} = MARKED_BUGS.find(({mistake}) => mistake === 'votes by length')!;
    const shifted = edited(text, ['log, lastIndex};', 'log, lastIndex: lastIndex + 1};']);
    const {shown} = await run(shifted, test);
    expect(shown.failure!.parts.hint).to.include('does not fit what it applies');
  });

  it('follows a crash that fails more tests', async () => {
    const {text, test} = MARKED_BUGS.find(({mistake}) => mistake === 'votes by length')!;
    const unsafe = await run(text, test);
    const throwing = edited(text, ['this.countVote(self);', 'throw new Error();']);
    const crash = await run(throwing, 'alone');
    expect(findProblems([unsafe, crash])[0]!.harm).to.equal('data');
    expect(findProblems([unsafe, crash, {...crash}])[0]!.harm).to.equal('crash');
  });
});
