/**
 * A lab has one score, whichever other labs are graded with it, and a broken part costs that part.
 *
 * Each lab runs a few of its scenarios, through the whole engine.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {bySize} from '../../full-size';
import {allMutants, layOver} from '../../mutants/lay-over';
import {suiteGrader} from './suite-grader';

const OF_1_AND_3 = ['append', 'a-command-reaches-every-follower'];
const OF_7A = 'figure-8-d';
const OF_7B = 'it-wins-an-election-leads-and-passes';
const OF_7C = 'retried';
const OF_7 = [OF_7A, OF_7B, OF_7C];

/** A mistake of lab 7b that is in lab 3's file. Lab 3's tests pass with it. */
const IN_EARLIER_FILE = 'b-hint-needs-a-term';

describe('one submission, one score', () => {
  const grader = suiteGrader();

  function submissionWith(...mistakes: readonly string[]): string {
    const folder = grader.newFolder();
    copyFolder(path.join(root, 'reference'), folder);
    for (const mutant of allMutants().filter(({id}) => mistakes.includes(id))) {
      fs.copyFileSync(layOver(mutant).overlay![mutant.file]!, path.join(folder, mutant.file));
    }
    return folder;
  }

  async function gradeLabs(
    folder: string, labs: readonly string[], only: readonly string[],
  ): Promise<readonly LabGrade[]> {
    const policy = DEFAULT_POLICY;
    const grade = await grader.grade(folder, {labs: labs.map(findLab), policy, only});
    return grade.labs;
  }

  function lostTests(lab: LabGrade | undefined): readonly string[] | undefined {
    return lab?.scenarios.filter(({verdict}) => verdict !== 'passed').map(({name}) => name);
  }

  it('is the same lab by lab as all at once, and only a lab that fails is stood in', async () => {
    const folder = submissionWith('L-no-term-at-0', IN_EARLIER_FILE);
    const only = [...OF_1_AND_3, ...OF_7];
    const together = await gradeLabs(folder, ['1', '3', '7'], only);
    for (const number of bySize({usual: [3], full: [1, 3, 7]})) {
      const alone = await gradeLabs(folder, [String(number)], only);
      expect(alone).to.deep.equal(together.filter(({lab}) => lab === number));
    }
    expect(together.map(lostTests)).to.deep.equal([['append'], [], [OF_7B]]);
    expect(together.map(({counted}) => counted)).to.deep.equal(['own', 'stand-ins', 'stand-ins']);
  });

  it('has no stand-in for a lab that is right and not graded', async () => {
    const [lab] = await gradeLabs(submissionWith(IN_EARLIER_FILE), ['7'], [...OF_1_AND_3, OF_7B]);
    expect(lab).to.include({counted: 'own', standInPoints: null});
    expect(lostTests(lab)).to.deep.equal([OF_7B]);
  });

  it('loses points in a broken part, and none in the parts after it', async () => {
    const [lab] = await gradeLabs(submissionWith('a-sends-first'), ['7'], OF_7);
    expect(lab?.points).to.be.above(lab!.ownPoints);
    expect(lostTests(lab)).to.deep.equal([OF_7A]);
    expect(lab?.safetyBroken).to.deep.equal(['synced-before-sent']);
  });
});
