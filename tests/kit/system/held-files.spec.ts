/** Moving a file that another program reads, which Windows refuses for as long as that takes. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {rename} from '../../../harness/system/held-files.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';

describe('renaming', () => {
  let folder: string;
  const at = (name: string): string => path.join(folder, name);
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-rename-'));
    fs.writeFileSync(at('made'), 'new');
    fs.writeFileSync(at('file'), 'old');
  });
  afterEach(() => {
    sinon.restore();
    removeFolder(folder);
  });

  /** Makes so many calls fail as they do on Windows, and counts all. */
  function holdFor(calls: number): sinon.SinonStub {
    const stub = sinon.stub(fs, 'renameSync').callThrough();
    for (let call = 0; call < calls; call++) {
      stub.onCall(call).throws(Object.assign(new Error('EPERM: not permitted'), {code: 'EPERM'}));
    }
    return stub;
  }

  it('waits on Windows until nobody reads the file', () => {
    sinon.useFakeTimers({toFake: ['Date']});
    holdFor(3);
    rename(at('made'), at('file'), {isWindows: true});
    expect(fs.readFileSync(at('file'), 'utf8')).to.equal('new');
  });

  it('fails at once elsewhere, and where a folder has the name', () => {
    const held = holdFor(9);
    expect(() => rename(at('made'), at('file'), {isWindows: false})).to.throw('EPERM');
    fs.mkdirSync(at('folder'));
    expect(() => rename(at('made'), at('folder'), {isWindows: true})).to.throw('EPERM');
    expect(held.callCount).to.equal(2);
  });
});
