/**
 * The given front of a group of several servers: it passes questions on to the one that leads.
 *
 * Promises: a question is done once, whichever servers crash meanwhile, and answers leave in the
 * order in which the questions were done. So movers and clients see no difference to a group that
 * is one box.
 * Given. You need not change this file.
 * Read next: group-server-program.ts.
 */
import type {Json} from '#raft';
import type {Guest, GuestContext} from '../../host/guest';
import type {KvResults} from '../../raft/kv-messages';
import type {Asked} from './messages';

export function boot(context: GuestContext): Guest {
  return new GroupFront(context);
}

interface Waiting {
  readonly from: string;
  readonly asked: Asked;
  readonly sinceMs: number;
}

/** An older question has been asked again by then. */
const FORGOTTEN_AFTER_MS = 100;
const AGAIN_AFTER_MS = 100;

class GroupFront implements Guest {
  private readonly waiting: Waiting[] = [];
  /** The question that the servers are busy with, and its number. */
  private current: Waiting | undefined;
  private serial = 0;
  /** The server that is asked: its place among them. */
  private place = 0;
  /** Whether a server has said who leads, since the last time that it was asked for long. */
  private hasFollowed = false;

  constructor(private readonly context: GuestContext) {}

  receive(from: string, message: Json): void {
    const {type} = message as object as {readonly type: string};
    if (type === 'KvResults') return this.answered(message as object as KvResults);
    this.waiting.push({from, asked: message as object as Asked, sinceMs: this.context.now()});
    this.goOn();
  }

  call(callId: number): void {
    this.context.reject(callId, 'the servers of a group remember, and not its front');
  }

  private goOn(): void {
    const {waiting, context} = this;
    while (this.current === undefined && waiting.length > 0) {
      const next = waiting.shift()!;
      if (context.now() - next.sinceMs > FORGOTTEN_AFTER_MS) continue;
      this.current = next;
      this.askUntilAnswered(++this.serial);
    }
  }

  /** Asks the server that has led last, and then one after the other. */
  private askUntilAnswered(serial: number): void {
    this.hasFollowed = false;
    this.ask();
    setTimeout(() => {
      // A server that has answered still leads, and gets the next question.
      if (serial !== this.serial || this.current === undefined) return;
      this.place = (this.place + 1) % this.context.servers.length;
      this.askUntilAnswered(serial);
    }, AGAIN_AFTER_MS);
  }

  private ask(): void {
    const {context: {self, servers}, serial, place, current} = this;
    this.context.send(servers[place]!, {
      type: 'KvRequest', clientId: self, serial,
      operation: {op: 'question', key: '', question: current!.asked},
    });
  }

  private answered(results: KvResults): void {
    const {current, context} = this;
    if (current === undefined || results.serial !== this.serial) return;
    if (!results.ok) return this.follow(results.leaderHint);
    this.current = undefined;
    const answer = JSON.parse(results.outcome as string) as object;
    context.send(current.from, {...answer, id: current.asked.id});
    this.goOn();
  }

  /** Servers that take each other for the leader would keep it busy. */
  private follow(leader: string | null): void {
    if (leader === null || this.hasFollowed) return;
    this.hasFollowed = true;
    this.place = this.context.servers.indexOf(leader);
    this.ask();
  }
}
