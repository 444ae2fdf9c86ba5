/**
 * The given half of a server in lab 13. It hands messages and calls to your new classes.
 *
 * Promises: a test that stops at a step makes no class of a later step.
 * Given. You need not change this file.
 * Read next: member.ts, which your code is given; earlier-labs.ts.
 */
import type {CheckQuorum} from '#solution/members/check-quorum';
import type {PreVote} from '#solution/members/pre-vote';
import type {Transfer} from '#solution/members/transfer';
import {ContractError} from '../../host/guest';
import type {Guest, GuestContext} from '../../host/guest';
import {ServerProgram} from '../../raft/given/server';
import type {Solution} from '../../raft/given/solution';
import type {MemberChange, MemberMessage} from '../../raft/members';
import type {Json, RaftMessage, ServerId} from '../../raft/messages';
import {solution} from '../server';
import {checked} from './contract';
import {quorumOf, withQuorums} from './earlier-labs';
import {Member} from './member';

const TAKE_IT_OUT = 'take that out: lab 13 replaces it, and the earlier labs pass without it.';

export function boot(context: GuestContext): Guest {
  return new MemberProgram(context, solution);
}

export class MemberProgram implements Guest {
  readonly member: Member;
  readonly checkQuorum: CheckQuorum | undefined;
  readonly transfer: Transfer | undefined;
  private readonly program: ServerProgram;
  private readonly preVote: PreVote | undefined;
  private readonly answers: {readonly callId: number; readonly value: Json}[] = [];
  /** The term that this server led at the end of the last input, or -1. */
  private ledTerm = -1;

  constructor(private readonly context: GuestContext, earlier: Solution) {
    const fitted = withQuorums(earlier, this);
    const member = new Member(context, fitted);
    this.member = member;
    this.program = new ServerProgram(context, fitted, member);
    // Your own calls of isQuorum are not checked, and would take a promise for a yes.
    quorumOf(member).isQuorum(member, []);
    if (member.has('pre-vote')) {
      const file = require('#solution/members/pre-vote') as {PreVote: typeof PreVote};
      this.preVote = checked('pre-vote', new file.PreVote(member), member);
      member.onElectionTimeout = () => this.preVote?.beginTrial();
    }
    if (member.has('check-quorum')) {
      const file = require('#solution/members/check-quorum') as {CheckQuorum: typeof CheckQuorum};
      this.checkQuorum = checked('check-quorum', new file.CheckQuorum(member), member);
    }
    if (member.has('transfer')) {
      const file = require('#solution/members/transfer') as {Transfer: typeof Transfer};
      this.transfer = checked('transfer', new file.Transfer(member), member);
    }
  }

  get isUnsettled(): boolean {
    const {newMessages, state} = this.member;
    const hasSteppedDown = this.ledTerm !== -1 && state.role !== 'leader';
    return this.program.isUnsettled || newMessages.length > 0 || hasSteppedDown;
  }

  get hasMore(): boolean {
    return this.program.hasMore;
  }

  isTransferring(): boolean {
    return this.member.state.role === 'leader' && this.transfer?.isTransferring() === true;
  }

  receive(from: ServerId, json: Json): void {
    const message = json as MemberMessage | RaftMessage;
    if (message.type === 'PreVote') return this.answerPreVote(from, message);
    if (message.type === 'PreVoteResults') {
      const {type: _type, ...results} = message;
      return this.preVote?.receivePreVoteResults(from, results);
    }
    if (message.type === 'TimeoutNow') return this.transfer?.handleTimeoutNow({term: message.term});
    this.program.receive(from, json);
    const {currentTerm} = this.member.state;
    const isFromLeader = message.type === 'AppendEntries' || message.type === 'InstallSnapshot';
    if (isFromLeader && message.term === currentTerm) this.preVote?.leaderHeard();
    const isIgnored = message.type === 'RequestVote' && message.term > currentTerm;
    if (isIgnored && this.member.has('transfer')) refuseIgnoredCandidate(from, message.term);
  }

  call(callId: number, method: string, given: Json): void {
    const value = this.answerCall(method, given ?? {});
    if (value === undefined) this.program.call(callId, method, given);
    else this.answers.push({callId, value});
  }

  settle(isAgain?: boolean): void {
    const {member, program, context} = this;
    const {state} = member;
    const hasStayedInTerm = state.role !== 'leader' && state.currentTerm === this.ledTerm;
    if (hasStayedInTerm && member.steppedDownInTerm !== this.ledTerm) refuseOwnStepDown();
    program.settle(isAgain);
    // A leader reports its last commit before it leaves. A follower could not have made it.
    if (state.role === 'leader' && !member.mayLead()) {
      member.stepDown();
      program.settle(true);
    }
    this.ledTerm = state.role === 'leader' ? state.currentTerm : -1;
    for (const {to, message} of member.newMessages.splice(0)) context.send(to, message);
    for (const {callId, value} of this.answers.splice(0)) context.result(callId, value);
  }

  private answerPreVote(from: ServerId, message: MemberMessage & {type: 'PreVote'}): void {
    if (this.preVote === undefined) return;
    const {type: _type, ...request} = message;
    const results = this.preVote.handlePreVote(request);
    this.member.newMessages.push({to: from, message: {type: 'PreVoteResults', ...results}});
  }

  /** Returns undefined for a call that the given half of the earlier labs answers. */
  private answerCall(method: string, given: Json): Json | undefined {
    const {member} = this;
    if (method === 'startElection') {
      member.standForElection();
      return {currentTerm: member.state.currentTerm, role: member.state.role};
    }
    if (method === 'submit' && this.isTransferring()) return {notLeader: true, leaderId: null};
    if (method !== 'change' && method !== 'transfer') return undefined;
    if (member.state.role !== 'leader') return {refusal: 'not leader'};
    if (this.isTransferring()) return {refusal: 'busy'};
    if (method === 'transfer') {
      const {target} = given as {target: ServerId};
      const hasBegun = member.servers.includes(target) && this.transfer?.transferTo(target);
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
