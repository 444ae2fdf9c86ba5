/**
 * Defines the facts about a failed run by which the rule table chooses among a row's cases.
 *
 * Read next: explain.ts.
 */
import {usual} from '../protocols';
import type {Situation} from '../rules/row';
import type {FailedRun} from '../scenario/advice';
import {protocolOf} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {needsOf} from '../scenario/labs';
import type {Step} from '../world/trace';
import {inputName} from './handlers';

export interface SituatedRun extends FailedRun {
  readonly definition: Pick<ScenarioDefinition, 'options'>;
}

export const SITUATIONS: Readonly<Record<Situation, (run: SituatedRun) => boolean>> = {
  timers: hasTimers,
  restart: run => hasOwnRecords(run) && endsWith(run, 'boot'),
  restarted: run => hasOwnRecords(run) && run.steps.some(isRestart),
  install: run => endsWith(run, 'InstallSnapshot'),
  installResults: run => endsWith(run, 'InstallSnapshotResults'),
  take: run => endsWith(run, 'takeSnapshot'),
  // A row draws a snapshot in brackets: '[4/3] 3 4'.
  snapshot: ({servers}) => servers.some(({log = ''}) => log.startsWith('[')),
  noLeader: run => hasTimers(run) && run.servers.every(({role}) => role !== 'leader'),
  callback: run => endsWith(run, 'timer') && (run.parts.stack ?? []).length <= 1,
  notJson: ({steps}) => steps.some(isJsonFault),
};

export function isOfCoreLab({definition}: SituatedRun): boolean {
  return protocolOf(definition.options) === usual;
}

export function lastInputStep({steps}: SituatedRun): Extract<Step, {kind: 'input'}> | undefined {
  return steps.findLast(step => step.kind === 'input');
}

function hasTimers(run: SituatedRun): boolean {
  return isOfCoreLab(run) && needsOf(run.lab).time === 'timers';
}

function hasOwnRecords(run: SituatedRun): boolean {
  return isOfCoreLab(run) && needsOf(run.lab).records === 'student';
}

function endsWith(run: SituatedRun, name: string): boolean {
  const last = lastInputStep(run);
  return last !== undefined && inputName(last.input) === name;
}

function isRestart(step: Step): boolean {
  return step.kind === 'input' && step.input.kind === 'boot' && step.input.incarnation > 0;
}

function isJsonFault(step: Step): boolean {
  return step.kind === 'effect' && step.effect.kind === 'fault' && step.effect.isOfJson === true;
}
