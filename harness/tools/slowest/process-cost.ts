/**
 * Runs `flotilla`, and measures the CPU time of its process and of all that it starts.
 *
 * A sandbox's time is never added to its parent's, so the processes are sampled in /proc. That
 * misses the last moments of each. Without /proc the figure is wall-clock time.
 * Read next: timed-runs.ts.
 */
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';

export interface ProcessCost {
  readonly seconds: number;
  /** Null if the process was ended, by the time limit or otherwise. */
  readonly exitCode: number | null;
  readonly output: Buffer;
  /** The pieces of the output, each with the time that was spent when it arrived. */
  readonly pieces: readonly {readonly text: string; readonly seconds: number}[];
}

export const HAS_CPU_TIMES = fs.existsSync(`/proc/self/task/${process.pid}/children`);

const SAMPLE_EVERY_MS = 40;
const LIMIT_MS = 600_000;
/** A clock tick of /proc. */
const TICK_SECONDS = 0.01;

/**
 * @param semiSpaceMb the size of V8's young generation, as the command's npm script sets it.
 * @param kit the checkout whose command runs.
 */
export async function measureFlotilla(
  words: readonly string[], semiSpaceMb: number, kit = root,
): Promise<ProcessCost> {
  const beganMs = performance.now();
  const child = spawn(process.execPath, [
    `--max-semi-space-size=${semiSpaceMb}`, path.join(kit, 'harness/cli/flotilla.js'), ...words,
  ], {cwd: kit, stdio: ['ignore', 'pipe', 'pipe'], timeout: LIMIT_MS, killSignal: 'SIGKILL'});
  const chunks: Buffer[] = [];
  const pieces: {text: string; seconds: number}[] = [];
  const ticksByPid = new Map<string, number>();
  const secondsSoFar = (): number => {
    if (!HAS_CPU_TIMES) return (performance.now() - beganMs) / 1000;
    return [...ticksByPid.values()].reduce((sum, ticks) => sum + ticks, 0) * TICK_SECONDS;
  };
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      pieces.push({text: chunk.toString(), seconds: secondsSoFar()});
    });
  }
  const sampling = setInterval(() => sampleTree(String(child.pid), ticksByPid), SAMPLE_EVERY_MS);
  await once(child, 'close');
  clearInterval(sampling);
  return {seconds: secondsSoFar(), exitCode: child.exitCode, output: Buffer.concat(chunks), pieces};
}

function sampleTree(pid: string, ticksByPid: Map<string, number>): void {
  try {
    // The process's name is in parentheses, and may contain spaces.
    const fields = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/^.*\) /s, '').split(' ');
    const [user, system] = fields.slice(11, 13).map(Number);
    ticksByPid.set(pid, user! + system!);
    const children = fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8');
    for (const child of children.match(/\d+/g) ?? []) sampleTree(child, ticksByPid);
  } catch {
    // The process has just ended, or this system has no /proc.
  }
}
