/**
 * Watches the calls that a student's own scenario makes, so that a failure has the test's line.
 *
 * Promises: a call that lacks `await`, has wrong arguments or asks the impossible is the test's
 * mistake. The servers are suspected only if they broke a rule, or failed to do what they owe.
 * Read next: own-test-error.ts; protocols/raft/cluster/test-mistakes.ts.
 */
import {LabFailure} from '../../world/lab-failure';
import type {FailureParts} from '../../world/lab-failure';
import type {Scene} from '../definition';
import {DOUBT, findOwnPlace, partsOfOwnMistake} from './own-test-error';
import type {TestCall, TestJudge, TestMistake} from '../protocol';
import type {Subject} from '../subject';

interface WatchedCall extends TestCall {
  /** Only a failure reads this stack. */
  readonly madeAt: Error;
  isAwaited: boolean;
}

export interface OwnTestOptions {
  readonly subject: Subject;
  /** The scene has its verbs in these fields: 'cluster', 'clients'. */
  readonly owners: readonly string[];
  readonly judge: TestJudge | undefined;
}

/** `await` skips the method `then` of a plain promise, but calls that of a subclass. */
class WatchedPromise extends Promise<unknown> {
  call: WatchedCall | undefined;

  override then<Value, Other>(
    onValue?: ((value: unknown) => Value | PromiseLike<Value>) | null,
    onError?: ((error: unknown) => Other | PromiseLike<Other>) | null,
  ): Promise<Value | Other> {
    if (this.call !== undefined) this.call.isAwaited = true;
    return super.then(onValue, onError);
  }
}

export class OwnTestWatch {
  /** These calls have returned a promise, which is not fulfilled yet. */
  private readonly openCalls = new Set<WatchedCall>();
  private readonly callsByError = new Map<unknown, WatchedCall>();

  constructor(private readonly scene: Scene, private readonly options: OwnTestOptions) {}

  async play(body: (scene: Scene) => Promise<void>): Promise<void> {
    const watched = this.options.owners.map(owner =>
      [owner, this.watch(owner, Reflect.get(this.scene, owner) as object)]);
    try {
      await body({...this.scene, ...Object.fromEntries(watched) as object});
    } catch (error) {
      this.refuseMissingAwait();
      throw this.withTestLine(error);
    }
    this.refuseMissingAwait();
  }

  private watch(owner: string, verbs: object): object {
    return new Proxy(verbs, {
      get: (target, verb): unknown => {
        const value: unknown = Reflect.get(target, verb, target);
        const isVerb = typeof verb === 'string' && verb !== 'constructor';
        if (typeof value !== 'function' || !isVerb) return value;
        return (...values: unknown[]) => {
          const call = {owner, verb, values, madeAt: new Error(), isAwaited: false};
          return this.perform(call, () => Reflect.apply(value, target, values));
        };
      },
    });
  }

  private perform(call: WatchedCall, act: () => unknown): unknown {
    const mistake = this.options.judge?.findWrongArgument(call);
    if (mistake !== undefined) throw this.failureOf(call, mistake);
    try {
      const result = act();
      return result instanceof Promise ? this.follow(call, result) : result;
    } catch (error) {
      this.callsByError.set(error, call);
      throw error;
    }
  }

  private follow(call: WatchedCall, result: Promise<unknown>): Promise<unknown> {
    this.openCalls.add(call);
    const watched = new WatchedPromise((resolve, reject) => {
      result.then(value => {
        this.openCalls.delete(call);
        resolve(value);
      }, (error: Error) => {
        this.callsByError.set(error, call);
        reject(error);
      });
    });
    // A rejection that nobody awaits is reported as a missing await, and must not end the process.
    watched.catch(() => undefined);
    watched.call = call;
    return watched;
  }

  private refuseMissingAwait(): void {
    const call = [...this.openCalls].find(({isAwaited}) => !isAwaited);
    if (call === undefined) return;
    throw this.failureOf(call, {
      does: `does not wait for ${call.verb}(…)`,
      advice: `write await before ${call.owner}.${call.verb}`,
    });
  }

  private withTestLine(error: unknown): unknown {
    const call = this.callsByError.get(error);
    if (call === undefined) return error;
    if (!(error instanceof LabFailure)) {
      // The error's own stack may have no room left for the test's frame.
      const lacksPlace = error instanceof Error && findOwnPlace(error) === undefined;
      if (lacksPlace) error.stack = call.madeAt.stack ?? '';
      return error;
    }
    const {judge} = this.options;
    const hasBrokenRule = this.scene.world.broken !== undefined || error.parts.kind === 'safety';
    const mistake = hasBrokenRule ? undefined : judge?.findImpossibleWish(call);
    if (mistake !== undefined) return this.failureOf(call, mistake);
    const place = findOwnPlace(call.madeAt, this.options.subject);
    const parts: FailureParts = {...error.parts, ...place !== undefined && {testPlace: place}};
    const isServersFault = hasBrokenRule || judge?.isOwed(call) === true;
    return new LabFailure(isServersFault ? parts : {...parts, hint: DOUBT, namesItsMistake: true});
  }

  private failureOf(call: WatchedCall, {does, advice}: TestMistake): LabFailure {
    const place = findOwnPlace(call.madeAt, this.options.subject);
    return new LabFailure(partsOfOwnMistake(`Your own test ${does} — ${advice}.`, place));
  }
}
