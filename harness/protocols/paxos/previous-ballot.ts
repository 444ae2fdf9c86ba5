/**
 * Notices a proposer that starts a ballot while its state still holds parts of the previous one.
 *
 * Promises: decides no verdict. It only explains a failure of that proposer's own handlers.
 * Read next: broken-rules.ts, for those failures.
 */
import type {BoxId, Effect, Input} from '../../host/box';
import type {FailureParts, Origin} from '../../world/lab-failure';
import {shortValue} from '../../world/notation';
import type {Observer} from '../../world/observer';

/** The fields of a proposer, as its box reports them. */
interface Proposer {
  readonly ballot?: unknown;
  readonly promises?: unknown;
  readonly value?: unknown;
  readonly accepts?: unknown;
}

interface Leftover {
  /** The function that reads the field. */
  readonly reader: string;
  readonly text: string;
}

export class PreviousBallots implements Observer {
  private readonly proposers = new Map<BoxId, Proposer>();
  private readonly leftovers = new Map<BoxId, readonly Leftover[]>();

  input(box: BoxId, input: Input): void {
    if (input.kind !== 'boot') return;
    this.proposers.delete(box);
    this.leftovers.delete(box);
  }

  effect(box: BoxId, effect: Effect): void {
    if (effect.kind !== 'changed') return;
    const changes = JSON.parse(effect.fields) as Proposer;
    const before = this.proposers.get(box) ?? {};
    const after = {...before, ...changes};
    this.proposers.set(box, after);
    if (changes.ballot === undefined || !(Number(before.ballot) > 0)) return;
    this.leftovers.set(box, findLeftovers(box, {before, after}));
  }

  originOf({claim, facts = [], functions = []}: FailureParts): Origin | undefined {
    const subjects = [claim.split(' ')[0], facts[0]?.who];
    const leftover = subjects.flatMap(box => this.leftovers.get(box ?? '') ?? [])
      .find(({reader}) => functions.includes(`paxos/paxos.${reader}`));
    return leftover && {
      text: leftover.text,
      hint: 'Which fields of the state belong to one ballot? Does startBallot reset each of them?',
      functions: ['paxos/paxos.startBallot'],
    };
  }
}

function findLeftovers(
  box: BoxId, {before, after}: {readonly before: Proposer; readonly after: Proposer},
): readonly Leftover[] {
  const others = (field: unknown): string =>
    Object.keys(field ?? {}).filter(id => id !== box && /^S\d+$/.test(id)).join(' and ');
  const value = typeof before.value === 'string' && after.value === before.value;
  return [
    {field: 'promises', reader: 'receivePromised', held: others(after.promises)},
    {field: 'value', reader: 'receivePromised', held: value ? shortValue(after.value) : ''},
    {field: 'accepts', reader: 'receiveAccepted', held: others(after.accepts)},
  ].filter(({held}) => held !== '').map(({field, reader, held}) => ({
    reader,
    text: `When ${box} started ballot ${shortValue(after.ballot)}, state.${field} still held ` +
      `${held} from an earlier ballot.`,
  }));
}
