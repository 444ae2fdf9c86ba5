/** A marker sees every line that a resubmission has changed. */
import {expect} from 'chai';
import fs from 'node:fs';
import type {TrialCourse} from '../../trials/trial-course';
import {COMMENT, TrialPage} from '../../trials/trial-page';
import {makeGradedTrial} from '../../trials/trial-sheet';

describe('the comparison of a resubmission', () => {
  let trial: TrialCourse;
  beforeEach(async () => {
    trial = await makeGradedTrial();
  });
  afterEach(() => trial.remove());

  it('shows both versions of a file that has too many changes to compare', async () => {
    const page = new TrialPage(trial);
    page.set('Ada', COMMENT, 'Slow.');
    const lines = Array.from({length: 2100}, (_, n) => `// ${n}`);
    trial.handIn('lab1/s100', 10);
    const file = trial.at('lab1/s100/log.ts');
    const {atime, mtime} = fs.statSync(file);
    fs.writeFileSync(file, `// 10\n${lines.join('\n')}\n`);
    fs.utimesSync(file, atime, mtime);
    await trial.grade(1, 'lab1/s100');
    const [change] = page.compareCode('Ada');
    expect(change!.start).to.deep.equal({before: 1, now: 1});
    expect(change!.lines[0]).to.match(/^-\/\/ \d/);
    expect(change!.lines.slice(-lines.length)).to.deep.equal(lines.map(line => `+${line}`));
  });
});
