/** Verdicts stay the same when the code outside their digest is broken. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import type {Verdict} from '../../../../harness/grade/verdicts/store';
import {root} from '../../../../harness/host/register.js';
import {withoutText} from '../../../../harness/grade/model/found';
import {computedOnce} from '../../../../harness/system/computed-once';
import {bySize} from '../../full-size';
import {allMutants, layOver} from '../../mutants/lay-over';

/** Runs one test of each mutant through the engine, and prints the findings. */
const PRINT_FINDINGS = `
  const fs = require('node:fs');
  const {damage, trials} = JSON.parse(fs.readFileSync(0, 'utf8'));
  require('./harness/host/register.js');
  const {toKitPath} = require('./harness/parts/kit-files.ts');
  const counted =
    new Set(require('./harness/grade/verdicts/verdict-files.ts').verdictFiles());
  const fail = () => { throw new Error('broken on purpose'); };
  const load = require.extensions['.ts'];
  let isGrading = false;
  require.extensions['.ts'] = (module, file) => {
    const name = toKitPath(file);
    const isSpared = damage === 'none' || counted.has(name) || !name.startsWith('harness/');
    if (isSpared) return load(module, file);
    if (damage === 'does not load' && isGrading && !name.includes('/protocols/')) fail();
    module.exports = new Proxy({}, {get: () => new Proxy(fail, {get: () => fail})});
  };

  const {safeFeedback} = require('./harness/grade/engine/failure-feedback.ts');
  const {ProcessBudget} = require('./harness/grade/engine/process-budget.ts');
  const {runTasks} = require('./harness/grade/engine/run-tasks.ts');
  const {tasksOf} = require('./harness/grade/engine/tasks.ts');
  const {DEFAULT_POLICY} = require('./harness/grade/model/policy.ts');
  const {ProcessHost} = require('./harness/host/process/process-host.ts');
  const {findLab} = require('./harness/scenario/labs.ts');
  (async () => {
    const findings = [];
    for (const {lab, test, subject} of trials) {
      const tasks = tasksOf(findLab(String(lab)), DEFAULT_POLICY)
        .filter(task => task.definition.name === test);
      const budget = {running: new ProcessBudget(), confirming: new ProcessBudget()};
      const newHost = () => new ProcessHost({});
      isGrading = true;
      findings.push(...await runTasks(tasks, {subject, budget, newHost, mayTell: true}));
    }
    if (damage !== 'none') await safeFeedback.functionToFix({}, findings, {});
    const json = JSON.stringify(findings.map(({task, ...finding}) => finding));
    process.stdout.write(json, () => process.exit());
  })();
`;

function findingsWith(damage: string): readonly Verdict[] {
  const all = allMutants();
  const onePerLab = all.filter(mutant => mutant === all.find(({lab}) => lab === mutant.lab));
  const mutants = bySize({usual: onePerLab.filter(({lab}) => lab === 5), full: onePerLab});
  const trials = mutants
    .map(mutant => ({lab: mutant.lab, test: mutant.caughtBy[0], subject: layOver(mutant)}));
  const output = execFileSync(process.execPath, ['-e', PRINT_FINDINGS], {
    cwd: root, input: JSON.stringify({damage, trials}), encoding: 'utf8', maxBuffer: Infinity,
  });
  return JSON.parse(output) as Verdict[];
}

function withoutFeedback(finding: Verdict): Verdict {
  return {...finding, told: withoutText(finding.told)};
}

describe('the code outside the digest of verdicts', () => {
  const intact = computedOnce(() => findingsWith('none'));

  it('gives failures their texts and pictures', () => {
    for (const {verdict, told} of intact()) {
      expect(verdict).to.equal('failed');
      expect(told.text).to.include(told.token);
    }
    expect(intact().some(({told}) => told.picture?.startsWith('<svg'))).to.equal(true);
    expect(intact().some(({told}) => told.recording && told.card)).to.equal(true);
  });

  for (const damage of ['throws', 'does not load']) {
    it(`changes no verdict if it ${damage}`, () => {
      const findings = findingsWith(damage);
      expect(findings.map(withoutFeedback)).to.deep.equal(intact().map(withoutFeedback));
      for (const {told} of findings) {
        expect(told.text).to.match(/cannot be shown: .*broken on purpose/);
        expect(told.picture).to.equal(undefined);
      }
    });
  }
});
