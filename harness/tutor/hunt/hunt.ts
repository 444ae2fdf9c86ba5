/**
 * A hunt for one planted mistake: how often somebody has tried, and how they caught it.
 *
 * Read next: hunted-servers.ts; hunt-server.ts, its page; hunt-in-terminal.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Host} from '../../host/box';
import type {Game} from '../play/game';
import type {Lab} from '../../scenario/labs';
import {UnreadableStory} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {counted} from '../../world/text-layout';
import {caughtFileOf, writeCaught} from './caught-file';
import type {HuntedLab} from './hunted';
import {judgeStory, serversWith} from './hunted-servers';
import type {HuntedServers, Judged} from './hunted-servers';

export interface HuntOptions {
  readonly lab: Lab;
  readonly hunted: HuntedLab;
  readonly host: Host;
  /** The student's folder. Its `tests/` has the stories that caught a mistake. */
  readonly folder: string;
}

/** Acts before there is a hint. */
const ACTS_BEFORE_HINT = 10;

export class Hunt {
  readonly servers: HuntedServers;
  /** Acts that were tried. */
  private tried = 0;
  /** Acts of the shortest story that caught it. */
  private caughtIn: number | undefined;
  /** Why a broken rule does not count. */
  private why: string | undefined;

  /** @param number of the mistake, from 1. */
  constructor(readonly options: HuntOptions, readonly number: number) {
    this.servers = serversWith(options.hunted, number);
  }

  get title(): string {
    return `mistake ${this.number} of ${this.options.hunted.mistakes.length}`;
  }

  get isCaught(): boolean {
    return this.caughtIn !== undefined;
  }

  /** How it goes, a paragraph each. */
  get told(): readonly string[] {
    const {caughtIn, why, options: {hunted: {mistakes}, lab}, number} = this;
    if (caughtIn === undefined) return why === undefined ? [] : [why];
    const next = nextToCatch(this.options);
    return [
      `Caught in ${counted(caughtIn, 'action')}.`, mistakes[number - 1]!.told,
      `The story is in ${this.shownFile}.`,
      next === undefined ? `You have caught every mistake in lab ${lab.number}.`
        : `Next: npx flotilla hunt ${lab.name} ${next}`,
    ];
  }

  /** Says what to watch, or how many acts are still to try. */
  get hint(): string {
    const left = ACTS_BEFORE_HINT - this.tried;
    return left > 0 && !this.isCaught ? `You get a hint after ${counted(left, 'more action')}.`
      : this.options.hunted.mistakes[this.number - 1]!.hint;
  }

  /** An act was played by hand. */
  async sawAct({now: {broken, ended}, told}: Game): Promise<void> {
    this.tried++;
    this.why = undefined;
    if (broken?.isNew !== true && ended === undefined) return;
    try {
      await this.judge(told);
    } catch (error) {
      if (!(error instanceof UnreadableStory)) throw error;
      this.why = `This does not count: ${error.message}.`;
    }
  }

  /** The acts of a whole story were tried. */
  async sawStory(story: Story<AnyAct>): Promise<Judged> {
    this.tried += story.acts.length;
    return this.judge(story);
  }

  private async judge(story: Story<AnyAct>): Promise<Judged> {
    const judged = await judgeStory(story, this.servers, this.options.host);
    if (judged.verdict === 'caught') {
      this.keep({...story, acts: story.acts.slice(0, judged.actCount)});
    }
    if (judged.verdict === 'impossible') {
      this.why = 'This does not count: servers without a mistake break a rule here, too.';
    }
    return judged;
  }

  private keep(story: Story<AnyAct>): void {
    const {length} = story.acts;
    if (this.caughtIn !== undefined && this.caughtIn <= length) return;
    this.caughtIn = length;
    const {folder, lab} = this.options;
    const file = path.join(folder, caughtFileOf(lab, this.number));
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, writeCaught(story, this.number));
  }

  private get shownFile(): string {
    const {folder, lab} = this.options;
    return `${path.basename(folder)}/${caughtFileOf(lab, this.number)}`;
  }
}

/** The number of the first mistake that is not caught yet. Undefined if all are. */
export function nextToCatch(
  {lab, folder, hunted: {mistakes}}: Pick<HuntOptions, 'lab' | 'folder' | 'hunted'>,
): number | undefined {
  const isFree = (_: unknown, n: number): boolean =>
    !fs.existsSync(path.join(folder, caughtFileOf(lab, n + 1)));
  const place = mistakes.findIndex(isFree);
  return place === -1 ? undefined : place + 1;
}

