/**
 * The controls of a game: the buttons of each server, and those of each message under way.
 *
 * Promises: every button is a form of its own that says a line of a story, so a page without its
 * script still plays. With its script the page shows the buttons of one server at a time.
 * Read next: page.ts; offers.ts.
 */
import {menu, panel} from '../../feedback/picture/panels';
import {countOf, html} from '../../feedback/report/markup';
import type {Content, Markup} from '../../feedback/report/markup';
import type {Offer} from '../../scenario/protocol';
import type {Moment, SeenMessage, SeenServer} from './moment';
import {WRITTEN, offersFor} from './offers';
import type {About} from './offers';

const MESSAGES_SHOWN = 60;
/** A longer example needs a wide field. */
const SHORT_EXAMPLE = 6;

export function serverControls(moment: Moment, about: About): Markup {
  return html`<div class="controls" id="controls"><div class="choosers scripted">${
    moment.servers.map(({row: {id}}) => html`<button type="button" id="choose-${id}"
data-server="${id}">${id}</button>`)}</div>${
    moment.servers.map(server => controlsOfServer(server, moment, about))}</div>`;
}

function controlsOfServer(server: SeenServer, moment: Moment, about: About): Markup {
  const {row: {id, role = 'up'}, isUp} = server;
  return html`<div class="server" id="server-${id}" data-role="${isUp ? role : 'crashed'}"><h3>${id}
${isUp ? role : 'crashed'}</h3><dl>${serverFields(server).map(([name, value]) =>
  html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>${
  about.isFixed === true ? '' : html`<div class="acts">${
    offersFor(server, moment, about).map(offer => offerForm(offer, id))}${
    faultsMenu(server, moment)}</div>`}</div>`;
}

function serverFields(server: SeenServer): readonly (readonly [string, string])[] {
  const {row, bookkeeping, snapshot} = server;
  const {id: _, role: _role, log: _log, cells = {}, ...fields} = row;
  return Object.entries({...fields, ...cells, ...bookkeeping, ...snapshot && {snapshot}})
    .map(([name, value]) => [name, value === null || value === undefined ? '–' : String(value)]);
}

function offerForm({says, line, written}: Offer, id: string): Markup {
  if (written === undefined) return actForm(line, html`<button>${says}</button>`);
  return actForm(line, html`<button>${says}</button><input name="written" value="${written}"
class="${written.length > SHORT_EXAMPLE ? 'wide' : ''}" aria-label="what to ${says} at ${id}"
autocomplete="off" spellcheck="false">`);
}

export function actForm(line: string, inside: Content): Markup {
  return html`<form method="post" action="act"><input type="hidden" name="line" value="${line}"
>${inside}</form>`;
}

function faultsMenu({row: {id}}: SeenServer, {servers, cuts}: Moment): Markup {
  const others = servers.map(({row}) => row.id).filter(other => other !== id);
  return menu(`faults-${id}`, 'faults', others.map(other => {
    const does = cuts.some(pair => pair.includes(id) && pair.includes(other)) ? 'heal' : 'cut';
    return actForm(`${does} ${id} and ${other}`, html`<button>${does} ${id} – ${other}</button>`);
  }), [1, 2, 3].map(after => actForm(
    `crash ${id} after ${after} more steps`,
    html`<button>crash after ${countOf(after, 'more step')}</button>`)));
}

export function mailPanel(moment: Moment, isFixed: boolean): Markup {
  const {mail, hasSteadyLinks} = moment;
  const past = hasSteadyLinks || isFixed ? [] : mail.filter(one => !isUnderWay(one)).reverse();
  const aside = isFixed || hasSteadyLinks || past.length === mail.length ? ''
    : actForm('lose all messages', html`<button class="small">lose all</button>`);
  return panel('mail', {title: 'Messages in flight', aside}, html`<div class="scroll" tabindex="0"
role="group" aria-label="Messages">${mailList(moment, isFixed)}${pastList(past)}</div>`);
}

function pastList(past: readonly SeenMessage[]): Content {
  return past.length === 0 ? '' : html`<details id="past"><summary>Delivered or lost: ${
  past.length}. You can deliver them again</summary><ul>${
    past.slice(0, MESSAGES_SHOWN).map(one => messageRow(one, ['again']))}</ul></details>`;
}

export function mailList({mail, hasSteadyLinks}: Moment, isFixed: boolean): Markup {
  const underWay = mail.filter(isUnderWay);
  const more = underWay.length - MESSAGES_SHOWN;
  if (underWay.length === 0) return html`<p class="quiet">None.</p>`;
  const verbs = hasSteadyLinks ? ['deliver'] as const : ['deliver', 'lose'] as const;
  return html`<ul id="under-way">${underWay.slice(0, MESSAGES_SHOWN).map(one =>
    messageRow(one, isFixed || one.fate === 'waits' ? [] : verbs))}</ul>${
    more > 0 ? html`<p class="quiet">${more} more.</p>` : ''}`;
}

function isUnderWay({fate}: SeenMessage): boolean {
  return fate === 'under way' || fate === 'waits';
}

function messageRow(
  {from, to, name, text, isRoutine, fate}: SeenMessage,
  verbs: readonly ('deliver' | 'lose' | 'again')[],
): Markup {
  const link = `${from} → ${to}`;
  return html`<li class="${isRoutine ? 'routine' : ''}" data-message="${link} ${text}"><b
>${link}</b> <span class="text">${text}${
  verbs.includes('again') ? html` <i>${fate}</i>` : ''}</span>${
  verbs.map(verb => actForm(`${verb === 'lose' ? 'lose ' : ''}${link}  ${name}`,
    html`<button aria-label="${verb} ${link} ${text}">${verb}</button>`))}</li>`;
}

/** The line of a form, with the text that was written into it. */
export function lineOf(form: URLSearchParams): string {
  return (form.get('line') ?? '').replace(WRITTEN, () => (form.get('written') ?? '').trim());
}
