/**
 * Serves the page of a hunt: that of `play`, with the task above the servers.
 *
 * Read next: hunt.ts; play/play-server.ts.
 */
import {Game} from '../play/game';
import type {Answer} from '../play/page-server';
import {PlayServer} from '../play/play-server';
import {html} from '../../feedback/report/markup';
import type {Markup} from '../../feedback/report/markup';
import {Hunt, nextToCatch} from './hunt';
import {beginningIn} from './hunted-servers';

export class HuntServer extends PlayServer {
  private isHintAsked = false;

  private constructor(private hunt: Hunt, game: Game) {
    const {lab: {number: lab, name: labName}} = hunt.options;
    super({game, lab, labName, subject: hunt.title});
  }

  static async open(hunt: Hunt): Promise<HuntServer> {
    return new HuntServer(hunt, await gameOf(hunt));
  }

  protected override async answer(
    what: string, form: URLSearchParams,
  ): Promise<Answer | undefined> {
    if (what === 'POST hint') this.isHintAsked = true;
    const next = nextToCatch(this.hunt.options);
    if (what === 'POST next' && this.hunt.isCaught && next !== undefined) {
      this.hunt = new Hunt(this.hunt.options, next);
      this.isHintAsked = false;
      this.played = {
        ...this.played, game: await gameOf(this.hunt), subject: this.hunt.title,
      };
    }
    this.showTask();
    return what === 'POST hint' || what === 'POST next' ? this.part() : super.answer(what, form);
  }

  protected override async sawAct(): Promise<void> {
    await this.hunt.sawAct(this.played.game);
    this.showTask();
  }

  private showTask(): void {
    this.played = {...this.played, task: taskOf(this.hunt, this.isHintAsked)};
  }
}

function gameOf({options: {lab, host}, servers: {broken: subject}}: Hunt): Promise<Game> {
  return Game.open(beginningIn(lab), {subject, host});
}

function taskOf(hunt: Hunt, isHintAsked: boolean): Markup {
  const {isCaught, told, hint, options} = hunt;
  const [first = '', ...more] = told;
  if (isCaught) {
    return html`<section class="caption" aria-labelledby="task"><div><h2 class="headline"
id="task">${first}</h2><p>${more.join(' ')}</p></div>
${nextToCatch(options) === undefined ? '' : html`<form method="post" action="next"><button
class="main">Next mistake</button></form>`}</section>`;
  }
  return html`<section class="caption" aria-labelledby="task"><div><h2 class="headline"
id="task">Make them break a rule</h2><p>These servers all have the same mistake. Click a server
to control it. ${first} ${
  isHintAsked ? html`<b>${hint}</b>` : ''}</p></div>
<form method="post" action="hint"><button>Hint</button></form></section>`;
}
