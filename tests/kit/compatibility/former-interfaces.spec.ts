/** The interfaces that the manual of 94adf01a named work, in the form that they had. */
import {expect} from 'chai';
import sinon from 'sinon';
import {FailedCluster} from '../../../harness/diagnosis/causes/failed-cluster';
import {decidingSteps} from '../../../harness/former/deciding-steps';
import {originOf} from '../../../harness/former/origins';
import {RAFT_HINTS, bySituation, withRaftAdvice} from '../../../harness/former/raft-hints';
import {RULE_TABLE, SPECIAL_FORMS} from '../../../harness/former/rule-table';
import {taskFunctions} from '../../../harness/former/rule-tasks';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {RULE_TABLE as ROWS_BY_RULE} from '../../../harness/rules/table';
import {withAdvice} from '../../../harness/scenario/advice';
import type {FailedRun} from '../../../harness/scenario/advice';
import {loadDiagnosis} from '../../../harness/scenario/diagnosis';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {RuleId} from '../../../harness/world/lab-failure';
import {allMutants, layOver} from '../mutants/lay-over';

function failedRun(rule: RuleId, log = '1 1'): FailedRun {
  const servers = [{id: 'S1', log}];
  return {parts: {kind: 'safety', rule, claim: 'It broke.'}, lab: 7, atMs: 0, steps: [], servers};
}

describe('the interfaces of 94adf01a', () => {
  it('are found by their old paths', () => {
    const namesByFormerPath = {
      'report/deciding-steps': {decidingSteps},
      'protocols/raft/origins': {originOf},
      'protocols/raft/hints': {RAFT_HINTS, bySituation, withRaftAdvice},
      'scenario/rule-table.ts': {RULE_TABLE, SPECIAL_FORMS},
      'protocols/raft/rule-tasks': {taskFunctions},
    };
    for (const [formerPath, names] of Object.entries(namesByFormerPath)) {
      expect(require(`flotilla/harness/${formerPath}`) as unknown).to.include(names);
    }
  });

  it('scenario/rule-table lists every rule under its harm', () => {
    expect(RULE_TABLE.flatMap(({data}) => data)).to.include('one-vote');
    expect(RULE_TABLE.flatMap(({nothing}) => nothing)).to.include('match-index-rises');
    expect(RULE_TABLE.flatMap(Object.values).flat()).to.have.members([...ROWS_BY_RULE.keys()]);
    expect(SPECIAL_FORMS.find(({rules}) => rules.includes('never-goes-back')))
      .to.deep.include({form: /^commitIndex$/, protects: 'nothing'});
  });

  it('protocols/raft/hints gives the kit\'s hints, and takes a course\'s own', () => {
    const hint = withRaftAdvice(failedRun('one-vote')).hint;
    expect(hint).to.match(/vote/);
    const ownHints = {'our-rule': bySituation({snapshot: 'Cut?', otherwise: 'Whole?'})};
    const tables = [ownHints, ...RAFT_HINTS];
    const runs = [failedRun('our-rule'), failedRun('our-rule', '[4/3] 3'), failedRun('one-vote')];
    expect(runs.map(run => withAdvice(run, tables).hint)).to.deep.equal(['Whole?', 'Cut?', hint]);
  });

  it('scenario/advice keeps a test\'s own hint, unless the advice has evidence', () => {
    const bare = failedRun('our-rule');
    const run = {...bare, parts: {...bare.parts, hint: 'Own?'}};
    const evidence = {who: 'S1', what: 'slept'};
    expect(withAdvice(run, [{'our-rule': 'Other?'}]).hint).to.equal('Own?');
    expect(withAdvice(run, [{'our-rule': {hint: 'Other?', evidence}}]))
      .to.deep.include({hint: 'Other?', facts: [evidence]});
  });

  it('protocols/raft/rule-tasks names the functions of a rule', () => {
    expect(taskFunctions({rule: 'one-vote', functions: ['log.ours']}))
      .to.include.members(['log.ours', 'election.handleRequestVote']);
  });

  it('protocols/raft/origins finds the cause that a report shows', async () => {
    const explain = sinon.spy(loadDiagnosis(), 'explain');
    const mutant = allMutants().find(({id}) => id === 'R16-waits-for-all')!;
    const test = registry.find(findLab(String(mutant.lab)), mutant.caughtBy[0]!);
    const host = new InProcessHost();
    try {
      await resultOf(test, {subject: layOver(mutant), host});
    } finally {
      explain.restore();
      await host.close();
    }
    const [run] = explain.firstCall.args;
    const {views, size, steps, nowMs, settings} = new FailedCluster(run, run.scene!);
    const cluster = {views, size, steps, nowMs, ...settings, resendMs: undefined};
    expect(originOf(run.parts, cluster, run.lab))
      .to.deep.equal(explain.firstCall.returnValue.origin).and.have.property('text');
  });

  it('report/deciding-steps picks the steps that a claim mentions', () => {
    const steps = ['applies "a"', 'applies "b"', 'votes']
      .map((text, atMs) => ({text, atMs, boxes: ['S1'], isChange: true}));
    expect(decidingSteps(steps, {claim: 'S1 applied "b".'})).to.deep.equal([steps[1]]);
  });
});
