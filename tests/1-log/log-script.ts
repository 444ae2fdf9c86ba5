/**
 * The language of the log's tests: a script of calls, each with what it must come to.
 *
 *   await new LogScript(object)
 *     .start('1 1 4').appendEntries('2/1', '3', true).holds('1 1 3').run();
 *
 * Promises: the whole script is one call of the box, and is judged outside, in order. The first
 * thing that is wrong becomes a LabFailure with both logs drawn and the calls that led there.
 * Read next: log-reading.ts, how a log is read and judged; 02-append-entries.spec.ts.
 */
import type {Json, LogEntry} from '#raft';
import type {Answer, Operation, ScriptValue} from '../../harness/guests/scripted/script';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {patternOf} from '../../harness/world/broken-rule';
import {EVERY_RULE, LabFailure} from '../../harness/world/lab-failure';
import {
  appendAllCode, callCode, constantCode, OPENING, pasted, printCode, printRefusalCode,
  printRequestCode, refusedCode, requestCode,
} from './log-code';
import type {StepCode} from './log-code';
import {
  codeOf, entriesOf, hasAddedField, isSame, jsonOf, places, positionOf, withoutAddedFields,
} from './log-notation';
import {changedByReading, codeAsking, judgeReading, readingOf} from './log-reading';
import type {Change, Extent} from './log-reading';
import {
  badlyRefused, shown, shownAnswer, unexpectedThrow, wrongAnswer, wrongValue,
} from './log-verdicts';
import {judgeNewLog, NEW_LOG_CHECK} from './shared-entries';

/** Only a failure reads `code` and `shows`, so long ones are getters. */
interface Step extends StepCode {
  readonly operations: readonly Operation[];
  /** How a person would write it; none for a question, which later steps do not need. */
  readonly code: readonly string[];
  /** Prints what is wrong with the step, unless its failure knows better. */
  readonly shows: readonly string[];
  /** @throws LabFailure */
  judge(answers: readonly Answer[]): void;
}

/** These functions must copy the entries that they get or return. */
export const COPYING_FUNCTIONS: readonly string[] =
  ['log.append', 'log.appendEntries', 'log.entriesFrom', 'log.entryAt'];

export class LogScript {
  private readonly steps: Step[] = [];
  /** What the log must hold at this point of the script. */
  private held: readonly LogEntry[] = [];
  /** Whether `held` is known and has not been compared with the log since it changed. */
  private isUnread = false;
  /** The last call that may have changed the log. */
  private change: Change = {call: 'new RaftLog()', before: [], entries: []};

  constructor(private readonly object: ScriptedObject, private readonly isChecked = EVERY_RULE) {
    this.steps.push({
      operations: [{construct: 'RaftLog', as: 'log'}], code: OPENING,
      shows: printCode('new RaftLog().lastIndex', 0),
      judge: ([answer]) => this.mustNotThrow(answer!, 'new RaftLog()'),
    });
  }

  /** A log made by append alone. */
  start(drawn: string): this {
    return this.appendAll(entriesOf(drawn));
  }

  appendAll(entries: readonly LogEntry[]): this {
    this.changing(entries.length === 1 ? 'append()' : 'the appends', entries);
    const first = this.held.length + 1;
    this.held = [...this.held, ...entries];
    return this.step({
      operations: entries.map(entry => called('append', [json(entry)])),
      get code() { return appendAllCode(entries); },
      shows: [],
      judge: answers => answers.forEach((answer, n) => {
        if (isAnswer(answer, first + n)) return;
        const call = `append(${codeOf({...entries[n]!})})`;
        showing(
          () => [...appendAllCode(entries.slice(0, n)), ...printCode(`log.${call}`, first + n)],
          () => this.mustAnswer(answer, first + n, call),
        );
      }),
    });
  }

  /**
   * @param prev where the entries follow, '3/1': prevLogIndex 3, prevLogTerm 1.
   * @param drawn the terms of the entries that are sent; their commands follow from their places.
   */
  appendEntries(prev: string, drawn: string, success: boolean): this {
    const {index, term} = positionOf(prev);
    const entries = entriesOf(drawn, index);
    const call = `AppendEntries prev=${prev} entries=[${places(entries, index)}]`;
    this.settle();
    const before = this.held;
    this.changing(success ? call : `a refused ${call}`, entries, index, success);
    this.isUnread = !success;
    return this.step({
      operations: [called('appendEntries', [index, term, json(entries)])],
      isRefused: !success,
      get code() { return requestCode(index, term, entries); },
      get shows() { return printRequestCode(index, term, entries, success); },
      judge: ([answer]) => {
        this.mustNotThrow(answer!, call);
        if (isAnswer(answer!, success)) return;
        throw wrongAnswer({answer: answer!, before, prev, success});
      },
    });
  }

  /** A call of any method that must throw an error, because of this argument. */
  refuses(method: string, given: readonly ScriptValue[], argument: string): this {
    const call = `${method}(${given.map(shown).join(', ')})`;
    const code = callCode(method, given.map(shown));
    this.settle();
    this.changing(`a refused ${method}()`, [], 0, false);
    return this.step({
      operations: [called(method, given)],
      code: refusedCode(code), shows: printRefusalCode(code), isRefused: true,
      judge: ([answer]) => {
        const failure = badlyRefused(answer!, call, argument);
        if (failure === undefined) return;
        if (!this.isChecked(failure.parts.rule!, failure.parts.form)) return;
        throw new LabFailure({...failure.parts, functions: [`log.${method}`]});
      },
    });
  }

  /** Makes a value that the script goes on to hold. */
  keep(name: string, value: Json): this {
    return this.step({
      operations: [{make: {$json: value}, as: name}], code: constantCode(name, value), shows: [],
      judge: () => undefined,
    });
  }

  /** Freezes parts of a kept value, as its holder could. What is inside them stays open. */
  freeze(name: string, paths: readonly (readonly (string | number)[])[]): this {
    return this.step({
      operations: paths.map(freeze => ({freeze, of: name})), shows: [], judge: () => undefined,
      code: paths.map(path => `Object.freeze(${name}${path.map(keyCode).join('')});`),
    });
  }

  /** Calls with a kept value as last argument; `entries` are what the log gets of it. */
  append(name: string, entry: LogEntry): this {
    this.changing('append()', [entry]);
    this.held = [...this.held, entry];
    return this.step({
      operations: [called('append', [{$ref: name}])], code: [`log.append(${name});`],
      shows: printCode(`log.append(${name})`, this.held.length),
      judge: ([answer]) => this.mustNotThrow(answer!, 'append()'),
    });
  }

  appendKept(prev: string, name: string, entries: readonly LogEntry[]): this {
    const {index, term} = positionOf(prev);
    this.changing(`AppendEntries prev=${prev} entries=[${places(entries, index)}]`, entries, index);
    const before = this.held;
    this.held = [...before.slice(0, index), ...entries];
    return this.step({
      operations: [called('appendEntries', [index, term, {$ref: name}])],
      code: [`log.appendEntries(${index}, ${term}, ${name});`],
      shows: printCode(`log.appendEntries(${index}, ${term}, ${name})`, true),
      judge: ([answer]) => {
        this.mustNotThrow(answer!, 'appendEntries()');
        if (!isAnswer(answer!, false)) return;
        throw wrongAnswer({answer: answer!, before, prev, success: true});
      },
    });
  }

  /** Holds on to what a method hands out. */
  take(name: string, method: 'entryAt' | 'entriesFrom', index: number): this {
    const operation = called(method, [index], name);
    return this.step({
      operations: [operation], code: [`const ${name} = log.${method}(${index});`],
      shows: codeAsking(operation, this.held),
      judge: ([answer]) => this.mustNotThrow(answer!, `${method}(${index})`),
    });
  }

  /** Changes a kept or taken value in place, as its holder could. A frozen one may throw. */
  spoil(name: string, at: readonly (string | number)[], value: Json): this {
    const call = `the caller modified ${name}${at.map(keyCode).join('')}`;
    this.settle();
    this.changing(call, [], 0, true, true);
    return this.step({
      operations: [{set: {$json: value}, at, of: name}],
      code: [`Reflect.set(${name}${at.slice(0, -1).map(keyCode).join('')}, ` +
        `${codeOf(at.at(-1)!)}, ${codeOf(value)});`],
      shows: [], judge: () => undefined,
    });
  }

  /** A taken value must still be what it was. */
  stillIs(name: string, value: Json): this {
    return this.step({
      operations: [{read: name}], code: [], shows: printCode(name, value),
      judge: ([answer]) => {
        if ('value' in answer! && isSame(answer.value, value)) return;
        throw wrongValue({
          rule: 'returned-arrays-are-the-callers', form: '',
          claim: 'RaftLog changed an array that it had returned — an array that was returned ' +
            'belongs to the caller.',
          got: answer!, wanted: value, who: name,
        });
      },
    });
  }

  /** Everything the log can be asked says that it holds just this. */
  holds(drawn: string): this {
    return this.holdsEntries(entriesOf(drawn), 'whole');
  }

  /** The same, asked of as little as tells it. */
  holdsBriefly(drawn: string): this {
    return this.holdsEntries(entriesOf(drawn), 'brief');
  }

  holdsEntries(entries: readonly LogEntry[], extent: Extent): this {
    const {change} = this;
    this.held = entries;
    const operations = readingOf(entries.length, extent);
    this.isUnread = false;
    return this.step({
      operations, code: [],
      get shows() { return printCode('log.entriesFrom(1)', jsonOf(entries)); },
      judge: answers => {
        const thrownAt = answers.slice(0, -1).findIndex(answer => 'threw' in answer);
        if (thrownAt !== -1) {
          showing(
            () => codeAsking(operations[thrownAt]!, entries),
            () => this.mustNotThrow(answers[thrownAt]!, questionOf(operations[thrownAt]!)),
          );
        }
        try {
          judgeReading({answers, entries, extent, change});
        } catch (error) {
          throw changedByReading(answers, entries, extent) ?? error;
        }
      },
    });
  }

  /** Sends the script and judges the answers. @throws LabFailure */
  async run(): Promise<void> {
    const script = [...NEW_LOG_CHECK, ...this.steps.flatMap(({operations}) => operations)];
    const answers = (await this.object.run(script)).map(answer => this.overlookAddedFields(answer));
    let taken = NEW_LOG_CHECK.length;
    judgeNewLog(this.object, answers.slice(0, taken), this.steps);
    for (const [n, step] of this.steps.entries()) {
      const count = step.operations.length;
      try {
        step.judge(answers.slice(taken, taken + count));
      } catch (error) {
        throw error instanceof LabFailure ? this.withCode(error, n) : error;
      }
      taken += count;
    }
  }

  /** A field that the log adds to its entries fails only the test that is about it. */
  private overlookAddedFields(answer: Answer): Answer {
    if (!('value' in answer) || !hasAddedField(answer.value)) return answer;
    return this.object.isChecked('entries-have-two-fields')
      ? answer : {value: withoutAddedFields(answer.value) as Json};
  }

  private withCode(failure: LabFailure, failing: number): LabFailure {
    const shows = failure.parts.code ?? this.steps[failing]!.shows;
    const ledTo = this.steps.slice(0, Math.max(1, failing)).filter(({code}) => code.length > 0);
    return new LabFailure({...failure.parts, code: pasted(ledTo, shows)});
  }

  private step(step: Step): this {
    this.steps.push(step);
    return this;
  }

  private changing(
    call: string, entries: readonly LogEntry[], after = this.held.length, success = true,
    fromOutside = false,
  ): void {
    this.change = {call, before: this.held, entries, after, success, fromOutside};
    this.isUnread = true;
  }

  /** Before the next change, so that no call is blamed for what went wrong in the one before. */
  private settle(): void {
    if (this.isUnread) this.holdsEntries(this.held, 'brief');
  }

  private mustAnswer(answer: Answer, value: Json | undefined, call: string): void {
    this.mustNotThrow(answer, call);
    if (isAnswer(answer, value)) return;
    throw wrongValue({
      rule: 'log-gives-the-right-answer', form: patternOf(`${call} ${shownAnswer(answer)}`),
      claim: `RaftLog returned ${shownAnswer(answer)} for ${call} — it must return ` +
        `${value === undefined ? 'undefined' : codeOf(value)}.`,
      got: answer, wanted: value, who: call,
    });
  }

  private mustNotThrow(answer: Answer, call: string): void {
    if (!('threw' in answer)) return;
    throw unexpectedThrow(answer.threw, call, this.object.framesOf(answer.threw));
  }
}

/** Gives a failure the code that shows it. */
function showing(code: () => readonly string[], judge: () => void): void {
  try {
    judge();
  } catch (error) {
    throw error instanceof LabFailure ? new LabFailure({...error.parts, code: code()}) : error;
  }
}

function called(method: string, given: readonly ScriptValue[], as?: string): Operation {
  return {call: method, on: 'log', arguments: given, ...(as === undefined ? {} : {as})};
}

function questionOf(operation: Operation): string {
  if ('get' in operation) return operation.get;
  if (!('call' in operation)) return '?';
  return `${operation.call}(${(operation.arguments ?? []).map(shown).join(', ')})`;
}

function json(value: unknown): ScriptValue {
  return {$json: value as Json};
}

function isAnswer(answer: Answer, value: Json | undefined): boolean {
  if (value === undefined) return 'undefined' in answer;
  return 'value' in answer && isSame(answer.value, value);
}

function keyCode(key: string | number): string {
  return typeof key === 'number' ? `[${key}]` : `.${key}`;
}
