/**
 * A process with two clients, which are made from one loaded copy of the student's kv-client.ts.
 *
 * Promises: both clients exist before either is called. Results go only to the client that last
 * sent a request with their clientId.
 * Read next: client.ts; tests/7-kv/c-two-clients.ts, which plays the servers.
 */
import type {Guest, GuestContext} from '../host/guest';
import {acrossBox} from '../host/json';
import type {KvSession} from '../raft/kv-messages';
import type {Json} from '../raft/messages';
import {boot as bootClient} from './client';

/** The call `create` takes the names of the clients. Any other call is an operation of `client`. */
interface Given {
  readonly names: readonly string[];
  readonly client: string;
}

export function boot(context: GuestContext): Guest {
  const clientsByName = new Map<string, Guest>();
  const namesById = new Map<string, string>();
  const create = (self: string): Guest => bootClient({
    ...context, self,
    send: (to, message) => {
      namesById.set(idIn(message as Json), self);
      context.send(to, message);
    },
  });
  return {
    receive: (from, message) =>
      clientsByName.get(namesById.get(idIn(message))!)!.receive(from, message),
    call: (callId, method, given) => {
      const {names, client} = acrossBox<Given>(given);
      if (method !== 'create') return clientsByName.get(client)!.call(callId, method, given);
      for (const name of names) clientsByName.set(name, create(name));
      context.result(callId, null);
    },
  };
}

function idIn(message: Json): string {
  return acrossBox<KvSession>(message).clientId;
}
