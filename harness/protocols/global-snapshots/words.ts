/** How tokens, messages and snapshots are written, in failures, in traces and by the command. */
import type {Taken} from './system';

/** A hint. */
export const LEFT_OVER = 'Is this left over from the previous snapshot?';

export function tokens(count: number): string {
  return count === 1 ? '1 token' : `${count} tokens`;
}

/** As a part has them: '[3, 1]'. */
export function listed(messages: readonly number[]): string {
  return `[${messages.join(', ')}]`;
}

/** A line for each server, one for each link on which something was under way, and the sum. */
export function snapshotInWords({name, from, parts}: Taken): readonly string[] {
  const servers = [...parts];
  const links = servers.flatMap(([to, {underWay}]) => Object.entries(underWay)
    .filter(([, messages]) => messages.length > 0).map(([by, messages]) => ({by, to, messages})));
  const all = [
    ...servers.map(([, part]) => part.tokens), ...links.flatMap(({messages}) => messages),
  ].reduce((sum, count) => sum + count, 0);
  const width = Math.max(...servers.map(([server]) => server.length));
  return [
    `Snapshot ${name}, which began at ${from}: ${tokens(all)}`,
    ...servers.map(([server, part]) => `  ${server.padEnd(width)}  ${tokens(part.tokens)}`),
    ...links.map(({by, to, messages}) => `  ${by} → ${to}  ${listed(messages)} under way`),
  ];
}
