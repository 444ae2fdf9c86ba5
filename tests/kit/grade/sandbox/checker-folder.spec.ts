/** The grader's type checker: one that does not run here is no submission's fault. */
import {expect} from 'chai';
import path from 'node:path';
import {checkerFolder} from '../../../../harness/grade/sandbox/sandbox';
import {packageFolder} from '../../../../harness/host/folders.js';

describe('the type checker of the grader', () => {
  it('is the one in JavaScript where the native one is absent or breaks down', () => {
    const inJavaScript = path.join(packageFolder('typescript'), 'lib');
    for (const native of [path.join(__dirname, 'no-such-checker'), __filename]) {
      expect(checkerFolder(native)).to.equal(inJavaScript);
    }
    // It answers --version, as the native one does.
    expect(checkerFolder(process.execPath)).to.equal(path.dirname(process.execPath));
  });
});
