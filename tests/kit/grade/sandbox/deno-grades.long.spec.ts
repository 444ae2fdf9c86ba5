/** Verdicts, points and mistakes under Deno equal those of the best tier without it. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../../harness/host/register.js';
import {findIn} from '../../../../harness/grade/engine/grade-submission';
import {findDeno} from '../../../../harness/grade/sandbox/deno';
import {KeptSandbox} from '../../../../harness/grade/sandbox/kept-sandbox';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import {Stage} from '../../../../harness/grade/sandbox/stage';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {gradeAlone} from '../../../../harness/gradebook/points/grade-alone';
import {findMistakes} from '../../../../harness/gradebook/points/own-mistakes';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../full-size';
import {editedText} from '../../mutants/edited-text';
import {allMutants} from '../../mutants/lay-over';

const standIns = require('../../../../harness/grade/engine/stand-ins') as
  typeof import('../../../../harness/grade/engine/stand-ins');

/** The reference, with at most one file changed. */
interface Case {
  readonly lab: number;
  readonly only?: readonly string[];
  /** The code uses up any limit on a step's CPU time, so it gets a short one. */
  readonly stepCpuMs?: number;
  readonly change?: {readonly file: string; readonly edit: (text: string) => string};
}

const SPIN = '/(a+)+$/.test("a".repeat(60) + "b");';
/** A slow test uses up its limit on each of 15 logs. */
const SLOW_TEST_CPU_MS = 500;
const SLOW_STEP_CPU_MS = 1_000;

function inFollower(code: string): Case {
  const line = 'state.commitIndex = Math.max(';
  const edit = (text: string): string => editedText(text, [[line, `${code}\n${line}`]], code);
  return {lab: 4, only: ['learn-2'], change: {file: 'commit.ts', edit}};
}

function appended(file: string, code: string): Pick<Case, 'change'> {
  return {change: {file, edit: text => `${text}\n${code}\n`}};
}

const FAULTY = Object.entries<Case>({
  'reads a name that only Deno has': inFollower('if (closed) return;'),
  'loops': inFollower('for (;;);'),
  'is slow in a step': {...inFollower(SPIN), stepCpuMs: SLOW_STEP_CPU_MS},
  'leaves a rejection': inFollower('void Promise.reject(new Error("lost"));'),
  'fills the heap': inFollower('const all = []; for (;;) all.push(new Array(1e6).fill(0.5));'),
  'is slow while it loads': {lab: 4, only: ['learn-2'], ...appended('commit.ts', SPIN)},
  'has a slow test': {
    lab: 1,
    only: ['own-tests'],
    ...appended('tests/log.test.ts', `it('spins', () => { ${SPIN} });`),
  },
  'has a test that is slow after a timer': {
    lab: 1,
    only: ['own-tests'],
    ...appended('tests/log.test.ts',
      `it('spins', async () => { await new Promise(done => setTimeout(done, 5)); ${SPIN} });`),
  },
});

function summarize({labs}: Grade): unknown {
  return labs.map(lab => ({
    points: lab.points,
    mistakes: findMistakes(lab).map(({id}) => id),
    tests: lab.scenarios.map(({name, verdict, rule, cause}) => ({name, verdict, rule, cause})),
  }));
}

function listVerdicts({labs}: Grade): readonly string[] {
  return [...new Set(labs.flatMap(({scenarios}) => scenarios.map(({verdict}) => verdict)))];
}

describe('a grade under Deno', () => {
  const deno = new KeptSandbox(() => findSandbox({slot: 100, atMost: 3, usesDeno: true}));
  const node = new KeptSandbox(() => findSandbox({slot: 101, usesDeno: false}));
  let workFolder = '';

  before(function () {
    workFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-deno-grades-'));
    if (findDeno() === undefined) this.skip();
    sinon.stub(Stage.prototype, 'typeErrors').resolves([]);
    // The earlier labs are correct in every case, and no result of theirs is compared.
    sinon.stub(standIns, 'tasksForLaterLabs').callsFake(tasks => tasks.slice(0, 1));
  });
  after(async () => {
    sinon.restore();
    await Promise.all([deno.close(), node.close()]);
    removeFolder(workFolder);
  });

  async function gradeIn(kept: KeptSandbox, {lab, change, ...choice}: Case): Promise<Grade> {
    const submission = {name: 'kim', path: fs.mkdtempSync(path.join(workFolder, 'kim-'))};
    copyFolder(path.join(root, 'reference'), submission.path);
    const ownRaft = path.join(submission.path, 'own-raft');
    // The reference has lab 12 in other languages too, which Deno cannot run.
    for (const name of fs.readdirSync(ownRaft)) {
      if (!name.endsWith('.ts')) fs.rmSync(path.join(ownRaft, name));
    }
    if (change !== undefined) {
      const file = path.join(submission.path, change.file);
      fs.writeFileSync(file, change.edit(fs.readFileSync(file, 'utf8')));
    }
    const options = {
      ...choice, workFolder, labs: [findLab(String(lab))], policy: DEFAULT_POLICY,
      sandbox: {require: false}, hasOneSeed: true,
    };
    const found = await kept.use(sandbox => findIn(sandbox, submission, options));
    expect(found.sandbox.wall !== undefined).to.equal(kept === deno);
    return gradeAlone(found, submission, options);
  }

  async function expectSameGrade(submission: Case): Promise<Grade> {
    const expected = await gradeIn(node, submission);
    expect(summarize(await gradeIn(deno, submission))).to.deep.equal(summarize(expected));
    return expected;
  }

  for (const [what, submission] of casesToTest({usual: FAULTY.slice(0, 3), full: FAULTY})) {
    it(`is the same for code that ${what}`, async () => {
      const {newHost} = Stage.prototype;
      const stub = sinon.stub(Stage.prototype, 'newHost').callsFake(function (this: Stage, asked) {
        const inputCpuMs = asked?.questions === undefined ? submission.stepCpuMs : SLOW_TEST_CPU_MS;
        return newHost.call(this, {...asked, ...inputCpuMs !== undefined && {inputCpuMs}});
      });
      const grade = await expectSameGrade(submission).finally(() => stub.restore());

      expect(listVerdicts(grade)).to.include('failed');
    });
  }

  const mutants = allMutants().filter(({lab}) => lab === 4);
  for (const {id, lab, file, edits} of casesToTest({usual: mutants.slice(0, 1), full: mutants})) {
    it(`is the same for the mutant ${id}`, async () => {
      const pairs = edits.map(({find, replace}) => [find, replace] as const);
      await expectSameGrade({lab, change: {file, edit: text => editedText(text, pairs, id)}});
    });
  }

  it('tells code that keeps too much memory from the reference', async () => {
    const test = {lab: 6, only: ['read-forgotten']};
    const {id, file, edits} = allMutants().find(one => one.id === 'keeps-answered-reads')!;
    const pairs = edits.map(({find, replace}) => [find, replace] as const);
    const edit = (text: string): string => editedText(text, pairs, id);

    expect(listVerdicts(await gradeIn(deno, test))).to.deep.equal(['passed']);
    expect(listVerdicts(await expectSameGrade({...test, change: {file, edit}})))
      .to.deep.equal(['failed']);
  });

  for (const lab of casesToTest({usual: [2], full: allLabs().map(({number}) => number)})) {
    it(`has only passes for the reference in lab ${lab}`, async () => {
      expect(listVerdicts(await gradeIn(deno, {lab}))).to.deep.equal(['passed']);
    });
  }
});
