/** A printed option reaches the command as it was meant, when it is pasted into a shell. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {execFileSync} from 'node:child_process';
import {shellOption} from '../../../harness/system/shell-option';

describe('a printed option', () => {
  it('has quotes only where it needs them', () => {
    expect(['ours', 'winter secret', '-x', 'a\\b'].map(text => shellOption('--secret', text)))
      .to.deep.equal(
        ['--secret ours', '--secret "winter secret"', '--secret=-x', '--secret "a\\b"']);
  });

  it('is read back by sh, whatever its value', async function () {
    if (process.platform === 'win32') return this.skip();
    const unit = fc.constantFrom(...'aü -=\'"\\$!*~#');
    const values = await fc.sample(fc.string({unit, minLength: 1}), {seed: 1, numRuns: 500});
    const script = `printf '%s\\n' ${values.map(text => shellOption('--o', text)).join(' ')}`;
    expect(execFileSync('sh', ['-c', script], {encoding: 'utf8'})).to.equal(
      values.map(text => `--o${text.startsWith('-') ? '=' : '\n'}${text}\n`).join(''));
  });
});
