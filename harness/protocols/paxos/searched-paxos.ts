/**
 * What a search of all schedules has to know of Paxos: who proposes, who crashes, and what never
 * comes true together.
 *
 * Read next: scenario/protocol.ts; paxos-rules.ts, which judges each step.
 */
import {ShapeWatch, behindShapes} from '../../cluster/shape-watch';
import {acrossBox} from '../../host/json';
import type {Json} from '../../host/json';
import type {Searched} from '../../scenario/protocol';
import {PaxosRules} from './paxos-rules';
import {SHAPES} from './shapes';

const LEARNED = 'a value that is learned';
const TAKEN_OVER = 'a value that another proposer has taken over';

/** As the search's steps tell it. */
interface Known {
  readonly learned: string | null;
  readonly value: string | null;
  readonly wanted: string | null;
}

export function searchedPaxos(servers: readonly string[]): Searched {
  return {
    program: 'paxos/server.ts', servers, inspect: 'wholeState',
    rulesAt: now =>
      behindShapes(new ShapeWatch(SHAPES, now), new PaxosRules(servers, [], now)),
    bounds: [{name: 'ballots', most: 2}, {name: 'crashes', most: 1}],
    // The first ballot is for tea, and the second for milk.
    bounded: ({server}, bound, nth) => bound === 1 ? {kind: 'restart', server} : {
      kind: 'call', server, method: 'propose',
      arguments: JSON.stringify({value: nth === 0 ? 'tea' : 'milk'}),
    },
    stateOf: inspected => (inspected as {readonly state: Json}).state,
    // What a later record says of a field replaces what earlier ones do.
    shortened: disk => disk.length < 2 ? disk
      : [JSON.stringify(Object.assign({}, ...disk.map(record => JSON.parse(record) as object)))],
    goals: [LEARNED, TAKEN_OVER],
    goalsOf: ({after}) => {
      const {learned, value, wanted} = acrossBox<Known>(after.state);
      return [
        ...learned === null ? [] : [LEARNED],
        ...value === null || value === wanted ? [] : [TAKEN_OVER],
      ];
    },
    factsOf: ({after}) => {
      const {learned} = acrossBox<Known>(after.state);
      return learned === null ? [] : [{learned}];
    },
    clash: (one, other) => acrossBox<Known>(one).learned !== acrossBox<Known>(other).learned,
  };
}
