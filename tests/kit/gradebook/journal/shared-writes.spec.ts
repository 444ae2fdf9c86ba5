/** Two graders with the same process id can write the same file at the same moment. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {
  keepFiles, keptFolderWithin, readKeptFiles, tidyKeptWithin,
} from '../../../../harness/gradebook/journal/kept-files';
import {writeSharedFile} from '../../../../harness/system/cache-file.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';

function afterNextWrite(rival: () => void): void {
  const stub = sinon.stub(fs, 'writeFileSync').callsFake((file, content) => {
    stub.restore();
    fs.writeFileSync(file, content);
    rival();
  });
}

describe('two graders that write at once', () => {
  let folder: string;

  beforeEach(() => { folder = makeScratchFolder('flotilla-rivals-'); });

  afterEach(() => { removeFolder(folder); });

  it('leave one whole shared file', () => {
    const file = path.join(folder, 'shared');
    afterNextWrite(() => writeSharedFile(file, 'text'));
    writeSharedFile(file, 'text');
    expect(fs.readdirSync(folder)).to.deep.equal(['shared']);
    expect(fs.readFileSync(file, 'utf8')).to.equal('text');
  });

  it('leave one whole hand-in if the second removes the draft', () => {
    const keptFolder = keptFolderWithin(folder);
    const texts = new Map([['a.ts', Buffer.from('a')], ['b.ts', Buffer.from('b')]]);
    afterNextWrite(() => tidyKeptWithin(folder));
    keepFiles(keptFolder, texts);
    const kept = fs.readdirSync(keptFolder).map(name => readKeptFiles(keptFolder, name));
    expect(kept).to.deep.equal([texts]);
  });

  it('leave one whole hand-in if the second removes the finished draft', () => {
    const keptFolder = keptFolderWithin(folder);
    const texts = new Map([['a.ts', Buffer.from('a')]]);
    const stub = sinon.stub(fs, 'renameSync').callsFake((from, to) => {
      stub.restore();
      tidyKeptWithin(folder);
      fs.renameSync(from, to);
    });
    keepFiles(keptFolder, texts);
    const kept = fs.readdirSync(keptFolder).map(name => readKeptFiles(keptFolder, name));
    expect(kept).to.deep.equal([texts]);
  });

  it('write a hand-in into different drafts', () => {
    const texts = new Map([['a.ts', Buffer.from('a')]]);
    let drafts: readonly string[] = [];
    afterNextWrite(() => {
      afterNextWrite(() => { drafts = fs.readdirSync(folder); });
      keepFiles(folder, texts);
    });
    keepFiles(folder, texts);
    expect(drafts).to.have.length(2);
  });

  for (const isRivalFailing of [false, true]) {
    it(`leave one whole hand-in if the second ${isRivalFailing ? 'fails' : 'wins'}`, () => {
      const texts = new Map([['a.ts', Buffer.from('a')], ['b.ts', Buffer.from('b')]]);
      afterNextWrite(() => {
        if (!isRivalFailing) return keepFiles(folder, texts);
        afterNextWrite(() => { throw new Error('no room'); });
        expect(() => keepFiles(folder, new Map([...texts].reverse()))).to.throw('cannot write');
      });
      keepFiles(folder, texts);
      const kept = fs.readdirSync(folder).map(name => readKeptFiles(folder, name));
      expect(kept).to.deep.equal([texts]);
    });
  }
});
