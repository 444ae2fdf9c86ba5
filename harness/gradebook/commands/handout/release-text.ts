/**
 * Tells the instructor what a release does to the pages' text, and stops one that drops an edit.
 *
 * Read next: handout/pages/lost-text.ts; course/course-edit.ts.
 */
import {WrongUse} from '../../../system/wrong-use';
import {escapeControls} from '../../../world/text-layout';
import type {Choice} from '../../../handout/choice';
import {describeLoss, findTextChanges} from '../../../handout/pages/lost-text';
import type {CourseText, TextChange} from '../../../handout/pages/lost-text';
import {PAGES_FOLDER} from '../../../handout/pages/own-pages';
import type {CheckedPages} from '../../../handout/pages/own-pages';
import type {LastRelease} from '../../../handout/releases';
import {nameList, naming} from '../../people/name-list';

interface TextCheck {
  readonly course: CourseText | undefined;
  readonly anyway: boolean;
}

export function notesOnOwnPages({merged, unused}: CheckedPages): readonly string[] {
  return [
    ...naming('merged with the kit\'s newer text (course edit updates your files)', merged),
    ...naming('left out, because no page links to them',
      unused.map(file => `${PAGES_FOLDER}/${file}`)),
  ];
}

/** Returns lines that name each changed page. @throws WrongUse */
export function checkReleasedText(
  last: LastRelease | undefined, choice: Choice, check: TextCheck,
): readonly string[] {
  if (last === undefined) return [];
  const changes = findTextChanges(last, choice, check.course);
  const dropped = changes.filter(({isFromElsewhere}) => isFromElsewhere);
  if (dropped.length > 0 && !check.anyway) throw new WrongUse(explainStop(dropped, last, check));
  const losses = changes.filter(change => change.lostLines.length > 0 || change.isFromElsewhere);
  const others = changes.filter(change => !losses.includes(change)).map(({file}) => file);
  const notes = others.length === 0 ? [] : [`changed text: ${others.join(', ')}`];
  for (const loss of losses) notes.push(`removed text: ${escapeControls(describeLoss(loss))}`);
  if (losses.length > 0) {
    notes.push('If that was a colleague\'s edit, do not push: release again with their files.');
  }
  return notes;
}

function explainStop(dropped: readonly TextChange[], last: LastRelease, check: TextCheck): string {
  const [first, ...others] = dropped;
  const more = others.length === 0 ? '' : ` (also: ${nameList(others.map(({file}) => file))})`;
  const remedy = check.course === undefined ? 'Release from the kit that has those edits'
    : last.ownPages.includes(first!.file) ? `Get that clone's ${PAGES_FOLDER}/, as with git pull`
      : `To keep it in the course, run: npx flotilla course edit ${first!.file} --from-release`;
  return `nothing was released, because release ${last.number} has text from another clone: ` +
    `${escapeControls(describeLoss(first!))}${more}. ${remedy}. To drop it, add --anyway`;
}
