/**
 * The table of hours and points in README.md says what the labs say. Its sample report is checked
 * by handout/page-samples.long.spec.ts.
 *
 * Read next: points.spec.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {coreLabs, folderOf} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';

const read = (file: string): string => fs.readFileSync(path.join(root, file), 'utf8');

describe('README.md', () => {
  const page = read('README.md');

  it('has the hours and points of each lab', () => {
    const cellsOf = (title: string): readonly string[] =>
      (new RegExp(`^\\| ${title} \\| (.*) \\|$`, 'm').exec(page)?.[1] ?? '').split(' | ');
    const labs = coreLabs();
    expect(cellsOf('lab').map(cell => cell.split(' ')[0])).to.deep.equal(
      labs.map(({number}) => String(number)));
    expect(cellsOf('points')).to.deep.equal(labs.map(({points}) => String(points)));
    expect(cellsOf('hours')).to.deep.equal(labs.map(hoursOf));
  });
});

/** Hours by its handout, or the handouts of its parts: '3–5'. */
function hoursOf(lab: Lab): string {
  const pages = lab.parts?.map(({handout}) => handout) ?? ['README.md'];
  const ranges = pages.map(page =>
    /: (\d+) to (\d+) hours/.exec(read(`labs/${folderOf(lab)}/${page}`))!.slice(1).map(Number));
  const [least, most] = [0, 1].map(n => ranges.reduce((sum, range) => sum + range[n]!, 0));
  return `${least}–${most}`;
}
