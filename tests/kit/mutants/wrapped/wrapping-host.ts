/**
 * Runs a solution of labs 3 to 7b wherever lab 12 asks for a server.
 *
 * Read next: wrapped-server.ts; wrapped-run.ts.
 */
import path from 'node:path';
import type {BatchEffects, BoxInput, BoxSpec, Host} from '../../../../harness/host/box';
import {findLab} from '../../../../harness/scenario/labs';
import {modulesOf} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';

const PROGRAM = path.join(__dirname, 'wrapped-server.ts');
const READS = '#solution/reads';

export class WrappingHost implements Host {
  readonly name: Host['name'];
  private readonly modules: BoxSpec['modules'];

  /** @param hasEmptyEntry whether a new leader appends one. The files of reads do that. */
  constructor(private readonly host: Host, subject: Subject, hasEmptyEntry: boolean) {
    this.name = host.name;
    const modules = modulesOf(subject, findLab('kv').number);
    const placeholder = modulesOf(subject, findLab('election').number)[READS]!;
    this.modules = hasEmptyEntry ? modules : {...modules, [READS]: placeholder};
  }

  newBox(): number {
    return this.host.newBox();
  }

  step(batch: readonly BoxInput[]): BatchEffects | Promise<BatchEffects> {
    const {modules} = this;
    return this.host.step(batch.map(item => (item.spec === undefined ? item
      : {...item, spec: {id: item.spec.id, program: PROGRAM, modules}})));
  }

  drop(box: number): void {
    this.host.drop(box);
  }

  /** The host is shared, so its maker closes it. */
  close(): Promise<void> {
    return Promise.resolve();
  }
}
