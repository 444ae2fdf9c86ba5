/**
 * Follows the messages of a trace: when each left, and when it arrived or was lost.
 *
 * Promises: every delivery has a flight, also a second one, and one that the test made up.
 * Read next: failure/message-flights.ts, which matches deliveries to sends.
 */
import type {StepLine} from '../failure/describe-step';
import {flightOfStep} from '../failure/message-flights';
import type {Flight} from '../failure/message-flights';
import {fieldsOf} from '../../world/notation';
import type {Fields, Notation} from '../../world/notation';
import type {MessageHint, PictureHints} from '../../world/picture-hints';
import {cut} from '../../world/text-layout';
import type {Step} from '../../world/trace';
import {ARRIVED} from './timeline';
import type {Cursor, DrawnFlight} from './timeline';

const TEXT_MAX = 140;
const MEANING_MAX = 30;
const LOSSES: readonly string[] = ['lost', 'cut off', 'receiver is down'];

export interface SeenFlight {
  readonly flight: DrawnFlight;
  readonly hint: MessageHint;
  readonly isRoutine: boolean;
  /** True if no box has sent this copy. */
  readonly isUnsent?: boolean;
}

export class FlightRecorder {
  readonly flights: DrawnFlight[] = [];
  /** The time that held messages take from now on. Null: they wait for a person. */
  travelMs: number | null = null;
  private readonly underWay = new Map<string, Flight[]>();
  private readonly typesBySign = new Map<string, string>();
  private readonly seenByFlight = new WeakMap<Flight, SeenFlight>();

  constructor(
    private readonly notation: Notation, private readonly hints: PictureHints | undefined,
  ) {}

  /** Takes a send or a delivery. Any other step gives undefined. */
  message({step, text}: StepLine, now: Cursor): SeenFlight | undefined {
    if (step.kind === 'effect' && step.effect.kind === 'send') {
      const {to, message} = step.effect;
      const seen = this.begin({from: step.box, to, message, text}, now);
      this.seenByFlight.set(flightOfStep(step, this.underWay)!, seen);
      return seen;
    }
    if (step.kind !== 'input' || step.input.kind !== 'receive') return undefined;
    const found = flightOfStep(step, this.underWay);
    const known = found === null ? undefined : this.seenByFlight.get(found);
    const {from, message} = step.input;
    const seen = known !== undefined && known.flight.end === undefined ? known
      : this.begin({from, to: step.box, message, text}, now);
    seen.flight.end = {event: now.event, atMs: now.atMs, fate: ARRIVED};
    return {...seen, isUnsent: known === undefined};
  }

  fate(step: Step & {readonly kind: 'fate'}, {event, atMs}: Cursor): SeenFlight | undefined {
    const found = flightOfStep(step, this.underWay);
    const seen = found === null ? undefined : this.seenByFlight.get(found);
    if (seen === undefined) return undefined;
    if (step.fate === 'held by the test') seen.flight.heldMs = this.travelMs;
    if (LOSSES.includes(step.fate)) seen.flight.end ??= {event, atMs, fate: step.fate};
    return seen;
  }

  private begin(
    {from, to, message, text}: Readonly<Record<'from' | 'to' | 'message' | 'text', string>>,
    {event, atMs}: Cursor,
  ): SeenFlight {
    const fields = fieldsOf(message) ?? {};
    const {type} = fields;
    const hint = this.hintFor(fields);
    const isRoutine = this.notation.isRoutine(fields);
    const flight: DrawnFlight = {
      from, to, text: cut(text, TEXT_MAX), sign: hint.sign,
      meaning: hint.meaning ?? cut(typeof type === 'string' ? type : 'message', MEANING_MAX),
      look: hint.isAnswer ? 'answer' : isRoutine ? 'heartbeat' : 'request',
      ...hint.term === undefined ? {} : {term: hint.term}, sentEvent: event, sentMs: atMs,
    };
    this.flights.push(flight);
    return {flight, hint, isRoutine};
  }

  /** A message that the hints know nothing of is signed with the first letters of its type. */
  private hintFor(message: Fields): MessageHint {
    const {type} = message;
    const hint = this.hints?.message(message) ?? this.notation.dots?.get(type) ??
      {sign: '', isAnswer: false};
    const isKnown = hint.sign !== '' || hint.term !== undefined;
    return isKnown || typeof type !== 'string' ? hint : {...hint, sign: this.signFor(type)};
  }

  /** RequestVote gets 'RV', and its reply 'VR'. Prepare gets 'Pr', so Promised gets 'Po'. */
  private signFor(type: string): string {
    const signs = [...type.slice(1, MEANING_MAX)].map(letter => `${type[0]}${letter}`);
    const capitals = type.replace(/[^A-Z]/g, '');
    if (capitals.length > 1 && /[a-z]/.test(type)) signs.unshift(capitals.slice(-2));
    const free = signs.find(sign => (this.typesBySign.get(sign) ?? type) === type);
    if (free !== undefined) this.typesBySign.set(free, type);
    return free ?? type.slice(0, 2);
  }
}
