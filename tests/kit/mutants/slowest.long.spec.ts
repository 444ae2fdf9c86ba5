/** `mutants --slowest`: its limits, its screening, and a small run of the whole command. */
import {expect} from 'chai';
import {findLab} from '../../../harness/scenario/labs';
import {measureFlotilla} from '../../../harness/tools/slowest/process-cost';
import {sampleMutants, screenMutants} from '../../../harness/tools/slowest/screen';
import {judgeComparison} from '../../../harness/tools/slowest/slowest';
import {TimedRuns} from '../../../harness/tools/slowest/timed-runs';
import {IS_FULL_SIZE, bySize} from '../full-size';
import {layOver} from './made/made-run';

describe('the slowest mutants', () => {
  it('miss the goal above three times the reference\'s time, or above 20 MB', () => {
    const judge = (seconds: number, bytes: number): boolean => judgeComparison({
      reference: {id: 'the reference', seconds: 2, bytes: 0},
      mutants: [{id: 'wordy', seconds: 1, bytes}, {id: 'slow', seconds, bytes: 0}],
    }).isWithinLimits;
    expect([judge(6, 20e6), judge(6.1, 0), judge(2, 21e6)]).to.deep.equal([true, false, false]);
  });

  it('rank one that hangs above one that does not', async () => {
    const [usual] = sampleMutants('0', 1);
    const file = 'states/explore.ts';
    // A loop would be counted and stopped. A regular expression really hangs.
    const code = '/(a+)+b/.test("a".repeat(99));';
    const hanging = {id: 'hangs', overlay: {[file]: layOver(file, code)}};

    const [stopped] = await screenMutants('0', [hanging], {cpuMsMax: 1});
    const [ended] = await screenMutants('0', [usual!]);

    expect(stopped?.homeMs).to.equal(Number.MAX_VALUE);
    expect(ended?.homeMs).to.be.within(1, 30_000);
  });

  const places = bySize({usual: ['home'], full: ['home', 'grading']});
  it(`are timed beside the reference: ${places.join(', ')}`, async () => {
    const {output} = await measureFlotilla(
      ['mutants', '--slowest', '0', '--screen', '1', '--graded', IS_FULL_SIZE ? '1' : '0'], 8);
    for (const where of places) {
      expect(output.toString())
        .to.match(new RegExp(`^\\| 0 \\| 1 \\| ${where} \\| \`.+\`( \\| \\d+\\.\\d){4} \\|$`, 'm'));
    }
  });

  it('are timed in grading, where the reference must get its points', async () => {
    const runs = new TimedRuns();
    const timed = await runs.referenceInGrading(findLab('0')).finally(() => runs.close());
    expect(timed.seconds).to.be.above(0);
    expect(timed.bytes).to.be.above(1_000);
  });

  for (const words of [['--screen', '3'], ['--slowest', '--made'], ['--slowest', '--home', 'x']]) {
    it(`refuse ${words.join(' ')}`, async () => {
      expect((await measureFlotilla(['mutants', ...words], 8)).exitCode).to.equal(2);
    });
  }
});
