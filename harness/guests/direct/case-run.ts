/**
 * One case of a direct test. It notes the state and the calls, so that a failure can show them.
 *
 * Read next: direct-guest.ts, which runs the cases.
 */
import type {GuestContext} from '../../host/guest';
import type {Log} from '../../raft/log-interface';
import type {TestServerOptions} from '../testing/server-options';
import type {TestServer} from '../testing/test-server';
import {CallCounts} from './call-counts';
import type {CallBound} from './call-counts';
import type {
  CaseStep, CaseStory, CauseOfThrow, Mismatch, NotedSettings, Overrun,
} from './case-story';
import {asCode, findDetail, findDifference} from './expected-values';
import type {Difference} from './expected-values';

export {CALLS_MAX} from './call-counts';
export type {Mismatch};

/** Matches 'read(), 50 times', 'data = snapshot()' and 'S1 wins term 3: leadershipBegan()'. */
const CALL_IN_TEXT = /^(?:\w+ = |.*: )?(\w+)\(/;

type Arguments<Method> = Method extends (...values: infer Values) => unknown ? Values : never;
type Returned<Method> = Method extends (...values: never) => infer Result ? Result : never;

interface LogFile {
  readonly RaftLog: new () => Log;
}

/** A stretch of a case has a reason for its expectations, or is its set-up, or both. */
interface Stretch {
  readonly why?: string | undefined;
  readonly situation?: string | undefined;
}

interface CaseBox extends Pick<GuestContext, 'beginLongWork' | 'noteWrongCall' | 'progress'> {
  /** Ends the box, so that the student's code cannot catch the failure and go on. */
  readonly stopAt?: (overrun: Overrun) => void;
}

/** The student's code reaches the surroundings through these methods of a server. */
const COUNTED_METHODS = ['send', 'append', 'startElection', 'resetElectionTimer'];

/** A log that is drawn with more characters has thousands of entries. */
const SHORT_LOG_LENGTH_MAX = 10_000;

/** Ends a case without a verdict. */
export class CaseSkipped extends Error {}

/** Ends a case at its first mismatch. */
export class CaseFailed extends Error {
  override readonly name = 'CaseFailed';

  constructor(readonly mismatch: Mismatch) {
    super(mismatch.name);
  }
}

export class CaseRun {
  /** True if timers of this case may still be running. */
  hasWaited = false;
  private readonly state: string[] = [];
  private readonly steps: CaseStep[] = [];
  private readonly namesByValue = new Map<unknown, string>();
  private stretch: Stretch = {};
  private settings: NotedSettings = {};
  private causeOfThrow: CauseOfThrow | undefined;
  /** The last `read` since the last step. Its text is the name of its result. */
  private lastRead: string | undefined;
  private isInStep = false;
  private readonly counts = new CallCounts();
  /** The time at which the running `wait` began. */
  private waitBeganAtMs: number | undefined;

  /** @param tell gets the story before each call, because the call may never return. */
  constructor(
    private readonly tell?: (story: CaseStory) => void,
    private readonly box: CaseBox = {},
  ) {}

  /** Raises the box's limit on one loop, for a case with very large data. */
  get beginLongWork(): (() => void) | undefined {
    return this.box.beginLongWork;
  }

  /** The reason that `because` has given for this stretch. It stays after a failure. */
  get reason(): string | undefined {
    return this.stretch.why;
  }

  /** The box's virtual time. */
  get nowMs(): number {
    return Date.now();
  }

  /** Loads a student's file: 'terms', 'paxos/paxos'. */
  load<Exports>(file: string): Exports {
    return require(`#solution/${file}`) as Exports;
  }

  /** Makes the next `load` run the student's files again, so that module-level state is lost. */
  forgetFiles(): void {
    (module as NodeJS.Module & {forgetStudentFiles(): void}).forgetStudentFiles();
  }

  /** Describes the state before the calls, as a sentence or as a value. */
  given(state: string | object): void {
    if (this.tell === undefined) return;
    this.state.push(typeof state === 'string' ? state : asCode(state));
    this.tellStory();
  }

  /**
   * Makes a Raft server with the student's log, and describes it as the state.
   *
   * @param standIns replace methods of the server, so that the test sees their calls.
   */
  server(options: TestServerOptions, standIns: Partial<TestServer> = {}): TestServer {
    const {testServer} =
      require('../testing/test-server') as typeof import('../testing/test-server');
    const {self = 'S1', servers = 3, role = 'follower', log = '', ...others} = options;
    const make = (): TestServer => testServer(options);
    const isLong = log.length > SHORT_LOG_LENGTH_MAX;
    const server = this.named('server', isLong ? this.fillLongLog(make) : make());
    const {noteWrongCall = () => undefined} = this.box;
    Object.defineProperties(server, Object.getOwnPropertyDescriptors(standIns));
    Object.defineProperty(server, 'noteWrongCall', {value: noteWrongCall});
    for (const name of COUNTED_METHODS) this.countMethod(server, name);
    const {currentTerm, votedFor, nextIndex, matchIndex, votesGranted} = server.state;
    this.given(`${self} is a ${role} in a cluster of ${servers}`);
    this.given({
      currentTerm, votedFor, log, ...others,
      ...role === 'leader' && {nextIndex, matchIndex},
      ...role === 'candidate' && {votesGranted: [...votesGranted]},
    });
    return server;
  }

  /** Ends the case without a verdict if a very long request would take a correct log minutes. */
  skipIfLogCopiesItself(): void {
    const {RaftLog} = this.load<LogFile>('log');
    if (loadWorkMeter().copiesForEachEntry(RaftLog)) throw new CaseSkipped();
  }

  /** Makes calls show this argument by a name, such as 'server', and not by its contents. */
  named<Value extends object>(name: string, value: Value): Value {
    this.namesByValue.set(value, name);
    return value;
  }

  /**
   * Runs something that the test does to the student's code, and notes it as `text`.
   *
   * @param name is the student's function that `action` calls. The default is a call at the start
   *   of `text`, or after its colon.
   */
  act<Result>(text: string, action: () => Result, name = CALL_IN_TEXT.exec(text)?.[1]): Result {
    return this.takeStep({text, name, after: []}, action);
  }

  /** Calls a method of the student's object, or a function of their file. */
  call<Target extends object, Name extends keyof Target & string>(
    target: Target, name: Name, ...values: Arguments<Target[Name]>
  ): Returned<Target[Name]> {
    const isGiven = this.namesByValue.get(target) === 'server';
    const text = this.showCall(isGiven ? `server.${name}` : name, values);
    const step = {text, name: isGiven ? undefined : name, after: []};
    return this.takeStep(step, () => this.invoke(target, name, values));
  }

  /** Makes a call that only looks at the effect of the last one. A failure names that last one. */
  read<Target extends object, Name extends keyof Target & string>(
    target: Target, name: Name, ...values: Arguments<Target[Name]>
  ): Returned<Target[Name]> {
    if (this.steps.length === 0) return this.call(target, name, ...values);
    const text = this.showCall(name, values);
    this.tellStory({text, name, after: []});
    const result = this.invoke(target, name, values);
    this.lastRead = text;
    this.tellStory();
    return result;
  }

  /** Notes an event that calls none of the student's code: 'from now on S2 answers nothing'. */
  note(text: string): void {
    this.follow(text);
  }

  /** Makes a failure's claim give these settings, until the next step begins. */
  noteSettings(settings: NotedSettings): void {
    this.settings = {...this.settings, ...settings};
    this.tellStory();
  }

  /** Gives a cause to any error that the student's code throws within the next `ms`. */
  explainThrowWithin(ms: number, cause: CauseOfThrow): void {
    if (this.tell === undefined) return;
    const note = (causeOfThrow?: CauseOfThrow): void => {
      this.causeOfThrow = causeOfThrow;
      this.tellStory();
    };
    note(cause);
    setTimeout(note, ms);
  }

  /** Lets virtual time pass. With 0, it lets promises settle. */
  async wait(ms: number): Promise<void> {
    if (ms > 0) {
      this.follow(ms);
      this.waitBeganAtMs = this.nowMs;
    }
    await this.settle(ms);
    this.waitBeganAtMs = undefined;
  }

  /** Gives a design time to finish the last call in a timer. A failure does not show this wait. */
  async settle(ms: number): Promise<void> {
    this.hasWaited = true;
    await new Promise(resolve => setTimeout(resolve, ms));
  }

  /** Returns a run for preparations. A failure shows their last call only if they fail. */
  withoutStory(): CaseRun {
    this.hasWaited = true;
    const {tell, state, steps} = this;
    const situation = 'a second object of yours, which it prepares on the side';
    return new CaseRun(tell && (story => {
      tell({situation, ...story, state, steps: [...steps, ...story.steps.slice(-1)]});
    }), this.box);
  }

  /** Gives a reason to each expectation in `body` that has none. Await it if `body` is async. */
  because<Result>(why: string | undefined, body: () => Result): Result {
    return this.within({...this.stretch, why}, body);
  }

  /**
   * Marks `body` as set-up. A failure in it says that the test never reached its situation. Await
   * it if `body` is async.
   *
   * @param situation can follow "The test needs": 'a request that waits for its answer'.
   */
  setUp<Result>(situation: string, body: () => Result): Result {
    return this.within({situation}, body);
  }

  /**
   * Notes that the student's code has called a given function with an argument that cannot work.
   * This fails nothing. If the case fails, it shows the first such call.
   *
   * @param problem is a sentence: 'The cluster has no server S9.'
   */
  noteWrongCall(name: string, values: readonly unknown[], problem: string): void {
    if (this.tell !== undefined) this.box.noteWrongCall?.(this.showCall(name, values), problem);
  }

  /**
   * @param name is the subject of "is" and "must be": 'votedFor', 'the number of heartbeats'.
   *   'result' means the result of the last call or read.
   * @param expected may be or contain a choice, such as `oneOf(1, 2)`.
   * @param why is the harm of missing this very expectation.
   */
  expect(name: string, actual: unknown, expected: unknown, why?: string): void {
    const subject = name === 'result' ? this.lastRead ?? name : name;
    const difference = findDifference(subject, actual, expected);
    if (difference === undefined) return;
    const detail = findDetail(difference);
    this.failInWords({...inWords(difference), why, detail: detail && inWords(detail)});
  }

  /** Fails in the test's own words, where values would say too little. */
  failInWords(mismatch: Mismatch): never {
    this.tellStory();
    throw new CaseFailed({...mismatch, why: mismatch.why ?? this.stretch.why});
  }

  /**
   * Counts a call of a function that the test plays, and stops the case if there are too many.
   *
   * @param things can follow "the number of": 'calls of disk.append'.
   */
  count(things: string, bound: CallBound = {}): void {
    const overrun = this.counts.add(things, this.nowMs, bound);
    if (overrun !== undefined) this.stopAt(overrun);
  }

  /** Fails while the student's code is still running, even if that code catches errors. */
  stopAt(overrun: Overrun): never {
    const {name, count, expected, why} = overrun;
    this.cutWaitShort();
    this.tellStory();
    this.box.stopAt?.(overrun);
    throw new CaseFailed({name, actual: String(count), expected, why});
  }

  /** A correct log may copy itself for each entry. A very long one then takes too long to fill. */
  private fillLongLog(make: () => TestServer): TestServer {
    const {WorkMeter} = loadWorkMeter();
    const server = new WorkMeter(this.load<LogFile>('log').RaftLog, this.box.progress).run(make);
    if (server === null) throw new CaseSkipped();
    return server;
  }

  private countMethod(server: TestServer, name: string): void {
    const method = Reflect.get(server, name) as (...values: unknown[]) => unknown;
    const things = name === 'send' ? 'messages' : `calls of server.${name}`;
    const value = (...values: unknown[]): unknown => {
      this.count(things);
      return Reflect.apply(method, server, values);
    };
    Object.defineProperty(server, name, {value, configurable: true, writable: true});
  }

  /** Makes the story show only as much of a wait as has passed. */
  private cutWaitShort(): void {
    const last = this.steps.at(-1);
    if (last === undefined || this.waitBeganAtMs === undefined) return;
    const passedMs = Math.ceil(this.nowMs - this.waitBeganAtMs);
    const after = [...last.after.slice(0, -1), ...passedMs > 0 ? [passedMs] : []];
    this.steps.splice(-1, 1, {...last, after});
    this.waitBeganAtMs = undefined;
  }

  private within<Result>(stretch: Stretch, body: () => Result): Result {
    const outer = this.stretch;
    const enter = (next: Stretch): void => {
      const isNews = next.situation !== this.stretch.situation;
      this.stretch = next;
      if (isNews) this.tellStory();
    };
    enter(stretch);
    // A failure ends the case, and its story must stay as it was then.
    const result = body();
    if (!(result instanceof Promise)) {
      enter(outer);
      return result;
    }
    return result.then((value: unknown) => {
      enter(outer);
      return value;
    }) as Result;
  }

  private takeStep<Result>(step: CaseStep, action: () => Result): Result {
    this.lastRead = undefined;
    this.settings = {};
    this.counts.clear();
    this.steps.push(step);
    this.isInStep = true;
    this.tellStory();
    const result = action();
    this.isInStep = false;
    this.tellStory();
    return result;
  }

  private follow(event: number | string): void {
    const last = this.steps.pop();
    if (last !== undefined) this.steps.push({...last, after: [...last.after, event]});
    else this.state.push(typeof event === 'number' ? `${event} ms pass` : event);
    this.tellStory();
  }

  private invoke<Target extends object>(
    target: Target, name: keyof Target & string, values: readonly unknown[],
  ): never {
    const method = target[name];
    if (typeof method === 'function') return Reflect.apply(method, target, values) as never;
    throw new CaseFailed({name, actual: asCode(method), expected: 'a function'});
  }

  private tellStory(reading?: CaseStep): void {
    const {state, steps, isInStep, settings, causeOfThrow, stretch: {situation}} = this;
    this.tell?.({
      state, steps, reading, isInStep, settings, ...situation !== undefined && {situation},
      ...causeOfThrow !== undefined && {causeOfThrow},
    });
  }

  private showCall(name: string, values: readonly unknown[]): string {
    if (this.tell === undefined) return '';
    const shown = values.map(value => this.namesByValue.get(value) ?? asCode(value));
    return `${name}(${shown.join(', ')})`;
  }
}

function loadWorkMeter(): typeof import('../long-life/work-meter') {
  return require('../long-life/work-meter') as typeof import('../long-life/work-meter');
}

function inWords({name, actual, expected}: Difference): Mismatch {
  return {name, actual: asCode(actual), expected: asCode(expected)};
}
