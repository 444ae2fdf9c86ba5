/**
 * The test and the table of labs in README.md say what the labs say. Its sample report is checked
 * by handout/page-samples.long.spec.ts.
 *
 * Read next: points.spec.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {coreLabs} from '../../../harness/scenario/labs';
import {estimatedHours, pagesWithSteps} from './lab-hours';

const read = (file: string): string => fs.readFileSync(path.join(root, file), 'utf8');

describe('README.md', () => {
  const page = read('README.md');

  it('quotes a test as it is', () => {
    const unindent = (text: string): string => text.replace(/^ +/gm, '');
    const [, test] = /^```ts\n([^]*?)^```/m.exec(page)!;
    expect(unindent(read('tests/6-timing/03-leaders.spec.ts'))).to.include(unindent(test!));
  });

  it('has the hours and points of each lab', () => {
    const cellsOf = (title: string): readonly string[] =>
      (new RegExp(`^\\| ${title} \\| (.*) \\|$`, 'm').exec(page)?.[1] ?? '').split(' | ');
    const labs = coreLabs();
    expect(cellsOf('lab').map(cell => cell.split(' ')[0])).to.deep.equal(
      labs.map(({number}) => String(number)));
    expect(cellsOf('points')).to.deep.equal(labs.map(({points}) => String(points)));
    expect(cellsOf('hours')).to.deep.equal(labs.map(pagesWithSteps).map(estimatedHours));
  });
});
