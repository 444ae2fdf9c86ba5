/**
 * The evidence against the functions of a lab: what ran in each test, and how the tests failed.
 *
 * Promises: plain data. It says nothing about how the reference is written.
 * Read next: suspects.ts, which draws the conclusion.
 */
import type {FailureParts} from '../../world/lab-failure';
import type {TypeError} from '../type-check';
import type {SourceFunction} from './functions';

/** Numbers of the marks that a scenario has set; see host/reach.ts. */
export type RanStatements = ReadonlySet<number>;

export interface FailedRun {
  readonly ran: RanStatements;
  /** Statements of its last input. */
  readonly ranLast: RanStatements;
  readonly parts: FailureParts;
  /** The scenario's group. */
  readonly group: string;
  /** Functions whose task the broken rule is, as 'log.append' or 'append'. None: it may be any. */
  readonly tasks: readonly string[];
}

export type TypeErrorPlace = Pick<TypeError, 'file' | 'line' | 'text'>;

export interface Evidence {
  readonly functions: readonly SourceFunction[];
  /** In the order of the tests; at least one. */
  readonly failing: readonly FailedRun[];
  readonly passing: readonly RanStatements[];
  readonly typeErrors?: readonly TypeErrorPlace[];
  /** Whether the lab that fails, or its part, asks for work in a file. */
  isOfLab(file: string): boolean;
  /** Whether a file is also new in it. */
  isOfPart(file: string): boolean;
}

/**
 * @param name 'restore', or with its file 'persistence.restore'. 'kv-client.@requestTimeoutMs'
 * matches each function of that file that uses the word, and 'driver.=sync' each that compares with
 * the string. 'reads.@servers.length' needs both words.
 */
export function matchesName({name: own, file, words}: SourceFunction, name: string): boolean {
  const [first, second, ...members] = name.split('.');
  if (second === undefined) return own === first;
  return file.endsWith(`/${first}.ts`) && members.every(member => words.has(member)) &&
    (/^[@=]/.test(second) ? words.has(second.replace('@', '')) : own === second);
}

/** The function that holds a frame: 'RaftLog.append (skeleton/log.ts:61)'. */
export function holderOf(
  frame: string, functions: readonly SourceFunction[],
): SourceFunction | undefined {
  const [, file, line] = /([^ (][^(]*):(\d+)\)?$/.exec(frame) ?? [];
  return functions.findLast(one => one.file === file && one.line <= Number(line));
}

export function ranIn({statements}: SourceFunction, ran: RanStatements): boolean {
  return statements.some(n => ran.has(n));
}
