/**
 * The student's mover leads a running cluster to another configuration.
 *
 * Promises: `run` ends when the shards are where they are wanted, when the mover has crashed as it
 * was told to, or with one line that says what did not happen.
 * Read next: asking-box.ts; shards-command.ts, which shows it.
 */
import {REGISTER} from '../../../guests/shards/messages';
import type {Answer, Configurations, Question} from '../../../guests/shards/messages';
import type {Json} from '../../../raft/messages';
import {awakeMs} from '../check/check-clock';
import {AskingBox} from './asking-box';
import {GroupLinks} from './group-links';
import type {GroupId} from './groups';
import type {RunningGroups} from './running-groups';

export type Wanted =
  | {readonly kind: 'move'; readonly shard: number; readonly to: GroupId}
  | {readonly kind: 'spread'; readonly groups: readonly GroupId[]};

export interface MoverOptions {
  readonly cluster: RunningGroups;
  readonly wanted: Wanted;
  /**
   * The mover crashes after so many questions, or after the first one of a type, and never hears
   * the last answer.
   */
  readonly crashAfter?: number | Question['type'];
  /** How long it may take in all; for ever if absent. */
  readonly msMost?: number;
  /** Gets a line for each question. */
  tell(line: string): void;
  asks?(to: string, question: Question): void;
  answered?(question: Question, answer: Answer): void;
}

/** The shards are not where they should be, and this line says why. */
export class MoverFailed extends Error {
  override readonly name = 'MoverFailed';

  /** @param isSlow it may only have needed more time. */
  constructor(message: string, readonly isSlow = false) {
    super(message);
  }
}

const SILENT_MS_MOST = 60_000;
const LOOK_EVERY_MS = 500;
/** To move all shards takes less than fifty. */
const QUESTIONS_MOST = 500;
/** Others may lead to other configurations meanwhile. */
const ATTEMPTS = 5;

export type MoverResult = 'done' | 'crashed';

export class MoverRun {
  private readonly links: GroupLinks;
  private questions = 0;
  private readonly typesAsked = new Set<Question['type']>();
  private lastQuestion = 'nothing';
  private crash!: () => void;
  private fail!: (error: Error) => void;

  constructor(private readonly options: MoverOptions) {
    this.links = new GroupLinks(options.cluster.groups);
  }

  /** @throws MoverFailed */
  async run(): Promise<MoverResult> {
    const {msMost = Infinity, cluster: {subject}, tell} = this.options;
    const crashed = new Promise<'crashed'>(resolve => {
      this.crash = () => resolve('crashed');
    });
    const failed = new Promise<never>((_, reject) => { this.fail = reject; });
    // It may fail when nobody waits any more.
    failed.catch(() => undefined);
    const beganAtMs = awakeMs();
    const watch = setInterval(() => {
      const nowMs = awakeMs();
      const slow = nowMs - this.links.answeredAtMs >= SILENT_MS_MOST
        ? `no group has answered for ${SILENT_MS_MOST / 1_000} s`
        : nowMs - beganAtMs >= msMost ? `the mover was not done within ${msMost / 1_000} s`
          : undefined;
      if (slow === undefined) return;
      this.fail(new MoverFailed(`${slow}. The last question was: ${this.lastQuestion}`, true));
    }, LOOK_EVERY_MS);
    const box = new AskingBox({
      self: `mover-${process.pid}`, program: 'mover-program.ts', subject, links: this.links,
      asks: (to, question) => this.count(to, question), loses: () => this.hasCrashed(),
      answered: (question, answer) => this.options.answered?.(question, answer),
      log: tell, failed: line => this.fail(new MoverFailed(line)),
    });
    try {
      return await Promise.race([this.lead(box), crashed, failed]);
    } finally {
      clearInterval(watch);
      box.end();
      this.links.end();
    }
  }

  private async lead(box: AskingBox): Promise<'done'> {
    await box.start();
    const {wanted} = this.options;
    let promised = 0;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const {current, next} = await this.configurations();
      if (current.number < promised) {
        throw new MoverFailed(`changeTo() ended, as if configuration ${promised} were current, ` +
          `but configuration ${current.number} still is`);
      }
      if (next !== null) {
        this.options.tell(`Another mover began with configuration ${next.number}: it is finished ` +
          'first');
        await box.call('change', next as object as Json);
        promised = next.number;
        continue;
      }
      if (wanted.kind === 'spread') {
        await box.call('spread', {groups: wanted.groups});
        return 'done';
      }
      if (current.shards[wanted.shard] === wanted.to) {
        if (attempt === 0) this.options.tell(`${wanted.to} has shard ${wanted.shard} already`);
        return 'done';
      }
      const shards = current.shards.with(wanted.shard, wanted.to);
      promised = current.number + 1;
      await box.call('change', {number: promised, shards});
    }
    throw new MoverFailed(
      'other movers keep leading the cluster to other configurations: try again');
  }

  private async configurations(): Promise<Configurations> {
    for (;;) {
      const answer = await this.links.ask(REGISTER, {type: 'Read'});
      if (answer?.type === 'Stands') return answer.value as Configurations;
    }
  }

  private count(to: string, question: Question): void {
    this.lastQuestion = questionInWords(to, question);
    this.typesAsked.add(question.type);
    this.options.asks?.(to, question);
    this.options.tell(`${++this.questions}. ${this.lastQuestion}`);
    if (this.questions < QUESTIONS_MOST) return;
    this.fail(new MoverFailed(`the mover has asked ${QUESTIONS_MOST} questions, and is not done`));
  }

  private hasCrashed(): boolean {
    const {crashAfter = Infinity} = this.options;
    const isDue = typeof crashAfter === 'number' ? this.questions >= crashAfter
      : this.typesAsked.has(crashAfter);
    if (!isDue) return false;
    this.crash();
    return true;
  }
}

export function questionInWords(to: string, question: Question): string {
  switch (question.type) {
    case 'Freeze': return `${to} freezes shard ${question.shard}`;
    case 'Install': return `${to} takes over shard ${question.shard}`;
    case 'Drop': return `${to} forgets shard ${question.shard}`;
    case 'Write': {
      const {current, next} = question.value as Configurations;
      return next === null ? `configuration ${current.number} is current`
        : `configuration ${next.number} is next`;
    }
    default: return 'which configuration is current?';
  }
}
