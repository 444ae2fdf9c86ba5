/**
 * Serves the page of `play`.
 *
 * Read next: page-server.ts, which decides who may see it; page.ts.
 */
import {readStepFilter} from '../../feedback/picture/step-rows';
import {UnreadableStory, writeStory} from '../../scenario/stories/story';
import {asTest} from './as-test';
import {lineOf} from './controls';
import {GameTimelines} from './game-timeline';
import {gamePart, isGivenAhead, servedDocument, titleOf} from './page';
import type {PlayedPage} from './page';
import {PageServer} from './page-server';
import type {Answer} from './page-server';
import {savedPage} from './saved-page';

const WHOLE = 'Full run';
/** The page asks for shorter pieces of a run. */
const PIECE_MS_MAX = 1_000;

export class PlayServer extends PageServer {
  private readonly timelines = new GameTimelines();

  constructor(protected played: PlayedPage) {
    super();
  }

  protected override async answer(
    what: string, form: URLSearchParams,
  ): Promise<Answer | undefined> {
    const {game} = this.played;
    switch (what) {
      case 'GET ': return this.wholePage();
      case 'GET game': return this.part();
      case 'GET story': return {type: 'plain', text: writeStory(game.told)};
      case 'GET test': return {type: 'plain', text: asTest(game, this.played)};
      case 'GET saved': return {type: 'html', text: await savedPage(this.played)};
      case 'POST show': this.played = {...this.played, filter: readStepFilter(form)}; break;
      case 'POST go': await game.goTo(Number(form.get('place'))); break;
      case 'POST time': await game.goToTime(Math.floor(Number(form.get('ms'))) || 0); break;
      case 'POST on': await game.stepOn(); break;
      case 'POST other':
        this.played = withOther(this.played);
        await this.played.game.goTo(Number(form.get('place')));
        break;
      case 'POST run': return this.run(Math.floor(Number(form.get('ms'))) || 1);
      case 'POST act': return this.act(lineOf(form));
      default: return undefined;
    }
    return this.part();
  }

  private async wholePage(): Promise<Answer> {
    const {played} = this;
    const content = gamePart(played, await this.timelines.momentOfGame(played.game, false), false);
    return {type: 'html', text: servedDocument(`${titleOf(played)} · play`, this.changes, content)};
  }

  private async act(line: string): Promise<Answer> {
    try {
      await this.played.game.playLine(line);
      await this.sawAct();
      return await this.part();
    } catch (error) {
      if (!(error instanceof UnreadableStory)) throw error;
      return this.part(`"${line}" is not possible here.`);
    }
  }

  private async run(ms: number): Promise<Answer> {
    const {game} = this.played;
    if (isGivenAhead(game)) {
      await game.stepOn();
      return this.part();
    }
    const {here} = game;
    await game.runFor(Math.max(1, Math.min(PIECE_MS_MAX, ms)));
    if (game.here !== here || here.isBroken === true) await this.sawAct();
    return this.part(this.news, true);
  }

  /** A subclass may look at what an act has done before the page shows it. */
  protected sawAct(): Promise<void> {
    return Promise.resolve();
  }

  /** Only the script asks for a part, and it draws the views itself. */
  protected async part(refused = this.news, isRunning = false): Promise<Answer> {
    this.news = undefined;
    const played = refused === undefined ? this.played : {...this.played, refused};
    const now = await this.timelines.momentOfGame(played.game, isRunning);
    return {type: 'html', text: String(gamePart(played, now, true))};
  }
}

/** The two ways of telling a run change places. */
function withOther(played: PlayedPage): PlayedPage {
  const {game, other} = played;
  if (other === undefined) return played;
  const title = other.title === WHOLE ? 'Shortened run' : WHOLE;
  return {...played, game: other.game, other: {game, title}};
}
