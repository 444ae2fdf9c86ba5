/**
 * A server of the smallest vote there is: it gives one vote, and forgets it in a crash.
 */
import type {Guest, GuestContext} from '../../../../harness/host/guest';

interface Message {
  readonly type: 'Ask' | 'Yes';
}

export function boot(context: GuestContext<Message>): Guest<Message> {
  const {self: own} = context;
  let votedFor: string | null = null;
  const voters: Record<string, true> = {};
  return {
    receive: (from, {type}) => {
      if (type === 'Yes') voters[from] = true;
      if (type !== 'Ask' || votedFor !== null) return;
      votedFor = from;
      context.send(from, {type: 'Yes'});
    },
    call: (callId, method) => {
      if (method === 'stand' && votedFor === null) {
        votedFor = own;
        voters[own] = true;
        for (const other of context.servers) if (other !== own) context.send(other, {type: 'Ask'});
      }
      context.result(callId, {votedFor, voters});
    },
    settle: () => {
      if (Object.keys(voters).length === 2) context.changed({role: 'winner'});
    },
  };
}
