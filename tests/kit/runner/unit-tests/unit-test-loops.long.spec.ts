/** A unit test runs outside a box, and still ends if its code is in a costly endless loop. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {GROWING_LOG} from '../../cli/copying-loop';
import {copyOf, flotilla} from '../../cli/run-flotilla';

/** The second test has no timeout, so only the first one's wait can end it. */
const TESTS = `import {RaftLog} from '#solution/log';
const addOne = () => void new RaftLog().appendEntries(0, 0, [{term: 1, command: 'x'}]);
it('waits', addOne).timeout(1_000);
it('does not wait again', addOne).timeout(0);
it('has only a long loop that ends', () => {
  new RaftLog().appendEntries(7, 1, Array(5_000).fill({term: 1, command: 'x'}));
}).timeout(0);
`;

describe('a unit test of a loop that copies a growing array', () => {
  let mine: ReturnType<typeof copyOf>;
  before(() => { mine = copyOf('reference'); });
  after(() => mine.clean());

  it('fails at the loop\'s line, and the next test does not wait again', () => {
    const file = path.join(mine.path, 'tests/loop.test.ts');
    fs.writeFileSync(path.join(mine.path, 'log.ts'), GROWING_LOG.text);
    fs.writeFileSync(file, TESTS);

    const {code, out} = flotilla(['run', file]);

    expect(out).to.include('does not end').and.include(`log.ts:${GROWING_LOG.lineNumber}`);
    expect(out).to.match(/1 pass[^]*2 fail/);
    expect(code).to.equal(1);
  });
});
