/**
 * A failed run of Raft, and hints that depend on what its servers were doing at the end.
 *
 * Read next: rule-hints.ts.
 */
import type {Settings} from '../../../raft/raft-server';
import {lastInput} from '../../../scenario/advice';
import type {Advice, FailedRun} from '../../../scenario/advice';
import {fieldsOf} from '../../../world/notation';

export interface FailedRaftRun extends FailedRun {
  readonly settings: Settings;
}

/** Hints for one rule. The first that is present and applies is used. */
interface Situations {
  /** The last input was the start of a server. */
  readonly restart?: string;
  /** The last input was an InstallSnapshot. */
  readonly install?: string;
  /** The last input was the results of an InstallSnapshot. */
  readonly installResults?: string;
  /** The last input was a call of takeSnapshot. */
  readonly take?: string;
  /** Some server's log starts after a snapshot. */
  readonly snapshot?: string | Advice;
  /** Some server has restarted with records on its disk. */
  readonly restarted?: string | Advice;
  readonly otherwise: string;
}

export function bySituation(hints: Situations): (run: FailedRun) => string | Advice {
  return run => {
    const input = lastInput(run);
    const type = input?.kind === 'receive' ? fieldsOf(input.message)?.['type'] : undefined;
    const about = (hint: string | undefined, ...functions: readonly string[]): Advice | undefined =>
      hint === undefined ? undefined : {hint, functions};
    const applies: readonly (readonly [boolean, string | Advice | undefined])[] = [
      [input?.kind === 'boot' && usesOwnDisk(run),
        about(hints.restart, 'persistence.restore', 'persistence.answer')],
      [type === 'InstallSnapshot', about(hints.install, 'compaction.handleInstallSnapshot')],
      [type === 'InstallSnapshotResults',
        about(hints.installResults, 'compaction.receiveInstallSnapshotResults')],
      [input?.kind === 'call' && input.method === 'takeSnapshot',
        about(hints.take, 'compaction.takeSnapshot')],
      [hasSnapshot(run), hints.snapshot],
      [hasRestarted(run) && usesOwnDisk(run), hints.restarted],
    ];
    return applies.find(([isSo, hint]) => isSo && hint !== undefined)?.[1] ?? hints.otherwise;
  };
}

/** A row draws a snapshot in brackets: '[4/3] 3 4'. */
export function hasSnapshot({servers}: FailedRun): boolean {
  return servers.some(({log}) => log?.startsWith('[') === true);
}

function hasRestarted({steps}: FailedRun): boolean {
  return steps.some(step => step.kind === 'input' && step.input.kind === 'boot' &&
    step.input.incarnation > 0 && step.input.disk.length > 0);
}

const PERSISTENCE_LAB = 7;

function usesOwnDisk({lab}: FailedRun): boolean {
  return lab >= PERSISTENCE_LAB;
}
