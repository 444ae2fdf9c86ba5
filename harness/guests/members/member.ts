/**
 * The server that your files of lab 13 are given.
 *
 * Your code of labs 3 to 7 still sends to all machines. This server drops what goes to non-members.
 * Promises: a file of yours is loaded only when a test reaches it.
 * Given. You need not change this file.
 * Read next: server.ts, which calls your classes.
 */
import type {CheckQuorum} from '#solution/members/check-quorum';
import type {PreVote} from '#solution/members/pre-vote';
import type {Transfer} from '#solution/members/transfer';
import {becomeFollower} from '#solution/terms';
import {ContractError} from '../../host/guest';
import {acrossBox} from '../../host/json';
import {showResult} from '../../raft/given/contract';
import type {Culprit} from '../../raft/given/contract';
import {GivenServer} from '../../raft/given/given-server';
import type {ServerContext} from '../../raft/given/given-server';
import type {Solution} from '../../raft/given/solution';
import type {
  ChangeRefusal, Configuration, MemberChange, MemberMessage, MemberServer, Members,
  PreVoteArguments,
} from '../../raft/members';
import type {ServerId} from '../../raft/messages';
import {VOTERS_MIN, checked, findMessageFlaw, hasFeature, inMembers, membersIn} from './contract';
import type {Feature, MemberSettings, SnapshotData} from './contract';

type ConfigurationFile = typeof import('#solution/members/configuration');

type KnownConfiguration = {readonly configuration: Configuration} &
  Readonly<Record<'lastIncludedIndex' | 'lastIndex' | 'lastTerm' | 'commitIndex', number>>;

export class Member extends GivenServer implements MemberServer {
  readonly firstConfiguration: Configuration;
  /** The new messages wait here until the input is over. */
  readonly newMessages: {readonly to: ServerId; readonly message: MemberMessage}[] = [];
  /** The last term in which `stepDown` ended a leadership. */
  steppedDownInTerm = -1;
  /** Each of your classes is made only if the test has reached its step. */
  preVote: PreVote | undefined;
  checkQuorum: CheckQuorum | undefined;
  transfer: Transfer | undefined;
  private readonly memberSettings: MemberSettings;
  private known: KnownConfiguration | undefined;

  constructor(context: ServerContext, solution: Solution) {
    super(context, solution);
    this.memberSettings = acrossBox<MemberSettings>(context.settings);
    this.firstConfiguration = freeze({voters: this.memberSettings.voters, learners: [], index: 0});
  }

  has(feature: Feature): boolean {
    return hasFeature(this.memberSettings, feature);
  }

  get configuration(): Configuration {
    const {log, commitIndex} = this.state;
    const {lastIncludedIndex, lastIndex, lastTerm} = log;
    const configuration = this.findUnchanged() ?? this.configurationAt(lastIndex);
    this.known = {configuration, lastIncludedIndex, lastIndex, lastTerm, commitIndex};
    return configuration;
  }

  get snapshotConfiguration(): Configuration | undefined {
    return (this.state.snapshot?.data as SnapshotData | undefined)?.configuration;
  }

  membersAt(index: number): Members | undefined {
    const {log} = this.state;
    const isInLog = index > log.lastIncludedIndex && index <= log.lastIndex;
    return isInLog ? membersIn(log.entryAt(index)?.command) : undefined;
  }

  configurationAt(index: number): Configuration {
    if (!this.has('changes')) return this.firstConfiguration;
    return freeze(this.configurationFile.configurationAt(this, index));
  }

  mayLead(): boolean {
    if (!this.has('leaving')) return this.configuration.voters.includes(this.self);
    return this.configurationFile.mayLead(this);
  }

  isTransferring(): boolean {
    return this.state.role === 'leader' && this.transfer?.isTransferring() === true;
  }

  /** Makes a change on a leader, and returns the index of its entry. */
  change({kind, id}: MemberChange): number | ChangeRefusal {
    const {voters} = this.configuration;
    const isTooFew = kind === 'remove' && voters.includes(id) && voters.length <= VOTERS_MIN;
    const isKnown = ['add', 'promote', 'remove'].includes(kind) && this.servers.includes(id);
    if (isTooFew || !isKnown) return 'invalid';
    const next = this.configurationFile.changeFor(this, {kind, id});
    if (typeof next !== 'string') {
      return this.append({members: {voters: [...next.voters], learners: [...next.learners]}});
    }
    // Lab 6 lets a leader put off its no-op, but a change waits for an entry of this term.
    if (this.state.log.lastTerm !== this.state.currentTerm) this.append(null);
    return next;
  }

  /** Your Timing calls this when the election timer runs out. */
  override startElection(): void {
    const {role, currentTerm} = this.state;
    if (role === 'leader') return;
    // A candidate has lost its election. Timing may have asked for votes just now, and would go on.
    if (role === 'candidate') becomeFollower(this, currentTerm);
    this.outgoing = this.outgoing.filter(({message}) => message.type !== 'RequestVote');
    this.resetElectionTimer();
    // A removed learner hears of no later term, and would send clients to its last leader for ever.
    if (!this.mayLead()) this.state.leaderId = null;
    else if (this.preVote === undefined) this.standForElection();
    else this.preVote.beginTrial();
  }

  standForElection(): void {
    if (this.mayLead()) super.startElection();
  }

  stepDown(): void {
    const {state} = this;
    if (state.role !== 'leader') return;
    this.steppedDownInTerm = state.currentTerm;
    becomeFollower(this, state.currentTerm);
    state.leaderId = null;
  }

  sendPreVote(voter: ServerId, request: PreVoteArguments): void {
    this.queue(voter, {...request, type: 'PreVote'}, inMembers('pre-vote', 'beginTrial'));
  }

  sendTimeoutNow(target: ServerId): void {
    const {currentTerm: term} = this.state;
    this.queue(target, {type: 'TimeoutNow', term}, inMembers('transfer', 'transferTo'));
  }

  override sendRequestVote(voter: ServerId): void {
    if (this.configuration.voters.includes(voter)) super.sendRequestVote(voter);
  }

  override sendAppendEntries(follower: ServerId): void {
    if (this.isMember(follower)) super.sendAppendEntries(follower);
  }

  override sendHeartbeat(follower: ServerId): void {
    if (this.isMember(follower)) super.sendHeartbeat(follower);
  }

  private get configurationFile(): ConfigurationFile {
    const file = require('#solution/members/configuration') as ConfigurationFile;
    return checked('configuration', file, this);
  }

  private isMember(id: ServerId): boolean {
    const {voters, learners} = this.configuration;
    return voters.includes(id) || learners.includes(id);
  }

  private queue(to: ServerId, message: MemberMessage, culprit: Culprit): void {
    const {type, ...fields} = message;
    const flaw = this.others.includes(to) ? findMessageFlaw(type, fields)
      : `it goes to another server, one of ${this.others.join(', ')}`;
    if (flaw !== undefined) {
      const call = `server.send${type} cannot send ${showResult(to)} ${showResult(fields)}`;
      throw new ContractError(`${call}: ${flaw}.`, {...culprit, isOnStack: true});
    }
    this.newMessages.push({to, message});
  }

  /** Your configurationAt may walk the whole log, so ordinary entries do not make it run again. */
  private findUnchanged(): Configuration | undefined {
    const {known, state: {log, commitIndex}} = this;
    if (known?.lastIncludedIndex !== log.lastIncludedIndex) return undefined;
    if (known.lastIndex > log.lastIndex) return undefined;
    const isAtEnd = known.lastIndex === log.lastIndex;
    if ((isAtEnd ? log.lastTerm : log.termAt(known.lastIndex)) !== known.lastTerm) return undefined;
    const firstNew = known.commitIndex === commitIndex ? known.lastIndex : known.commitIndex;
    for (let index = firstNew + 1; index <= log.lastIndex; index++) {
      if (this.membersAt(index) !== undefined) return undefined;
    }
    return known.configuration;
  }
}

/** A configuration is shared with the log and the snapshot, so nobody may change it. */
function freeze({voters, learners, index}: Configuration): Configuration {
  return Object.freeze({
    voters: Object.freeze([...voters]), learners: Object.freeze([...learners]), index,
  });
}
