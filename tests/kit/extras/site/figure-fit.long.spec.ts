/** The figures of the book fit a low laptop and a phone, in each of their states. */
import {expect} from 'chai';
import {BOOK_PAGES} from '../../../../harness/handout/book/book-pages';
import {isKitFile, readKitFile} from '../../../../harness/parts/kit-files';
import {listChapters} from '../../../../harness/extras/site/chapters/chapter-list';
import {casesToTest} from '../../full-size';
import {WINDOWS, findMisfits} from './figure-fit';
import {useSite} from './page/player/page-visitor';

const sources = BOOK_PAGES.map(({source}) => source).filter(isKitFile);
const book = new Map(sources.map(source => [source, Buffer.from(readKitFile(source))]));
const PAGES = listChapters(book)
  .filter(({text}) => text.includes('figures/')).map(({file}) => file);

describe('the figures of the book', () => {
  const site = useSite();
  const cases = PAGES.flatMap(address => WINDOWS.map(viewport => ({address, viewport})));
  // Lab 4's figures are the fullest when they are taken over.
  const usual = cases.filter(({address}) => address === 'read/lab-4.html');

  for (const {address, viewport} of casesToTest({usual, full: cases})) {
    it(`fit ${viewport.width}×${viewport.height}: ${address}`, async () => {
      const {page} = await site.open(address, {viewport});
      expect(await findMisfits(page)).to.deep.equal([]);
      expect(await page.locator('main figure').count()).to.be.above(0);
    });
  }
});
