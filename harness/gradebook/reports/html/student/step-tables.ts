/**
 * Shows what each step has earned, so that a student can check the step points by hand.
 *
 * Promises: it uses only the tests of the lab that it is given. Those have no step while a public
 * test of their part is not shown.
 * Read next: lab-points.ts, whose arithmetic it follows; scenario/course/step-points.ts.
 */
import {scoreSteps} from '../../../../scenario/course/step-points';
import type {StepScore} from '../../../../scenario/course/step-points';
import {STEP_RULE} from '../../../../scenario/course/step-point-words';
import {sumOf} from '../../../../grade/model/grade';
import type {LabGrade} from '../../../../grade/model/grade';
import type {Content} from '../markup';
import {NOTHING, countOf, html, pointsText} from '../markup';

const TITLES = ['Points passed', 'Points possible', 'Passed', 'The step earns'];

/** A part that passes all its public tests, or none, needs no table. */
export function stepTables(lab: LabGrade): Content {
  const tests = lab.scenarios.map(test => ({...test, points: test.pointsMost}));
  const tables = [...Map.groupBy(tests, ({part}) => part)].flatMap(([part, ofPart]) => {
    const scores = scoreSteps(ofPart);
    const passed = sumOf(scores, 'passed');
    return passed === 0 || passed === sumOf(scores, 'all') ? [] : [stepTable(lab, part, scores)];
  });
  if (tables.length === 0) return NOTHING;
  return html`<p><b>Step points.</b> ${STEP_RULE}</p>${tables}${hiddenPoints(lab)}`;
}

/** Explains why the passed tests earn more above than in the tables. */
function hiddenPoints({scenarios}: LabGrade): Content {
  const passed = scenarios.filter(({isHidden, verdict}) => isHidden && verdict === 'passed');
  if (passed.length === 0) return NOTHING;
  const points = pointsText(sumOf(passed, 'pointsMost'));
  return html`<p>Hidden tests belong to no step. Those that passed earn ${points} more.</p>`;
}

function stepTable(lab: LabGrade, part: string | undefined, scores: readonly StepScore[]): Content {
  const place = part === undefined ? `lab ${lab.lab}` : `part ${lab.lab}${part}`;
  const [passed, all] = [sumOf(scores, 'passed'), sumOf(scores, 'all')];
  const earned = sumOf(scores, 'earned');
  const rows = scores.map(score => tableRow(score.steps.join(' and '),
    [exactText(score.passed), exactText(score.all), percentText(score), exactText(score.earned)]));
  const sums = tableRow('All', [exactText(passed), exactText(all), '', exactText(earned)]);
  const gain = lab.stepGains?.find(one => one.part === part);
  const result = gain === undefined
    ? 'The tests earn at least as much, so there are no step points.'
    : `The difference is the step points: ${pointsText(gain.points)}.`;
  return html`<p>The public tests of ${place} have ${exactText(all)} points in
${countOf(scores.length, 'step')}, so each step is worth ${exactText(all / scores.length)}.</p>
<div class="scroll"><table class="sums"><thead><tr><th scope="col">Step</th>${
  TITLES.map(title => html`<th scope="col" class="number">${title}</th>`)}</tr></thead>
<tbody>${rows}</tbody><tfoot>${sums}</tfoot></table></div>
<p>The steps earn ${exactText(earned)}, and the passed public tests earn ${exactText(passed)}.
${result}</p>`;
}

function tableRow(name: string, cells: readonly string[]): Content {
  return html`<tr><th scope="row">${name}</th>${
    cells.map(cell => html`<td class="number">${cell}</td>`)}</tr>`;
}

/** A step's tests may have few points, and the rule would magnify an error of half a cent. */
function exactText(points: number): string {
  return String(Number(points.toFixed(4)));
}

function percentText({passed, all}: StepScore): string {
  return `${Number((100 * passed / all).toFixed(2))} %`;
}
