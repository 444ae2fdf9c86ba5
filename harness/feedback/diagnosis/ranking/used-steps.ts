/**
 * Decides which mistakes in an earlier lab can be the cause of a later lab's failure.
 *
 * Read next: earlier-labs.ts.
 */
import {readUnit} from '../../progress/read-unit';
import {canStayOpen, findStepNumber} from '../../progress/units';
import {fullTitleOf} from '../../report/scenario-list';
import type {ScenarioDefinition} from '../../../scenario/definition';
import type {EarlierLab} from '../../../scenario/diagnosis';
import type {NamedLab} from '../../../scenario/labs';
import type {Outcome} from '../../../scenario/outcome';
import {protectedBy} from '../../../scenario/protection';

/** No later lab passes a bad argument on purpose. */
const RULES_OF_BAD_ARGUMENTS: readonly (string | undefined)[] = [
  'log-refuses-bad-arguments', 'log-names-bad-arguments',
  'network-refuses-bad-arguments', 'network-refused-changes-nothing',
];

export interface LaterFailure {
  /** The names of the functions that ran in it. Without them, any may have run. */
  readonly functions?: ReadonlySet<string>;
  /** True if it protects nothing, as with a cost. */
  readonly isHarmless?: boolean;
  /** True if an ordinary test has failed, which no leak of memory can explain. */
  readonly skipsLongLife?: boolean;
}

interface EarlierRun {
  readonly lab: NamedLab;
  readonly test: ScenarioDefinition;
  readonly outcome: Outcome;
}

/** A step counts unless it may stay open, or the failure ran none of its functions. */
export function makeStepFilter(
  earlier: NamedLab, {functions, skipsLongLife = false}: LaterFailure,
): (test: ScenarioDefinition) => boolean {
  const unit = readUnit(earlier);
  const {functionsByStep, extendedByStep} = earlier.part ?? earlier.lab;
  return test => {
    const step = findStepNumber(unit, fullTitleOf(test));
    // Only a test of a long life can need such a step.
    if (skipsLongLife && canStayOpen(unit, step)) return false;
    const asked = functionsByStep?.[step] ?? extendedByStep?.[step];
    if (asked === undefined || functions === undefined) return true;
    // A run names a method without its class, so a whole class always counts.
    const names = asked.map(name => name.split('.').at(-1)!);
    return names.some(name => functions.has(name) || /^[A-Z]/.test(name));
  };
}

/** Adds the failed test's step to its lab, if that step may stay open. */
export function withOpenStep(earlier: NamedLab, failed: ScenarioDefinition): EarlierLab {
  const unit = readUnit(earlier);
  const step = findStepNumber(unit, fullTitleOf(failed));
  return canStayOpen(unit, step) ? {...earlier, step} : earlier;
}

/** A mistake that protects nothing, such as a cost, explains only another of its kind. */
export function canExplain(
  {lab, test, outcome}: EarlierRun, {isHarmless = false, skipsLongLife = false}: LaterFailure,
): boolean {
  const earlier = outcome.failure?.parts;
  if (earlier === undefined || RULES_OF_BAD_ARGUMENTS.includes(earlier.rule)) return false;
  const unit = readUnit(lab);
  // A step that may stay open fails its ordinary tests until it is written.
  const mayBeOpen = canStayOpen(unit, findStepNumber(unit, fullTitleOf(test)));
  if (mayBeOpen && outcome.hasLongLife !== true) return false;
  return protectedBy(earlier) !== 'nothing' || isHarmless || !skipsLongLife;
}
