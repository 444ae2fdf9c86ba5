/**
 * Visits every state of a system: what can happen at all, and the shortest way there.
 *
 * A model is a system made small: where it begins, what can happen, and what follows. Your
 * traffic-light.ts is one. So is a lock that two servers want, or a vote among three.
 * Promises: works for every model with a finite number of states that are plain JSON.
 * Does not: know what a state means.
 * Read next: labs/0-states/README.md, for the models that the tests bring.
 */
import {todo} from '#raft';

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
  // TODO(lab 0): which states wait to be looked at, and how do you know that one is new?
  return todo(0, 'reachableStates', model);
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
  // TODO(lab 0): what do you have to know of a state to tell how it was reached?
  return todo(0, 'shortestPath', model, isWanted);
}

/** Every state that can be reached and that no event changes any more, once, in any order. */
export function deadlocks<State, Event>(model: Model<State, Event>): readonly State[] {
  // TODO(lab 0): when is a state the last one?
  return todo(0, 'deadlocks', model);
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
  // TODO(lab 0): from which states does a path lead to a wanted one? Where would you begin to look?
  return todo(0, 'pathToTrap', model, isWanted);
}
