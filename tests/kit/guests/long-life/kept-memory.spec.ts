/** The weight of some work does not depend on what the process did before. */
import {expect} from 'chai';
import {bytesKeptBy} from '../../../../harness/guests/long-life/kept-memory';

const MEGABYTE = 1_000_000;

function leaveDeadBuffers(): void {
  Array.from({length: 5_000}, () => new Uint8Array(10_000));
}

describe('the memory that work keeps', () => {
  it('is not hidden by buffers that died before', async () => {
    const kept: Uint8Array[] = [];
    leaveDeadBuffers();

    const bytes = await bytesKeptBy(() => void kept.push(new Uint8Array(40 * MEGABYTE)), () => 0);

    expect(bytes).to.be.above(20 * MEGABYTE);
    expect(kept).to.have.length(1);
  });

  it('does not include buffers that it has let go of', async () => {
    expect(await bytesKeptBy(leaveDeadBuffers, () => 0)).to.be.below(10 * MEGABYTE);
  });
});
