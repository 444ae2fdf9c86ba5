/**
 * Lists the marks that somebody must settle before the upload, with a button for each choice.
 *
 * Read next: class-page.ts and student-page.ts, which show it.
 */
import type {CodeChange, Doubt, DoubtChoice, SubjectKey} from '../edits/protocol';
import {studentAddress} from './addresses';
import {actButton, textTag, makeRow} from './elements';
import {drawEditId, fetchChanges} from './requests';
import type {Session} from './session';

const TAGS_BY_SIGN: Readonly<Record<string, 'ins' | 'del'>> = {'+': 'ins', '-': 'del'};

export function doubtList(session: Session, listDoubts: () => readonly Doubt[]): HTMLElement {
  const items = textTag('div', {});
  const message = textTag('p', {className: 'state'});
  const list = textTag('div', {className: 'doubts', tabIndex: -1}, items, message);
  const settle = async ({settling}: DoubtChoice): Promise<void> => {
    list.focus();
    items.inert = true;
    const answer = await session.send({...settling, id: drawEditId()});
    items.inert = false;
    message.textContent = session.announceAnswer(answer);
    message.classList.toggle('failed', answer?.outcome !== 'saved');
  };
  session.on('sending', () => message.replaceChildren());
  let drawn = '';
  session.follow(() => {
    const doubts = listDoubts();
    // Drawing again would take the focus from a button.
    if (JSON.stringify(doubts) === drawn) return;
    drawn = JSON.stringify(doubts);
    items.replaceChildren(...doubts.map(doubt => doubtBox(doubt, session, settle)));
  });
  return list;
}

function doubtBox(
  {subject, label, kind, text, rows}: Doubt, session: Session,
  settle: (choice: DoubtChoice) => unknown,
): HTMLElement {
  const student = session.findStudent(subject);
  const name = student === undefined || student === session.student ? textTag('b', {}, label)
    : textTag('a', {href: studentAddress(student, session.lab.lab)}, label);
  const lines = rows.map(row => makeRow(textTag('span', {}, row.text),
    ...row.choices.map(choice => actButton(choice.label, () => settle(choice)))));
  return textTag('div', {className: 'question', role: 'group', ariaLabel: `To settle: ${label}`},
    textTag('p', {}, name, ': ', text),
    ...lines,
    kind === 'other submission' ? changesFold(subject, session) : '');
}

/** The class's page may have many of these folds, so each asks for its lines when it is opened. */
function changesFold(subject: SubjectKey, session: Session): HTMLElement {
  const lines = textTag('div', {className: 'code-changes'});
  const fold = textTag('details', {open: subject === session.marks?.key},
    textTag('summary', {}, 'What changed in the code'), lines);
  fold.ontoggle = () => void fetchChanges(subject).then(
    changes => lines.replaceChildren(...changes.map(drawChange)),
    (error: Error) => lines.replaceChildren(error.message));
  return fold;
}

/** Marks name the old lines, and the code beside them has the new ones, so a line has both. */
function drawChange({title, lines, start}: CodeChange): HTMLElement {
  if (start === undefined) return textTag('p', {}, textTag('b', {}, title));
  const headings = ['Old', 'New', title].map(text => textTag('th', {scope: 'col'}, text));
  const body = textTag('tbody', {translate: false});
  let {before, now} = start;
  for (const line of lines) {
    const tag = TAGS_BY_SIGN[line.charAt(0)] ?? 'span';
    const cells = [
      tag === 'ins' ? '' : String(before++),
      tag === 'del' ? '' : String(now++),
      textTag(tag, {}, line),
    ];
    body.append(textTag('tr', {}, ...cells.map(cell => textTag('td', {}, cell))));
  }
  return textTag('table', {}, textTag('thead', {}, textTag('tr', {}, ...headings)), body);
}
