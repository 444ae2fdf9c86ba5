/**
 * The page that somebody plays on: the whole of it, and the part that changes with every act.
 *
 * Promises: whatever student code says is text. The page loads nothing but its style and script.
 * Read next: feedback/picture/panels.ts, the views; controls.ts; play-server.ts.
 */
import {PAGE_META} from '../../feedback/picture/file-page';
import {packedElement} from '../../feedback/picture/packed-run';
import {
  VIEW_BUTTONS, captionLines, gridPanel, menu, operationsPanel, ringPanel, stepsPanel, timePanel,
} from '../../feedback/picture/panels';
import type {Showing, Transport} from '../../feedback/picture/panels';
import {NO_FILTER} from '../../feedback/picture/step-rows';
import type {StepFilter} from '../../feedback/picture/step-rows';
import {constant, html} from '../../feedback/report/markup';
import type {Content, Markup} from '../../feedback/report/markup';
import {addressOf} from './address';
import {actForm, mailPanel, serverControls} from './controls';
import {brokenOf, endingOf} from './ending';
import {RUN_MS_MAX} from './game';
import type {Game, Place} from './game';
import type {GameMoment} from './game-timeline';
import {lectureTitle} from './lectures';
import type {About} from './offers';
import {THE_END} from './run-before';
import {goForm, otherStoryMenu, placeInWords, storyMenu} from './story-menu';
import {labHeading} from '../../scenario/stories/lab-words';

export interface PlayedPage extends About {
  readonly game: Game;
  /** 'election'. */
  readonly labName: string;
  /** The name of the code: 'skeleton'. */
  readonly subject: string;
  /** The name of a lecture: 'figure-8'. */
  readonly lecture?: string;
  /** The run told in another way: whole, or in short. */
  readonly other?: {readonly game: Game; readonly title: string};
  /** News, or the reason why the last request did nothing. */
  readonly refused?: string;
  /** The filter of the steps, for a browser without a script. */
  readonly filter?: StepFilter;
  /** Tells the person what to do here, and how it goes. */
  readonly task?: Markup;
}

/** @param changes how often the subject's files have changed. The script asks for the next time. */
export function servedDocument(title: string, changes: number, content: Markup): string {
  return String(html`<!doctype html>
<html lang="en"><head>${PAGE_META}
<title>${title}</title><link rel="stylesheet" href="style.css"></head>
<body><main class="screen playing" id="game" data-changes="${changes}">${content}</main>
<script type="module" src="script.js"></script></body></html>
`);
}

/** The part that every act changes. */
export function gamePart(played: PlayedPage, now: GameMoment, isLeftToScript: boolean): Markup {
  const {game, lasting = [], filter = NO_FILTER} = played;
  const {moment, ended, broken} = game.now;
  const isFixed = ended !== undefined;
  const switchable = isFixed ? []
    : moment.servers.map(({row}) => row.id).filter(id => !lasting.includes(id));
  const showing: Showing = {...now, filter, isLeftToScript};
  const hasOperations = now.timeline.operations.length > 0;
  const {act} = game.here;
  return html`<header>${heading(played)}${navigation(played)}</header>
${played.task ?? ''}${caption(played)}
<div class="board game" id="board">${
  ringPanel(showing, {width: 420, height: 280}, serverControls(moment, {...played, isFixed}))}
<div class="row top" id="top">${
  gridPanel(showing, {width: hasOperations ? 500 : 860, height: 250})}${
  operationsPanel(showing, {width: 330, height: 250})}</div>
<div class="row low" id="low">${mailPanel(moment, isFixed)}${
  stepsPanel(showing, {width: 440, height: 140}, 'show')}</div></div>
${timePanel(showing, 1312, transport(game))}
${packedElement(now.packed, {
  cursor: now.cursor, switchable, remark: game.here.remark, isGivenAhead: isGivenAhead(game),
  stopsRun: isFixed || broken?.isNew === true || (act?.kind === 'run' && act.ms >= RUN_MS_MAX),
})}`;
}

/** Whether Run follows the story. If not, the cluster runs by itself. */
export function isGivenAhead({nextStop}: Game): boolean {
  return nextStop?.isGiven === true;
}

export function titleOf({lab, labName, lecture, game}: PlayedPage): string {
  if (game.told.rulesOff !== undefined) return 'Raft';
  return lecture === undefined ? labHeading(lab, labName) : lectureTitle(lecture);
}

export function heading(played: PlayedPage): Markup {
  const {lab, lecture, subject} = played;
  return html`<h1>${titleOf(played)} <span class="quiet">${
    lecture === undefined ? '' : `lab ${lab} · running the code in `}${subject}</span></h1>`;
}

function navigation({game, other, task}: PlayedPage): Markup {
  const sharing = game.before !== undefined ? '' : html`<a href="test">as a test</a>
<a href="story">as text</a><p>${task === undefined
    ? 'This command takes anyone with your code here:'
    : 'This command plays the same story on your own code:'}</p>
<code>npx flotilla play ${addressOf(game.told)}</code>`;
  return html`<nav aria-label="Game">${endingButtons(game)}${
    other === undefined ? '' : otherStoryMenu(other.game, other.title)}${storyMenu(game)}${
    menu('save', 'Save', html`<a href="saved" download="played.html">as a picture</a>`, sharing)}${
    VIEW_BUTTONS}</nav>`;
}

/** An ending is named after the last mark such as '(d)' that its remarks begin with. */
function endingButtons(game: Game): Content {
  const [first, second] = game.endings;
  if (first === undefined || second === undefined) return '';
  return [first, second].map(end => {
    const start = game.wayTo(end).findLast(({remark = ''}) => /^\(\w\)/.test(remark)) ?? end;
    return html`<span class="ending">${
      goForm(start, html`<button>Ending ${start.remark?.slice(0, 3) ?? ''}</button>`)}</span>`;
  });
}

function caption({game, refused, task}: PlayedPage): Content {
  const {ended, broken, moment: {passedOver}} = game.now;
  const {remark} = game.here;
  const news = refused ?? (passedOver === undefined ? undefined : `This was ${passedOver}.`);
  const lines = ended !== undefined ? endingOf(ended) : brokenOf(game.now);
  if (lines.length > 0) {
    const {failure} = (ended ?? broken!.result).shown;
    const harm = broken === undefined || broken.harm.length === 0 ? undefined
      : `Result: ${broken.harm.join('. ')}.`;
    const below = news ?? harm ?? (ended === undefined ? 'Continue to see the damage.' : '');
    return html`<div class="caption bad" id="caption"><div role="status"><p class="headline">${
      broken?.isNew === false ? 'Earlier: ' : ''}${failure?.parts.claim ?? lines.join(' ')}</p><p>${
      below}</p></div>${failure === undefined ? ''
      : menu('failure', 'Full report', html`<pre translate="no">${lines.join('\n')}</pre>`)}</div>`;
  }
  if (task !== undefined && news === undefined) return '';
  return html`<div class="caption" id="caption"><div role="status">${
    captionLines(remark ?? placeRemark(game.here))}${
    game.isLecture && game.here === game.beginning ? html`<p>Press Run, or → for one step.</p>` : ''
  }${news === undefined ? '' : html`<p><b>${news}</b></p>`}</div></div>`;
}

/** Says what has happened at a place of which the story says nothing. */
export function placeRemark(place: Place): string {
  const {act, instant} = place;
  if (act?.kind === 'run') {
    return 'The cluster runs by itself. Click a server\'s power button to crash it.';
  }
  if (act !== undefined || instant === THE_END) return placeInWords(place);
  return instant === undefined
    ? 'Press Run to start the cluster. Or click a server to control it yourself.'
    : `The run at t=${instant.atMs}ms. Step through it, or do something else from here.`;
}

function transport(game: Game): Transport {
  const {previousStop, nextStop, ahead, now: {ended, broken}} = game;
  const button = (id: string, says: string, place: Place | undefined): Markup => html`<button
id="${id}" ${constant(place === undefined ? 'disabled' : '')}>${says}</button>`;
  const passing = ended !== undefined ? [] : [10, 100, 1000].map(ms =>
    actForm(`wait ${ms} ms`, html`<button class="small">wait ${ms} ms</button>`));
  const remarked = [...game.wayTo(), ...ahead].filter(({remark}) => remark !== undefined);
  const step = game.isLecture && remarked.includes(game.here)
    ? `step ${remarked.indexOf(game.here) + 1} of ${remarked.length} · ` : '';
  return {
    back: goForm(previousStop, button('back', '◀ Back', previousStop)),
    on: goForm(undefined, button('on', 'Step ▶', nextStop), 'on'),
    more: html`<span class="passing">${
      goForm(ahead.at(-1), button('end', 'To the end', ahead.at(-1)))} ${
      passing.map(form => [form, ' '])}</span>`,
    status: step + (ended?.verdict === 'not written' ? 'something is not written yet'
      : (ended ?? broken) === undefined ? 'no rule is broken' : 'a rule is broken'),
  };
}
