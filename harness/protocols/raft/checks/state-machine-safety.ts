/**
 * State Machine Safety: no two servers apply different commands at the same index; and each server
 * applies every index once, in order, and only what is committed.
 *
 * Paper: §5.4.3, Figure 3; §5.3 for the order.
 * Read next: monotonic.ts.
 */
import type {RaftCheck} from '../cluster/raft-watch';
import type {Applied, ServerView} from '../cluster/server-view';
import type {Command, ServerId} from '../../../raft/messages';
import {broken, refuse, restoreFacts, show} from './failures';
import type {Restore} from './failures';

interface First extends Applied {
  readonly id: ServerId;
  /** The snapshot that the server restored right before it applied this entry. */
  readonly restore: Restore | undefined;
}

export function stateMachineSafety(): RaftCheck {
  const first = new Map<number, First>();
  const restoresByServer = new Map<ServerId, Restore>();
  return {
    restored({id}, index, _data, atMs) {
      restoresByServer.set(id, {index, atMs});
    },
    applied(server, applied) {
      const lastRestore = server.restoredIndex > 0 ? restoresByServer.get(server.id) : undefined;
      const restore = server.applied.length === 1 ? lastRestore : undefined;
      expectNext(server, applied, lastRestore);
      expectCommitted(server, applied, restore);
      const known = first.get(applied.index);
      if (known === undefined) {
        first.set(applied.index, {id: server.id, ...applied, restore});
      } else if (known.command !== applied.command) {
        different(known, {...applied, id: server.id, restore});
      }
    },
  };
}

function different(known: First, found: First): never {
  const facts = [known, found].flatMap(({id, command, term, atMs, restore}) => [
    ...restoreFacts(id, restore),
    {who: id, what: `applied ${shown(command)}  (entry of term ${term})`, atMs},
  ]);
  return broken('State Machine Safety',
    `${known.id} and ${found.id} applied different commands at log index ${found.index}`,
    facts, {
      rule: 'same-command-at-an-index', source: '§5.4.3, Figure 3',
      compared: {actual: found.command, expected: known.command},
      text: 'Once a server has applied an entry at an index, no server may ever apply another ' +
        'one there.',
    });
}

function expectNext(
  {id, applied, restoredIndex}: ServerView, {index, atMs}: Applied, restore: Restore | undefined,
): void {
  const last = applied.at(-2)?.index ?? restoredIndex;
  if (index === last + 1) return;
  const what = index <= last
    ? `applied index ${index} again` : `applied index ${index} and skipped index ${last + 1}`;
  const fact = {who: id, what: `applied index ${index} after index ${last}`, atMs};
  refuse(`${id} ${what} — a server applies each index once, in order.`,
    [...restoreFacts(id, restore), fact], {
      rule: 'applies-once-in-order', form: index <= last ? 'again' : 'skipped',
      source: '§5.3; Figure 2, "Rules for Servers"',
      compared: {actual: index, expected: last + 1},
      text: 'State machines stay equal because they apply the same commands in the same order. ' +
        'lastApplied says how many this one has applied.',
    });
}

function expectCommitted(
  {id, state, log}: ServerView, {index, term, command, atMs}: Applied,
  restore: Restore | undefined,
): void {
  if (index > state.commitIndex) {
    const fact = {who: id, what: `applied ${shown(command)} at index ${index}`, atMs};
    broken('State Machine Safety',
      `${id} applied index ${index}, but its commitIndex is ${state.commitIndex}`,
      [...restoreFacts(id, restore), fact], {
        rule: 'applies-what-is-committed', source: '§5.3; Figure 2, "Rules for Servers"',
        text: 'An entry that is not committed may still be overwritten, and a state machine ' +
          'cannot undo a command that it has applied.',
      });
  }
  const entry = log[index - 1];
  if (entry?.term === term && JSON.stringify(entry.command) === command) return;
  const held = entry === undefined ? 'nothing' : `${show(entry.command)} of term ${entry.term}`;
  const fact = {who: id, what: `its log holds ${held} at index ${index}`, atMs};
  refuse(`${id} applied ${shown(command)} of term ${term} at index ${index} — that is not what ` +
    'its log holds there.',
  [...restoreFacts(id, restore), fact], {
    rule: 'applies-its-log', source: '§5.3',
    compared: {actual: {term, command: JSON.parse(command) as Command}, expected: entry},
    text: 'A server increments lastApplied and applies log[lastApplied], never another command.',
  });
}

function shown(command: string): string {
  return show(JSON.parse(command) as Command);
}
