/**
 * Turns a trace into a timeline, step by step. It can go on when the trace has grown.
 *
 * Promises: the same trace gives the same timeline. Every text in it has a bounded length.
 * Read next: timeline.ts; failed-timeline.ts, which marks what a failure speaks of.
 */
import type {Effect, Input} from '../../host/box';
import {usual} from '../../protocols';
import {StepDescriber, changesTold} from '../failure/describe-step';
import type {StepLine} from '../failure/describe-step';
import {MARK} from '../failure/step-table';
import type {ServerRow} from '../../scenario/outcome';
import {OBJECT} from '../../scenario/scripted-object';
import {boxesAtEnd} from '../../world/circumstances';
import type {DatedCircumstance} from '../../world/circumstances';
import type {Notation} from '../../world/notation';
import type {PictureHints} from '../../world/picture-hints';
import {cut} from '../../world/text-layout';
import type {Act, Step, Trace} from '../../world/trace';
import {BoxRecorder} from './box-recorder';
import {EntryStore} from './entry-store';
import {FlightRecorder} from './flight-recorder';
import type {SeenFlight} from './flight-recorder';
import {OperationRecorder} from './operation-recorder';
import {SpanRecorder} from './span-recorder';
import {WEIGHT, lastReached} from './timeline';
import type {Cursor, RunEvent, Timeline} from './timeline';

const TEXT_MAX = 160;
const DETAILS_MAX = 40;
const RESULTS_MAX = 4;
/** Acts that only arrange a test. */
const QUIET_ACTS: readonly string[] = ['hold', 'release', 'replicate', 'lose all', 'exchange'];

/** An entry that a server has given to its state machine. */
export interface Application {
  readonly box: string;
  readonly index: number;
  readonly event: number;
  readonly command: number | undefined;
}

export class TimelineRecorder {
  readonly applications: Application[] = [];
  private readonly notation: Notation;
  private readonly hints: PictureHints | undefined;
  private readonly describer: StepDescriber;
  private readonly changesOfStep: (step: Step) => readonly string[];
  private readonly hasOwnWords: boolean;
  private readonly entries: EntryStore;
  private readonly flights: FlightRecorder;
  private readonly operations: OperationRecorder;
  private readonly spans = new SpanRecorder();
  private readonly boxesByName = new Map<string, BoxRecorder>();
  private readonly events: RunEvent[] = [];
  private readonly firstSequences: number[] = [];
  private readonly touched = new Set<BoxRecorder>();
  private readonly boxesApart: DatedCircumstance[] = [];
  private readonly taken = {steps: 0, circumstances: 0};
  /** The latest event's act until a box takes it up, its input, and its changes in words. */
  private open: {act?: Act; input?: Input; results: string[]; applied: number[]} =
    {results: [], applied: []};

  /** @param rows the servers at the end. They stand in for a beginning that the trace has lost. */
  constructor(private readonly trace: Trace, private readonly rows: readonly ServerRow[] = []) {
    const notation = this.notation = trace.notation ?? usual.notation;
    const hints = this.hints = notation.pictureHints?.();
    const isComplete = trace.length === trace.steps.length;
    this.describer = new StepDescriber(isComplete, notation);
    // Changes in few words are told from the state before, so they need the beginning.
    this.hasOwnWords = isComplete && notation.changes !== undefined;
    this.changesOfStep = this.hasOwnWords ? changesTold(notation) : () => [];
    this.entries = new EntryStore(hints);
    this.flights = new FlightRecorder(notation, hints);
    this.operations = new OperationRecorder(notation, hints);
    for (const row of rows) this.box(row.id);
    if (!isComplete) this.assumeRows();
  }

  /** Takes the steps that are new, and returns the whole run. */
  record(endMs = 0): Timeline {
    const {trace: {steps}, taken, events, spans} = this;
    for (; taken.steps < steps.length; taken.steps++) {
      this.noticeUntil(steps[taken.steps]!.sequence);
      this.take(steps[taken.steps]!);
    }
    this.noticeUntil(Infinity);
    const tableTitle = this.notation.tableTitle ?? 'The state of each server';
    const hasLogs = this.notation.tableTitle === undefined &&
      (this.hints !== undefined || this.entries.entries.length > 0);
    for (const row of this.rows) {
      const box = this.box(row.id);
      if (Object.keys(row).length > 1 && (!hasLogs || box.row !== undefined)) box.row = row;
    }
    this.settle();
    const isShown = boxesAtEnd({steps, circumstances: this.boxesApart});
    const boxes = [...this.boxesByName.values()].filter(box => isShown(box.name))
      .filter((box, _, all) => box.name !== OBJECT || all.length === 1)
      .map(({name, isClient, states, timers}) => ({name, isClient, states, timers}));
    return {
      boxes: boxes.sort((a, b) => Number(a.isClient) - Number(b.isClient)), firstEvent: 0, events,
      flights: this.flights.flights, entries: this.entries.entries, spans: spans.spans,
      cuts: spans.cuts, operations: this.operations.shown, blamedBoxes: [],
      startMs: events[0]?.atMs ?? 0, endMs: Math.max(endMs, this.now.atMs),
      ...hasLogs ? {} : {tableTitle},
    };
  }

  /** The event that a step of the trace belongs to. */
  eventOfStep(sequence: number): number {
    return lastReached(this.firstSequences, first => first <= sequence);
  }

  private get now(): Cursor {
    return {event: Math.max(0, this.events.length - 1), atMs: this.events.at(-1)?.atMs ?? 0};
  }

  private box(name: string): BoxRecorder {
    const {notation, hints, entries} = this;
    const box = this.boxesByName.get(name) ?? new BoxRecorder(name, {notation, hints, entries});
    this.boxesByName.set(name, box);
    this.touched.add(box);
    return box;
  }

  private assumeRows(): void {
    for (const row of this.rows) {
      const reports = this.trace.steps.flatMap(step => step.kind === 'effect' &&
        step.box === row.id && step.effect.kind === 'changed' ? [step.effect.fields] : []);
      this.box(row.id).assume(row, field => reports.some(text => text.includes(`"${field}"`)));
    }
  }

  private take(step: Step): void {
    const line = this.describer.describe(step);
    switch (step.kind) {
      case 'act': return this.takeAct(step);
      case 'input': return this.takeInput(step.box, step.input, line);
      case 'effect': return this.takeEffect(step.box, step.effect, line);
      case 'fate': return this.takeFate(step, line);
      case 'crash':
        this.begin(step, {box: step.box, kind: 'crash', weight: WEIGHT.landmark, cause: ''});
        this.open.results.push(line.text);
        this.box(step.box).life = 'down';
        return this.box(step.box).setTimer(null, this.now);
      case 'note': {
        const event = this.continued(step, step.box ?? '');
        event.isBlamed = true;
        event.weight = WEIGHT.key;
        this.open.results.unshift(step.isDeciding === true ? `${MARK} ${line.text}` : line.text);
      }
    }
  }

  private takeAct(step: Step & {readonly kind: 'act'}): void {
    const {act = {kind: ''}, text} = step;
    const weight = QUIET_ACTS.includes(act.kind) ? WEIGHT.plain : WEIGHT.news;
    this.begin(step, {box: '', kind: 'act', weight, cause: text}).isAct = true;
    this.open.act = act;
    if (act.kind === 'play servers') for (const name of act.boxes ?? []) this.box(name).play();
    if (act.kind !== 'pause' && act.kind !== 'resume') return;
    for (const name of act.boxes ?? []) {
      this.box(name).life = act.kind === 'pause' ? 'paused' : 'up';
    }
  }

  private takeInput(name: string, input: Input, line: StepLine): void {
    const isGiven = this.open.act?.kind === 'give';
    const isRestart = input.kind === 'boot' && input.incarnation > 0;
    const cause = input.kind === 'receive' ? `from ${input.from}: ${line.text}`
      : input.kind === 'timer' ? 'its timer fires' : isRestart ? ''
        : line.text.replace(/ \{\}$/, '');
    const event = this.begin(line.step, {
      box: name, cause,
      kind: input.kind === 'receive' ? 'message' : isRestart ? 'crash' : 'other',
      weight: isRestart ? WEIGHT.landmark : WEIGHT.idle,
    });
    const box = this.box(name);
    this.open.input = input;
    box.input(input, this.now);
    if (isRestart) this.open.results.push(line.text);
    if (input.kind === 'call') this.operations.call(box, input, this.now);
    const seen = this.flights.message(line, this.now);
    if (seen === undefined) return;
    event.weight = seen.isRoutine ? WEIGHT.heartbeat : WEIGHT.plain;
    if (this.isFromTest(seen, isGiven)) this.box(seen.flight.from).claim(seen);
  }

  /** A message that a real leader could have sent does not hide that leader's state. */
  private isFromTest({flight, isUnsent}: SeenFlight, isGiven: boolean): boolean {
    const sender = this.boxesByName.get(flight.from);
    if (sender === undefined) return false;
    const state = sender.states.at(-1);
    if (isGiven) return state?.look !== 'leading' || state.term !== flight.term;
    const isComplete = this.trace.length === this.trace.steps.length;
    return sender.isPlayed || (isUnsent === true && isComplete && !sender.hasSent);
  }

  private takeEffect(name: string, effect: Effect, line: StepLine): void {
    const event = this.continued(line.step, name);
    const box = this.box(name);
    const {now, open} = this;
    box.effect(effect, now);
    const changes = this.changesOfStep(line.step);
    const seen = this.flights.message(line, now);
    if (seen?.hint.commandId !== undefined && box.isClient) {
      this.operations.sent(name, this.entries.commandFor(seen.hint.commandId, name));
    }
    const ended = effect.kind === 'result' || effect.kind === 'reject'
      ? this.operations.answer(effect, now) : undefined;
    if (ended !== undefined) open.results.push(`${ended.text} → ${ended.end?.outcome}`);
    if (line.kind === 'dull' && ended === undefined) return;
    addDetail(event, seen === undefined ? line.text : `to ${seen.flight.to}: ${line.text}`);
    const weight = this.tell(effect, line, changes);
    event.weight = Math.max(event.weight, ended !== undefined ? WEIGHT.news
      : seen?.isRoutine === true ? WEIGHT.heartbeat : weight);
    if (line.kind === 'fault') event.isBlamed = true;
  }

  /** Adds an effect to the results of its event, and returns its weight. */
  private tell(effect: Effect, line: StepLine, changes: readonly string[]): number {
    const {open, now: {event}} = this;
    const isBoot = open.input?.kind === 'boot';
    if (effect.kind === 'apply') {
      const {commandId} = this.hints?.entry(JSON.parse(effect.command)) ?? {};
      const command = commandId && this.entries.commandFor(commandId).id;
      this.applications.push({box: line.who, index: effect.index, event, command});
      open.applied.push(effect.index);
      this.operations.applied(effect, this.now);
      return WEIGHT.news;
    }
    if (effect.kind === 'changed') {
      if (line.kind !== 'change' || isBoot) return WEIGHT.idle;
      open.results.push(...changes.length > 0 ? changes : [line.brief]);
      // A protocol that has few words for its changes has none for the minor ones.
      return changes.length > 0 || !this.hasOwnWords ? WEIGHT.news : WEIGHT.plain;
    }
    if (!['restore', 'fault', 'log'].includes(effect.kind)) {
      return isBoot && effect.kind !== 'send' ? WEIGHT.idle : WEIGHT.plain;
    }
    open.results.push(line.text);
    return effect.kind === 'log' ? WEIGHT.news : WEIGHT.landmark;
  }

  private takeFate(step: Step & {readonly kind: 'fate'}, line: StepLine): void {
    const last = this.events.at(-1);
    const isAtSending = last?.box === step.from && last.atMs === step.atMs &&
      last.details.at(-1)?.startsWith(`to ${step.to}: `) === true;
    const event = isAtSending ? last : this.begin(step, {
      box: step.to, kind: 'message', weight: WEIGHT.plain,
      cause: `from ${step.from}, ${line.text}`,
    });
    const seen = this.flights.fate(step, this.now);
    if (!isAtSending && seen?.isRoutine === true) event.weight = WEIGHT.heartbeat;
    if (!isAtSending || step.fate === 'held by the test') return;
    event.details.push(`${event.details.pop()} (${step.fate})`);
  }

  /** Starts an event. A call, a crash or a boot that an act has just asked for joins that act. */
  private begin(step: Step, begun: Pick<RunEvent, 'box' | 'kind' | 'weight' | 'cause'>): RunEvent {
    const last = this.events.at(-1);
    const isAsked = begun.kind !== 'message' && this.open.act?.boxes?.[0] === begun.box;
    if (isAsked && last?.atMs === step.atMs) {
      delete this.open.act;
      return Object.assign(last, {
        box: begun.box, kind: begun.kind, weight: Math.max(last.weight, begun.weight),
      });
    }
    if (last !== undefined) this.settle();
    this.open = {results: [], applied: []};
    this.firstSequences.push(step.sequence);
    const cause = cut(begun.cause, TEXT_MAX);
    this.events.push({...begun, cause, atMs: step.atMs, result: '', details: []});
    return this.events.at(-1)!;
  }

  private continued(step: Step, box: string): RunEvent {
    const last = this.events.at(-1);
    return last?.box === box && last.atMs === step.atMs ? last
      : this.begin(step, {box, kind: 'other', weight: WEIGHT.idle, cause: ''});
  }

  /** Keeps all that the latest event has changed. It may be called again for the same event. */
  private settle(): void {
    const {now, spans, open: {results, applied}} = this;
    const event = this.events.at(-1);
    this.countIdleRing();
    const changed = [...this.touched].filter(box => box.settle(now) !== undefined);
    const leaders =
      changed.filter(box => !box.isClient && spans.state(box.name, box.states.at(-1)!, now.atMs));
    this.touched.clear();
    const hasNewLinks = spans.settleLinks(() =>
      [...this.boxesByName.values()].filter(box => !box.isClient).map(box => box.name), now);
    if (event === undefined) return;
    const own = changed.find(({name}) => name === event.box);
    if (results.length === 0) results.push(...own?.changedCells ?? []);
    if (own !== undefined && (own.hasNewTermOrSnapshot || own.changedCells.length > 0)) {
      event.weight = Math.max(event.weight, WEIGHT.news);
    }
    if (hasNewLinks || leaders.length > 0) event.weight = Math.max(event.weight, WEIGHT.landmark);
    const range = applied.length > 1 ? `${applied[0]} to ${applied.at(-1)}` : applied[0];
    event.result = cut([
      ...results.slice(0, RESULTS_MAX), ...range === undefined ? [] : [`applies ${range}`],
    ].join(', '), TEXT_MAX);
  }

  private countIdleRing(): void {
    const event = this.events.at(-1);
    const isIdleRing = this.open.input?.kind === 'timer' && event?.weight === WEIGHT.idle;
    if (isIdleRing) this.box(event.box).ringIdly(this.now);
  }

  private noticeUntil(sequence: number): void {
    const {trace: {circumstances}, taken} = this;
    while ((circumstances[taken.circumstances]?.steps ?? NaN) <= sequence) {
      this.notice(circumstances[taken.circumstances++]!);
    }
  }

  private notice(change: DatedCircumstance): void {
    const now = {event: this.now.event, atMs: change.atMs};
    switch (change.kind) {
      case 'apart':
        this.boxesApart.push(change);
        return;
      case 'played': return this.box(change.box).play();
      case 'link': return this.spans.link(change.from, change.to, change.isCut);
      case 'clock':
        // The latest event has restarted its timeout at the old rate.
        this.countIdleRing();
        this.box(change.box).restartTimeout(this.now);
        return this.box(change.box).setRate(change.rate, now);
      case 'row':
        this.box(change.row.id).row = change.row;
        return;
      case 'timer':
        this.box(change.box).hasLentTimer = true;
        return this.box(change.box).setTimer(change.inMs, now);
      case 'dropped':
        this.flights.fate({...change, kind: 'fate', fate: 'lost', sequence: change.steps}, now);
        return;
      case 'pace':
        this.flights.travelMs = change.travelMs;
        for (const box of this.boxesByName.values()) {
          if (box.hasLentTimer) box.setRate(change.travelMs === null ? 0 : 1, now);
        }
    }
  }
}

function addDetail({details}: RunEvent, text: string): void {
  if (details.length < DETAILS_MAX) details.push(cut(text, TEXT_MAX));
  else details[DETAILS_MAX] = '… and more steps';
}
