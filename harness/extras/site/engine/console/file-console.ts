/**
 * The `console` of a file that runs outside a box. It prints values as Node.js does.
 *
 * Promises: text is sent at once, so it shows even if the code then hangs. Of a flood, only the
 * beginning and the end are sent.
 * Read next: run-file.ts.
 */
import {withoutCompilerHelpers} from '../../../../host/stack-frames';
import {formatValues, scripts} from '../../../../host/surroundings';
import {alignColumns} from '../../../../world/text-layout';
import {ROOT} from '../kit-image';
import {output} from '../worker-output';

const FIRST_WRITES_MAX = 1000;
const FIRST_CHARACTERS_MAX = 100_000;
const LAST_CHARACTERS_MAX = 2000;
const FLOOD = '\n… This is too much to show. The last lines follow when the run ends.\n';
const MENTIONS_SCRIPT = /\/kit\/|blob:/;
/** The properties of an error begin on the line of its last frame: 'at f (log.ts:3:7) {'. */
const BRACE_AFTER_FRAME = /(:\d+\)?) \{$/gm;
/** This matches a line of a stack that is not in a student's file. */
const FOREIGN_FRAME = /\n +at (?!.*\/kit\/skeleton\/).*/g;
/** A stack writes 'log.ts:3:7', with the compiled code's column. `tsc` writes 'log.ts(3,7)'. */
const PLACE_WITH_COLUMN = /\.ts(?::(\d+):\d+|\((\d+),\d+\))/g;
const AS_IN_NODE = {depth: 2, breakLength: 80};
const INDENT = '  ';

export class FileConsole {
  private writesLeft = FIRST_WRITES_MAX;
  private charactersLeft = FIRST_CHARACTERS_MAX;
  private withheld = '';
  private indent = '';
  private readonly countsByLabel = new Map<string, number>();
  private readonly startsMsByLabel = new Map<string, number>();

  readonly write = (text: string): void => {
    const shown = this.writesLeft > 0 ? text.slice(0, this.charactersLeft) : '';
    this.writesLeft--;
    this.charactersLeft -= shown.length;
    if (shown !== '') output.print(shown);
    if (shown === text) return;
    if (this.withheld === '') output.print(FLOOD);
    this.withheld = (this.withheld + text.slice(shown.length)).slice(-LAST_CHARACTERS_MAX);
  };

  private readonly log = (...values: unknown[]): void => {
    this.write(`${showValues(...values).replace(/^/gm, this.indent)}\n`);
  };

  private readonly logTime = (label = 'default'): void => {
    const tookMs = performance.now() - (this.startsMsByLabel.get(label) ?? NaN);
    this.log(`${label}: ${tookMs.toFixed(1)}ms`);
  };

  private readonly group = (...values: unknown[]): void => {
    if (values.length > 0) this.log(...values);
    this.indent += INDENT;
  };

  readonly methods: Partial<Console> = {
    log: this.log, info: this.log, warn: this.log, error: this.log, debug: this.log,
    group: this.group, groupCollapsed: this.group,
    groupEnd: () => { this.indent = this.indent.slice(INDENT.length); },
    time: (label = 'default') => this.startsMsByLabel.set(label, performance.now()),
    timeLog: this.logTime, timeEnd: this.logTime,
    dir: (value: unknown, {depth = AS_IN_NODE.depth} = {}) =>
      this.log(formatValues({...AS_IN_NODE, depth: depth ?? Infinity}, '%O', value)),
    table: (rows: unknown) => this.log(showTable(rows)),
    trace: (...values: unknown[]) => this.log('Trace:', new Error(showValues(...values))),
    assert: (holds: unknown, ...values: unknown[]) => {
      if (!holds) this.log(values.length > 0 ? 'Assertion failed:' : 'Assertion failed', ...values);
    },
    count: (label = 'default') => {
      const count = (this.countsByLabel.get(label) ?? 0) + 1;
      this.countsByLabel.set(label, count);
      this.log(`${label}: ${count}`);
    },
    clear: () => undefined,
    countReset: (label = 'default') => this.countsByLabel.delete(label),
  };

  printWithheld(): void {
    if (this.withheld !== '') output.print(`…${this.withheld}`);
  }
}

/** A stack keeps only the student's lines, in a form that the page turns into links. */
export function showValues(...values: readonly unknown[]): string {
  const text = formatValues(AS_IN_NODE, ...values);
  if (!MENTIONS_SCRIPT.test(text)) return text;
  const mapped = scripts.mapStack(text.replace(BRACE_AFTER_FRAME, '$1\n{'));
  return withoutCompilerHelpers(mapped.split('\n')).join('\n')
    .replace(FOREIGN_FRAME, '')
    .replaceAll(`${ROOT}/`, '')
    .replace(PLACE_WITH_COLUMN, '.ts:$1$2');
}

function showTable(table: unknown): string {
  if (!(table instanceof Object) || Object.keys(table).length === 0) return showValues(table);
  const rows = Object.entries(table).map(([index, row]: [string, unknown]) => {
    const cells = row instanceof Object ? row : {Values: row};
    return new Map<string, unknown>([['(index)', index], ...Object.entries(cells)]);
  });
  const columns = [...new Set(rows.flatMap(row => [...row.keys()]))];
  const texts = rows.map(row =>
    columns.map(column => (row.has(column) ? showValues(row.get(column)) : '')));
  return alignColumns([columns, ...texts]).join('\n');
}
