/**
 * Chooses the labs that a course's canvas.csv omits, so that an upload keeps marks set on Canvas.
 *
 * The kit cannot know what was uploaded. It takes its first "Upload" for a lab, and the first one
 * after each `course report LAB`, as a moment after which staff upload that lab.
 * Promises: a lab is omitted only if none of its cells has changed since then, even if the change
 * was undone.
 * Read next: journal/given.ts; formats/canvas-column.ts; commands/course/course-reports.ts.
 */
import crypto from 'node:crypto';
import {makeGivenLines, sortGiven} from '../../journal/given';
import type {AdvisedLab, Given, GivenLine} from '../../journal/given';
import type {ClassGrades} from '../../points/class-grades';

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
  /** The journal gets these states of the file's labs once the kit says "Upload". */
  readonly written: Readonly<Record<number, AdvisedLab>>;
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
  private readonly written = new Map<number, AdvisedLab>();
  private readonly omitted: number[] = [];
  private asked: Asked = 'all';
  private newRequest: Given = {};
  private hasColumns = false;

  /**
   * @param lines the oldest is first.
   * @param changedAt is the time of the course's newest change.
   */
  constructor(
    lines: readonly GivenLine[], private readonly request: LabsRequest | undefined,
    changedAt: string,
  ) {
    let [askedAt, wasReport] = ['', false];
    for (const {at, asked, isReport = false, advised = {}} of lines) {
      for (const [lab, state] of Object.entries(advised)) {
        this.stored.set(Number(lab), state);
        if (state?.cells) this.added.add(Number(lab));
      }
      if (asked === undefined) continue;
      [this.asked, askedAt, wasReport] = [asked, at, isReport];
      this.added.clear();
    }
    if (request === undefined) return;
    const {labs = 'all'} = request;
    // A repeated command writes the same file.
    const keepsFile = askedAt > changedAt || [...this.added].every(lab => includes(labs, lab));
    const isReport = request.reported !== undefined;
    if (String(labs) === String(this.asked) && isReport === wasReport && keepsFile) return;
    this.asked = labs;
    this.newRequest = {asked: labs, ...isReport && {isReport}};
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
      this.written.set(lab, now);
      return false;
    }
    this.written.set(lab, advised);
    if (!isSame) this.noteChange(lab);
    const mayBeSkipped = state.isExportBehind && !isSameExport;
    if (!isSame || mayBeSkipped || includes(this.asked, lab) || this.added.has(lab)) return false;
    this.written.delete(lab);
    this.omitted.push(lab);
    return true;
  }

  /** Later files have the lab, until staff ask for its report again. */
  noteChange(lab: number): void {
    const advised = this.stored.get(lab);
    const isReported = this.request?.reported?.includes(lab) === true;
    const changed = advised && !isReported ? {...advised, cells: ''} : null;
    if (changed === null) this.written.delete(lab);
    else this.written.set(lab, changed);
    if (advised?.cells) this.changes.set(lab, changed);
  }

  /** Returns what the journal lacks. The caller records it. */
  takeNews(): Given {
    if (!this.hasColumns) return {};
    const news = {advised: Object.fromEntries(this.changes), ...this.newRequest};
    this.newRequest = {};
    this.changes.clear();
    return news;
  }

  toNote(): LabsNote | undefined {
    if (!this.hasColumns) return undefined;
    const omitted = this.omitted.toSorted((a, b) => a - b);
    return {omitted, written: Object.fromEntries(this.written)};
  }
}

/**
 * Returns the lines that record an "Upload". They repeat the state of a lab that was advised
 * before, because another clone may have sent other cells since. A repeated command gets none.
 */
export function makeAdviceLines(
  {written = {}}: Partial<LabsNote>, grades: ClassGrades,
): readonly GivenLine[] {
  const lines = sortGiven(grades.journal?.given ?? []);
  const changedAt = findChangedAt(grades);
  const recent = lines.slice(Math.max(0, lines.findLastIndex(({asked}) => asked !== undefined)))
    .filter(({at}) => at > changedAt);
  const known = new Map(recent.flatMap(({advised = {}}) => Object.entries(advised)));
  const advised = Object.fromEntries(Object.entries(written).filter(([lab]) => !known.get(lab)));
  return makeGivenLines({advised}, [...lines, {at: changedAt}]);
}

/** Returns the time of the newest act or run. */
export function findChangedAt({acts, run}: ClassGrades): string {
  return [...acts, run].map(({at = ''}) => at).sort().at(-1)!;
}

function includes(asked: Asked, lab: number): boolean {
  return asked === 'all' || asked.includes(lab);
}

function digestOf(content: string | Uint8Array): string {
  return crypto.hash('sha256', content, 'base64').slice(0, 16);
}
