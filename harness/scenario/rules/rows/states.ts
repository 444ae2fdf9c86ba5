/**
 * The rules of lab 0.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';

export const STATES_RULES = {
  'all-deadlocks': {
    title: 'The search finds the wrong number of deadlocks',
    harm: 'progress',
  },
  'all-reachable-states': {
    title: 'The search misses a reachable state',
    harm: 'progress',
  },
  'colours-change-with-ticks': {
    title: 'A light changes colour without a tick',
    harm: 'progress',
  },
  'colours-last-as-long-as-agreed': {
    title: 'A light keeps its colour for the wrong number of ticks',
    harm: 'progress',
  },
  'crossing-begins-with-green': {
    title: 'The crossing starts with the wrong colours',
    harm: 'progress',
  },
  'crossing-comes-round': {
    title: 'The crossing keeps reaching new states as time passes',
    harm: 'progress',
  },
  'crossing-has-few-states': {
    title: 'The crossing has too many states',
    harm: 'progress',
  },
  'deadlocks-are-final': {
    title: 'The search reports a deadlock that is not one',
    harm: 'progress',
  },
  'each-state-once': {
    title: 'The search lists a state twice',
    harm: 'nothing',
  },
  'explores-any-model': {
    title: 'The search is wrong or too slow on an unfamiliar model',
    harm: 'progress',
  },
  'exploring-throws-nothing': {
    title: 'A function of the crossing or the search throws on a valid call',
    harm: 'progress',
  },
  'green-yellow-red': {
    title: 'A light changes colours in the wrong order',
    harm: 'progress',
  },
  'nearest-states-first': {
    title: 'The search lists a distant state before a nearer one',
    harm: 'nothing',
  },
  'next-state-is-a-function': {
    title: 'The crossing gives different results for the same state and event',
    harm: 'progress',
  },
  'no-question-twice': {
    title: 'The search calls nextState too often',
    harm: 'nothing',
  },
  'no-way-where-none-is': {
    title: 'The search finds a path where there is none',
    harm: 'progress',
  },
  'one-road-has-red': {
    title: 'The crossing lets cars drive on both roads at once',
    harm: 'data',
  },
  'only-reachable-states': {
    title: 'The search lists a state that cannot be reached',
    harm: 'progress',
  },
  'shortest-way': {
    title: 'The search finds a path that is not the shortest',
    harm: 'nothing',
  },
  'somebody-may-go': {
    title: 'The crossing shows red on both roads',
    harm: 'progress',
  },
  'states-are-a-list': {
    title: 'The search does not return a list of states',
    harm: 'progress',
  },
  'states-are-json': {
    title: 'A function returns a state that is not plain JSON',
    harm: 'progress',
  },
  'states-begin-with-the-first': {
    title: 'The search does not list the initial state first',
    harm: 'nothing',
  },
  'states-have-two-colours': {
    title: 'The crossing has a state without a valid colour for each road',
    harm: 'progress',
  },
  'way-is-a-list-of-events': {
    title: 'The search returns a path that is not a list of the model\'s events',
    harm: 'progress',
  },
  'way-is-found': {
    title: 'The search finds no path although there is one',
    harm: 'progress',
  },
  'way-leads-into-a-trap': {
    title: 'The search returns a path that does not lead into a trap',
    harm: 'progress',
  },
  'way-leads-to-the-goal': {
    title: 'The search returns a path that does not lead to the goal',
    harm: 'progress',
  },
} satisfies RuleRows;
