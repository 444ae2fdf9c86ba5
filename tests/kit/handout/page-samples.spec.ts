/**
 * Lab 5's recording is a real run of a mutant, and its answer names the first wrong step.
 *
 * `npm run refresh samples` rewrites the page's recording. Check its step numbers then.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {readStory} from '../../../harness/protocols';
import {TraceTurns, effectsOf} from '../../../harness/feedback/failure/trace-turns';
import type {Turn} from '../../../harness/feedback/failure/trace-turns';
import {scenarioOf} from '../../../harness/scenario/played-story';
import {runSeed} from '../../../harness/scenario/run';
import type {Subject} from '../../../harness/scenario/subject';
import {layOver} from '../mutants/lay-over';
import {expectShown, mutantNamed, readKit} from './sample-block';

const PAGE = 'labs/5-election/first-wrong-step.md';
const STORY = 'tests/kit/handout/first-wrong-step.story';
const CHANGES_PER_LINE = 3;

function describeTurn(turn: Turn, index: number): string {
  const number = String(index + 1).padStart(2);
  const lines = [`${number}  ${turn.start.who.padEnd(7)}  ${turn.start.brief}`];
  for (const effect of effectsOf(turn, 'changed', 'apply')) {
    const changes = effect.brief.split(', ');
    while (changes.length > 0) {
      const shown = changes.splice(0, CHANGES_PER_LINE);
      lines.push(`               ${shown.join(', ')}`);
    }
  }
  return lines.join('\n');
}

describe('the exercise "Find the first wrong step"', () => {
  const host = new InProcessHost();
  let recorded: string[];
  let correct: string[];

  async function recordSteps(subject: Subject): Promise<string[]> {
    const scenario = scenarioOf(readStory(readKit(STORY)), 'recording');
    const options = {subject, host, seed: 1, wholeTrace: true, isUnjudged: true};
    const {trace} = await runSeed(scenario, options);
    const {turns} = new TraceTurns(trace, Infinity);
    return turns.filter(turn => turn.kind !== 'boot').map(describeTurn);
  }

  before(async () => {
    const mutant = layOver(mutantNamed('E10-term-only', PAGE));
    recorded = await recordSteps(mutant);
    correct = await recordSteps({...mutant, overlay: {}});
  });
  after(() => host.close());

  it('shows the run of a mutant', () => {
    expectShown(PAGE, /^## The recording\n[^]*?^```\n/m, recorded);
  });

  it('answers with the first step that correct servers take differently', () => {
    const wrongStep = recorded.findIndex((step, index) => step !== correct[index]) + 1;

    expect(readKit(PAGE)).to.include(`**Step ${wrongStep}.**`);
    expect(recorded.length - wrongStep, 'steps until the damage').to.be.at.least(8);
  });
});
