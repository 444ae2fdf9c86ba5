/** Lines that many figures' stories need. */
import {readKitFile} from '../../parts/kit-files';

/** Returns a lecture's acts up to the caption with these words, for a figure that begins alike. */
export function lectureOpening(name: string, words: string): string {
  const lines = readKitFile(`harness/tutor/play/lectures/${name}.story`).split(/\r?\n/);
  const end = lines.findIndex(line => line.startsWith('#') && line.includes(words));
  if (end === -1) throw new Error(`No caption of the lecture ${name} says "${words}".`);
  return lines.slice(lines.findIndex(line => line.startsWith('#')) + 1, end).join('\n');
}

/** @param others names with spaces between them. */
export function exchanges(server: string, others: string): string {
  return others.split(' ').map(other => `${server} and ${other} exchange messages`).join('\n');
}

/** Three servers run on their own timers, and `leader` has committed tea=3 in term 1. */
export function timedOpening(leader: string): string {
  return `lab 6, 3 servers
    the servers have their own timers: election 500 ms, heartbeat 50 ms, RPC 200 ms, seed 13
    # Three servers start with empty logs.
    ${leader}'s timer fires
    run for 200 ms
    submit tea=3 to ${leader}
    run for 200 ms
    # ${leader} leads term 1, and has confirmed tea=3.`;
}

export const CUT_TOWARDS_S1 = 'cut S2 → S1\ncut S3 → S1';
