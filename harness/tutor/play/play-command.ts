/**
 * `flotilla play <model | lab | token | story>`: a cluster in a browser, by hand or by itself.
 *
 * Promises: only the person who sees the terminal gets the page's address. The page is served until
 * Ctrl-C. When a file of the subject is saved, the same story runs on the new code.
 * Read next: play-server.ts; game.ts; what-to-play.ts.
 */
import {Watchdog} from '../../host/limits/watchdog';
import {openGame} from './lecture-game';
import {chooseLecture} from './lecture-trial';
import {LECTURES} from './lectures';
import type {LiveOptions} from './live-run';
import {
  MODEL_WORD, demonstrationRecording, modelForStory, ruleToBreak, withModelOffer,
} from './model/model-game';
import type {ModelOptions} from './model/model-game';
import type {PlayedPage} from './page';
import {PlayServer} from './play-server';
import {playInTerminal} from './terminal';
import {PLAIN} from '../../feedback/report/look';
import {wholeNumber, withProgramFor} from '../../cli/options';
import {expectLabsOfPrograms} from '../../scenario/programs/home-program';
import {warnOfStaleBuild} from '../../scenario/programs/stale-build';
import {hostFor} from '../../runner/subject-host';
import {findLab} from '../../scenario/labs';
import {labNameOfStory} from '../../scenario/played-story';
import {registry} from '../../scenario/registry';
import {findSubject} from '../../scenario/subject';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {FolderWatch} from '../../system/folder-watch';
import {WrongUse} from '../../system/wrong-use';
import {escapeControls} from '../../world/text-layout';
import {leave, print} from '../../cli/leave';
import {servedUntilStopped} from './served-page';
import {showRecordedRuns, showRecording} from './show-recording';
import {labsToPlay, whatToPlay} from './what-to-play';
import type {Playable} from './what-to-play';

/** A day of virtual time is longer than any run. */
const AT_MS_MAX = 86_400_000;

export interface PlayOptions extends ModelOptions {
  readonly subject?: string;
  readonly program?: string;
  readonly port?: string;
  /** The virtual time at which to begin, in ms. */
  readonly at?: string;
  /** In the terminal, in the place of a browser. */
  readonly plain?: boolean;
  readonly mine?: boolean;
  readonly recorded?: boolean;
}

interface GameStart {
  readonly code: LiveOptions;
  /** Loads the code again after a file was saved. The model has no such files. */
  readonly codeNow?: () => Promise<LiveOptions>;
  readonly atMs: number | undefined;
}

export async function playCommand(word: string | undefined, options: PlayOptions): Promise<void> {
  if (word === undefined) {
    throw new WrongUse(withModelOffer('name a lab, a lecture, a replay token or a .story file'));
  }
  checkModelOptions(word, options);
  const atMs = options.at === undefined ? undefined
    : wholeNumber(options.at, '--at', 0, AT_MS_MAX);
  const rule = ruleToBreak(word);
  if (rule !== undefined) {
    return showRecordedRuns(await demonstrationRecording(rule), {...options, reason: '', atMs});
  }
  const watchdog = Watchdog.start();
  const codeNow = async (): Promise<LiveOptions> => {
    const now = withProgramFor(labsToPlay(word), findSubject(options.subject), options.program);
    return {subject: now, host: await hostFor(now, watchdog)};
  };
  const code = await codeNow();
  const asked = await playableOrRecording(word, options, code);
  if ('reason' in asked) return showRecording(word, {...options, ...asked, atMs});
  const {rulesOff, ...story} = asked.story;
  if (rulesOff !== undefined && !namesCode(options)) {
    const model = {...code, subject: modelForStory(asked.story)};
    return playGame(asked, {code: model, atMs}, options);
  }
  if (options.program !== undefined) {
    expectLabsOfPrograms([findLab(String(story.lab))], options.program);
  }
  return playGame({...asked, story}, {code, codeNow, atMs}, options);
}

function namesCode({mine, subject, program}: PlayOptions): boolean {
  return mine === true || subject !== undefined || program !== undefined;
}

function checkModelOptions(word: string, options: PlayOptions): void {
  if (options.off !== undefined && word !== MODEL_WORD) {
    throw new WrongUse('--off is only for "npx flotilla play model"');
  }
  const isModel = word === MODEL_WORD || ruleToBreak(word) !== undefined;
  if (isModel && namesCode(options)) {
    throw new WrongUse(`${word} runs no code of yours: leave out --mine, --subject and --program`);
  }
}

async function playGame(asked: Playable, start: GameStart, options: PlayOptions): Promise<void> {
  const {story, inShort, lecture} = asked;
  const {atMs, codeNow, code: {subject}} = start;
  let {code} = start;
  const game = await openGame(asked, code);
  if (atMs !== undefined) await game.goToTime(atMs);
  for (const line of warnOfStaleBuild(subject.program)) print(escapeControls(line));
  if (options.plain === true) {
    await playInTerminal({
      game, ...aboutOf(story), look: PLAIN, input: process.stdin,
      print: text => { process.stdout.write(text); },
    });
    return leave(0);
  }
  const other = inShort === undefined ? undefined : await openGame(inShort, code);
  const name = subject.program?.command ?? subject.name;
  const server = new PlayServer({
    subject: options.mine && lecture ? `${name} · the captions describe the kit's solution` : name,
    game, ...aboutOf(story), ...lecture === undefined ? {} : {lecture},
    ...other === undefined ? {} : {other: {game: other, title: 'Shortened run'}},
  });
  const watched = code.subject.program?.sources ?? subject.folder;
  if (codeNow !== undefined) new FolderWatch(watched, () => void server.change(async () => {
    const former = code;
    try {
      code = await codeNow();
    } catch (error) {
      if (!(error instanceof WrongUse)) throw error;
      return `The old code still runs, because ${error.message}`;
    }
    await game.playAgain(code);
    await other?.playAgain(code);
    await former.host.close();
    const warning = warnOfStaleBuild(code.subject.program);
    if (warning.length > 0) return warning.join(' ');
    const others = game.wayTo().filter(({isOther}) => isOther).length;
    return others === 0 ? 'Your new code has run, and nothing changed.'
      : `Your new code has run. Steps that changed: ${others}. The Story menu marks them.`;
  }));
  await servedUntilStopped(server, `Subject: ${name}\n`, options.port);
  await leave(0);
}

async function playableOrRecording(
  word: string, options: PlayOptions, code: LiveOptions,
): ReturnType<typeof chooseLecture> {
  const isMine = options.mine === true || options.program !== undefined;
  if (options.recorded === true) {
    if (isMine) throw new WrongUse('--recorded runs no code, so leave out --mine and --program');
    return {reason: ''};
  }
  if (LECTURES.has(word) && !isMine) return chooseLecture(word, code);
  return whatToPlay(word, options, code);
}

function aboutOf(
  {lab, scenario}: Story<AnyAct>,
): Pick<PlayedPage, 'lab' | 'labName' | 'calls' | 'lasting'> {
  const about = {lab, labName: labNameOfStory(lab)};
  if (scenario === undefined) return about;
  const found = findLab(String(lab));
  const {calls = [], lasting = []} = registry.find(found, scenario).options.protocol ?? {};
  return {...about, calls, lasting};
}
