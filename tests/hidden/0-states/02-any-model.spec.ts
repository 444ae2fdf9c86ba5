/**
 * The explorer on random models: all that it says is known.
 *
 * Source: skeleton/states/explore.ts.
 */
import {hiddenLab, scenario, section, seedsUpTo} from '../../../harness/scenario';
import type {Explored} from '../../../harness/guests/states/explorer';
import type {Scene} from '../../../harness/scenario/definition';
import {LabFailure} from '../../../harness/world/lab-failure';
import {answerOf} from '../../0-states/states-answer';
import {counted} from '../../../harness/world/text-layout';
import {drawn, endOf, truthOf} from './graph';
import type {Truth} from './graph';

const MODELS_EACH = 30;
const options = {module: '#trial/explorer', points: 1, seeds: seedsUpTo(5)};

/** What is wrong with an answer, if anything is. */
type Judge = (answer: unknown, truth: Truth, model: ReturnType<typeof drawn>) => boolean;

async function expectOfMany({object, chance}: Scene, by: string, isRight: Judge): Promise<void> {
  for (let n = 0; n < MODELS_EACH; n++) {
    const model = drawn(chance);
    const {answer, calls} = await answerOf(object, 'explore', [by, model], {call: by}) as Explored;
    const truth = truthOf(model);
    if (isRight(answer, truth, model) && calls <= model.next.length * model.events.length) continue;
    throw new LabFailure({
      kind: 'contract', rule: 'explores-any-model', form: by,
      claim: `${by} is wrong about a model of ${counted(model.next.length, 'state')}.`,
      facts: [
        {who: 'what events make of 0, 1, …', what: JSON.stringify(model.next)},
        {who: 'wanted', what: JSON.stringify(model.wanted)},
        {who: 'it returned', what: JSON.stringify(answer)},
      ],
    });
  }
}

function isSame(answer: unknown, states: readonly number[]): boolean {
  return Array.isArray(answer) && answer.length === states.length &&
    states.every(state => answer.includes(state));
}

/** @param ends where a way may lead; it has to be one of the shortest. */
function isWayTo(
  ends: readonly number[], answer: unknown,
  {distances}: Truth, model: ReturnType<typeof drawn>,
): boolean {
  const least = Math.min(...ends.map(state => distances[state]!));
  if (least === Infinity) return answer === null;
  return Array.isArray(answer) && answer.length === least &&
    ends.includes(endOf(model, answer) ?? -1);
}

hiddenLab(0, 'states', () => {
  section('the explorer', 'any model', () => {
    scenario('every state is found in models that nobody knows', {
      ...options, name: 'any-states',
    }, scene => expectOfMany(scene, 'reachableStates', (answer, {distances}) => {
      const reached = distances.flatMap((distance, n) => (distance === Infinity ? [] : [n]));
      return isSame(answer, reached) && (answer as readonly number[]).every((state, n, all) =>
        n === 0 || distances[all[n - 1]!]! <= distances[state]!);
    }));

    scenario('the shortest way is found in models that nobody knows', {
      ...options, name: 'any-way',
    }, scene => expectOfMany(scene, 'shortestPath', (answer, truth, model) =>
      isWayTo(model.wanted, answer, truth, model)));

    scenario('deadlocks are found in models that nobody knows', {
      ...options, name: 'any-deadlocks',
    }, scene => expectOfMany(scene, 'deadlocks', (answer, {deadlocks}) =>
      isSame(answer, deadlocks)));

    scenario('the nearest trap is found in models that nobody knows', {
      ...options, name: 'any-trap',
    }, scene => expectOfMany(scene, 'pathToTrap', (answer, truth, model) =>
      isWayTo([...truth.traps], answer, truth, model)));
  });
});
