/**
 * Adds the comments that answer a mistake for everybody, to its page and to its card.
 *
 * Read next: entry-list.ts.
 */
import type {ListedMistake} from '../edits/protocol';
import {actButton, textTag} from './elements';
import {answerFields} from './entry-fields';
import {EntryList} from './entry-list';
import type {Session} from './session';

/** Returns a function for each mistake that opens its answer. Mistakes of other labs get none. */
export function addMistakeAnswers(session: Session): readonly (() => void)[] {
  return [...document.querySelectorAll<HTMLElement>('[data-mistake]')].flatMap(hook => {
    const mistake = session.lab.mistakes.find(({key}) => key === hook.dataset['mistake']);
    if (mistake === undefined) return [];
    const parent = textTag('div', {className: 'mistake-answers'});
    if (hook instanceof HTMLDetailsElement) {
      // A card may also show the answer to a related mistake, which is edited on that one's page.
      const notes = [...hook.querySelectorAll(':scope > .comment')];
      for (const note of notes.slice(0, mistake.comments.length)) note.remove();
      hook.querySelector('summary')!.after(parent);
      hook.open ||= session.store.availableDrafts().some(({subject}) => subject === mistake.key);
    } else hook.replaceChildren(parent);
    return addAnswers(mistake, parent, session);
  });
}

function addAnswers(mistake: ListedMistake, parent: HTMLElement, session: Session): () => void {
  const {key: subject, title: label, studentCount} = mistake;
  const readers = `${studentCount <= 1 ? 'anybody' : `all ${studentCount}`} with this mistake`;
  const listEntries = (): ListedMistake['comments'] =>
    (session.lab.mistakes.find(({key}) => key === subject) ?? mistake).comments;
  const answers = new EntryList({
    session, subject, label, listEntries,
    layOut: () => ({parent, fields: answerFields(`Answer for ${readers}`, session)}),
  });
  const open = (): void => {
    const [first] = listEntries();
    if (first === undefined) answers.begin({kind: 'comment'});
    else answers.open(first.address);
  };
  parent.prepend(actButton(`Answer ${readers}`, open));
  return open;
}
