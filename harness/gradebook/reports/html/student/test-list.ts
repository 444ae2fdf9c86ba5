/**
 * Every test of a lab with its verdict, folded below the cards.
 *
 * Read next: failure-details.ts.
 */
import {sumOf} from '../../../../grade/model/grade';
import type {LabGrade, ScenarioGrade} from '../../../../grade/model/grade';
import {needsUnwrittenCode} from '../../../points/missing-files';
import {hasBrokenFile} from '../../../points/not-loaded';
import {CLAIM_LENGTH_MAX} from '../../remarks';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, pointsText} from '../markup';
import {folded} from '../page';
import type {CodePane} from './code-pane';
import {replayPart, terminalText} from './failure-details';
import type {Reader} from './reader';

interface ListSetting {
  readonly reader: Reader;
  readonly pane: CodePane;
}

export function testList(lab: LabGrade, setting: ListSetting): Content {
  if (lab.scenarios.length === 0) return NOTHING;
  const testsByPart = Map.groupBy(lab.scenarios, ({part = ''}) => part);
  const parts = [...testsByPart].map(([letter, tests]) => {
    const name = letter === '' ? 'Other tests' : `Part ${lab.lab}${letter}`;
    const heading = testsByPart.size === 1
      ? NOTHING : html`<p><b>${name}:</b> ${partPointsInWords(lab, letter, tests)}</p>`;
    return html`${heading}${verdicts(lab, tests, setting)}`;
  });
  return folded(`All ${countOf(lab.scenarios.length, 'test')}`, parts);
}

function partPointsInWords(lab: LabGrade, letter: string, tests: readonly ScenarioGrade[]): string {
  const ofSteps = lab.stepGains?.find(({part = ''}) => part === letter)?.kept ?? 0;
  const points = pointsText(sumOf(tests, 'points') + ofSteps);
  const score = `${points} of ${pointsText(sumOf(tests, 'pointsMost'))}`;
  return ofSteps > 0 ? `${score}, including ${pointsText(ofSteps)} from step points` : score;
}

function verdicts(lab: LabGrade, tests: readonly ScenarioGrade[], setting: ListSetting): Content {
  const notRun = tests.filter(hasBrokenFile);
  const failed = tests.filter(test => test.verdict === 'failed' && !hasBrokenFile(test));
  const notWritten = tests.filter(needsUnwrittenCode);
  const passed = tests.filter(({verdict}) => verdict === 'passed');
  return [
    failed.map(test => failedTest(lab, test, setting)),
    titleList(notRun, `○ ${notRun.length} could not run`),
    titleList(notWritten, `○ ${notWritten.length} need code that is not written`),
    titleList(passed, html`<span class="passed">✓</span> ${passed.length} passed`),
  ];
}

function failedTest(lab: LabGrade, test: ScenarioGrade, setting: ListSetting): Content {
  const {reason = 'What failed is not shown.', cause, pointsMost} = test;
  const worth = cause === 'grader' ? 'an error of the grader' : `worth ${pointsText(pointsMost)}`;
  return folded(html`<span class="failed" role="img" aria-label="failed">✕</span> ${titleOf(test)}
<span class="quiet count">${worth}</span>`,
  html`<p>${brief(reason, CLAIM_LENGTH_MAX)}</p>${replayPart(lab, test, setting.reader)}${
    terminalText(test, setting)}`);
}

function titleList(tests: readonly ScenarioGrade[], summary: Content): Content {
  if (tests.length === 0) return NOTHING;
  return folded(summary, html`<ul>${tests.map(test => html`<li>${titleOf(test)}${
    test.seedsRun > 1 ? `, ${test.seedsRun} seeds` : ''}</li>\n`)}</ul>`);
}

function titleOf({section, title, isHidden, step}: ScenarioGrade): string {
  const ofStep = step === undefined ? '' : ` (step ${step})`;
  return `${section} ${brief(title, 300)}${isHidden ? ' (hidden test)' : ofStep}`;
}
