/**
 * `flotilla cluster --check`: a verdict on real processes, in half a minute.
 *
 * Promises: exit 0 if one order explains all answers, 1 if two of them contradict each other or a
 * server ended by itself, 3 if nobody can tell. The last line says which.
 * Read next: check/cluster-check.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {ClusterCheck} from './check/cluster-check';
import type {CheckOptions, CheckResult} from './check/cluster-check';
import {ClusterRefused} from './cluster';
import {adviseOtherLabs} from './lab-choice';
import {describeServers} from './own-servers';
import type {OwnServers} from './own-servers';
import {inlineLittle} from '../../host/inline-little';
import type {Subject} from '../../scenario/subject';
import {removeNow} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {grouped, wrap} from '../../world/text-layout';
import {EXIT} from '../../cli/exit-codes';
import {Interrupts} from '../../cli/interrupts';
import {leave, print} from '../../cli/leave';

export interface CheckChosen {
  readonly subject: Subject;
  readonly servers: number;
  readonly port: number;
  readonly serverPort: number;
  readonly seed: number;
  readonly own?: OwnServers | undefined;
}

/** A check of one cluster, or of groups. */
export type Check = Pick<ClusterCheck, 'run' | 'killAll' | 'history'>;

export interface CheckKind {
  /** One sentence says what clients and servers go through. */
  readonly introduction: string;
  make(options: CheckOptions): Check;
}

const WIDTH = 100;

const ONE_CLUSTER: CheckKind = {
  introduction: 'For half a minute clients write and read, while servers are killed, paused and ' +
    'restarted.',
  make: options => new ClusterCheck(options),
};
const WORTH = 'This is evidence, and never points: real time does not repeat, not even with the ' +
  'same seed.\n';

export async function checkCluster(
  chosen: CheckChosen, kind: CheckKind = ONE_CLUSTER,
): Promise<never> {
  inlineLittle();
  const {subject, own, seed} = chosen;
  const folder = makeTemporaryFolder('flotilla-check-');
  const interrupts = new Interrupts(() => undefined).listen();
  const interrupted = interrupts.first.then(() => 'interrupted' as const);
  try {
    const check = kind.make({...chosen, data: path.join(folder, 'data'), tell: print});
    print(`Subject: ${describeServers(subject, own)}, seed ${seed}`);
    for (const note of own?.notes ?? []) print(note);
    print(`${kind.introduction}\n${WORTH}`);
    const result = await Promise.race([check.run(), interrupted]);
    if (result === 'interrupted') {
      check.killAll();
      removeNow(folder);
      return await leave(EXIT.interrupted);
    }
    if (result.kind === 'contradiction') {
      fs.writeFileSync(path.join(folder, 'history.txt'), check.history());
    } else {
      removeNow(folder);
    }
    print(`\n${verdictText(result, folder)}`);
    return await leave(exitCodeOf(result));
  } catch (error) {
    removeNow(folder);
    if (!(error instanceof ClusterRefused)) throw error;
    const advice = adviseOtherLabs(error.message, own?.code.lab);
    process.stderr.write(`flotilla: ${error.message}${advice}\n`);
    return leave(error.exitCode);
  }
}

function exitCodeOf({kind}: CheckResult): number {
  if (kind === 'explained') return EXIT.passed;
  return kind === 'unknown' ? EXIT.noResult : EXIT.failed;
}

function verdictText(result: CheckResult, folder: string): string {
  switch (result.kind) {
    case 'explained':
      return `${grouped(result.answers)} answers${result.during === undefined ? ''
        : ` during ${result.during}`}, all explained by one order`;
    case 'unknown': return `Could not tell: ${result.reason}`.split('\n')
      .flatMap(line => wrap(line, WIDTH)).join('\n');
    case 'ended': return result.line;
    case 'contradiction': {
      const {claim, lines, lookAt} = result.contradiction;
      const [advice = '', ...commands] = lookAt.split('\n');
      return [
        ...wrap(`Two answers contradict each other: ${claim}`, WIDTH), '',
        ...lines.map(line => `  ${line}`.trimEnd()), '', ...wrap(advice, WIDTH), ...commands, '',
        `All answers and faults are in ${path.join(folder, 'history.txt')}`,
        `What each server has on its disk is in ${path.join(folder, 'data')}`,
      ].join('\n');
    }
  }
}
