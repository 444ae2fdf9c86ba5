/**
 * One case of a direct test. It notes the state and the calls, so that a failure can show them.
 *
 * Read next: direct-guest.ts, which runs the cases.
 */
import type {TestServerOptions} from '../testing/server-options';
import type {TestServer} from '../testing/test-server';
import {asCode, findDifference} from './expected-values';

/** The state and the calls of a case so far. */
export interface CaseStory {
  readonly state: readonly string[];
  /** The last call is the one under test. */
  readonly calls: readonly string[];
}

export interface Mismatch {
  /** The subject of "is" and "must be": 'votedFor', 'the number of heartbeats'. */
  readonly name: string;
  readonly expected: string;
  readonly actual: string;
}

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
  private readonly calls: string[] = [];
  private readonly namesByValue = new Map<unknown, string>();

  /**
   * @param tell gets the story before each call, because the call may never return.
   * @param beginLongWork raises the box's limit on one loop, for a case with very large data.
   */
  constructor(
    private readonly tell?: (story: CaseStory) => void, readonly beginLongWork?: () => void,
  ) {}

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
    this.tell({state: this.state, calls: this.calls});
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
    const server = this.named('server', testServer(options));
    Object.defineProperties(server, Object.getOwnPropertyDescriptors(standIns));
    const {currentTerm, votedFor, nextIndex, matchIndex, votesGranted} = server.state;
    this.given(`${self} is a ${role} in a cluster of ${servers}`);
    this.given({
      currentTerm, votedFor, log, ...others,
      ...role === 'leader' && {nextIndex, matchIndex},
      ...role === 'candidate' && {votesGranted: [...votesGranted]},
    });
    return server;
  }

  /** Makes calls show this argument by a name, such as 'server', and not by its contents. */
  named<Value extends object>(name: string, value: Value): Value {
    this.namesByValue.set(value, name);
    return value;
  }

  /** Runs something that the test does to the student's code, and notes it as `text`. */
  act<Result>(text: string, action: () => Result): Result {
    this.calls.push(text);
    this.tell?.({state: this.state, calls: this.calls});
    return action();
  }

  /** Calls a method of the student's object, or a function of their file. */
  call<Target extends object, Name extends keyof Target & string>(
    target: Target, name: Name,
    ...values: Target[Name] extends (...values: infer Values) => unknown ? Values : never
  ): Target[Name] extends (...values: never) => infer Result ? Result : never {
    const method = target[name] as (...values: unknown[]) => never;
    const text = this.tell === undefined ? '' : `${name}(${this.show(values)})`;
    return this.act(text, () => {
      if (typeof method !== 'function') this.fail(name, {actual: method, expected: 'a function'});
      return Reflect.apply(method, target, values) as never;
    });
  }

  /** Lets virtual time pass. With 0, it lets promises settle. */
  async wait(ms: number): Promise<void> {
    if (ms > 0) {
      const texts = [...this.calls.splice(-1), `${ms} ms pass`];
      this.act(texts.join(', then '), () => undefined);
    }
    await this.settle(ms);
  }

  /** Gives a design time to finish the last call in a timer. A failure does not show this wait. */
  async settle(ms: number): Promise<void> {
    this.hasWaited = true;
    await new Promise(resolve => setTimeout(resolve, ms));
  }

  /** Returns a run for preparations that a failure does not show. They may wait. */
  withoutStory(): CaseRun {
    this.hasWaited = true;
    return new CaseRun();
  }

  /**
   * @param name is the subject of "is" and "must be": 'votedFor', 'the number of heartbeats'.
   * @param expected may be or contain a choice, such as `oneOf(1, 2)`.
   */
  expect(name: string, actual: unknown, expected: unknown): void {
    const difference = findDifference(name, actual, expected);
    if (difference === undefined) return;
    this.fail(difference.name, {actual: difference.actual, expected: asCode(difference.expected)});
  }

  /** Fails in the test's own words, where values would say too little. */
  failInWords(mismatch: Mismatch): never {
    throw new CaseFailed(mismatch);
  }

  private show(values: readonly unknown[]): string {
    return values.map(value => this.namesByValue.get(value) ?? asCode(value)).join(', ');
  }

  private fail(name: string, found: {readonly actual: unknown; readonly expected: string}): never {
    this.failInWords({name, expected: found.expected, actual: asCode(found.actual)});
  }
}
