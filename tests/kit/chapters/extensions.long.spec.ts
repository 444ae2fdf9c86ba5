/** Each cell of the table of faults and cures in "Raft in production" equals its run. */
import {expect} from 'chai';
import {readKitFile} from '../../../harness/parts/kit-files';
import type {Extension} from '../../../harness/tools/figures/extensions';
import {page} from '../../../harness/tools/figures/pages/production';
import {recordFigure} from '../../../harness/tools/figures/record-figure';
import {CUT_TOWARDS_S1, timedOpening} from '../../../harness/tools/figures/story-lines';

const FAULTS = [
  `${timedOpening('S3')}\ncut S1 and S3\nsubmit pie=5 to S3`,
  `${timedOpening('S1')}\n${CUT_TOWARDS_S1}\nsubmit pie=5 to S1`,
];

const EXTENSIONS_BY_ROW: Readonly<Record<string, readonly Extension[]>> = {
  'neither': [],
  'only PreVote': ['PreVote'],
  'only CheckQuorum': ['CheckQuorum'],
  'both': ['PreVote', 'CheckQuorum'],
};

async function describeOutcome(fault: string, extensions: readonly Extension[]): Promise<string> {
  const {outcome} = await recordFigure({
    name: 'cell', story: `${fault}\nrun for 4000 ms\n# The end.`, extensions,
    view: 'ring', notes: {}, shows: () => true,
  });
  const term = outcome.state('S2').term!;
  if (term > 2) return 'repeated elections';
  if (outcome.safety.confirmedWrites < 2) return 'nothing commits';
  return term === 1 ? 'the leader stays' : 'one new leader';
}

describe('the table of PreVote and CheckQuorum', () => {
  for (const [row, extensions] of Object.entries(EXTENSIONS_BY_ROW)) {
    it(`has the outcomes of the runs with ${row}`, async () => {
      const cells = [row];
      for (const fault of FAULTS) cells.push(await describeOutcome(fault, extensions));
      expect(readKitFile(page).split('\n')).to.include(`| ${cells.join(' | ')} |`);
    });
  }
});
