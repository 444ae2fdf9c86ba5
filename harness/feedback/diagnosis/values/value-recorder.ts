/**
 * Collects the statements that traced code runs, each with its values.
 *
 * Promises: a value is written down when it is used, so a later change does not show.
 * Read next: traced-code.ts; recorded-run.ts.
 */
import type {TracedCode, TracedStatement} from './traced-code';
import {isCollection, isData, valueText} from './value-text';

export interface NamedValue {
  readonly label: string;
  readonly text: string;
}

export interface RanStatement {
  readonly statement: TracedStatement;
  /** Later statements have higher numbers. */
  readonly order: number;
  /** Numbers the call of the outermost function. Its callbacks share that number. */
  readonly call: number;
  /** Numbers the call of the innermost function. */
  readonly innerCall: number;
  readonly values: NamedValue[];
  /** The value of the whole expression. */
  result?: string;
  /** The collection that it has changed, as it was afterwards. */
  changed?: NamedValue;
  /** True if this is the rest of a statement that awaited something in an earlier input. */
  readonly isResumed?: boolean;
}

interface OpenStatement {
  readonly number: number;
  readonly ran: RanStatement;
  readonly input: readonly RanStatement[];
  /** A recursive call has this statement open further down the stack, too. */
  readonly outer: OpenStatement | undefined;
  target?: {readonly label: string; readonly value: unknown};
}

export class ValueRecorder {
  private input: RanStatement[] = [];
  private readonly openByNumber = new Map<number, OpenStatement | undefined>();
  private count = 0;
  private calls = 0;

  /** @param statementsMax the traced code gets an error after this many statements. */
  constructor(private readonly code: TracedCode, private readonly statementsMax: number) {}

  get isFull(): boolean {
    return this.count > this.statementsMax;
  }

  /** Returns the list that the next input fills. */
  nextInput(): readonly RanStatement[] {
    this.openByNumber.clear();
    return this.input = [];
  }

  newCall(): number {
    return ++this.calls;
  }

  /** A function without a block has no number of its own, so each statement of it is a call. */
  begin(number: number, call = this.newCall(), innerCall = call): OpenStatement {
    this.count++;
    if (this.isFull) throw new Error('this run is too long to be recorded');
    const statement = this.code.statements[number]!;
    const ran = {statement, order: this.count, call, innerCall, values: []};
    const open = {number, ran, input: this.input, outer: this.openByNumber.get(number)};
    this.input.push(ran);
    this.openByNumber.set(number, open);
    return open;
  }

  see(number: number, value: unknown): unknown {
    const {statement, label, role} = this.code.values[number]!;
    const open = this.openByNumber.get(statement);
    if (open === undefined || !isData(value)) return value;
    if (role !== 'used' && Object(value) === value && !isCollection(value)) return value;
    if (role === 'target' && isCollection(value)) open.target = {label, value};
    else open.ran.values.push({label, text: valueText(value)});
    return value;
  }

  end({number, ran, input, outer, target}: OpenStatement, value?: unknown): unknown {
    const {statement} = ran;
    const ended: RanStatement = input === this.input ? ran
      : {...ran, order: ++this.count, values: [], isResumed: true};
    if (ended === ran) this.openByNumber.set(number, outer);
    else this.input.push(ended);
    const shown = statement.role === 'condition' ? Boolean(value)
      : typeof value === 'number' ? value + statement.increment : value;
    const isShown = isData(shown) && (statement.showsResult === 'always' ||
      statement.showsResult === 'if any' && shown !== undefined && target === undefined);
    if (isShown) ended.result = valueText(shown);
    if (target !== undefined) ended.changed = {label: target.label, text: valueText(target.value)};
    return value;
  }
}
