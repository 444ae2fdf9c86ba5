/**
 * The deadlocks of the models that the tests ask about.
 *
 * They are written down, because a search for them would give the solution away.
 * Read next: explorer.ts.
 */
const SERVERS = ['S1', 'S2', 'S3'];

const FINISHED_VOTES = SERVERS.flatMap(S1 =>
  SERVERS.flatMap(S2 =>
    SERVERS.map(S3 => ({S1, S2, S3}))));

const ABANDONED_COMMITS = [
  {S1: 'is ready', S2: 'is ready'},
  {S1: 'is ready', S2: 'aborted'},
  {S1: 'is ready', S2: 'committed'},
  {S1: 'aborted', S2: 'is ready'},
  {S1: 'aborted', S2: 'aborted'},
  {S1: 'committed', S2: 'is ready'},
  {S1: 'committed', S2: 'committed'},
].map(servers => ({coordinator: 'is gone', ...servers}));

export const DEADLOCKS_BY_MODEL: Readonly<Record<string, readonly unknown[]>> = {
  stone: ['a stone'],
  vase: ['broken'],
  vote: FINISHED_VOTES,
  commit: ABANDONED_COMMITS,
};
