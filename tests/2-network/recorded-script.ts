/**
 * Scripts of lab 2 as a story: operations wait until an expectation asks, and each is told.
 *
 * Promises: what the test did stands in the trace, at its virtual time. An operation that throws
 * although nothing allows it ends the test with the student's own frames.
 * Read next: network-script.ts and framing-script.ts, the words tests are written in.
 */
import type {Answer, Operation, ScriptValue, Thrown} from '../../harness/guests/scripted/script';
import type {Scene} from '../../harness/scenario/definition';
import {observedText, patternOf} from '../../harness/world/broken-rule';
import type {Observation} from '../../harness/world/broken-rule';
import {LabFailure} from '../../harness/world/lab-failure';
import type {Comparison, Fact} from '../../harness/world/lab-failure';
import type {Rule} from './rules';

/** An operation, what a reader of the trace is told of it, and how much time it takes. */
export interface ToldOperation {
  readonly operation: Operation;
  /** 'S1 sends "a" to S2' */
  readonly told: string;
  /** Left out of the trace: one of hundreds, or the making of what every test needs. */
  readonly silent?: boolean;
  readonly passMs?: number;
  /** What it may be refused with, all the same: a receiver may be given frozen objects. */
  readonly mayThrow?: RegExp;
}

export interface BrokenRule {
  /** 'S2 received "a" from S1': the first half of the claim. */
  readonly what: Observation;
  readonly facts: readonly Fact[];
  readonly compared?: Comparison;
  readonly hint?: string | undefined;
  readonly thrown?: Thrown;
  /** The way in which the rule broke, if its ways differ in what they harm. */
  readonly form?: string;
}

const MAY_NOT_THROW: Rule = {
  id: 'network-throws-nothing', rule: 'this is valid, so it must not throw',
  source: 'harness/raft/network-interface.ts',
  why: 'The specification lists the calls that must throw, and this is not one of them. An ' +
    'unexpected error crashes the server.',
};

const PLAIN: Rule = {
  id: 'network-hands-out-json', rule: 'the result must be plain JSON',
  source: 'harness/raft/messages.ts',
  why: 'A real network carries text. A value that JSON cannot express would not arrive.',
};

const ENDLESS = 'Does receive() remove what it returns, and return undefined in the end, not null?';
const MISSING = 'Was a message received before this, or logged, as {from, message}?';

export class RecordedScript {
  private waiting: ToldOperation[] = [];
  private timersSet = 0;

  constructor(protected readonly scene: Scene) {
    scene.world.observe({
      effect: (_box, effect) => {
        if (effect.kind === 'arm' && effect.atMs !== null) this.timersSet++;
      },
    });
  }

  /** How often the code under test has set the box's alarm, by a timer of any kind. */
  protected timers(): number {
    return this.timersSet;
  }

  protected add(...operations: readonly ToldOperation[]): void {
    this.waiting.push(...operations);
  }

  /** Runs all that waits and gives the last answer. @throws LabFailure if any of it threw */
  protected async ask(last: ToldOperation): Promise<Answer> {
    this.add(last);
    const answer = (await this.runAll()).at(-1);
    if (answer === undefined) throw new Error('a script without an answer');
    return answer;
  }

  /** As `ask`, but the last operation may throw: that it does is what the test is about. */
  protected async attempt(last: ToldOperation): Promise<Answer> {
    await this.runAll();
    this.tell(last);
    const [answer] = await this.scene.object.run([last.operation]);
    if (answer === undefined) throw new Error('a script without an answer');
    return answer;
  }

  /** The world's time passes with the script's, so that a timer set by mistake is seen to fire. */
  protected async runAll(): Promise<readonly Answer[]> {
    const answers: Answer[] = [];
    while (this.waiting.length > 0) {
      const end = this.waiting.findIndex(({passMs}) => passMs !== undefined) + 1;
      const part = this.waiting.splice(0, end === 0 ? this.waiting.length : end);
      answers.push(...await this.runPart(part));
      const passMs = part.at(-1)?.passMs ?? 0;
      if (passMs > 0) await this.scene.world.run(this.scene.world.nowMs + passMs);
    }
    return answers;
  }

  private async runPart(part: readonly ToldOperation[]): Promise<readonly Answer[]> {
    for (const each of part) this.tell(each);
    const answers = await this.scene.object.run(part.map(({operation}) => operation));
    answers.forEach((answer, n) => {
      const {told = '', mayThrow} = part[n] ?? {};
      if ('threw' in answer && !mayThrow?.test(answer.threw.message)) {
        this.failThrown(part[n]!, answer.threw);
      }
      if ('refused' in answer) {
        this.break(PLAIN, {what: `In "${told}" ${answer.refused}`, facts: []});
      }
    });
    return answers;
  }

  private tell({operation, told, silent}: ToldOperation): void {
    if (silent !== true) this.scene.world.act(told, {kind: 'step', operation});
  }

  private failThrown({operation, told}: ToldOperation, thrown: Thrown): never {
    // An error that no line of the student's has thrown comes from the kit, which could not go on.
    const isOfKit = thrown.frames.length === 0;
    const endless = isOfKit && 'drain' in operation;
    const missing = isOfKit && 'set' in operation && told !== '';
    const what = missing ? 'found nothing to change' : `threw ${thrown.name}: ${thrown.message}`;
    const outcome = `step "${told}" ${what.replace(/\.$/, '')}`;
    this.break(MAY_NOT_THROW, {
      what: {text: `The test's ${outcome}`, storedAs: `The ${outcome}`}, facts: [], thrown,
      hint: endless ? ENDLESS : missing ? MISSING : undefined,
    });
  }

  protected break(rule: Rule, {what, facts, compared, hint, thrown, form}: BrokenRule): never {
    const {nowMs} = this.scene.world;
    throw new LabFailure({
      kind: 'contract', rule: rule.id, found: patternOf(what),
      ...(form === undefined ? {} : {form}),
      claim: `${observedText(what)} — ${rule.rule}.`,
      facts: facts.map(fact => ({...fact, atMs: nowMs})),
      compared,
      why: {source: rule.source ?? '§2', text: rule.why},
      ...(hint === undefined ? {} : {hint}),
      ...(rule.origin === undefined || thrown !== undefined ? {} : {origin: rule.origin}),
      ...(thrown === undefined ? {} : {stack: this.scene.object.framesOf(thrown)}),
    });
  }
}

const SHOWN_LENGTH_MAX = 60;

/** A value as short JSON. */
export function shown(value: unknown): string {
  const text = JSON.stringify(value) as string | undefined ?? 'undefined';
  return cut(text);
}

/** An argument as a test writes it down: a kept value and what JSON cannot say by their names. */
export function written(value: ScriptValue): string {
  const byName = (_key: string, part: unknown): unknown => {
    const name = nameIn(part, '$special') ?? nameIn(part, '$ref');
    return name === undefined ? part : `<${name}>`;
  };
  return cut(JSON.stringify(value, byName).replace(/"<(.*?)>"/g, '$1'));
}

function nameIn(part: unknown, key: string): unknown {
  return typeof part === 'object' && part !== null ? Reflect.get(part, key) : undefined;
}

function cut(text: string): string {
  return text.length <= SHOWN_LENGTH_MAX ? text : `${text.slice(0, SHOWN_LENGTH_MAX)}…`;
}
