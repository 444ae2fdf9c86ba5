/**
 * The details of a failed test: how to repeat it, and its text as a terminal prints it.
 *
 * Read next: problem-card.ts; test-list.ts.
 */
import type {LabGrade, ScenarioGrade} from '../../../../grade/model/grade';
import type {Content} from '../markup';
import {NOTHING, brief, briefLines, countOf, html} from '../markup';
import type {CodePane} from './code-pane';
import type {Reader} from './reader';

const TEXT_MAX = {lines: 120, columns: 200};

export function replayPart(lab: LabGrade, test: ScenarioGrade, reader: Reader): Content {
  const command = reader.replayCommand(lab, test);
  const facts = [seedsInWords(test), reader.isStaff ? whatStudentsSee(test) : ''].join(' ').trim();
  const note = facts === '' ? NOTHING : html`<p class="quiet small">${facts}</p>`;
  if (command === undefined) {
    return html`<p>${whyNoCommand(test)}</p>${note}`;
  }
  const purpose = reader.isStaff ? 'This runs the submitted files in the sandbox:'
    : 'Run this in your copy:';
  return html`<p>${purpose}</p>
<p><code class="command" translate="no">${command}</code></p>${note}`;
}

function whyNoCommand({isHidden, isRuleOnly}: ScenarioGrade): string {
  if (isHidden) return 'Your copy does not have this test.';
  if (isRuleOnly === true) return 'Fix the earlier labs, and then run this lab\'s tests again.';
  return 'This run has no command.';
}

export function terminalText(
  {text, token, title}: ScenarioGrade,
  {reader, pane}: {readonly reader: Reader; readonly pane: CodePane},
): Content {
  if (text === undefined) return NOTHING;
  // The text's own commands run the code at hand, and for the staff that is the reference.
  const lines = text.split('\n')
    .filter(line => !reader.isStaff || token === undefined || !line.includes(token));
  return html`<pre class="block wide" role="group" tabindex="0" translate="no"
aria-label="Failure text: ${brief(title, 300)}">${
  pane.linkPlaces(briefLines(lines.join('\n').trimEnd(), TEXT_MAX))}</pre>`;
}

function seedsInWords({seedsRun, seedsPassed, seedFailed}: ScenarioGrade): string {
  const first = seedFailed === undefined ? '' : ` This run has seed ${seedFailed}.`;
  return seedsRun > 1 ? `The test passes on ${seedsPassed} of ${countOf(seedsRun, 'seed')}.${first}`
    : first.trim();
}

function whatStudentsSee({reveal, visibility}: ScenarioGrade): string {
  if (visibility === 'hidden') return 'Students do not see this test.';
  const what = {full: 'all of it', claim: 'only the claim', nothing: 'only that it failed'}[reveal];
  const when = {
    visible: '', after_due_date: ', after the due date',
    after_published: ', after grades are published',
  }[visibility];
  return `Students see ${what}${when}.`;
}
