/** Each lab with a mistake of its own gets a function to fix, and equal files are searched once. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../../harness/host/register.js';
import type {VerdictsOptions} from '../../../../harness/grade/verdicts/known-verdicts';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {loadDiagnosis} from '../../../../harness/scenario/diagnosis';
import {findLab} from '../../../../harness/scenario/labs';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {skipBecause} from '../../skip';
import {suiteGrader} from './suite-grader';

const policy = {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}};
const TESTS = ['empty', 'append', 'bad-term-4', 'asynchronous', 'terms-1', 'terms-2'];
const LOG_MISTAKE = ['log.ts', 'checkEntry(entry, \'entry\', this.lastTerm);', ''] as const;
const TERMS_MISTAKE =
  ['terms.ts', /^export function observeTerm.*\{$/m, '$& throw new Error(\'broken\');'] as const;

type Mistake = readonly [file: string, find: string | RegExp, replacement: string];

describe('the function to fix first, in a graded submission', () => {
  const grader = suiteGrader();
  let searches: sinon.SinonSpy;
  beforeEach(() => {
    searches = sinon.spy(loadDiagnosis(), 'functionToFix');
  });
  afterEach(() => sinon.restore());

  function solutionWith(...mistakes: readonly Mistake[]): string {
    const folder = grader.newFolder();
    copyFolder(path.join(root, 'reference'), folder);
    for (const [name, find, replacement] of mistakes) {
      const file = path.join(folder, name);
      fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(find, replacement));
    }
    return folder;
  }

  it('is named in a lab that fails even with a stand-in for a broken one', async function test() {
    const labs = ['1', '3'].map(findLab);
    const grade =
      await grader.grade(solutionWith(LOG_MISTAKE, TERMS_MISTAKE), {labs, policy, only: TESTS});
    expect(grade.labs[0]!.fixFirst?.place).to.include('skeleton/log.ts');
    if (!grade.sandbox.isSecure) skipBecause(this, 'there is no secure sandbox');
    expect(grade.labs[1]!.fixFirst?.place).to.include('skeleton/terms.ts');
  });

  describe('with a cache', () => {
    let verdicts: VerdictsOptions;
    let first: LabGrade;

    async function gradeLab1(
      folder = solutionWith(LOG_MISTAKE), options: Partial<VerdictsOptions> = {},
    ): Promise<LabGrade> {
      const asked = {labs: [findLab('1')], policy, only: TESTS};
      return (await grader.grade(folder, {...asked, verdicts: {...verdicts, ...options}})).labs[0]!;
    }

    before(async () => {
      verdicts = {folder: grader.newFolder(), rooms: 'a kit'};
      first = await gradeLab1();
    });

    it('is not searched again for the same files, whatever later labs have', async () => {
      const again = await gradeLab1(solutionWith(LOG_MISTAKE, TERMS_MISTAKE));
      expect(first.fixFirst?.place).to.include('skeleton/log.ts');
      expect(again.fixFirst).to.deep.equal(first.fixFirst);
      expect(searches.callCount).to.equal(0);
    });

    it('is searched again once its file has changed', async () => {
      const moved = await gradeLab1(solutionWith(LOG_MISTAKE, ['log.ts', /^/, '\n']));
      expect(moved.fixFirst?.place).to.include('log.ts').and.not.equal(first.fixFirst?.place);
    });

    it('is searched again by force, and under the seal of another run', async () => {
      await gradeLab1(undefined, {force: true});
      await gradeLab1(undefined, {seal: 'another run'});
      expect(searches.callCount).to.equal(2);
    });

    it('is not taken from an edited line, and a search that failed is not kept', async () => {
      const files = fs.readdirSync(verdicts.folder, {recursive: true, encoding: 'utf8'})
        .filter(name => name.endsWith('-advice.jsonl'));
      for (const file of files.map(name => path.join(verdicts.folder, name))) {
        fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll('log.ts', 'forged.ts'));
      }
      searches.restore();
      const broken = sinon.stub(loadDiagnosis(), 'functionToFix').rejects(new Error('broken'));
      expect(await gradeLab1())
        .to.include({points: first.points}).and.not.have.property('fixFirst');
      broken.restore();
      expect((await gradeLab1()).fixFirst).to.deep.equal(first.fixFirst);
    });
  });
});
