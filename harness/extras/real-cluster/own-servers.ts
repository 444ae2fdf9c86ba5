/**
 * The servers of labs 6 and 12, as the command, the supervisor and the check know them.
 *
 * Both are a student's Raft below the kit's plain map. A copy may have the cluster without either
 * lab, so these files reach their code through a declaration.
 * Read next: timing/timing-servers.ts and own-raft/own-servers.ts, which make this; map-servers/.
 */
import {loadService} from '../../parts/all-parts';
import {describeProgram} from '../../scenario/subject';
import type {ServerProgram, Subject} from '../../scenario/subject';
import type {Advice} from './check/advice';

export const TIMING_LAB = 6;
export const KV_LAB = 7;
export const OWN_LAB = 12;
export const MEMBERS_LAB = 13;

/** A server's process needs this much to run a lab's code. */
export interface OwnCode {
  readonly lab: number;
  /** This file runs in the box of a server in TypeScript. */
  readonly guestFile: string;
  /** If false, the map never offers a snapshot. */
  readonly takesSnapshots: boolean;
}

export interface OwnServers {
  /** This file runs each server, in place of server-process.ts. */
  readonly processFile: string;
  readonly code: OwnCode;
  /** A server in TypeScript has none. */
  readonly program: ServerProgram | undefined;
  /** This ends the name of the default data folder. Each language has its own records. */
  readonly language?: string;
  readonly advice: Advice;
  /** The command prints these lines below the subject's name. */
  readonly notes?: readonly string[];
}

/** @param named the text of --program. @throws WrongUse if the program does not start. */
export type PrepareOwnServers = (subject: Subject, named?: string) => Promise<OwnServers>;

export function loadOwnServers(subject: Subject, named?: string): Promise<OwnServers> {
  const prepare = loadService('extras/real-cluster/own-raft') as PrepareOwnServers;
  return prepare(subject, named);
}

/** @throws WrongUse if a step of the short way is missing. */
export type PrepareTimingServers =
  (subject: Subject, purpose: {readonly isCheck: boolean}) => Promise<OwnServers>;

export const loadTimingServers: PrepareTimingServers = (subject, purpose) => {
  const prepare = loadService('extras/real-cluster/timing') as PrepareTimingServers;
  return prepare(subject, purpose);
};

export function describeServers(subject: Subject, own: OwnServers | undefined): string {
  if (own === undefined) return subject.name;
  const code = own.program === undefined ? subject.name : describeProgram(own.program);
  return `${code}, lab ${own.code.lab}`;
}
