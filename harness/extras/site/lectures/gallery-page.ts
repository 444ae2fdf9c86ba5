/**
 * The gallery: a card for each lecture, in chapters. It needs no script.
 *
 * Read next: gallery.css; teaching-order.ts.
 */
import {readKitFile} from '../../../parts/kit-files';
import {VIEWS} from '../../../feedback/picture/panels';
import {NO_FILTER} from '../../../feedback/picture/step-rows';
import {cursorAtTime} from '../../../feedback/picture/timeline';
import {VIEW_STYLE} from '../../../feedback/picture/view-style';
import {INTRODUCTION} from '../../../tutor/play/syllabus';
import {constant, html} from '../../../feedback/report/markup';
import type {Markup} from '../../../feedback/report/markup';
import {framePage} from '../page-frame';
import type {SiteIdentity} from '../page-frame';
import {lectureSteps} from './step-address';
import type {SiteLecture} from './teaching-order';

const COVER_SIZE = {width: 340, height: 220};

export function galleryPage(site: SiteIdentity, lectures: readonly SiteLecture[]): string {
  const headings = new Set(lectures.map(lecture => lecture.chapter));
  const chapters = [...headings].map(heading => {
    const cards = lectures.filter(lecture => lecture.chapter === heading).map(lectureCard);
    return html`<section><h2>${heading}</h2><ol class="cards">${cards}</ol></section>`;
  });
  return framePage(site, {
    title: 'Raft lectures',
    section: 'lectures',
    style: VIEW_STYLE + readKitFile('harness/extras/site/lectures/gallery.css'),
    body: html`<main class="gallery">
  <h1>Learn Raft, one step at a time.</h1>
  <p class="intro">${lectures.length} short lectures. Each is a run of real servers in a simulator,
    with a caption for every step.</p>
  ${chapters}
</main>`,
  });
}

function lectureCard(lecture: SiteLecture): Markup {
  const {name, number, title, summary, protocol, cover, runs} = lecture;
  const isFeatured = name === INTRODUCTION;
  const views = isFeatured ? ['ring', 'grid'] as const : [cover.view];
  const pictures = views.map(view => drawCover(lecture, view));
  return html`<li class="card ${isFeatured ? 'featured' : ''}">
  <div class="cover" aria-hidden="true" translate="no">${pictures}</div>
  <div class="about">
    <p class="facts">Lecture ${number} · <span translate="no">${protocol}</span> ·
      ${lectureSteps(runs).length} steps</p>
    <h3><a href="watch/${name}.html">${title}</a></h3>
    <p>${summary}</p>
    ${isFeatured ? html`<span class="button primary" aria-hidden="true">Start →</span>` : ''}
  </div>
</li>`;
}

function drawCover({runs, cover}: SiteLecture, view: 'ring' | 'grid'): Markup {
  const {timeline, stops} = runs[0]!;
  const stop = stops.find(({remark}) => remark.includes(cover.caption)) ?? stops.at(-1)!;
  const cursor = cursorAtTime(timeline, stop.atMs);
  const picture = VIEWS[view]({timeline, cursor, filter: NO_FILTER}, COVER_SIZE);
  // The ids of a view would repeat from card to card.
  return constant(String(picture).replace(/ id="[^"]*"/g, ''));
}
