/**
 * Chooses the labs that a course's canvas.csv omits, so that an upload keeps marks set on Canvas.
 *
 * The kit cannot know what was uploaded. It takes its first "Upload" for a lab, and the first one
 * after each `course report LAB`, as a moment after which staff upload that lab.
 * Promises: a lab is omitted only if none of its cells has changed since then, even if the change
 * was undone.
 * Read next: journal/given.ts; formats/canvas-column.ts; commands/course-reports.ts.
 */
import crypto from 'node:crypto';
import {sortGiven} from '../journal/given';
import type {AdvisedLab, Given, GivenLine} from '../journal/given';

/** A grading or a report makes a request. Other commands keep the labs of the last one. */
export interface LabsRequest {
  /** These labs are always written. The default is all. */
  readonly labs?: readonly number[];
  /** These labs were named to `course report`. */
  readonly reported?: readonly number[];
}

/** Describes the canvas.csv that is in the results now. */
export interface LabsNote {
  readonly omitted: readonly number[];
  /** These labs of the file count as advised once the kit says "Upload". */
  readonly unadvised: Readonly<Record<number, AdvisedLab>>;
}

export interface LabColumnState {
  /** The column's title, and all that the kit would write into it. */
  readonly cells: string;
  readonly exported: string | Uint8Array;
  /** True if the export lacks some of that, and has nobody else's mark in its place. */
  readonly isExportBehind: boolean;
}

type Asked = NonNullable<Given['asked']>;

export class CanvasLabs {
  private readonly stored = new Map<number, AdvisedLab | null>();
  private readonly changes = new Map<number, AdvisedLab | null>();
  /** These labs were advised after the last request, and stay in the file until the next one. */
  private readonly added = new Set<number>();
  private readonly unadvised = new Map<number, AdvisedLab>();
  private readonly omitted: number[] = [];
  private asked: Asked = 'all';
  private newAsked: Asked | undefined;
  private hasColumns = false;

  /**
   * @param lines the oldest is first.
   * @param changedAt is the time of the course's newest change.
   */
  constructor(
    lines: readonly GivenLine[], private readonly request: LabsRequest | undefined,
    changedAt: string,
  ) {
    let askedAt = '';
    for (const {at, asked, advised = {}} of lines) {
      for (const [lab, state] of Object.entries(advised)) {
        this.stored.set(Number(lab), state);
        if (state?.cells) this.added.add(Number(lab));
      }
      if (asked === undefined) continue;
      [this.asked, askedAt] = [asked, at];
      this.added.clear();
    }
    if (request === undefined) return;
    const {labs = 'all'} = request;
    // A repeated command writes the same file.
    const keepsFile = askedAt > changedAt || [...this.added].every(lab => includes(labs, lab));
    if (String(labs) === String(this.asked) && keepsFile) return;
    this.asked = this.newAsked = labs;
    this.added.clear();
  }

  /** Notes the state of a lab's column, and returns true if the file omits it. */
  omits(lab: number, state: LabColumnState): boolean {
    this.hasColumns = true;
    // Git may give the export other line ends in another clone. Older kits hashed them too.
    const bytes = Buffer.from(state.exported);
    const exported = digestOf(Buffer.from(bytes.toString('latin1').replaceAll('\r', ''), 'latin1'));
    const now = {cells: digestOf(state.cells), exported};
    const advised = this.stored.get(lab) ?? undefined;
    const isSameExport = advised?.exported === exported || advised?.exported === digestOf(bytes);
    const isSame = advised?.cells === now.cells;
    const isReported = this.request?.reported?.includes(lab) === true;
    if (advised === undefined || isReported && !(isSame && isSameExport)) {
      if (advised !== undefined) this.changes.set(lab, null);
      this.unadvised.set(lab, now);
      return false;
    }
    if (!isSame) this.noteChange(lab);
    const mayBeSkipped = state.isExportBehind && !isSameExport;
    if (!isSame || mayBeSkipped || includes(this.asked, lab) || this.added.has(lab)) return false;
    this.omitted.push(lab);
    return true;
  }

  /** Later files have the lab, until staff ask for its report again. */
  noteChange(lab: number): void {
    this.unadvised.delete(lab);
    const advised = this.stored.get(lab);
    if (!advised?.cells || this.changes.has(lab)) return;
    const isReported = this.request?.reported?.includes(lab) === true;
    this.changes.set(lab, isReported ? null : {...advised, cells: ''});
  }

  /** Returns what the journal lacks. The caller records it. */
  takeNews(): Given {
    if (!this.hasColumns) return {};
    const asked = this.newAsked;
    const advised = Object.fromEntries(this.changes);
    this.newAsked = undefined;
    this.changes.clear();
    return {advised, ...asked && {asked}};
  }

  toNote(): LabsNote | undefined {
    if (!this.hasColumns) return undefined;
    const omitted = this.omitted.toSorted((a, b) => a - b);
    return {omitted, unadvised: Object.fromEntries(this.unadvised)};
  }
}

/** The note may be older than the journal, because not every command writes the reports. */
export function omitAdvised(
  labs: LabsNote['unadvised'], lines: readonly GivenLine[],
): LabsNote['unadvised'] {
  const newest = new Map(sortGiven(lines).flatMap(({advised = {}}) => Object.entries(advised)));
  return Object.fromEntries(Object.entries(labs).filter(([lab]) => !newest.get(lab)));
}

function includes(asked: Asked, lab: number): boolean {
  return asked === 'all' || asked.includes(lab);
}

function digestOf(content: string | Uint8Array): string {
  return crypto.hash('sha256', content, 'base64').slice(0, 16);
}
