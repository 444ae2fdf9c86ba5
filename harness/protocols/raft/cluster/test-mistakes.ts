/**
 * Finds the mistakes of a student's own scenario in its calls of the cluster.
 *
 * Promises: a wait is called impossible only if correct servers could not end it either.
 * Read next: scenario/errors/own-test-watch.ts, which asks.
 */
import type {ServerId} from '../../../raft/messages';
import type {TestCall, TestJudge, TestMistake} from '../../../scenario/protocol';
import {counted, cut} from '../../../world/text-layout';
import type {World} from '../../../world/world';
import type {TimedCluster} from './timed-cluster';

/** All arguments of these verbs are names of servers or clients. */
const TAKE_NAMES = [
  'isolate', 'heal', 'crash', 'switchOff', 'restart', 'pause', 'resume', 'cutOneWay', 'others',
];
/** The first argument of these verbs is the name of a server. */
const BEGIN_WITH_NAME = [
  'answerLate', 'appoint', 'beginRead', 'crashAfter', 'driftClock', 'elect', 'expectApplied',
  'expectCommands', 'expectCommitIndex', 'expectLog', 'expectRole', 'expectTerm', 'expectVotedFor',
  'letLead', 'nominate', 'offer', 'read', 'replicate', 'replicateAndDeliver', 'startElection',
  'submit', 'view',
];
/** The second argument of these verbs is an object with a number in this field. */
const FIELDS_BY_VERB = new Map([
  ['one', 'servers'], ['wait', 'servers'], ['appoint', 'term'], ['nominate', 'term'],
  ['runUntil', 'withinMs'],
]);
const VALUE_LENGTH_MAX = 40;

export class TestMistakes implements TestJudge {
  constructor(
    private readonly cluster: TimedCluster, private readonly world: World,
    private readonly hasTimers: boolean,
  ) {}

  findWrongArgument({owner, verb, values}: TestCall): TestMistake | undefined {
    if (owner !== 'cluster') return undefined;
    const [first, second] = values;
    if (verb === 'runFor' && !isCount(first)) {
      return wrongValue(verb, first, 'it takes milliseconds, as in runFor(1000)');
    }
    if (verb === 'partition' && !values.every(Array.isArray)) {
      return wrongValue(verb, values.find(value => !Array.isArray(value)),
        'it takes lists, as in partition([\'S1\'], [\'S2\', \'S3\'])');
    }
    for (const name of namesIn(verb, values)) {
      if (this.world.boxes.includes(name as string)) continue;
      return wrongValue(verb, name, `it takes one of the names ${this.cluster.servers.join(', ')}`);
    }
    const field = FIELDS_BY_VERB.get(verb);
    if (field === undefined || isCount(fieldOf(second, field))) return undefined;
    const example = `{${field}: ${isCount(second) ? second : 2}}`;
    const advice = `the second argument must be an object, such as ${example}`;
    return wrongValue(verb, second, advice);
  }

  findImpossibleWish(call: TestCall): TestMistake | undefined {
    if (!waitsForLeader(call)) return undefined;
    const {servers, connected} = this.cluster;
    const {verb, values: [first, second]} = call;
    const wanted = Number(verb === 'one' ? fieldOf(second, 'servers') : 0);
    const goal = wanted > 0 ? `${counted(wanted, 'server')} to apply a command` : 'a leader';
    const does = `waits for ${call.owner === 'clients' ? 'an answer' : goal}`;
    if (wanted > servers.length) return {does, advice: `the cluster has only ${servers.length}`};
    const among = verb === 'checkOneLeader' ? fieldOf(first, 'among') : undefined;
    const leaders = connected.filter(server => !Array.isArray(among) || among.includes(server));
    const reachable = Math.max(0, ...leaders.map(leader => this.countReachable(leader)));
    const majority = Math.floor(servers.length / 2) + 1;
    const only = `only ${reachable} of ${servers.length} can take part`;
    const others = 'The test has cut off, paused or crashed the rest';
    if (reachable < majority) return {does, advice: `${only}, which is no majority. ${others}`};
    const remedy = `Write {servers: ${reachable}}, or bring them back first`;
    if (reachable < wanted) return {does, advice: `${only}. ${others}. ${remedy}`};
    if (this.hasTimers || verb === 'checkOneLeader' && this.hasElectionBegun()) return undefined;
    return {
      does, advice: 'servers have no timers before lab 6, so they act only when the test tells ' +
        'them to. Use elect, submit and replicateAndDeliver',
    };
  }

  /** A short deadline or held messages may stop correct servers too. */
  isOwed(call: TestCall): boolean {
    const hasOwnLimit = call.values.some(value =>
      fieldOf(value, 'withinMs') !== undefined || fieldOf(value, 'retry') === false);
    return this.hasTimers && waitsForLeader(call) && !hasOwnLimit && !this.world.mail.isHolding;
  }

  /** Counts the server itself, and those that get its messages. */
  private countReachable(from: ServerId): number {
    const {world} = this;
    return this.cluster.servers.filter(to => to === from ||
      world.isUp(to) && !world.isPaused(to) && !world.network.isCut(from, to)).length;
  }

  private hasElectionBegun(): boolean {
    const {cluster} = this;
    return cluster.servers.some(server => cluster.view(server).state.role !== 'follower');
  }
}

function waitsForLeader({owner, verb}: TestCall): boolean {
  if (owner === 'cluster') return verb === 'one' || verb === 'checkOneLeader';
  return owner === 'clients' && verb !== 'restart';
}

function namesIn(verb: string, values: readonly unknown[]): readonly unknown[] {
  if (verb === 'partition') return values.flat();
  if (TAKE_NAMES.includes(verb)) return values;
  return BEGIN_WITH_NAME.includes(verb) ? [values[0]] : [];
}

function wrongValue(verb: string, value: unknown, advice: string): TestMistake {
  const text = cut(JSON.stringify(value) ?? 'nothing', VALUE_LENGTH_MAX);
  return {does: `passes ${text} to cluster.${verb}()`, advice};
}

function fieldOf(value: unknown, field: string): unknown {
  return Reflect.get(Object(value) as object, field);
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && value >= 0;
}
