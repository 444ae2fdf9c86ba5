/**
 * The entry point of the script that turns a served report into a page for marking.
 *
 * Read next: session.ts; student-page.ts; class-page.ts; ../page-script.ts, which bundles it.
 */
import {classAddress, findStudentOfPage} from './addresses';
import {markClass} from './class-page';
import {HeldKeys} from './held-keys';
import {bindKeys} from './keys';
import type {Shortcut} from './keys';
import {guardUnsavedText} from './leaving';
import {addMistakeAnswers} from './mistake-answer';
import {fetchLab, fetchSubject} from './requests';
import {Session} from './session';
import {markStudent} from './student-page';
import {addToolbar, showLoadFailure} from './toolbar';
import {goToNextUnmarked} from './unmarked';

/** The page notices a colleague's marks, and the end of the command, within this time. */
const REFRESH_MS = 5000;

async function start(heldKeys: HeldKeys): Promise<void> {
  const lab = await fetchLab();
  const student = findStudentOfPage(lab.students);
  const session = new Session(lab, student && await fetchSubject(student.key), heldKeys);
  if (document.querySelector('table.class') !== null) markClass(session);
  const shortcuts = [
    ...student === undefined ? [] : markStudent(session),
    ...answerMistakes(session),
    ...listWaysOnward(session),
  ];
  addToolbar(session, bindKeys(shortcuts, session.store));
  guardUnsavedText(session);
  keepFresh(session);
  if (!await heldKeys.replay()) session.announce('The page was loading, so type that again.');
}

function answerMistakes(session: Session): readonly Shortcut[] {
  const [first] = addMistakeAnswers(session);
  if (first === undefined) return [];
  return [{key: 'e', effect: 'answer the mistake for everybody', act: () => first()}];
}

function listWaysOnward(session: Session): readonly Shortcut[] {
  return [
    {
      key: 'n', effect: 'save, and go to the next unmarked student', label: 'Next unmarked',
      act: () => session.heldKeys.holdDuring(goToNextUnmarked(session)),
    },
    {
      key: 'u', effect: 'save, and go up to the class',
      act: () => session.leave(() => classAddress(session.lab.lab)),
    },
  ];
}

function keepFresh(session: Session): void {
  const refresh = async (): Promise<void> => {
    if (!document.hidden) await session.refresh();
  };
  const refreshLater = (): void => {
    setTimeout(() => void refresh().then(refreshLater), REFRESH_MS);
  };
  refreshLater();
  addEventListener('focus', () => void refresh());
}

const earlyKeys = new HeldKeys();
addEventListener('DOMContentLoaded', () => {
  start(earlyKeys).catch((error: Error) => {
    earlyKeys.release();
    showLoadFailure(error.message);
  });
});
