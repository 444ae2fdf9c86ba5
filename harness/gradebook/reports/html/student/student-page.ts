/**
 * One student's page, for the staff or for the student: a tab for each lab, and one for the total.
 *
 * Promises: the student's version is made from the grade that feedback.ts lets them see, and from
 * their own files. It leads to no other page. The tabs work without scripts.
 * Read next: lab-tab.ts; total-tab.ts; student-style.ts.
 */
import {replayCommandFor} from '../../../../scenario/token';
import type {AskedAbout} from '../../../model/asked-about';
import {awaitedTimeSentences} from '../../../../grade/model/awaiting-time';
import {settledPoints} from '../../../../grade/model/grade';
import type {Grade, LabGrade} from '../../../../grade/model/grade';
import {waitsForSandbox} from '../../../../grade/model/sandbox-identity';
import {listPartNotices} from '../../assignment-part';
import type {AssignmentPart} from '../../assignment-part';
import {describeUnseenTests, feedbackOf, hasUnseenTests} from '../../feedback';
import type {ReportContext} from '../../formats/report-maker';
import {refusalSentences} from '../../lab-states';
import {NOT_GRADED_YET, findWorstProblem} from '../../remarks';
import {staffReplayCommand} from '../../staff-replay';
import {nameForStaff, nameOf, shortLabName} from '../class-view';
import type {Entry} from '../class-view';
import type {SubmittedCode} from '../code/submitted-code';
import {FLAG_WORDS} from '../flags';
import type {FlaggedSubject} from '../flags';
import type {Content} from '../markup';
import {NOTHING, brief, html, pointsText} from '../markup';
import {page} from '../page';
import {interviewPart} from './interview-part';
import {brokenLabNotices, isOfNewest, labTab} from './lab-tab';
import type {Reader} from './reader';
import {STUDENT_SCRIPT} from './student-script';
import {STUDENT_STYLE} from './student-style';
import {detailsTab, totalTab} from './total-tab';

export interface PageSetting extends Pick<ReportContext, 'kit' | 'course'> {
  readonly code: SubmittedCode;
}

export interface StaffSetting extends PageSetting {
  readonly previous: Entry | undefined;
  readonly next: Entry | undefined;
  readonly asked: AskedAbout | undefined;
}

interface Tab {
  readonly id: string;
  readonly label: Content;
  readonly content: Content;
}

const STUDENT: Omit<Reader, 'studentName'> = {
  isStaff: false,
  replayCommand: (_lab, {token}) => token && replayCommandFor(brief(token, 200)),
};

export function staffPage(entry: Entry, setting: StaffSetting): string {
  const {grade, flags} = entry;
  const {previous, next, asked} = setting;
  const reader: Reader = {
    isStaff: true,
    studentName: nameForStaff(entry),
    replayCommand: (lab, test) => staffReplayCommand(grade, lab, test, setting),
  };
  const questions = asked === undefined ? []
    : [{id: 'questions', label: 'Questions', content: interviewPart(asked)}];
  return framePage(grade, setting, {
    title: reader.studentName,
    back: html`<a href="../index.html">← The class</a>`,
    controls: [neighbourLink(previous, 'previous'), neighbourLink(next, 'next')],
    notices: listNotices(grade, flags),
    tabs: [...gradeTabs(grade, reader, setting), ...questions],
  });
}

export function feedbackPage(grade: Grade, setting: PageSetting): string {
  const seen = feedbackOf(grade);
  const reader = {...STUDENT, studentName: nameOf(seen), lacksTests: hasUnseenTests(grade)};
  return framePage(seen, setting, {
    title: `Feedback: ${nameOf(seen)}`,
    notices: [...listNotices(seen, []), ...unseenNotice(grade, seen)],
    tabs: gradeTabs(seen, reader, setting),
  });
}

/** An assignment's part has no total, so the last tab has only details. */
export function partPage(part: AssignmentPart, setting: PageSetting): string {
  const seen = feedbackOf(part);
  const reader = {...STUDENT, studentName: nameOf(seen)};
  const details = {id: 'details', label: 'Details', content: detailsTab(part, seen, reader)};
  return framePage(seen, setting, {
    title: `Feedback: ${nameOf(seen)}`,
    notices: [
      ...listPartNotices(part).map(notice => html`<li>${notice}</li>`),
      ...listNotices(seen, []), ...unseenNotice(part, seen),
    ],
    tabs: [...labTabs(seen, reader, setting), details],
  });
}

function unseenNotice(whole: Grade, seen: Grade): readonly Content[] {
  const text = describeUnseenTests(whole, seen);
  return text === undefined ? [] : [html`<li>${text}</li>`];
}

function gradeTabs(grade: Grade, reader: Reader, setting: PageSetting): readonly Tab[] {
  const total = {
    id: 'total', label: `Total · ${pointsText(grade.total)}`, content: totalTab(grade, reader),
  };
  return [...labTabs(grade, reader, setting), total];
}

function labTabs(grade: Grade, reader: Reader, {code}: PageSetting): readonly Tab[] {
  return grade.labs.map(lab => {
    const hasComments = grade.comments?.some(comment => comment.lab === lab.lab) === true;
    const points = pointsText(settledPoints(grade, lab.lab) ?? lab.points);
    const mark = html`<span class="accent" role="img" aria-label="with comments"> ●</span>`;
    return {
      id: `lab-${lab.lab}`,
      label: html`${shortLabName(lab)} · ${points}${hasComments ? mark : NOTHING}`,
      content: labTab(grade, lab, {reader, code: code.ofLab(grade, lab)}),
    };
  });
}

function framePage(grade: Grade, {kit, course}: PageSetting, parts: {
  readonly title: string; readonly back?: Content; readonly controls?: Content;
  readonly notices: readonly Content[]; readonly tabs: readonly Tab[];
}): string {
  const {title, back = NOTHING, controls, notices, tabs} = parts;
  const opening = findOpeningLab(grade);
  const openingId = opening === undefined ? tabs[0]!.id : `lab-${opening.lab}`;
  const look = ({id}: Tab): string => (id === openingId ? 'tab opening' : 'tab');
  const links = tabs.map(tab => html`<a class="${look(tab)}" href="#${tab.id}">${tab.label}</a>`);
  const sections = tabs.map(tab =>
    html`<section class="${look(tab)}" id="${tab.id}">${tab.content}</section>\n`);
  return page({
    title, kit, controls,
    brand: course && brief(course.name, 60),
    style: STUDENT_STYLE,
    scripts: [STUDENT_SCRIPT],
    navigation: html`${back}<span id="tab-links">${links}</span>`,
    main: html`<h1 class="unseen"><bdi translate="no">${nameOf(grade)}</bdi></h1>
${notices.length === 0 ? NOTHING : html`<ul class="notices">${notices}</ul>`}
<div id="tabs">${sections}</div>`,
  });
}

/** The page opens on the newest submission: on its worst problem, or else its last begun lab. */
function findOpeningLab(grade: Grade): LabGrade | undefined {
  const ofNewest = grade.labs.filter(lab => isOfNewest(grade, lab));
  const candidates = ofNewest.length > 0 ? ofNewest : grade.labs;
  const lastBegun = candidates.findLast(({scenarios}) =>
    scenarios.some(({verdict}) => verdict !== 'not written'));
  return findWorstProblem({labs: candidates})?.lab ?? lastBegun ?? candidates[0];
}

function neighbourLink(entry: Entry | undefined, side: 'previous' | 'next'): Content {
  if (entry === undefined) return NOTHING;
  const name = html`<bdi translate="no">${nameForStaff(entry, 24)}</bdi>`;
  return html`<a class="button neighbour" href="${entry.file}.html">${
    side === 'previous' ? html`← ${name}` : html`${name} →`}</a>`;
}

/** These concern the whole grade, so they are above every tab. */
function listNotices(grade: Grade, flags: readonly FlaggedSubject[]): readonly Content[] {
  const notices: Content[] =
    refusalSentences(grade).map(refusal => html`<li class="refused">⊘ ${brief(refusal, 600)}</li>`);
  notices.push(...awaitedTimeSentences(grade).map(sentence => html`<li>${sentence}</li>`));
  if (grade.held !== undefined) {
    notices.push(html`<li><b>Held back:</b> ${brief(grade.held, 600)}
<span class="quiet">No gradebook has this grade, and its student has no page.</span></li>`);
  }
  // A refusal is above, and a file that does not load has a card.
  for (const {flag, detail} of flags.filter(own => !['refused', 'compile'].includes(own.flag))) {
    const {mark, word} = FLAG_WORDS[flag];
    notices.push(html`<li><b>${mark} Needs a look, ${word}:</b> ${brief(detail, 1000)}</li>`);
  }
  if (flags.length === 0 && grade.slips.some(waitsForSandbox)) {
    notices.push(html`<li>${NOT_GRADED_YET}</li>`);
  }
  const errors = grade.slips.filter(slip => !waitsForSandbox(slip));
  if (flags.length === 0 && errors.length > 0) {
    notices.push(html`<li><b>⚙ The grader itself failed</b>, which costs no points:
${brief(errors.join('; '), 1000)}</li>`);
  }
  if (grade.override !== undefined) {
    notices.push(html`<li><b>Set by the instructor:</b> ${pointsText(grade.override.points)} points.
${brief(grade.override.why, 600)}</li>`);
  }
  const broken = brokenLabNotices(grade.labs.filter(lab => isOfNewest(grade, lab)));
  return [...notices, ...broken.map(notice => html`<li>${notice}</li>`)];
}
