/**
 * How many writes a second clients are told are done, over the last two seconds.
 *
 * Read next: status-lines.ts, which shows it.
 */
import type {ServerView} from './cluster';

const WINDOW_MS = 2_000;

interface Sample {
  readonly atMs: number;
  /** Since the first sample. */
  readonly writes: number;
}

export class WriteRate {
  private samples: readonly Sample[] = [];
  /** By server and process, since each process counts from 0. */
  private counted: ReadonlyMap<string, number> = new Map();

  /** Takes what the servers have counted, and returns writes a second. */
  look(servers: readonly ServerView[], nowMs: number): number {
    const counts = new Map(servers.map(({id, pid, writes}) => [`${id} ${pid}`, writes]));
    let {writes} = this.samples.at(-1) ?? {writes: 0};
    for (const [process, count] of counts) {
      // What was done before the first look was not done in this window.
      writes += count - (this.counted.get(process) ?? (this.samples.length === 0 ? count : 0));
    }
    this.counted = counts;
    const isRecent = ({atMs}: Sample): boolean => nowMs - atMs <= WINDOW_MS;
    this.samples = [...this.samples.filter(isRecent), {atMs: nowMs, writes}];
    const [first] = this.samples;
    if (first === undefined || first.atMs === nowMs) return 0;
    return Math.round((writes - first.writes) * 1_000 / (nowMs - first.atMs));
  }
}
