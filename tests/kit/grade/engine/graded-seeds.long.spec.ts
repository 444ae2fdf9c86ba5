/**
 * A grade runs few of the seeds of a hidden test, and these few are enough: they catch what all of
 * them catch, and what is correct reaches its goals in them. A public test runs all of its seeds.
 *
 * Hidden seeds are left out: which they are depends on a course's secret.
 * The usual run tries one mutant for each hidden scenario, and the reference as correct solution.
 * Read next: ../../mutants/mutants.long.spec.ts and
 * ../../alternatives/alternatives.long.spec.ts, on all seeds.
 */
import {expect} from 'chai';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import type {Task} from '../../../../harness/grade/engine/tasks';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {isRandom} from '../../../../harness/scenario/definition';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';
import {IS_FULL_SIZE, oneOfEachKind} from '../../full-size';
import {allMutants, compileAll, layOver} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';
import {alternativesOf} from '../../alternatives/all-alternatives';

const ONLY_KNOWN: Policy = {
  ...DEFAULT_POLICY, hiddenSeeds: {...DEFAULT_POLICY.hiddenSeeds, count: 0},
};

describe('the seeds that a grade runs', function seeds() {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const mutants = allMutants();
  after(() => host.close());

  for (const lab of allLabs()) {
    const tasks = tasksOf(lab, ONLY_KNOWN);
    const random = tasks.filter(({definition, isHidden}) => isHidden && isRandom(definition));

    it(`leave out no story, no case and no public seed of lab ${lab.number}`, () => {
      for (const {definition, seeds} of tasks) {
        if (!random.some(task => task.definition === definition)) {
          expect(seeds, definition.name).to.deep.equal(definition.seeds);
        }
      }
    });

    it(`catch mutants of lab ${lab.number} where all seeds do`, async () => {
      const named = mutants.filter(one => one.lab === lab.number).flatMap(mutant => random
        .filter(task => mutant.caughtBy.includes(task.definition.name))
        .map(task => ({mutant, task})));
      const tried = oneOfEachKind(named, ({task}) => task.definition.name);
      compileAll(tried.map(({mutant}) => mutant));
      const through: string[] = [];
      for (const {mutant, task} of tried) {
        if (await isCaught(mutant, task)) continue;
        through.push(`${task.definition.name} lets ${mutant.id} through`);
      }
      expect(through).to.deep.equal([]);
    });

    it(`let correct solutions of lab ${lab.number} reach their goals`, async () => {
      const missed: string[] = [];
      const others = IS_FULL_SIZE ? alternativesOf(lab) : [];
      for (const subject of [findSubject('reference'), ...others]) {
        for (const task of random) {
          const goals = await goalsMissed(subject, task);
          if (goals.length > 0) missed.push(`${subject.name}, ${task.definition.name}: ${goals}`);
        }
      }
      expect(missed).to.deep.equal([]);
    });
  }

  it('are those of tests that grade: each mutant names nothing else', () => {
    for (const lab of new Set(mutants.map(one => one.lab))) {
      const graded = tasksOf(findLab(String(lab)), ONLY_KNOWN).map(({definition: {name}}) => name);
      for (const {id, caughtBy} of mutants.filter(one => one.lab === lab)) {
        expect(graded, id).to.include.members([...caughtBy]);
      }
    }
  });

  async function isCaught(mutant: Mutant, {definition, seeds}: Task): Promise<boolean> {
    const result = await resultOf(definition, {
      subject: layOver(mutant), host, seeds, explain: false,
    });
    return result.verdict === 'failed';
  }

  async function goalsMissed(
    subject: Subject, {definition, seeds}: Task,
  ): Promise<readonly string[]> {
    const missed = new Set(definition.options.mustReach);
    for (const seed of seeds) {
      if (missed.size === 0) break;
      const {outcome, goals} = await runSeed(definition, {subject, host, seed});
      expect(outcome.verdict, `${subject.name} on seed ${seed}`).to.equal('passed');
      for (const goal of goals) missed.delete(goal);
    }
    return [...missed];
  }
});
