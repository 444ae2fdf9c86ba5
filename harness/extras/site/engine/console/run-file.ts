/**
 * Runs one file of a student, as `flotilla run` does: in real time, and a test under mocha.
 *
 * The file takes over the worker's globals, so the page ends the worker afterwards.
 * Read next: file-loader.ts; real-timers.ts; cli/run-process.ts.
 */
import {Buffer, kitModules} from '../../../../host/surroundings';
import {RunningProgram} from '../../../../host/loading/top-level-await';
import {ownCodeReader} from '../../../../feedback/failure/own-code';
import {stackWithQuote} from '../../../../feedback/report/plain-test';
import {describeNestedTests} from '../../../../runner/unit-tests/nested-tests';
import {UnawaitedPromises} from '../../../../runner/unit-tests/unawaited-promises';
import {findSubject} from '../../../../scenario/subject';
import {isTestSource} from '../../../../system/source-names';
import {SKELETON_FOLDER, image} from '../kit-image';
import type {Done, StudentFiles} from '../messages';
import {eventLoop} from '../worker-loop';
import {output} from '../worker-output';
import {textsByFile} from '../worker-surroundings';
import {BusyLimit} from './busy-limit';
import type {OwnTestResult} from './console-messages';
import {FileConsole, showValues} from './file-console';
import {FileLoader} from './file-loader';
import {RealTimers} from './real-timers';

const SIGN_OF_LIFE_MS = 1000;
/** Chai writes a large value as '{ a: 1, …(2) }', '{ Object (a, b) }' or '[ Array(9) ]'. */
const SHORTENED_VALUE = /…|Object \(|Array\(/;
const NEVER_FINISHES = 'This test never finishes: it waits for a promise that never settles, or ' +
  'it does not call done().';

export function runFile(name: string): Promise<Done> {
  return new Promise(resolve => new FileRun(resolve).start(SKELETON_FOLDER + name));
}

/** Lets the kit find a student's own scenarios. It never forgets them, so use a new worker. */
export function addOwnScenarios(files: StudentFiles): void {
  const loader = new FileLoader(new BusyLimit(), {console: new FileConsole().methods});
  for (const [name, text] of Object.entries(files)) {
    const file = SKELETON_FOLDER + name;
    textsByFile.set(file, text);
    image.loadersByName[file] = () => loader.load(file);
  }
}

class FileRun {
  private readonly console = new FileConsole();
  private readonly limit = new BusyLimit(error => this.fail(error));
  private readonly timers = new RealTimers(this);
  private runner: Mocha.Runner | undefined;
  private program: RunningProgram | undefined;
  private hasEnded = false;

  constructor(private readonly onEnd: (done: Done) => void) {}

  start(file: string): void {
    setInterval(() => output.send({kind: 'progress', text: 'Running'}), SIGN_OF_LIFE_MS);
    Object.assign(globalThis, this.timers.globals, {Buffer, global: globalThis});
    const names = {console: this.console.methods, process: this.createProcess(file)};
    const loader = new FileLoader(this.limit, names);
    this.timers.runTurn(() => {
      if (isTestSource(file)) this.runTests(() => loader.load(file));
      else this.runProgram(file, loader);
    });
  }

  onError(error: unknown): void {
    const current = this.runner?.currentRunnable;
    if (current?.callback !== undefined && current.state === undefined) current.callback(error);
    else this.fail(error);
  }

  onIdle(): void {
    if (this.hasEnded) return;
    if (this.runner !== undefined) return this.onError(new Error(NEVER_FINISHES));
    const unsettled = this.program?.findUnsettledAwait();
    if (unsettled === undefined) this.end(true);
    else this.fail(unsettled);
  }

  private createProcess(file: string): object {
    const stream = {write: this.console.write};
    return {
      argv: ['node', file], env: {}, stdout: stream, stderr: stream,
      exit: (code = 0) => this.end(code === 0),
      nextTick: (callback: (...values: unknown[]) => void, ...values: unknown[]) =>
        queueMicrotask(() => callback(...values)),
    };
  }

  private runProgram(file: string, loader: FileLoader): void {
    eventLoop.watchRejections(reason => this.onError(reason));
    this.program = new RunningProgram(file);
    this.program.run(loader.loadProgram(file)).catch((error: unknown) => this.onError(error));
  }

  private watchUnawaitedPromises(): UnawaitedPromises {
    const promises = new UnawaitedPromises(this.timers);
    eventLoop.watchRejections((reason, promise) => promises.noteRejected(reason, promise));
    eventLoop.watchHandled(promise => promises.noteHandled(promise));
    // A rejection while the file loads must not count against its first test.
    mocha.suite.beforeAll(done => this.timers.later(done));
    mocha.suite.beforeEach(function watchTest(this: Mocha.Context) {
      promises.watch(this.currentTest!);
    });
    mocha.suite.afterEach(function keepUncaught(this: Mocha.Context) {
      promises.keepUncaught(this.runnable());
    });
    return promises;
  }

  private runTests(loadTests: () => void): void {
    // The script defines the global `mocha`.
    kitModules.load('mocha');
    mocha.setup({ui: 'bdd', timeout: 0, fullTrace: true, reporter: 'base'});
    const promises = this.watchUnawaitedPromises();
    const warn = (text: string): void => output.send({kind: 'thrown', text});
    noteNestedTests(warn);
    loadTests();
    // The file's own root hooks come first, because they may stop what a test has started.
    mocha.suite.afterAll('unawaitedPromises', function endRun(this: Mocha.Context, done) {
      promises.endRun(this.runnable(), done, warn);
    });
    this.runner = mocha.run(failures => this.timers.later(() => {
      // Mocha runs no hooks if the file has no test.
      const rejection = promises.takeError();
      if (rejection === undefined) this.end(failures === 0);
      else this.end(false, describeTestError(rejection));
    }));
    this.runner.on('pass', test => sendResult(test, 'passed'));
    this.runner.on('pending', test => sendResult(test, 'skipped'));
    this.runner.on('fail', (test, error: Error) => {
      sendResult(test, 'failed');
      output.send({kind: 'thrown', text: describeTestError(error)});
    });
  }

  private fail(error: unknown): void {
    this.end(false, showValues(error));
  }

  private end(hasPassed: boolean, errorText?: string): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.console.printWithheld();
    if (errorText !== undefined) output.send({kind: 'thrown', text: errorText});
    const done: Done = {kind: 'done', hasPassed};
    // A loop that catches its error goes on, so the page cannot wait for the promise.
    output.send(done);
    this.onEnd(done);
  }
}

function noteNestedTests(warn: (text: string) => void): void {
  let countBefore = 0;
  mocha.suite.beforeEach(() => { countBefore = mocha.suite.tests.length; });
  mocha.suite.afterEach(function noteNested(this: Mocha.Context) {
    const note = describeNestedTests(this.currentTest!, mocha.suite, countBefore);
    if (note !== undefined) warn(note);
  });
}

function sendResult(test: Mocha.Test, state: OwnTestResult['state']): void {
  output.send({kind: 'own test', test: {title: test.fullTitle(), state}});
}

/** Chai shortens objects in its message. Mocha has made whole texts of them by now. */
function describeTestError(error: Error & {actual?: unknown; expected?: unknown}): string {
  const {message, name, stack, actual, expected} = error;
  const frames = showValues(stack ?? '').match(/^ +at .*skeleton\/.*/gm) ?? [];
  const lines = [`${name}: ${message}`, ...frames];
  if (typeof actual === 'string' && SHORTENED_VALUE.test(message)) {
    lines.push(`Expected: ${String(expected)}`, `Actual: ${actual}`);
  }
  const read = ownCodeReader(findSubject('skeleton'));
  return stackWithQuote(lines.join('\n'), output.look({}), read);
}
