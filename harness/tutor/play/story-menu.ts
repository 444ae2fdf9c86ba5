/**
 * The story of a game as a list: the acts up to here, those ahead, and where other ways leave.
 *
 * Read next: page.ts; game.ts.
 */
import {menu} from '../../feedback/picture/panels';
import {constant, html} from '../../feedback/report/markup';
import type {Content, Markup} from '../../feedback/report/markup';
import {withoutDigest} from '../../scenario/stories/message-names';
import {writeAct} from '../../scenario/stories/story';
import type {Game, Place} from './game';
import {THE_END} from './run-before';

/** A long way is listed this far in both directions. */
const PLACES_SHOWN = 25;

export function storyMenu(game: Game): Markup {
  const [way, ahead] = [game.wayTo(), game.ahead];
  const first = Math.max(0, way.length - PLACES_SHOWN);
  const line = (place: Place, isAhead: boolean): Markup => {
    const others = (place.parent?.next ?? []).filter(one => one !== place);
    const marks = [
      place.isBroken === true ? 'a rule breaks here' : '',
      place.isOther === true ? 'differs from your previous code' : '',
    ].filter(Boolean).join(', ');
    return html`<li class="${isAhead ? 'ahead' : ''}">${jumpForm(place, game.here)}
${marks === '' ? '' : html`<strong>${marks}</strong>`}${others.length === 0 ? ''
  : html`<span class="quiet">or ${others.map(one => jumpForm(one, game.here))}</span>`}</li>`;
  };
  return menu('story', 'Story', nextOfServers(game), html`<ol class="story">${
    way.slice(first).map(place => line(place, false))}${
    ahead.slice(0, PLACES_SHOWN).map(place => line(place, true))}</ol>`,
  way.length + ahead.length === 0 ? html`<p class="quiet">Nothing has happened yet.</p>` : '',
  ahead.length <= PLACES_SHOWN ? ''
    : html`<p class="quiet">${ahead.length - PLACES_SHOWN} more.</p>`);
}

/** A click on an act of the other way of telling the run goes on there. */
export function otherStoryMenu(game: Game, title: string): Markup {
  const all = [...game.wayTo(), ...game.ahead];
  return menu('other', title, html`<ol class="story">${all.slice(-PLACES_SHOWN).map(place =>
    html`<li>${goForm(place, html`<button class="line">${placeInWords(place)}</button>`, 'other')}
${place.remark === undefined ? '' : html`<strong>${place.remark}</strong>`}</li>`)}</ol>`);
}

export function placeInWords({act, instant}: Place): string {
  if (act !== undefined) return withoutDigest(writeAct(act));
  if (instant === THE_END) return 'The end of the run';
  return instant === undefined ? 'The beginning'
    : `t=${instant.atMs}ms  ${instant.servers.join(' ')}`;
}

export function goForm(place: Place | undefined, button: Markup, action = 'go'): Markup {
  return html`<form method="post" action="${action}"><input type="hidden" name="place" value="${
    place?.id ?? ''}">${button}</form>`;
}

function nextOfServers(game: Game): Content {
  const found = game.now.moment.servers.flatMap(({row: {id}}) => {
    const place = game.nextOf(id);
    return place === undefined ? []
      : [goForm(place, html`<button class="small">${id}'s next step</button>`), ' '];
  });
  return found.length === 0 ? '' : html`<div>${found}</div>`;
}

function jumpForm(place: Place, here: Place): Markup {
  return goForm(place, html`<button class="line" ${
    constant(place === here ? 'aria-current="step"' : '')}>${placeInWords(place)}</button>`);
}
