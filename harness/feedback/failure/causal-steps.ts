/**
 * Chooses the steps that led to a failure.
 *
 * The deciding step comes first, whole. The messages that the failure needs follow, as experiments
 * found them. Distance decides which messages are tested, and fills the room that is left.
 *
 * A witness is a fact with a box and a time, an operation of a client, or the input that broke the
 * rule. From each witness we go back to its input, to the turn that sent that message, and to the
 * crashes and earlier changes of those boxes. Each link adds to a step's distance, and the nearest
 * steps are shown. If something failed to happen, the traffic during the wait is shown too.
 * Promises: no wording of the failure is read. More room only adds steps.
 * Read next: deciding-step.ts; trace-turns.ts; fitted-steps.ts.
 */
import type {FailureParts} from '../../world/lab-failure';
import {fieldsOf} from '../../world/notation';
import type {Fields} from '../../world/notation';
import type {Step} from '../../world/trace';
import {withClientNames} from './client-names';
import {candidateTurns, findDecidingTurn, isNeeded, isSudden, replyLine} from './deciding-step';
import type {TracedFailure} from './deciding-step';
import type {StepLine} from './describe-step';
import {neverArrived} from './message-flights';
import {
  TraceTurns, effectsOf, hasChanged, hasNews, isByTest, replacesState, resultLines, timeOf,
  withRemark,
} from './trace-turns';
import type {Turn} from './trace-turns';

/** The lengths of links: to a direct cause, to a likely one, and to background. */
const DIRECT = 1;
const LIKELY = 2;
const BACKGROUND = 4;
/** The deciding step is nearer than any witness. */
const DECIDING = -1;
/** A delay that the failure needs is shown before all else. */
const DELAY = -3;
/** Experiments take their messages from so many of the nearest steps. */
const STEPS_TO_TEST = 40;
/** These acts explain why a message never came. */
const OBSTACLES: readonly unknown[] = ['isolate', 'partition', 'cut', 'pause', 'late'];

export interface ShownStep extends StepLine {
  /** A check's note on this step. */
  readonly aside: string;
  readonly isDeciding?: boolean;
  /** The line must be wrapped, and not cut. */
  readonly isWhole?: boolean;
}

export interface RankedStep {
  readonly shown: ShownStep;
  /** True if the failure's claim rests on this step. */
  readonly isEvidence: boolean;
}

/** Returns at most `most` steps, in the order of the trace. */
export function stepsThatMatter(failure: TracedFailure, most: number): ShownStep[] {
  const steps = rankSteps(failure, most).map(({shown}) => shown);
  return steps.sort((a, b) => a.step.sequence - b.step.sequence);
}

/** Returns at most `most` steps, the most important first. */
export function rankSteps(failure: TracedFailure, most: number): RankedStep[] {
  const run = readTurns(failure);
  const {delaySteps} = failure;
  const deciding = findDecidingTurn(run.turns, failure);
  const decidingSteps = new Set(delaySteps ?? (deciding && stepsDuring(deciding)));
  const needed = run.turns.filter(turn => isNeeded(turn, failure));
  const ranking = new StepRanking(run, failure);
  const lines = ranking.nearest(most, deciding);
  const evidence = ranking.evidenceAmong(lines);
  return lines.map(line => {
    const note = run.notes.find(({step}) => step.sequence === line.step.sequence + 1);
    const isDeciding = decidingSteps.has(line.step);
    const isWhole = isDeciding || needed.some(({start}) => start.step === line.step);
    const shown = {...line, aside: note?.text ?? '', isDeciding, isWhole};
    return {shown, isEvidence: evidence.has(line.step)};
  });
}

/** Returns the arrivals of messages that may matter, the most likely first. */
export function arrivalsToTest(failure: TracedFailure): Step[] {
  const run = readTurns(failure);
  const deciding = findDecidingTurn(run.turns, failure);
  const nearest = new StepRanking(run, failure).nearest(STEPS_TO_TEST, deciding);
  const turns = new Set([
    ...candidateTurns(run.turns, failure.parts),
    ...nearest.flatMap(({step}) => run.turns.find(({start}) => start.step === step) ?? []),
  ]);
  // The turns have short names for clients, but an experiment needs the message as it was.
  return [...turns].filter(({kind}) => kind === 'receive')
    .flatMap(turn => failure.trace.steps.find(step => step.sequence === turn.sequence) ?? []);
}

function readTurns({trace, parts}: TracedFailure): TraceTurns {
  return new TraceTurns(withClientNames(trace), parts.brokeAtMs ?? Infinity);
}

function stepsDuring({start, effects}: Turn): Step[] {
  return [start, ...effects].map(({step}) => step);
}

class StepRanking {
  private readonly ranked = new Map<Step, {line: StepLine; distance: number}>();
  /** Turns whose causes are still to be followed, by their distance. */
  private readonly queues: (Turn[] | undefined)[] = [];
  /** The kit's own looks at a box, and timers that did nothing, are left out. */
  private readonly turns: readonly Turn[];
  private readonly witnesses = new Set<Turn>();
  private readonly parts: FailureParts;

  constructor(private readonly run: TraceTurns, private readonly failure: TracedFailure) {
    this.parts = failure.parts;
    const last = isSudden(this.parts) ? run.turns.at(-1) : undefined;
    this.turns = run.turns.filter(turn => {
      if (turn.effects.length > 0) return true;
      return turn.start.kind !== 'dull' && (turn.kind !== 'timer' || turn === last);
    });
  }

  nearest(most: number, deciding: Turn | undefined): StepLine[] {
    const {kind} = this.parts;
    this.findWitnesses();
    this.findOperations();
    // A timer fires because something else did not happen.
    const isSilence = [...this.witnesses].every(witness => witness.kind === 'timer');
    const isAboutTraffic = kind === 'progress' || kind === 'cost' || isSilence;
    if (isAboutTraffic) this.offerTraffic();
    for (const witness of this.witnesses) this.offerWitness(witness);
    this.offerActs(isAboutTraffic);
    this.offerLatest(this.turns.flatMap(turn => effectsOf(turn, 'log')), DIRECT, DIRECT);
    if (deciding !== undefined) this.offerDeciding(deciding);
    this.offerDelay();
    this.offerRestores();
    this.followCauses(most * BACKGROUND);
    this.applyExperiments(deciding);
    const ranked = [...this.ranked.values()];
    ranked.sort((a, b) => a.distance - b.distance || b.line.step.sequence - a.line.step.sequence);
    return this.withoutRepeats(ranked.map(({line}) => line)).slice(0, most);
  }

  /** Chooses one step for each witness: its result, or else its message, or else its input. */
  evidenceAmong(lines: readonly StepLine[]): ReadonlySet<Step | undefined> {
    const shown = new Set(lines.map(({step}) => step));
    const ofWitnesses = [...this.witnesses].map(turn => {
      const own = [turn.start, ...effectsOf(turn, 'send'), ...resultLines(turn)];
      return own.findLast(({step}) => shown.has(step))?.step;
    });
    // If the test plays the servers, no fact can name a turn of theirs.
    const answer = this.run.acts.findLast(line => kindOfAct(line) === 'answer');
    return new Set([...ofWitnesses, answer?.step]);
  }

  /** Offers the input with its results and its reply, or with the crash that cut it short. */
  private offerDeciding(turn: Turn): void {
    this.offer(turn.start, DECIDING - DIRECT);
    this.offerLatest(resultLines(turn), DECIDING, 0);
    const reply = replyLine(turn);
    const requester = turn.sender?.turn.sender?.turn.box;
    const isAnswer = requester === turn.box && this.witnesses.has(turn);
    if (reply !== undefined && !isAnswer) {
      this.offer(withRemark(reply, this.fateOf(reply)), DECIDING);
    }
    if (this.parts.kind === 'progress') return;
    this.reach(turn, 0);
    const next = this.turns.find(({box, sequence}) => box === turn.box && sequence > turn.sequence);
    if (next?.kind !== 'crash') return;
    this.offer(next.start, DECIDING);
    this.offerLatest(effectsOf(turn, 'append', 'sync', 'rewrite').slice(-2), DECIDING, 0);
  }

  /** Offers the deciding delay, the turn that began it, and the last turn that overtook it. */
  private offerDelay(): void {
    const {delaySteps = []} = this.failure;
    const [held, resumed] = delaySteps;
    if (held?.kind !== 'note') return;
    for (const step of delaySteps) this.offer(this.run.describer.describe(step), DELAY);
    const own = this.turns.filter(({box}) => box === held.box);
    const beginning = own.findLast(({sequence}) => sequence < held.sequence);
    if (beginning?.kind !== 'timer' && beginning?.start.step.atMs === held.atMs) {
      this.offer(beginning.start, 0);
    }
    const untilStep = resumed?.sequence ?? Infinity;
    const during = own.filter(({sequence}) => sequence > held.sequence && sequence < untilStep);
    const overtaking = during.find(({kind}) => kind === 'crash') ?? during.findLast(hasNews);
    if (overtaking === undefined) return;
    if (overtaking.kind !== 'timer') this.offer(overtaking.start, 0);
    this.offerLatest(resultLines(overtaking), 0, 0);
  }

  /** Offers each restore that a fact names, and the input that brought it. */
  private offerRestores(): void {
    for (const {who, atMs, isRestore} of this.parts.facts ?? []) {
      if (isRestore !== true) continue;
      const restoring = this.turns.findLast(turn =>
        turn.box === who && timeOf(turn) === atMs && effectsOf(turn, 'restore').length > 0);
      if (restoring === undefined) continue;
      this.offerLatest(effectsOf(restoring, 'restore'), DECIDING - DIRECT, DIRECT);
      this.reach(restoring, 0);
    }
  }

  /** A message that is not needed stays only if it changed something, or is a witness. */
  private applyExperiments(deciding: Turn | undefined): void {
    for (const turn of this.turns) {
      const isOfStory = isNeeded(turn, this.failure);
      if (isOfStory === undefined || turn === deciding || this.witnesses.has(turn)) continue;
      if (isOfStory) {
        this.offer(turn.start, LIKELY);
        this.offerLatest(resultLines(turn), LIKELY + DIRECT, 0);
      } else if (!hasNews(turn) && !this.isCause(turn)) {
        this.ranked.delete(turn.start.step);
      }
    }
  }

  private findWitnesses(): void {
    const {facts = [], kind} = this.parts;
    const last = this.turns.at(-1);
    for (const {who, atMs, isRestore} of facts) {
      if (isRestore === true) continue;
      const own = this.turns.filter(turn => turn.box === who && timeOf(turn) <= (atMs ?? Infinity));
      // Two facts about one box and one instant mean two turns, if there are two.
      const then = own.filter(turn => timeOf(turn) === atMs && !this.witnesses.has(turn));
      const sentToIt = (turn: Turn): boolean =>
        timeOf(turn) === atMs && effectsOf(turn, 'send').some(({boxes}) => boxes[1] === who);
      const witness = then.find(turn => turn === last && isSudden(this.parts))
        ?? then.findLast(turn => hasChanged(turn) && turn.kind !== 'crash')
        ?? then.findLast(turn => turn.effects.length > 0)
        ?? then.at(-1)
        ?? this.turns.findLast(sentToIt);
      if (witness !== undefined) this.witnesses.add(witness);
      else if (atMs === undefined) this.reach(own.findLast(hasNews), BACKGROUND);
      else this.reach(own.at(-1), DIRECT);
    }
    if (last === undefined) return;
    const isTestsQuestion = kind === 'contract' && this.witnesses.size === 0 && isByTest(last);
    if (isSudden(this.parts) || isTestsQuestion) this.witnesses.add(last);
    if (this.witnesses.size === 0) this.reach(this.turns.findLast(hasNews) ?? last, LIKELY);
  }

  /** The first operation is the one with the wrong answer. The others contradict it. */
  private findOperations(): void {
    const applies = this.turns.flatMap(turn => effectsOf(turn, 'apply'));
    for (const [position, {client, invokedAtMs}] of (this.parts.operations ?? []).entries()) {
      const call = this.turns.findLast(turn =>
        turn.box === client && turn.kind === 'call' && timeOf(turn) === invokedAtMs);
      if (call === undefined) continue;
      const answer = this.turns.find(turn => turn.call === call);
      if (position === 0) this.witnesses.add(answer ?? call);
      const copies = firstApplies(contentOf(effectsOf(call, 'send')[0]), applies);
      for (const copy of copies) this.offer(copy, copies.length > 1 ? 0 : position);
      this.offer(call.start, position + DIRECT);
    }
  }

  private offerWitness(witness: Turn): void {
    const outcome = resultLines(witness);
    this.reach(witness, 0);
    const isLatest = [...this.witnesses].every(other => timeOf(other) <= timeOf(witness));
    if (isLatest) this.offerLatest(outcome, 0, 0);
    const sends = effectsOf(witness, 'send').map(line => withRemark(line, this.fateOf(line)));
    const isSendSuspect = outcome.length === 0 || witness === this.turns.at(-1);
    this.offerLatest(sends, isSendSuspect ? DIRECT : LIKELY + DIRECT, BACKGROUND);
    this.offerLatest(effectsOf(witness, 'append', 'sync', 'rewrite'), BACKGROUND + DIRECT, 0);

    const past = this.pastOf(witness);
    this.reach(past.findLast(turn => turn.hasNewRole), LIKELY);
    // A decision by majority rests on the last word of each sender, even if that changed nothing.
    const received = past.filter(turn => turn.kind === 'receive');
    const latestBySender = new Map(received.map(turn => [turn.start.who, turn]));
    for (const turn of latestBySender.values()) {
      this.offer(turn.start, turn.isLate ? DIRECT : BACKGROUND);
    }
  }

  /** Offers the last message of each sender, type and fate, with the number that it stands for. */
  private offerTraffic(): void {
    const {acts} = this.run;
    const wait = acts.findLast(line => kindOfAct(line) === 'wait') ?? acts.at(-1);
    if (wait !== undefined) this.offer(wait, 0);
    const groups = new Map<string, StepLine[]>();
    for (const line of this.turns.flatMap(turn => effectsOf(turn, 'send'))) {
      if (line.step.atMs < (wait?.step.atMs ?? 0)) continue;
      const key = JSON.stringify([line.boxes[0], contentOf(line)['type'], this.fateOf(line)]);
      const group = groups.get(key) ?? [];
      group.push(line);
      groups.set(key, group);
    }
    const seenTypes = new Set<unknown>();
    for (const group of [...groups.values()].sort((a, b) => b.length - a.length)) {
      const last = group.at(-1)!;
      const {type} = contentOf(last);
      const receivers = [...new Set(group.map(({boxes}) => boxes[1]))].sort();
      const names = receivers.join(', ').replace(/, (\w+)$/, ' and $1');
      const count = group.length > 1 ? `${group.length} like this to ${names}` : '';
      const remarks = [count, this.fateOf(last)].filter(remark => remark !== '');
      this.offer(withRemark(last, remarks.join(', ')), seenTypes.has(type) ? BACKGROUND : DIRECT);
      seenTypes.add(type);
    }
  }

  /** The last act of each kind comes first, so that ten submits do not hide one partition. */
  private offerActs(isAboutTraffic: boolean): void {
    const distance = isAboutTraffic ? DIRECT : LIKELY;
    const untilMs = isAboutTraffic ? Infinity : Math.max(...[...this.witnesses].map(timeOf));
    const acts = this.run.acts.filter(({step}) => step.atMs <= untilMs);
    this.offerLatest(acts.filter(line => OBSTACLES.includes(kindOfAct(line))), DIRECT, LIKELY);
    const latestByKind = new Map(acts.map(line => [kindOfAct(line), line]));
    const latest = acts.filter(line => latestByKind.get(kindOfAct(line)) === line);
    this.offerLatest(latest, distance, DIRECT);
    this.offerLatest(acts, BACKGROUND, LIKELY);
    if (!isAboutTraffic) return;
    const crashes = this.turns.filter(turn => turn.start.kind === 'crash');
    this.offerLatest(crashes.map(turn => turn.start), LIKELY, DIRECT);
  }

  private followCauses(farthest: number): void {
    const followed = new Set<Turn>();
    for (let distance = 0; distance <= Math.min(farthest, this.queues.length); distance++) {
      for (const turn of this.queues[distance] ?? []) {
        if (!followed.has(turn)) this.follow(turn, distance);
        followed.add(turn);
      }
    }
  }

  private follow(turn: Turn, distance: number): void {
    if (turn.kind !== 'timer' || this.witnesses.has(turn)) this.offer(turn.start, distance);
    for (const line of resultLines(turn)) this.offer(line, distance + DIRECT);
    this.reach(turn.call, distance + DIRECT);
    this.reach(turn.sender?.turn, distance + LIKELY);
    const past = this.pastOf(turn);
    if (turn.kind === 'crash') {
      const writes = past.flatMap(earlier => effectsOf(earlier, 'append', 'sync'));
      const rewrites = past.flatMap(earlier => effectsOf(earlier, 'rewrite'));
      this.offerLatest([...rewrites.slice(-1), ...writes.slice(-2)], distance + LIKELY, 0);
    }
    const change = past.findLast(hasChanged) ?? past.at(-1);
    this.reach(change, distance + BACKGROUND);
    if (change && hasNews(turn) && this.isCause(turn) && this.followsEarlierCause(change)) {
      this.offerLatest([change.start, ...resultLines(change)], distance, 0);
    }
    const reset = past.findLast(replacesState);
    if (reset === undefined) return;
    const isDeciding = this.followsEarlierCause(reset) || turn.kind === 'boot';
    this.reach(reset, isDeciding ? distance : distance + LIKELY);
  }

  /** A crash or a change between two causes on one box is the likely reason why they disagree. */
  private followsEarlierCause(turn: Turn): boolean {
    return this.pastOf(turn).some(earlier => this.isCause(earlier));
  }

  private isCause(turn: Turn): boolean {
    return [...this.witnesses].some(witness => turn === witness || turn === witness.sender?.turn);
  }

  /** A message needs one line: its arrival, or else its departure. */
  private withoutRepeats(lines: readonly StepLine[]): StepLine[] {
    const sendsByArrival = new Map(this.turns.map(turn => [turn.start.step, turn.sender?.step]));
    const shown = new Set<Step | undefined>();
    const arrived = new Set<Step | undefined>();
    return lines.filter(({step}) => {
      const send = sendsByArrival.get(step);
      if (arrived.has(step) || shown.has(send) && send?.atMs === step.atMs) return false;
      shown.add(step);
      arrived.add(send);
      return true;
    });
  }

  private pastOf(turn: Turn): Turn[] {
    return this.turns.slice(0, this.turns.indexOf(turn)).filter(({box}) => box === turn.box);
  }

  private fateOf({step}: StepLine): string {
    const flight = this.run.flights.get(step.sequence);
    return flight !== undefined && neverArrived(flight) ? flight.fates.at(-1)! : '';
  }

  private reach(turn: Turn | undefined, distance: number): void {
    if (turn === undefined) return;
    this.queues[distance] ??= [];
    this.queues[distance].push(turn);
  }

  /** The last line gets the distance, and each earlier one is a link further away. */
  private offerLatest(lines: readonly StepLine[], distance: number, link: number): void {
    for (const [age, line] of lines.toReversed().entries()) this.offer(line, distance + age * link);
  }

  private offer(line: StepLine, distance: number): void {
    if (line.kind === 'dull') return;
    const known = this.ranked.get(line.step);
    if (known === undefined) this.ranked.set(line.step, {line, distance});
    else known.distance = Math.min(known.distance, distance);
  }
}

/** Returns the first apply at each index whose command is made of the request's fields. */
function firstApplies(request: Fields, applies: readonly StepLine[]): StepLine[] {
  const asked = new Set(leavesOf(request));
  const firstByIndex = new Map<number, StepLine>();
  for (const line of applies.toReversed()) {
    const {step} = line;
    if (step.kind !== 'effect' || step.effect.kind !== 'apply') continue;
    const fields = leavesOf(fieldsOf(step.effect.command) ?? {});
    const isOfRequest = fields.every(field => asked.has(field));
    if (fields.length > 0 && isOfRequest) firstByIndex.set(step.effect.index, line);
  }
  return [...firstByIndex.values()];
}

/** Lists all plain fields, however deep they lie: 'serial 2'. */
function leavesOf(value: unknown, name = ''): string[] {
  if (typeof value !== 'object' || value === null) return [`${name} ${String(value)}`];
  return Object.entries(value).flatMap(([key, member]) => leavesOf(member, key));
}

function contentOf(send: StepLine | undefined): Fields {
  if (send?.step.kind !== 'effect' || send.step.effect.kind !== 'send') return {};
  return fieldsOf(send.step.effect.message) ?? {};
}

function kindOfAct({step}: StepLine): string | undefined {
  return step.kind === 'act' ? step.act?.kind : undefined;
}
