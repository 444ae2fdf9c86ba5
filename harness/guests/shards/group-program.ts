/**
 * The given half of a group: servers that have agreed on the order of all commands, in one box.
 *
 * Promises: two servers run your functions. One goes on for ever. The other one starts again before
 * each command: it loads your file again, and gets its memory as JSON. Both must come to the same.
 * Given. You need not change this file.
 * Read next: skeleton/shards/shard-server.ts.
 */
import * as rules from '#solution/shards/shard-server';
import type {Configuration, Group, ShardData} from '#solution/shards/shard-server';
import type {Json} from '#raft';
import type {Guest, GuestContext} from '../../host/guest';
import {refuseValue, requireData, requireReply, shown, textOfJson} from './contract';
import type {Answer, Asked} from './messages';
import {perform} from './perform';
import {withCheckedCalls} from './typed-calls';

type Memory = Group['memory'];
type Rules = typeof rules;

const FUNCTIONS = {
  Do: 'handleCommand', Freeze: 'freeze', Install: 'install', Drop: 'drop',
} as const;

export function boot(context: GuestContext): Guest {
  return withCheckedCalls(context, new GroupProgram(context));
}

class GroupProgram implements Guest {
  private readonly running: Group;
  private readonly first: Configuration;
  /** The memory of both, as text. */
  private remembered: string;
  /** Questions that wait while the group acts as if it had no leader. */
  private stalled: (readonly [from: string, message: Json])[] | undefined;

  constructor(private readonly context: GuestContext) {
    const {self, settings: {first}} = context;
    this.first = (first as object as {readonly current: Configuration}).current;
    this.running = groupWith(self, rules.startGroup(self, structuredClone(this.first)));
    this.remembered = this.textOf(this.running, 'startGroup');
  }

  receive(from: string, message: Json): void {
    const asked = message as object as Asked;
    if (!(asked.type in FUNCTIONS)) return;
    if (this.stalled !== undefined) this.stalled.push([from, message]);
    else this.context.send(from, {...this.answer(asked), id: asked.id});
  }

  /** `stall` stands in for an election. Any other call asks for the memory. */
  call(callId: number, method: string, given: Json): void {
    if (method !== 'stall') return this.context.result(callId, JSON.parse(this.remembered) as Json);
    this.stall((given as {readonly forMs: number}).forMs);
    this.context.result(callId, null);
  }

  private stall(forMs: number): void {
    if (this.stalled !== undefined) return;
    this.stalled = [];
    setTimeout(() => {
      const {stalled = []} = this;
      this.stalled = undefined;
      for (const [from, message] of stalled) this.receive(from, message);
    }, forMs);
  }

  private answer(asked: Asked): Answer {
    const name = FUNCTIONS[asked.type as keyof typeof FUNCTIONS];
    const {running} = this;
    const answer = carryOut(running, asked);
    const text = textOfJson(answer, 'its answer', {file: 'shard-server', function: name});
    const remembered = this.textOf(running, name);
    if (this.context.settings['isSearched'] !== true) {
      expectSame({answer: text, memory: remembered}, this.afterRestart(asked, name), running, name);
    }
    this.remembered = remembered;
    return JSON.parse(text) as Answer;
  }

  /** A real server starts the same way: it calls `startGroup`, and then restores a snapshot. */
  private afterRestart(asked: Asked, name: string): Reaction {
    const {context, context: {self}} = this;
    const code = context.loadAgain('#solution/shards/shard-server') as Rules;
    code.startGroup(self, structuredClone(this.first));
    const restarted = groupWith(self, JSON.parse(this.remembered) as Memory);
    const answer = JSON.stringify(carryOut(restarted, asked, code));
    return {answer, memory: this.textOf(restarted, name)};
  }

  private textOf({memory}: Group, name: string): string {
    return textOfJson(memory, 'memory', {file: 'shard-server', function: name});
  }
}

/** As the servers of a group are told to, one command after the other. */
export function carryOut(group: Group, asked: Asked, code: Rules = rules): Answer {
  // A message is read by each server for itself.
  const command = structuredClone(asked);
  switch (command.type) {
    case 'Do': {
      const {shard, session, operation} = command;
      const reply = code.handleCommand(group, shard, {session, operation});
      return {type: 'Done', ...requireReply(reply)};
    }
    case 'Freeze': {
      const data = requireData(code.freeze(group, command.shard, command.number));
      return {type: 'Frozen', data: data as Json};
    }
    case 'Install': {
      const {shard, number, data} = command;
      code.install(group, shard, number, data as object as ShardData);
      return {type: 'Installed'};
    }
    default:
      if (command.type === 'Drop') code.drop(group, command.shard, command.number);
      return {type: 'Dropped'};
  }
}

export function groupWith(id: string, memory: Memory): Group {
  return {id, memory, perform};
}

interface Reaction {
  readonly answer: string;
  readonly memory: string;
}

/** @throws ContractError */
function expectSame(
  running: Reaction, restarted: Reaction, {memory}: Group, name: string,
): void {
  const what = (['answer', 'memory'] as const).find(one => running[one] !== restarted[one]);
  if (what === undefined) return;
  const [one, other] = [running, restarted].map(({[what]: text}) => JSON.parse(text) as Json);
  const path = pathOfDifference(one!, other!);
  const [here, there] = [one!, other!].map(value => shown(valueAt(value, path)));
  const place = [what, ...path].join('.');
  const shared = sharedIn(memory);
  const reason = shared === undefined
    ? 'a restart keeps group.memory, and loses every variable outside of it'
    : `${shared.join(' and ')} are the same object, but a restart turns it into two copies`;
  refuseValue({file: 'shard-server', function: name},
    `was the last to run, and now ${place} is ${here} on one server of the group, and ${there} ` +
    `on another one, which has restarted from its JSON: ${reason}`);
}

/** Two places of a memory with the same object. */
function sharedIn(memory: Memory): readonly [string, string] | undefined {
  const places = new Map<object, string>();
  const look = (value: unknown, place: string): readonly [string, string] | undefined => {
    if (!(value instanceof Object)) return undefined;
    const former = places.get(value);
    if (former !== undefined) return [former, place];
    places.set(value, place);
    for (const [key, inner] of Object.entries(value)) {
      const found = look(inner, `${place}.${key}`);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return look(memory, 'memory');
}

type Path = readonly string[];

/** Leads to the first value that is another one in both. */
function pathOfDifference(one: Json, other: Json): Path {
  if (!(one instanceof Object) || !(other instanceof Object)) return [];
  const keys = new Set([...Object.keys(one), ...Object.keys(other)]);
  for (const key of keys) {
    const [here, there] = [valueAt(one, [key]), valueAt(other, [key])];
    if (JSON.stringify(here) === JSON.stringify(there)) continue;
    return here === undefined || there === undefined ? [key]
      : [key, ...pathOfDifference(here, there)];
  }
  return [];
}

function valueAt(value: Json, path: Path): Json | undefined {
  return path.reduce<Json | undefined>((inner, key) =>
    inner instanceof Object ? (inner as {readonly [name: string]: Json})[key] : undefined, value);
}
