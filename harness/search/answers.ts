/**
 * What single servers do: each pair of a server's state and an input is asked once, and remembered.
 *
 * A search of millions of clusters has some thousand such pairs, so what the code under test costs
 * hardly matters, nor where it runs.
 * Promises: a box is brought to a state by the inputs that led there first. One that has answered
 * is in a known state again, and goes on from there. All inputs come at the instant 0.
 * Read next: search.ts, which asks.
 */
import type {BoxId, Effect, Host, Input, WireText} from '../host/box';
import type {Json} from '../host/json';
import {Boxes} from './boxes';
import type {Life, Told} from './boxes';
import {AS_THEY_ARE, writtenWith} from './names';
import type {Names} from './names';
import {Parts} from './parts';
import type {Act, Protocol, ServerState, Step} from './protocol';

/** A server's state, and all that is known of what it does next. */
export interface KnownState extends ServerState {
  readonly id: number;
  readonly hashes: Int32Array;
  readonly age: number;
  /** Since its last boot. */
  readonly inputs: readonly Input[];
  /**
   * By number of the input: 0 if nobody asked, else the answer's number; below 0 if the server was
   * as before afterwards.
   */
  answers: Int32Array;
  /** A running box that is in this state, if there is one. */
  box: number | undefined;
  /** Inputs that need no message and are not bounded. */
  readonly free: readonly number[];
  /** By bound, then by how many of its kind there were: the input, or -1. */
  readonly bounded: readonly (readonly number[])[];
}

/** One of the things that can happen to a server. */
export interface KnownInput {
  readonly act: Act;
  /** Its place among the protocol's bounds; -1 if there may be any number. */
  readonly bound: number;
}

export interface Answer {
  readonly id: number;
  /** Of the act; see `KnownInput`. */
  readonly bound: number;
  readonly before: KnownState;
  /** Undefined if the server cannot go on. */
  readonly after: KnownState | undefined;
  /** Hashes of the state after it, less those of the state before. */
  readonly change: Int32Array;
  /** Messages and facts, by number. */
  readonly sent: readonly number[];
  readonly step: Step;
}

export interface Booted {
  /** Undefined if the server did not come up. */
  readonly state: KnownState | undefined;
  readonly step: Step;
}

/** The answer to an input that does nothing at all. */
export const SILENT = -1;

export interface Question {
  readonly state: KnownState;
  readonly input: number;
}

export interface AnswersOptions {
  readonly protocol: Protocol;
  readonly names: Names;
  readonly host: Host;
  /** Whether a server that has crashed is never in the same state as one that has not. */
  readonly tellsLives: boolean;
}

/** What a server does, as far as others can see it. */
export interface Reaction {
  readonly after: KnownState | undefined;
  /** Messages, by number. */
  readonly sent: readonly number[];
}

export class Answers {
  readonly protocol: Protocol;
  readonly boxes: Boxes;
  readonly parts: Parts;
  /** By number; the first two stand for no answer and for any that is `SILENT`. */
  readonly all: (Answer | undefined)[] = [undefined, undefined];
  readonly states: KnownState[] = [];
  /** By server. */
  readonly inputs: KnownInput[][];
  /** Goals that some step has reached. */
  readonly goals = new Set<string>();
  private readonly byText = new Map<string, KnownState>();
  /** Those that have a box, the oldest first. */
  private readonly waiting: KnownState[] = [];
  private readonly inputByAct = new Map<string, number>();
  private readonly names: Names;
  /** By bound, how many such acts any search makes. */
  private readonly mostOf: readonly number[];

  constructor(private readonly options: AnswersOptions) {
    const {protocol, names, host} = options;
    this.protocol = protocol;
    this.names = names;
    this.boxes = new Boxes(protocol, host);
    this.parts = new Parts(protocol, names, act => this.inputOf(act, -1));
    this.inputs = protocol.servers.map(() => []);
    this.mostOf = protocol.bounds.map(({most}, bound) =>
      Math.max(most, ...(protocol.stages ?? []).map(stage => stage.most[bound]!)));
  }

  /** Boots all servers for the first time. */
  async boot(): Promise<readonly Booted[]> {
    const {protocol} = this;
    const lifeOf = (server: BoxId): Life =>
      ({server, inputs: [this.boxes.bootInput(protocol.firstDisk(server), 0)]});
    return this.boxes.inTurn(protocol.servers, lifeOf, (server, life, told) => {
      const state = this.stateAfter(life, told, protocol.firstDisk(server));
      const [input] = life.inputs;
      return {state, step: {act: {kind: 'boot', server}, input: input!, effects: told.effects}};
    });
  }

  /** Asks servers what they do. */
  async ask(questions: readonly Question[]): Promise<readonly Answer[]> {
    const lifeOf = (question: Question): Life => {
      const {state} = question;
      const act = this.actOf(question);
      const former = act.kind === 'restart' ? [] : state.inputs;
      const box = act.kind === 'restart' ? undefined : state.box;
      if (box !== undefined) state.box = undefined;
      return {server: state.server, inputs: [...former, this.boxes.inputFor(act, state)], box};
    };
    return this.boxes.inTurn(questions, lifeOf, (question, life, told) => {
      const {state: before, input: number} = question;
      const after = this.stateAfter(life, told, before.disk);
      const step = {act: this.actOf(question), input: life.inputs.at(-1)!, effects: told.effects};
      return this.remember(before, number, step, after);
    });
  }

  /** What is known of a server's answer; undefined if nobody asked, or it could not go on. */
  expected({state, input}: Question): Reaction | undefined {
    const number = state.answers[input] ?? 0;
    if (number === SILENT) return {after: state, sent: []};
    const {after, sent = []} = this.all[Math.abs(number)] ?? {};
    if (after === undefined) return undefined;
    return {after, sent: sent.filter(part => this.parts.all[part]!.fact === undefined)};
  }

  /** The same, as a box has just done it, if its state is one that is known. */
  seen(life: Life, told: Told, {disk}: KnownState): Reaction {
    const state = this.readState(told.inspected);
    const text = state === undefined ? ''
      : this.partFor(life, state, recordsAfter(disk, told.effects)).text;
    return {after: this.byText.get(text), sent: this.messagesIn(life.server, told.effects)};
  }

  /** The number of an act among its server's inputs. */
  inputOf(act: Act, bound: number): number {
    const text = JSON.stringify(act);
    let number = this.inputByAct.get(text);
    if (number === undefined) {
      const inputs = this.inputs[this.placeOf(act.server)]!;
      number = inputs.push({act, bound}) - 1;
      this.inputByAct.set(text, number);
    }
    return number;
  }

  /** The same of an act that some server was given; -1 if none was. */
  knownInput(act: Act): number {
    return this.inputByAct.get(JSON.stringify(act)) ?? -1;
  }

  actOf({state, input}: Question): Act {
    return this.inputsOf(state)[input]!.act;
  }

  inputsOf({server}: KnownState): readonly KnownInput[] {
    return this.inputs[this.placeOf(server)]!;
  }

  /** The act of a message's arriving. */
  arrivalOf(part: number): Act {
    const {to, input} = this.parts.all[part]!;
    return this.inputs[to]![input]!.act;
  }

  /** How many numbers the hashes of anything have. */
  get width(): number {
    return this.names.width;
  }

  placeOf(server: BoxId): number {
    return this.protocol.servers.indexOf(server);
  }

  private remember(
    before: KnownState, input: number, step: Step, after: KnownState | undefined,
  ): Answer {
    const {protocol, names} = this;
    const sent = this.messagesIn(before.server, step.effects);
    if (after !== undefined) {
      const change = {act: step.act, effects: step.effects, before, after};
      for (const fact of protocol.factsOf(change)) sent.push(this.parts.fact(fact));
      for (const goal of protocol.goalsOf(change)) this.goals.add(goal);
    }
    const change = new Int32Array(names.width);
    if (after !== undefined) {
      for (let n = 0; n < change.length; n++) change[n] = after.hashes[n]! - before.hashes[n]!;
    }
    const id = this.all.length;
    const {bound} = this.inputs[this.placeOf(before.server)]![input]!;
    const answer: Answer = {id, bound, before, after, change, sent, step};
    this.all.push(answer);
    if (input >= before.answers.length) before.answers = grown(before.answers, input);
    const isStill = after === before;
    before.answers[input] = !isStill ? id : answer.sent.length === 0 ? SILENT : -id;
    return answer;
  }

  /** What a server does next is known by this: its state, and what is on its disk. */
  private stateAfter(
    life: Life, {effects, inspected, box}: Told, former: readonly WireText[],
  ): KnownState | undefined {
    const {server, inputs} = life;
    const state = this.readState(inspected);
    if (state === undefined) {
      this.boxes.drop(box);
      return undefined;
    }
    const {text, part, ...told} = this.partFor(life, state, recordsAfter(former, effects));
    let known = this.byText.get(text);
    if (known === undefined) {
      known = this.newState({server, ...told}, this.names.hashesOf(part), inputs);
      this.byText.set(text, known);
    }
    this.keepBox(known, box);
    return known;
  }

  /** A box may report any JSON as its state. One that the protocol cannot read ends this path. */
  private readState(inspected: WireText | undefined): Json | undefined {
    if (inspected === undefined) return undefined;
    try {
      return this.protocol.stateOf(JSON.parse(inspected) as Json) ?? undefined;
    } catch (error) {
      if (error instanceof TypeError) return undefined;
      throw error;
    }
  }

  private partFor(
    {server, inputs: [boot]}: Life, state: Json, records: readonly WireText[],
  ): Omit<ServerState, 'server'> & {readonly part: Json; readonly text: string} {
    const disk = this.protocol.shortened(records);
    const hasCrashed = boot?.kind === 'boot' && boot.incarnation > 0;
    const part: Json = {
      server, state, disk: disk.map(record => JSON.parse(record) as Json),
      ...this.options.tellsLives ? {hasCrashed} : {},
    };
    return {state, disk, part, text: writtenWith(AS_THEY_ARE, part)};
  }

  /** Each once, by number. */
  private messagesIn(server: BoxId, effects: readonly Effect[]): number[] {
    const sent = effects.flatMap(effect => effect.kind !== 'send' ? []
      : [this.parts.message(server, effect.to, effect.message)]);
    return [...new Set(sent.filter(part => part >= 0))];
  }

  private newState(
    one: ServerState, hashes: Int32Array, inputs: readonly Input[],
  ): KnownState {
    const {protocol, states} = this;
    const known: KnownState = {
      ...one, id: states.length, hashes, inputs, age: protocol.ageOf(one),
      answers: new Int32Array(16), box: undefined,
      free: protocol.free(one).map(act => this.inputOf(act, -1)),
      bounded: this.mostOf.map((length, bound) => Array.from({length}, (_, nth) => {
        const act = protocol.bounded(one, bound, nth);
        return act === undefined ? -1 : this.inputOf(act, bound);
      })),
    };
    states.push(known);
    return known;
  }

  /** A box that has answered waits for the next question about the state it is in. */
  private keepBox(state: KnownState, box: number): void {
    if (state.box !== undefined) return this.boxes.drop(box);
    state.box = box;
    this.waiting.push(state);
    if (this.waiting.length <= BOXES_KEPT) return;
    const oldest = this.waiting.shift()!;
    if (oldest.box === undefined) return;
    this.boxes.drop(oldest.box);
    oldest.box = undefined;
  }
}

/** Boxes that wait for questions. */
const BOXES_KEPT = 50;

function recordsAfter(
  former: readonly WireText[], effects: readonly Effect[],
): readonly WireText[] {
  let records = former;
  for (const effect of effects) {
    if (effect.kind === 'append') records = [...records, effect.record];
    if (effect.kind === 'rewrite') records = effect.records;
  }
  return records;
}

function grown(former: Int32Array, place: number): Int32Array {
  const answers = new Int32Array(2 * Math.max(former.length, place));
  answers.set(former);
  return answers;
}
