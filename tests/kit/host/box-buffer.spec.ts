/** A box's small buffers never start at offset 0, so code that ignores `byteOffset` fails. */
import {expect} from 'chai';
import {boxBuffer} from '../../../harness/host/box-buffer';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {StudentBoxes} from './student-boxes';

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
  }`;

describe('the Buffer of a box', () => {
  const boot = (): StudentBoxes =>
    new StudentBoxes({host: new InProcessHost(), id: 'box-buffer', text: STUDENT});

  it('starts every small buffer at the same offset above 0', async () => {
    expect(await boot().call('S1', 'offsets')).to.deep.equal([8]);
  });

  it('leaves the error of a wrong call with the student\'s line', async () => {
    const error = await boot().call('S1', 'misuse').catch(String);
    expect(error).to.include('The first argument must be').and.include('student.ts:15');
  });

  it('keeps the bytes, and the class', () => {
    const made = boxBuffer.concat([boxBuffer.from('é'), new Uint8Array([1])], 4);
    expect(made).to.deep.equal(Buffer.from([0xc3, 0xa9, 1, 0]));
    expect(made).to.be.instanceOf(boxBuffer).and.instanceOf(Buffer);
  });

  it('shares the memory of an ArrayBuffer', () => {
    const memory = new ArrayBuffer(4);
    boxBuffer.from(memory, 1, 2).fill(7);
    expect([...new Uint8Array(memory)]).to.deep.equal([0, 7, 7, 0]);
  });

  it('gives a large buffer its own memory, whatever the size of this Node.js\'s pool', () => {
    const {byteOffset, buffer} = boxBuffer.from('a'.repeat(4096));
    expect([byteOffset, buffer.byteLength]).to.deep.equal([0, 4096]);
  });
});
