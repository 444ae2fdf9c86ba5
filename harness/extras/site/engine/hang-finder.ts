/**
 * Finds the line at which a student's code hangs inside a built-in function.
 *
 * A worker that hangs can say nothing. So a second one repeats the commands, and names each
 * statement of the last command before it runs. The page keeps the last name that it hears.
 * Read next: ../page/player/cluster-link.ts; host/reach.ts.
 */
import {InProcessHost} from '../../../host/in-process-host';
import {LEFT_OUT, Reach} from '../../../host/reach';
import type {LiveCommand} from '../../../tutor/player/live-commands';
import type {Subject} from '../../../scenario/subject';
import {LiveCluster} from './live-cluster';
import {asOwnCode} from './live-report';
import {postAnswer} from './live-service';

class ReportingReach extends Reach {
  isReporting = false;
  override readonly marks = new Proxy(new Uint32Array(LEFT_OUT + 1), {
    set: (_marks, number) => {
      if (this.isReporting) this.report(Number(number));
      return true;
    },
  });

  private report(number: number): void {
    const statement = this.statements[number];
    if (statement === undefined) return;
    postAnswer({kind: 'busy', place: `${statement.file}:${statement.ownLine ?? statement.line}`});
  }
}

/** Answers `ready` if nothing hangs. @param commands empty if the first trial has hung. */
export async function findHang(subject: Subject, commands: readonly LiveCommand[]): Promise<void> {
  const reach = new ReportingReach();
  const beforeInput = (): void => postAnswer({kind: 'busy'});
  const cluster = new LiveCluster(new InProcessHost({reach, beforeInput}), asOwnCode(subject));
  try {
    for (const command of commands.slice(0, -1)) await cluster.answer(command);
    reach.isReporting = true;
    const last = commands.at(-1);
    if (last === undefined) await cluster.expectRunnable();
    else await cluster.answer(last);
  } finally {
    postAnswer({kind: 'ready'});
  }
}
