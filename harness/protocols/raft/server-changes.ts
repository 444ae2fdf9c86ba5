/**
 * What a step changed on a server, in a few words: 'leads term 2', 'stores 1/1'.
 *
 * Read next: feedback/failure/short-story.ts.
 */
import {fieldsOf} from '../../world/notation';
import type {Step} from '../../world/trace';

interface Known {
  role: string;
  term: number;
  /** The terms of its log. */
  log: readonly number[];
}

export class ServerChanges {
  private readonly known = new Map<string, Known>();
  /** Servers that have restarted, and have not yet reported what they found on their disks. */
  private readonly restarting = new Set<string>();

  /** Steps are to be given in their order: a change is told by what was before. */
  of(step: Step): readonly string[] {
    if (step.kind === 'input' && step.input.kind === 'boot' && step.input.incarnation > 0) {
      this.restarting.add(step.box);
    }
    if (step.kind !== 'effect' || step.effect.kind !== 'changed') return [];
    const {box, effect} = step;
    const before = this.known.get(box) ?? {role: 'follower', term: 0, log: []};
    const {currentTerm, role, votedFor, commitIndex, lastIncludedIndex} =
      fieldsOf(effect.fields) ?? {};
    const after: Known = {
      role: typeof role === 'string' ? role : before.role,
      term: typeof currentTerm === 'number' ? currentTerm : before.term,
      log: logAfter(before.log, effect.log),
    };
    this.known.set(box, after);
    const isRestored = this.restarting.delete(box);
    return [
      ...typeof lastIncludedIndex === 'number' ? [`has a snapshot up to ${lastIncludedIndex}`] : [],
      ...isRestored ? restoredSaid(after, votedFor) : roleSaid(before, after, votedFor),
      ...logSaid(before.log, after.log),
      ...typeof commitIndex === 'number' && commitIndex > 0
        ? [`has committed up to ${commitIndex}`] : [],
    ];
  }
}

function logAfter(before: readonly number[], changed: string | null): readonly number[] {
  const {from, entries} = (changed === null ? null : fieldsOf(changed)) ?? {};
  if (typeof from !== 'number' || !Array.isArray(entries)) return before;
  return [...before.slice(0, from - 1), ...entries.map(entry => (entry as {term: number}).term)];
}

/** A restart is no vote and no resignation: the server only finds its term and its vote again. */
function restoredSaid({term}: Known, votedFor: unknown): readonly string[] {
  const vote = typeof votedFor === 'string' ? `its vote for ${votedFor}` : 'no vote';
  return term === 0 ? [] : [`is back in term ${term} with ${vote}`];
}

function roleSaid(before: Known, {role, term}: Known, votedFor: unknown): readonly string[] {
  const isNew = role !== before.role || term !== before.term;
  if (role === 'leader' && isNew) return [`leads term ${term}`];
  if (role === 'candidate' && isNew) return [`is a candidate of term ${term}`];
  return [
    ...role === 'follower' && before.role === 'leader' ? ['steps down'] : [],
    ...typeof votedFor === 'string' ? [`votes for ${votedFor}`] : [],
  ];
}

/** Entries as messages name them: 'stores 2/3, drops 2/1 to 5/1'. */
function logSaid(before: readonly number[], after: readonly number[]): readonly string[] {
  let same = 0;
  while (same < before.length && before[same] === after[same]) same++;
  const entriesOf = (log: readonly number[]): string => {
    const places = log.slice(same).map((term, n) => `${same + n + 1}/${term}`);
    return places.length <= 2 ? places.join(' ') : `${places[0]} to ${places.at(-1)}`;
  };
  return [
    ...after.length > same ? [`stores ${entriesOf(after)}`] : [],
    ...before.length > same ? [`drops ${entriesOf(before)}`] : [],
  ];
}
