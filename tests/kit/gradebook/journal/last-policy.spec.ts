/** The policy that results go by when none is named. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import {linesThatStand, writeJournal} from '../../../../harness/gradebook/journal/compact';
import type {RunLine} from '../../../../harness/gradebook/journal/journal';
import {
  lastPolicyIn, policyLine, settleBy,
} from '../../../../harness/gradebook/journal/last-policy';
import {DEFAULT_POLICY, withoutSecret} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {foundLab, foundLine, runBy, writtenJournal} from '../grading/made-grades';

describe('the policy of the last run', () => {
  const own: Policy = {...DEFAULT_POLICY, labs: {1: {points: 40}}};
  const hiddenSeeds = {count: 2, secret: 'known to nobody'};
  /** As a run writes it, and as kits before did, which kept no file. */
  const kept = (policy: Policy, policyFile?: string): RunLine => ({
    ...runBy(policy, ['kim', 'lee']), at: '2026-10-01T10:00:00.000Z',
    ...policyLine({policy, ...policyFile === undefined ? {} : {policyFile}}),
  });
  const journal = (...runs: readonly RunLine[]): string =>
    writtenJournal([...runs, foundLine('kim', [foundLab(1, 5)], {at: '2026-10-01T10:01:00.000Z'})]);

  it('is none in an empty folder, a new one, or after a run by the defaults', () => {
    const file = journal(kept(own), {...kept(DEFAULT_POLICY), at: '2026-10-02T10:00:00.000Z'});
    expect(lastPolicyIn(path.dirname(file))).to.equal(undefined);
    fs.rmSync(file);
    expect(lastPolicyIn(path.dirname(file))).to.equal(undefined);
    expect(lastPolicyIn(file)).to.equal(undefined);
  });

  it('is whole, with a secret that only its own file tells', () => {
    expect(lastPolicyIn(path.dirname(journal(kept(own))))).to.deep.equal({policy: own});
    const policy = {...own, hiddenSeeds};
    const policyFile = `${journal()}.json`;
    const folder = path.dirname(journal(kept(policy, policyFile)));
    fs.writeFileSync(policyFile, JSON.stringify({hiddenSeeds, labs: {1: {points: 30}}}));
    expect(lastPolicyIn(folder)).to.deep.equal({policy, policyFile});
    fs.writeFileSync(policyFile, '{"hiddenSeeds": {"secret": "another one"}}');
    expect(() => lastPolicyIn(folder)).to.throw(/^the last run here .* no longer has it: name the/);
    expect(() => lastPolicyIn(path.dirname(journal(kept(policy)))))
      .to.throw(/^the last run here used .* Results do not keep the secret: name the policy/);
  });

  it('is the one that a merge named since, for the same class', () => {
    const file = journal(kept(own));
    const policy = {...own, labs: {1: {points: 20}}};
    const before = classGradesIn(file);
    settleBy([file], {policy});
    const {run, grades, absent} = classGradesIn(file);
    expect(lastPolicyIn(path.dirname(file))).to.deep.equal({policy});
    expect(merge([file]).run.policy).to.deep.equal(withoutSecret(policy));
    expect([before.grades[0]?.total, grades[0]?.total]).to.deep.equal([20, 10]);
    expect([run.members, absent]).to.deep.equal([before.run.members, before.absent]);
    expect(fs.readdirSync(path.dirname(file))).to.deep.equal(['journal.jsonl']);
  });

  it('is the one that a merge into another folder named, until a run is newer', () => {
    const policy = {...own, labs: {1: {points: 20}}};
    const file = journal(kept(own));
    const outFolder = path.dirname(journal());
    const {runs, handIns} = merge([file], {policy, outFolder});
    writeJournal(path.join(outFolder, 'merged.jsonl'), linesThatStand(runs, handIns));
    const {run, notes} = merge([file], {outFolder});
    expect(run.policy).to.deep.equal(withoutSecret(policy));
    expect(notes).to.deep.equal(['Policy: as in the last merge; --policy names another']);
    expect(merge([file]).run.policy).to.deep.equal(withoutSecret(own));
    const newer = journal({...kept(own), at: '2999-10-01T10:00:00.000Z'});
    expect(merge([newer], {outFolder}).run.policy).to.deep.equal(withoutSecret(own));
  });
});

describe('shards that a merge has given a new policy', () => {
  const shards = (policies: readonly Policy[]): readonly string[] =>
    policies.map((policy, n) => writtenJournal([{
      ...runBy(policy, ['kim']), at: `2020-10-0${n + 1}T10:00:00Z`, shard: {index: n + 1, count: 2},
    }, foundLine('kim', [foundLab(1, 5)], {at: '2020-10-03T10:00:00Z'})]));
  const worth = (points: number): Policy => ({...DEFAULT_POLICY, labs: {1: {points}}});

  for (const [which, count] of [['all shards', 2], ['the first shard', 1]] as const) {
    it(`can be merged again after ${which}, with yet another one`, () => {
      const sources = shards([DEFAULT_POLICY, DEFAULT_POLICY]);
      const file = writtenJournal([]);
      gatherInto(file, sources.slice(0, count));
      settleBy([file], {policy: worth(20)});
      expect(merge([file, ...sources]).grades.map(({total}) => total)).to.deep.equal([10]);
      expect(merge([file, ...sources], {policy: worth(40)}).grades.map(({total}) => total))
        .to.deep.equal([20]);
    });
  }

  it('are still refused if they ran on other seeds', () => {
    const [first, second] = shards([DEFAULT_POLICY, {...DEFAULT_POLICY, seeds: 9}]);
    settleBy([first!], {policy: worth(20)});
    expect(() => merge([first!, second!])).to.throw('were graded by different policies');
  });
});
