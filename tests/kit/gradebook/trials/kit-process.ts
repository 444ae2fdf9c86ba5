/**
 * Runs the commands of today's kit or of an earlier release, all in one process of that kit.
 *
 * Only the worker and the clock are fake. A command writes only the reports that it is asked for.
 * Read next: kit-guest.ts, the process.
 */
import {parse} from 'csv-parse/sync';
import {fork} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {cacheFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import type {Ran} from '../../cli/run-flotilla';
import type {Moment, Order} from './kit-guest';

export type Row = Readonly<Record<string, string>>;

export class KitProcess {
  private readonly child: ChildProcess;
  private readonly ended: Promise<undefined>;

  constructor(kit = root) {
    this.child = fork(require.resolve('./kit-guest.ts'), [kit], {
      execArgv: ['-r', path.join(kit, 'harness/host/register.js')],
      // Most files are the same in both kits, and are then compiled only once.
      env: {...process.env, FLOTILLA_CACHE: cacheFolder},
    });
    this.ended = once(this.child, 'exit').then(() => undefined);
  }

  flotilla(words: readonly string[], moment: Moment): Promise<Ran> {
    return this.send({...moment, words});
  }

  /** Returns what the script's function `run` returns. */
  async runScript(script: string, input: unknown, moment: Moment): Promise<string> {
    const {code, out, err} = await this.send({...moment, script, input});
    if (code !== 0) throw new Error(err);
    return out;
  }

  async close(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.ended;
  }

  private async send(order: Order): Promise<Ran> {
    this.child.send(order);
    const answer = once(this.child, 'message') as Promise<[Ran]>;
    const ran = await Promise.race([answer, this.ended]);
    if (ran === undefined) throw new Error(`the process ended that ran ${JSON.stringify(order)}`);
    return ran[0];
  }
}

/** Reads a CSV file of a course's results. A report that was not written has no rows. */
export function readReport(course: string, name: string): readonly Row[] {
  const file = path.join(course, 'results', name);
  return fs.existsSync(file) ? parse<Row>(fs.readFileSync(file), {columns: true, bom: true}) : [];
}
