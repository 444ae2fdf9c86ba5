/** A box's small buffers never start at offset 0, so code that ignores `byteOffset` fails. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {StudentBoxes} from '../student-boxes';

const STUDENT = `
  import * as buffer from 'node:buffer';
  export function offsets() {
    const found = new Set();
    // A pool would run out on the way, and start again at 0.
    for (let n = 0; n < 100; n++) {
      for (const maker of [Buffer, buffer.Buffer, globalThis.Buffer]) {
        const made = [maker.from('a'), maker.from([1]), maker.allocUnsafe(4000)];
        for (const {byteOffset} of [...made, maker.concat(made)]) found.add(byteOffset);
      }
    }
    return [...found];
  }
  export function misuse() {
    return Buffer.from(undefined);
  }
  export function joined() {
    const made = Buffer.concat([Buffer.from('é'), new Uint8Array([1])], 4);
    return [[...made], made.constructor === Buffer];
  }
  export function shared() {
    const memory = new ArrayBuffer(4);
    Buffer.from(memory, 1, 2).fill(7);
    return [...new Uint8Array(memory)];
  }
  export function large() {
    const made = Buffer.from('a'.repeat(4096));
    return [made.byteOffset, made.buffer.byteLength];
  }`;

describe('the Buffer of a box', () => {
  let host: InProcessHost;
  const boot = (): StudentBoxes => new StudentBoxes({host, id: 'box-buffer', text: STUDENT});

  before(() => { host = new InProcessHost(); });
  after(() => host.close());

  it('starts every small buffer at the same offset above 0', async () => {
    expect(await boot().call('S1', 'offsets')).to.deep.equal([8]);
  });

  it('leaves the error of a wrong call with the student\'s line', async () => {
    const error = await boot().call('S1', 'misuse').catch(String);
    expect(error).to.include('The first argument must be').and.include('student.ts:15');
  });

  it('keeps the bytes, and the class', async () => {
    expect(await boot().call('S1', 'joined')).to.deep.equal([[0xc3, 0xa9, 1, 0], true]);
  });

  it('shares the memory of an ArrayBuffer', async () => {
    expect(await boot().call('S1', 'shared')).to.deep.equal([0, 7, 7, 0]);
  });

  it('gives a large buffer its own memory, whatever the size of the pool', async () => {
    expect(await boot().call('S1', 'large')).to.deep.equal([0, 4096]);
  });

  it('leaves the pool to code outside boxes', async () => {
    await boot().call('S1', 'joined');
    expect(Buffer.from('a').buffer.byteLength).to.be.at.least(Buffer.poolSize);
  });
});
