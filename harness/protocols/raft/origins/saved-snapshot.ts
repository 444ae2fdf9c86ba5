/**
 * Checks the records that a server wrote for its last snapshot, when its restart has gone wrong.
 *
 * Paper: §7.
 * Promises: records may have any form. A snapshot counts as missing only if no record has a word
 * that could name it. An index may count from anywhere, so that cause names both functions.
 * Read next: lost-in-restart.ts.
 */
import type {FailureParts, Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import {ENCODED, recordsOf, turnsOwedAt} from './lost-in-restart';
import {FIRST_INDEX_FIELD} from './record-index';
import {snapshotEnd, turnsOf} from './turns';
import type {Turn} from './turns';

const SNAPSHOT_WORD = /snap|includ|data|state|digest/i;

export function badlySavedSnapshot(
  {rule}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  if (rule !== 'survives-every-input' && rule !== 'keeps-entries-over-a-restart') return undefined;
  const turns = turnsOf(steps);
  const boot = turns.at(-1);
  if (boot?.input.kind !== 'boot') return undefined;
  const turn = turnsOwedAt(boot, turns).findLast(one => snapshotEnd(one) > 0);
  if (turn === undefined || turn.input.kind === 'boot') return undefined;
  const got = `At t=${turn.atMs}ms, ${turn.box} got a snapshot up to index ${snapshotEnd(turn)}.`;
  const shown = turn.sequences.filter((_, n) => recordsOf(turn.effects[n]!).length > 0).slice(-1);
  const origin = withoutSnapshot(turn) ?? misnumberedTail(turn);
  return origin && {...origin, text: `${got} ${origin.text}`, steps: shown};
}

/** Undefined unless the kit could not give the restored snapshot to the state machine. */
export function snapshotWithoutIndex(
  {claim}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  const isBoot = steps.findLast(step => step.kind === 'input')?.input.kind === 'boot';
  return !isBoot || !claim.includes('contract: index is undefined') ? undefined : {
    text: 'After restore, the kit found no lastIncludedIndex in state.snapshot.',
    hint: 'Does restore put the snapshot there, and not its record or its data? Did answer save ' +
      'all three fields?',
    functions: ['persistence.restore', 'persistence.@rewrite'],
  };
}

function withoutSnapshot({effects}: Turn): Origin | undefined {
  const records = effects.flatMap(recordsOf);
  return records.some(one => SNAPSHOT_WORD.test(one) || ENCODED.test(one)) ? undefined : {
    text: 'No record that answer wrote then has it.',
    hint: 'Does answer call rewrite whenever changes.snapshot is true, whatever else has ' +
      'changed? Is state.snapshot among the records of that call?',
    functions: ['persistence.@rewrite', 'persistence.answer'],
  };
}

function misnumberedTail(turn: Turn): Origin | undefined {
  const end = snapshotEnd(turn);
  const [name, index] = turn.effects.flatMap(one => (one.kind === 'rewrite' ? one.records : []))
    .flatMap(record => Object.entries(fieldsOf(record) ?? {}))
    .find(([key]) => FIRST_INDEX_FIELD.test(key)) ?? [];
  return typeof index !== 'number' || index > end ? undefined : {
    text: `The entries after it begin at index ${end + 1}, and rewrite got them with ` +
      `"${name}":${index}.`,
    hint: 'Do answer and restore mean the same by that number? A snapshot changes no index.',
    functions: ['persistence.@rewrite', 'persistence.restore'],
  };
}
