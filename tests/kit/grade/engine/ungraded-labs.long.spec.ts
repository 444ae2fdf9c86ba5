/** An ungraded lab runs without the student's own tests, and no result shows a difference. */
import {expect} from 'chai';
import sinon from 'sinon';
import {onOneBrokenImplementation} from '../../../../harness/grade/control-tests';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {editedText} from '../../mutants/edited-text';
import {suiteGrader} from './suite-grader';

const standIns = require('../../../../harness/grade/engine/stand-ins') as
  typeof import('../../../../harness/grade/engine/stand-ins');
const runs = require('../../../../harness/scenario/run') as
  typeof import('../../../../harness/scenario/run');

type Edits = Readonly<Record<string, readonly [find: string, replacement: string]>>;

const POLICY = {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}};
const TESTS = ['append', 'own-tests', 'asynchronous', 'terms-1', 'majority-1', 'up-to-date-9'];
/** This test refuses every log, but it must not get her log replaced. */
const WRONG_TEST = 'it(\'is wrong\', () => { throw new Error(\'no\'); });\n';
const IGNORES_LENGTH: Edits = {'election.ts': [' && lastLogIndex >= state.log.lastIndex', '']};
const LOSES_ENTRIES: Edits = {'log.ts': ['this.entries.push(frozenCopy(entry));', '']};

describe('an earlier lab that is not graded', () => {
  const grader = suiteGrader();
  afterEach(() => sinon.restore());

  function solutionWith(edits: Edits): string {
    const folder = grader.newFolder();
    const files = standIns.withUsedLabs([findLab('5')]).flatMap(lab => lab.files);
    writeFilesInto(folder, files.map(({file}) => {
      const text = file.startsWith('tests/') ? WRONG_TEST : readKitFile(`reference/${file}`);
      return [file, edits[file] === undefined ? text : editedText(text, [edits[file]], file)];
    }));
    return folder;
  }

  async function gradeLab(
    folder: string, lab: string, options: Partial<Parameters<typeof grader.grade>[1]> = {},
  ): Promise<{readonly grade: LabGrade; readonly ran: readonly string[]}> {
    const spy = sinon.spy(runs, 'runSeed');
    const {labs} = await grader.grade(folder, {
      labs: [findLab(lab)], policy: POLICY, only: TESTS, hasOneSeed: true,
      // Her test refuses the correct logs already, and each broken log would cost a process.
      wrapServedTests: onOneBrokenImplementation, ...options,
    });
    spy.restore();
    return {grade: labs[0]!, ran: spy.args.map(([{name}]) => name)};
  }

  const STUDENTS = [
    {fails: 'only lab 5', edits: IGNORES_LENGTH, broken: []},
    {fails: 'labs 1 and 5', edits: {...LOSES_ENTRIES, ...IGNORES_LENGTH}, broken: ['1']},
  ];
  for (const {fails, edits, broken} of STUDENTS) {
    it(`leaves out her own tests and changes no result, if her code fails ${fails}`, async () => {
      const folder = solutionWith(edits);
      const keepsAll = sinon.stub(standIns, 'tasksForLaterLabs').returnsArg(0);
      const whole = await gradeLab(folder, '5');
      keepsAll.restore();
      expect(whole.ran).to.include('own-tests');
      expect(whole.grade.scenarios.map(({verdict}) => verdict)).to.include('failed');
      expect(whole.grade.brokenEarlier?.map(({name}) => name) ?? []).to.deep.equal(broken);

      const verdicts = {folder: grader.newFolder(), rooms: 'a kit'};
      const caches = {no: {}, empty: {verdicts}, full: {verdicts}};
      for (const [cache, options] of Object.entries(caches)) {
        const {grade, ran} = await gradeLab(folder, '5', options);
        expect(ran, `${cache} cache`).to.not.include('own-tests');
        expect(grade, `${cache} cache`).to.deep.equal(whole.grade);
      }

      const later = await gradeLab(folder, '1', {verdicts});
      expect(later.ran).to.include('own-tests');
      expect(later.grade).to.deep.equal((await gradeLab(folder, '1')).grade);
    });
  }

  it('runs her own tests if it has no others, so that "Fix first" stays', async () => {
    const only = TESTS.filter(name => name !== 'append');
    const {grade} = await gradeLab(solutionWith(IGNORES_LENGTH), '5', {only});
    expect(grade.fixFirst?.place).to.include('election.ts');
  });
});
