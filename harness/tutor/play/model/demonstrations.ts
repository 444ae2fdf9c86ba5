/**
 * Records "Show me": a short run of the model without a rule, and its moves with the rule.
 *
 * Read next: demonstration-steps.ts; ../recorded-steps.ts.
 */
import {readActs} from '../../../protocols';
import {STEPS_BY_RULE} from './demonstration-steps';
import {recordOnModel} from '../recorded-steps';
import type {RecordedSteps} from '../recorded-steps';
import {MODEL_RULES} from './rules';

const SERVERS = 3;

export interface Demonstration {
  readonly rule: string;
  readonly off: RecordedSteps;
  readonly on: RecordedSteps;
}

export async function recordDemonstrations(): Promise<Demonstration[]> {
  const demonstrations: Demonstration[] = [];
  for (const {name} of MODEL_RULES) demonstrations.push(await recordDemonstration(name));
  return demonstrations;
}

/** @throws WrongUse if the model has no such rule. */
export async function recordDemonstration(rule: string): Promise<Demonstration> {
  return {rule, off: await recordRun(rule, 'off'), on: await recordRun(rule, 'on')};
}

function recordRun(rule: string, position: 'off' | 'on'): Promise<RecordedSteps> {
  const written = Object.hasOwn(STEPS_BY_RULE, rule) ? STEPS_BY_RULE[rule]! : [];
  const steps = written.map(({moves, caption, withRule = caption}) => ({
    acts: readActs(moves.join('\n'), SERVERS),
    caption: position === 'off' ? caption : withRule,
  }));
  return recordOnModel({servers: SERVERS, rulesOff: position === 'off' ? [rule] : []}, steps);
}
