/**
 * Judges a placement: even, with as few moves as possible, and the same for whoever computes it.
 *
 * Read next: guests/shards/placements.ts, which runs the student's function.
 */
import type {ScriptedObject} from '../../scenario/scripted-object';
import {LabFailure} from '../../world/lab-failure';

/** The module that runs the student's function. */
export const options = {module: '#trial/placements'} as const;

const ADVICE = {
  'each-shard-has-a-group': {
    why: 'Nobody serves a shard whose group has left.',
    hint: 'What does place() do with a shard whose group is no longer in the list?',
  },
  'spread-evenly': {
    why: 'A group with more shards than the others has more load.',
    hint: 'How many shards should each group end up with? Does place() take shards away from a ' +
      'group that has too many?',
  },
  'few-moves': {
    why: 'The clients of a shard wait while it moves.',
    hint: 'Does a shard stay where it is, unless its group has left or has too many? Which ' +
      'groups get the larger shares?',
  },
  'same-for-everybody': {
    why: 'Two movers that are asked for the same change must compute the same configuration.',
    hint: 'Does the result depend on the order of the groups? How do you break ties?',
  },
} as const;

/** @param changes the groups that there are, one time after the other. @throws LabFailure */
export async function expectPlaced(
  object: ScriptedObject, before: string, changes: readonly string[],
): Promise<void> {
  const groups = changes.map(change => change.split(' '));
  const placed = await placementsOf(object, before, groups);
  let last = before.split(' ');
  for (const [n, shards] of placed.entries()) {
    judge(last, groups[n]!, shards);
    last = shards as string[];
  }
  const others = await placementsOf(object, before, groups.map(some => some.toReversed()));
  for (const [n, shards] of placed.entries()) {
    if (JSON.stringify(shards) === JSON.stringify(others[n])) continue;
    refuse('same-for-everybody', {
      claim: `place() returned ${inWords(shards)} for the groups ${groups[n]!.join(', ')}, and ` +
        `${inWords(others[n])} if they are listed in a different order — the result must not ` +
        'depend on that order',
      before: n === 0 ? before.split(' ') : placed[n - 1] as string[], groups: groups[n]!,
    });
  }
}

async function placementsOf(
  object: ScriptedObject, before: string, groups: readonly (readonly string[])[],
): Promise<readonly unknown[]> {
  const [answer] = await object.run([{
    callFunction: 'placementsOf', arguments: [{$json: before.split(' ')}, {$json: groups}],
  }]);
  const {value} = Object(answer) as {readonly value?: unknown};
  return Array.isArray(value) ? value : [];
}

function judge(before: readonly string[], groups: readonly string[], placed: unknown): void {
  const facts = {before, groups};
  const told = `place() returned ${inWords(placed)}`;
  const isWhole = Array.isArray(placed) && placed.length === before.length &&
    placed.every(group => groups.includes(group as string));
  if (!isWhole) {
    refuse('each-shard-has-a-group', {
      claim: `${told} — each of the ${before.length} shards must go to one of the groups ` +
        groups.join(', '), ...facts,
    });
  }
  const shards = placed as readonly string[];
  const counts = groups.map(group => shards.filter(one => one === group).length);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  if (most - least > 1) {
    refuse('spread-evenly', {
      claim: `${told}: one group has ${most} shards, and another ${least} — the counts may ` +
        'differ by at most one', ...facts,
    });
  }
  const moves = shards.filter((group, shard) => group !== before[shard]).length;
  const needed = movesNeeded(before, groups);
  if (moves === needed) return;
  refuse('few-moves', {
    claim: `${told}, which moves ${moves} of ${before.length} shards — ${needed} would do`,
    ...facts,
  });
}

/** A group that had many may keep one more than the others. */
function movesNeeded(before: readonly string[], groups: readonly string[]): number {
  const counts = groups.map(group => before.filter(one => one === group).length)
    .sort((a, b) => b - a);
  const least = Math.floor(before.length / groups.length);
  const withOneMore = before.length % groups.length;
  const stay = counts.reduce((sum, count, n) =>
    sum + Math.min(count, least + (n < withOneMore ? 1 : 0)), 0);
  return before.length - stay;
}

function inWords(placed: unknown): string {
  if (!Array.isArray(placed)) return JSON.stringify(placed) ?? 'nothing';
  return `[${placed.map(group => typeof group === 'string' ? group : JSON.stringify(group))
    .join(' ')}]`;
}

function refuse(rule: keyof typeof ADVICE, {claim, before, groups}: {
  readonly claim: string; readonly before: readonly string[]; readonly groups: readonly string[];
}): never {
  throw new LabFailure({
    kind: 'contract', rule, claim: `${claim}.`, isOfLastInput: true, isOfRow: true,
    facts: [
      {who: 'before', what: before.join(' ')}, {who: 'groups', what: groups.join(' ')},
    ],
    why: {source: 'labs/11-shards/README.md, step 2', text: ADVICE[rule].why},
    hint: ADVICE[rule].hint, functions: ['shards/placement.place'],
  });
}
