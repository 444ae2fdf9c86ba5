/**
 * Reads a failed run as a list of inputs, each with the state that its server showed afterwards.
 *
 * Promises: messages are compared, but not read. State that a server does not show is unknown.
 * Read next: election-symptoms.ts, entry-symptoms.ts.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import {fieldsOf} from '../../world/notation';
import type {Fields} from '../../world/notation';
import type {Step} from '../../world/trace';
import {LogView} from './log-view';

export interface HandledInput {
  readonly server: BoxId;
  readonly sequence: number;
  readonly atMs: number;
  readonly input: Input;
  readonly effects: Effect[];
  /** The server's input before this one, which may belong to an earlier life. */
  readonly previous: HandledInput | undefined;
  /** The latest input during which this message was sent. */
  readonly sender: HandledInput | undefined;
  state: Fields;
  /** Undefined if the server shows no log, or if the steps do not reach back to its boot. */
  log: LogView | undefined;
  /** The server crashed at the same instant, so `state` may be outdated. */
  endsInCrash: boolean;
}

/** A symptom is something that the run shows, with a question about it. */
export interface Symptom {
  readonly hint: string;
  /** These inputs left the state wrong. The latest comes first. */
  readonly inputs: readonly HandledInput[];
}

/** A breach is an input in which a server's shown state went against a rule of the paper. */
export interface Breach {
  /** Breaches of one kind come from the same mistake. */
  readonly kind: string;
  readonly input: HandledInput;
  /** The indexes of the entries that it has put at risk. */
  readonly indexes: readonly number[];
  readonly hint: string;
}

export function readHandledInputs(steps: readonly Step[]): HandledInput[] {
  const inputs: HandledInput[] = [];
  const latestByServer = new Map<BoxId, HandledInput>();
  const sendersByMessage = new Map<string, HandledInput>();
  const bootedServers = new Set<BoxId>();
  for (const step of steps) {
    if (step.kind !== 'input' && step.kind !== 'effect' && step.kind !== 'crash') continue;
    const {box: server, sequence, atMs} = step;
    const latest = latestByServer.get(server);
    if (step.kind === 'input') {
      const {input} = step;
      const key = input.kind === 'receive' ? `${input.from} ${server} ${input.message}` : '';
      const handled: HandledInput = {
        server, sequence, atMs, input, effects: [], endsInCrash: false,
        previous: latest,
        sender: sendersByMessage.get(key),
        state: input.kind === 'boot' ? {} : latest?.state ?? {},
        log: input.kind === 'boot' ? undefined : latest?.log,
      };
      if (input.kind === 'boot') bootedServers.add(server);
      inputs.push(handled);
      latestByServer.set(server, handled);
      continue;
    }
    if (latest === undefined) continue;
    if (step.kind === 'crash') {
      latest.endsInCrash = latest.atMs === atMs;
      continue;
    }
    const {effect} = step;
    latest.effects.push(effect);
    if (effect.kind === 'changed') takeChange(latest, effect, bootedServers.has(server));
    if (effect.kind !== 'send') continue;
    sendersByMessage.set(`${server} ${effect.to} ${effect.message}`, latest);
  }
  return inputs;
}

/** A change of a log says nothing without the log's beginning, which is shown at the boot. */
function takeChange(
  handled: HandledInput, {fields, log}: Extract<Effect, {kind: 'changed'}>, isBootSeen: boolean,
): void {
  handled.state = {...handled.state, ...fieldsOf(fields)};
  if (log !== null && isBootSeen) handled.log = (handled.log ?? new LogView()).withChange(log);
  handled.log = handled.log?.withSnapshot(handled.state['lastIncludedIndex']);
}

/** Searches the inputs of one server backwards, beginning with `start` itself. */
export function searchBack(
  start: HandledInput | undefined, isWanted: (handled: HandledInput) => boolean,
): HandledInput | undefined {
  let handled = start;
  while (handled !== undefined && !isWanted(handled)) handled = handled.previous;
  return handled;
}

/** A server may act on a message a little later, from a timer. */
export function lastArrival(start: HandledInput | undefined): HandledInput | undefined {
  return searchBack(start, ({input}) => input.kind === 'receive');
}

/** Returns NaN if the term is unknown, so that it is neither above nor below another. */
export function shownTerm(handled: HandledInput | undefined): number {
  const term = handled?.state['term'];
  return typeof term === 'number' ? term : NaN;
}

/** Returns NaN if the server does not show it. */
export function shownCommitIndex(handled: HandledInput | undefined): number {
  const commitIndex = handled?.state['commitIndex'];
  return typeof commitIndex === 'number' ? commitIndex : NaN;
}

export function isElectionWin({state, previous}: HandledInput): boolean {
  return state['isLeader'] === true && previous?.state['isLeader'] !== true;
}

/** Whether a message answers one that its receiver sent in an earlier term. */
export function answersEarlierTerm(arrival: HandledInput): boolean {
  const request = arrival.sender?.sender;
  if (request?.server !== arrival.server || request.endsInCrash) return false;
  return shownTerm(request) < shownTerm(arrival);
}
