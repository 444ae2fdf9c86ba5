/**
 * Direct tests of step 2. The colours have their tests in ../01-crossing.spec.ts.
 *
 * Read next: explorer.ts.
 */
import type * as Lights from '#solution/states/traffic-light';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {frozen} from '../../../harness/guests/states/frozen';

const FILE = 'states/traffic-light';
/** Both roads have had green and yellow after this many ticks. */
const ROUND_TICKS = 70;
/** The page and the graded test states-return allow 1,400 ticks. */
const ROUNDS_MAX = 20;

function afterTicks(run: CaseRun, state: Lights.Crossing, count: number): Lights.Crossing {
  const {nextState} = run.load<typeof Lights>(FILE);
  let next = state;
  for (let tick = 0; tick < count; tick++) next = nextState(frozen(next), 'tick');
  return next;
}

export const tests = [
  directCase({
    step: 2, name: 'direct-ticks-repeat', calls: `${FILE}.nextState`,
    title: 'nextState comes back to an earlier state if only ticks happen',
    why: {
      'the state': 'A field that only grows gives the crossing endless states, so nobody can ' +
        'visit them all.',
    },
  }, run => {
    let state = run.load<typeof Lights>(FILE).initialState;
    run.given('initialState');
    const seen = new Set<string>();
    run.act(`nextState(state, 'tick'), ${ROUNDS_MAX * ROUND_TICKS} times in a row`, () => {
      for (let round = 0; round < ROUNDS_MAX && !seen.has(JSON.stringify(state)); round++) {
        seen.add(JSON.stringify(state));
        state = afterTicks(run, state, ROUND_TICKS);
      }
    });
    if (seen.has(JSON.stringify(state))) return;
    run.failInWords({name: 'the state', actual: asCode(state), expected: 'one that it had before'});
  }),

  directCase({
    step: 2, name: 'direct-same-result', calls: `${FILE}.nextState`,
    title: 'nextState returns the same result whenever it gets the same state and event',
    why: {
      result: 'Keep nothing outside the state: no module-level variable, clock or random number.',
    },
  }, run => {
    const lights = run.load<typeof Lights>(FILE);
    const state = frozen(lights.initialState);
    const first = JSON.stringify(run.call(lights, 'nextState', state, 'tick'));
    run.act(`the same call, ${ROUND_TICKS} more times`, () => {
      for (let call = 0; call < ROUND_TICKS; call++) {
        run.expect('result', lights.nextState(state, 'tick'), JSON.parse(first));
      }
    }, 'nextState');
  }),
];
