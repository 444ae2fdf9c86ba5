/**
 * A class of nine and what they hand in during one term, and what each of them has in the end.
 *
 * The totals follow docs/policy.md by a few lines of arithmetic.
 * Promises: imports nothing of the grader, so that it cannot repeat a mistake of it.
 * Read next: whole-term-downloads.ts, which writes this as platforms do; whole-term.spec.ts.
 */

export interface TermStudent {
  /** The account, too. */
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly canvasId: string;
  readonly section: 'Monday' | 'Tuesday';
}

export interface TermHandIn {
  /** Accounts of all who hand in together. */
  readonly who: readonly string[];
  /** The course's own clock: '2026-11-06T20:00'. */
  readonly at: string;
  readonly points: number;
  /** Points of the regrade that a student asked for. */
  readonly regraded?: number;
}

export interface Assignment {
  readonly platform: 'canvas' | 'moodle' | 'gradescope' | 'blackboard' | 'clones';
  readonly lab: number;
  /** The first number that the platform gives out for this assignment. */
  readonly firstNumber: number;
  readonly handIns: readonly TermHandIn[];
}

export const POINTS_MOST = 10;
export const PENALTY_PER_DAY = 0.1;
/** Due dates by lab, in winter time. Lab 2 is never due. */
export const DUE: Readonly<Record<number, string>> = {
  1: '2026-10-30T23:59', 3: '2026-11-06T23:59', 4: '2026-11-27T23:59', 5: '2026-12-11T23:59',
};
export const TUESDAY_DUE: Readonly<Record<number, string>> = {3: '2026-11-08T23:59'};
export const EXTENSION = {who: 'dan', lab: 4, extraDays: 3};

/** Two of them have one name. */
export const CLASS: readonly TermStudent[] = ([
  ['ada', 'Ada Lovelace', 'Monday'], ['ben', 'Ben Moog', 'Monday'], ['cleo', 'Cleo Ash', 'Monday'],
  ['dan', 'Dan Roe', 'Monday'], ['eve', 'Eve Stone', 'Tuesday'], ['finn', 'Finn Berg', 'Tuesday'],
  ['zoe', 'Zoë Adams', 'Tuesday'], ['wei', 'Wei Wang', 'Tuesday'], ['wwang', 'Wei Wang', 'Monday'],
] as const).map(([id, name, section], n) =>
  ({id, name, email: `${id}@school.example`, canvasId: `${4101 + n}`, section}));

function alone(who: string, at: string, points: number): TermHandIn {
  return {who: [who], at, points};
}

/** Keys are the instructors' names for the downloads. */
export const ASSIGNMENTS = {
  'lab 1': {platform: 'canvas', lab: 1, firstNumber: 9000, handIns: [
    alone('ada', '2026-10-29T20:00', 8), alone('ben', '2026-10-29T20:00', 10),
    alone('cleo', '2026-10-30T20:00', 9), alone('dan', '2026-10-30T20:00', 4),
    alone('eve', '2026-10-30T20:00', 7), alone('finn', '2026-10-30T20:00', 6),
    alone('zoe', '2026-10-31T20:00', 10), alone('wei', '2026-10-30T20:00', 3),
    alone('wwang', '2026-10-30T20:00', 10),
  ]},
  'lab 2': {platform: 'moodle', lab: 2, firstNumber: 501, handIns: [
    alone('ada', '2026-11-02T20:00', 6), alone('ben', '2026-11-02T20:00', 5),
    alone('cleo', '2026-11-02T20:00', 10), alone('eve', '2026-11-02T20:00', 3),
    alone('finn', '2026-11-02T20:00', 8), alone('zoe', '2026-11-02T20:00', 9),
    alone('wwang', '2026-11-02T20:00', 10), alone('wei', '2026-11-02T20:00', 2),
  ]},
  'lab 3': {platform: 'gradescope', lab: 3, firstNumber: 7100, handIns: [
    {who: ['ada', 'ben'], at: '2026-11-06T20:00', points: 10},
    {who: ['cleo', 'dan'], at: '2026-11-07T20:00', points: 7, regraded: 9},
    {who: ['eve', 'finn'], at: '2026-11-08T20:00', points: 8},
    {who: ['zoe', 'wei'], at: '2026-11-09T20:00', points: 6},
    alone('wwang', '2026-11-06T20:00', 9),
  ]},
  'lab 4': {platform: 'blackboard', lab: 4, firstNumber: 0, handIns: [
    alone('ada', '2026-11-26T20:00', 4), alone('ada', '2026-11-27T20:00', 7),
    alone('ben', '2026-11-27T20:00', 5), alone('ben', '2026-11-29T20:00', 9),
    alone('cleo', '2026-11-27T20:00', 8), alone('cleo', '2026-11-30T20:00', 10),
    alone('dan', '2026-11-27T20:00', 5), alone('dan', '2026-11-30T20:00', 9),
    alone('eve', '2026-11-27T20:00', 10), alone('finn', '2026-11-28T20:00', 10),
    alone('zoe', '2026-11-27T20:00', 1), alone('wwang', '2026-11-27T20:00', 6),
  ]},
  /** Moodle begins again with its numbers, so that 501 is now Ben's. */
  'lab 2 again': {platform: 'moodle', lab: 2, firstNumber: 501, handIns: [
    alone('ben', '2026-12-01T20:00', 7), alone('dan', '2026-12-01T20:00', 5),
    alone('ada', '2026-12-01T20:00', 9),
  ]},
  'lab 5': {platform: 'clones', lab: 5, firstNumber: 1, handIns: [
    {who: ['ada', 'cleo'], at: '2026-12-11T20:00', points: 9},
    {who: ['ben', 'eve'], at: '2026-12-11T20:00', points: 7},
    {who: ['dan', 'finn'], at: '2026-12-13T20:00', points: 10},
    {who: ['zoe', 'wwang'], at: '2026-12-11T20:00', points: 5},
    alone('wei', '2026-12-11T20:00', 4),
  ]},
} as const satisfies Readonly<Record<string, Assignment>>;

export function studentCalled(id: string): TermStudent {
  return CLASS.find(one => one.id === id)!;
}

/** The points of a lab that count, with lateness taken off. */
export interface LabResult {
  readonly points: number;
  readonly daysLate: number;
}

/** A student's results by lab, as docs/policy.md has them; without labs never handed in. */
export function resultsOf(student: TermStudent): Readonly<Record<string, LabResult>> {
  const assignments: readonly Assignment[] = Object.values(ASSIGNMENTS);
  return Object.fromEntries([1, 2, 3, 4, 5].flatMap(lab => {
    const own = assignments.filter(one => one.lab === lab).flatMap(({handIns}) => handIns)
      .filter(({who}) => who.includes(student.id));
    return own.length === 0 ? [] : [[`lab ${lab}`, bestOf(own, lab, student)]];
  }));
}

export function totalOf(student: TermStudent): number {
  return Object.values(resultsOf(student)).reduce((sum, {points}) => sum + points, 0);
}

/** The last one in time, or a later one that comes to more. */
function bestOf(own: readonly TermHandIn[], lab: number, student: TermStudent): LabResult {
  const results = own.map(({at, points, regraded = points}) => {
    const daysLate = daysLateOf(at, lab, student);
    return {daysLate, points: Math.max(0, regraded - daysLate * PENALTY_PER_DAY * POINTS_MOST)};
  });
  const inTime = results.findLast(({daysLate}) => daysLate === 0);
  return [...inTime === undefined ? [] : [inTime], ...results.filter(one => one.daysLate > 0)]
    .reduce((best, one) => (one.points > best.points ? one : best));
}

function daysLateOf(at: string, lab: number, {id, section}: TermStudent): number {
  const due = (section === 'Tuesday' ? TUESDAY_DUE[lab] : undefined) ?? DUE[lab];
  if (due === undefined) return 0;
  const extraDays = EXTENSION.who === id && EXTENSION.lab === lab ? EXTENSION.extraDays : 0;
  return Math.max(0, Math.ceil((Date.parse(at) - Date.parse(due)) / 86_400_000) - extraDays);
}
