/**
 * The conditions under which students' Raft handlers return early.
 *
 * Each is an expression in which `state` is the server's state.
 * Read next: cases/replication.ts.
 */
type Conditions = Readonly<Record<string, string>>;

export const ALWAYS: Conditions = {always: 'true'};

export const ROLES: Conditions = {
  'as follower': 'state.role === "follower"',
  'as candidate': 'state.role === "candidate"',
  'as leader': 'state.role === "leader"',
  'unless follower': 'state.role !== "follower"',
  'unless candidate': 'state.role !== "candidate"',
  'unless leader': 'state.role !== "leader"',
};

export const MEMORIES: Conditions = {
  'with a known leader': 'state.leaderId !== null',
  'after a vote': 'state.votedFor !== null',
  'with an empty log': 'state.log.lastIndex === 0',
  'with entries': 'state.log.lastIndex > 0',
};

/** @param term the expression for the message's term. */
export function compareTerms(term: string): Conditions {
  return {
    'in an earlier term': `${term} < state.currentTerm`,
    'in the same term': `${term} === state.currentTerm`,
    'in a later term': `${term} > state.currentTerm`,
    'in another term': `${term} !== state.currentTerm`,
  };
}
