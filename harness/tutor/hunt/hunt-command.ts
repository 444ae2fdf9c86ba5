/**
 * `flotilla hunt <lab> [number] [story]`: servers with a mistake that a person makes fail.
 *
 * Exit 0 if a story catches a mistake, and 1 if it does not.
 * Read next: hunt.ts; hunted.ts.
 */
import path from 'node:path';
import {InProcessHost} from '../../host/in-process-host';
import {userFolder} from '../../host/folders.js';
import {Watchdog} from '../../host/limits/watchdog';
import {readCaught} from './caught-file';
import {Hunt, nextToCatch} from './hunt';
import type {HuntOptions} from './hunt';
import {HuntServer} from './hunt-server';
import {taskInTerminal} from './hunt-in-terminal';
import {expectHunts, inThisCopy} from './hunted';
import type {HuntedLabs} from './hunted';
import {beginningIn} from './hunted-servers';
import {endingOf} from '../play/ending';
import {Game} from '../play/game';
import {playInTerminal} from '../play/terminal';
import {readStory} from '../../protocols';
import {PLAIN, tidy} from '../../feedback/report/look';
import {folderOf, isSearched} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {defaultSubjectName, findSubject} from '../../scenario/subject';
import {UnreadableStory} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {labOfCommand} from '../../cli/lab-of-command';
import {leave} from '../../cli/leave';
import {wholeNumber} from '../../cli/options';
import {servedUntilStopped} from '../play/served-page';
import {isStoryFile, readSavedFile, storyIn} from '../../runner/replay/story-file';
import {WrongUse} from '../../system/wrong-use';

export interface HuntCommandOptions {
  readonly subject?: string;
  readonly port?: string;
  readonly plain?: boolean;
}

export function huntCommand(
  word: string | undefined, more: readonly string[], options: HuntCommandOptions,
): Promise<void> {
  expectHunts();
  return huntAmong(inThisCopy, [...word === undefined ? [] : [word], ...more], options);
}

/** @param labs where the mistakes come from. */
export async function huntAmong(
  labs: HuntedLabs, [word, ...more]: readonly string[], options: HuntCommandOptions,
): Promise<void> {
  const lab = labToHunt(word);
  const file = more.find(one => isStoryFile(one) || isCaughtFile(one));
  const [asked, ...others] = more.filter(one => one !== file);
  if (others.length > 0) throw new WrongUse(`"${others[0]}" is neither a number nor a story`);
  const hunted = labs(lab);
  if (hunted.mistakes.length === 0) throw new WrongUse(`no mistakes are planted in ${word}`);
  const number = asked === undefined ? undefined
    : wholeNumber(asked, 'the number of a mistake', 1, hunted.mistakes.length);
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const about = {lab, hunted, host, folder: folderFor(options)};
  if (file !== undefined) return leave(await tryStory(storyFor(lab, file), about, number) ? 0 : 1);
  const hunt = new Hunt(about, number ?? nextToCatch(about) ?? 1);
  if (options.plain === true) await huntInTerminal(hunt);
  else {
    await servedUntilStopped(
      await HuntServer.open(hunt), `Lab ${folderOf(lab)}, ${hunt.title}\n`, options.port);
  }
  await leave(0);
}

/** The kit's own solutions are no place for stories. */
function folderFor({subject}: HuntCommandOptions): string {
  return subject === undefined && defaultSubjectName() === 'reference'
    ? path.join(userFolder, 'traces') : findSubject(subject).folder;
}

async function huntInTerminal(hunt: Hunt): Promise<void> {
  const {options: {lab, host}, servers: {broken: subject}} = hunt;
  const game = await Game.open(beginningIn(lab), {subject, host});
  await playInTerminal({
    game, lab: lab.number, labName: lab.name, look: PLAIN, input: process.stdin, print,
    task: taskInTerminal(hunt),
  });
}

/** Without a number it is tried on all mistakes. @returns whether it catches one. */
async function tryStory(
  story: Story<AnyAct>, about: HuntOptions, number: number | undefined,
): Promise<boolean> {
  const all = about.hunted.mistakes.map((_, n) => new Hunt(about, n + 1));
  const hunts = number === undefined ? all : [all[number - 1]!];
  let isCaught = false;
  const mistakesByPassedOver = new Map<string, readonly number[]>();
  for (const hunt of hunts) {
    const judged = await judgedBy(hunt, story);
    const {passedOver} = judged;
    for (const line of judged.verdict === 'kept' ? passedOver : []) {
      mistakesByPassedOver.set(line, [...mistakesByPassedOver.get(line) ?? [], hunt.number]);
    }
    if (judged.verdict === 'kept') continue;
    isCaught ||= judged.verdict === 'caught';
    print([
      `Lab ${folderOf(about.lab)}, ${hunt.title}`, ...endingOf(judged.result), '',
      ...passedOver, ...hunt.told, '', '',
    ].map(line => tidy(line, PLAIN)).join('\n'));
    if (judged.verdict === 'impossible') break;
  }
  const [only, ...others] = hunts;
  const hint = only === undefined || others.length > 0 ? '' : ` ${tidy(only.hint, PLAIN)}`;
  if (isCaught) return true;
  printPassedOver(mistakesByPassedOver, hunts.length);
  print(`No mistake was caught.${hint}\n`);
  return false;
}

/** Servers with different mistakes send different messages, so an act may fit only some of them. */
function printPassedOver(
  mistakesByLine: ReadonlyMap<string, readonly number[]>, triedCount: number,
): void {
  for (const [line, mistakes] of mistakesByLine) {
    const which = `${mistakes.length === 1 ? 'Mistake' : 'Mistakes'} ${mistakes.join(', ')}: `;
    print(`${mistakes.length === triedCount ? '' : which}${tidy(line, PLAIN)}\n`);
  }
}

/** @throws WrongUse if the story is too long */
async function judgedBy(hunt: Hunt, story: Story<AnyAct>): ReturnType<Hunt['sawStory']> {
  try {
    return await hunt.sawStory(story);
  } catch (error) {
    throw error instanceof UnreadableStory ? new WrongUse(error.message) : error;
  }
}

/** @throws WrongUse */
function storyFor(lab: Lab, file: string): Story<AnyAct> {
  const story = isCaughtFile(file) ? storyInCaught(file, lab) : storyIn(file, lab.number);
  if (story.lab === lab.number && story.scenario === undefined) return story;
  throw new WrongUse(`${file} is about lab ${story.lab}: in this hunt a story begins with "lab ${
    lab.number}, 3 servers"`);
}

/** A student may want to know whether it still counts before they hand it in. */
function isCaughtFile(word: string): boolean {
  return word.endsWith('.ts');
}

/** @throws WrongUse */
function storyInCaught(file: string, lab: Lab): Story<AnyAct> {
  try {
    return readStory(readCaught(readSavedFile(file)) ?? '', lab.number);
  } catch (error) {
    if (error instanceof WrongUse) throw error;
    throw new WrongUse(error instanceof UnreadableStory ? `${file}: ${error.message}`
      : `there is no ${file} that could be read`);
  }
}

/** @throws WrongUse if no mistakes are planted there */
export function labToHunt(word?: string): Lab {
  return labOfCommand(word, {isMadeFor: isSearched, missing: 'no mistakes are planted for'});
}

function print(text: string): void {
  process.stdout.write(text);
}
