/**
 * The bar at the bottom of every page: who is left, the way onward, and whether all is saved.
 *
 * Read next: unmarked.ts; unsaved-list.ts; keys.ts.
 */
import {actButton, textTag, makeRow, setText} from './elements';
import type {Shortcut} from './keys';
import type {Session} from './session';
import {chooseSection, chosenSection, countLeftInWords} from './unmarked';
import {unsavedButton} from './unsaved-list';

export function addToolbar(session: Session, shortcuts: readonly Shortcut[]): void {
  const count = textTag('b', {});
  const news = textTag('span', {className: 'state', role: 'status'});
  const trouble = textTag('p', {className: 'trouble', role: 'alert'});
  const draw = (): void => {
    const {lab} = session.lab;
    setText(count, `Lab ${lab}: ${countLeftInWords(session)}`);
    setText(news, describeState(session));
    setText(trouble, session.trouble);
  };
  draw();
  session.on('status', draw);
  const buttons = shortcuts.filter(({label}) => label !== undefined).map(shortcutButton);
  const choices = [sectionChoice(session), unsavedButton(session)];
  placeBar(trouble, makeRow(count, ...choices, news, ...buttons));
}

/** "Saved." would seem to cover the unsaved text too. The news of a tick names its item. */
function describeState({news, hasUnsaved}: Session): string {
  if (!hasUnsaved || news.startsWith('Not saved')) return news;
  const warning = 'This page has unsaved text.';
  return /^(?:Gave|Took away) /.test(news) ? `${news} ${warning}` : warning;
}

/** Takes the toolbar's place if the command does not answer while the page loads. */
export function showLoadFailure(text: string): void {
  placeBar(textTag('p', {className: 'trouble', role: 'alert'}, text));
}

function placeBar(...parts: readonly HTMLElement[]): void {
  const bar = textTag('section', {className: 'toolbar', ariaLabel: 'Marking'}, ...parts);
  document.querySelector('main')!.before(bar);
  const {style} = document.documentElement;
  new ResizeObserver(() => style.setProperty('--toolbar', `${bar.offsetHeight}px`)).observe(bar);
}

function shortcutButton({key, label, act}: Shortcut): HTMLElement {
  const made = actButton(`${label} `, () => act(key), key === 'n' ? 'primary' : '');
  made.ariaKeyShortcuts = key;
  made.append(textTag('kbd', {ariaHidden: 'true'}, key));
  return made;
}

function sectionChoice(session: Session): HTMLElement | string {
  const {sections} = session.lab;
  if (sections.length === 0) return '';
  const options = sections.map(section => new Option(section, section));
  const choice =
    textTag('select', {ariaLabel: 'Tutor group to mark'}, new Option('All groups', ''), ...options);
  choice.value = chosenSection(session);
  choice.onchange = () => chooseSection(session, choice.value);
  return choice;
}
