/** A student who does what her copy asks gets all points of lab 13, at home and in the grader. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {choose, filesOf} from '../../../harness/handout/choice';
import {copyFiles} from '../../../harness/handout/copy-files';
import {solvedFile} from '../../../harness/handout/finished-files';
import {writeFiles} from '../../../harness/handout/write-copy';
import type {LabGrade} from '../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../harness/grade/model/policy';
import {allLabs, findLab} from '../../../harness/scenario/labs';
import {runFlotilla} from '../../../harness/system/processes/run-command';
import {writeFilesInto} from '../../../harness/system/write-files';
import {suiteGrader} from '../grade/engine/suite-grader';

describe('lab 13 in a course without lab 7', () => {
  const grader = suiteGrader();

  function solve(labs: string, folder: string): string {
    const choice = choose(labs);
    writeFilesInto(folder, filesOf(choice.labs).map(({file}) => [file, solvedFile(file, choice)]));
    return folder;
  }

  function solvedCopy(labs: string): string {
    const copy = grader.newFolder();
    writeFiles(copyFiles(choose(labs)), copy);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
    solve(labs, path.join(copy, 'skeleton'));
    return copy;
  }

  async function gradeLab13(labs: string, folder: string): Promise<LabGrade> {
    const chosen = choose(labs).labs;
    const points = allLabs().map(lab =>
      [lab.number, {points: chosen.includes(lab) ? lab.points : 0}] as const);
    const policy = {
      ...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''},
      labs: Object.fromEntries(points),
    };
    const grade = await grader.grade(folder, {labs: [findLab('13')], policy, skips: ['fix first']});
    return grade.labs[0]!;
  }

  for (const labs of ['1-6,13', '1-5,13', '13']) {
    it(`is worth 14 at home, with labs ${labs}`, async () => {
      const copy = solvedCopy(labs);
      const {code, output} = await runFlotilla(copy, ['test', '13', '--verbose']);
      expect(code, output).to.equal(0);
      expect(output).to.match(/^Lab 13b .* 9 +of +9\n14 of 14 points on the public tests$/m);
      expect(output.includes('members in snapshots')).to.equal(labs === '13');
      expect((await runFlotilla(copy, ['status'])).output).to.match(/Lab 13b .* 9 of 9 points/);
    });

    it(`is worth 14 in the grader, with labs ${labs}`, async () => {
      const graded = await gradeLab13(labs, solve(labs, grader.newFolder()));
      expect(graded).to.include({points: 14, counted: 'own'});
    });
  }

  it('tells her on the page and in the test run to skip step 5', async () => {
    const copy = solvedCopy('1-6,13');
    const {code, output} = await runFlotilla(copy, ['test', '13b', '--step', '5']);
    expect(code, output).to.equal(0);
    expect(output).to.include('Step 5 has nothing for you to do.');
    const page = fs.readFileSync(path.join(copy, 'labs/13-members/README.md'), 'utf8');
    expect(page).to.include('(left out)\n\nSkip this step.');
    expect(page).not.to.include('| members in snapshots |');
  });

  it('sends her to no page of lab 7 if her code calls one of its functions', async () => {
    const copy = solvedCopy('1-6,13');
    const file = path.join(copy, 'skeleton/members/quorum.ts');
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8')
      .replace(/^export function isQuorum.*\{$/m, '$& server.state.log.discardThrough(0);'));
    const {output} = await runFlotilla(copy, ['test', '13a', '--step', '1']);
    expect(output).to.include('work of lab 7, which is not part of this copy');
    expect(output).not.to.include('handout of lab 7');
  });

  it('loses only points of 13a for a mistake in isQuorum', async () => {
    const folder = solve('13', grader.newFolder());
    const file = path.join(folder, 'members/quorum.ts');
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('> voters.', '>= voters.'));

    const {scenarios, points} = await gradeLab13('13', folder);

    const failed = scenarios.filter(({verdict}) => verdict !== 'passed');
    expect([...new Set(failed.map(({part}) => part))]).to.deep.equal(['a']);
    expect(points).to.be.within(9, 13.99);
  });
});
