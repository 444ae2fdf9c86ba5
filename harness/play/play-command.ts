/**
 * `flotilla play <lab | token | story>`: a cluster in a browser, by hand or by itself.
 *
 * Promises: only the person who sees the terminal gets the page's address. The page is served until
 * Ctrl-C. When a file of the subject is saved, the same story runs on the new code.
 * Read next: play-server.ts; game.ts; what-to-play.ts.
 */
import {Watchdog} from '../host/watchdog';
import {openGame} from './lecture-game';
import {chooseLecture} from './lecture-trial';
import {LECTURES} from './lectures';
import type {LiveOptions} from './live-run';
import {modelSubject} from './model/model-subject';
import type {PlayedPage} from './page';
import {PlayServer} from './play-server';
import {playInTerminal} from './terminal';
import {PLAIN} from '../report/look';
import {wholeNumber, withProgramFor} from '../cli/options';
import {hostFor} from '../runner/lab-run';
import {findLab} from '../scenario/labs';
import {registry} from '../scenario/registry';
import {findSubject} from '../scenario/subject';
import type {AnyAct, Story} from '../stories/story';
import {FolderWatch} from '../system/folder-watch';
import {WrongUse} from '../system/wrong-use';
import {leave} from '../cli/leave';
import {servedUntilStopped} from './served-page';
import {showRecording} from './show-recording';
import {whatToPlay} from './what-to-play';

/** A day of virtual time is longer than any run. */
const AT_MS_MAX = 86_400_000;

export interface PlayOptions {
  readonly subject?: string;
  readonly program?: string;
  readonly servers?: string;
  readonly port?: string;
  /** The virtual time at which to begin, in ms. */
  readonly at?: string;
  /** In the terminal, in the place of a browser. */
  readonly plain?: boolean;
  readonly mine?: boolean;
  readonly recorded?: boolean;
}

export async function playCommand(word: string, options: PlayOptions): Promise<void> {
  const subject = findSubject(options.subject);
  const atMs = options.at === undefined ? undefined
    : wholeNumber(options.at, '--at', 0, AT_MS_MAX);
  const watchdog = Watchdog.start();
  const codeNow = async (): Promise<LiveOptions> => {
    const now = word === 'model' ? modelSubject()
      : withProgramFor([], findSubject(options.subject), options.program);
    return {subject: now, host: await hostFor(now, watchdog)};
  };
  let code = await codeNow();
  const asked = await playableOrRecording(word, options, code);
  if ('reason' in asked) return showRecording(word, {...options, ...asked, atMs});
  const {story, inShort, lecture} = asked;
  withProgramFor([findLab(String(story.lab))], subject, options.program);
  const game = await openGame(asked, code);
  if (atMs !== undefined) await game.goToTime(atMs);
  if (options.plain === true) {
    await playInTerminal({
      game, ...aboutOf(story), look: PLAIN, input: process.stdin,
      print: text => { process.stdout.write(text); },
    });
    return leave(0);
  }
  const other = inShort === undefined ? undefined : await openGame(inShort, code);
  const name = options.program ?? subject.name;
  const server = new PlayServer({
    subject: options.mine && lecture ? `${name} · the captions describe the kit's solution` : name,
    game, ...aboutOf(story), ...lecture === undefined ? {} : {lecture},
    ...other === undefined ? {} : {other: {game: other, title: 'Shortened run'}},
  });
  const watched = code.subject.program?.sources ?? subject.folder;
  new FolderWatch(watched, () => void server.change(async () => {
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
  return whatToPlay(word === 'model' ? '5' : word, options, code);
}

function aboutOf(
  {lab, scenario}: Story<AnyAct>,
): Pick<PlayedPage, 'lab' | 'labName' | 'calls' | 'lasting'> {
  const found = findLab(String(lab));
  const about = {lab, labName: found.name};
  if (scenario === undefined) return about;
  const {calls = [], lasting = []} = registry.find(found, scenario).options.protocol ?? {};
  return {...about, calls, lasting};
}
