/** Direct tests accept every correct design, and need only the steps so far. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {testsOfStep, unitsOf} from '../../../../harness/feedback/progress/units';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {alternativesOf} from '../../alternatives/all-alternatives';
import {allFreedoms, groupsOf, layOver} from '../../freedoms/lay-over';
import {editedText} from '../../mutants/edited-text';
import {layOver as layOverEdits} from '../../mutants/lay-over';
import {hasDirectTests} from '../../mutants/steps/own-steps';
import {stagedSolution} from './staged-solution';

const FIXTURES = path.join(__dirname, '../../mutants/made/fixtures');

const labs = allLabs().filter(({number}) => hasDirectTests(number));

function directTestsOf(unit: Unit) {
  return registry.homeScenariosOf(unit).filter(({options}) => options.isUngraded);
}

/** Some people's Persistence is as lab 7a left it. */
function lacksSnapshots(fixture: string, file: string): boolean {
  if (file !== 'persistence.ts') return false;
  return !fs.readFileSync(path.join(FIXTURES, fixture, file), 'utf8').includes('snapshot');
}

/** Lists the alternatives, freedoms and other people's solutions that differ in a unit's files. */
function otherDesigns({lab, part}: Unit): readonly Subject[] {
  const files = part ? [...part.files, ...part.goesOnIn ?? []] : lab.files.map(({file}) => file);
  const freedoms = allFreedoms().filter(({forbiddenBy, edits}) =>
    forbiddenBy === undefined && files.some(file => file in edits));
  const fixtures = fs.readdirSync(FIXTURES).map(name => {
    const own = fs.readdirSync(path.join(FIXTURES, name)).filter(file =>
      file.endsWith('.ts') && !(part?.letter === 'b' && lacksSnapshots(name, file)));
    const overlay = Object.fromEntries(own.map(file => [file, path.join(FIXTURES, name, file)]));
    return {...findSubject('reference'), name, overlay};
  });
  const groups = groupsOf(freedoms).map(group =>
    ({...layOver(...group), name: group.map(({id}) => id).join('+')}));
  return [...alternativesOf(lab), ...groups, ...fixtures]
    .filter(({overlay = {}}) => files.some(file => file in overlay));
}

describe('direct tests', () => {
  const host = new InProcessHost({});
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-direct-'));
  });
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  async function failures(tests: readonly ScenarioDefinition[], subject: Subject) {
    const found: string[] = [];
    for (const test of tests) {
      await new Promise<void>(inMacrotask);
      const {verdict, shown} = await resultOf(test, {subject, host, explain: false});
      const reason = shown.failure?.parts.claim ?? shown.notWritten?.functionName;
      if (verdict !== 'passed') found.push(`${subject.name}, ${test.name}: ${reason}`);
    }
    return found;
  }

  it('accept a receive that copies all waiting messages, as the graded test does', async () => {
    const find = 'const packet = this.arrived.shift();';
    const replace = 'const [packet] = Object.values(this.arrived); this.arrived.shift();';
    const subject = layOverEdits({
      id: 'copies-its-queue', mistake: 'none', lab: 2, file: 'network.ts', caughtBy: [], says: /./,
      edits: [{find, replace}],
    });
    const test = registry.find(findLab('2'), 'direct-every-message');
    expect(await failures([test], subject)).to.eql([]);
  });

  /** These runs have no clock, so the log itself fails if it has to copy too much. */
  const COPYING_MEMBERS = `
    private copiedCount = 0;
    private addByCopying(entry: LogEntry): void {
      this.copiedCount += this.entries.length;
      if (this.copiedCount > 100_000_000) throw new Error('this would take too long');
      this.entries = [...this.entries, entry];
    }`;
  const LONG_TESTS = {
    1: ['direct-long-request', 'direct-long-replacement', 'direct-long-tail', 'any-number'],
    3: ['direct-request'], 4: ['direct-learns'],
  };
  const withCopyingLog = (name: string, statement: string, field = 'entries'): Subject => {
    const file = path.join(folder, name, 'log.ts');
    fs.mkdirSync(path.dirname(file));
    fs.writeFileSync(file, editedText(readKitFile('reference/log.ts'), [
      ['implements Log {', `implements Log {${COPYING_MEMBERS}`],
      ['this.entries.push(frozenCopy(entry));', 'this.addByCopying(frozenCopy(entry));'],
      ['added) this.entries.push(entry);', `added) ${statement}`],
    ], name).replace('private entries', field).replaceAll('this.entries', `this.${field}`));
    return {...findSubject('reference'), name, overlay: {'log.ts': file}};
  };

  for (const [name, statement] of Object.entries({
    'copies-in-append': 'this.entries.push(entry);',
    'appends-each-entry': 'this.append(entry);',
    'copies-in-a-loop': 'this.addByCopying(entry);',
  })) {
    it(`with very long logs accept a log that copies its array: ${name}`, async () => {
      const tests = Object.entries(LONG_TESTS).flatMap(([lab, names]) =>
        names.map(test => registry.find(findLab(lab), test)));
      expect(await failures(tests, withCopyingLog(name, statement))).to.eql([]);
    });
  }

  it('with a very long request accept a log that copies a #private array', async () => {
    const subject = withCopyingLog('hides-its-array', 'this.append(entry);', '#entries');
    const test = registry.find(findLab('1'), 'direct-long-request');
    expect(await failures([test], subject)).to.eql([]);
  });

  for (const unit of unitsOf(labs, readKitFile)) {
    it(`of lab ${unit.id} accept other designs`, async () => {
      const refused: string[] = [];
      for (const subject of otherDesigns(unit)) {
        refused.push(...await failures(directTestsOf(unit), subject));
      }
      expect(refused).to.eql([]);
    });

    it(`of lab ${unit.id} pass without the functions of later steps`, async () => {
      const titled = directTestsOf(unit).map(test => ({test, title: fullTitleOf(test)}));
      const soFar: string[] = [];
      const early: string[] = [];
      for (const {number} of unit.steps) {
        soFar.push(...(unit.part ?? unit.lab).functionsByStep?.[number] ?? []);
        const tests = testsOfStep(unit, number, titled).map(({test}) => test);
        if (tests.length === 0) continue;
        early.push(...await failures(tests, stagedSolution(unit, soFar, folder)));
      }
      expect(early).to.eql([]);
    });
  }
});
