/**
 * The titles of mistakes that break the rules of lab 0 and of the warm-up.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const STATES_TITLES = {
  'all-deadlocks': 'The search finds the wrong number of deadlocks',
  'all-reachable-states': 'The search misses a reachable state',
  'colours-change-with-ticks': 'A light changes colour without a tick',
  'colours-last-as-long-as-agreed': 'A light keeps its colour for the wrong number of ticks',
  'crossing-begins-with-green': 'The crossing starts with the wrong colours',
  'crossing-comes-round': 'The crossing keeps reaching new states as time passes',
  'crossing-has-few-states': 'The crossing has too many states',
  'deadlocks-are-final': 'The search reports a deadlock that is not one',
  'each-state-once': 'The search lists a state twice',
  'explores-any-model': 'The search is wrong or too slow on an unfamiliar model',
  'exploring-throws-nothing': 'A function of the crossing or the search throws on a valid call',
  'green-yellow-red': 'A light changes colours in the wrong order',
  'nearest-states-first': 'The search lists a distant state before a nearer one',
  'next-state-is-a-function': 'The crossing gives different results for the same state and event',
  'no-question-twice': 'The search calls nextState too often',
  'no-way-where-none-is': 'The search finds a path where there is none',
  'one-road-has-red': 'The crossing lets cars drive on both roads at once',
  'only-reachable-states': 'The search lists a state that cannot be reached',
  'shortest-way': 'The search finds a path that is not the shortest',
  'somebody-may-go': 'The crossing shows red on both roads',
  'states-are-a-list': 'The search does not return a list of states',
  'states-are-json': 'A function returns a state that is not plain JSON',
  'states-begin-with-the-first': 'The search does not list the initial state first',
  'states-have-two-colours': 'The crossing has a state without a valid colour for each road',
  'way-is-a-list-of-events': 'The search returns a path that is not a list of the model\'s events',
  'way-is-found': 'The search finds no path although there is one',
  'way-leads-into-a-trap': 'The search returns a path that does not lead into a trap',
  'way-leads-to-the-goal': 'The search returns a path that does not lead to the goal',
  'warm-up-has-a-leader': 'The warm-up election ends without a leader',
  'warm-up-one-leader': 'The warm-up election has more than one winner',
};
