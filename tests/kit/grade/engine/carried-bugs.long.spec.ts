/** Real gradings of lab 4, with and without a bug that was carried over from lab 1. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {summaryOf} from '../../../../harness/gradebook/reports/formats/summary';
import {studentPage} from '../../../../harness/gradebook/reports/html/html-report';
import {rankClassMistakes} from '../../../../harness/gradebook/reports/mistakes';
import {findLab} from '../../../../harness/scenario/labs';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {editedText} from '../../mutants/edited-text';
import {suiteGrader} from './suite-grader';

type Edit = readonly [file: string, find: string, replacement: string];

const OPTIONS = {
  labs: [findLab('4')],
  policy: {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}},
  only: ['array-out', 'own-term-1', 'figure-8-d', 'one-away'],
  skips: ['confirming'] as const,
};
const COUNTS_ANY_TERM: Edit =
  ['commit.ts', ' && state.log.termAt(index) === state.currentTerm', ''];
const SLICE = 'return this.entries.slice(this.positionOf(index));';
const OLD_BUG: Edit = ['log.ts', SLICE, 'throw new Error(\'the old bug\');'];

describe('the feedback on lab 4', () => {
  const grader = suiteGrader();
  let plain: Grade;
  let carried: Grade;

  function solutionWith(...edits: readonly Edit[]): string {
    const folder = grader.newFolder();
    copyFolder(path.join(root, 'reference'), folder);
    for (const [name, find, replacement] of edits) {
      const file = path.join(folder, name);
      const text = fs.readFileSync(file, 'utf8');
      fs.writeFileSync(file, editedText(text, [[find, replacement]], name));
    }
    return folder;
  }

  before(async () => {
    plain = await grader.grade(solutionWith(COUNTS_ANY_TERM), OPTIONS);
    carried = await grader.grade(solutionWith(COUNTS_ANY_TERM, OLD_BUG), OPTIONS);
  });

  it('names the same mistake, whether or not lab 1 is broken', () => {
    const mistakes = rankClassMistakes([plain, carried], 4);
    expect(mistakes.map(({id, grades}) => [id, grades.length]))
      .to.deep.equal([['4/counts-its-own-term', 2]]);
  });

  it('says that lab 1 is broken although it was not graded, and blames none of its code', () => {
    for (const text of [studentPage(carried, 'kit'), summaryOf(carried, {showsTotal: true})]) {
      expect(text).to.include('Lab 1 is still broken').and.not.match(/the old bug|log\.ts:/);
    }
    expect(studentPage(plain, 'kit')).to.not.include('still broken');
  });

  it('says that log.ts is missing, and not broken, if it was not handed in', async () => {
    const folder = solutionWith(COUNTS_ANY_TERM);
    fs.rmSync(path.join(folder, 'log.ts'));
    expect(studentPage(await grader.grade(folder, OPTIONS), 'kit'))
      .to.include('do not include log.ts').and.not.include('still broken');
  });

  it('calls lab 2 broken if network.ts breaks a rule, although framing.ts is missing', async () => {
    const losesAll: Edit = ['network.ts', '() => this.deliver(packet)', '() => {}'];
    const folder = solutionWith(COUNTS_ANY_TERM, losesAll);
    fs.rmSync(path.join(folder, 'framing.ts'));
    const grade = await grader.grade(folder, {...OPTIONS, only: [...OPTIONS.only, 'in-order']});
    expect(studentPage(grade, 'kit').match(/Lab 2 is still broken|do not include \S+/g))
      .to.deep.equal(['Lab 2 is still broken']);
  });

  it('records the run in which an entry can be lost, although a harmless one fails first', () => {
    const failures = plain.labs[0]!.scenarios.filter(({verdict}) => verdict === 'failed');
    expect(failures.map(({name, recording}) => [name, recording !== undefined]))
      .to.deep.equal([['own-term-1', false], ['figure-8-d', true]]);
    expect(failures.map(({isLucky}) => isLucky)).to.deep.equal([true, undefined]);
  });

  it('keeps no text that a submission produces beside a stand-in', async () => {
    const start = 'export function advanceCommitIndex(server: RaftServer): void {';
    const smuggling: Edit = ['commit.ts', start, `${start}
      const source = String(server.state.log.entriesFrom);
      if (!source.includes('the old bug')) {
        const loot = ['smug', 'gled'].join('') + source;
        console.log(loot);
        const fields = {name: loot, rule: loot, form: loot, cause: loot, stack: loot};
        throw Object.assign(new Error(loot), fields, {parts: fields});
      }`];
    const verdicts = {folder: grader.newFolder(), rooms: 'a kit'};
    const grade =
      await grader.grade(solutionWith(OLD_BUG, smuggling), {...OPTIONS, verdicts, skips: []});
    const cache = fs.readdirSync(verdicts.folder, {recursive: true, encoding: 'utf8'})
      .filter(name => name.endsWith('.jsonl'))
      .map(name => fs.readFileSync(path.join(verdicts.folder, name), 'utf8')).join('');

    expect(grade.labs[0]!.scenarios.find(({name}) => name === 'figure-8-d'))
      .to.include({rule: 'survives-every-input', isRuleOnly: true})
      .and.not.have.any.keys('form', 'text', 'card', 'token', 'picture', 'recording');
    expect(cache).to.include('also with stand-ins').and.not.include('smuggled');
    expect(JSON.stringify(grade)).to.not.include('smuggled');
  });
});
