/**
 * Says in plain words how a lab's tests became its points.
 *
 * Promises: the rows of the arithmetic add up to the points in the heading, except that no lab goes
 * below 0. Whatever else than a test has moved the points is also told outside the fold.
 * Read next: total-tab.ts, which adds up the labs.
 */
import {roundPoints, settledPoints, sumOf} from '../../../model/grade';
import type {Grade, LabGrade, Lateness} from '../../../model/grade';
import {datesInWords, daysInWords} from '../../../model/lateness';
import {withoutRubric} from '../../remarks';
import {listStepSentences} from '../../step-gains';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, pointsText, signedText} from '../markup';
import {folded} from '../page';
import {staffNote} from '../prose';
import {stepTables} from './step-tables';

export function pointNotes(grade: Grade, lab: LabGrade): Content {
  const late = findLateness(grade, lab);
  const sentences = [...listStepSentences(lab), ...capSentences(lab)];
  if (late !== undefined && late.points > 0) sentences.push(latenessInWords(late));
  return [
    sentences.map(sentence => html`<p class="quiet">${sentence}</p>`),
    adjustmentsOf(withoutRubric(grade), lab).map(({points, reason}) =>
      staffNote(`${signedText(points)} from your instructor`, reason)),
  ];
}

export function labArithmetic(grade: Grade, lab: LabGrade): Content {
  const {capped, scenarios, points, pointsMost, stepGains = []} = lab;
  const late = findLateness(grade, lab);
  const passedCount = scenarios.filter(({verdict}) => verdict === 'passed').length;
  const gains = stepGains.map(gain => ({...gain, points: roundPoints(gain.points)}));
  const rows = [sumRow(`${passedCount} of ${countOf(scenarios.length, 'test')} passed`,
    pointsText((capped?.points ?? points) - sumOf(gains, 'points')))];
  for (const gain of gains) {
    const place = gain.part === undefined ? '' : ` of part ${lab.lab}${gain.part}`;
    rows.push(sumRow(`Step points${place}`, signedText(gain.points)));
  }
  if (capped !== undefined) {
    rows.push(sumRow('The limit for code that can lose data', signedText(points - capped.points)));
  }
  if (late !== undefined) rows.push(sumRow(latenessInWords(late), signedText(-late.points)));
  for (const adjustment of adjustmentsOf(grade, lab)) {
    const name = adjustment.isRubric ? brief(adjustment.reason, 80) : 'From your instructor';
    rows.push(sumRow(name, signedText(adjustment.points)));
  }
  const settled = settledPoints(grade, lab.lab) ?? points;
  const result = `${pointsText(settled)} of ${pointsText(pointsMost)}`;
  return folded('How these points were calculated', html`<table class="sums"><tbody>${rows}</tbody>
<tfoot>${sumRow(`Lab ${lab.lab}`, result)}</tfoot></table>${stepTables(lab)}
${earlierLabsInWords(lab)}`);
}

export function sumRow(name: Content, points: string): Content {
  return html`<tr><th scope="row">${name}</th><td class="number">${points}</td></tr>`;
}

function findLateness({late}: Grade, {lab}: LabGrade): Lateness | undefined {
  return late.find(lateness => lateness.lab === lab);
}

function adjustmentsOf({adjustments = []}: Grade, {lab}: LabGrade): typeof adjustments {
  return adjustments.filter(adjustment => adjustment.lab === lab);
}

function latenessInWords(late: Lateness): string {
  return `${daysInWords(late)} (${brief(datesInWords(late), 160)}).`;
}

function capSentences({lab, capped, stepGains = []}: LabGrade): string[] {
  if (capped === undefined) return [];
  return (capped.parts ?? [{...capped, part: ''}]).map(({part, points, atMost}) => {
    const place = part === '' ? 'this lab' : `part ${lab}${part}`;
    const hasGain = stepGains.some(gain => part === '' || gain.part === part);
    const source = hasGain ? 'The tests and the step points' : 'The tests alone';
    return `The code can lose data, so ${place} earns at most ${pointsText(atMost)} points. ` +
      `${source} would give ${pointsText(points)}.`;
  });
}

function earlierLabsInWords({counted, ownPoints, standInPoints}: LabGrade): Content {
  if (counted === 'own') return NOTHING;
  // Feedback on a part of the tests knows only the run that counts.
  const comparison = standInPoints === null ? ''
    : ` On the submitted versions, the tests gave ${pointsText(ownPoints)}.`;
  return html`<p>A mistake in an earlier lab costs points only there. So the failed tests ran again
on correct versions of the earlier labs, and that run counts.${comparison}</p>`;
}
