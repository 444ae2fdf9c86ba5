/**
 * One server of a story, apart from the others: what does it do with the next message, and what
 * would it do without one of its lines?
 *
 * It gets the inputs again that it had in the story. That takes a fraction of the time of a whole
 * world.
 * Promises: it does what it would do in the world, as no server knows more than its inputs.
 * Read next: deeds.ts; host/recording-host.ts.
 */
import type {BatchEffects, BoxInput, Effect, Host, Input} from '../../host/box';
import {inMacrotask} from '../../host/macrotask';
import type {BoxRecord} from '../../host/recording-host';
import {deedsOf} from './deeds';
import type {OwnLine} from './own-lines';
import type {Evidence} from './second-run';
import type {WatchedCode} from './what-happens';

export interface Reaction {
  readonly deeds: readonly string[];
  readonly evidence: Evidence;
}

export interface WholeReaction extends Reaction {
  /** Numbers of all that was noted; see own-lines.ts. */
  readonly ran: ReadonlySet<number>;
}

/** The server's next input: a message, or any other. */
export type Arrival =
  | {readonly from: string; /** JSON text. */ readonly message: string}
  | {readonly input: Input};

export class LoneServer {
  private readonly inputs: readonly Input[];
  private readonly reactions = new Map<Arrival, WholeReaction | undefined>();

  /** @param record its life up to the moment. */
  constructor(private readonly record: BoxRecord) {
    this.inputs = [...record.inputs];
  }

  /** Undefined if the code stops. */
  async reactTo(
    arrival: Arrival, {host}: Pick<WatchedCode, 'host'>,
  ): Promise<WholeReaction | undefined> {
    if (!this.reactions.has(arrival)) {
      const [reaction] = await this.tryOut(arrival, [undefined], host);
      const {ranLast} = await host.whatRan();
      this.reactions.set(arrival, reaction && {...reaction, ran: new Set(ranLast)});
    }
    return this.reactions.get(arrival);
  }

  /** Without each of some lines, in their order. Undefined where the code stops. */
  reactWithout(
    lines: readonly OwnLine[], arrival: Arrival, {host}: Pick<WatchedCode, 'host'>,
  ): Promise<readonly (Reaction | undefined)[]> {
    return this.tryOut(arrival, lines, host);
  }

  /** Each time with a box of its own; all are asked at once. */
  private async tryOut(
    arrival: Arrival, lines: readonly (OwnLine | undefined)[], host: Host,
  ): Promise<readonly (Reaction | undefined)[]> {
    const {record: {spec}} = this;
    const {length: since} = this.inputs;
    const last = 'input' in arrival ? arrival.input : receiving(arrival, this.inputs.at(-1)!.nowMs);
    const inputs = [...this.inputs, last];
    const boxes = lines.map(() => host.newBox());
    const effects = await stepFromOutside(host, lines.flatMap((line, n) => inputs.map(
      (input, place): BoxInput => ({
        box: boxes[n]!, input, ...place === 0 ? {spec} : {},
        ...place === since && line !== undefined ? {leftOut: line.number} : {},
      }))));
    for (const box of boxes) host.drop(box);
    return lines.map((line, n) => {
      const own = effects.slice(n * inputs.length, (n + 1) * inputs.length);
      return own.at(-1)!.some(isFault) ? undefined : {
        deeds: deedsOf({id: spec.id, effects: own}, since),
        evidence: {spec, inputs, effects: own, since, leftOut: line?.number},
      };
    });
  }
}

function receiving({from, message}: {from: string; message: string}, lastMs: number): Input {
  return {kind: 'receive', nowMs: lastMs + 1, from, message};
}

function isFault({kind}: Effect): boolean {
  return kind === 'fault';
}

/** A host that answers at once has to be called from outside of any promise. */
export function stepFromOutside(host: Host, batch: readonly BoxInput[]): Promise<BatchEffects> {
  return new Promise((resolve, reject) => {
    inMacrotask(() => {
      try {
        resolve(host.step(batch));
      } catch (error) {
        reject(error as Error);
      }
    });
  });
}
