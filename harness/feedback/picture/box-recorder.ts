/**
 * Follows one box through a trace, and keeps each of its states and timers for a timeline.
 *
 * Read next: timeline-recorder.ts, which feeds it.
 */
import type {Effect, Input} from '../../host/box';
import type {ServerRow} from '../../scenario/outcome';
import type {SampledRow} from '../../world/circumstances';
import {fieldsOf} from '../../world/notation';
import type {Fields, Notation} from '../../world/notation';
import type {PictureHints, ServerHint} from '../../world/picture-hints';
import {cut} from '../../world/text-layout';
import type {EntryStore} from './entry-store';
import {readDrawnLog} from './entry-store';
import type {SeenFlight} from './flight-recorder';
import type {BoxLook, BoxState, Cursor, TimerState} from './timeline';

const WORDS_MAX = 80;
const PLAYED = {
  look: 'played', role: 'played by the test', remark: '', lastEntry: -1, commitIndex: 0,
  snapshotIndex: 0,
} as const;
/** A box whose timer rings so often without any effect looks at the clock in intervals. */
const IDLE_RINGS_OF_POLLING = 3;

export interface BoxRecorderParts {
  readonly notation: Notation;
  readonly hints: PictureHints | undefined;
  readonly entries: EntryStore;
}

export class BoxRecorder {
  readonly states: BoxState[] = [];
  readonly timers: TimerState[] = [];
  life: 'absent' | 'up' | 'paused' | 'down' = 'absent';
  row: SampledRow | undefined;
  hasLentTimer = false;
  hasSent = false;
  /** Replaces the real state once the test speaks for this box. */
  private claimed: Omit<BoxState, 'event'> | undefined;
  private fields: Record<string, unknown> = {};
  private lastEntry = -1;
  private hasReportedLog = false;
  private appliedIndex = 0;
  private restoredIndex = 0;
  private stateText = '';
  private idleRings = 0;
  private lastIdleEvent = -1;
  private rate = 1;
  private clockMs = 0;
  private longestTimeoutMs = 0;
  private timerRestarts: number | undefined;

  constructor(readonly name: string, private readonly parts: BoxRecorderParts) {}

  get isClient(): boolean {
    return /^C\d+$/.test(this.name) || (this.isPlayed && /^[a-z]/.test(this.name));
  }

  get isPlayed(): boolean {
    return this.claimed !== undefined;
  }

  /** A box that has never spoken for itself counts as played from the start. */
  play(): void {
    if (this.isPlayed) return;
    this.claimed = PLAYED;
    if (!this.hasSent) this.states.splice(0, Infinity, {...PLAYED, event: 0});
  }

  /** Takes a message that the test has sent in this box's name. */
  claim({flight, hint: {term, claimedLog}}: SeenFlight): void {
    this.play();
    const {from = 1, entries = []} = claimedLog ?? {};
    this.claimed = {
      ...PLAYED,
      ...term === undefined ? {} : {term},
      remark: `sent ${flight.text}`,
      lastEntry: this.parts.entries.replace(-1, from, entries),
    };
  }

  /** Begins with what a row says, in a trace that has lost its beginning. */
  assume(row: ServerRow, isReportedLater: (field: string) => boolean): void {
    const {snapshotIndex, from, terms} = readDrawnLog(row.log ?? '');
    const known = Object.entries({...row, lastIncludedIndex: snapshotIndex});
    this.fields = Object.fromEntries(known.filter(([field]) => !isReportedLater(field)));
    this.life = row.role === 'crashed' && !isReportedLater('role') ? 'down' : 'up';
    this.hasReportedLog = terms.length > 0;
    this.lastEntry = this.parts.entries.replace(-1, from, terms.map(term => ({term, command: ''})));
  }

  input(input: Input, now: Cursor): void {
    this.clockMs = input.nowMs;
    if (input.kind === 'timer' && !this.isPolling) this.setTimer(null, now);
    if (this.life !== 'paused') this.life = 'up';
    if (input.kind !== 'boot') return;
    this.life = 'up';
    this.fields = this.parts.notation.blankState(this.name);
    this.lastEntry = -1;
    this.appliedIndex = this.restoredIndex = 0;
    this.timerRestarts = undefined;
    this.longestTimeoutMs = this.parts.hints?.longestTimeoutMs(fieldsOf(input.settings) ?? {}) ?? 0;
  }

  effect(effect: Effect, now: Cursor): void {
    const {entries} = this.parts;
    if (effect.kind === 'send') this.hasSent = true;
    if (effect.kind === 'arm' && !this.isPolling) {
      this.setTimer(effect.atMs === null ? null : effect.atMs - this.clockMs, now);
    } else if (effect.kind === 'changed') {
      this.fields = {...this.fields, ...fieldsOf(effect.fields)};
      const {from, entries: added} = (effect.log === null ? null : fieldsOf(effect.log)) ?? {};
      if (typeof from !== 'number' || !Array.isArray(added)) return;
      this.hasReportedLog = true;
      this.lastEntry = entries.replace(this.lastEntry, from, added);
    } else if (effect.kind === 'restore') {
      this.appliedIndex = this.restoredIndex = effect.index;
    } else if (effect.kind === 'apply') {
      this.appliedIndex = effect.index;
      // A server that reports no log is drawn with the entries that it has applied.
      if (this.hasReportedLog) return;
      const entry = {term: effect.term, command: JSON.parse(effect.command) as unknown};
      this.lastEntry = entries.replace(this.lastEntry, effect.index, [entry]);
    }
  }

  /** A live run reports its latest event again for each frame, and it must count only once. */
  ringIdly({event}: Cursor): void {
    if (event !== this.lastIdleEvent) this.idleRings++;
    this.lastIdleEvent = event;
  }

  setTimer(leftMs: number | null, {event, atMs}: Cursor): void {
    this.timers.push({event, atMs, leftMs, fullMs: leftMs ?? 0, rate: this.rate});
  }

  setRate(rate: number, {event, atMs}: Cursor): void {
    const last = this.timers.at(-1);
    this.rate = rate;
    if (last === undefined || last.leftMs === null) return;
    const leftMs = Math.round(last.leftMs - last.rate * (atMs - last.atMs));
    this.timers.push({...last, event, atMs, leftMs, rate});
  }

  /** Keeps the state if it is a new one, and then returns it. */
  settle(now: Cursor): BoxState | undefined {
    this.restartTimeout(now);
    if (this.row?.role === PLAYED.role) this.play();
    const real = this.currentState();
    const isRealLeader = real.look === 'leading' && (real.term ?? -1) >= (this.claimed?.term ?? 0);
    const state = isRealLeader ? real : this.claimed ?? real;
    const text = JSON.stringify(state);
    if (text === this.stateText) return undefined;
    this.stateText = text;
    this.states.push({event: now.event, ...state});
    return this.states.at(-1);
  }

  /** The cells of its row that its latest state has changed, in words. */
  get changedCells(): readonly string[] {
    const [before, after] = [this.states.at(-2)?.cells, this.states.at(-1)?.cells];
    return Object.entries(after ?? {}).flatMap(([name, value]) =>
      before?.[name] === undefined || before[name] === value ? []
        : [`${name} ${before[name]} → ${value}`]);
  }

  /** Whether its latest state has another term or snapshot than the one before. */
  get hasNewTermOrSnapshot(): boolean {
    const [before, after] = [this.states.at(-2), this.states.at(-1)];
    return before !== undefined && before.look !== 'absent' &&
      (before.term !== after?.term || before.snapshotIndex !== after?.snapshotIndex);
  }

  private get isPolling(): boolean {
    return this.idleRings >= IDLE_RINGS_OF_POLLING && this.longestTimeoutMs > 0;
  }

  /** The alarm of a polling server says nothing, so its arc counts down the longest timeout. */
  restartTimeout(now: Cursor): void {
    if (!this.isPolling) return;
    const restarts = this.parts.hints?.timerRestarts(this.fields);
    if (restarts === this.timerRestarts) return;
    this.timerRestarts = restarts;
    this.setTimer(restarts === undefined ? null : this.longestTimeoutMs, now);
  }

  private currentState(): Omit<BoxState, 'event'> {
    const {fields, life, row, parts: {notation, hints}} = this;
    const hint: Partial<ServerHint> = hints?.server(fields) ?? hintFromNames(fields);
    const lane = notation.lane({state: fields, log: new Map()});
    const role = row?.role ?? hint.role ?? (this.isClient ? 'client' : '');
    const term = hint.term ?? row?.currentTerm;
    const look: BoxLook = life !== 'up' ? life : /^leader\b/.test(role) ? 'leading'
      : /^candidate\b/.test(role) ? 'rising' : lane.look;
    const band = term === undefined && look !== 'quiet' ? lane.band : '';
    const vote = row?.votedFor === undefined ? {} : {votedFor: row.votedFor};
    const cells = Object.entries(row?.cells ?? vote).map(([name, value]) =>
      [name, cut(String(value ?? '-'), WORDS_MAX)] as const);
    const cellsBefore = this.states.at(-1)?.cells;
    return {
      look, role: life === 'down' ? 'crashed' : life === 'paused' ? 'paused' : role,
      ...term === undefined ? {} : {term},
      remark: life === 'down' ? '' : cut(band || (hint.remark ?? ''), WORDS_MAX),
      lastEntry: this.lastEntry,
      commitIndex: this.hasReportedLog ? hint.commitIndex ?? this.appliedIndex : this.appliedIndex,
      snapshotIndex: Math.max(hint.snapshotIndex ?? 0,
        this.hasReportedLog ? 0 : this.restoredIndex),
      ...hint.progress === undefined || life === 'down' ? {} : {progress: hint.progress},
      ...row?.voters === undefined ? {} : {voters: row.voters},
      ...cells.length > 0 ? {cells: Object.fromEntries(cells)}
        : life === 'down' && cellsBefore !== undefined ? {cells: cellsBefore} : {},
    };
  }
}

/** A server of the student's own design may still use the paper's names. */
function hintFromNames(fields: Fields): Partial<ServerHint> {
  const {role, term, votedFor, commitIndex, lastIncludedIndex} = fields;
  return {
    ...typeof role === 'string' && typeof term === 'number' && {role: cut(role, WORDS_MAX), term},
    ...typeof votedFor === 'string' && {remark: `voted for ${votedFor}`},
    ...typeof commitIndex === 'number' && {commitIndex},
    ...typeof lastIncludedIndex === 'number' && {snapshotIndex: lastIncludedIndex},
  };
}
