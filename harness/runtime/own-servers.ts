/**
 * The servers of lab 12, as the command, the supervisor and the check know them.
 *
 * A copy may have the cluster without lab 12, so these files reach its code through a declaration.
 * Read next: own-raft/own-servers.ts, which makes this.
 */
import {loadService} from '../parts/all-parts';
import {describeProgram} from '../scenario/subject';
import type {ServerProgram, Subject} from '../scenario/subject';
import type {Advice} from './check/advice';

export const KV_LAB = 7;
export const OWN_LAB = 12;

export interface OwnServers {
  /** This file runs each server, in place of server-process.ts. */
  readonly processFile: string;
  /** A server in TypeScript has none. */
  readonly program: ServerProgram | undefined;
  /** This ends the name of the default data folder. Each language has its own records. */
  readonly language: string;
  readonly advice: Advice;
}

/** @param named the text of --program. @throws WrongUse if the program does not start. */
export type PrepareOwnServers = (subject: Subject, named?: string) => Promise<OwnServers>;

export function loadOwnServers(subject: Subject, named?: string): Promise<OwnServers> {
  const prepare = loadService('runtime/own-raft') as PrepareOwnServers;
  return prepare(subject, named);
}

export function describeServers(subject: Subject, own: OwnServers | undefined): string {
  if (own === undefined) return subject.name;
  const code = own.program === undefined ? subject.name : describeProgram(own.program);
  return `${code}, lab ${OWN_LAB}`;
}
