/**
 * A lecture's page on the site: its recording, its neighbours, and what to do afterwards.
 *
 * Promises: the page works as one file, and only asks for a newer release. Its links are relative.
 * Read next: lecture-script.js; lecture.css.
 */
import path from 'node:path';
import {readKitFile} from '../../parts/kit-files';
import {bundleForBrowser} from '../../picture/browser-bundle';
import {FILE_TRANSPORT, pageAsFile} from '../../picture/file-page';
import {packRuns, packedElement} from '../../picture/packed-run';
import {VIEW_BUTTONS, captionLines, menu, protectNames, timePanel} from '../../picture/panels';
import {NO_FILTER} from '../../picture/step-rows';
import {cursorAtTime} from '../../picture/timeline';
import {gameBoard} from '../../tutor/play/saved-page';
import {INTRODUCTION} from '../../tutor/play/syllabus';
import {html} from '../../report/markup';
import type {Markup} from '../../report/markup';
import {computedOnce} from '../../system/computed-once';
import {headerStyle, siteHeader} from '../page-frame';
import type {SiteIdentity} from '../page-frame';
import type {SiteUnit} from '../site-data';
import {startScript} from '../start-script';
import {lectureSteps} from './step-address';
import {RAFT} from './teaching-order';
import type {SiteLecture} from './teaching-order';

export type LinkedUnit = Pick<SiteUnit, 'id' | 'address'>;

interface LectureContext {
  readonly site: SiteIdentity;
  readonly lectures: readonly SiteLecture[];
  readonly units: readonly LinkedUnit[];
}

/** These are positions in SPEEDS. A newcomer gets more time to read. */
const READING_SPEEDS = {newcomer: 2, usual: 3};
/** The strip of time has this width until the script has measured the page. */
const STRIP_WIDTH_PX = 1312;

const lectureScript =
  computedOnce(() => bundleForBrowser(path.join(__dirname, 'lecture-script.js')));

const SHARE_MENU = menu('share', 'Share', html`
<b>Link to this moment</b>
<code id="moment-link" translate="no"></code>
<button type="button" data-copy="moment-link">Copy link</button>
<b>Embed it in your own page</b>
<code id="embed-code" translate="no"></code>
<button type="button" data-copy="embed-code">Copy code</button>`);

export function lecturePage(lecture: SiteLecture, context: LectureContext): string {
  const {name, number, title, protocol} = lecture;
  const {site, lectures} = context;
  const content = html`<header>
  <div>
    <h1>${title}</h1>
    <p class="quiet"><span translate="no">${protocol}</span> ·
      Lecture ${number} of ${lectures.length}</p>
  </div>
  <nav class="scripted" id="view-buttons" aria-label="View">
    <div>${SHARE_MENU}</div>${VIEW_BUTTONS}
  </nav>
  <a id="full-page" href="${name}.html" target="_blank">Open the full page</a>
</header>
${lecturePlayer(lecture)}
${onwardLinks(lecture, context)}`;
  return pageAsFile(`${title} · ${protocol} lecture · ${site.title}`, content, {
    script: lectureScript(),
    site: {...startScript({toTop: '../'}), version: site.version},
    style: headerStyle() + readKitFile('harness/site/lectures/lecture.css'),
    banner: siteHeader(site.title, {section: 'lectures', toTop: '../'}),
  });
}

/** The introduction waits for its reader, and other lectures start by themselves. */
function lecturePlayer({name, runs}: SiteLecture): Markup {
  const {timeline, stops} = runs[0]!;
  const isIntroduction = name === INTRODUCTION;
  const cursor = cursorAtTime(timeline, 0);
  const showing = {timeline, stops, cursor, filter: NO_FILTER};
  const stepCount = lectureSteps(runs).length;
  const transport = {
    back: FILE_TRANSPORT.back,
    on: html`<button type="button" class="scripted" id="on">Next step ▶</button>`,
    speed: isIntroduction ? READING_SPEEDS.newcomer : READING_SPEEDS.usual,
    more: html`<label class="step-count"><progress id="steps-done" value="1" max="${stepCount}">
      </progress><span>Step <span id="step-number">1</span> of ${stepCount}</span></label>`,
  };
  const caption = captionLines(stops[0]!.remark, protectNames);
  return html`<div class="player ${isIntroduction ? 'introduction' : ''}">
  <p id="bad-address" role="alert" hidden>This lecture has no such step. Here is its start.</p>
  <div class="caption"><div id="caption" role="status">${caption}</div></div>
  ${gameBoard(showing)}
  ${timePanel(showing, STRIP_WIDTH_PX, transport)}
  ${packedElement(packRuns(runs).packed, {cursor, startsRunning: !isIntroduction})}
</div>`;
}

function onwardLinks(lecture: SiteLecture, {lectures, units}: LectureContext): Markup {
  const position = lectures.indexOf(lecture);
  const previous = lectures[position - 1];
  const next = lectures[position + 1];
  const gallery = html`<a href="../lectures.html">All lectures</a>`;
  return html`<nav class="onward" aria-label="Course">
  ${previous ? neighbourLink(previous, 'prev') : gallery}
  <div class="practice">${practiceLinks(lecture, units)}</div>
  ${next ? neighbourLink(next, 'next') : gallery}
</nav>`;
}

function neighbourLink({name, title}: SiteLecture, relation: 'prev' | 'next'): Markup {
  const label = relation === 'prev' ? '← Previous lecture' : 'Next lecture →';
  return html`<a rel="${relation}" href="${name}.html"><small>${label}</small> ${title}</a>`;
}

function practiceLinks(lecture: SiteLecture, units: readonly LinkedUnit[]): readonly Markup[] {
  const links: Markup[] = [];
  const add = (address: string, label: string): void => {
    links.push(html`<a class="button" href="../${address}">${label}</a>`);
  };
  add('play.html', lecture.protocol === RAFT ? 'Try it yourself' : 'Try it yourself, with Raft');
  const {modelRule} = lecture;
  if (modelRule !== undefined) add(`play.html#break-${modelRule}`, 'See what breaks');
  const unit = units.find(({id}) => id === lecture.unit);
  if (unit !== undefined) add(`labs.html#${unit.address}`, `Build it in lab ${unit.id}`);
  return links;
}
