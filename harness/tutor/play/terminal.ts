/**
 * A game line by line, for those who live in a terminal: an act a line, and what came of it.
 *
 * Read next: terminal-mail.ts; game.ts; play/play-command.ts.
 */
import readline from 'node:readline';
import {readActs} from '../../protocols';
import type {Look} from '../../feedback/report/look';
import {tidy} from '../../feedback/report/look';
import {serverTable} from '../../feedback/failure/server-table';
import {UnreadableStory, writeAct, writeStory} from '../../scenario/stories/story';
import type {AnyAct} from '../../scenario/stories/story';
import {asTest} from './as-test';
import {brokenOf, endingOf} from './ending';
import type {Game} from './game';
import type {About} from './offers';
import {WRITTEN, offersFor} from './offers';
import {mailLines, readMailLine} from './terminal-mail';
import {progress} from '../../system/progress';

/** A task for the person who plays. */
export interface Task {
  /** Lines of the help. */
  readonly help: string;
  /** Undefined if it is no word of the task. */
  answer(said: string): string | undefined;
  /** Says what an act has done to the task; empty if nothing. */
  sawAct(game: Game): Promise<string>;
}

export interface TerminalGame extends About {
  readonly game: Game;
  readonly labName: string;
  readonly look: Look;
  readonly task?: Task;
  readonly input: NodeJS.ReadableStream;
  print(text: string): void;
}

const WIDTH = 95;
const HELP = `Type a message's number to deliver it, or an action from the last line. Or type:
  lose 1            drops message 1
  again             lists the messages that were delivered or lost
  again 1           delivers one of those again
  wait 100 ms       lets timers fire and messages arrive
  run for 900 ms    runs the cluster, with 20 ms for each message
  cut S1 and S2     cuts their link, until you type: heal S1 and S2
  back · next       moves one step through the story
  story · test      prints what you played, as text or as a test
  quit
`;

/** Until the input ends, or somebody quits. */
export async function playInTerminal(terminal: TerminalGame): Promise<void> {
  const {input, print} = terminal;
  print(`${helpFor(terminal)}\n${shown(terminal)}> `);
  for await (const line of readline.createInterface({input})) {
    progress.noteLineTyped();
    const said = line.trim();
    if (['quit', 'exit', 'q'].includes(said)) return;
    print(`${await answer(said, terminal)}> `);
  }
}

function helpFor({look, task}: TerminalGame): string {
  return tidyLines(`${HELP}${task?.help ?? ''}`, look);
}

function tidyLines(text: string, look: Look): string {
  return text.split('\n').map(line => tidy(line, look)).join('\n');
}

async function answer(said: string, terminal: TerminalGame): Promise<string> {
  const {game, task, look} = terminal;
  const answered = task?.answer(said);
  if (answered !== undefined) return tidyLines(answered, look);
  switch (said) {
    case '': return shown(terminal);
    case 'help': return helpFor(terminal);
    case 'story': return writeStory(game.told);
    case 'test': return asTest(game, terminal);
    case 'back':
    case 'next':
    case 'on': {
      const {here, ahead: [next = here.continuesAt]} = game;
      const place = said === 'back' ? here.parent : next;
      if (place === undefined) return `The story ${said === 'back' ? 'begins' : 'ends'} here.\n`;
      await game.goTo(place.id);
      return shown(terminal);
    }
  }
  const mailLine = readMailLine(said, game.now.moment);
  if (mailLine !== undefined && 'reply' in mailLine) return tidyLines(`${mailLine.reply}\n`, look);
  try {
    const act = mailLine?.act ?? readActs(said, game.told.servers)[0];
    return act === undefined ? shown(terminal) : await playIfPossible(act, terminal);
  } catch (error) {
    if (!(error instanceof UnreadableStory)) throw error;
    return `"${said}" is not possible here. Type "help" for a list.\n`;
  }
}

/** An impossible act changes nothing: no time passes, and the story does not get it. */
async function playIfPossible(act: AnyAct, terminal: TerminalGame): Promise<string> {
  const {game, task, look} = terminal;
  const why = game.whyImpossible(act);
  if (why !== undefined) return tidyLines(`skipped, ${why}: ${writeAct(act)}\n`, look);
  await game.play(act);
  const news = await task?.sawAct(game) ?? '';
  return `${shown(terminal)}${tidyLines(news, look)}`;
}

function shown(terminal: TerminalGame): string {
  const {game, look} = terminal;
  const {moment, ended, broken} = game.now;
  const offers = moment.servers.flatMap(server => offersFor(server, moment, terminal))
    .map(({line, written = ''}) => line.replace(WRITTEN, written));
  const lines = [
    ...moment.servers.length === 0 ? []
      : [`t=${moment.atMs}ms`, ...serverTable(moment.servers.map(({row}) => row), WIDTH)],
    ...mailLines(moment),
    ...moment.passedOver === undefined ? [] : [moment.passedOver],
    ...game.here.remark === undefined ? [] : [game.here.remark],
    ...game.isLecture && game.here === game.beginning ? ['Type "next" to continue.'] : [],
    ...broken === undefined ? [] : ['', ...brokenOf(game.now), ''],
    ...ended === undefined ? [offers.join(' · ')] : ['', ...endingOf(ended)],
  ];
  return `${lines.map(line => tidy(line, look)).join('\n')}\n`;
}
