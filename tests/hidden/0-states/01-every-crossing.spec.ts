/**
 * Every state that the crossing can get into, and every event in each.
 *
 * Source: skeleton/states/traffic-light.ts.
 */
import {hiddenLab, scenario, section} from '../../../harness/scenario';
import type {ScriptedObject} from '../../../harness/scenario/scripted-object';
import {LabFailure} from '../../../harness/world/lab-failure';
import {keepsRules, run} from '../../0-states/crossing';
import type {Event} from '../../0-states/crossing';
import {expectCrossing} from '../../0-states/crossing-code';
import type {Seen} from '../../0-states/crossing-code';
import {brokenBy, FIRST, phaseAfter} from '../../0-states/crossing-rules';
import type {Phase} from '../../0-states/crossing-rules';
import {answerOf} from '../../0-states/states-answer';

const EVENTS: readonly Event[] = ['tick', 'press ew', 'press ns'];
/** Ours has 130. */
const STATES_MOST = 20_000;

interface Reached {
  readonly state: unknown;
  readonly phase: Phase;
  readonly events: readonly Event[];
}

hiddenLab(0, 'states', () => {
  section('the crossing', 'every state', () => {
    scenario('no state that can be reached leads to one that breaks a rule', {
      module: '#trial/crossing', points: 2, name: 'every-crossing',
    }, async ({object}) => {
      const [initialState] = await run(object, []);
      await visitAll(object, {state: initialState, phase: FIRST, events: []});
    });
  });
});

/** Level by level. What breaks a rule is run again from the beginning, which tells it. */
async function visitAll(object: ScriptedObject, first: Reached): Promise<void> {
  const known = new Set([keyOf(first)]);
  for (let level: readonly Reached[] = [first]; level.length > 0;) {
    const all = await answerOf(object, 'after', [level.map(({state}) => state)],
      {call: 'nextState'}) as readonly (readonly unknown[])[];
    const found: Reached[] = [];
    for (const [n, one] of level.entries()) {
      for (const [at, event] of EVENTS.entries()) {
        const events = [...one.events, event];
        const state = all[n]?.[at];
        expectCrossing([state], []);
        const step = {event, before: one.state as Seen, now: state as Seen};
        if (brokenBy(step, one.phase) !== undefined) await keepsRules(object, events);
        const next = {state, phase: phaseAfter(step, one.phase), events};
        if (known.has(keyOf(next))) continue;
        known.add(keyOf(next));
        found.push(next);
      }
    }
    if (known.size > STATES_MOST) throw endless();
    level = found;
  }
}

function keyOf({state, phase}: Reached): string {
  return JSON.stringify([state, phase]);
}

function endless(): LabFailure {
  return new LabFailure({
    kind: 'contract', rule: 'crossing-has-few-states',
    claim: `The crossing has more than ${STATES_MOST} states — its states must eventually repeat.`,
  });
}
