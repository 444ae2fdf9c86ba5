/** What a place has copied for all: kept for as long as somebody asks for it. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {isRoot} from '../../../../harness/grade/sandbox/place';
import {openTo} from '../../../../harness/grade/sandbox/sandbox';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {skipBecause} from '../../skip';

describe('what users of a place cannot get to', () => {
  let top: string;
  const at = (name: string): string => path.join(top, name);

  beforeEach(function make() {
    if (!isRoot()) skipBecause(this, 'needs root');
    // Made by mkdtemp, it is shut to all others.
    top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-shared-'));
    for (const name of ['shared', 'program']) fs.mkdirSync(at(name));
    fs.writeFileSync(at('program/tool'), 'text');
  });
  afterEach(() => { if (top !== undefined) removeFolder(top); });

  const open = (): string => openTo({shared: at('shared')}, at('program'));

  it('is copied once, and is as new as its last use', () => {
    const copy = open();
    expect(fs.readdirSync(copy)).to.deep.equal(['tool']);
    fs.utimesSync(path.dirname(copy), 1, 1);

    expect(open()).to.equal(copy);
    expect(fs.statSync(path.dirname(copy)).mtimeMs).to.be.above(1_000);
    expect(fs.readdirSync(at('shared'))).to.have.length(1);
  });

  it('is taken from the other grader that was first to copy it', () => {
    const copy = open();
    removeFolder(path.dirname(copy));
    const {renameSync} = fs;
    fs.renameSync = (from, to) => {
      if (to === path.dirname(copy)) fs.cpSync(String(from), to, {recursive: true});
      renameSync(from, to);
    };
    try {
      expect(open()).to.equal(copy);
    } finally {
      fs.renameSync = renameSync;
    }
    expect(fs.readdirSync(at('shared'))).to.have.length(1);
  });
});
