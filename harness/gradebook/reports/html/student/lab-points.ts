/**
 * Says in plain words how a lab's tests became its points.
 *
 * Promises: the rows of the arithmetic add up to the points in the heading. Whatever else than a
 * test has moved the points is also told outside the fold.
 * Read next: total-tab.ts, which adds up the labs.
 */
import type {Grade, LabGrade, Lateness} from '../../../../grade/model/grade';
import {datesInWords, daysInWords} from '../../../model/lateness';
import {isChange, labLines, splitTestPoints, sumOfLines} from '../../../../grade/model/score-sheet';
import type {ScoreLine} from '../../../../grade/model/score-sheet';
import {wordLine} from '../../formats/line-words';
import {listStepSentences} from '../../step-gains';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, pointsText, signedText} from '../markup';
import {folded} from '../page';
import {staffNote} from '../prose';
import {stepTables} from './step-tables';

export function pointNotes(grade: Grade, lab: LabGrade): Content {
  const changes = labLines(grade, lab.lab).filter(line => isChange(line) && isShown(line));
  const sentences = [...listStepSentences(lab), ...capSentences(lab)];
  const notes: Content[] = [];
  for (const line of changes.filter(({points}) => points !== 0)) {
    if (line.kind === 'lateness') sentences.push(latenessInWords(line.reason));
    else if (line.kind !== 'adjustment') sentences.push(wordLine(line).sentence());
    else if (line.reason.isRubric !== true) {
      notes.push(staffNote(`${signedText(line.points)} from your instructor`, line.reason.reason));
    }
  }
  return [sentences.map(sentence => html`<p class="quiet">${sentence}</p>`), notes];
}

export function labArithmetic(grade: Grade, lab: LabGrade): Content {
  const {capped, scenarios, pointsMost, stepGains = []} = lab;
  const lines = labLines(grade, lab.lab);
  const {ofTests, ofSteps, ofCap} = splitTestPoints(lab);
  const passedCount = scenarios.filter(({verdict}) => verdict === 'passed').length;
  const rows =
    [sumRow(`${passedCount} of ${countOf(scenarios.length, 'test')} passed`, pointsText(ofTests))];
  for (const [position, {part}] of stepGains.entries()) {
    const place = part === undefined ? '' : ` of part ${lab.lab}${part}`;
    rows.push(sumRow(`Step points${place}`, signedText(ofSteps[position]!)));
  }
  if (capped !== undefined) {
    rows.push(sumRow('The limit for code that can lose data', signedText(ofCap)));
  }
  for (const line of lines.filter(own => isChange(own) && isShown(own))) {
    rows.push(sumRow(nameChange(line), signedText(line.points)));
  }
  const result = `${pointsText(sumOfLines(lines))} of ${pointsText(pointsMost)}`;
  return folded('How these points were calculated', html`<table class="sums"><tbody>${rows}</tbody>
<tfoot>${sumRow(`Lab ${lab.lab}`, result)}</tfoot></table>${stepTables(lab)}
${earlierLabsInWords(lab)}`);
}

export function sumRow(name: Content, points: string): Content {
  return html`<tr><th scope="row">${name}</th><td class="number">${points}</td></tr>`;
}

/** The page rounds each row itself. */
function isShown({kind}: ScoreLine): boolean {
  return kind !== 'rounding';
}

function nameChange(line: ScoreLine): string {
  if (line.kind === 'lateness') return latenessInWords(line.reason);
  if (line.kind === 'adjustment' && line.reason.isRubric) return brief(line.reason.reason, 80);
  return wordLine(line).title;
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
