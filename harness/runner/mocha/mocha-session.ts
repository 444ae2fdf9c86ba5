/**
 * The scenarios of a mocha that a person or an editor has started: their host, and their selection.
 *
 * Promises: nothing starts before the first scenario runs, and `end` stops it all. The next run
 * of `--watch` reads the subject again.
 * Read next: cli/mocha-setup.ts; scenario/mocha-bridge.ts.
 */
import {Watchdog} from '../../host/limits/watchdog';
import {testsOfStep} from '../../feedback/progress/units';
import type {Unit} from '../../feedback/progress/units';
import {explainForMocha, writePrints} from './mocha-failure';
import {output} from '../../feedback/report/output';
import {fullTitleOf} from '../../feedback/report/scenario-list';
import type {ScenarioDefinition} from '../../scenario/definition';
import {labNumbered} from '../../scenario/labs';
import type {ScenarioResult} from '../../scenario/outcome';
import type {MochaExplanation} from '../../scenario/registry';
import {RerunBudget} from '../../scenario/reruns/rerun-budget';
import type {ResultOptions} from '../../scenario/results';
import type {Subject} from '../../scenario/subject';
import {hostFor, noticeSlowTests} from '../subject-host';
import {ProgressStore} from '../progress-store';
import type {TestOptions} from '../test-options';
import {TraceWriter} from '../replay/trace-writer';
import {Turns} from '../turns';

export interface MochaChoice extends Pick<TestOptions, 'id' | 'program' | 'step' | 'trace'> {
  readonly subject: Subject;
  readonly seeds: readonly number[] | undefined;
}

interface Running {
  readonly turns: Turns;
  readonly results: readonly ScenarioResult[];
  readonly traces: TraceWriter;
  readonly watchdog: Watchdog | undefined;
}

export class PlainMochaSession {
  private running: Running | undefined;
  private units: readonly Unit[] | undefined;
  private mayNeedProgram = false;

  constructor(private readonly choice: MochaChoice) {}

  wants(test: ScenarioDefinition): boolean {
    const {id, step, subject} = this.choice;
    if (id !== undefined && test.name !== id) return false;
    if (labNumbered(test.lab)?.isFromScratch === true) this.mayNeedProgram = true;
    if (step === undefined) return true;
    this.units ??= new ProgressStore(subject).units;
    const unit = this.units.find(({lab, part}) =>
      lab.number === test.lab && part?.letter === test.part);
    if (unit === undefined) return false;
    return testsOfStep(unit, Number(step), [{title: fullTitleOf(test)}]).length > 0;
  }

  /** @throws WrongUse if the subject's program cannot be built or started. */
  async start(): Promise<Turns> {
    if (this.running !== undefined) return this.running.turns;
    const {seeds, trace} = this.choice;
    // The list of a subject's files is kept for each such object.
    const subject = {...this.prepareSubject()};
    const watchdog = Watchdog.start();
    noticeSlowTests(watchdog);
    const host = await hostFor(subject, watchdog);
    const traces = new TraceWriter({subject, host, all: true});
    const results: ScenarioResult[] = [];
    const options: ResultOptions = {
      subject, host, seeds, budget: new RerunBudget(), keepsPrints: true,
      onResult: async (definition, result) => {
        results.push(result);
        if (trace === true) await traces.write(definition, result);
      },
    };
    this.running = {turns: new Turns(options), results, traces, watchdog};
    return this.running.turns;
  }

  explain(result: ScenarioResult): MochaExplanation {
    const tracePath = this.running?.traces.pathOf(result) ?? undefined;
    const subject = this.running?.turns.running.subject ?? this.choice.subject;
    const {plain} = output.look({});
    return {lines: explainForMocha(result, {plain, tracePath}, subject), subject};
  }

  async end(): Promise<void> {
    const {running} = this;
    this.running = undefined;
    if (running === undefined) return;
    const {results, turns, watchdog} = running;
    const {host, subject} = turns.running;
    writePrints(results, {plain: output.look({}).plain, testedSubject: subject});
    await host.close();
    await watchdog?.stop();
  }

  private prepareSubject(): Subject {
    const {subject, program} = this.choice;
    if (!this.mayNeedProgram) return subject;
    const {withOwnProgram} =
      require('../../scenario/programs/home-program') as
        typeof import('../../scenario/programs/home-program');
    return withOwnProgram(subject, program);
  }
}
