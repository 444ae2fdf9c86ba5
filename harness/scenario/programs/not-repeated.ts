/**
 * The failure of a program that answers the same inputs differently in a second process.
 *
 * Read next: home-host.ts; grade/engine/finding.ts, which says the same in a grade.
 */
import {describeDifference} from '../../host/same-again';
import type {Difference} from '../../host/same-again';
import {LabFailure} from '../../world/lab-failure';

const RANDOM_AND_CLOCK_BY_LANGUAGE = new Map([
  ['python', 'environment.random and environment.now_ms'],
  ['go', 'environment.Random and environment.NowMs'],
  ['java', 'environment.random and environment.nowMs()'],
]);

/** @param language is the name of the program's language, if the kit knows it. */
export function notRepeated(difference: Difference, language = ''): LabFailure {
  const {box, input, inputNumber, death} = difference;
  const [first, second] = describeDifference(difference);
  const what = inputNumber === 1 ? 'its boot' : `its input number ${inputNumber}`;
  const kind = input.kind === 'call' ? input.method : input.kind;
  const given = RANDOM_AND_CLOCK_BY_LANGUAGE.get(language);
  const advice = given === undefined ? '' : ` The starter gives you ${given}.`;
  return new LabFailure({
    kind: 'contract', rule: 'program-repeats', cause: 'fault', code: [],
    claim: `The program is not deterministic: ${box} answered ${what} differently in a second ` +
      'process — the same inputs must give the same answers.',
    facts: [
      {who: box, what: `was given: ${kind}, with now=${input.nowMs}`},
      ...death === undefined ? [{who: 'first', what: first}, {who: 'second', what: second}]
        : [{who: 'second', what: death.message}],
    ],
    why: {
      source: 'labs/12-own-raft/programs.md',
      text: 'Failures can be replayed and grades verified only if a server depends on nothing ' +
        'but its inputs.',
    },
    hint: 'Does it use a real clock, random numbers that are not seeded from boot, a thread, the ' +
      `order of a hash map or set, or a variable that servers share?${advice}`,
  });
}
