/**
 * Prepares a student's server of lab 12 for a real cluster: it finds, builds and tries the program.
 *
 * Promises: a program that cannot start is reported once, before any data folder is made.
 * Read next: ../map-servers/own-process.ts, which runs one server.
 */
import path from 'node:path';
import {startProgramHost, withOwnProgram} from '../../../scenario/programs/home-program';
import {warnOfStaleBuild} from '../../../scenario/programs/stale-build';
import {inGuests} from '../../../scenario/subject';
import type {ServerProgram} from '../../../scenario/subject';
import {subjectOptions} from '../../../scenario/token';
import {escapeControls} from '../../../world/text-layout';
import {adviseTests} from '../check/advice';
import type {Advice} from '../check/advice';
import {OWN_LAB} from '../own-servers';
import type {PrepareOwnServers} from '../own-servers';

/** @param options name the subject and its program in a test command. */
function writeAdvice(options: readonly string[]): Advice {
  const see = (...parts: readonly string[]): string => adviseTests({words: parts, options});
  return {
    behind: 'A server had missed many commands, and caught up before the leader fell. Does it ' +
      'get every entry, and may only a server with all committed entries win? Are entries synced ' +
      `before they are confirmed? ${see('12b', '12c', '12d')}`,
    deposed: 'A leader stood still until another one led, and then went on. It must not apply a ' +
      `command that no majority has taken in its own term. ${see('12b')}`,
    alone: 'The followers stood still and were then killed, and one of them led next. A client ' +
      'gets its answer when you call apply, so call it only when a majority has the entry on its ' +
      `disks. ${see('12b', '12c')}`,
    all: 'All servers had been killed at once, and only what was synced was still there. Sync ' +
      'the term, the vote, entries and snapshots before any message that depends on them. ' +
      see('12c', '12d'),
    leader: 'The leader had been killed. The next one must have all committed entries (§5.4). ' +
      see('12b', '12c'),
    staleRead: 'Nothing was lost: later reads show it. So a server answered a read from the ' +
      'past. Reads are commands here, so it applied a command that was not committed, or skipped ' +
      `earlier ones. ${see('12b')}`,
    repeatedWrite: 'A command was carried out twice, although the kit never sends one again. Is ' +
      `it in the log twice, or was a snapshot restored with too low an index? ${see('12b', '12d')}`,
  };
}

export const prepareOwnServers: PrepareOwnServers = async (subject, named) => {
  const {program} = withOwnProgram(subject, named);
  if (program !== undefined) {
    const host = await startProgramHost(program);
    await host.close();
  }
  for (const line of warnOfStaleBuild(program)) process.stderr.write(`${escapeControls(line)}\n`);
  return {
    processFile: path.join(__dirname, '../map-servers/own-process.ts'),
    code: {lab: OWN_LAB, guestFile: inGuests('own-raft/server.ts'), takesSnapshots: true},
    program,
    language: languageOf(program),
    advice: writeAdvice(subjectOptions(subject.named, named)),
  };
};

function languageOf(program: ServerProgram | undefined): string {
  if (program === undefined) return 'typescript';
  return program.language ?? 'program';
}
