/** `mutants --slowest`: its limits, its screening, and a small run of the whole command. */
import {expect} from 'chai';
import {measureFlotilla} from '../../../harness/tools/slowest/process-cost';
import {sampleMutants, screenMutants} from '../../../harness/tools/slowest/screen';
import {judgeComparison} from '../../../harness/tools/slowest/slowest';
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
    const hanging = {id: 'hangs', overlay: {[file]: layOver(file, 'for (;;);')}};

    const [stopped] = await screenMutants('0', [hanging], {cpuMsMax: 1});
    const [ended] = await screenMutants('0', [usual!]);

    expect(stopped?.homeMs).to.equal(Number.MAX_VALUE);
    expect(ended?.homeMs).to.be.within(1, 30_000);
  });

  it('are timed at home and in grading, beside the reference', async () => {
    const {output} = await measureFlotilla(['mutants', '--slowest', '0', '--screen', '1'], 8);
    for (const where of ['home', 'grading']) {
      expect(output.toString())
        .to.match(new RegExp(`^\\| 0 \\| 1 \\| ${where} \\| \`.+\`( \\| \\d+\\.\\d){4} \\|$`, 'm'));
    }
  });

  for (const words of [['--screen', '3'], ['--slowest', '--made'], ['--slowest', '--home', 'x']]) {
    it(`refuse ${words.join(' ')}`, async () => {
      expect((await measureFlotilla(['mutants', ...words], 8)).exitCode).to.equal(2);
    });
  }
});
