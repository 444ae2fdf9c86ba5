/** An overflowed stack gives the same fault, wherever in the recursion the stack ran out. */
import {expect} from 'chai';
import type {BoxSpec, Fault} from '../../../harness/host/box';
import {faultOf} from '../../../harness/host/faults';

const FILE = '/kit/skeleton/log.ts';
const SPEC = {
  modules: {'#solution/log': {file: FILE, shownAs: 'skeleton/log.ts'}} as BoxSpec['modules'],
} as BoxSpec;

function overflowAt(lines: readonly number[]): Fault {
  const error = new RangeError('Maximum call stack size exceeded');
  error.stack = [error.message, ...lines.map(line => `    at walk (${FILE}:${line}:3)`)].join('\n');
  return faultOf(error, SPEC, () => null);
}

describe('a stack overflow', () => {
  const cycles = Array.from({length: 10}, () => [20, 30]).flat();

  it('names the same repeated call, whichever frames are innermost', () => {
    const faults = [[], [30], [19], [29, 30], [5, 19]].map(top => overflowAt([...top, ...cycles]));

    expect(faults[0]?.line).to.equal(20);
    for (const fault of faults) expect(fault).to.deep.equal(faults[0]);
  });

  it('names the innermost line if no call repeats', () => {
    expect(overflowAt([7, 20, 30])).to.include({line: 7})
      .and.have.property('text').that.includes('f(...list)');
  });
});
