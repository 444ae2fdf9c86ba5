/**
 * The grades of a term by the rules of docs/course.md, in a few lines of arithmetic.
 *
 * It imports nothing of the kit, so it cannot repeat one of its mistakes. Students are numbers, and
 * times are days. Each lab is worth 10 points, and each late day costs one.
 */

export interface Submitted {
  readonly name: string;
  readonly members: readonly number[];
  readonly points: number;
  readonly day: number;
}

interface Upload extends Submitted {
  /** Uploads with the same files have the same text here. */
  readonly files: string;
}

interface HandedIn extends Upload {
  readonly download: string;
  readonly lost: number;
}

export type ModelAct =
  /** Gradings with the same `download` are about the same files. */
  | {
    readonly type: 'grade'; readonly lab: number; readonly download: string;
    readonly submitted: readonly Upload[];
    /** The points that corrected tests cost everybody in this grading. */
    readonly lost?: number;
    readonly lacksRoster?: boolean;
  }
  /** All earlier downloads of the lab are graded by today's tests. */
  | {readonly type: 'regrade'; readonly lab: number; readonly lost: number}
  /** `handIn` has the members of the roster that counted at that time. */
  | {readonly type: 'withdraw'; readonly lab: number; readonly handIn: HandedIn}
  /** `course adjust` adds its points, and a save on a page states all of them. */
  | {
    readonly type: 'adjust' | 'save'; readonly lab: number; readonly who: number;
    readonly points: number;
  }
  | {readonly type: 'extend'; readonly lab: number; readonly who: number; readonly days: number};

/**
 * A withdrawal names files and students. If a corrected roster leaves these students without such
 * files, it also reaches whoever owns the submission now.
 */
function listReached(withdrawn: HandedIn, submitted: readonly Upload[]): readonly number[] {
  const isStillTheirs = submitted.some(({files, members}) =>
    files === withdrawn.files && members.join() === withdrawn.members.join());
  if (isStillTheirs) return withdrawn.members;
  return [...withdrawn.members, ...submitted.find(({name}) => name === withdrawn.name)!.members];
}

export class TermModel {
  students = [0, 1, 2, 3, 4];
  readonly dueDays: Record<number, number> = {1: 0, 2: 0, 3: 0};
  /** Each step is undone as a whole. A merge may have several acts. */
  readonly steps: (readonly ModelAct[])[] = [];
  /** The acts before the last forget. */
  private settled: readonly ModelAct[] = [];
  private readonly keptDays = new Map<string, number>();

  /** Staff confirm no missing work in these terms, so it has no points. */
  points(who: number, lab: number): number | undefined {
    const own = this.handedIn(who, lab);
    const given = this.acts(lab).flatMap(act =>
      ((act.type === 'adjust' || act.type === 'save') && act.who === who ? [act] : []));
    const lastSave = given.findLastIndex(({type}) => type === 'save');
    const byHand = given.slice(Math.max(0, lastSave)).map(({points}) => points);
    if (own.length + byHand.length === 0) return undefined;
    const due = this.dueDay(who, lab);
    const inTime = own.toSorted((a, b) => a.day - b.day || a.points - b.points)
      .findLast(({day}) => day <= due)?.points ?? 0;
    const late = own.filter(({day}) => day > due).map(({points, day}) => points - (day - due));
    return Math.max(0, byHand.reduce((sum, one) => sum + one, Math.max(inTime, ...late)));
  }

  forget(who: number): void {
    const dates = (): readonly (readonly [string, number])[] => this.students.flatMap(other =>
      [1, 2, 3].filter(lab => this.handedIn(other, lab).length > 0)
        .map(lab => [`${other} ${lab}`, this.dueDay(other, lab)] as const));
    this.students = this.students.filter(other => other !== who);
    const before = new Map(dates());
    this.settled = [...this.settled, ...this.steps.splice(0).flat()]
      .filter(act => !('who' in act) || act.who !== who);
    for (const [key, day] of dates()) {
      if (before.get(key) !== day) this.keptDays.set(key, before.get(key)!);
    }
  }

  /** Takes back an earlier act that was a step by itself. */
  cancel(act: ModelAct): void {
    const step = this.steps.findIndex(acts => acts.includes(act));
    if (step >= 0) this.steps.splice(step, 1);
    this.settled = this.settled.filter(other => other !== act);
  }

  counts(act: ModelAct): boolean {
    return this.acts(act.lab).includes(act);
  }

  private acts(lab: number): readonly ModelAct[] {
    return [...this.settled, ...this.steps.flat()].filter(act => act.lab === lab);
  }

  handedIn(who: number, lab: number): readonly HandedIn[] {
    const downloads = new Map<string, {submitted: readonly Upload[]; lost: number}>();
    for (const act of this.acts(lab)) {
      if (act.type === 'grade') {
        const submitted = act.submitted.map(work =>
          (act.lacksRoster === true ? this.withRememberedMembers(work, lab) : work));
        downloads.set(act.download, {submitted, lost: act.lost ?? 0});
      }
      if (act.type === 'regrade') for (const known of downloads.values()) known.lost = act.lost;
    }
    const withdrawn = this.acts(lab).flatMap(act => (act.type === 'withdraw' ? act.handIn : []));
    return [...downloads].flatMap(([download, {submitted, lost}]) => submitted
      .filter(({members}) => members.includes(who))
      .filter(({files}) => !withdrawn.some(gone => gone.download === download &&
        gone.files === files && listReached(gone, submitted).includes(who)))
      .map(work => ({...work, download, lost, points: work.points - lost})));
  }

  /** The lab's last roster that has this name says whose it is, even if the name is an id. */
  private withRememberedMembers(work: Upload, lab: number): Upload {
    const listed = this.acts(lab)
      .flatMap(act => (act.type === 'grade' && act.lacksRoster !== true ? act.submitted : []))
      .findLast(({name}) => name === work.name);
    return {...work, members: listed?.members ?? work.members};
  }

  private dueDay(who: number, lab: number): number {
    const extensions = new Map(this.acts(lab).flatMap(act =>
      (act.type === 'extend' ? [[act.who, act.days] as const] : [])));
    const group = [who, ...this.handedIn(who, lab).flatMap(({members}) => members)];
    return Math.max(this.keptDays.get(`${who} ${lab}`) ?? 0,
      ...group.map(member => this.dueDays[lab]! + (extensions.get(member) ?? 0)));
  }
}
