/**
 * Chooses the labs that a course's canvas.csv omits, so that an upload keeps marks set on Canvas.
 *
 * The kit cannot know what was uploaded. It takes a lab's first grading, and each
 * `course report LAB`, as a moment after which staff upload that lab. That is the lab's baseline.
 * Promises: a lab is omitted only if none of its cells has changed since then, even if the change
 * was undone. Without a note, every lab is written.
 * Read next: upload-note.ts, which keeps the note; formats/canvas.ts.
 */
import crypto from 'node:crypto';

/** A grading or a report makes a request. Other commands keep the labs of the last one. */
export interface LabsRequest {
  /** These labs are always written. The default is all. */
  readonly labs?: readonly number[];
  /** These labs are graded for the first time. */
  readonly firstGraded?: readonly number[];
  /** These labs were named to `course report`. */
  readonly reported?: readonly number[];
}

interface Baseline {
  /** The digest of the lab's cells, or '' once they have changed. */
  readonly cells: string;
  /** The digest of the export. */
  readonly exported: string;
}

export interface LabsNote {
  readonly labs?: readonly number[] | undefined;
  readonly baselines: Readonly<Record<number, Baseline>>;
  readonly omitted: readonly number[];
}

export interface LabColumnState {
  /** The column's title, and all that the kit would write into it. */
  readonly cells: string;
  readonly exported: string | Uint8Array;
  /** True if the export lacks some of that, and has nobody else's mark in its place. */
  readonly isExportBehind: boolean;
}

export class CanvasLabs {
  private readonly labs: readonly number[] | undefined;
  private readonly baselines: Record<number, Baseline>;
  private readonly omitted: number[] = [];

  constructor(noted: LabsNote | undefined, private readonly request: LabsRequest | undefined) {
    this.labs = (request ?? noted)?.labs;
    this.baselines = {...noted?.baselines};
  }

  /** Notes the state of a lab's column, and returns true if the file omits it. */
  omits(lab: number, state: LabColumnState): boolean {
    const {firstGraded = [], reported = []} = this.request ?? {};
    const now = {cells: digestOf(state.cells), exported: digestOf(state.exported)};
    if (reported.includes(lab)) this.baselines[lab] = now;
    if (firstGraded.includes(lab)) this.baselines[lab] ??= now;
    const baseline = this.baselines[lab];
    if (baseline === undefined) return false;
    if (baseline.cells !== now.cells) {
      this.noteChange(lab);
      return false;
    }
    const mayBeSkipped = state.isExportBehind && baseline.exported !== now.exported;
    if (mayBeSkipped || this.labs === undefined || this.labs.includes(lab)) return false;
    this.omitted.push(lab);
    return true;
  }

  /** Later files have the lab, until staff ask for its report again. */
  noteChange(lab: number): void {
    const baseline = this.baselines[lab];
    if (baseline !== undefined) this.baselines[lab] = {...baseline, cells: ''};
  }

  /** Returns undefined if there is nothing to keep. */
  toNote(): LabsNote | undefined {
    const {labs, baselines, omitted} = this;
    if (Object.keys(baselines).length === 0) return undefined;
    return {labs, baselines, omitted: omitted.toSorted((a, b) => a - b)};
  }
}

function digestOf(content: string | Uint8Array): string {
  return crypto.createHash('sha256').update(content).digest('base64').slice(0, 16);
}
