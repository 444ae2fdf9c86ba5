/**
 * Three servers elect a leader. Each of them runs this code.
 *
 * Read next: labs/warm-up/README.md.
 */

/** This server wants to lead. */
export function campaign(server: Server): void {
  if (server.votedFor !== null) return;
  server.votedFor = server.name;
  server.role = 'candidate';
  server.sendToOthers('VoteForMe');
}

/** Step 1. Another server asks for this server's vote. */
export function onVoteForMe(server: Server, candidate: string): void {
  server.votedFor = candidate;
  server.send(candidate, 'Yes');
}

/** A vote arrives. With its own vote, this server has two of three. */
export function onYes(server: Server): void {
  server.role = 'leader';
}

/** Step 2. This runs every 100 ms while the server is a candidate. */
export function onTimeout(server: Server): void {
  // So far, it only waits.
}

export interface Server {
  readonly name: string;
  role: 'follower' | 'candidate' | 'leader';
  votedFor: string | null;
  send(to: string, message: 'VoteForMe' | 'Yes'): void;
  sendToOthers(message: 'VoteForMe' | 'Yes'): void;
}
