/**
 * A world that waits for a person: each act happens when it is asked for.
 *
 * Promises: it is an ordinary run of an ordinary scenario, with its checks. If a rule breaks, the
 * same acts happen again in a world that nobody judges, and the person goes on there.
 * Read next: game.ts, which can go back; scenario/played-story.ts.
 */
import type {Host} from '../../host/box';
import type {ScenarioDefinition, Scene} from '../../scenario/definition';
import type {FailureReport, ScenarioResult} from '../../scenario/outcome';
import {scenarioOf, seedOfStory} from '../../scenario/played-story';
import {resultOfRun} from '../../scenario/results';
import {runSeed} from '../../scenario/run';
import type {Subject} from '../../scenario/subject';
import {StoryPlayer} from '../../scenario/stories/play-story';
import type {DamageRecord} from '../../scenario/stories/play-story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import type {Trace} from '../../world/trace';
import {briefMoment, momentOf} from './moment';
import type {Moment} from './moment';
import type {RunBefore} from './run-before';

export interface Played {
  readonly moment: Moment;
  readonly trace: Trace;
  /** The error or missing function that stopped the code: nothing can follow. */
  readonly ended?: ScenarioResult;
  /** A rule that broke here or before. The run goes on, to show what comes of it. */
  readonly broken?: BrokenRule;
  /** Unlike `broken`, it stays when the run ends. */
  readonly firstFailure?: FailureReport | undefined;
  readonly damage?: DamageRecord | undefined;
  readonly sentBytes?: number | undefined;
}

export interface BrokenRule {
  readonly result: ScenarioResult;
  /** Whether the last act broke it. */
  readonly isNew: boolean;
  /** Harm that was done since, a sentence each, without full stops. */
  readonly harm: readonly string[];
}

export interface LiveOptions {
  readonly subject: Subject;
  readonly host: Host;
  /** Asks for brief moments; see moment.ts. */
  readonly isBrief?: boolean;
}

/** A run that somebody goes on with, from an instant on. */
export interface TakenOver extends Pick<RunBefore, 'definition' | 'told'> {
  readonly atMs: number;
}

export class LiveRun {
  private readonly definition: ScenarioDefinition;
  private readonly seed: number;
  private scene: Scene | undefined;
  private player: StoryPlayer | undefined;
  private damage: DamageRecord | undefined;
  private next: ((act: AnyAct | undefined) => void) | undefined;
  private told: ((played: Played) => void) | undefined;
  private last: Played | undefined;
  private readonly acts: AnyAct[] = [];
  private plays = 0;
  private broken: {readonly result: ScenarioResult; readonly plays: number} | undefined;
  private isAbandoned = false;

  private constructor(
    story: Story<AnyAct>, private readonly options: LiveOptions,
    private readonly before: TakenOver | undefined,
  ) {
    const definition = before?.definition ?? scenarioOf({...story, acts: []}, 'played');
    this.seed = seedOfStory(story);
    this.definition = {
      ...definition,
      body: before === undefined ? scene => this.live(scene)
        : scene => this.takeOver(scene, before, definition.body),
    };
  }

  /**
   * The world as the story begins; its acts are still to come.
   * @param before in whose place it begins.
   */
  static async begin(
    story: Story<AnyAct>, options: LiveOptions, before?: TakenOver,
  ): Promise<LiveRun> {
    const run = new LiveRun(story, options, before);
    await run.until(() => { void run.run(); });
    return run;
  }

  get now(): Played {
    if (this.last === undefined) throw new Error('this run has not begun');
    return this.last;
  }

  /** The result of the first broken rule. It stays when the run ends. */
  get brokenResult(): ScenarioResult | undefined {
    return this.broken?.result;
  }

  /** Runs that follow each other are one act here. */
  get playedActs(): readonly AnyAct[] {
    return this.acts;
  }

  whyImpossible(act: AnyAct): string | undefined {
    return this.now.ended === undefined ? this.player?.whyImpossible(act) : undefined;
  }

  async play(act: AnyAct): Promise<Played> {
    if (this.now.ended !== undefined) throw new Error('nothing follows what has ended');
    const last = this.acts.at(-1);
    if (last?.kind === 'run' && act.kind === 'run') {
      this.acts[this.acts.length - 1] = {kind: 'run', ms: last.ms + act.ms};
    } else {
      this.acts.push(act);
    }
    this.plays++;
    return this.until(() => this.next?.(act));
  }

  /** Nobody wants to see more of it. */
  end(): void {
    this.isAbandoned = true;
    this.next?.(undefined);
  }

  /** Ends as the run does, if it ends before. */
  private takeOver(
    scene: Scene, {atMs}: TakenOver, body: ScenarioDefinition['body'],
  ): Promise<void> {
    this.scene = scene;
    return new Promise((resolve, reject) => {
      const live = (): void => { this.live(scene).then(resolve, reject); };
      scene.world.takeOver(atMs, live);
      body(scene).then(live, reject);
    });
  }

  private async live(scene: Scene): Promise<void> {
    const {world} = scene;
    this.scene = scene;
    this.player = new StoryPlayer(scene);
    this.damage = scene.ownActs?.recordDamage?.();
    for (const act of this.acts) await this.player.play(act);
    for (;;) {
      const act = await new Promise<AnyAct | undefined>(resolve => {
        this.next = resolve;
        this.tell({trace: world.trace});
      });
      if (act === undefined) return;
      await this.player.play(act);
    }
  }

  private async run(): Promise<void> {
    const {subject, host} = this.options;
    const {outcome, trace} = await runSeed(this.definition, {
      seed: this.seed, ...this.before?.told(), subject, host, wholeTrace: true,
      isUnjudged: this.broken !== undefined,
    });
    if (outcome.verdict === 'passed' || this.isAbandoned) return;
    const result = resultOfRun(this.definition, outcome);
    const isOver = this.broken !== undefined || this.before !== undefined;
    if (isOver || outcome.verdict !== 'failed') return this.tell({ended: result, trace});
    this.broken = {result, plays: this.plays};
    return this.run();
  }

  private until(begin: () => void): Promise<Played> {
    return new Promise(resolve => {
      this.told = resolve;
      begin();
    });
  }

  private tell(news: Omit<Played, 'moment'>): void {
    const {scene, player, broken, options} = this;
    this.last = {
      ...news,
      moment: options.isBrief === true ? briefMoment(scene) : momentOf(scene, player, news.trace),
      sentBytes: scene?.world.counts.bytes,
      firstFailure: (broken?.result ?? news.ended)?.shown.failure,
      damage: this.damage,
      ...broken === undefined || news.ended !== undefined ? {} : {
        broken: {
          result: broken.result, isNew: broken.plays === this.plays,
          harm: scene?.ownActs?.harm?.told ?? [],
        },
      },
    };
    this.told?.(this.last);
  }
}
