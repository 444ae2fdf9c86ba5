/**
 * The messages of a trace, link by link: which were sent, and which arrived.
 *
 * Promises: reads only the steps that the trace still has, and takes any JSON for a message.
 * Read next: missing-link.ts.
 */
import type {KvMessage} from '../../../raft/kv-messages';
import type {RaftMessage} from '../../../raft/messages';
import {fieldsOf} from '../../../world/notation';
import type {Fate, Step} from '../../../world/trace';

export type Message = RaftMessage | KvMessage;

export interface Passage {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
  readonly atMs: number;
  readonly sequence: number;
}

/** With these fates the test keeps a message from arriving, however often it is sent. */
const BLOCKING: readonly Fate[] = ['cut off', 'receiver is down', 'held by the test'];

export class Exchanges {
  readonly sent: Passage[] = [];
  readonly arrived: Passage[] = [];
  private readonly blockedLinks = new Set<string>();

  constructor(steps: readonly Step[]) {
    for (const step of steps) {
      if (step.kind === 'effect' && step.effect.kind === 'send') {
        add(this.sent, step, {from: step.box, to: step.effect.to}, step.effect.message);
      } else if (step.kind === 'input' && step.input.kind === 'receive') {
        add(this.arrived, step, {from: step.input.from, to: step.box}, step.input.message);
        this.blockedLinks.delete(`${step.input.from} ${step.box}`);
      } else if (step.kind === 'fate' && BLOCKING.includes(step.fate)) {
        this.blockedLinks.add(`${step.from} ${step.to}`);
      }
    }
  }

  /** Whether the last message between the two, in either direction, was kept from arriving. */
  isBlocked(one: string, other: string): boolean {
    return this.blockedLinks.has(`${one} ${other}`) || this.blockedLinks.has(`${other} ${one}`);
  }
}

function add(
  passages: Passage[], {atMs, sequence}: Step, link: Pick<Passage, 'from' | 'to'>, text: string,
): void {
  const message: unknown = fieldsOf(text);
  if (message !== null) passages.push({...link, message: message as Message, atMs, sequence});
}

/** The passages on one link, in their order. */
export function onLink(passages: readonly Passage[], from: string, to: string): readonly Passage[] {
  return passages.filter(one => one.from === from && one.to === to);
}
