/**
 * MULTI and EXEC: a transaction is refused as a whole, in Redis's own words.
 *
 * An entry of the log holds one operation on one key, so there is nothing that could be done at
 * once or not at all. Redis refuses a transaction when one of its commands was refused; here every
 * command in it is.
 * Promises: nothing between MULTI and EXEC is carried out, and every client library learns so.
 * Read next: client-connection.ts, which refuses the commands in between.
 */
import {RefusedRequest} from './command';
import type {Command, CommandCall} from './command';
import {OK} from './resp-replies';
import type {Reply} from './resp-replies';

export const NOT_IN_TRANSACTION = 'ERR this store has no transactions: nothing between MULTI and ' +
  'EXEC is carried out';

/** These end a transaction, or begin another; all others are part of it. */
export const AROUND_TRANSACTIONS: ReadonlySet<string> =
  new Set(['multi', 'exec', 'discard', 'quit', 'reset']);

function multi({client}: CommandCall): Reply {
  if (client.transaction !== null) throw new RefusedRequest('ERR MULTI calls can not be nested');
  client.transaction = {refused: 0};
  return OK;
}

function exec({client}: CommandCall): Reply {
  const {transaction} = client;
  if (transaction === null) throw new RefusedRequest('ERR EXEC without MULTI');
  client.transaction = null;
  if (transaction.refused === 0) return [];
  throw new RefusedRequest('EXECABORT Transaction discarded because of previous errors.');
}

function discard({client}: CommandCall): Reply {
  if (client.transaction === null) throw new RefusedRequest('ERR DISCARD without MULTI');
  client.transaction = null;
  return OK;
}

export const transactionCommands: readonly Command[] = [
  {
    name: 'multi', arity: 1, kind: 'local', run: multi,
    summary: 'Begins a transaction that is refused: there are none.',
  },
  {name: 'exec', arity: 1, kind: 'local', summary: 'Says that nothing was done.', run: exec},
  {name: 'discard', arity: 1, kind: 'local', summary: 'Ends a transaction.', run: discard},
  {
    name: 'watch', arity: -2, kind: 'local', summary: 'Refused: there are no transactions.',
    run: () => ({error: 'ERR this store has no transactions: CAS compares and sets one key'}),
  },
  {name: 'unwatch', arity: 1, kind: 'local', summary: 'Does nothing.', run: () => OK},
];
