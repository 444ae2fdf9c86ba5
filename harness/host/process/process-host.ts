/**
 * Runs boxes in a process of their own: what a grader uses.
 *
 * One line of JSON carries a batch there, one line carries its effects back. Worlds that run at the
 * same time wait for each other and share a line, so they cost one round trip together.
 * Promises: the other side sends behaviour, never verdicts; what it sends is checked for shape and
 * size here. If it dies, floods or stays silent, every waiting world learns why (HostDied). Only
 * an answer that is to the last letter what was expected is not read: that was checked before.
 * Under Deno, a slow input costs the process. Another takes its place, and no world notices.
 * Read next: process-guest.ts, the other side.
 */
import {HostDied, KitDamaged} from '../box';
import type {BatchEffects, BoxInput, BoxSpec} from '../box';
import {BoxHistories} from './box-histories';
import type {Inputs} from './box-histories';
import {Deadline} from './deadline';
import {deathBeforeGreeting, deathBy, tookTooMuchMemory} from './death';
import type {Death} from './death';
import {TooMuch, checkEffects} from './effect-shape';
import {listenToGuest, startGuest} from './guest-start';
import type {GuestProcess} from './guest-start';
import {InputLines} from './input-line';
import {QUESTION_MARK, QuestionLine} from './question-line';
import {checkWhatRan} from '../reach';
import type {WatchedHost, WhatRan} from '../reach';
import {AFRESH} from '../realm';

export interface ProcessHostOptions {
  /** Wall-clock ms for one answer; a backstop, far above what any honest answer takes. */
  readonly deadlineMs?: number;
  /** MB of heap of the other process. */
  readonly heapMb?: number;
  /** CPU time one input may take before it counts as stuck, in ms. */
  readonly inputCpuMs?: number;
  /** Another program than process-guest.js: how the tests try what a bad one can do. */
  readonly guestFile?: string;
  /** Where the other process lives, if it is shut in. */
  readonly elsewhere?: Elsewhere;
  /**
   * Whether no thread looks for inputs that never end: it takes as long to start as all else. An
   * input that takes too long ends the process, or the deadline does.
   */
  readonly isUnguarded?: boolean;
  /** Whether to note which statements run; see `whatRan`. */
  readonly isWatched?: boolean;
  /** Answers what a box asks in the middle of an input. */
  readonly questions?: (line: string) => Promise<string>;
}

/** A sandbox, as a host sees it. */
export interface Elsewhere {
  readonly usesDeno?: boolean;
  /** Starts process-guest.js there. It may be called again once that process is gone. */
  start(options: readonly string[]): GuestProcess;
  /** Reports a process that has ended by itself, before it could run any code of a box. */
  failedToStart?(reason: string): void | Promise<void>;
  /** What a file of this side is called there. @throws Error if it is not there. */
  pathOf(file: string): string;
  /** Ends the process, and whatever it has started. */
  kill(): void;
  /** Whether it was ended there since it used too much memory. Asked once the process is gone. */
  tookTooMuch(): boolean;
  /** Called once the last process is gone; settled when nothing of it is left. */
  ended(): Promise<void>;
}

/** An answer may hold thousands of steps, and a busy machine stretches each of them. */
const DEADLINE_MS = 120_000;
/** The first answer also takes the start of the process, which a busy machine makes long. */
const FIRST_ANSWER_TIMES = 4;
/** Characters of one answer. */
const ANSWER_LIMIT = 32 * 1024 * 1024;
/** MB of objects in a process that runs servers. */
export const HEAP_MB = 512;

interface Waiting extends Inputs {
  readonly expected: BatchEffects | undefined;
  resolve(effects: BatchEffects): void;
  reject(error: Error): void;
}

interface Reporting {
  readonly isAfresh: boolean;
  resolve(ran: WhatRan): void;
  reject(error: Error): void;
}

export class ProcessHost implements WatchedHost {
  readonly name = 'process';
  private child: GuestProcess;
  /** Statements of the student's files, as each realm of the other side told them last. */
  private readonly statements = new Map<boolean, WhatRan['statements']>();
  private readonly deadlineMs: number;
  private readonly heapMb: number;
  private readonly elsewhere: Elsewhere | undefined;
  private boxCount = 0;
  private dropped: number[] = [];
  private queued: Waiting[] = [];
  private asked: Waiting[] = [];
  /** Worlds that may ask together next: those that were just answered, and those that waited. */
  private together = 0;
  private turn: NodeJS.Immediate | undefined;
  private lines = new InputLines();
  /** Import tables with the names that their files have on the other side. */
  private readonly tablesThere = new Map<BoxSpec['modules'], BoxSpec['modules']>();
  private answer: string[] = [];
  private answerLength = 0;
  private hasAnswered = false;
  private deadline: Deadline;
  private readonly questions: QuestionLine | undefined;
  private death: HostDied | undefined;
  private reporting: Reporting | undefined;
  private readonly ended: Promise<void>;
  private readonly histories: BoxHistories | undefined;
  /** True while a process with a slow input is being ended. */
  private isReplacing = false;
  /** Present while its successor catches up. */
  private replays: Inputs[] | undefined;

  constructor(private readonly options: ProcessHostOptions = {}) {
    this.deadlineMs = options.deadlineMs ?? DEADLINE_MS;
    this.heapMb = options.heapMb ?? HEAP_MB;
    this.elsewhere = options.elsewhere;
    const isReplaceable = this.elsewhere?.usesDeno === true && options.isUnguarded !== true;
    this.histories = isReplaceable ? new BoxHistories(options.questions !== undefined) : undefined;
    this.child = startGuest(options, this.heapMb);
    this.deadline = this.deadlineOf(FIRST_ANSWER_TIMES * this.deadlineMs);
    this.questions = options.questions === undefined ? undefined : this.lineFor(options.questions);
    this.ended = this.followChild().then(() => this.elsewhere?.ended());
    // The error reaches the caller that closes the host.
    this.ended.catch(() => undefined);
  }

  /** Settles when the process and all its successors are gone. */
  private followChild(): Promise<void> {
    const {child} = this;
    const hasSpoken = listenToGuest(child, chunk => this.receive(chunk));
    child.stdin.on('error', () => undefined);
    return new Promise<void>(resolve => {
      child.on('exit', (code, signal) => {
        if (this.isReplacing && this.death === undefined) return resolve(this.startSuccessor());
        resolve(this.noteExit(code, signal, hasSpoken));
      });
      child.on('error', error => {
        this.die(deathAtStart(error));
        resolve();
      });
    });
  }

  private async noteExit(
    code: number | null, signal: NodeJS.Signals | null, hasSpoken: Promise<boolean>,
  ): Promise<void> {
    // A program that replaces the guest need not greet.
    const mustGreet = this.death === undefined && this.options.guestFile === undefined;
    if (mustGreet && !await hasSpoken && this.death === undefined) {
      const death = deathBeforeGreeting(code, signal);
      await this.elsewhere?.failedToStart?.(death.said);
      return this.die(death);
    }
    this.die(this.elsewhere?.tookTooMuch() === true
      ? tookTooMuchMemory(this.heapMb) : deathBy(code, signal, this.heapMb));
  }

  /** The deadline of the interrupted line keeps running. */
  private startSuccessor(): Promise<void> {
    this.isReplacing = false;
    try {
      this.child = startGuest(this.options, this.heapMb);
    } catch (error) {
      this.die(deathAtStart(error as Error));
      return Promise.resolve();
    }
    const gone = this.followChild();
    this.lines = new InputLines();
    this.replays = this.histories?.listReplays();
    this.catchUp();
    return gone;
  }

  private catchUp(): void {
    const replay = this.replays?.shift();
    if (replay !== undefined) {
      this.child.stdin.write(`${this.lines.replayLineOf(replay.batch, replay.isAfresh)}\n`);
      return;
    }
    this.replays = undefined;
    this.sendAsked([]);
  }

  /** Of the other process. */
  get pid(): number | undefined {
    return this.child.pid;
  }

  newBox(): number {
    return this.boxCount++;
  }

  /**
   * Boxes in the same process that share no built-in object with all others, so nothing that was
   * left on those is there. See fresh-realm.ts for what they do share.
   */
  get afresh(): WatchedHost {
    return {
      name: this.name,
      newBox: () => this.newBox(),
      step: batch => this.give(batch, {isAfresh: true}),
      drop: box => this.drop(box),
      whatRan: () => this.askWhatRan(true),
      close: () => Promise.resolve(),
    };
  }

  step(batch: readonly BoxInput[], expected?: BatchEffects): Promise<BatchEffects> {
    return this.give(batch, {isAfresh: false, expected});
  }

  private give(
    batch: readonly BoxInput[],
    {isAfresh, expected}: Pick<Waiting, 'isAfresh'> & Partial<Pick<Waiting, 'expected'>>,
  ): Promise<BatchEffects> {
    return new Promise((resolve, reject) => {
      if (this.death !== undefined) return reject(this.death);
      const translated = this.elsewhere === undefined ? batch
        : batch.map(item => item.spec === undefined ? item : this.translated(item, item.spec));
      this.queued.push({batch: translated, isAfresh, expected, resolve, reject});
      if (this.asked.length > 0) return;
      if (this.queued.length === this.together) this.ask();
      // The first of all: others may begin in the same turn of the loop.
      else if (this.together === 0) this.turn ??= setImmediate(() => this.ask());
    });
  }

  drop(box: number): void {
    this.dropped.push(box);
  }

  whatRan(): Promise<WhatRan> {
    return this.askWhatRan(false);
  }

  private askWhatRan(isAfresh: boolean): Promise<WhatRan> {
    return new Promise((resolve, reject) => {
      if (this.death !== undefined) return reject(this.death);
      if (this.asked.length > 0 || this.queued.length > 0) {
        throw new Error('boxes are at work: what ran is asked when they rest');
      }
      this.together = 0;
      this.reporting = {isAfresh, resolve, reject};
      this.deadline.start();
      this.child.stdin.write(`${isAfresh ? AFRESH : '{'}"drop":[],"inputs":[],"whatRan":true}\n`);
    });
  }

  close(): Promise<void> {
    this.die({said: 'the host was closed'});
    return this.ended;
  }

  private ask(): void {
    clearImmediate(this.turn);
    this.turn = undefined;
    this.together = 0;
    if (this.death !== undefined || this.asked.length > 0 || this.queued.length === 0) return;
    const [first] = this.queued;
    const isAfresh = first?.isAfresh === true;
    this.asked = this.queued.filter(waiting => waiting.isAfresh === isAfresh);
    this.queued = this.queued.filter(waiting => waiting.isAfresh !== isAfresh);
    this.histories?.forget(this.dropped);
    this.deadline.start();
    this.sendAsked(this.dropped);
    this.dropped = [];
  }

  private sendAsked(drop: readonly number[]): void {
    const first = this.asked[0]!;
    const inputs = this.asked.length === 1 ? first.batch : this.asked.flatMap(({batch}) => batch);
    this.child.stdin.write(`${this.lines.lineOf(drop, inputs, first.isAfresh)}\n`);
  }

  private receive(chunk: string): void {
    if (this.death !== undefined) return;
    const startsQuestion = this.answerLength === 0 && chunk.startsWith(QUESTION_MARK);
    if (this.questions !== undefined && (startsQuestion || this.questions.isOpen)) {
      this.questions.receive(chunk);
      return;
    }
    const end = chunk.indexOf('\n');
    const wasAsked = this.asked.length > 0 || this.reporting !== undefined;
    if (!wasAsked || (end !== -1 && end !== chunk.length - 1)) {
      this.die({said: 'the servers\' process said something it was not asked', cause: 'output'});
      return;
    }
    this.answerLength += chunk.length;
    if (this.answerLength > ANSWER_LIMIT) {
      this.die({said: `an answer of more than ${ANSWER_LIMIT / 1024 / 1024} MB`, cause: 'output'});
      return;
    }
    this.answer.push(end === -1 ? chunk : chunk.slice(0, end));
    if (end !== -1) this.takeLine();
  }

  private takeLine(): void {
    const line = this.answer.join('');
    this.answer = [];
    this.answerLength = 0;
    if (this.replays !== undefined) return this.catchUp();
    const marked = this.histories?.markSlow(line, this.asked);
    if (marked === undefined) return this.deliver(line);
    this.asked = marked;
    this.isReplacing = true;
    this.child.stdout.destroy();
    this.elsewhere?.kill();
  }

  private deadlineOf(limitMs: number): Deadline {
    return new Deadline(limitMs, () => {
      const said = `it took too long: no answer within ${this.deadlineMs / 1000} s of real time`;
      this.die({said, cause: 'time'});
    });
  }

  private deliver(line: string): void {
    this.deadline.stop();
    if (!this.hasAnswered) this.deadline = this.deadlineOf(this.deadlineMs);
    this.hasAnswered = true;
    if (this.reporting !== undefined) {
      this.report(line, this.reporting);
      return;
    }
    const {asked} = this;
    const count = asked.reduce((sum, waiting) => sum + waiting.batch.length, 0);
    const expected = asked.length === 1 ? asked[0]?.expected : undefined;
    let effects: BatchEffects;
    try {
      effects = expected !== undefined && line === JSON.stringify(expected)
        ? expected : checkEffects(line, count);
    } catch (error) {
      this.die(deathByAnswer(error as Error));
      return;
    }
    for (const waiting of asked) this.histories?.note(waiting);
    this.asked = [];
    this.together = asked.length + this.queued.length;
    let taken = 0;
    for (const {batch, resolve} of asked) {
      resolve(asked.length === 1 ? effects : effects.slice(taken, taken + batch.length));
      taken += batch.length;
    }
    // A line costs more than all that is in it. Most worlds step again at once; one whose test goes
    // on does so in the next turn of the loop, and one that is over never does.
    this.turn = setImmediate(() => { this.turn = setImmediate(() => this.ask()); });
  }

  private report(line: string, {isAfresh, resolve}: Reporting): void {
    try {
      const told = checkWhatRan(line, this.statements.get(isAfresh) ?? []);
      this.statements.set(isAfresh, told.statements);
      resolve(told);
      this.reporting = undefined;
    } catch (error) {
      this.die({said: `the servers' process does not say what ran: ${(error as Error).message}`});
    }
  }

  /** Asks a box that waits for an answer something in its turn. */
  interject(line: string): Promise<string> {
    if (this.questions === undefined) throw new Error('this host was not to be asked');
    return this.questions.interject(line);
  }

  private lineFor(answer: (line: string) => Promise<string>): QuestionLine {
    const isAtWork = (): boolean => this.death === undefined && this.asked.length > 0;
    return new QuestionLine({write: text => this.child.stdin.write(text)}, {
      answer,
      turn: whose => {
        if (!isAtWork()) this.die({said: 'it asked while it had nothing to do', cause: 'output'});
        else if (whose === 'ours') this.deadline.pause();
        else this.deadline.resume();
        return isAtWork();
      },
      spoil: reason => this.die({said: reason, cause: 'output'}),
    });
  }

  /** The other side knows files by its own names. */
  private translated(item: BoxInput, spec: BoxSpec): BoxInput {
    const pathOf = (file: string): string => this.elsewhere?.pathOf(file) ?? file;
    let modules = this.tablesThere.get(spec.modules);
    if (modules === undefined) {
      modules = Object.fromEntries(Object.entries(spec.modules).map(([name, source]) =>
        [name, {...source, file: pathOf(source.file)}] as const));
      this.tablesThere.set(spec.modules, modules);
    }
    return {...item, spec: {...spec, program: pathOf(spec.program), modules}};
  }

  private die({said, cause}: Death): void {
    if (this.death !== undefined) return;
    this.death = new HostDied(said, cause);
    this.deadline.stop();
    if (this.elsewhere === undefined) this.child.kill('SIGKILL');
    else this.elsewhere.kill();
    for (const {reject} of [...this.asked, ...this.queued]) reject(this.death);
    this.reporting?.reject(this.death);
    this.reporting = undefined;
    this.asked = [];
    this.queued = [];
  }
}

function deathAtStart({message}: Error): Death {
  return {said: `the servers' process cannot start: ${message}`};
}

/** A student's process could blame the kit falsely, so the grader's control has to decide that. */
function deathByAnswer(error: Error): Death {
  if (error instanceof KitDamaged) return {said: `it ${error.message}`};
  const cause = error instanceof TooMuch ? 'output' : 'process';
  return {said: `the servers' process sent what no box can send: ${error.message}`, cause};
}
