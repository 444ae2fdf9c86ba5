/**
 * Remembers what boxes have done, so that a story that goes on in several ways runs once.
 *
 * Each input leads from one past to the next. Worlds walk along pasts that are known without asking
 * any box. Where nobody has been, a box gets the whole past and then the new input.
 * Promises: a world sees the same effects as without it, because a box does the same with the same
 * inputs (host/box.ts). Whether it does is found out by a second run, which remembers nothing.
 * Read next: make-questions.ts; second-run.ts.
 */
import type {BatchEffects, BoxInput, Effect, Host, Input} from '../../host/box';
import {stepFromOutside} from './lone-server';

/** All that a box was given since its boot. */
interface Past {
  readonly former: Past | undefined;
  readonly given: Omit<BoxInput, 'box'>;
  readonly effects: readonly Effect[];
  readonly next: Map<string, Past>;
  /** A running box that has this past and no world, if there is one. */
  box: number | undefined;
}

/** Boxes that wait for a world to go on from their pasts. */
const WAITING_MOST = 50;

export class RememberingHost implements Host {
  readonly name: Host['name'];
  private readonly boots = new Map<string, Past>();
  /** Where each box of a world stands. */
  private readonly pasts = new Map<number, Past>();
  private readonly waiting: Past[] = [];
  private boxCount = 0;

  constructor(private readonly host: Host) {
    this.name = host.name;
  }

  newBox(): number {
    return this.boxCount++;
  }

  async step(batch: readonly BoxInput[]): Promise<BatchEffects> {
    const effects: (readonly Effect[])[] = [];
    for (let n = 0; n < batch.length;) {
      const known = this.follow(batch[n]!);
      if (known !== undefined) {
        effects.push(known.effects);
        n++;
        continue;
      }
      const unknown = this.unknownFrom(batch, n);
      effects.push(...await this.ask(unknown));
      n += unknown.length;
    }
    return effects;
  }

  drop(box: number): void {
    this.pasts.delete(box);
  }

  /** Forgets all. The other host stays open. */
  close(): Promise<void> {
    for (const {box} of this.waiting) if (box !== undefined) this.host.drop(box);
    this.waiting.length = 0;
    this.boots.clear();
    this.pasts.clear();
    return Promise.resolve();
  }

  private follow({box, ...given}: BoxInput): Past | undefined {
    const past = this.nextOf(this.pasts.get(box), given.spec).get(keyOf(given));
    if (past !== undefined) this.pasts.set(box, past);
    return past;
  }

  /** Inputs of different boxes, whose answers nobody knows: they are asked together. */
  private unknownFrom(batch: readonly BoxInput[], first: number): readonly BoxInput[] {
    const boxes = new Set<number>();
    const unknown: BoxInput[] = [];
    for (const item of batch.slice(first)) {
      const {box, ...given} = item;
      const isKnown = this.nextOf(this.pasts.get(box), given.spec).has(keyOf(given));
      if (isKnown || boxes.has(box)) break;
      boxes.add(box);
      unknown.push(item);
    }
    return unknown;
  }

  private async ask(items: readonly BoxInput[]): Promise<BatchEffects> {
    const inputs: BoxInput[] = [];
    const asked = items.map(({box, ...given}) => {
      const former = given.spec === undefined ? this.pasts.get(box) : undefined;
      const running = former?.box ?? this.host.newBox();
      if (former?.box === undefined) {
        inputs.push(...givenUntil(former).map(one => ({...one, box: running})));
      } else {
        former.box = undefined;
      }
      return {box, given, former, running, place: inputs.push({...given, box: running}) - 1};
    });
    const effects = await stepFromOutside(this.host, inputs);
    return asked.map(({box, given, former, running, place}) => {
      const past: Past = {
        former, given, effects: effects[place] ?? [], next: new Map(), box: running,
      };
      this.nextOf(former, given.spec).set(keyOf(given), past);
      this.pasts.set(box, past);
      this.wait(past);
      return past.effects;
    });
  }

  private nextOf(past: Past | undefined, spec: BoxInput['spec']): Map<string, Past> {
    return past === undefined || spec !== undefined ? this.boots : past.next;
  }

  private wait(past: Past): void {
    this.waiting.push(past);
    if (this.waiting.length <= WAITING_MOST) return;
    const oldest = this.waiting.shift()!;
    if (oldest.box !== undefined) this.host.drop(oldest.box);
    oldest.box = undefined;
  }
}

function givenUntil(past: Past | undefined): readonly Past['given'][] {
  const all: Past['given'][] = [];
  for (let one = past; one !== undefined; one = one.former) all.push(one.given);
  return all.reverse();
}

function keyOf({input, spec}: Past['given']): string {
  return spec === undefined ? textOf(input) : `${spec.id} ${spec.program} ${textOf(input)}`;
}

function textOf(input: Input): string {
  return input.kind === 'receive' ? `${input.nowMs} ${input.from} ${input.message}`
    : JSON.stringify(input);
}
