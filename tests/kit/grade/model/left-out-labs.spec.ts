/** The grader and the students' copy agree on the labs that are compiled. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {CompiledLabs} from '../../../../harness/grade/engine/compiled-labs';
import {placeName} from '../../../../harness/grade/verdicts/names';
import {choose, neededFiles} from '../../../../harness/handout/choice';
import {readPolicy} from '../../../../harness/gradebook/inputs/policy-file';
import {leftOutLabs} from '../../../../harness/grade/model/left-out-labs';
import {DEFAULT_POLICY, runDigestOf} from '../../../../harness/grade/model/policy';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {modulesOf} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';

describe('labs that a course leaves out', () => {
  it('are compiled for the grader exactly if they are compiled for the copy', async () => {
    const numbers = allLabs().map(({number}) => number);
    await fc.assert(fc.property(fc.subarray(numbers, {minLength: 1}), chosen => {
      const labs = Object.fromEntries(numbers.map(n => [n, {points: chosen.includes(n) ? 5 : 0}]));
      const ofCopy = neededFiles(choose(chosen.join())).map(({file}) => file);
      expect(new CompiledLabs({...DEFAULT_POLICY, labs}, new Map()).files).to.deep.equal(ofCopy);
    }), {seed: 1});
  });

  it('never replace a file that was handed in, such as an unlocked one', () => {
    const policy = {...DEFAULT_POLICY, labs: {2: {points: 0}}};
    const compiled = new CompiledLabs(policy, new Map([['network.ts', '']]));
    expect(compiled.files).to.deep.equal(['framing.ts']);
  });

  it('are compiled for later labs, but not for their own tests or for lab 12', () => {
    const folder = path.join(root, 'labs');
    const subject = {name: 'skeleton', folder, compiled: {'network.ts': __filename}};
    const hasNetwork = (lab: number): boolean => '#solution/network' in modulesOf(subject, lab);
    expect([2, 3, 12].map(hasNetwork)).to.deep.equal([false, true, false]);
  });

  it('cause a regrade, unless no graded lab runs on them', () => {
    const digestWithout = (lab: number): string =>
      runDigestOf({...DEFAULT_POLICY, labs: {[lab]: {points: 0}}});
    expect(digestWithout(2)).not.to.equal(runDigestOf(DEFAULT_POLICY));
    expect(digestWithout(9)).to.equal(runDigestOf(DEFAULT_POLICY));
  });

  it('are part of the name of a cached verdict', () => {
    const about = {rooms: '', tier: 1, testsSeed: 1, texts: new Map()} as const;
    expect(placeName(findLab('3'), 'own', {...about, compiledFiles: ['network.ts']}))
      .not.to.equal(placeName(findLab('3'), 'own', about));
  });

  it('include a lab with points that a release skipped, also after it has followed', () => {
    const course = fs.mkdtempSync(path.join(os.tmpdir(), 'left-out-'));
    const files = {
      'course.json': '{}',
      'student-kit/package.json': '{"flotilla": {"role": "student"}}',
      'student-kit/labs/1-log/lab.ts': '',
      'student-kit/labs/2-network/lab.ts': '',
      'student-kit/labs/3-replication/lab.ts': '',
      'student-kit/skeleton/releases/release-2.md': '- New: lab 2, the network.',
    };
    try {
      writeFilesInto(course,
        new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
      const policy = readPolicy(path.join(course, 'course.json'), allLabs());
      expect(leftOutLabs(policy)).to.deep.equal([2]);
    } finally {
      removeFolder(course);
    }
  });
});
