/**
 * Lets an idle core run a lab's tests from the last one backwards, in another process.
 *
 * Promises: the report is the same with and without it. Only passed results are taken, and nobody
 * waits for them: this process runs each test that has no result when its turn comes.
 * Read next: second-core-process.ts, the other side.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import path from 'node:path';
import {isDebugged} from '../host/register.js';
import type {ScenarioDefinition} from '../scenario/definition';
import type {ScenarioResult} from '../scenario/outcome';
import {registry} from '../scenario/registry';
import type {ResultOptions} from '../scenario/results';
import {idleCoresMeter} from './idle-cores';

/** A run that is over before the first look would gain nothing. */
const LOOK_EVERY_MS = 150;
/** V8 optimizes on another core for some seconds, and a short run needs that core more. */
const IDLE_CORES_MIN = {shortRun: 1.5, longRun: 0.3};
/** Only lab 7, or several labs together, have more tests than this. */
const SHORT_RUN_TESTS_MAX = 150;

export interface SecondCoreOrder extends Pick<ResultOptions, 'subject' | 'seeds' | 'keepsPrints'> {
  /** The tests, in the order in which to run them. */
  readonly tests: readonly Pick<ScenarioDefinition, 'lab' | 'name'>[];
}

export class SecondCore {
  private readonly passedByTest = new Map<ScenarioDefinition, ScenarioResult>();
  private readonly waiting: Set<ScenarioDefinition>;
  private looking: NodeJS.Timeout | undefined;
  private child: ChildProcess | undefined;

  constructor(definitions: readonly ScenarioDefinition[], private readonly options: ResultOptions) {
    // The other process knows only the labs' tests, and a student's own may have the same name.
    this.waiting = new Set(definitions.filter(test => !registry.isOwn(test)).reverse());
  }

  startWhenIdle(idleCores = idleCoresMeter()): void {
    // Breakpoints and coverage need every test in this process, and a program has its own.
    const isObserved = isDebugged() || 'NYC_CONFIG' in process.env;
    if (isObserved || this.options.subject.program !== undefined) return;
    const length = this.waiting.size > SHORT_RUN_TESTS_MAX ? 'longRun' : 'shortRun';
    this.looking = setInterval(() => {
      if (idleCores() >= IDLE_CORES_MIN[length]) void this.start();
    }, LOOK_EVERY_MS).unref();
  }

  /** Resolves when the other process has ended, however it did. */
  start(): Promise<void> {
    clearInterval(this.looking);
    const tests = [...this.waiting];
    const {subject, seeds, keepsPrints = false} = this.options;
    const child = fork(path.join(__dirname, 'second-core-process.js'), [], {
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'], serialization: 'advanced',
    });
    this.child = child;
    child.on('message', (result: ScenarioResult) => this.passedByTest.set(tests.shift()!, result));
    const names = tests.map(({lab, name}) => ({lab, name}));
    const order: SecondCoreOrder = {subject, seeds, keepsPrints, tests: names};
    return new Promise(resolve => {
      child.on('error', () => resolve()).on('close', () => resolve());
      if (child.connected) child.send(order);
    });
  }

  /** Returns the result of a test that has passed there. Otherwise the caller must run it. */
  take(definition: ScenarioDefinition): ScenarioResult | undefined {
    this.waiting.delete(definition);
    return this.passedByTest.get(definition);
  }

  stop(): void {
    clearInterval(this.looking);
    this.child?.kill('SIGKILL');
  }
}
