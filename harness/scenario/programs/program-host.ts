/**
 * Runs boxes in a program of any language, which reads and writes lines of JSON.
 *
 * Promises: one process serves all boxes, and each boot makes a new server in it. Its error output
 * becomes `log` effects of the input that it was handling. After a mistake against the protocol the
 * process is ended, and every further step fails with the same ProgramDied.
 * Read next: wire.ts, the lines; line-pipe.ts, the process; home-host.ts.
 */
import {setImmediate as nextTurn} from 'node:timers/promises';
import {StateReports} from '../../guests/state-reports';
import {ProgramDied, isPrint} from '../../host/box';
import type {BatchEffects, BoxId, BoxInput, Effect, Host} from '../../host/box';
import {fieldsOf} from '../../world/notation';
import {cut} from '../../world/text-layout';
import type {Timing} from './chosen-timing';
import {isJavaNotice} from './jvm-output';
import {LinePipe} from './line-pipe';
import type {Patience, StartedProgram} from './line-pipe';
import {withCallers} from './thrown-errors';
import type {Traceback} from './tracebacks';
import {
  BadAnswer, HELLO, checkGreeting, endLine, inputLine, readAnswer, readObject, withDelayRequest,
} from './wire';

/** So many inputs go one by one, to see whether the program writes to standard error. */
const INPUTS_TO_LISTEN = 300;
/** One input keeps this many of its first lines of error output, and as many of its last. */
const PRINTED_END_LINES = 500;

interface Life {
  readonly self: BoxId;
  readonly reports: StateReports;
}

export class ProgramHost implements Host {
  readonly name = 'process';
  /** Settles when the program has answered hello. @throws ProgramDied */
  readonly greeted: Promise<void>;
  /** The program wrote these lines to standard error before it answered hello. */
  startLines: readonly string[] = [];
  private readonly pipe: LinePipe;
  private readonly lives = new Map<number, Life>();
  private ended: number[] = [];
  private chosenTiming: Timing | undefined;
  private reportsDelays = false;
  private boxCount = 0;
  private inputCount = 0;
  /** Worlds that run at the same time take turns. */
  private lastStep: Promise<unknown>;

  /** @param trust a graded program may report a bug of the kit only if it has the kit's code. */
  constructor(
    started: StartedProgram, patience: Patience,
    private readonly trust: {readonly mayBlameKit: boolean} = {mayBlameKit: true},
  ) {
    this.pipe = new LinePipe(started, patience);
    this.greeted = this.greet();
    this.lastStep = this.greeted.catch(() => undefined);
  }

  get isDead(): boolean {
    return this.pipe.death !== undefined;
  }

  get death(): ProgramDied | undefined {
    return this.pipe.death;
  }

  newBox(): number {
    return this.boxCount++;
  }

  /** @param expected is given when inputs are repeated. Nobody then reads the error output. */
  step(batch: readonly BoxInput[], expected?: BatchEffects): Promise<BatchEffects> {
    const step = this.lastStep.then(() => {
      const isListening = this.pipe.hasWrittenErrors || this.inputCount < INPUTS_TO_LISTEN;
      this.inputCount += batch.length;
      return isListening && expected === undefined ? this.oneByOne(batch) : this.give(batch);
    });
    this.lastStep = step.catch(() => undefined);
    return step;
  }

  drop(box: number): void {
    if (this.lives.has(box)) this.ended.push(box);
  }

  close(): Promise<void> {
    return this.pipe.close();
  }

  private async greet(): Promise<void> {
    const [line = ''] = await this.pipe.ask([HELLO], () => 'hello');
    this.chosenTiming = this.reading(() => checkGreeting(line));
    this.reportsDelays = readObject(line)['reportsDelays'] === true;
    await nextTurn();
    // A banner belongs to no server.
    this.startLines = this.pipe.takeErrorLines().filter(text => !isJavaNotice(text));
    // A notice of the JVM is no reason to give all inputs one by one, which is slower.
    this.pipe.hasWrittenErrors = this.startLines.length > 0;
  }

  /** Error output has a pipe of its own, so only this way tells which input wrote it. */
  private async oneByOne(batch: readonly BoxInput[]): Promise<BatchEffects> {
    const effects: (readonly Effect[])[] = [];
    try {
      for (const item of batch) effects.push(...await this.give([item], {waitsForErrors: true}));
    } catch (error) {
      if (!(error instanceof ProgramDied)) throw error;
      // The effects of the batch are lost, so its earlier lines go with the last ones.
      const earlier = effects.flat().filter(isPrint).map(({line}) => line);
      if (earlier.length === 0) throw error;
      const errorLines = [...earlier, ...error.errorLines];
      throw new ProgramDied(error.message, error.cause, errorLines).withStack(error.stackOfProgram);
    }
    return effects;
  }

  private async give(
    batch: readonly BoxInput[], {waitsForErrors = false} = {},
  ): Promise<BatchEffects> {
    const {pipe, lives, ended, chosenTiming} = this;
    this.ended = [];
    for (const {box, spec} of batch) {
      if (spec === undefined) continue;
      lives.set(box, {self: spec.id, reports: new StateReports({chosenTiming})});
    }
    // The ends come last: a box may have been dropped while its input waited for its turn.
    const lines = [
      ...batch.map(({box, input}) => {
        const line = inputLine(box, lives.get(box)?.self ?? '', input, chosenTiming);
        return this.reportsDelays ? withDelayRequest(line, input) : line;
      }),
      ...ended.map(endLine),
    ];
    const answers = await pipe.ask(lines, position => this.nameOf(batch[position]));
    const effects = this.reading(() => {
      // The lines are read in order, because a broken answer may spill into the later ones.
      const ofBatch = batch.map(({box, input}, n) =>
        readAnswer(answers[n]!, input, lives.get(box)?.reports ?? new StateReports()));
      answers.slice(batch.length).forEach(readObject);
      return ofBatch;
    });
    for (const box of ended) lives.delete(box);
    if (!this.trust.mayBlameKit) takeBlameFromKit(effects);
    const hasThrown = effects.some(([first]) => first?.kind === 'fault');
    if (waitsForErrors || hasThrown) await nextTurn();
    if (hasThrown) addCallers(effects, pipe.takeTracebacks());
    const printed = pipe.takeErrorLines(PRINTED_END_LINES);
    effects.at(-1)?.unshift(...printed.map(line => ({kind: 'log', line} as const)));
    return effects;
  }

  private reading<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      throw error instanceof BadAnswer ? this.pipe.die(error.message, 'output') : error;
    }
  }

  private nameOf(item: BoxInput | undefined): string {
    if (item === undefined) return 'the end of a server';
    const {box, input} = item;
    const self = this.lives.get(box)?.self;
    switch (input.kind) {
      case 'boot': return `the boot of ${self}`;
      case 'timer': return `the timer of ${self}`;
      case 'call': return `${input.method} at ${self}`;
      case 'receive': {
        const type = cut(String(fieldsOf(input.message)?.['type']), 40);
        return `${type} from ${input.from} to ${self}`;
      }
    }
  }
}

function takeBlameFromKit(effects: readonly Effect[][]): void {
  for (const ofInput of effects) {
    const [fault] = ofInput;
    if (fault?.kind === 'fault' && fault.fault === 'kit') ofInput[0] = {...fault, fault: 'throw'};
  }
}

/** Earlier starters print a traceback for each error, and answer only with its last line. */
function addCallers(effects: readonly Effect[][], tracebacks: readonly Traceback[]): void {
  for (const ofInput of effects) {
    const [fault] = ofInput;
    if (fault?.kind !== 'fault' || fault.stack.length > 1) continue;
    const candidates = tracebacks.map(traceback => withCallers(fault, traceback));
    ofInput[0] = candidates.find(candidate => candidate !== fault) ?? fault;
  }
}
