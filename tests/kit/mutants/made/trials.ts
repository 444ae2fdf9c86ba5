/**
 * Processes in which mutants run side by side, one for each core.
 *
 * Promises: a process that a mutant has ended is replaced by a new one.
 * Read next: trial-process.ts, the other side.
 */
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {
  CostQuestion, Question, ReachingScenario, ReachQuestion, TestCost, TrialQuestion,
} from './trial-process';

/** The process ended before it answered. */
export const ENDED = 'ended';

const MEMORY_MB = 1_500;

export class Trials {
  private readonly idle: ChildProcess[] = [];
  private readonly waiting: (() => void)[] = [];
  private running = 0;

  constructor(readonly processesMost = os.availableParallelism()) {}

  async reach(question: ReachQuestion): Promise<readonly ReachingScenario[]> {
    const answer = await this.ask<readonly ReachingScenario[]>(question);
    if (answer !== ENDED) return answer;
    throw new Error(`the reference with probes does not get through lab ${question.lab}`);
  }

  /** The position of the first scenario that catches the mutant, or -1. */
  firstToCatch(question: TrialQuestion): Promise<number | typeof ENDED> {
    return this.ask<number>(question);
  }

  /** The cost of each test. ENDED says that the tests took too much time or memory. */
  costs(question: CostQuestion): Promise<readonly TestCost[] | typeof ENDED> {
    return this.ask<readonly TestCost[]>(question);
  }

  end(): void {
    for (const child of this.idle) child.disconnect();
  }

  private async ask<T>(question: Question): Promise<T | typeof ENDED> {
    while (this.running >= this.processesMost) {
      await new Promise<void>(resolve => { this.waiting.push(resolve); });
    }
    this.running++;
    const child = this.idle.pop() ?? start();
    const answer = await new Promise<T | typeof ENDED>(resolve => {
      child.once('message', message => resolve(message as T));
      child.once('close', () => resolve(ENDED));
      child.send(question);
    });
    child.removeAllListeners();
    if (answer !== ENDED) this.idle.push(child);
    this.running--;
    this.waiting.shift()?.();
    return answer;
  }
}

function start(): ChildProcess {
  return fork(path.join(__dirname, 'trial-process.ts'), [], {
    execArgv: [
      '--max-semi-space-size=32', `--max-old-space-size=${MEMORY_MB}`,
      '-r', path.join(root, 'harness/host/register.js'),
    ],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
}
