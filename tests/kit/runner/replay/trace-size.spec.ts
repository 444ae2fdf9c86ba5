/** A trace that is too large for one file is written from as late as it must be. */
import {expect} from 'chai';
import {fitted} from '../../../../harness/runner/replay/trace-writer';
import {Trace} from '../../../../harness/world/trace';

function written(steps: number, characters: number): string {
  const trace = new Trace(Infinity);
  for (let n = 1; n <= steps; n++) trace.add({atMs: n, kind: 'act', text: 'x'});
  return fitted(trace, kept => kept.steps.map(({atMs}) => `${atMs}`.padStart(characters)).join(''));
}

describe('the file of a trace', () => {
  it('holds all steps of a short run', () => {
    expect(written(100, 10)).to.have.length(1_000);
  });

  it('holds the end of a long run, and seven such files are less than 20 MB', () => {
    for (const [steps, characters] of [[30_000, 200], [40, 200_000]] as const) {
      const text = written(steps, characters);
      expect(7 * text.length).to.be.within(10_000_000, 20_000_000);
      expect(text.endsWith(` ${steps}`)).to.equal(true);
    }
  });
});
