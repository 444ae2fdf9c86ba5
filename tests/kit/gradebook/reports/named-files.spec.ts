/** Files that were taken by a near name are named wherever their student or instructor reads. */
import {expect} from 'chai';
import {summaryOf} from '../../../../harness/gradebook/reports/formats/summary';
import {foundLab, foundLine, madeRun, standingFrom} from '../grading/made-grades';
import {pagesOf, textOf} from './html/made-pages';

const RENAMED = 'log (1).ts was taken as log.ts';
const UNCLEAR = 'there is no terms.ts, but Terms.ts and TERMS.ts: none was taken';

describe('a file with a near name', () => {
  const {grades} = standingFrom(madeRun(['ada', 'ben', 'eve'], {labs: [1]}),
    foundLine('ada', [foundLab(1, 5)], {found: {renamedFiles: [RENAMED]}}),
    foundLine('ben', [foundLab(1, 5)], {found: {unclearFiles: [UNCLEAR]}}),
    foundLine('eve', [foundLab(1, 5)]));
  const pages = pagesOf(grades);
  const textIn = (page: string): string => textOf(pages.get(page) ?? '');

  it('is named on its student\'s page and in the summary', () => {
    expect(textIn('feedback/ada.html')).to.include(`${RENAMED}.`);
    expect(summaryOf(grades[0]!, {showsTotal: true})).to.include(`${RENAMED}.`);
    expect(textIn('feedback/ben.html')).to.include('There is no terms.ts, but Terms.ts and TERMS');
    expect(textIn('feedback/eve.html')).to.not.include('taken');
  });

  it('needs a look on the page of the class only if several may be meant', () => {
    const text = textIn('report/index.html');
    expect(text).to.include('unclear which file counts').and.include(`ben : ${UNCLEAR}`)
      .and.not.include(RENAMED);
  });
});
