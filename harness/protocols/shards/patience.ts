/**
 * Holds clients that wait to leaving some time between their questions.
 *
 * Read next: shards.ts and locks.ts, whose clients these are.
 */
import type {Question} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import {LabFailure} from '../../world/lab-failure';
import type {World} from '../../world/world';

/** On an average. */
const LEAST_MS_BETWEEN_QUESTIONS = 5;

/** A long outage lasts for more questions than a client with a limit is likely to ask. */
export const OUTAGE = {questions: 1_100, msMost: 300_000} as const;

/** Counts the questions of one type that each box has asked. */
export class AskedCount {
  private readonly counts = new Map<BoxId, number>();

  constructor(world: World, type: Question['type']) {
    world.observe({effect: (box, effect) => {
      if (effect.kind !== 'send') return;
      const message = Object(JSON.parse(effect.message)) as Question;
      if (message.type === type) this.counts.set(box, this.of(box) + 1);
    }});
  }

  of(box: BoxId): number {
    return this.counts.get(box) ?? 0;
  }
}

interface Waiting {
  readonly client: BoxId;
  readonly forMs: number;
  /** 'asked a group'. */
  readonly asks: string;
  /** 'a shard that is on its way'. */
  readonly waitsFor: string;
  /** The function that asks. */
  readonly function: string;
}

/** @param wait lets `forMs` pass. @throws LabFailure */
export async function expectPatience(
  asked: AskedCount, wait: () => Promise<void>,
  {client, forMs, asks, waitsFor, function: name}: Waiting,
): Promise<void> {
  const before = asked.of(client);
  await wait();
  const count = asked.of(client) - before;
  const most = forMs / LEAST_MS_BETWEEN_QUESTIONS;
  if (count <= most) return;
  throw new LabFailure({
    kind: 'cost', rule: 'asks-now-and-then',
    claim: `${client} has ${asks} ${count} times within ${forMs}ms while it waits for ` +
      `${waitsFor} — the limit is ${most}.`,
    why: {
      source: 'clients',
      text: 'If all waiting clients ask this often, no other request gets through.',
    },
    functions: [name],
  });
}
