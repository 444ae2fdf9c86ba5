/** The temporary folder is named by its real path, or refused in one line. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder, temporaryFolder} from '../../../harness/system/temporary-folder';
import {WrongUse} from '../../../harness/system/wrong-use';

describe('the temporary folder', () => {
  let top = '';
  beforeEach(() => { top = makeTemporaryFolder('flotilla-links-'); });
  afterEach(() => {
    sinon.restore();
    removeFolder(top);
  });

  it('has its real path if it lies behind a link', () => {
    const real = path.join(top, 'private');
    fs.mkdirSync(real);
    fs.symlinkSync(real, path.join(top, 'var'), 'junction');
    sinon.stub(os, 'tmpdir').returns(path.join(top, 'var'));
    expect(path.dirname(makeTemporaryFolder('a-'))).to.equal(real);
  });

  it('is refused by name if it does not exist', () => {
    sinon.stub(os, 'tmpdir').returns(path.join(top, 'gone'));
    expect(temporaryFolder).to.throw(WrongUse, /^there is no temporary folder ".*gone": create it/);
  });
});
