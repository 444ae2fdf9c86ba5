/**
 * Checks that a client asks only the leader once it has found it.
 *
 * Paper: §8.
 * Read next: c-04-client.spec.ts.
 */
import {LabFailure} from '../../harness/scenario';
import {STAYS} from './c-because';
import type {PlayedServers} from './c-played-servers';

export function expectOnlyLeaderAsked(
  asked: PlayedServers['heard'],
  {leader, operations}: {readonly leader: string; readonly operations: number},
): void {
  if (asked.every(({to}) => to === leader)) return;
  throw new LabFailure({
    kind: 'cost', rule: 'client-stays-with-the-leader', found: 'requests for operations',
    claim: asked.length > operations
      ? `Too many requests: ${asked.length}, at most ${operations} allowed for ${operations} ` +
        'operations.'
      : `C1 finished an operation without asking ${leader} — only ${leader} gives outcomes here.`,
    facts: asked.slice(0, 6).map(({client, to, request, atMs}) =>
      ({who: client, what: `asked ${to} with serial ${request.serial}`, atMs})),
    why: STAYS,
  });
}
