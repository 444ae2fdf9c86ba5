/**
 * Visits every state of a system: what can happen at all, and the shortest way there.
 *
 * A model is a system made small: where it begins, what can happen, and what follows. Your
 * traffic-light.ts is one. So is a lock that two servers want, or a vote among three.
 * Promises: works for every model with a finite number of states that are plain JSON.
 * Does not: know what a state means.
 * Read next: labs/0-states/README.md, for the models that the tests bring.
 */

/** A state that was found. */
interface Visited<State, Event> {
  readonly state: State;
  /** How it was reached first; undefined for the initial state. */
  readonly by: {readonly former: Visited<State, Event>; readonly event: Event} | undefined;
  /** What each event makes of it. */
  readonly leadsTo: Visited<State, Event>[];
}

export interface Model<State, Event> {
  readonly initialState: State;
  readonly events: readonly Event[];
  /** Equal states and events have equal answers. An event that changes nothing is allowed. */
  nextState(state: State, event: Event): State;
}

/**
 * Every state that can be reached, once, the nearest first: the initial one, then those that are
 * one event away, then two, and so on.
 *
 * Two states are the same if they hold the same JSON. The order of an object's keys does not
 * matter: `{a: 1, b: 2}` is `{b: 2, a: 1}`.
 *
 * One call of a function of this file asks nextState at most once about each state and event,
 * whatever other functions it calls.
 */
export function reachableStates<State, Event>(
  model: Model<State, Event>,
): readonly State[] {
  return visit(model).map(({state}) => state);
}

/**
 * The fewest events that lead from the initial state to one that is wanted; any one, if several are
 * equally short. `[]` if the initial state is wanted, undefined if no state that can be reached is.
 *
 * To look for a broken rule, search for a state that breaks it.
 */
export function shortestPath<State, Event>(
  model: Model<State, Event>, isWanted: (state: State) => boolean,
): readonly Event[] | undefined {
  const found = visit(model).find(({state}) => isWanted(state));
  return found === undefined ? undefined : pathTo(found);
}

/** Every state that can be reached and that no event changes any more, once, in any order. */
export function deadlocks<State, Event>(model: Model<State, Event>): readonly State[] {
  return visit(model).filter(one => one.leadsTo.every(next => next === one))
    .map(({state}) => state);
}

/**
 * The fewest events that lead into a trap: a state from which no wanted state can be reached, not
 * even by doing nothing. `[]` if the initial state is a trap, undefined if there is always a way.
 *
 * A system may be in a trap and still be busy: it then runs in circles, and never gets there.
 */
export function pathToTrap<State, Event>(
  model: Model<State, Event>, isWanted: (state: State) => boolean,
): readonly Event[] | undefined {
  const states = visit(model);
  const before = new Map<Visited<State, Event>, Visited<State, Event>[]>(
    states.map(one => [one, []]));
  for (const one of states) for (const next of one.leadsTo) before.get(next)!.push(one);
  const saved = new Set(states.filter(({state}) => isWanted(state)));
  // A set hands out what is added to it on the way.
  for (const one of saved) for (const former of before.get(one)!) saved.add(former);
  const trap = states.find(one => !saved.has(one));
  return trap === undefined ? undefined : pathTo(trap);
}

/** All states, the nearest first. */
function visit<State, Event>(
  model: Model<State, Event>,
): readonly Visited<State, Event>[] {
  const {initialState} = model;
  const first: Visited<State, Event> = {state: initialState, by: undefined, leadsTo: []};
  const known = new Map([[textOf(initialState), first]]);
  const states = [first];
  // The list grows while it is gone through: what is found last is looked at last.
  for (const former of states) {
    for (const event of model.events) {
      const state = model.nextState(former.state, event);
      const text = textOf(state);
      let next = known.get(text);
      if (next === undefined) {
        next = {state, by: {former, event}, leadsTo: []};
        known.set(text, next);
        states.push(next);
      }
      former.leadsTo.push(next);
    }
  }
  return states;
}

function pathTo<State, Event>({by}: Visited<State, Event>): readonly Event[] {
  const path: Event[] = [];
  for (let last = by; last !== undefined; last = last.former.by) path.push(last.event);
  return path.reverse();
}

/** The same for equal states, whatever the order of their keys. */
function textOf(state: unknown): string {
  if (Array.isArray(state)) return `[${state.map(textOf).join()}]`;
  if (typeof state !== 'object' || state === null) return JSON.stringify(state);
  const fields = Object.entries(state)
    .map(([key, value]) => `${JSON.stringify(key)}:${textOf(value)}`);
  return `{${fields.sort().join()}}`;
}
