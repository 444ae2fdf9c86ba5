/** A report that cannot be written costs no other file. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {writeWhole} from '../../../../../harness/gradebook/reports/writing/whole-files';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

describe('a report that cannot be written', () => {
  let folder = '';
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-writer-'));
  });
  afterEach(() => removeFolder(folder));

  for (const blocker of ['grade.json', 'grade.json.kit.part']) {
    it(`leaves only the folder ${blocker} that was in its way`, () => {
      const notes = path.join(folder, blocker, 'notes.txt');
      fs.mkdirSync(path.dirname(notes));
      fs.writeFileSync(notes, 'mine');
      expect(() => writeWhole(path.join(folder, 'grade.json'), '{}')).to.throw('cannot write');
      expect(fs.readdirSync(folder)).to.deep.equal([blocker]);
      expect(fs.readFileSync(notes, 'utf8')).to.equal('mine');
    });
  }
});
