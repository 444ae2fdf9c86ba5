/**
 * A server of lab 13 is one of lab 7 with the command RAFT. A spare is told who leads.
 *
 * Read next: member-program.ts, in the box; raft-command.ts.
 */
import path from 'node:path';
import {findSubject, modulesOf} from '../../../scenario/subject';
import type {LeaderNews} from '../cluster';
import {MEMBERS_LAB} from '../own-servers';
import type {MakeKind} from '../server-kind';
import {MemberFrontEnd} from './raft-command';

export const makeKind: MakeKind = ({self, subject}, voters) => {
  let told: LeaderNews | undefined;
  return {
    program: path.join(__dirname, 'member-program.ts'),
    modules: modulesOf(findSubject(subject), MEMBERS_LAB),
    settings: {voters},
    hear: news => { told = news as LeaderNews; },
    frontEnd({status: own, ...parts}) {
      const leaderId = (): string | null =>
        (told?.spares.includes(self) === true ? told.leaderId : own.leaderId);
      return new MemberFrontEnd({...parts, status: {
        get role() { return own.role; },
        get currentTerm() { return own.currentTerm; },
        get leaderId() { return leaderId(); },
        now: () => ({...own.now(), leaderId: leaderId()}),
      }});
    },
  };
};
