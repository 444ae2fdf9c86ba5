/**
 * Checks the shapes of lab 13's messages and entries, and keeps those messages from Raft's checks.
 *
 * Read next: change-rules.ts.
 */
import {refuseBox} from '../../cluster/refuse-box';
import {
  findMembersFlaw, findMessageFlaw, isMemberMessage, membersIn,
} from '../../guests/members/contract';
import type {WireText} from '../../host/box';
import type {MemberMessage} from '../../raft/members';
import type {ServerId} from '../../raft/messages';
import type {Observer} from '../../world/observer';
import type {RaftCheck, RaftWatch} from '../raft/cluster/raft-watch';

/** Raft's checks take the arrival of a new message for a timer: the server then acts by itself. */
export function watchMembers(watch: RaftWatch, now: () => number): Observer {
  return {
    effectKinds: watch.effectKinds,
    input(box, input): void {
      const isNew = input.kind === 'receive' && readMemberMessage(input.message) !== undefined;
      watch.input(box, isNew ? {...input, kind: 'timer'} : input);
    },
    effect(box, effect): void {
      const message = effect.kind === 'send' ? readMemberMessage(effect.message) : undefined;
      if (message === undefined) return watch.effect(box, effect);
      const {type, ...fields} = message;
      const rule = findMessageFlaw(type, fields);
      if (rule !== undefined) refuseBox({id: box, atMs: now()}, {did: 'sent', what: message, rule});
    },
    inputDone: (box, input) => watch.inputDone(box, input),
    crashed: (box, survivingRecords) => watch.crashed(box, survivingRecords),
  };
}

export function configurationShapes(servers: readonly ServerId[]): RaftCheck {
  return {
    logChanged({id}, _from, _removed, added, atMs): void {
      for (const {command} of added) {
        const members = membersIn(command);
        const rule = members === undefined ? undefined : findMembersFlaw(members, servers);
        if (rule !== undefined) refuseBox({id, atMs}, {did: 'appended', what: command, rule});
      }
    },
  };
}

function readMemberMessage(text: WireText): MemberMessage | undefined {
  // Most messages are Raft's own, which the watch parses anyway.
  if (!/"(PreVote|TimeoutNow)/.test(text)) return undefined;
  const message: unknown = JSON.parse(text);
  return isMemberMessage(message) ? message as MemberMessage : undefined;
}
