/**
 * Finds the students who are left to mark, in the tutor group that the marker has chosen.
 *
 * Read next: toolbar.ts; class-page.ts.
 */
import type {ListedStudent} from '../edits/protocol';
import {studentAddress} from './addresses';
import type {Session} from './session';

const SECTION = 'tutor group';

/** Returns '' for the whole class. */
export function chosenSection({store, lab}: Session): string {
  const section = store.read(SECTION) ?? '';
  return lab.sections.includes(section) ? section : '';
}

export function chooseSection(session: Session, section: string): void {
  session.store.write(SECTION, section);
  session.announce('');
}

export function countLeftInWords(session: Session): string {
  const students = session.lab.students.filter(isChosenIn(session));
  const leftCount = students.filter(({isUnmarked}) => isUnmarked).length;
  return `${leftCount} of ${students.length} left`;
}

/** The search begins after the page's student, and goes on from the top of the list. */
export function findNextUnmarked(session: Session): ListedStudent | undefined {
  const {students} = session.lab;
  const position = students.findIndex(({key}) => key === session.marks?.key);
  const others = [...students.slice(position + 1), ...students.slice(0, Math.max(0, position))];
  return others.filter(isChosenIn(session))
    .find(({isUnmarked, file}) => isUnmarked && file !== undefined);
}

export function goToNextUnmarked(session: Session): Promise<string | undefined> {
  return session.leave(() => {
    const next = findNextUnmarked(session);
    if (next !== undefined) return studentAddress(next, session.lab.lab);
    const who = session.student?.isUnmarked === true ? 'Nobody else' : 'Nobody';
    session.announce(`${who} is left to mark in ${chosenSection(session) || 'the class'}.`);
    return undefined;
  });
}

function isChosenIn(session: Session): (student: ListedStudent) => boolean {
  const section = chosenSection(session);
  return ({sections}) => section === '' || sections.includes(section);
}
