/**
 * The recording behind a chapter's figure. It lies beside the figure's SVG file, and holds no code.
 *
 * Read next: harness/tools/figures/figure.ts, which declares a figure;
 * extras/site/chapters/chapter-markup.ts.
 */
import type {TimeDiagram} from '../../feedback/picture/time-diagram';
import type {Stop, Timeline} from '../../feedback/picture/timeline';

/** The view 'clients' has the logs, and below them the operations of the clients. */
export type FigureView = 'ring' | 'logs' | 'both' | 'clients' | 'time';

/** A note stands beside the server that is its key. */
export type Notes = Readonly<Record<string, string>>;

export interface FigureLook {
  readonly view: FigureView;
  /** The view 'time' draws this. */
  readonly diagram?: TimeDiagram;
  /** A figure of a broken design has this heading: 'Broken Raft: a server may vote twice'. */
  readonly warning?: string;
  /** The logs show the leader's nextIndex and matchIndex. */
  readonly hasProgress: boolean;
  /** The logs have a row of the writes that were confirmed to a client. */
  readonly hasConfirmed: boolean;
}

export interface FigureData extends FigureLook {
  readonly timeline: Timeline;
  readonly stops: readonly Stop[];
  /** A run of the model has these two, and can be taken over. */
  readonly story?: string;
  readonly rulesOff?: readonly string[];
  /** The still picture shows this stop. A prediction asks about the later ones. */
  readonly step: number;
  readonly notesByStep: Readonly<Record<number, Notes>>;
}
