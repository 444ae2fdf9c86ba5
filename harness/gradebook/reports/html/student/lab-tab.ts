/**
 * One lab of a student: the points, the comments and a card for each problem, beside the code.
 *
 * Promises: every comment on the lab is shown once. It is at its line or on its mistake's card if
 * the page has that, and otherwise below the heading.
 * Read next: problem-card.ts; code-pane.ts; test-list.ts; lab-points.ts.
 */
import {checksumOf} from '../../../../runner/submission/checksum';
import {writeTestCommand} from '../../../../system/test-command';
import {settledPoints} from '../../../../grade/model/grade';
import type {Grade, LabGrade, StaffComment} from '../../../../grade/model/grade';
import {needsUnwrittenCode} from '../../../points/missing-files';
import {hasBrokenFile} from '../../../points/not-loaded';
import {findAnswered, findMistakes} from '../../../points/own-mistakes';
import type {OwnMistake} from '../../../points/own-mistakes';
import {withoutIndent} from '../../../points/marks/typed-text';
import type {StaffGrade} from '../../anonymous-grade';
import {noticesOnBrokenLabs} from '../../broken-earlier';
import {noticesOnUpload} from '../../missing-file-words';
import {CLAIM_LENGTH_MAX, commentPoints, unwrittenInWords} from '../../remarks';
import type {LabCode} from '../code/submitted-code';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, joined, pointsText, signedText} from '../markup';
import {staffNote} from '../prose';
import {attemptList} from './attempt-list';
import {CodePane} from './code-pane';
import {labArithmetic, pointNotes} from './lab-points';
import {problemCard} from './problem-card';
import type {Reader} from './reader';
import {testList} from './test-list';

/** A dash after the place goes too, unless it begins a list. */
const LEADING_PLACE = /^[\w./-]+:\d+(?:[:,]|\s+[-–—](?![^]*\n *[-–—] ))?\s/;

const ANONYMIZED = html`<p class="quiet">While names are hidden, you see no code and nothing that it
printed, threw or returned. The student's own feedback has all of that.</p>`;

interface LabSetting {
  readonly reader: Reader;
  readonly code: LabCode | undefined;
}

export function labTab(grade: StaffGrade, lab: LabGrade, {reader, code}: LabSetting): Content {
  const pane = new CodePane(lab.lab, code);
  const mistakes = findMistakes(lab);
  const comments = (grade.comments ?? []).filter(comment => comment.lab === lab.lab);
  const cards = mistakes.map((mistake, position) => problemCard(mistake, {
    lab, reader, pane,
    isFirst: position === 0,
    comments: comments.filter(comment => findAnswered(comment, mistakes) === mistake),
  }));
  const ofStudent = comments.filter(comment => findAnswered(comment, mistakes) === undefined);
  const points = settledPoints(grade, lab.lab) ?? lab.points;
  // The top of the page has this notice for the newest submission.
  const broken = isOfNewest(grade, lab) ? [] : brokenLabNotices([lab]);
  // The card of unwritten code comes after all mistakes, although it may cost more than they do.
  const unwritten = mistakes.length === 0 ? []
    : unwrittenInWords(lab).map(sentence => pane.linkPlaces(brief(sentence, CLAIM_LENGTH_MAX)));
  const hook = reader.isStaff ? html` data-checksum="${lab.checksum ?? ''}"` : NOTHING;
  // The pane comes last, because the other parts mark its lines.
  return html`<div class="story"${hook}>
<p class="over">Lab ${lab.lab} · ${brief(lab.title, 80)}</p>
<h2><bdi translate="no">${reader.studentName}</bdi>: <span class="count">${
  pointsText(points)} of ${pointsText(lab.pointsMost)}</span></h2>
<p class="lead">${summarise(lab, mistakes)} ${columnsInWords(grade, lab)}</p>
${grade.isAnonymized ? ANONYMIZED : NOTHING}${
  broken.map(notice => html`<p>${notice}</p>`)}${unwritten.map(text => html`<p>${text}</p>`)}
${pointNotes(grade, lab)}${staffComments(ofStudent, pane)}${cards}${unwrittenCard(lab, pane)}
${testList(lab, {reader, pane})}${labArithmetic(grade, lab)}${attemptList(grade, lab.lab)}
</div>${pane.write()}`;
}

export function isOfNewest({digest}: Grade, {checksum}: LabGrade): boolean {
  return checksum === checksumOf(digest);
}

export function brokenLabNotices(labs: readonly LabGrade[]): readonly Content[] {
  return [...noticesOnUpload(labs), ...noticesOnBrokenLabs(labs)]
    .map(({headline, advice}) => html`<b>${headline}</b> ${advice}`);
}

function summarise({scenarios}: LabGrade, mistakes: readonly OwnMistake[]): string {
  const tests = countOf(scenarios.length, 'test');
  const passedCount = scenarios.filter(({verdict}) => verdict === 'passed').length;
  if (scenarios.length === 0) return 'The tests of this lab are not shown.';
  if (passedCount === scenarios.length) return 'Every test passes.';
  // The list of all tests also keeps those that could not run apart from those that failed.
  const notRunCount = scenarios.filter(hasBrokenFile).length;
  const failed = mistakes.map(({failures}) => failures.filter(test => !hasBrokenFile(test)))
    .filter(failures => failures.length > 0);
  const subject = failed.length === 1 ? 'One problem fails' : `${failed.length} problems fail`;
  const sentences = [
    ...notRunCount === 0 ? [] : [`${notRunCount} of ${tests} could not run.`],
    ...failed.length === 0 ? [] : [`${subject} ${failed.flat().length} of ${tests}.`],
  ];
  return sentences.join(' ') || `The code passes ${passedCount} of ${tests}.`;
}

function columnsInWords({columns = []}: Grade, {lab}: LabGrade): string {
  const shown = columns.filter(column => (column.lab ?? lab) === lab);
  return shown.map(({title, points, pointsMost}) =>
    `${brief(title, 60)}: ${pointsText(points)} of ${pointsText(pointsMost)}.`).join(' ');
}

function staffComments(comments: readonly StaffComment[], pane: CodePane): Content {
  const notes: Content[] = [];
  const placed: {readonly line: string; readonly link: Content; readonly points: string}[] = [];
  for (const comment of comments) {
    const {text, place, writtenOn} = comment;
    const points = commentPoints(comment, signedText);
    const about = writtenOn === undefined ? points : `${points}, on ${writtenOn}`;
    const atLine = comment.points === undefined ? withoutPlace(text) : text;
    const link = place && pane.addNote(place, staffNote(`Comment${about}`, atLine));
    if (link !== undefined) placed.push({line: `${place!.file}:${place!.line}`, link, points});
    else if (place === undefined) notes.push(staffNote(`From your instructor${about}`, text));
    else notes.push(staffNote(`On ${brief(place.file, 200)}:${place.line}${about}`, text));
  }
  if (placed.length === 0) return notes;
  const links = [...Map.groupBy(placed, ({line}) => line).values()]
    .map(onLine => html`${onLine[0]!.link}${onLine.map(({points}) => points)}`);
  return html`${notes}<p class="comment"><b>${countOf(placed.length, 'comment')} in the code:</b>
${joined(links, ', ')}</p>`;
}

/** A comment at its line need not begin with 'commit.ts:31'. */
function withoutPlace(text: string): string {
  return withoutIndent(text.replace(LEADING_PLACE, '') || text);
}

/** One missing function keeps many tests waiting, so each is named once. */
function unwrittenCard({name, scenarios}: LabGrade, pane: CodePane): Content {
  const waiting = scenarios.filter(needsUnwrittenCode);
  if (waiting.length === 0) return NOTHING;
  // A run on stand-ins has only the test's section in place of the function.
  const testsByFunction =
    Map.groupBy(waiting, ({reason = ''}) => reason.replace(/^not written yet(: | \(.*)?/, ''));
  const items = [...testsByFunction].map(([place, tests]) => {
    const missing = place !== '' ? pane.linkPlaces(brief(place, 300))
      : html`a function of this lab that is not written yet. Once the earlier labs pass, <code>${
        writeTestCommand({words: [name]})}</code> names it`;
    return html`<li>${countOf(tests.length, 'test needs', 'tests need')} ${missing}.</li>`;
  });
  return html`<article class="card"><h3><span class="quiet" aria-hidden="true">○</span> Some code is
not written yet</h3><ul>${items}</ul></article>`;
}
