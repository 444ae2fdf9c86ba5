/**
 * A student's network with a clock and random numbers that belong to a direct test.
 *
 * Paper: §2.
 * Read next: network.ts.
 */
import type {Endpoint, Json, Network, NetworkOptions, ServerId} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {asCode} from '../../../harness/guests/direct/expected-values';

export const SERVERS = ['S1', 'S2', 'S3'];
/** These are the constants of the Park-Miller generator. */
const MULTIPLIER = 48_271;
const MODULUS = 2 ** 31 - 1;

export class TestedNetwork {
  readonly network: Network;
  private nowMs = 0;
  /** Renewals are counted, so that endless arrivals still reach the limit on work. */
  private renewalsLeft = 0;
  private randomState = 123_456_789;
  private scheduled: {readonly atMs: number; readonly callback: () => void}[] = [];

  constructor(protected readonly run: CaseRun, name = 'a new network') {
    run.given(`${name} of S1, S2 and S3`);
    const {RaftNetwork} =
      run.load<{RaftNetwork: new (options: NetworkOptions) => Network}>('network');
    this.network = new RaftNetwork({
      servers: [...SERVERS],
      schedule: (delayMs, callback) => {
        this.scheduled.push({atMs: this.nowMs + delayMs, callback});
      },
      random: () => {
        this.randomState = this.randomState * MULTIPLIER % MODULUS;
        return this.randomState / MODULUS;
      },
    });
  }

  createEndpoint(server: ServerId): Endpoint {
    return this.run.call(this.network, 'createEndpoint', server);
  }

  setDelay(delayMsMin: number, delayMsMax = delayMsMin): void {
    this.run.call(this.network, 'setDelay', {delayMsMin, delayMsMax});
  }

  send(sender: Endpoint, to: ServerId, message: Json): void {
    const text = `${sender.server}.send(${asCode(to)}, ${asCode(message)})`;
    this.run.act(text, () => sender.send(to, message), 'send');
  }

  /** Gives the delivery and the `receive` of each of these messages its own limit on work. */
  allowLongWork(messageCount: number): void {
    this.renewalsLeft = 2 * messageCount;
  }

  /** Lets time pass. Returns the receiver's messages, each with the millisecond of its arrival. */
  collect(receiver: Endpoint, forMs: number): {message: Json; atMs: number}[] {
    const text = `${forMs} ms pass, and ${receiver.server} calls receive() in each`;
    return this.run.act(text, () => {
      const arrivals: {message: Json; atMs: number}[] = [];
      for (let passedMs = 0; passedMs <= forMs; passedMs++) {
        if (passedMs > 0) this.nowMs++;
        this.runDueCallbacks();
        for (let got = receiver.receive(); got !== undefined; got = receiver.receive()) {
          arrivals.push({message: got.message, atMs: this.nowMs});
          this.renewLimit();
        }
      }
      return arrivals;
    }, 'receive');
  }

  protected runDueCallbacks(): void {
    for (;;) {
      const position = this.scheduled.findIndex(({atMs}) => atMs <= this.nowMs);
      if (position === -1) return;
      this.renewLimit();
      this.scheduled.splice(position, 1)[0]!.callback();
    }
  }

  private renewLimit(): void {
    if (this.renewalsLeft === 0) return;
    this.renewalsLeft--;
    this.run.beginLongWork?.();
  }
}
