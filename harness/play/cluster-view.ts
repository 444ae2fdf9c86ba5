/**
 * A moment as HTML: the servers with their logs, and the messages under way, each with what can be
 * done to it.
 *
 * Promises: every button is a form of its own that says a line of a story, so a page without its
 * script still plays.
 * Read next: page.ts.
 */
import {html} from '../report/markup';
import type {Content, Markup} from '../report/markup';
import type {Offer} from '../scenario/protocol';
import type {Moment, SeenMessage, SeenServer} from './moment';
import {WRITTEN, offersFor} from './offers';
import type {About} from './offers';

export function servers(moment: Moment, about: About): Markup {
  return html`<section aria-labelledby="servers"><h2 id="servers">Servers</h2>
<ul class="servers ${moment.servers.some(({log}) => log.length > LONG) ? 'long' : ''}">${
  moment.servers.map(server => card(server, moment, about))}</ul></section>`;
}

/** A log that is to be seen beside the others, as in Figure 7. */
const LONG = 6;

function card(server: SeenServer, moment: Moment, about: About): Markup {
  const {row: {id, role = 'up'}, isUp} = server;
  const look = isUp ? {leader: 'leading', candidate: 'rising'}[role] ?? '' : 'down';
  return html`<li class="server ${look}" id="server-${id}"><h3>${id}
<span class="role">${isUp ? role : 'crashed'}</span></h3>
<dl>${fieldsOf(server).map(([name, value]) =>
  html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
${logOf(server)}${cutOff(server, moment)}
${about.isFixed === true ? '' : html`<div class="acts">${
  offersFor(server, moment, about).map(offer => button(offer, id))}
${links(server, moment)}</div>`}</li>`;
}

function fieldsOf(server: SeenServer): readonly (readonly [string, Content])[] {
  const {row, bookkeeping, snapshot} = server;
  const {id: _, role: _role, log: _log, cells = {}, ...fields} = row;
  return Object.entries({...fields, ...cells, ...bookkeeping, ...snapshot && {snapshot}})
    .map(([name, value]) => [name, value === null || value === undefined ? '–' : String(value)]);
}

/** As Figure 7 draws it: the place is the index, the number the term. */
function logOf({log, row: {commitIndex = 0}}: SeenServer): Content {
  if (log.length === 0) return '';
  return html`<ol class="log" aria-label="log">${log.map(({term, command}, n) => html`<li
class="${n < commitIndex ? 'committed' : ''}" title="index ${n + 1}, term ${term}: ${command}${
  n < commitIndex ? ', committed' : ''}"><b>${term}</b> <span>${command}</span></li>`)}</ol>`;
}

function button({says, line, written}: Offer, id: string): Markup {
  if (written === undefined) return actForm(line, html`<button>${says}</button>`);
  return actForm(line, html`<button>${says}</button><input name="written" value="${written}"
aria-label="what to ${says} at ${id}" autocomplete="off" spellcheck="false">`);
}

function actForm(line: string, inside: Content): Markup {
  return html`<form method="post" action="act"><input type="hidden" name="line" value="${line}"
>${inside}</form>`;
}

function cutOff({row: {id}}: SeenServer, {cuts}: Moment): Content {
  const others = cuts.filter(pair => pair.includes(id)).map(([one, other]) =>
    one === id ? other : one);
  return others.length === 0 ? '' : html`<p class="cut">cut off from ${others.join(' ')}</p>`;
}

/** Whom it can reach, each a switch. */
function links({row: {id}}: SeenServer, {servers: all, cuts}: Moment): Markup {
  const others = all.map(({row}) => row.id).filter(other => other !== id);
  return html`<details><summary>links, and crashes in the middle of its work</summary>${
    others.map(other => {
    const isCut = cuts.some(pair => pair.includes(id) && pair.includes(other));
    const does = isCut ? 'heal' : 'cut';
    return actForm(`${does} ${id} and ${other}`, html`<button>${does} ${id} – ${other}</button>`);
  })}${[1, 2, 3].map(after => actForm(
    `crash ${id} after ${after} ${after === 1 ? 'step' : 'steps'} of its next work`,
    html`<button>crash after step ${after} of its next work</button>`))}</details>`;
}

const SHOWN = 60;

export function mail({mail: all, hasSteadyLinks}: Moment, isFixed: boolean): Markup {
  const isUnderWay = ({fate}: SeenMessage): boolean => fate === 'under way' || fate === 'waits';
  const underWay = all.filter(isUnderWay);
  const past = hasSteadyLinks ? [] : all.filter(one => !isUnderWay(one)).toReversed();
  const howOf = ({fate}: SeenMessage): Shown =>
    isFixed || fate === 'waits' ? 'fixed' : hasSteadyLinks ? 'steady' : 'new';
  return html`<section aria-labelledby="mail"><h2 id="mail">Messages under way</h2>
${underWay.length === 0 ? html`<p class="quiet">None.</p>`
  : html`<ul class="mail">${underWay.slice(0, SHOWN).map(one =>
    message(one, howOf(one)))}</ul>`}
${underWay.length <= SHOWN ? '' : html`<p class="quiet">${underWay.length - SHOWN} more.</p>`}
${past.length === 0 || isFixed ? '' : html`<details id="past">
<summary>Arrived or lost: ${past.length}. They can come again</summary>
<ul class="mail">${past.slice(0, SHOWN).map(one => message(one, 'past'))}</ul></details>`}
</section>`;
}

/** What can be done to a message: all, all but losing it, to let it come again, or nothing. */
type Shown = 'new' | 'steady' | 'past' | 'fixed';

function message(
  {from, to, name, text, isRoutine, fate}: SeenMessage, how: Shown,
): Markup {
  const isNew = how === 'new' || how === 'steady';
  const link = `${from} → ${to}`;
  return html`<li class="${isRoutine ? 'routine' : ''}"><span class="link">${link}</span>
<span class="text">${text}</span>${how === 'fixed' ? '' : html`${
  isNew ? '' : html` <i>${fate}</i>`}
${actForm(`${link}  ${name}`, html`<button aria-label="deliver ${link} ${text}">${
  isNew ? 'deliver' : 'again'}</button>`)}
${how === 'new' ? actForm(`lose ${link}  ${name}`,
  html`<button aria-label="lose ${link} ${text}">lose</button>`) : ''}`}</li>`;
}

/** What a form says: its line, with what was written in it. */
export function lineOf(form: URLSearchParams): string {
  return (form.get('line') ?? '').replace(WRITTEN, () => (form.get('written') ?? '').trim());
}
