/**
 * Students' own tests where they are not trusted: in grading.
 *
 * The tests run in a process of their own, fresh for every implementation; the implementation is
 * served from another process, by questions and answers that this one carries. Correct and broken
 * implementations come in an order drawn from a seed that the tests do not know.
 * Promises: the tests learn nothing of an implementation but what it does. A run on a broken one
 * tells which tests passed, and no text but the titles that a run on a correct one has too. Tests
 * must do the same where they got the same answers (steadiness.ts), so that a guess is worth
 * nothing. A process that dies gets a second try. Tests that stop on a correct implementation
 * count as stopped on all that have not had their turn.
 * Read next: ../guests/student-tests/served/membrane.ts, how live objects are seen through a pipe.
 */
import type {BoxInput, BoxSpec, Effect, Fault, Host, ModuleSource} from '../host/box';
import type {ProcessHostOptions} from '../host/process/process-host';
import {Chance} from '../world/chance';
import {halvesOf} from '../world/broken-rule';
import {LabFailure} from '../world/lab-failure';
import {CALM} from '../world/network';
import {World} from '../world/world';
import {FaultWatch, NotWrittenFault} from './errors/fault-watch';
import {Steadiness} from './reruns/steadiness';
import type {Recording} from './reruns/steadiness';
import {
  BOX, TESTS_SEED, expectTests, importsOfTests, moduleOf, notWritten, runIn,
} from './student-tests';
import type {Implementation, StudentTestsOptions, StudentTestsRun} from './student-tests';
import {PROGRAMS} from './subject';
import type {Subject} from './subject';

/** A host in another process, whose code may ask in the middle of an input. */
export interface AskingHost extends Host {
  /** Asks that code, which waits for an answer, something in its turn. */
  interject(line: string): Promise<string>;
}

export interface ServedTestsOptions {
  /** A fresh process that holds the submission and nothing else. */
  readonly newTestsHost: (options: ProcessHostOptions) => AskingHost;
  /** A process for the implementations, which are ours. */
  readonly newServingHost: (options: ProcessHostOptions) => AskingHost;
  /** Draws the order. No submission may know it. */
  readonly orderSeed: number;
}

/** Tests whose process dies this often are not run any more. */
const DEATHS_MOST = 3;
const TRIES = 2;
/**
 * Most tests end by themselves, so they are first run without a guard, for so long. Those that do
 * not are run again with one, and so are all after them.
 */
const UNGUARDED_MS = 2_000;

/** Tests may reach a `todo`, or all be skipped, on a single broken implementation. */
type Ending = StudentTestsRun | 'not written';
type Runs = ReadonlyMap<string, Ending>;

/** For one submission. What the tests came to on all implementations is found once, and kept. */
export class ServedTests {
  private readonly found = new Map<string, Promise<Runs>>();

  constructor(private readonly options: ServedTestsOptions) {}

  /** @throws NotWrittenFault if there are no tests yet. */
  async run(subject: Subject, options: StudentTestsOptions): Promise<StudentTestsRun> {
    const tests = expectTests(subject, options);
    const sources = options.among.map(({source}) => source);
    const key = [tests, ...sources].map(({file}) => file).join('\n');
    let runs = this.found.get(key);
    if (runs === undefined) {
      runs = new Series({tests, imports: importsOfTests(subject, options)}, options, this.options)
        .play();
      this.found.set(key, runs);
      // What went wrong with us may go well another time; tests that are not there stay away.
      runs.catch((error: unknown) => {
        if (!(error instanceof NotWrittenFault)) this.found.delete(key);
      });
    }
    const run = (await runs).get(options.implementation.file);
    if (run === 'not written') throw notWritten(options, tests);
    if (run !== undefined) return run;
    throw new Error(`${options.implementation.file} is not among the others`);
  }
}

interface TestFiles {
  readonly tests: ModuleSource;
  readonly imports: BoxSpec['modules'];
}

/** One test file on all implementations. */
class Series {
  private readonly steadiness = new Steadiness();
  private readonly serving: AskingHost;
  private current: Session | undefined;
  private deaths = 0;
  private isGuarded = false;

  constructor(
    private readonly files: TestFiles, private readonly asked: StudentTestsOptions,
    private readonly options: ServedTestsOptions,
  ) {
    this.serving = options.newServingHost({
      questions: line => this.current?.askTests(line) ?? Promise.reject(new Error('too late')),
    });
  }

  async play(): Promise<Runs> {
    const runs = new Map<string, Ending>();
    const order =
      new Chance(this.options.orderSeed, 'order of implementations').shuffle(this.asked.among);
    let hasLookedAhead = false;
    try {
      for (const next of order) {
        if (runs.has(next.source.file)) continue;
        const ending = await this.endingOn(next);
        runs.set(next.source.file, ending);
        if (hasLookedAhead || !isCutShort(ending)) continue;
        hasLookedAhead = true;
        for (const [file, foreseen] of await this.lookAhead(runs)) runs.set(file, foreseen);
      }
    } finally {
      await this.serving.close();
    }
    if (!this.steadiness.isBroken) return withoutTextsOfBroken(runs, this.asked.among);
    return new Map([...runs.keys()].map(file => [file, stoppedBy(unsteady())]));
  }

  /**
   * Tests that are cut short once usually are everywhere, and an endless loop is costly each time.
   * So this tries the correct implementations, in the same order as at home. If the tests stop on
   * one, they are worth nothing, and all runs that are left get that ending. Otherwise these runs
   * are thrown away, because the tests could have known that they were on correct implementations.
   * @throws NotWrittenFault
   */
  private async lookAhead(known: Runs): Promise<Runs> {
    const {among} = this.asked;
    const runs = new Map(known);
    for (const correct of among.filter(({isCorrect}) => isCorrect)) {
      const ending = runs.get(correct.source.file) ?? await this.endingOn(correct);
      runs.set(correct.source.file, ending);
      if (!isCutShort(ending)) continue;
      return new Map(among.map(({source: {file}}) => [file, runs.get(file) ?? ending]));
    }
    return known;
  }

  /** @throws NotWrittenFault if the tests are unwritten on a correct implementation. */
  private async endingOn(implementation: Implementation): Promise<Ending> {
    if (this.deaths >= DEATHS_MOST) return diesAgain();
    try {
      return await this.runOn(implementation);
    } catch (error) {
      if (error instanceof NotWrittenFault && !implementation.isCorrect) return 'not written';
      throw error;
    }
  }

  private async runOn(implementation: Implementation): Promise<StudentTestsRun> {
    let run = await this.tryOn(
      implementation, this.isGuarded ? {} : {isUnguarded: true, deadlineMs: UNGUARDED_MS});
    // Nobody's time was up yet: that was no try.
    const wasHurried = !this.isGuarded && run.stopped?.parts.cause === 'time';
    for (let tries = wasHurried ? 0 : 1; tries < TRIES && hasDied(run); tries++) {
      this.isGuarded = true;
      run = await this.tryOn(implementation);
    }
    if (!hasDied(run)) return run;
    this.deaths++;
    return stoppedBy(withoutAnswer(run));
  }

  private async tryOn(
    {source}: Implementation, means: ProcessHostOptions = {},
  ): Promise<StudentTestsRun> {
    const {newTestsHost} = this.options;
    const session = new Session(this.serving, this.steadiness.record(), this.asked);
    this.current = session;
    await session.open(source);
    const tests = newTestsHost({...means, questions: line => session.answer(line)});
    session.tests = tests;
    try {
      const {contract} = this.asked;
      const world = new World({
        host: tests, seed: TESTS_SEED, conditions: CALM,
        settings: {tests: moduleOf(this.asked), contract},
      });
      world.observe(new FaultWatch(() => world.nowMs));
      const {tests: source, imports} = this.files;
      const run = await runIn(world, source, {options: this.asked, modules: imports});
      return session.ended(run);
    } finally {
      session.close();
      await tests.close();
    }
  }
}

/** One implementation, served to one run of the tests. */
class Session {
  tests: AskingHost | undefined;
  private readonly box: number;
  private questions = 0;
  /** Why the implementation answers no more: the tests' doing, or ours. */
  private reason: {readonly error: unknown} | undefined;

  constructor(
    private readonly serving: AskingHost, private readonly recording: Recording,
    private readonly asked: StudentTestsOptions,
  ) {
    this.box = serving.newBox();
  }

  async open(source: ModuleSource): Promise<void> {
    const {contract} = this.asked;
    const module = `#solution/${this.asked.module}`;
    await this.step({
      box: this.box,
      spec: {
        id: BOX, program: PROGRAMS.serving, modules: {[module]: source},
        provides: ['structuredClone'],
      },
      input: {
        kind: 'boot', nowMs: 0, servers: [BOX], settings: JSON.stringify({module, contract}),
        seed: TESTS_SEED, incarnation: 0, disk: [],
      },
    });
  }

  /** A question of the tests' to the implementation. */
  async answer(line: string): Promise<string> {
    this.recording.said(line);
    try {
      const effects = await this.step({
        box: this.box, input: {
          kind: 'call', nowMs: 0, callId: this.questions++, method: 'answer',
          arguments: JSON.stringify(line),
        },
      });
      const result = effects.find(effect => effect.kind === 'result');
      if (result === undefined) throw new Error('an implementation gave no answer');
      const text = JSON.parse(result.value) as string;
      this.recording.heard(text);
      return `!${text}`;
    } catch (error) {
      this.reason ??= {error};
      throw error;
    }
  }

  /** A question of the implementation's to the tests, which wait for an answer. */
  async askTests(line: string): Promise<string> {
    if (this.tests === undefined) throw new Error('nobody is there to be asked');
    this.recording.heard(line);
    const answer = await this.tests.interject(`?${line}`);
    this.recording.said(answer);
    return answer;
  }

  /** What the run came to. @throws what is our own failure */
  ended(run: StudentTestsRun): StudentTestsRun {
    if (this.reason !== undefined) {
      const {error} = this.reason;
      if (!(error instanceof LabFailure)) throw error;
      return stoppedBy(error);
    }
    if (hasDied(run)) return run;
    this.recording.said(JSON.stringify([
      run.passed, run.failed.map(({title}) => title), run.stopped !== undefined,
    ]));
    return run;
  }

  close(): void {
    this.serving.drop(this.box);
  }

  /** @throws what a fault means */
  private async step(input: BoxInput): Promise<readonly Effect[]> {
    const [effects = []] = await this.serving.step([input]);
    const fault = effects.find((effect): effect is Fault => effect.kind === 'fault');
    if (fault !== undefined) new FaultWatch(() => 0).effect(BOX, fault, input.input);
    return effects;
  }
}

const DEATHS: ReadonlySet<unknown> = new Set(['time', 'memory', 'output', 'process']);

function hasDied({stopped}: StudentTestsRun): boolean {
  return DEATHS.has(stopped?.parts.cause);
}

function isCutShort(ending: Ending): boolean {
  return ending === 'not written' || ending.stopped !== undefined;
}

function stoppedBy(stopped: LabFailure): StudentTestsRun {
  return {passed: [], failed: [], stopped};
}

/** This needs all runs, because a broken implementation may come before every correct one. */
function withoutTextsOfBroken(runs: Runs, among: readonly Implementation[]): Runs {
  const correct = new Set(among.filter(({isCorrect}) => isCorrect).map(({source}) => source.file));
  const titles = new Set([...correct].flatMap(file => titlesOf(runs.get(file)!)));
  return new Map([...runs].map(([file, run]) =>
    [file, correct.has(file) || run === 'not written' ? run : bitsOf(run, titles)]));
}

function titlesOf(run: Ending): readonly string[] {
  return run === 'not written' ? [] : [...run.passed, ...run.failed.map(({title}) => title)];
}

/** A title that is not among the known ones becomes empty, which no test's own title is. */
function bitsOf(
  {passed, failed, stopped}: StudentTestsRun, knownTitles: ReadonlySet<string>,
): StudentTestsRun {
  const told = (title: string): string => knownTitles.has(title) ? title : '';
  return {
    passed: passed.map(told),
    failed: failed.map(({title}) => ({title: told(title), said: '', frames: []})),
    ...stopped === undefined ? {} : {stopped: new LabFailure({
      kind: 'contract', rule: 'tests-finish-on-a-broken-log', claim: 'Your tests did not finish.',
    })},
  };
}

function withoutAnswer({stopped}: StudentTestsRun): LabFailure {
  const reason = halvesOf(stopped?.parts.claim ?? '')[1] || 'it ended';
  return new LabFailure({
    kind: 'contract', rule: 'process-of-tests-answers',
    ...stopped?.parts.cause === undefined ? {} : {cause: stopped.parts.cause},
    claim: `The process that runs your tests did not respond in two attempts — ${reason}`,
  });
}

function diesAgain(): StudentTestsRun {
  return stoppedBy(new LabFailure({
    kind: 'contract', rule: 'process-of-tests-goes-on', cause: 'process',
    claim: 'The process that runs your tests kept exiting — they will not be run again.',
  }));
}

function unsteady(): LabFailure {
  return new LabFailure({
    kind: 'contract', rule: 'tests-are-steady', cause: 'fault',
    claim: 'Your tests do not behave the same each time — two logs gave them the same answers, ' +
      'but they behaved differently.',
    why: {
      source: 'labs/1-log/README.md, step 6',
      text: 'A test sees only the answers of a log. If it passes or fails for any other reason, ' +
        'it shows nothing about the log.',
    },
  });
}
