/**
 * The score at home follows the work on the stepwise solution, and constants gain next to nothing.
 *
 * It prints the curves of docs/figures.md.
 * Read next: ../../mutants/drafts/drafts-stages.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {courseFrom} from '../../../../harness/gradebook/points/course-labs';
import {pointsAtHome} from '../../../../harness/scenario/course/home-score';
import {findGraded} from '../../../../harness/scenario/labs';
import type {NamedLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {DEFAULT_CAP, addPoints} from '../../../../harness/scenario/points';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {USUAL_STEP_LABS} from '../../../../harness/scenario/course/test-step';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {STEPS, filesWrittenIn, splitStep, writeStage} from '../../mutants/drafts/drafts-stages';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';

/** Any other function gets an empty body. So do these, in a second run. */
const CONSTANTS: Readonly<Record<string, string>> = {
  'appendEntriesFor': '{term: 1, leaderId: \'S1\', prevLogIndex: 0, prevLogTerm: 0, ' +
    'entries: [], leaderCommit: 0}',
  'handleAppendEntries': '{term: 1, success: false, prevLogIndex: 0}',
  'requestVoteFor': '{term: 1, candidateId: \'S1\', lastLogIndex: 0, lastLogTerm: 0}',
  'handleRequestVote': '{term: 1, voteGranted: false}',
  'handleInstallSnapshot': '{term: 1, lastIncludedIndex: 0}',
  'KvStore.read': 'null',
  'KvStore.snapshot': 'null',
  'KvClient.get': 'Promise.resolve(null)',
  'KvClient.set': 'Promise.resolve()',
  'KvClient.delete': 'Promise.resolve(false)',
  'KvClient.append': 'Promise.resolve(0)',
  'KvClient.compareAndSet': 'Promise.resolve(false)',
};
const TODO = /return todo\(\d+, '([\w.]+)'.*\);/g;
/** These two are in percent of a lab or part. */
const CONSTANTS_GAIN_MAX = 3;
const CONSTANTS_SCORE_MAX = 20;

const UNITS = [...new Set(STEPS.map(step => splitStep(step).lab))];

interface Percents {
  readonly plain: number;
  readonly withSteps: number;
}

function scoreBothWays({lab}: NamedLab, results: readonly ScenarioResult[]): Percents {
  const score = (stepPoints: readonly number[]): number => {
    const policy = {...DEFAULT_POLICY, safety: {labAtMost: DEFAULT_CAP}, stepPoints};
    return Math.round(100 * pointsAtHome(results, courseFrom(policy, [lab])) / addPoints(results));
  };
  return {plain: score([]), withSteps: score(USUAL_STEP_LABS)};
}

/** Returns the new code of all the unit's files. */
function fillInConstants(
  stage: string, {lab, part}: NamedLab, constants: typeof CONSTANTS,
): string {
  const own = part?.files ?? lab.files.map(({file}) => file);
  let code = '';
  for (const file of [...own, ...part?.goesOnIn ?? []]) {
    const text = fs.readFileSync(path.join(stage, file), 'utf8')
      .replace(TODO, (_todo, name: string) => `return ${constants[name] ?? ''};`);
    fs.writeFileSync(path.join(stage, file), text);
    code += text;
  }
  return code;
}

function printFigure(name: string, scores: readonly Percents[]): void {
  const list = (way: keyof Percents): string => scores.map(score => score[way]).join(', ');
  process.stdout.write(`${name}: ${list('plain')} %; with step points ${list('withSteps')} %\n`);
}

describe('the score of an unfinished lab', () => {
  const host = new InProcessHost({});
  let folder: string;
  before(() => {
    folder = makeScratchFolder('flotilla-step-scores-');
  });
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  function layStage(step: string): string {
    const stage = path.join(fs.mkdtempSync(path.join(folder, 'stage-')), 'mine');
    writeStage(stage, step);
    return stage;
  }

  async function measure(unit: NamedLab, stage: string): Promise<Percents> {
    const results: ScenarioResult[] = [];
    for (const test of registry.scenariosNamed(unit)) {
      await new Promise<void>(inMacrotask);
      results.push(await resultOf(test, {subject: findSubject(stage), host, explain: false}));
    }
    return scoreBothWays(unit, results);
  }

  for (const id of UNITS) {
    it(`never falls from one step of lab ${id} to the next`, async () => {
      const withCode = STEPS.filter(step =>
        splitStep(step).lab === id && filesWrittenIn(step).length > 0);
      // The last of them completes the lab, and its full score is the slowest to measure.
      const steps = withCode.slice(0, -1);
      const curve: Percents[] = [];
      for (const step of steps) curve.push(await measure(findGraded(id), layStage(step)));
      printFigure(`after ${steps.join(', ')}`, curve);
      const scores = curve.map(({withSteps}) => withSteps);
      expect(scores).to.deep.equal(scores.toSorted((a, b) => a - b));
      // Five of lab 3's six functions are written after its step 4.
      if (id === '3') expect(scores[steps.indexOf('3.4')]).to.equal(50);
    });
  }

  const withStepPoints = UNITS.filter(id => USUAL_STEP_LABS.includes(parseInt(id, 10)));
  for (const id of withStepPoints) {
    it(`gains next to nothing from constants in lab ${id}`, async () => {
      const unit = findGraded(id);
      const firstStep = STEPS.findIndex(step => splitStep(step).lab === id);
      // A lab without a function in CONSTANTS has the same code both times.
      const stagesByCode = new Map<string, string>();
      for (const constants of [CONSTANTS, {}]) {
        const stage = layStage(STEPS[firstStep - 1]!);
        stagesByCode.set(fillInConstants(stage, unit, constants), stage);
      }
      const scores: Percents[] = [];
      for (const stage of stagesByCode.values()) scores.push(await measure(unit, stage));
      printFigure(`constants and empty bodies in lab ${id}`, scores);
      for (const {plain, withSteps} of scores) {
        expect(withSteps - plain).to.be.within(0, CONSTANTS_GAIN_MAX);
        expect(withSteps).to.be.at.most(CONSTANTS_SCORE_MAX);
      }
    });
  }
});
