/**
 * Draws a term in which time passes: downloads come early or thin, and students enrol late.
 *
 * Students are numbers, and times are days. The first value of each list is the plainest, because
 * shrinking moves towards it.
 * Read next: trial-events.ts, which enters a term.
 */
import * as fc from 'fast-check';

export const DUE_DAY_BY_LAB: Readonly<Record<number, number>> = {1: 0, 2: 4};
export const EVENT_LABS = [1, 2] as const;

export interface Setting {
  /** The class list begins with this many students. */
  readonly size: number;
  readonly platform: 'folders' | 'Moodle' | 'Moodle without a worksheet' | 'anonymous Moodle' |
    'Canvas';
  /** If so, students 0 and 1 are a declared team, and so are 2 and 3. */
  readonly hasPairs: boolean;
  readonly lateRule: 'none' | 'penalty' | 'free days';
  /** Staff give this where the platform has no times. */
  readonly times: 'roster' | 'file dates' | 'nothing';
}

/** A student without files has one of these in Moodle's worksheet. */
export type RowState = 'No submission' | 'Reopened' | 'Draft (not submitted)' | 'no row';

export type EventType =
  | 'download' | 'download with --only' | 'download in shards' | 'mailed file' | 'lone download'
  | 'fresh worksheet' | 'extension' | 'excuse' | 'enrolment' | 'regrade' | 'report' | 'confirm'
  | 'namesake' | 'adjustment' | 'reveal' | 'refused upload' | 'compact' | 'excuse by command';

export interface TermEvent {
  readonly type: EventType;
  /** This many days pass before it. */
  readonly wait: number;
  readonly lab: number;
  /** A student of the class list, once it is taken modulo the list's length. */
  readonly who: number;
  /** These have no files in a download. Their numbers are taken in the same way. */
  readonly missing: readonly number[];
  /** The students without files get these in turn. */
  readonly states: readonly RowState[];
  /** A download also has an upload by the next student who will enrol. */
  readonly hasStranger: boolean;
  /** An extension ends this many days after the class's date. */
  readonly extraDays: number;
  /** Staff give this answer if a grading asks. Without one, a script runs the commands. */
  readonly answer?: 'yes' | 'no' | undefined;
  /** Staff undo it at once, if it was one change. */
  readonly isUndone: boolean;
}

export interface EventTerm {
  readonly setting: Setting;
  readonly events: readonly TermEvent[];
}

export const PLAIN_EVENT: TermEvent = {
  type: 'report', wait: 0, lab: 1, who: 0, missing: [], states: ['No submission'],
  hasStranger: false, extraDays: 2, isUndone: false,
};

/** A type is listed as often as it should be drawn. */
const USUAL_TYPES: readonly EventType[] = [
  'download', 'download', 'download', 'download', 'download with --only', 'download in shards',
  'mailed file', 'mailed file', 'lone download', 'fresh worksheet', 'extension', 'extension',
  'excuse', 'enrolment', 'regrade', 'report', 'confirm',
];

/** The witness's model knows these. */
export const MODELLED_TYPES: readonly EventType[] =
  [...USUAL_TYPES, 'excuse by command', 'excuse by command'];

/** The last release has the commands for these. */
export const RELEASED_TYPES: readonly EventType[] = [
  ...MODELLED_TYPES, 'confirm', 'namesake', 'adjustment', 'reveal', 'refused upload', 'compact',
];

const anyStudent = fc.nat(11);

export const anySetting: fc.Arbitrary<Setting> = fc.record({
  size: fc.constantFrom(5, 8, 12, 12),
  platform: fc.constantFrom<Setting['platform']>('folders', 'folders', 'Moodle', 'Moodle',
    'Moodle without a worksheet', 'Canvas', 'anonymous Moodle'),
  hasPairs: fc.boolean(),
  lateRule: fc.constantFrom('none', 'penalty', 'free days'),
  times: fc.constantFrom('roster', 'file dates', 'nothing'),
});

/** No cell of such a term waits for a time. */
export const anyTimedSetting =
  anySetting.filter(({lateRule, times}) => lateRule === 'none' || times !== 'nothing');

export function drawEvent(types: readonly EventType[]): fc.Arbitrary<TermEvent> {
  return fc.record({
    type: fc.constantFrom(...types),
    wait: fc.constantFrom(0, 0, 1, 1, 3),
    lab: fc.constantFrom(1, 1, 2),
    who: anyStudent,
    missing: fc.uniqueArray(anyStudent, {maxLength: 6}),
    states: fc.array(fc.constantFrom<RowState>('No submission', 'No submission', 'No submission',
      'Reopened', 'Draft (not submitted)', 'no row'), {minLength: 1, maxLength: 4}),
    hasStranger: fc.constantFrom(false, false, false, true),
    extraDays: fc.constantFrom(2, 6),
    answer: fc.constantFrom(undefined, 'yes', 'yes', 'no'),
    isUndone: fc.constantFrom(false, false, false, false, true),
  });
}

export function drawEventTerms(
  setting: fc.Arbitrary<Setting>, types: readonly EventType[],
): fc.Arbitrary<EventTerm> {
  const first = drawEvent(['download', 'download', 'mailed file']);
  return fc.tuple(setting, first, fc.array(drawEvent(types), {maxLength: 10, size: 'max'}))
    .map(([drawn, event, rest]) => ({setting: drawn, events: [event, ...rest]}));
}

/** Lists a student with her partner. */
export function teamOf(who: number, {hasPairs}: Setting): readonly number[] {
  return hasPairs && who < 4 ? [who - who % 2, who - who % 2 + 1] : [who];
}
