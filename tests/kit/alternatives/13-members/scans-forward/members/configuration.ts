/**
 * Reads the log from its start, keeps the members sorted, and gives its refusals in another order.
 * A learner never stands.
 */
import type {ChangeRefusal, Configuration, MemberChange, MemberServer, Members} from '#raft';

export function configurationAt(server: MemberServer, lastIndex: number): Configuration {
  let found = server.snapshotConfiguration ?? server.firstConfiguration;
  for (let index = server.state.log.lastIncludedIndex + 1; index <= lastIndex; index++) {
    const members = server.membersAt(index);
    if (members !== undefined) found = {...members, index};
  }
  const {voters, learners, index} = found;
  return {index, learners: learners.toSorted(), voters: voters.toSorted()};
}

export function changeFor(server: MemberServer, {kind, id}: MemberChange): Members | ChangeRefusal {
  const {log, commitIndex, currentTerm, matchIndex} = server.state;
  const voters = new Set(server.configuration.voters);
  const learners = new Set(server.configuration.learners);
  const storedIndex = id === server.self ? log.lastIndex : matchIndex[id] ?? 0;
  if (kind === 'promote' && storedIndex < commitIndex) return 'behind';
  const wasVoter = voters.delete(id);
  const wasLearner = learners.delete(id);
  const fits = {add: !wasVoter && !wasLearner, promote: wasLearner, remove: wasVoter || wasLearner};
  if (!fits[kind]) return 'invalid';
  const isCommitted = configurationAt(server, commitIndex).index === server.configuration.index;
  if (!isCommitted || log.termAt(commitIndex) !== currentTerm) return 'busy';
  if (kind === 'add') learners.add(id);
  if (kind === 'promote') voters.add(id);
  return {voters: [...voters].reverse(), learners: [...learners].reverse()};
}

export function mayLead(server: MemberServer): boolean {
  const {self, configuration, state} = server;
  if (configuration.voters.includes(self)) return true;
  if (configuration.index <= state.commitIndex) return false;
  return configurationAt(server, configuration.index - 1).voters.includes(self);
}
