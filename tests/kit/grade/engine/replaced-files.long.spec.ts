/** Grading where the kit supplies a lab's file: as a stand-in, or because the lab was left out. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {withUsedLabs} from '../../../../harness/grade/engine/stand-ins';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {casesToTest} from '../../full-size';
import {suiteGrader} from './suite-grader';
import type {Skips} from './suite-grader';

const ONE_SEED: Policy = {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}};
const TESTS = [
  'append', 'own-tests', 'asynchronous', 'terms-1', 'terms-2', 'own-network', 'majority-1',
  'up-to-date-1', 'restored-1', 'leaders-crash',
];

describe('a submission whose files the kit replaces', () => {
  const grader = suiteGrader();

  /** It has these labs and those that they use. Compiling other labs would only take time. */
  function solutionOf(numbers: readonly number[], leftOut: readonly number[] = []): string {
    const folder = grader.newFolder();
    const files = withUsedLabs(numbers.map(String).map(findLab))
      .filter(({number}) => !leftOut.includes(number))
      .flatMap(lab => lab.files);
    writeFilesInto(folder, files.map(({file}) => [file, readKitFile(`reference/${file}`)]));
    return folder;
  }

  function edit(folder: string, file: string, change: (text: string) => string): void {
    const place = path.join(folder, file);
    fs.writeFileSync(place, change(fs.existsSync(place) ? fs.readFileSync(place, 'utf8') : ''));
  }

  function breakTerms(folder: string): void {
    edit(folder, 'terms.ts', text =>
      text.replace(/^export function observeTerm.*\{$/m, '$& throw new Error(\'broken\');'));
  }

  async function gradeLabs(
    folder: string, labs: readonly number[], policy: Partial<Policy> = {},
    skips: Skips = ['fix first'],
  ): Promise<readonly LabGrade[]> {
    const options = {labs: labs.map(String).map(findLab), policy: {...ONE_SEED, ...policy}};
    return (await grader.grade(folder, {...options, only: TESTS, skips})).labs;
  }

  function verdictsIn(lab: LabGrade | undefined): readonly string[] {
    return [...new Set(lab?.scenarios.map(({verdict}) => verdict))];
  }

  it('keeps its helpers from a broken lab, from a later lab and from an elective', async () => {
    const folder = solutionOf([7, 9]);
    breakTerms(folder);
    const exporters = ['terms', 'timing', 'kv-store', 'paxos/paxos'];
    for (const [n, name] of exporters.entries()) {
      edit(folder, `${name}.ts`, text => `${text}\nexport function mine${n}() { return ${n}; }`);
      edit(folder, 'election.ts', text =>
        `${text}\nimport {mine${n}} from '#solution/${name}';\nmine${n}().toFixed();`);
    }

    const [lab] = await gradeLabs(folder, [5]);

    expect(lab).to.include({counted: 'stand-ins', ownPoints: 0});
    expect(verdictsIn(lab)).to.deep.equal(['passed']);
  });

  it('lets its tests import helpers, while they run on the kit\'s logs', async () => {
    const folder = solutionOf([4]);
    edit(folder, 'log.ts', () => 'export class RaftLog {}\nexport const FIRST = 1;');
    edit(folder, 'commit.ts', text => `${text}\nexport const SECOND = 2;`);
    edit(folder, 'tests/tools.ts', () => `import {FIRST, RaftLog} from '#solution/log';
      export {SECOND} from '#solution/commit';
      export const firstIndex = () => new RaftLog().lastIndex + FIRST;`);
    edit(folder, 'tests/log.test.ts', text => `${text}
      import {firstIndex, SECOND} from '#solution/tests/tools';
      it('uses helpers', () => { expect(firstIndex() + SECOND).to.equal(3); });`);

    const [lab] = await gradeLabs(folder, [1]);

    expect(lab?.scenarios.find(({name}) => name === 'own-tests')?.verdict).to.equal('passed');
  });

  describe('when lab 7 fails only a direct test of the log', () => {
    async function gradeWithout(line: string, labs: readonly string[]): Promise<LabGrade> {
      const folder = solutionOf([7]);
      edit(folder, 'log.ts', text => text.replace(line, ''));
      const options = {labs: labs.map(findLab), policy: ONE_SEED, only: ['append', 'discard-8']};
      const skips = ['confirming', 'fix first'] as const;
      const lab = (await grader.grade(folder, {...options, skips})).labs.at(-1)!;
      expect(lab).to.include({lab: 7, counted: 'own', standInPoints: null});
      expect(lab.scenarios.find(({name}) => name === 'discard-8')?.verdict).to.equal('failed');
      return lab;
    }

    for (const labs of [['7'], ['1', '7']]) {
      it(`names a broken lab 1 in a grading of lab ${labs.join(' and ')}`, async () => {
        const lab = await gradeWithout('this.entries.push(frozenCopy(entry));', labs);

        expect(lab.brokenEarlier?.map(({name}) => name)).to.deep.equal(['1']);
      });
    }

    it('names no earlier lab if lab 1 passes', async () => {
      const lab = await gradeWithout('this.lastIncludedTerm = term;', ['7']);

      expect(lab.brokenEarlier).to.equal(undefined);
    });
  });

  const LEFT_OUT = [
    {labs: [2], graded: 3, standIns: false}, {labs: [1, 2, 3, 4, 5, 6, 7], graded: 11},
    {labs: [2], graded: 3}, {labs: [1], graded: 2, standIns: false}, {labs: [3], graded: 4},
    {labs: [1, 3, 4], graded: 5, standIns: false}, {labs: [5, 6], graded: 7},
  ];
  for (const {labs, graded, standIns = true} of
    casesToTest({usual: LEFT_OUT.slice(0, 2), full: LEFT_OUT})) {
    it(`passes lab ${graded} without lab ${labs.join()}, with standIns: ${standIns}`, async () => {
      const points = Object.fromEntries(labs.map(number => [number, {points: 0}]));
      const policy = {standIns, labs: {...points, [graded]: {points: 10}}};
      const folder = solutionOf([graded], labs);

      const [lab, ...others] = await gradeLabs(folder, [...labs, graded], policy);

      expect(lab).to.include({lab: graded, counted: 'own', standInPoints: null});
      expect(verdictsIn(lab)).to.deep.equal(['passed']);
      expect(others).to.deep.equal([]);
    });
  }

  it('is blamed for its own mistake, and not for a lab that was left out', async () => {
    const folder = solutionOf([3], [2]);
    breakTerms(folder);

    const [lab] = await gradeLabs(folder, [3], {labs: {2: {points: 0}}}, ['confirming']);

    expect(lab).to.include({counted: 'own', standInPoints: null});
    expect(lab?.fixFirst?.place).to.include('skeleton/terms.ts');
    expect(JSON.stringify(lab)).not.to.include('network.ts');
  });

  it('earns nothing for a compiled lab that is worth points', async () => {
    const [second, third] = await gradeLabs(solutionOf([3], [2]), [2, 3], {compiledLabs: [2]});

    expect(verdictsIn(second)).to.deep.equal(['failed']);
    expect(verdictsIn(third)).to.deep.equal(['passed']);
    expect(third).to.include({counted: 'own', standInPoints: null});
  });
});
