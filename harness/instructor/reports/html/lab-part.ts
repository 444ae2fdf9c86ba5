/**
 * A lab on a submission's page: what failed, what is not written yet, what passed.
 *
 * Promises: every verdict is there. What failed stands open if it says something new, closed or
 * folded away if the same was said before; what passed is one line until it is opened.
 * Read next: scenario-part.ts.
 */
import {groupIntoProblems} from '../../../report/problems';
import type {Verdict} from '../../../scenario/outcome';
import {groupedBy} from '../../../system/grouped-by';
import {sumOf} from '../../points/grade';
import type {LabGrade, ScenarioGrade} from '../../points/grade';
import {gradedSymptom} from '../graded-problems';
import type {Content} from './markup';
import {NOTHING, brief, countOf, html, pointsText} from './markup';
import {notLoaded} from './not-loaded';
import {failedScenario} from './scenario-part';
import type {Reader} from './submission-page';

/** Failures that stand open, of a lab. */
const OPEN_AT_MOST = 3;
/** More failures than these, of the same problem, are folded away. */
const FOLDED_FROM = 2;

export function labPart(lab: LabGrade, reader: Reader): Content {
  const parts = partsOf(lab.scenarios);
  const against = lab.standInPoints === null ? NOTHING : html`: ${pointsText(lab.points)} points,
against ${pointsText(lab.ownPoints)} on the earlier labs that were handed in`;
  const counted = lab.counted === 'own' ? NOTHING : html`<p>Graded with stand-ins for the labs
before it, which was better${against}.</p>`;
  const isWhole = parts.length === 1 && parts[0]?.letter === undefined;
  return html`<section class="lab" aria-labelledby="lab-${lab.lab}">
<h2 id="lab-${lab.lab}"><span>Lab ${lab.lab} · ${lab.title}</span>
<span class="points">${pointsText(lab.points)} of ${pointsText(lab.pointsMost)}</span></h2>
${counted}
${isWhole ? verdicts(lab, lab.scenarios, {level: 3, reader})
    : parts.map(({letter, scenarios}) => html`<h3>${
      letter === undefined ? 'The rest' : `Part ${lab.lab}${letter}`} <span class="quiet">${
      pointsText(sumOf(scenarios, 'points'))} of ${
      pointsText(sumOf(scenarios, 'pointsMost'))}</span></h3>
${verdicts(lab, scenarios, {level: 4, reader})}`)}
</section>`;
}

interface Part {
  readonly letter: string | undefined;
  readonly scenarios: ScenarioGrade[];
}

function partsOf(scenarios: readonly ScenarioGrade[]): readonly Part[] {
  const parts: Part[] = [];
  for (const scenario of scenarios) {
    const known = parts.find(({letter}) => letter === scenario.part);
    if (known === undefined) parts.push({letter: scenario.part, scenarios: [scenario]});
    else known.scenarios.push(scenario);
  }
  return parts;
}

function verdicts(
  lab: LabGrade, scenarios: readonly ScenarioGrade[],
  {level, reader}: {readonly level: 3 | 4; readonly reader: Reader},
): Content {
  const failed = scenarios.filter(isFailure);
  const notRun = scenarios.filter(one => notLoaded(one) !== undefined);
  const notWritten = scenarios.filter(({verdict}) => verdict === 'not written');
  const passed = scenarios.filter(({verdict}) => verdict === 'passed');
  const write = (scenario: ScenarioGrade, isOpen = false): Content => (
    failedScenario(lab, scenario, {level, reader, isOpen})
  );
  const problems = groupIntoProblems(failed, scenario => gradedSymptom(lab.lab, scenario));
  const articles = problems.map(({failures: [first, ...others]}, position) => (
    html`${write(first, position < OPEN_AT_MOST)}${sameProblem(others, one => write(one))}`
  ));
  const isMixed = failed.length + notRun.length > 0 || notWritten.length > 0;
  return html`${isMixed ? html`<p>${verdictCounts(scenarios)}</p>` : NOTHING}
${articles}${notRunList(notRun)}${notWrittenList(notWritten)}${passedList(passed)}`;
}

/** A few stand by themselves; many wait in one line. */
function sameProblem(
  scenarios: readonly ScenarioGrade[], write: (scenario: ScenarioGrade) => Content,
): Content {
  const all = scenarios.map(write);
  if (all.length <= FOLDED_FROM) return all;
  return html`<details class="alike"><summary><span class="bad" aria-hidden="true">✘</span>
${all.length} more failed in the same way</summary>${all}</details>
`;
}

function isFailure(scenario: ScenarioGrade): boolean {
  return scenario.verdict === 'failed' && notLoaded(scenario) === undefined;
}

/** '✘ 3 failed ✔ 5 passed': what there is none of is left out. */
export function verdictCounts(scenarios: readonly ScenarioGrade[]): Content {
  const notRun = scenarios.filter(scenario => notLoaded(scenario) !== undefined).length;
  const one = (verdict: Verdict, look: string, words: string): Content => {
    const count = scenarios.filter(scenario => scenario.verdict === verdict).length
      - (verdict === 'failed' ? notRun : 0);
    return count === 0 ? NOTHING : html`<span class="count ${look}">${words.replace('#',
      String(count))}</span> `;
  };
  return [
    one('failed', 'bad', '✘ # failed'),
    notRun === 0 ? NOTHING : html`<span class="count warn">○ ${notRun} not run</span> `,
    one('not written', 'warn', '○ # not written'),
    one('passed', 'good', '✔ # passed'),
  ];
}

/** One file that cannot be loaded does, too, and stands above with its failure. */
function notRunList(scenarios: readonly ScenarioGrade[]): Content {
  if (scenarios.length === 0) return NOTHING;
  return html`<details><summary><span class="warn" aria-hidden="true">○</span>
${countOf(scenarios.length, 'scenario')} could not run <span class="quiet">(a file cannot be loaded,
see above)</span></summary>${titles(scenarios)}</details>`;
}

/** One missing function keeps many scenarios waiting: told once. */
function notWrittenList(scenarios: readonly ScenarioGrade[]): Content {
  if (scenarios.length === 0) return NOTHING;
  const byReason = groupedBy(scenarios, ({reason}) => reason ?? 'not written yet');
  return [...byReason].map(([reason, waiting]) => html`<details><summary><span class="warn"
aria-hidden="true">○</span> ${brief(reason, 300)} <span class="quiet">(${countOf(waiting.length,
    'scenario waits', 'scenarios wait')} for it)</span></summary>${titles(waiting)}</details>
`);
}

function passedList(scenarios: readonly ScenarioGrade[]): Content {
  if (scenarios.length === 0) return NOTHING;
  return html`<details><summary><span class="good" aria-hidden="true">✔</span> ${scenarios.length}
passed, ${pointsText(sumOf(scenarios, 'points'))} points</summary>${titles(scenarios)}</details>`;
}

function titles(scenarios: readonly ScenarioGrade[]): Content {
  return html`<ul class="passed">${scenarios.map(({section, title, isHidden, seedsRun}) => (
    html`<li>${section} ${brief(title, 300)}${isHidden ? ' (hidden test)' : ''}${
      seedsRun > 1 ? `, ${seedsRun} seeds` : ''}</li>
`))}</ul>`;
}
