/**
 * The given half of a server in lab 13. It hands messages and calls to your new classes.
 *
 * Promises: a test that stops at a step makes no class of a later step.
 * Given. You need not change this file.
 * Read next: member.ts, which your code is given; earlier-labs.ts.
 */
import {ContractError} from '../../host/guest';
import type {Guest, GuestContext} from '../../host/guest';
import {ServerProgram} from '../../raft/given/server';
import type {Solution} from '../../raft/given/solution';
import type {MemberChange, MemberMessage} from '../../raft/members';
import type {Json, RaftMessage, ServerId} from '../../raft/messages';
import {solution} from '../server';
import {checked} from './contract';
import type {Feature} from './contract';
import {quorumOf, withQuorums} from './earlier-labs';
import {Member} from './member';

type Class<Made> = new (member: Member) => Made;

const TAKE_IT_OUT = 'take that out: lab 13 replaces it, and the earlier labs pass without it.';

export function boot(context: GuestContext): Guest {
  return new MemberProgram(context, solution);
}

export class MemberProgram extends ServerProgram {
  readonly member: Member;
  private readonly results: {readonly callId: number; readonly value: Json}[] = [];

  constructor(context: GuestContext, earlier: Solution) {
    const fitted = withQuorums(earlier);
    const member = new Member(context, fitted);
    super(context, fitted, member);
    this.member = member;
    // Your own calls of isQuorum are not checked, and would take a promise for a yes.
    quorumOf(member).isQuorum(member, []);
    member.preVote = this.create('pre-vote', 'PreVote');
    member.checkQuorum = this.create('check-quorum', 'CheckQuorum');
    member.transfer = this.create('transfer', 'Transfer');
  }

  override get isUnsettled(): boolean {
    const {newMessages, state} = this.member;
    const hasSteppedDown = this.ledTerm !== -1 && state.role !== 'leader';
    return super.isUnsettled || newMessages.length > 0 || hasSteppedDown;
  }

  override receive(from: ServerId, json: Json): void {
    const {preVote, transfer, state} = this.member;
    const message = json as MemberMessage | RaftMessage;
    if (message.type === 'PreVote') return this.answerPreVote(from, message);
    if (message.type === 'PreVoteResults') {
      const {type: _type, ...results} = message;
      return preVote?.receivePreVoteResults(from, results);
    }
    if (message.type === 'TimeoutNow') return transfer?.handleTimeoutNow({term: message.term});
    super.receive(from, json);
    const isFromLeader = message.type === 'AppendEntries' || message.type === 'InstallSnapshot';
    if (isFromLeader && message.term === state.currentTerm) preVote?.leaderHeard();
    const isIgnored = message.type === 'RequestVote' && message.term > state.currentTerm;
    if (isIgnored && transfer !== undefined) refuseIgnoredCandidate(from, message.term);
  }

  override call(callId: number, method: string, given: Json): void {
    const value = this.answerCall(method, given ?? {});
    if (value === undefined) super.call(callId, method, given);
    else this.results.push({callId, value});
  }

  override settle(isAgain?: boolean): void {
    const {member, context} = this;
    const {state} = member;
    const hasStayedInTerm = state.role !== 'leader' && state.currentTerm === this.ledTerm;
    if (hasStayedInTerm && member.steppedDownInTerm !== this.ledTerm) refuseOwnStepDown();
    super.settle(isAgain);
    // A leader reports its last commit before it leaves. A follower could not have made it.
    if (state.role === 'leader' && !member.mayLead()) {
      member.stepDown();
      super.settle(true);
    }
    for (const {to, message} of member.newMessages.splice(0)) context.send(to, message);
    for (const {callId, value} of this.results.splice(0)) context.result(callId, value);
  }

  private create<Made extends object>(file: Feature, name: string): Made | undefined {
    if (!this.member.has(file)) return undefined;
    const classes = require(`#solution/members/${file}`) as Record<string, Class<Made>>;
    return checked(file, new classes[name]!(this.member), this.member);
  }

  private answerPreVote(from: ServerId, message: MemberMessage & {type: 'PreVote'}): void {
    const {type: _type, ...request} = message;
    const results = this.member.preVote?.handlePreVote(request);
    if (results === undefined) return;
    this.member.newMessages.push({to: from, message: {type: 'PreVoteResults', ...results}});
  }

  /** Returns undefined for a call that the given half of the earlier labs answers. */
  private answerCall(method: string, given: Json): Json | undefined {
    const {member} = this;
    if (method === 'startElection') {
      member.standForElection();
      return {currentTerm: member.state.currentTerm, role: member.state.role};
    }
    if (method === 'submit' && member.isTransferring()) return {notLeader: true, leaderId: null};
    if (method !== 'change' && method !== 'transfer') return undefined;
    if (member.state.role !== 'leader') return {refusal: 'not leader'};
    if (member.isTransferring()) return {refusal: 'busy'};
    if (method === 'transfer') {
      const {target} = given as {target: ServerId};
      const hasBegun = member.servers.includes(target) && member.transfer?.transferTo(target);
      return hasBegun === true ? {target} : {refusal: 'invalid'};
    }
    const answer = member.change(given as MemberChange);
    return typeof answer === 'number' ? {index: answer} : {refusal: answer};
  }
}

function refuseIgnoredCandidate(candidate: ServerId, term: number): never {
  throw new ContractError(
    `handleRequestVote ignored ${candidate}, a candidate of the later term ${term}, which would ` +
      `block a leadership transfer. If it ignores candidates while it hears a leader, ${
        TAKE_IT_OUT}`, {module: '#solution/election', function: 'handleRequestVote'});
}

function refuseOwnStepDown(): never {
  throw new ContractError(
    'leadershipBegan or a timer ended a leadership without server.stepDown(). Call that in ' +
      `check-quorum.ts. If your lab 6 steps down when too few servers answer, ${TAKE_IT_OUT}`,
    {module: '#solution/timing', function: 'leadershipBegan'});
}
