/**
 * Your files of labs 3 to 7, fitted to a cluster in which only the voters count.
 *
 * Three places there count a majority of all machines: votes, commits and reads. Each of them asks
 * your quorum.ts instead.
 * Given. You need not change this file.
 * Read next: server.ts.
 */
import * as quorum from '#solution/members/quorum';
import type {Solution} from '../../raft/given/solution';
import type {Json, ServerId} from '../../raft/messages';
import type {RaftServer} from '../../raft/raft-server';
import type {RaftService, Service} from '../../raft/service';
import type {ReadRules, TimingRules} from '../../raft/timed-server';
import {checked, membersIn} from './contract';
import type {SnapshotData} from './contract';
import type {Member} from './member';

export function withQuorums(earlier: Solution): Solution {
  const {commit, compaction, election, replication} = earlier;
  const ofLab4 = commit.advanceCommitIndex;
  let isInQuorumFile = false;
  const advanceCommitIndex = (server: RaftServer): void => {
    if (isInQuorumFile) return ofLab4(server);
    isInQuorumFile = true;
    try {
      quorumOf(server).advanceCommitIndex(server as Member);
    } finally {
      isInQuorumFile = false;
    }
  };
  // Your lab 3 may import this function too. This does nothing to a re-export.
  Reflect.set(commit, 'advanceCommitIndex', advanceCommitIndex);
  return {
    ...earlier,
    commit: overlay(commit, {advanceCommitIndex}),
    election: overlay(election, {
      receiveRequestVoteResults: (server, from, results) =>
        quorumOf(server).receiveRequestVoteResults(server as Member, from, results),
    }),
    replication: overlay(replication, {
      // Lab 3 lets a server ignore an old leader. A trial starts no election that would depose
      // that leader, so only this refusal tells it of the later term.
      handleAppendEntries: (server, request) => {
        const results = replication.handleAppendEntries(server, request);
        const {currentTerm: term} = server.state;
        if (results !== undefined || request.term >= term) return results;
        return {term, success: false, prevLogIndex: request.prevLogIndex};
      },
    }),
    compaction: overlay(compaction, {
      takeSnapshot: (server, index, service) => {
        const configuration = (server as Member).configurationAt(index);
        return compaction.takeSnapshot(server, index, {configuration, service});
      },
    }),
    Timing: classOf(server => timingFor(new earlier.Timing(server), server as Member)),
    Reads: classOf(server => readsFor(new earlier.Reads(server), server as Member)),
    wrapService: (server, raft, create) => serviceFor(server as Member, raft, create),
  };
}

export function quorumOf(server: RaftServer): typeof quorum {
  return checked('quorum', quorum, server as Member);
}

/** Your classes of lab 13 hear of an event right after your Timing. */
function timingFor(timing: TimingRules, member: Member): TimingRules {
  return {
    start: () => timing.start(),
    electionTimerReset: () => timing.electionTimerReset(),
    entriesAppended: () => timing.entriesAppended(),
    leadershipBegan(): void {
      timing.leadershipBegan();
      member.checkQuorum?.leadershipBegan();
    },
    leadershipEnded(): void {
      timing.leadershipEnded();
      member.checkQuorum?.leadershipEnded();
      member.transfer?.leadershipEnded();
    },
    resultsReceived(from): void {
      timing.resultsReceived(from);
      member.checkQuorum?.followerAnswered(from);
      member.transfer?.followerAnswered(from);
    },
  };
}

/** Your Reads hears no answer to a round until a quorum has answered, and then hears all. */
function readsFor(reads: ReadRules, member: Member): ReadRules {
  const roundsByFollower = new Map<ServerId, number>();
  let confirmedRound = 0;
  const isConfirmed = (round: number): boolean => {
    const followers = member.others.filter(id => (roundsByFollower.get(id) ?? 0) >= round);
    return quorumOf(member).isQuorum(member, [member.self, ...followers]);
  };
  return {
    leadershipEnded: () => reads.leadershipEnded(),
    read: () => reads.read(),
    currentRound: () => reads.currentRound(),
    entriesApplied: () => reads.entriesApplied(),
    leadershipBegan(): void {
      roundsByFollower.clear();
      confirmedRound = 0;
      reads.leadershipBegan();
    },
    roundAnswered(from, round): void {
      roundsByFollower.set(from, Math.max(round, roundsByFollower.get(from) ?? 0));
      // Each request may have a round of its own, so this answer can confirm an earlier one.
      const newRounds = [...roundsByFollower.values()].filter(known => known > confirmedRound);
      const latest = newRounds.sort((a, b) => b - a).find(isConfirmed);
      if (latest === undefined) return;
      confirmedRound = latest;
      for (const id of member.others) reads.roundAnswered(id, latest);
    },
  };
}

/** A service sees a configuration entry as a no-op. During a transfer, it sees no leader. */
function serviceFor(
  member: Member, raft: RaftService, createService: (raft: RaftService) => Service,
): Service {
  const service = createService(overlay(raft, {
    get leaderId(): ServerId | null { return member.isTransferring() ? null : raft.leaderId; },
    submit: command => (member.isTransferring() ? null : raft.submit(command)),
  }));
  return {
    apply: (index, term, command) =>
      service.apply(index, term, membersIn(command) === undefined ? command : null),
    restore: (index, data: Json) => service.restore(index, (data as SnapshotData).service),
    leadershipEnded: () => service.leadershipEnded(),
    handleRequest: (request, respond) => service.handleRequest(request, respond),
  };
}

/** A spread would read every getter now, and would load a file that a stand-in has replaced. */
function overlay<Base extends object>(base: Base, changes: Partial<Base>): Base {
  return Object.create(base, Object.getOwnPropertyDescriptors<object>(changes)) as Base;
}

/** Makes a class whose `new` calls a factory. */
function classOf<Given, Made>(create: (given: Given) => Made): new (given: Given) => Made {
  const construct = (_class: object, [given]: Given[]): object => create(given!) as object;
  return new Proxy<object>(class {}, {construct}) as new (given: Given) => Made;
}
