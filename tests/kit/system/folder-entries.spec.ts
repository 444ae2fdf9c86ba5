/** A listing that calls everything a link, as in OneDrive, hides no file and no real link. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {finishUpdate} from '../../../harness/cli/finish-update.js';
import {take} from '../../../harness/grade/intake/submission';
import {readFolderDeep} from '../../../harness/system/folder-entries';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../harness/system/write-files';
import {makeScratchFolder} from '../runner/submission/scratch-folder';

describe('a folder in OneDrive', () => {
  const stubs = sinon.createSandbox();
  let folder = '';

  beforeEach(() => {
    folder = makeScratchFolder('flotilla-one-drive-');
    stubs.stub(fs.Dirent.prototype, 'isFile').returns(false);
    stubs.stub(fs.Dirent.prototype, 'isDirectory').returns(false);
    stubs.stub(fs.Dirent.prototype, 'isSymbolicLink').returns(true);
  });
  afterEach(() => {
    stubs.restore();
    removeFolder(folder);
  });

  it('has files, folders and real links, and no link is followed', () => {
    writeFilesInto(folder, [['a/b.ts', '']]);
    fs.symlinkSync(path.join(folder, 'a'), path.join(folder, 'link'), 'junction');
    const kinds = readFolderDeep(folder).map(entry =>
      [entry.name, entry.isFile(), entry.isDirectory(), entry.isSymbolicLink()]);
    expect(kinds).to.have.deep.members([
      ['a', false, true, false], ['b.ts', true, false, false], ['link', false, false, true],
    ]);
  });

  it('is taken as a submission', async () => {
    writeFilesInto(folder, [['log.ts', 'a'], ['tests/log.test.ts', 'b']]);
    const {texts} = await take({name: 'ada', path: folder});
    expect([...texts.keys()]).to.deep.equal(['log.ts', 'tests/log.test.ts']);
  });

  it('gets a new elective from an update', () => {
    writeFilesInto(path.join(folder, 'pending-update'),
      [['dropped.json', '{}'], ['skeleton/paxos/paxos.ts', '']]);
    expect(finishUpdate(folder)[0]).to.include('New: skeleton/paxos/paxos.ts');
  });
});
