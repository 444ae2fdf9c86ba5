/**
 * Asks a program for its delays during one run, and may have it skip one or draw other numbers.
 *
 * Promises: the world gets the same effects as without this host. In an experiment, an input that
 * the failing run had too gets the same random numbers, so that skipping changes little else.
 * Read next: needed-delay.ts; host/reported-delays.ts.
 */
import type {BatchEffects, BoxInput, CheckedRun, Effect, Host, Input} from '../../host/box';
import type {DelayEvent, DelayRequest} from '../../host/reported-delays';

export interface DelayId {
  /** A run numbers the boots of all its servers from 0. */
  readonly life: number;
  readonly number: number;
}

export interface InputDelays {
  readonly life: number;
  readonly events: readonly DelayEvent[];
}

export interface WatchedAnswer extends InputDelays {
  /** The input has this name in every run of the same seed that has it. */
  readonly key: string;
  readonly draws: number;
  readonly effects: readonly Effect[];
}

/** A server skips this many random numbers, which is far more than one input takes. */
const DRAWS_PER_VARIATION = 1009;

interface Experiment {
  /** This host has watched the run that the experiment follows. */
  readonly control: DelayWatchingHost;
  readonly skipped?: DelayId;
  /** Once this delay has begun, all servers get other random numbers. Variations count from 1. */
  readonly varied?: {readonly after: DelayId; readonly variation: number};
}

export class DelayWatchingHost implements Host {
  readonly name: Host['name'];
  readonly delaysByInput = new Map<Input, InputDelays>();
  /** The answers are in the order of their inputs. */
  readonly answersByKey = new Map<string, WatchedAnswer>();
  /** Protocol 1 lets a program rely on getting only counts that it has reported. */
  takesAnyDraws = false;
  private readonly livesByBox = new Map<number, number>();
  private readonly countsByOccasion = new Map<string, number>();
  private drawsOffset = 0;

  constructor(private readonly host: Host, private readonly experiment?: Experiment) {
    this.name = host.name;
  }

  /** The host replaces a process that has died. An experiment needs no second process. */
  checkedRun(): CheckedRun {
    this.host.checkedRun?.();
    return {host: this, check: () => Promise.resolve()};
  }

  newBox(): number {
    return this.host.newBox();
  }

  /** @throws Error at a boot that reports no delays, because the run would then be in vain. */
  async step(batch: readonly BoxInput[]): Promise<BatchEffects> {
    if (batch.some(({spec}) => spec !== undefined && spec.isProgram !== true)) {
      throw new Error('only a program reports delays');
    }
    const keys = batch.map(item => this.makeKey(item));
    const asking = batch.map((item, position) => {
      const delays = this.makeRequest(item, keys[position]!);
      return {...item, input: {...item.input, delays}};
    });
    const answers = await this.host.step(asking);
    return batch.map((item, position) =>
      this.takeReport(item, keys[position]!, answers[position] ?? []));
  }

  drop(box: number): void {
    this.host.drop(box);
  }

  /** The host is shared, so its maker closes it. */
  close(): Promise<void> {
    return Promise.resolve();
  }

  /** Returns a name that the input also has in another run of the same seed. */
  private makeKey({box, input}: BoxInput): string {
    if (input.kind === 'boot') this.livesByBox.set(box, this.livesByBox.size);
    const sender = input.kind === 'receive' ? input.from : '';
    const occasion = [this.livesByBox.get(box), input.nowMs, input.kind, sender].join(' ');
    const count = (this.countsByOccasion.get(occasion) ?? 0) + 1;
    this.countsByOccasion.set(occasion, count);
    return `${occasion} ${count}`;
  }

  private makeRequest({box, input}: BoxInput, key: string): DelayRequest {
    if (this.experiment === undefined) return {};
    const {skipped, control} = this.experiment;
    if (input.kind === 'boot') {
      const isSkipping = skipped !== undefined && this.livesByBox.get(box) === skipped.life;
      return isSkipping ? {skipFrom: skipped.number} : {};
    }
    const draws = control.answersByKey.get(key)?.draws;
    return draws === undefined ? {} : {draws: draws + this.drawsOffset};
  }

  /** Returns the effects without the report. */
  private takeReport({box, input}: BoxInput, key: string, effects: readonly Effect[]): Effect[] {
    const report = effects.find(effect => effect.kind === 'delays');
    const others = effects.filter(effect => effect !== report);
    if (report !== undefined) {
      const {draws, events} = report;
      const answer = {life: this.livesByBox.get(box)!, key, draws, events, effects: others};
      this.answersByKey.set(key, answer);
      this.delaysByInput.set(input, answer);
      this.takesAnyDraws = report.takesAnyDraws === true;
      this.varyIfDue(answer);
    } else if (input.kind === 'boot') {
      throw new Error('the program does not report delays');
    }
    return others;
  }

  private varyIfDue({life, events}: InputDelays): void {
    const varied = this.experiment?.varied;
    if (varied?.after.life !== life) return;
    if (events.some(({number}) => number === varied.after.number)) {
      this.drawsOffset = varied.variation * DRAWS_PER_VARIATION;
    }
  }
}
