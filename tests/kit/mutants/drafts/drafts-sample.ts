/**
 * Draws drafts: a student's files after some step, with one to three mistakes in that step's code.
 *
 * Promises: each mistake fails a short test of its step by itself, and a seed fixes all draws.
 * Read next: drafts-run.ts.
 */
import assert from 'node:assert/strict';
import path from 'node:path';
import type {Host} from '../../../../harness/host/box';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import {readUnit} from '../../../../harness/feedback/progress/read-unit';
import {findStepNumber} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import {isTableOrStory, runIfShort} from '../../../../harness/scenario/reruns/bounded-runs';
import {findNamed} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {Chance} from '../../../../harness/world/chance';
import {draftText, isMissingCode, listMistakes} from './drafts-mistakes';
import type {Mistake} from './drafts-mistakes';
import {STEPS, filesWrittenIn, splitStep, writeStage} from './drafts-stages';
import {layOver} from '../made/made-run';

export interface Draft {
  readonly step: string;
  /** The step, the draft's number in it, and the names of its mistakes. */
  readonly name: string;
  readonly mistakes: readonly Mistake[];
}

interface SampleOptions {
  readonly seed: number;
  readonly count: number;
  readonly firstStep?: string | undefined;
  readonly lastStep: string;
  /** The drafts with these names are taken again, if their mistakes still exist. */
  readonly recordedNames: readonly string[];
}

const MISTAKES_MAX = 3;
const MISSING_CODE_SHARE = 0.75;
const SEPARATOR = ' ## ';

function makeDraft(step: string, title: string, mistakes: readonly Mistake[]): Draft {
  const names = mistakes.map(({name}) => name).sort();
  return {step, name: [title, ...names].join(SEPARATOR), mistakes};
}

function overlaps(a: Mistake, b: Mistake): boolean {
  return a.file === b.file && a.from < b.to && b.from < a.to;
}

/** Draws the drafts of one step. */
class StepDrafts {
  private readonly mistakes: readonly Mistake[];
  private readonly used = new Set<Mistake>();
  private readonly hasFailedByMistake = new Map<Mistake, boolean>();

  constructor(
    private readonly step: string, private readonly folder: string, private readonly host: Host,
  ) {
    this.mistakes = listMistakes(step);
    writeStage(folder, step);
  }

  findRecorded(title: string, recordedNames: readonly string[]): Draft | undefined {
    const recorded = recordedNames.find(name => name.startsWith(title + SEPARATOR));
    if (recorded === undefined) return undefined;
    const names = recorded.split(SEPARATOR);
    const found = this.mistakes.filter(({name}) => names.includes(name));
    const draft = makeDraft(this.step, title, found);
    return draft.name === recorded ? draft : undefined;
  }

  /** A step with little code gives a draft fewer mistakes than were drawn. */
  async draw(title: string, seed: number): Promise<Draft> {
    const chance = new Chance(seed, title);
    const count = chance.between(1, MISTAKES_MAX);
    const chosen: Mistake[] = [];
    while (chosen.length < count) {
      const next = await this.drawMistake(chosen, chance);
      if (next === undefined) break;
      chosen.push(next);
      this.used.add(next);
    }
    assert(chosen.length > 0, `No mistake fails a short test of ${this.step}.`);
    return makeDraft(this.step, title, chosen);
  }

  /** Prefers a mistake of the drawn kind, and among those one that no other draft has. */
  private async drawMistake(
    chosen: readonly Mistake[], chance: Chance,
  ): Promise<Mistake | undefined> {
    const wantsMissingCode = chance.happens(MISSING_CODE_SHARE);
    const isOtherKind = (mistake: Mistake) => Number(isMissingCode(mistake) !== wantsMissingCode);
    const isUsed = (mistake: Mistake) => Number(this.used.has(mistake));
    const candidates = chance.shuffle(this.mistakes)
      .filter(mistake => !chosen.some(other => overlaps(mistake, other)))
      .sort((a, b) => isOtherKind(a) - isOtherKind(b) || isUsed(a) - isUsed(b));
    for (const mistake of candidates) {
      const hasFailed = this.hasFailedByMistake.get(mistake) ?? await this.failsShortTest(mistake);
      this.hasFailedByMistake.set(mistake, hasFailed);
      if (hasFailed) return mistake;
    }
    return undefined;
  }

  private async failsShortTest(mistake: Mistake): Promise<boolean> {
    const {lab, number} = splitStep(this.step);
    const unit = readUnit(findNamed(lab));
    const tests = registry.homeScenariosOf(unit)
      .filter(test => findStepNumber(unit, fullTitleOf(test)) === Number(number));
    const changed = layOver(mistake.file, draftText(mistake.file, this.step, [mistake]));
    const subject = {...findSubject(this.folder), overlay: {[mistake.file]: changed}};
    for (const test of tests) {
      const seeds = isTableOrStory(test) ? test.seeds : test.seeds.slice(0, 1);
      for (const seed of seeds) {
        const run = {subject, host: this.host, seed, skipsLongLife: true};
        const outcome = await runIfShort(test, run);
        if (outcome === undefined) break;
        if (outcome.verdict === 'failed') return true;
      }
    }
    return false;
  }
}

/** Lists the step of each draft. The steps with code get equal shares, in their order. */
export function spreadOverSteps(
  count: number, lastStep: string, firstStep = STEPS[0]!,
): readonly string[] {
  for (const step of [firstStep, lastStep]) {
    assert(STEPS.includes(step), `There is no step ${step}. The steps: ${STEPS.join(' ')}`);
  }
  assert(Number.isInteger(count) && count > 0, `${count} is not a number of drafts.`);
  const steps = STEPS.slice(STEPS.indexOf(firstStep), STEPS.indexOf(lastStep) + 1)
    .filter(step => filesWrittenIn(step).length > 0);
  return Array.from({length: count}, (_, position) =>
    steps[Math.floor((position + 0.5) * steps.length / count)]!);
}

export async function sampleDrafts(options: SampleOptions): Promise<readonly Draft[]> {
  const {seed, count, firstStep, lastStep, recordedNames} = options;
  assert(Number.isInteger(seed), `${seed} is not a seed.`);
  const steps = spreadOverSteps(count, lastStep, firstStep);
  const folder = makeTemporaryFolder('flotilla-stages-');
  const watchdog = Watchdog.start();
  const host = new InProcessHost({watchdog});
  const drafts: Draft[] = [];
  try {
    for (const step of new Set(steps)) {
      // A process loads each path only once, so each stage needs its own folder.
      const stepDrafts = new StepDrafts(step, path.join(folder, step), host);
      const share = steps.filter(other => other === step).length;
      for (let number = 1; number <= share; number++) {
        const title = `step ${step}, draft ${number}`;
        const recorded = stepDrafts.findRecorded(title, recordedNames);
        drafts.push(recorded ?? await stepDrafts.draw(title, seed));
      }
    }
  } finally {
    await host.close();
    await watchdog?.stop();
    removeFolder(folder);
  }
  return drafts;
}
