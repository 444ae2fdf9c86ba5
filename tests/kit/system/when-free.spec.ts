/**
 * A file that another program holds open: Windows refuses for a moment, and then it works.
 *
 * Read next: ../../../harness/system/when-free.ts.
 */
import {expect} from 'chai';
import {whenFree} from '../../../harness/system/when-free';
import type {WaitingOptions} from '../../../harness/system/when-free';

/** The outcome of work that is refused three times before it succeeds. */
async function outcome(code: string, options: WaitingOptions): Promise<string> {
  let left = 3;
  return whenFree(() => {
    if (left-- > 0) throw Object.assign(new Error(code), {code});
    return 'done';
  }, options).catch((error: Error) => error.message);
}

describe('a file that another program holds', () => {
  for (const code of ['EPERM', 'EACCES', 'EBUSY']) {
    it(`is waited for on Windows, which says ${code}`, async () => {
      expect(await outcome(code, {isWindows: true, patienceMs: Infinity})).to.equal('done');
    });
  }

  it('is given up when the patience is over', async () => {
    expect(await outcome('EBUSY', {isWindows: true, patienceMs: 0})).to.equal('EBUSY');
  });

  it('is no reason to wait elsewhere, and neither is another error', async () => {
    expect(await outcome('EPERM', {isWindows: false})).to.equal('EPERM');
    expect(await outcome('ENOENT', {isWindows: true})).to.equal('ENOENT');
  });
});
