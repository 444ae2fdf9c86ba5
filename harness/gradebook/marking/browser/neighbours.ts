/**
 * Points the links to the previous and the next student along the open lab's order of marking.
 *
 * The report has one order for all labs, which follows the newest pairs.
 * Read next: ../sheet-students.ts, which sorts; ../../reports/html/student/student-script.ts.
 */
import type {ListedStudent} from '../edits/protocol';
import {studentAddress} from './addresses';
import {isRendered, shorten, textTag} from './elements';
import type {Session} from './session';

const NAME_LENGTH_MAX = 32;

export function linkNeighbours(session: Session): void {
  const {student, lab: {lab, students}} = session;
  const controls = document.querySelector('.site-controls');
  if (student === undefined || controls === null) return;
  const position = students.indexOf(student);
  const hasOtherPage = ({file}: ListedStudent): boolean =>
    file !== undefined && file !== student.file;
  const previous = students.slice(0, position).findLast(hasOtherPage);
  const next = students.slice(position + 1).find(hasOtherPage);
  const openTab = [...document.querySelectorAll('section.tab')].find(isRendered);
  const link = (other: ListedStudent, before: string, after: string): HTMLElement => {
    const name = textTag('bdi', {translate: false}, shorten(other.label, NAME_LENGTH_MAX));
    const made = textTag('a', {className: 'button neighbour'}, before, name, after);
    made.href = studentAddress(other, lab);
    made.hash = openTab?.id ?? made.hash;
    return made;
  };
  controls.replaceChildren();
  if (previous !== undefined) controls.append(link(previous, '← ', ''));
  if (next !== undefined) controls.append(link(next, '', ' →'));
}
