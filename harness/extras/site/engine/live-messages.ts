/**
 * The messages between a page and the worker in which its live cluster runs.
 *
 * Read next: live-cluster.ts; tutor/player/live-commands.ts.
 */
import type {LiveCommand, LiveFrame} from '../../../tutor/player/live-commands';
import type {Additions, StudentFiles} from './messages';

/** This first message turns the labs' worker into a cluster of the student's servers. */
export interface OwnCodeRequest extends Additions {
  readonly kind: 'cluster';
  /** The files that the student has edited. */
  readonly files: StudentFiles;
  /** Asks for the place at which the last of these commands hangs; see hang-finder.ts. */
  readonly hungCommands?: readonly LiveCommand[];
}

export type LiveAnswer =
  | {readonly kind: 'ready'}
  /** A sign of life. Another answer follows. The place is a file and a line. */
  | {readonly kind: 'busy'; readonly place?: string}
  | {readonly kind: 'frame'; readonly frame: LiveFrame}
  | {readonly kind: 'refused'; readonly reason: string};
