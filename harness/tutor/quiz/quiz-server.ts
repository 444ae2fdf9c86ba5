/**
 * Serves a quiz as a page: a question at a time, each answered once.
 *
 * Read next: play/page-server.ts, which decides who may see it; quiz-page.ts.
 */
import {PageServer} from '../play/page-server';
import type {Answer} from '../play/page-server';
import {quizPart, wholeQuizPage} from './quiz-page';
import type {AskedPage} from './quiz-page';
import {whatHappens} from './what-happens';
import type {WatchedCode} from './what-happens';

export class QuizServer extends PageServer {
  private place = 0;
  private readonly chosen: number[] = [];

  /** @param code runs each story again, to draw it. */
  constructor(
    private readonly asked: Pick<AskedPage, 'title' | 'questions'>,
    private readonly code: WatchedCode,
  ) {
    super();
  }

  protected override async answer(
    what: string, form: URLSearchParams,
  ): Promise<Answer | undefined> {
    const {asked: {questions}, chosen, place} = this;
    switch (what) {
      case 'GET ': return {type: 'html', text: wholeQuizPage(await this.page())};
      case 'GET game': break;
      case 'POST choose': {
        const choice = Number(form.get('choice'));
        if (questions[place]?.choices[choice] !== undefined) chosen[place] ??= choice;
        break;
      }
      case 'POST next':
        if (chosen[place] !== undefined) this.place++;
        break;
      default: return undefined;
    }
    return {type: 'html', text: String(quizPart(await this.page()))};
  }

  private async page(): Promise<AskedPage> {
    const {asked, chosen, place, code} = this;
    const question = asked.questions[place];
    if (question === undefined || !('story' in question)) return {...asked, chosen, place};
    const {story, then} = question;
    const happened = await whatHappens(
      {story, then: chosen[place] === undefined ? [] : then}, code);
    return {...asked, chosen, place, trace: happened?.trace};
  }
}
