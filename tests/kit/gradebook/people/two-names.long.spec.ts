/** Plain `grade` runs files again if a later grading by other tests counts for them. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {fakePool} from '../trials/trial-course';

describe('the same files of one student under two names', () => {
  let top: string;
  before(() => {
    top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-two-names-'));
    fs.mkdirSync(path.join(top, 'work'));
    fs.writeFileSync(path.join(top, 'work/log.ts'), '// 8\n');
  });
  after(() => removeFolder(top));

  /** The tests with a mistake cost a point. */
  async function grade(name: string, kitDigest: 'sound' | 'mistaken') {
    let isKnown = false;
    const submission = {name, path: path.join(top, 'work'), students: [{name: 'Kim', id: 's1'}]};
    const {grades} = await gradeClass([submission], {
      labs: [findLab('1')], policy: DEFAULT_POLICY, outFolder: path.join(top, 'results'),
      kitDigest, jobs: 1, watcher: {onKnown: () => { isKnown = true; }},
      grader: {
        sandbox: {tier: 1, name: 'fake', isSecure: true},
        pool: fakePool(kitDigest === 'sound' ? {} : {1: 1}),
      },
    });
    return {points: grades.map(({points}) => points), isKnown};
  }

  it('get their points back when a test is taken back, and then need no further run', async () => {
    expect(await grade('first', 'sound')).to.eql({points: [8], isKnown: false});
    expect(await grade('second', 'mistaken')).to.eql({points: [7], isKnown: false});
    expect(await grade('first', 'sound')).to.eql({points: [8], isKnown: false});
    expect(await grade('first', 'sound')).to.eql({points: [8], isKnown: true});
  });
});
