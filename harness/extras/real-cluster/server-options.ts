/**
 * What the cluster tells a server's process, and what that tells the cluster.
 *
 * Read next: server-process.ts.
 */
import type {Json, ServerId} from '../../raft/messages';
import type {ServerProgram} from '../../scenario/subject';
import type {OwnCode} from './own-servers';
import type {ServerAddress} from './redis/command';
import type {StatusNow} from './server-status';

/** In the process's arguments, as JSON. */
export interface ServerOptions {
  readonly self: ServerId;
  /** All servers, in order. */
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  readonly clusterId: string;
  /** The folder with this server's records. */
  readonly folder: string;
  readonly subject: string;
  readonly holdUnsynced: boolean;
  readonly incarnation: number;
  /** A snapshot is due when the records are longer. A megabyte if absent. */
  readonly snapshotBytes?: number;
  /** A module that makes another kind of server, and what it is given. */
  readonly kind?: KindOptions;
  /** The servers of labs 6 and 12 have this. */
  readonly code?: OwnCode;
  /** Lab 12: this program is the server, in place of the subject's TypeScript. */
  readonly program?: ServerProgram;
}

/** This argument follows the options if the server will run for seconds only. */
export const SHORT_LIVED = 'short-lived';

export interface KindOptions {
  readonly file: string;
  readonly given: Json;
  /** The data folder names this lab, if its records differ from those of lab 7. */
  readonly lab?: number;
}

/** The cluster's order to a running server, over the channel between them. */
export type ServerOrder =
  /** End in good order. */
  | {readonly kind: 'stop'}
  /** Stand still, as a paused process does, for as long as this file is there. */
  | {readonly kind: 'standStill'; readonly file: string}
  /** A client of lab 7c has sent this. */
  | {readonly kind: 'message'; readonly from: string; readonly message: Json}
  /** For this kind of server. */
  | {readonly kind: 'news'; readonly news: Json};

/** How it exits, like the commands: 1 something failed, 2 it could not even start. */
export const EXIT = {stopped: 0, failed: 1, refused: 2} as const;

export type ServerReport =
  | {readonly kind: 'ready'}
  /** `writes`: how many were answered as done since the process began. */
  | {readonly kind: 'status'; readonly status: StatusNow; readonly writes: number}
  /** For a client of lab 7c. */
  | {readonly kind: 'message'; readonly to: string; readonly message: Json}
  /** From this kind of server. */
  | {readonly kind: 'news'; readonly news: Json}
  /** Something a person should know. */
  | {readonly kind: 'notice'; readonly line: string}
  /** A line that the server's code printed. */
  | {readonly kind: 'log'; readonly line: string}
  /** The reason why the process ends now. */
  | {readonly kind: 'ending'; readonly line: string};
