/** Lines that many figures' stories need. */

/** @param others names with spaces between them. */
export function exchanges(server: string, others: string): string {
  return others.split(' ').map(other => `${server} and ${other} exchange messages`).join('\n');
}
