/**
 * Turns the open lab's tab of a student's page into the place where staff mark that student.
 *
 * Read next: student-marks.ts; doubt-list.ts; ../../reports/html/student/lab-tab.ts.
 */
import {RUBRIC_KEY} from '../edits/protocol';
import type {Doubt} from '../edits/protocol';
import {feedbackAddress, studentAddress} from './addresses';
import {doubtList} from './doubt-list';
import {actButton, textTag} from './elements';
import type {Shortcut} from './keys';
import {linkNeighbours} from './neighbours';
import {copyParts, redrawOnChange} from './redraw';
import {isMissing} from './requests';
import {RubricList} from './rubric-list';
import type {Session} from './session';
import {StudentMarks} from './student-marks';

export function markStudent(session: Session): readonly Shortcut[] {
  const tabSelector = `#lab-${session.lab.lab}`;
  const tab = document.querySelector<HTMLElement>(tabSelector);
  const story = tab?.querySelector<HTMLElement>('.story');
  session.checksum = story?.dataset['checksum'] ?? session.marks!.checksum;
  // The editors show these comments in their place.
  for (const note of tab?.querySelectorAll('.story > .comment, .lines .comment') ?? []) {
    note.remove();
  }
  const rubric = new RubricList(session);
  const marks = new StudentMarks(session, rubric, tab?.querySelector('.code') ?? undefined);
  const panel = textTag('section', {className: 'marks', ariaLabel: 'Your marks'},
    resubmissionNotice(session), doubtList(session, () => listDoubts(session)),
    problemNotice(session), groupChoice(session), marks.element);
  if (story) story.querySelector('.lead')!.after(panel);
  else {
    const heading = `${session.marks!.label}: no results in lab ${session.lab.lab}`;
    panel.prepend(textTag('h2', {}, heading));
    document.getElementById('tabs')!.before(panel);
  }
  if (story && location.hash === '') location.replace(tabSelector);
  session.on('marks', () => followRenaming(session));
  linkNeighbours(session);
  redrawOnChange(session, fresh => copyParts(fresh, [
    '#tab-links', '#total', `${tabSelector} .story > h2`, `${tabSelector} .story > .lead`,
    `${tabSelector} .story > .fold:has(> .sums)`,
  ]));
  return [
    {key: 'l', effect: 'go to the lines of code', act: () => marks.lines?.focus()},
    {key: 'm', effect: 'enter a mark', act: () => marks.openMark()},
    {key: 'a', effect: 'enter an adjustment', act: () => marks.openAdjustment()},
    {key: 'c', effect: 'write a general comment', act: () => marks.beginComment()},
    {
      key: '1 to 9', pattern: /^[1-9]$/, effect: 'give an item of the rubric, or take it away',
      act: key => rubric.toggle(Number(key)),
    },
    {
      key: 'v', effect: 'see the page as the student will', label: 'Student\'s view',
      act: () => showFeedback(session),
    },
  ];
}

function listDoubts({lab, marks}: Session): readonly Doubt[] {
  return [...lab.doubts.filter(({subject}) => subject === RUBRIC_KEY), ...marks!.doubts];
}

async function showFeedback(session: Session): Promise<void> {
  const findAddress = (): string | undefined =>
    session.student && feedbackAddress(session.student, session.lab.lab);
  if (await isMissing(findAddress() ?? '')) session.announce('This student gets no page yet.');
  else await session.leave(findAddress);
}

/** Partners get pages of their own once their marks differ. */
function followRenaming({student, lab}: Session): void {
  if (student === undefined) return;
  const address = new URL(studentAddress(student, lab.lab), location.href);
  if (address.pathname === location.pathname) return;
  address.hash = location.hash;
  history.replaceState(history.state, '', address);
}

function resubmissionNotice(session: Session): HTMLElement {
  const notice = textTag('p', {className: 'question', role: 'alert'},
    'Another submission counts now, so this page is out of date. ',
    actButton('Show the new one', () => location.reload()));
  session.follow(() => {
    notice.hidden = session.marks!.checksum === session.checksum;
  });
  return notice;
}

function problemNotice(session: Session): HTMLElement {
  const notice = textTag('p', {className: 'question'});
  session.follow(() => {
    const problem = session.student?.problem;
    notice.hidden = problem === undefined;
    notice.textContent = `This submission ${problem}. A mark by hand settles that.`;
  });
  return notice;
}

/** The choice is stored, so a draft for one member never comes back as one for the group. */
function groupChoice(session: Session): HTMLElement | string {
  const {key: subject, label, partners} = session.marks!;
  if (partners.length === 0) return '';
  const name = `group of ${subject}`;
  session.isForGroup = session.store.read(name) !== 'apart';
  const forGroup = textTag('input', {type: 'checkbox', checked: session.isForGroup});
  forGroup.onchange = () => {
    session.isForGroup = forGroup.checked;
    session.store.write(name, forGroup.checked ? 'together' : 'apart');
  };
  const choice = textTag('label', {className: 'before-saving'}, forGroup,
    ' Save for the whole group');
  // The focus would leave a mark's field, and save it, before the click changes the choice.
  choice.onmousedown = event => event.preventDefault();
  const links = partners.flatMap(({key}) => {
    const partner = session.findStudent(key);
    if (partner === undefined) return [];
    const href = studentAddress(partner, session.lab.lab);
    return [' · ', textTag('a', {href}, partner.label)];
  });
  return textTag('p', {}, textTag('b', {}, label), ...links, ' ', choice);
}
