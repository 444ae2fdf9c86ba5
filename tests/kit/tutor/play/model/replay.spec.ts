/** `replay` runs a story of the model only on code that the command names. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {flotilla} from '../../../cli/run-flotilla';

describe('replay of a story that names the model', () => {
  let file: string;
  before(() => {
    file = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-model-')), 'my.story');
    fs.writeFileSync(file, 'lab 5, 3 servers\nthe servers are the model\nS1 stands for election\n');
  });
  after(() => removeFolder(path.dirname(file)));

  it('points to play in one line', () => {
    const {code, err} = flotilla(['replay', file]);
    expect(code).to.equal(2);
    expect(err.trim()).to.include('npx flotilla play').and.not.include('\n');
  });

  it('runs on the code that --subject names', () => {
    const {code, out} = flotilla(['replay', file, '--subject', 'reference']);
    expect(code).to.equal(0);
    expect(out).to.include('Subject: reference');
  });
});
