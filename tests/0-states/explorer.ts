/**
 * Asks a student's explorer about a model, and judges the answer by the model itself.
 *
 * Promises: what is wrong is told with a state or an event that shows it.
 * Read next: harness/guests/states/models.ts, the models.
 */
import type {Explored} from '../../harness/guests/states/explorer';
import {MODELS, WANTED} from '../../harness/guests/states/models';
import type {NamedModel} from '../../harness/guests/states/models';
import type {Scene} from '../../harness/scenario/definition';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {LabFailure} from '../../harness/world/lab-failure';
import type {Comparison, Fact, FailureParts, RuleId} from '../../harness/world/lab-failure';
import {counted} from '../../harness/world/text-layout';
import {canonical} from '../1-log/log-notation';
import {DEADLOCKS_BY_MODEL} from './known-deadlocks';
import {answerOf} from './states-answer';

type By = 'reachableStates' | 'shortestPath' | 'deadlocks' | 'pathToTrap';

const SHOWN = 100;
/** A search may ask this many questions too many, because its answer often shows the reason. */
const SPARE_CALLS = 1_000;

/** What the answer to a question must be like. */
export interface Known {
  readonly model: string;
  /** How many states can be reached. */
  readonly states: number;
  readonly wanted?: string;
  /** The models that the same code has given to reachableStates before. */
  readonly former?: string | readonly string[];
}

/** Runs a check. Its failure names the earlier models only if the check passes without them. */
export async function afterOtherModels(
  scene: Scene, known: Known, check: (explorer: Explorer) => Promise<void>,
): Promise<void> {
  try {
    await check(new Explorer(scene.object, known));
  } catch (error) {
    if (!(error instanceof LabFailure)) throw error;
    await scene.again(({object}) => check(new Explorer(object, {...known, former: []})));
    throw new LabFailure({
      ...error.parts,
      hint: 'The same call is right if it comes first. What does your code keep between calls?',
    });
  }
}

export class Explorer {
  private readonly model: NamedModel;
  /** What was asked last, and how often that called nextState. */
  private by: By = 'reachableStates';
  private calls = 0;

  constructor(private readonly object: ScriptedObject, private readonly known: Known) {
    this.model = MODELS[known.model]!;
  }

  /** Every state once, the nearest first. */
  async expectStates(): Promise<void> {
    const states = await this.list('reachableStates');
    const places = this.placesOf(states, 'reachableStates');
    const isFirst = places.get(canonical(this.model.initialState)) === 0;
    if (!isFirst) {
      this.fail('states-begin-with-the-first',
        'reachableStates does not begin with the initial state — that state is reachable too, ' +
        'and it is the nearest.', [{who: 'it begins with', what: shown(states[0])}]);
    }
    const distances = this.distancesOf(states, places);
    const stray = distances.indexOf(Infinity);
    if (stray !== -1) this.unreachable('reachableStates', states[stray]);
    const late = distances.findIndex((distance, n) => distance < (distances[n - 1] ?? 0));
    if (late !== -1) {
      this.fail('nearest-states-first',
        `reachableStates listed a state at distance ${distances[late]} after one at distance ` +
        `${distances[late - 1]} — the nearest must come first.`, [
        {who: 'first', what: shown(states[late - 1])}, {who: 'then', what: shown(states[late])},
      ], 'Which of the waiting states comes next: the last one found, or the first?');
    }
    this.expectFewCalls();
  }

  /** Every state that is the last one, once. */
  async expectDeadlocks(count: number): Promise<void> {
    const states = await this.list('deadlocks');
    this.placesOf(states, 'deadlocks');
    for (const state of states) {
      const event = this.model.events.find(one =>
        canonical(this.stateAfterDeadlock(state, one)) !== canonical(state));
      if (event === undefined) continue;
      this.fail('deadlocks-are-final',
        `deadlocks() returned a state that '${event}' changes — no event changes a deadlock.`, [
        {who: 'the state', what: shown(state)},
        {who: event, what: shown(this.model.nextState(state, event))},
      ]);
    }
    this.expectKnownDeadlocks(states);
    if (states.length === count) return this.expectFewCalls();
    this.fail('all-deadlocks',
      `deadlocks() found ${counted(states.length, 'state')} in the model "${this.known.model}" — ` +
      `it must find ${count}.`, [], 'An event may be allowed but leave the state unchanged.',
      {actual: states.length, expected: count});
  }

  /** @param length of the shortest way; undefined if there is none. */
  async expectPath(length: number | undefined): Promise<void> {
    const path = await this.path('shortestPath', length);
    if (path === undefined) return;
    const end = this.endOf(path);
    if (!WANTED[this.known.wanted!]!(end)) {
      this.fail('way-leads-to-the-goal',
        `The path that shortestPath found does not lead to "${this.known.wanted}".`, [
        {who: 'the way', what: shown(path)}, {who: 'it ends in', what: shown(end)},
      ]);
    }
    this.expectLength('shortestPath', path, length!);
  }

  /** @param ends the nearest traps; none if there is always a way. */
  async expectTrap(length: number | undefined, ends: readonly unknown[] = []): Promise<void> {
    const path = await this.path('pathToTrap', length);
    if (path === undefined) return;
    const end = this.endOf(path);
    if (path.length <= length! && !ends.some(one => canonical(one) === canonical(end))) {
      this.fail('way-leads-into-a-trap',
        'The path that pathToTrap found does not lead into a trap — from there, ' +
        `"${this.known.wanted}" can still be reached.`, [
        {who: 'the way', what: shown(path)}, {who: 'it ends in', what: shown(end)},
      ]);
    }
    this.expectLength('pathToTrap', path, length!);
  }

  private expectLength(by: string, path: readonly string[], length: number): void {
    if (path.length === length) return this.expectFewCalls();
    this.fail('shortest-way',
      `${by} found a path of length ${path.length} — the shortest has length ${length}.`,
      [{who: 'the way', what: shown(path)}], undefined, {actual: path.length, expected: length});
  }

  private async path(
    by: 'shortestPath' | 'pathToTrap', length: number | undefined,
  ): Promise<readonly string[] | undefined> {
    const answer = await this.ask(by);
    const looked = `${by} found`;
    if (answer === null) {
      if (length === undefined) return void this.expectFewCalls();
      this.fail('way-is-found', `${looked} no path — there is one of length ${length}.`, []);
    }
    const {events} = this.model;
    if (!Array.isArray(answer) || answer.some(event => !events.includes(event as string))) {
      this.fail('way-is-a-list-of-events',
        `${by} did not return a list of events — each item must be one of the model's events.`, [
        {who: 'it returned', what: shown(answer)}, {who: 'the events', what: events.join(', ')},
      ]);
    }
    if (length !== undefined) return answer as readonly string[];
    return this.fail('no-way-where-none-is',
      `${looked} a path — there is none, so it must return undefined.`, [
      {who: 'the way', what: shown(answer)},
      {who: 'it ends in', what: shown(this.endOf(answer as readonly string[]))},
    ]);
  }

  private endOf(path: readonly string[]): unknown {
    return path.reduce((state, event) => this.model.nextState(state, event),
      this.model.initialState);
  }

  private async list(by: 'reachableStates' | 'deadlocks'): Promise<readonly unknown[]> {
    const answer = await this.ask(by);
    if (Array.isArray(answer)) return answer;
    return this.fail('states-are-a-list', `${by} did not return a list — it must return an array ` +
      'of states.',
      [{who: 'it returned', what: shown(answer)}]);
  }

  private async ask(by: By): Promise<unknown> {
    const {model, wanted} = this.known;
    this.by = by;
    const callsMax = this.questions + SPARE_CALLS;
    const asked = [by, model, {callsMax, ...wanted === undefined ? {} : {wanted}}];
    // Comparing each of its states with all others is slow, and must be far from the clock's limit.
    if (model === 'field') await this.object.run([{beginLongWork: true}]);
    const {answer, calls, stop} = await answerOf(this.object, 'explore', asked,
      {call: `${by} on the model ${model}`, code: this.code}) as Explored;
    this.calls = calls;
    if (stop === undefined) return answer;
    throw new LabFailure({
      ...this.partsOf('no-question-twice', this.tooManyCalls(`more than ${callsMax}`), []),
      hint: 'Does it find the same state again and again, and never finish? Or does it visit all ' +
        'states more than once?',
      stack: this.object.framesOf(stop),
    });
  }

  private get questions(): number {
    return this.known.states * this.model.events.length;
  }

  private tooManyCalls(count: string): string {
    const {by, questions, known: {states}, model: {events}} = this;
    return `${by} called nextState ${count} times — with ${counted(states, 'state')} and ` +
      `${counted(events.length, 'event')}, the limit is ${questions}, one call per pair.`;
  }

  /** Comes after all that explains why there were more. */
  private expectFewCalls(): void {
    if (this.calls <= this.questions) return;
    this.fail('no-question-twice', this.tooManyCalls(String(this.calls)), [],
      'Does it visit all states more than once? All four functions can share one helper that ' +
      'records what it finds.');
  }

  /** Where each state stands. */
  private placesOf(states: readonly unknown[], by: string): ReadonlyMap<string, number> {
    const places = new Map<string, number>();
    for (const [n, state] of states.entries()) {
      const former = places.get(canonical(state));
      if (former !== undefined) {
        const isExact = JSON.stringify(state) === JSON.stringify(states[former]);
        this.fail('each-state-once', `${by} returned a state twice — it must list each state ` +
          'once.', [
          {who: 'first', what: shown(states[former])}, {who: 'again', what: shown(state)},
        ], isExact ? undefined : 'The order of its keys does not make an object a different ' +
          'state.');
      }
      places.set(canonical(state), n);
    }
    return places;
  }

  /**
   * Follows the events from the initial state, because the list may be in any order and may hold
   * any value. A listed value that no event leads to has the distance Infinity.
   */
  private distancesOf(
    states: readonly unknown[], places: ReadonlyMap<string, number>,
  ): readonly number[] {
    const distances = states.map((_, n) => (n === 0 ? 0 : Infinity));
    const reached = [0];
    for (const n of reached) {
      for (const event of this.model.events) {
        const next = this.model.nextState(states[n], event);
        const place = places.get(canonical(next));
        if (place === undefined) this.lacks(states[n], event, next);
        if (distances[place] !== Infinity) continue;
        distances[place] = distances[n]! + 1;
        reached.push(place);
      }
    }
    return distances;
  }

  /** A model may leave a foreign value unchanged, so that it looks like a deadlock. */
  private expectKnownDeadlocks(states: readonly unknown[]): void {
    const knownTexts = DEADLOCKS_BY_MODEL[this.known.model]?.map(canonical);
    if (knownTexts === undefined) return;
    for (const state of states) {
      if (!knownTexts.includes(canonical(state))) this.unreachable('deadlocks', state);
    }
  }

  /** A model throws only if it is given a value that is not one of its states. */
  private stateAfterDeadlock(state: unknown, event: string): unknown {
    try {
      return this.model.nextState(state, event);
    } catch {
      return this.unreachable('deadlocks', state);
    }
  }

  private unreachable(by: string, state: unknown): never {
    return this.fail('only-reachable-states',
      `${by} returned a state that cannot be reached — only events lead from state to state.`,
      [{who: 'the state', what: shown(state)}]);
  }

  private lacks(state: unknown, event: string, next: unknown): never {
    return this.fail('all-reachable-states', 'reachableStates missed a reachable state.', [
      {who: 'it has', what: shown(state)}, {who: event, what: `leads to ${shown(next)}`},
    ], 'Does your code mistake it for a state that it has already seen?');
  }

  /** Its models stand beside the skeleton. */
  private get code(): readonly string[] {
    const {model, wanted} = this.known;
    const former = [this.known.former ?? []].flat();
    const names = new Set([this.by, ...former.map(() => 'reachableStates')]);
    const goal = wanted === undefined ? '' : `, WANTED['${wanted}']!`;
    return [
      `import {${[...names].join(', ')}} from '#solution/states/explore';`,
      `import {MODELS${goal === '' ? '' : ', WANTED'}} from '../harness/guests/states/models';`,
      ...former.map(name => `reachableStates(MODELS['${name}']!);`),
      `console.log(${this.by}(MODELS['${model}']!${goal}));`,
    ];
  }

  private fail(
    rule: RuleId, claim: string, facts: readonly Fact[], hint?: string, compared?: Comparison,
  ): never {
    const parts = {...this.partsOf(rule, claim, facts), compared};
    throw new LabFailure(hint === undefined ? parts : {...parts, hint});
  }

  private partsOf(rule: RuleId, claim: string, facts: readonly Fact[]): FailureParts {
    const {model} = this.known;
    const former = [this.known.former ?? []].flat();
    const ofFormer = former.length === 0 ? [] : [{who: 'explored before', what: former.join(', ')}];
    return {
      kind: 'contract', rule, form: this.by, claim,
      facts: [{who: 'the model', what: model}, ...ofFormer, ...facts],
      code: this.code,
      why: {
        source: `skeleton/states/explore.ts, "${this.by}"`,
        text: 'Visiting every state either proves a rule or finds the shortest way to break it, ' +
          'but only if no state is missed.',
      },
    };
  }
}

function shown(value: unknown): string {
  const text = JSON.stringify(value) ?? 'undefined';
  return text.length <= SHOWN ? text : `${text.slice(0, SHOWN - 1)}…`;
}
