/**
 * Keeps the operations of clients: when each was asked for, and what it returned.
 *
 * Read next: operations.ts, which draws them.
 */
import type {Effect, Input} from '../../host/box';
import {fieldsOf, shortValue} from '../../world/notation';
import type {Notation} from '../../world/notation';
import type {OperationHint, OutcomeHint, PictureHints} from '../../world/picture-hints';
import {cut} from '../../world/text-layout';
import type {ClientCommand, Cursor, DrawnOperation} from './timeline';

const TEXT_MAX = 60;
/** The kit makes these calls to look at a box. */
const LOOKS: readonly string[] = ['inspect', 'wholeState', 'run'];

export class OperationRecorder {
  private readonly operations: DrawnOperation[] = [];
  private readonly writesByEntry = new Map<string, DrawnOperation>();
  private readonly openByCall = new Map<number, DrawnOperation>();
  private readonly latestByBox = new Map<string, DrawnOperation>();

  constructor(
    private readonly notation: Notation, private readonly hints: PictureHints | undefined,
  ) {}

  /** Commands that the test gives to a leader are only worth a bar beside reads. */
  get shown(): readonly DrawnOperation[] {
    return this.operations.every(({isSubmitted}) => isSubmitted) ? [] : this.operations;
  }

  call(
    box: {readonly name: string; readonly isClient: boolean},
    {callId, method, arguments: given}: Input & {readonly kind: 'call'}, now: Cursor,
  ): void {
    const hint = this.hints?.operation(method, fieldsOf(given) ?? {}) ??
      (box.isClient ? this.plainHint(method, given) : undefined);
    if (hint === undefined) return;
    const operation: DrawnOperation = {
      box: box.name, text: cut(hint.text, TEXT_MAX), topic: hint.topic,
      startEvent: now.event, startMs: now.atMs, sends: 0,
      ...hint.isSubmitted === true ? {isSubmitted: true} : {},
    };
    this.operations.push(operation);
    this.openByCall.set(callId, operation);
    this.latestByBox.set(box.name, operation);
  }

  sent(client: string, command: ClientCommand): void {
    const operation = this.latestByBox.get(client);
    if (operation === undefined || operation.end !== undefined) return;
    operation.command = command;
    operation.sends++;
  }

  /** @returns the operation that has ended, if the call was one. */
  answer(
    effect: Effect & {readonly kind: 'result' | 'reject'}, {event, atMs}: Cursor,
  ): DrawnOperation | undefined {
    const operation = this.openByCall.get(effect.callId);
    if (operation === undefined) return undefined;
    this.openByCall.delete(effect.callId);
    const {text, index, term}: OutcomeHint = effect.kind === 'reject' ? {text: 'rejected'}
      : this.hints?.outcome(JSON.parse(effect.value)) ?? {text: effect.value};
    if (index !== undefined) operation.index = index;
    if (term !== undefined) {
      operation.term = term;
      this.writesByEntry.set(`${index}/${term}`, operation);
      return undefined;
    }
    // Appends make the ends of two values differ, and not their beginnings.
    const outcome = text.length <= TEXT_MAX ? text : `…${text.slice(1 - TEXT_MAX)}`;
    operation.end = {event, atMs, outcome};
    return operation;
  }

  /** A submitted command is done when some server applies its entry. */
  applied({index, term}: Effect & {readonly kind: 'apply'}, {event, atMs}: Cursor): void {
    const operation = this.writesByEntry.get(`${index}/${term}`);
    if (operation !== undefined) operation.end ??= {event, atMs, outcome: 'committed'};
  }

  private plainHint(method: string, given: string): OperationHint | undefined {
    if (LOOKS.includes(method)) return undefined;
    const fields = fieldsOf(given) ?? {};
    const values = Object.entries(fields).map(([name, value]) => `${name}=${shortValue(value)}`);
    return {text: this.notation.command(fields) ?? [method, ...values].join(' '), topic: ''};
  }
}
