/**
 * The model for lectures as a subject. It plays stories of lab 5, even in a copy without that lab.
 *
 * Read next: rules.ts; guests/model/model-program.ts.
 */
import {path} from '../../../host/surroundings';
import {inGuests} from '../../../scenario/subject';
import type {Subject} from '../../../scenario/subject';
import {WrongUse} from '../../../system/wrong-use';
import {MODEL_RULES} from './rules';

export const MODEL_LAB = 5;
export const MODEL_PROGRAM = inGuests('model/model-program.ts');

/** @throws WrongUse if the model has no such rule. */
export function modelSubject(rulesOff: readonly string[] = []): Subject {
  const names = MODEL_RULES.map(rule => rule.name);
  const unknown = rulesOff.find(name => !names.includes(name));
  if (unknown !== undefined) {
    throw new WrongUse(`the model has no rule "${unknown}"; its rules are ${names.join(', ')}`);
  }
  const switches = Object.fromEntries(names.map(name => [name, !rulesOff.includes(name)]));
  return {
    name: 'model',
    folder: path.dirname(MODEL_PROGRAM),
    isUnreadable: true,
    box: {program: MODEL_PROGRAM, modules: {}, settings: {switches: {...switches, 'no-op': false}}},
  };
}
