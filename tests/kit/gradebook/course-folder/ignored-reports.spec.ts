/** Git ignores totals.csv, also in a course that an earlier kit has made. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {setUpGit} from '../../../../harness/gradebook/course-folder/sharing';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

describe('the .gitignore of a course\'s results', () => {
  let course = '';
  beforeEach(() => {
    course = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-ignored-'));
  });
  afterEach(() => removeFolder(course));

  function afterTwoCommands(text?: string): string {
    const results = path.join(course, 'results');
    const file = path.join(results, '.gitignore');
    fs.mkdirSync(results);
    if (text !== undefined) fs.writeFileSync(file, text);
    setUpGit(results);
    setUpGit(results);
    return fs.readFileSync(file, 'utf8');
  }

  it('has totals.csv in a new course', () => {
    expect(afterTwoCommands().match(/^\/totals\.csv$/gm)).to.have.length(1);
  });

  for (const [what, before, after] of [
    ['gains totals.csv', '/grades.csv\n/mine\n', '/grades.csv\n/totals.csv\n/mine\n'],
    ['keeps its line endings', '/grades.csv\r\n', '/grades.csv\r\n/totals.csv\r\n'],
    ['may lack its last line ending', '/grades.csv', '/grades.csv\n/totals.csv'],
    ['stays if the course tracks grades.csv', '/report\n', '/report\n'],
    ['stays if it asks for totals.csv', '!totals.csv\n/grades.csv\n', '!totals.csv\n/grades.csv\n'],
  ]) {
    it(`of an older course ${what}`, () => {
      expect(afterTwoCommands(before)).to.equal(after);
    });
  }
});
