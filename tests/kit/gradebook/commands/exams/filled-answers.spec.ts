/** Letters that an instructor has typed after an exam. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {examCommand} from '../../../../../harness/gradebook/commands/exams/exam';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

describe('answers to an exam', () => {
  it('are not written over by new sheets', async () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-answers-'));
    try {
      const file = path.join(folder, 'answers.csv');
      const filledIn = 'submission;1;2\r\nada;;B\r\n';
      fs.writeFileSync(file, filledIn);
      fs.mkdirSync(path.join(folder, 'class/ada'), {recursive: true});
      const error = await examCommand(undefined, {exam: path.join(folder, 'class'), out: folder})
        .catch((thrown: Error) => thrown);
      expect(error).to.have.property('message')
        .that.equals(`${file} has answers: name another folder with --out`);
      expect(fs.readFileSync(file, 'utf8')).to.equal(filledIn);
    } finally {
      removeFolder(folder);
    }
  });
});
