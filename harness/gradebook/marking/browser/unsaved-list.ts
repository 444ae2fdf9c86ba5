/**
 * Lists the unsaved texts that the browser has kept, so that the marker finds them after a restart.
 *
 * Promises: each text is shown whole, so it can be copied even if its page is gone.
 * Read next: browser-store.ts.
 */
import {entryInWords} from '../edits/entry-values';
import {servedAddress} from './addresses';
import type {Draft} from './browser-store';
import {actButton, textTag, makeRow, setText, openDialog} from './elements';
import type {Session} from './session';

/** The button is hidden unless another page has such texts. */
export function unsavedButton(session: Session): HTMLElement {
  const opener = actButton('', () => openDialog('Unsaved texts',
    ...listElsewhere(session).map(draft => draftBox(draft, session))), 'unsaved');
  const draw = (): void => {
    const count = listElsewhere(session).length;
    opener.hidden = count === 0;
    setText(opener, `${count} unsaved ${count === 1 ? 'text' : 'texts'}`);
  };
  draw();
  session.on('status', draw);
  addEventListener('storage', draw);
  return opener;
}

function listElsewhere({store, editors}: Session): readonly Draft[] {
  const here = new Set([...editors].map(editor => editor.draftId));
  return store.drafts().filter(({id}) => !here.has(id));
}

function draftBox(draft: Draft, session: Session): HTMLElement {
  const discard = (): void => {
    session.store.dropDraft(draft);
    box.remove();
    session.announce('');
  };
  const link = textTag('a', {className: 'button', href: servedAddress(draft.page)}, 'Go there');
  link.onclick = () => session.store.claimDraft(draft);
  const box = textTag('div', {className: 'question'},
    textTag('b', {}, draft.title), textTag('p', {}, entryInWords(draft) || '(emptied)'),
    makeRow(link, actButton('Discard', discard)));
  return box;
}
