/**
 * The pipes of a running program: each line that goes in is answered by one line.
 *
 * Promises: a program that ends, stays silent, floods or speaks unasked is ended, and whoever waits
 * learns why. Lines may end with CRLF, and the first may begin with a byte order mark. A JVM's own
 * lines count as error output, on whichever stream they come.
 * Read next: program-host.ts.
 */
import type {ChildProcess} from 'node:child_process';
import {startLimit} from '../../host/limits/awake-clock';
import {ProgramDied} from '../../host/box';
import type {DeathCause} from '../../host/box';
import {Deadline} from '../../host/process/deadline';
import {counted, cut} from '../../world/text-layout';
import {describeExtraLines, describeFirstBadLine} from './bad-lines';
import {findJvmText} from './jvm-output';
import {readErrorOutput} from './tracebacks';
import type {Traceback} from './tracebacks';

/** A process that has been started, with pipes for all three streams. */
export interface StartedProgram {
  readonly child: ChildProcess;
  /** Ends it, and all that it has started. */
  kill(): void;
  /** Says how a limit has ended it, if one has. It is asked when the process is gone. */
  endedByLimit?(): {readonly said: string; readonly cause: DeathCause} | undefined;
  /** Settles when nothing of it is left. */
  readonly gone?: Promise<void>;
}

export interface Patience {
  /** Real time for the first answer, which includes the program's start. */
  readonly startMs: number;
  readonly answerMs: number;
  /** True if the command compiles the program before it starts it. */
  readonly isBuilding?: boolean;
  /** The longest answer. The default is enough for every test. */
  readonly lineCharacters?: number;
}

const MB = 1024 * 1024;
const LINE_MAX = 16 * MB;
/** Characters of error output between two answers. */
const ERROR_OUTPUT_MAX = 4 * MB;
/** The first and the last so many lines are kept by default, each so long. */
const ERROR_LINES_KEPT = 10;
const ERROR_LINE_WIDTH = 500;
const FRAMES_KEPT = 6;
/** A process that the program has started may keep the pipes open. */
const CLOSE_WAIT_MS = 200;
const TWO_OBJECTS = /\}\s*\{/;
/** The starters print a traceback with this text if an input takes several seconds. */
const STUCK_NOTE = /^(?:fatal error: )?this input is stuck\./i;

interface Asking {
  readonly count: number;
  readonly lines: string[];
  /** Names the n-th line that was asked, for a failure: 'its boot'. */
  readonly nameOf: (position: number) => string;
  resolve(lines: readonly string[]): void;
  reject(error: Error): void;
}

export class LinePipe {
  death: ProgramDied | undefined;
  hasWrittenErrors = false;
  private asking: Asking | undefined;
  private partial = '';
  /** The JVM has cut off this start of a line. It is kept apart, to be searched only once. */
  private interrupted = '';
  private errorOutput = '';
  private deadline: Deadline;
  private hasAnswered = false;
  private readonly ended: Promise<void>;

  constructor(private readonly started: StartedProgram, private readonly patience: Patience) {
    const {child} = started;
    this.deadline = this.deadlineOf(patience.startMs);
    child.stdin!.on('error', () => undefined);
    child.stdout!.setEncoding('utf8').on('data', (text: string) => this.receive(text));
    child.stderr!.setEncoding('utf8').on('data', (text: string) => this.receiveErrors(text));
    this.ended = new Promise<void>(resolve => {
      child.on('error', (error: NodeJS.ErrnoException) => {
        this.die(`cannot be started — ${whyNotStarted(child.spawnfile, error)}`);
        resolve();
      });
      const exited = (): void => {
        this.exited(child.signalCode ?? `exit code ${child.exitCode}`);
        resolve();
      };
      child.on('close', exited);
      child.on('exit', () => startLimit(CLOSE_WAIT_MS, exited, {keepsAlive: false}));
    }).then(() => started.gone);
    this.ended.catch(() => undefined);
  }

  /** Sends lines and waits for as many. One caller at a time. @throws ProgramDied */
  ask(lines: readonly string[], nameOf: Asking['nameOf']): Promise<readonly string[]> {
    if (this.death !== undefined) return Promise.reject(this.death);
    return new Promise((resolve, reject) => {
      this.asking = {count: lines.length, lines: [], nameOf, resolve, reject};
      this.deadline.start();
      this.started.child.stdin!.write(`${lines.join('\n')}\n`);
    });
  }

  /** Takes the lines of error output since the last call, at most `endLines` from each end. */
  takeErrorLines(endLines = ERROR_LINES_KEPT): readonly string[] {
    if (this.errorOutput === '') return [];
    const lines = this.listErrorLines();
    this.errorOutput = '';
    const leftOut = lines.length - 2 * endLines;
    const kept = leftOut <= 1 ? lines : [
      ...lines.slice(0, endLines), `(${counted(leftOut, 'more line')})`,
      ...lines.slice(-endLines),
    ];
    return kept.map(line => cut(line, ERROR_LINE_WIDTH));
  }

  /** Takes the tracebacks out of the error output, and leaves its other lines. */
  takeTracebacks(): readonly Traceback[] {
    const {tracebacks, otherLines} = readErrorOutput(this.listErrorLines());
    this.errorOutput = otherLines.map(line => `${line}\n`).join('');
    return tracebacks;
  }

  /** Ends the program. @param said the claim about it, after "The program". */
  die(said: string, cause?: DeathCause): ProgramDied {
    if (this.death !== undefined) return this.death;
    const {text, stack = []} = this.takeTracebacks().at(-1) ?? {};
    const errorLines = [...this.takeErrorLines()];
    const isStuckNote = cause === 'time' && STUCK_NOTE.test(text ?? '');
    if (text !== undefined && !isStuckNote) errorLines.push(cut(text, ERROR_LINE_WIDTH));
    this.death = new ProgramDied(said, cause, errorLines).withStack(stack.slice(0, FRAMES_KEPT));
    this.deadline.stop();
    this.started.kill();
    this.asking?.reject(this.death);
    this.asking = undefined;
    return this.death;
  }

  close(): Promise<void> {
    this.die('was ended — its tests are over');
    return this.ended;
  }

  private listErrorLines(): readonly string[] {
    return this.errorOutput.split(/\r?\n/).filter(line => line.trim() !== '');
  }

  private get handled(): string {
    return this.asking?.nameOf(this.asking.lines.length) ?? 'nothing';
  }

  private receive(text: string): void {
    if (this.death !== undefined) return;
    const pieces = this.takeWholeLines(text);
    const {lineCharacters = LINE_MAX} = this.patience;
    if (this.interrupted.length + this.partial.length > lineCharacters) {
      this.die(`printed more than ${lineCharacters / MB} MB without a newline — each answer is ` +
        'one line', 'output');
      return;
    }
    // Trimming also removes a carriage return, and a byte order mark.
    const lines = pieces.map(line => line.trim()).filter(line => line !== '');
    if (lines.length > 0) this.receiveLines(lines);
  }

  /** Returns the program's lines that this text completes, and keeps the rest for later. */
  private takeWholeLines(text: string): readonly string[] {
    const pieces = text.split('\n');
    const rest = pieces.pop()!;
    const lines: string[] = [];
    for (const piece of pieces) {
      const line = this.partial + piece;
      this.partial = '';
      const jvmOffset = findJvmText(line);
      if (jvmOffset === undefined) {
        lines.push(this.interrupted + line);
        this.interrupted = '';
      } else {
        this.interrupted += line.slice(0, jvmOffset);
        this.receiveErrors(`${line.slice(jvmOffset)}\n`);
      }
    }
    this.partial += rest;
    return lines;
  }

  private receiveLines(lines: readonly string[]): void {
    const {asking} = this;
    if (asking === undefined || asking.lines.length + lines.length > asking.count) {
      this.die(describeExtraLines([...asking?.lines ?? [], ...lines]), 'output');
      return;
    }
    for (const line of lines) asking.lines.push(line);
    if (asking.lines.length < asking.count) return this.waitForMoreLines(lines);
    this.deadline.stop();
    if (!this.hasAnswered) this.deadline = this.deadlineOf(this.patience.answerMs);
    this.hasAnswered = true;
    this.asking = undefined;
    asking.resolve(asking.lines);
  }

  /** If two answers share a line, the last line never comes, and waiting would hide the reason. */
  private waitForMoreLines(newLines: readonly string[]): void {
    const slip = describeFirstBadLine(newLines.filter(line => TWO_OBJECTS.test(line)));
    if (slip === undefined) this.deadline.start();
    else this.die(slip, 'output');
  }

  private receiveErrors(text: string): void {
    if (this.death !== undefined) return;
    this.hasWrittenErrors = true;
    this.errorOutput += text;
    if (this.errorOutput.length <= ERROR_OUTPUT_MAX) return;
    this.die(`wrote more than ${ERROR_OUTPUT_MAX / MB} MB to standard error while it handled ` +
      `${this.handled} — a server must finish each input`, 'output');
  }

  private deadlineOf(limitMs: number): Deadline {
    return new Deadline(limitMs, () => {
      this.die(`took too long: it did not answer ${this.handled} within ${limitMs / 1000} s — ` +
        this.explainSilence(), 'time');
    });
  }

  private explainSilence(): string {
    if (this.interrupted + this.partial !== '') return 'its answer must end with a newline';
    if (this.patience.isBuilding === true && !this.hasAnswered) {
      return 'its build may not have finished, so build it once by hand, and try again';
    }
    const {text = ''} = readErrorOutput(this.listErrorLines()).tracebacks.at(-1) ?? {};
    if (STUCK_NOTE.test(text)) return 'look for a loop or a wait that does not end';
    return 'it must finish each input, and flush its answer';
  }

  private exited(how: string): void {
    const limit = this.started.endedByLimit?.();
    const when = this.asking === undefined ? 'between two inputs'
      : `before it answered ${this.handled}`;
    const rule = this.hasAnswered ? 'it must run until its input ends'
      : 'it must start without an error, and then wait for its input';
    if (limit !== undefined) this.die(`${limit.said} ${when} — that is its limit`, limit.cause);
    else this.die(`ended with ${how} ${when} — ${rule}`);
  }
}

function whyNotStarted(file: string, {code, message}: NodeJS.ErrnoException): string {
  if (code === 'ENOENT') return `there is no "${file}" here, or on the PATH`;
  return code === 'EACCES' ? `"${file}" is not an executable file` : message;
}
