/**
 * Shows a lab's page, or another page of the students' copy.
 *
 * Read next: ../lab-pages.ts, which made the HTML; linked-text.ts.
 */
import type {SiteUnit, StartData} from '../site-data';
import {byId, makeTag, paragraph, showNotice} from './elements';
import {linkText} from './linked-text';
import type {Actions} from './linked-text';
import {loadPiece} from './pieces';

export class Reader {
  private readonly pane = byId('page');
  private readonly scrollByPage = new Map<string, number>();
  private shown = '';
  private wanted = '';

  constructor(private readonly site: StartData, private readonly actions: Actions) {}

  async show(unit: SiteUnit, page = unit.page, anchor?: string): Promise<void> {
    this.wanted = page;
    const isFirst = page === this.site.units[0]!.page;
    const markup = isFirst ? this.site.firstPage : (await loadPiece('library')).pages[page];
    if (this.wanted !== page) return;
    if (markup === undefined) {
      showNotice(`This site has no page ${page}.`);
      return this.show(unit);
    }
    if (page !== this.shown) this.fill(page, markup, unit);
    const heading = document.getElementById(`page-${anchor}`);
    if (heading !== null) this.pane.scrollTop = heading.offsetTop;
  }

  scrollToStep(step: number): void {
    const heading = this.pane.querySelector<HTMLElement>(`[id^="page-${step}-"]`);
    if (heading !== null) this.pane.scrollTop = heading.offsetTop - heading.offsetHeight / 2;
  }

  private fill(page: string, markup: string, unit: SiteUnit): void {
    const {pane} = this;
    this.scrollByPage.set(this.shown, pane.scrollTop);
    this.shown = page;
    pane.innerHTML = markup;
    for (const code of pane.querySelectorAll('code:not(a *, summary *)')) {
      code.replaceChildren(...linkText(code.textContent, this.actions));
    }
    // A block that scrolls must be reachable by keyboard.
    for (const block of pane.querySelectorAll('pre')) block.tabIndex = 0;
    if (page !== unit.page) {
      pane.prepend(paragraph(makeTag('a', {href: `#${unit.address}`}, `Back to ${unit.heading}`)));
    }
    pane.append(makeTag('p', {className: 'aside'}, `Flotilla ${this.site.kit} · `,
      makeTag('a', {href: '#HANDOUT.md'}, 'Handout'), ' · ',
      makeTag('a', {href: 'licences.txt', target: '_blank'}, 'Licences')));
    pane.scrollTop = this.scrollByPage.get(page) ?? 0;
  }
}
