/**
 * Defines the facts about a failed run by which the rule table chooses among a row's cases.
 *
 * Read next: explain.ts.
 */
import {usual} from '../../protocols';
import type {Situation} from '../../scenario/rules/row';
import type {FailedRun} from '../../scenario/advice';
import {protocolOf} from '../../scenario/definition';
import type {ScenarioDefinition} from '../../scenario/definition';
import {needsOf} from '../../scenario/labs';
import type {Subject} from '../../scenario/subject';
import type {Step} from '../../world/trace';
import {mayHaveLostThis} from './code/lost-this';
import {inputName} from './handlers';

export interface SituatedRun extends FailedRun {
  readonly definition: Pick<ScenarioDefinition, 'options'>;
  readonly subject?: Subject;
}

type Server = SituatedRun['servers'][number];

export const SITUATIONS: Readonly<Record<Situation, (run: SituatedRun) => boolean>> = {
  timers: hasTimers,
  restart: run => hasOwnRecords(run) && endsWith(run, 'boot'),
  restartAfterCompaction: run => SITUATIONS.restart(run) && hasCompaction(run),
  restarted: run =>
    hasOwnRecords(run) && involvedServers(run).some(({id}) => hasRestarted(id, run)),
  compaction: hasCompaction,
  install: run => endsWith(run, 'InstallSnapshot'),
  installResults: run => endsWith(run, 'InstallSnapshotResults'),
  take: run => endsWith(run, 'takeSnapshot'),
  snapshot: run => involvedServers(run).some(server => snapshotIndex(server) > 0),
  onlySnapshot: ({servers}) => servers.some(({log = ''}) => log.trimEnd().endsWith(']')),
  requestInSnapshot: endsWithRequestInSnapshot,
  behindSnapshot: run => hasFollower(run,
    (follower, leader) => Number(follower.commitIndex) < snapshotIndex(leader)),
  logsDiffer: run =>
    hasTimers(run) && hasFollower(run, (follower, leader) => follower.log !== leader.log),
  noLeader: run => hasTimers(run) && run.servers.every(({role}) => role !== 'leader'),
  callback: run => endsWith(run, 'timer') && (run.parts.stack ?? []).length <= 1 &&
    mayHaveLostThis(run.parts, run.lab, run.subject),
  notJson: ({steps}) => steps.some(isJsonFault),
};

export function isOfCoreLab({definition}: SituatedRun): boolean {
  const protocol = protocolOf(definition.options);
  return protocol === usual || protocol.replacedFunctions !== undefined;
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

/** A faulty server may have lost its snapshot, so the trace counts too. */
function hasCompaction({servers, steps}: SituatedRun): boolean {
  return servers.some(server => snapshotIndex(server) > 0) || steps.some(isOfCompaction);
}

function isOfCompaction(step: Step): boolean {
  if (step.kind === 'effect') return step.effect.kind === 'rewrite';
  if (step.kind !== 'input') return false;
  return ['takeSnapshot', 'InstallSnapshot'].includes(inputName(step.input));
}

function endsWith(run: SituatedRun, name: string): boolean {
  const last = lastInputStep(run);
  return last !== undefined && inputName(last.input) === name;
}

/** Lists the servers that the failure is about. If it points to none, it may be about any. */
function involvedServers(run: SituatedRun): readonly Server[] {
  const {facts = [], cause} = run.parts;
  const names = facts.map(({who}) => who);
  const last = lastInputStep(run);
  if (cause === 'fault' && last !== undefined) names.push(last.box);
  const named = run.servers.filter(({id}) => names.includes(id));
  return named.length > 0 ? named : run.servers;
}

/** A row draws a snapshot in brackets: '[4/3] 3 4'. Without one, the index is 0. */
function snapshotIndex({log = ''}: Server): number {
  return Number(/^\[(\d+)/.exec(log)?.[1] ?? 0);
}

function endsWithRequestInSnapshot(run: SituatedRun): boolean {
  const last = lastInputStep(run);
  if (last?.input.kind !== 'receive' || !endsWith(run, 'AppendEntries')) return false;
  const {prevLogIndex} = JSON.parse(last.input.message) as {readonly prevLogIndex: number};
  return run.servers.some(server => server.id === last.box && prevLogIndex < snapshotIndex(server));
}

function hasFollower(
  {servers}: SituatedRun, fits: (follower: Server, leader: Server) => boolean,
): boolean {
  const leaders = servers.filter(({role}) => role === 'leader');
  const followers = servers.filter(({role}) => role === 'follower');
  return leaders.some(leader => followers.some(follower => fits(follower, leader)));
}

function hasRestarted(server: string, {steps}: SituatedRun): boolean {
  return steps.some(step => step.kind === 'input' && step.box === server &&
    step.input.kind === 'boot' && step.input.incarnation > 0);
}

function isJsonFault(step: Step): boolean {
  return step.kind === 'effect' && step.effect.kind === 'fault' && step.effect.isOfJson === true;
}
