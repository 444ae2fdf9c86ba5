/**
 * Direct tests of steps 5 and 6, on models that are small enough to show in a failure.
 *
 * Read next: ../02-explorer.spec.ts, with larger models.
 */
import type * as Explore from '#solution/states/explore';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directTest} from '../../../harness/guests/direct/direct-test';

const FILE = 'states/explore';

/** A model is a list of moves. 'a x b' means that event x leads from state a to state b. */
type Moves = readonly string[];

/** The state is an object, and nextState returns a new one even if nothing changes. */
interface Place {
  readonly at: string;
}

function makeModel(run: CaseRun, moves: Moves): Explore.Model<Place, string> {
  const parts = moves.map(move => move.split(' '));
  const arrows = parts.map(([from, event, to]) => `${event} leads from ${from} to ${to}`);
  run.given("The model begins in {at: 'a'}, and has the events x and y");
  run.given([...arrows, 'anything else changes nothing'].join('; '));
  return run.named('model', {
    initialState: {at: 'a'},
    events: ['x', 'y'],
    nextState: ({at}: Place, event: string): Place =>
      ({at: parts.find(([from, on]) => from === at && on === event)?.[2] ?? at}),
  });
}

function wanting(run: CaseRun, wanted: string): (place: Place) => boolean {
  return run.named(`({at}) => at === '${wanted}'`, ({at}: Place) => at === wanted);
}

function places(...names: readonly string[]): readonly Place[] {
  return names.map(at => ({at}));
}

const BREADTH_FIRST = 'No other path to this state is as short. To find it, look at all states ' +
  'that are one event away before any that is two events away.';
const STAYS_EQUAL = 'A state is a deadlock if every event leads to an equal state. Compare the ' +
  'contents, because nextState returns a new object each time.';

export const tests = [
  directTest({
    step: 5, name: 'direct-shortest-path', calls: `${FILE}.shortestPath`,
    title: 'shortestPath returns the fewest events that lead to a wanted state, first event first',
  }, [
    {moves: ['a x b'], wanted: 'a', path: [],
      why: 'The first state is already wanted, so no event is needed.'},
    {moves: ['a x b', 'b y c'], wanted: 'c', path: ['x', 'y'],
      why: 'A path lists its events in the order in which they happen.'},
    {moves: ['a x b', 'b x c', 'c x e', 'a y d', 'd x e'], wanted: 'e', path: ['y', 'x'],
      why: BREADTH_FIRST},
    {moves: ['a y b', 'b y c', 'c y e', 'a x d', 'd y e'], wanted: 'e', path: ['x', 'y'],
      why: BREADTH_FIRST},
    {moves: ['a x b', 'b x a'], wanted: 'c', path: undefined,
      why: 'No events lead to the wanted state, so there is no path.'},
  ], (run, {moves, wanted, path, why}) => {
    const explore = run.load<typeof Explore>(FILE);
    const model = makeModel(run, moves);
    const result = run.call(explore, 'shortestPath', model as never, wanting(run, wanted) as never);
    run.expect('result', result, path, why);
  }),

  directTest({
    step: 6, name: 'direct-deadlocks', calls: `${FILE}.deadlocks`,
    title: 'deadlocks returns the reachable states that no event changes',
  }, [
    {moves: [], found: places('a'), why: STAYS_EQUAL},
    {moves: ['a x b'], found: places('b'), why: STAYS_EQUAL},
    {moves: ['a x b', 'b y a'], found: places(),
      why: 'Each state has an event that changes it. Running in circles is no deadlock.'},
    {moves: ['a x b', 'a y c', 'c x d', 'c y b'], found: places('b', 'd'),
      why: 'The result lists every deadlock, and only once, even if several paths lead to it.'},
  ], (run, {moves, found, why}) => {
    const explore = run.load<typeof Explore>(FILE);
    const result = run.call(explore, 'deadlocks', makeModel(run, moves) as never);
    const byName = (a: Place, b: Place): number => (a?.at < b?.at ? -1 : 1);
    run.expect('result', Array.isArray(result) ? result.toSorted(byName) : result, found, why);
  }),

  directTest({
    step: 6, name: 'direct-trap', calls: `${FILE}.pathToTrap`,
    title: 'pathToTrap returns the fewest events after which no wanted state can be reached',
  }, [
    {moves: ['a x b'], wanted: 'c', path: [],
      why: 'No wanted state can be reached at all, so the first state is already a trap.'},
    {moves: ['a x b', 'b x c', 'c x d'], wanted: 'd', path: undefined,
      why: 'Every state leads to the wanted one, which is no trap itself. So there is no trap.'},
    {moves: ['a x b', 'a y c', 'c x d', 'd x c'], wanted: 'b', path: ['y'],
      why: 'From c, the model only runs in circles. So c is a trap, although it is no deadlock.'},
    {moves: ['a x b', 'b y c'], wanted: 'b', path: ['x', 'y'],
      why: 'Nothing leads back from c to b. So c is a trap, although its path passes b.'},
  ], (run, {moves, wanted, path, why}) => {
    const explore = run.load<typeof Explore>(FILE);
    const model = makeModel(run, moves);
    const result = run.call(explore, 'pathToTrap', model as never, wanting(run, wanted) as never);
    run.expect('result', result, path, why);
  }),
];
