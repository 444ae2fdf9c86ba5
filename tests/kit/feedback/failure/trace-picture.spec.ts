/** The picture is one file that needs nothing else and hides nothing. */
import {expect} from 'chai';
import {createHash} from 'node:crypto';
import {tracePicture} from '../../../../harness/feedback/failure/trace-picture';
import {safetyStory} from '../report/stories';
import {TraceBuilder, failed, passed} from '../report/trace-builder';

const NASTY = '</title><script>alert("x")</script>&\u001b[2J';

const VOID_ELEMENTS = ['meta', 'link', 'input'];

/** The kit's own script is the last element of the page. */
function withoutScript(page: string): string {
  return page.replace(/<script>\(\(\) => \{\nconst modules[^]*<\/script>/, '');
}

describe('the picture of a trace', () => {
  it('needs no network and no other file', () => {
    const page = tracePicture(safetyStory());

    expect(page).to.include(`content="default-src 'none';`);
    expect(page).to.not.match(/<img|<iframe|@import|\bsrc=|href="(?!data:)|https?:|url\([^#]/);
  });

  it('shows the claim, its facts and the steps that matter', () => {
    const page = withoutScript(tracePicture(safetyStory()));

    expect(page).to.include('"headline">State Machine Safety is broken: S1 and S5 applied');
    expect(page).to.include('npx flotilla replay 4-figure8-7f3a');
    expect(page).to.include('npx flotilla play 4-figure8-7f3a --at <span id="play-at">2015');
    for (const text of ['(entry of term 3)', 'leads term 5', 'State Machine Safety broke here']) {
      expect(page).to.include(text);
    }
  });

  it('stays under 3 MB, whatever servers wrote, and keeps the end of the run', () => {
    const story = new TraceBuilder().boot(['S1', 'S2']);
    for (let n = 0; n < 24_000; n++) {
      const noise = ['a', 'b'].map(salt => createHash('sha512').update(salt + n).digest('base64'));
      story.at(n).timer('S1').effect('S1', {kind: 'log', line: noise.join('')});
    }
    const {trace} = story.add({kind: 'note', box: 'S1', text: 'it broke here'});
    const page = tracePicture(failed({kind: 'safety', claim: 'S1 broke.'}), trace);

    expect(Buffer.byteLength(page)).to.be.within(1_000_000, 3_000_000);
    expect(page).to.include('it broke here').and.include('The first steps are left out');
  });

  it('escapes whatever a server wrote', () => {
    const story = new TraceBuilder().boot(['S1']).send('S1', 'S2', {type: NASTY})
      .effect('S1', {kind: 'log', line: NASTY});
    const page = tracePicture(failed({
      kind: 'safety', claim: NASTY, facts: [{who: NASTY, what: NASTY}],
    }, {trace: story.trace}));

    expect(withoutScript(page)).to.not.include('<script').and.to.not.include('\u001b');
  });

  it('closes every element it opens', () => {
    const page = withoutScript(tracePicture(safetyStory())).replace(/<style>[^]*?<\/style>/, '');
    const open: string[] = [];
    for (const [, closing, name, rest] of page.matchAll(/<(\/?)([a-z]\w*)([^>]*)>/g)) {
      if (closing === '/') expect(name).to.equal(open.pop());
      else if (!rest!.endsWith('/') && !VOID_ELEMENTS.includes(name!)) open.push(name!);
    }
    expect(open).to.deep.equal([]);
  });

  it('is the same for the same run', () => {
    expect(tracePicture(safetyStory())).to.equal(tracePicture(safetyStory()));
  });

  it('can also show a run that passed', () => {
    const story = new TraceBuilder().boot(['S1', 'S2']).timer('S1').changed('S1', {currentTerm: 1});

    expect(tracePicture(passed(), story.trace)).to.include('"headline">Passed: a leader');
  });
});
