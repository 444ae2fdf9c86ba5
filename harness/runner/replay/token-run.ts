/**
 * Which run a token means: its scenario, and what of it does not happen.
 *
 * Read next: cli/replay.ts; tutor/play/play-command.ts.
 */
import type {ScenarioDefinition} from '../../scenario/definition';
import {canRunHere} from '../../scenario/definition';
import {findLab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import type {RunOptions} from '../../scenario/run';
import {Sparing, kindsOff, readSpared} from '../../scenario/reruns/sparing';
import type {Subject} from '../../scenario/subject';
import {crashedAfterPrints, dealtProtoKey} from '../../scenario/token';
import type {Token} from '../../scenario/token';
import {ownScenarios} from '../own-scenarios';
import {WrongUse} from '../../system/wrong-use';

/** Returns the options that bring back a token's run, such as the faults that it spares. */
export function sparedBy(
  token: Token, definition: ScenarioDefinition,
): Pick<RunOptions, 'off' | 'sparing' | 'crashesAfterPrints' | 'dealsProtoKey'> {
  const {off, spared: code} = token;
  const asBefore =
    {crashesAfterPrints: crashedAfterPrints(token), dealsProtoKey: dealtProtoKey(token)};
  if (code === undefined) return {off, ...asBefore};
  const spared = readSpared(code);
  if (spared === undefined) throw new WrongUse(`"${code}" in the token is cut off or mistyped`);
  return {off: kindsOff(definition, spared), sparing: new Sparing(spared), ...asBefore};
}

/** Of the labs, or a student's own. @throws WrongUse if there is none. */
export function scenarioNamed(token: Token, subject: Subject): ScenarioDefinition {
  try {
    const own = ownScenarios(subject).find(one => one.lab === token.lab && one.name === token.name);
    const found = own ?? registry.find(findLab(String(token.lab)), token.name);
    if (!canRunHere(found)) throw new Error('this test cannot run in a browser');
    return found;
  } catch (error) {
    throw new WrongUse((error as Error).message);
  }
}
