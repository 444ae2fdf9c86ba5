/**
 * A coordinator or a worker on real time.
 *
 * Read next: ../real-box.ts.
 */
import {findLab} from '../../../scenario/labs';
import {findSubject, inGuests, modulesOf} from '../../../scenario/subject';
import {RealBox} from '../real-box';
import type {RealBoxParts} from '../real-box';

/** Millions of different words take their time. */
const TASK_CPU_MS_MOST = 20_000;

export interface JobBoxParts extends Omit<RealBoxParts, 'modules'> {
  /** 'skeleton', 'reference' or a folder. */
  readonly subject: string;
}

/** @param parts.program within harness/guests. */
export function jobBox({subject, program, ...parts}: JobBoxParts): RealBox {
  return new RealBox({
    ...parts, program: inGuests(program), inputCpuMsMost: TASK_CPU_MS_MOST,
    modules: modulesOf(findSubject(subject), findLab('mapreduce').number),
  });
}
