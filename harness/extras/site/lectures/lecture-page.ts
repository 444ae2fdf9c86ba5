/**
 * A lecture's page on the site: its player, its neighbours, and what to do afterwards.
 *
 * Promises: the page holds its recording. Its links are relative.
 * Read next: ../page/player/lecture-view.ts; lecture.css.
 */
import {readKitFile} from '../../../parts/kit-files';
import {packRuns, packedElement} from '../../../feedback/picture/packed-run';
import {keyHint} from '../../../feedback/picture/player-keys';
import {cursorAtTime} from '../../../feedback/picture/timeline';
import {
  PAGE_FURNITURE, rulesMarkup, stageMarkup, toolsMarkup,
} from '../../../tutor/player/page/markup';
import {INTRODUCTION} from '../../../tutor/play/syllabus';
import {html} from '../../../feedback/report/markup';
import type {Content, Markup} from '../../../feedback/report/markup';
import {findLectureChapter} from '../chapters/chapter-list';
import type {SiteChapter} from '../chapters/chapter-list';
import {drawRuleReasons} from '../chapters/contents-markup';
import {framePage} from '../page-frame';
import type {SiteIdentity} from '../page-frame';
import type {SiteUnit} from '../site-data';
import {playerStyle} from '../site-pages';
import type {SiteLecture} from './teaching-order';

export type LinkedUnit = Pick<SiteUnit, 'id' | 'address'>;

/** These are the labs and chapters that the site has. */
export interface LectureLinks {
  readonly units: readonly LinkedUnit[];
  readonly chapters: readonly SiteChapter[];
}

interface LectureContext extends LectureLinks {
  readonly site: SiteIdentity;
  readonly lectures: readonly SiteLecture[];
}

const TOOLS = toolsMarkup(html`<button type="button" id="share">Share</button>
  <button type="button" id="show-details"
    title="${keyHint('details')}" aria-pressed="false">Details</button>`);

export function lecturePage(lecture: SiteLecture, context: LectureContext): string {
  const {name, number, title, protocol, runs} = lecture;
  const {site, lectures, units} = context;
  const top = html`<div id="top">
  <div>
    <h1>${title}</h1>
    <p><span translate="no">${protocol}</span> · Lecture ${number} of ${lectures.length}</p>
  </div>
  ${TOOLS}
  <a id="full-page" href="${name}.html" target="_blank">Open the full page</a>
</div>`;
  const offer = runs.every(run => 'story' in run) ? '' : offerLab(lecture, units);
  const state = {cursor: cursorAtTime(runs[0]!.timeline, 0), isIntroduction: name === INTRODUCTION};
  const captions = runs.flatMap(run => run.stops).map(stop => html`<li>${stop.remark}</li>`);
  return framePage(site, {
    title: `${title} · ${protocol} lecture`,
    section: 'lectures',
    toTop: '../',
    scripts: ['player'],
    style: playerStyle() + readKitFile('harness/extras/site/lectures/lecture.css'),
    body: html`<noscript><p class="banner">The picture needs JavaScript. These are its captions.</p>
<ol>${captions}</ol></noscript>
<div id="notice" class="banner" role="alert"></div>
<main id="player" data-page="lecture">
${stageMarkup({size: 'full', top, offer})}
${rulesMarkup(html`<button type="button" id="copy">Copy a link to this run</button>`)}
</main>
${onwardLinks(lecture, context)}
${drawRuleReasons(context.chapters, '../')}
${PAGE_FURNITURE}
${packedElement(packRuns(runs).packed, state)}`,
  });
}

/** A lecture that the model cannot play offers its lab. */
function offerLab({unit: id, protocol}: SiteLecture, units: readonly LinkedUnit[]): Markup {
  const link = labLink(id, units, 'button offer');
  if (link !== undefined) return link;
  const reason = `In lab ${id} you build this part of ${protocol} yourself, and test it in the ` +
    'simulator that made this lecture. This site does not have that lab yet. A course adds it ' +
    'with its release, and "flotilla site" with the option --labs. If you have Flotilla\'s own ' +
    'repository, then "npx flotilla learn FOLDER" there makes a copy with all labs.';
  return html`<button type="button" id="missing-lab" class="offer" data-reason="${reason}"
>Build it in lab ${id}</button>`;
}

function labLink(id: string, units: readonly LinkedUnit[], look: string): Markup | undefined {
  const unit = units.find(found => found.id === id);
  if (unit === undefined) return undefined;
  return html`<a class="${look}" href="../labs.html#${unit.address}">Build it in lab ${id}</a>`;
}

function onwardLinks(lecture: SiteLecture, context: LectureContext): Markup {
  const {lectures} = context;
  const position = lectures.indexOf(lecture);
  const previous = lectures[position - 1];
  const next = lectures[position + 1];
  const gallery = html`<a href="../lectures.html">All lectures</a>`;
  return html`<nav class="onward" aria-label="Course">
  ${previous ? neighbourLink(previous, 'prev') : gallery}
  <div class="practice">${practiceLinks(lecture, context)}</div>
  ${next ? neighbourLink(next, 'next') : gallery}
</nav>`;
}

function neighbourLink({name, title}: SiteLecture, relation: 'prev' | 'next'): Markup {
  const label = relation === 'prev' ? '← Previous lecture' : 'Next lecture →';
  return html`<a rel="${relation}" href="${name}.html"><small>${label}</small> ${title}</a>`;
}

function practiceLinks(lecture: SiteLecture, {units, chapters}: LectureLinks): Content {
  const {modelRule, unit, runs} = lecture;
  const demonstration = modelRule === undefined ? ''
    : html`<a class="button" href="../play.html#break-${modelRule}">See what breaks</a>`;
  const isOffered = !runs.every(run => 'story' in run);
  const chapter = findLectureChapter(lecture, chapters);
  const reading = chapter === undefined ? ''
    : html`<a class="button" href="../${chapter.file}">Read the chapter</a>`;
  return [reading, demonstration, isOffered ? '' : labLink(unit, units, 'button') ?? ''];
}
