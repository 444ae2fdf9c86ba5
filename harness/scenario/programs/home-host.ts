/**
 * Runs a student's program at home, and gives each run to a second process of it, too.
 *
 * Promises: a process that has died is replaced for the next run. After two that stayed silent, no
 * more are started. A run fails if the second process does not answer exactly as the first did.
 * Read next: program-host.ts; host/same-again.ts, which compares.
 */
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import {constants} from 'node:os';
import path from 'node:path';
import {ProgramDied} from '../../host/box';
import type {BatchEffects, BoxInput, CheckedRun, Host} from '../../host/box';
import {RecordingHost} from '../../host/recording-host';
import {firstDifference} from '../../host/same-again';
import type {ServerProgram} from '../subject';
import {STOP_SIGNALS} from '../../system/processes/exit-on-signals.js';
import {IN_GROUP, endGroup} from '../../system/processes/process-group';
import {decodeSavedText} from '../../system/saved-text';
import {WrongUse} from '../../system/wrong-use';
import {cut, escapeControls} from '../../world/text-layout';
import {BUILD_MINUTES, variablesOfProcess} from './languages';
import type {Patience, StartedProgram} from './line-pipe';
import {notRepeated} from './not-repeated';
import {ProgramHost} from './program-host';
import {readFrame} from './thrown-errors';
import {utf8Locale} from './utf8-locale';

/** A program's work cannot be counted. These limits are the grader's, so both agree. */
const PATIENCE: Patience = {startMs: 60_000, answerMs: 20_000};
const SILENCES_MAX = 2;
/** A compiler names its first mistake first. */
const ERROR_LINES_SHOWN = 12;
const CODE_WIDTH = 85;

export class HomeHost implements Host {
  readonly name = 'process';
  hostForTypeScript: Host | undefined;
  private first: ProgramHost;
  /** It starts when it is needed, so that two builds never run side by side. */
  private second: ProgramHost | undefined;
  private silences = 0;
  /** Boxes have the same number in every process that takes the place of the first. */
  private boxCount = 0;

  constructor(
    private readonly program: ServerProgram, private readonly patience = patienceFor(program),
  ) {
    this.first = this.start(1);
  }

  /** @throws WrongUse if the program does not get as far as answering hello. */
  async expectGreeting(): Promise<void> {
    try {
      await this.first.greeted;
    } catch (error) {
      if (!(error instanceof ProgramDied)) throw error;
      await this.close();
      const {command, shownFolder} = this.program;
      throw new WrongUse([
        `the program "${command}", run in ${shownFolder}, ${error.message}`,
        ...error.errorLines.slice(0, ERROR_LINES_SHOWN).map(line => `  ${line}`),
        ...error.stackOfProgram.flatMap(frame => describeFrame(frame, this.program)),
      ].map(escapeControls).join('\n'));
    }
  }

  checkedRun(): CheckedRun {
    if (this.first.isDead && this.silences < SILENCES_MAX) this.first = this.start(1);
    const host = new RecordingHost(this);
    return {host, startLines: this.first.startLines, check: () => this.expectSameAgain(host)};
  }

  newBox(): number {
    return this.boxCount++;
  }

  async step(batch: readonly BoxInput[]): Promise<BatchEffects> {
    try {
      return await this.first.step(batch);
    } catch (error) {
      if (error instanceof ProgramDied && error.cause === 'time') this.silences++;
      throw error;
    }
  }

  drop(box: number): void {
    this.first.drop(box);
  }

  async close(): Promise<void> {
    await Promise.all([this.first.close(), this.second?.close(), this.hostForTypeScript?.close()]);
  }

  /** The latest life comes first, so nothing that an earlier one left behind can help it. */
  private async expectSameAgain({records}: RecordingHost): Promise<void> {
    if (this.first.isDead) return;
    if (this.second === undefined || this.second.isDead) this.second = this.start(2);
    const lives = records.toReversed();
    const difference = await firstDifference(lives, this.second);
    if (difference !== undefined) throw notRepeated(difference, this.program.language);
  }

  private start(number: number): ProgramHost {
    const variables = {...variablesOfProcess(number), ...utf8Locale()};
    return new ProgramHost(startAtHome(this.program, variables), this.patience);
  }
}

/** Names a frame, and quotes its line if the file can be read. */
function describeFrame(frame: string, {folder, sources}: ServerProgram): readonly string[] {
  const {file, line} = readFrame(frame);
  const code = file === null || line === null ? undefined
    : readLines(path.join(sources ?? folder, file))[line - 1];
  if (code === undefined) return [`   at ${frame}`];
  return [`   at ${frame}`, `      > ${line} | ${cut(code.replaceAll('\t', '  '), CODE_WIDTH)}`];
}

function readLines(file: string): readonly string[] {
  try {
    return decodeSavedText(fs.readFileSync(file)).split(/\r?\n/);
  } catch {
    return [];
  }
}

/** `go run` and `cargo run` compile first, and the first time also the standard library. */
export function patienceFor({words}: Pick<ServerProgram, 'words'>): Patience {
  if (words[1] !== 'run') return PATIENCE;
  return {...PATIENCE, startMs: BUILD_MINUTES * 60_000, isBuilding: true};
}

function startAtHome(
  {words: [file, ...rest], folder}: ServerProgram, variables: NodeJS.ProcessEnv,
): StartedProgram {
  const child = spawn(file, rest, {cwd: folder, env: {...process.env, ...variables}, ...IN_GROUP});
  const kill = (): void => {
    process.off('exit', kill);
    for (const signal of STOP_SIGNALS) process.off(signal, passOn);
    endGroup(child);
  };
  // The program has a group of its own, which Ctrl+C does not reach.
  const passOn = (signal: NodeJS.Signals): void => {
    kill();
    if (process.listenerCount(signal) === 0) process.exit(128 + constants.signals[signal]);
  };
  process.on('exit', kill);
  // This listener goes first, so that system/processes/exit-on-signals.js does not count it as a
  // handler.
  for (const signal of STOP_SIGNALS) process.prependListener(signal, passOn);
  return {child, kill};
}
