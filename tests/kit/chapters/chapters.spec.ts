/** The form of the chapters, and the copies that have them. */
import {expect} from 'chai';
import path from 'node:path';
import {choose} from '../../../harness/handout/choice';
import {labPage} from '../../../harness/handout/pages/pages';
import {isKitFile, listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {stepTextsIn, unitsOf} from '../../../harness/feedback/progress/units';
import {html} from '../../../harness/feedback/report/markup';
import {findPredictions} from '../../../harness/extras/site/chapters/predictions';
import {headingAnchor, renderMarkdown} from '../../../harness/extras/site/markdown';
import {shippedLabs} from '../shipped-labs';
import {allPageFigures} from '../../../harness/tools/figures/all-figures';

const IMAGE = /^!\[(.*)\]\(figures\/([\w-]+)\.svg\)$/gm;
const units = unitsOf(shippedLabs(), readKitFile);

function listImages(page: string) {
  return [...readKitFile(page).matchAll(IMAGE)].map(([, alt, name]) => ({alt: alt!, name: name!}));
}

/** Every core lab must have a chapter, and an elective may have one. */
function hasChapter({lab, page}: (typeof units)[number]): boolean {
  return lab.elective === undefined || isKitFile(`${path.posix.dirname(page)}/chapter.md`);
}

describe('a chapter', () => {
  for (const unit of units.filter(hasChapter)) {
    const name = unit.part === undefined ? 'chapter.md' : `${unit.part.letter}-chapter.md`;
    const file = `${path.posix.dirname(unit.page)}/${name}`;

    it(`has predictions with a figure, and a reason for each wrong choice: lab ${unit.id}`, () => {
      const chapter = readKitFile(file);
      const predictions = findPredictions(chapter);
      expect(chapter.match(/\*\*Predict\./g) ?? []).to.have.length(predictions.length);
      for (const {figure, source, choices, answer} of predictions) {
        expect(chapter).to.include(`(figures/${figure}.svg)\n\n${source}`);
        const unexplained = choices.filter(choice => choice.objection === undefined);
        expect(unexplained.map(choice => choice.letter), figure).to.deep.equal([answer]);
      }
    });

    it(`is the first step, which links each prediction: lab ${unit.id}`, () => {
      const [first] = stepTextsIn(readKitFile(unit.page));
      const sections = readKitFile(file).split(/^## /m).filter(text => text.includes('**Predict.'));
      for (const section of sections) {
        expect(first!.text).to.include(`(${name}#${headingAnchor(section.split('\n')[0]!)})`);
      }
    });

    it(`keeps its answers in a copy with less guidance and no answers: lab ${unit.id}`, () => {
      const choice = {...choose('1-7'), guidance: 'less', hasAnswers: false} as const;
      const chapter = readKitFile(file);
      expect(findPredictions(labPage(chapter, choice))).to.deep.equal(findPredictions(chapter));
    });
  }

  it('keeps the address of the step on paper that it has replaced, on the site too', () => {
    const options = {findAddress: () => undefined, drawImage: () => html``, idPrefix: 'page-'};
    for (const {id, page} of units.filter(unit => ['0', '8', '9', '10'].includes(unit.id))) {
      const text = readKitFile(page);
      expect(text, id).to.include('<a id="1-on-paper"></a>\n\n### 1. ');
      expect(renderMarkdown(text, options), id).to.include('<a id="page-1-on-paper">');
    }
  });

  it('links no lab that its copy lacks', () => {
    const page = 'See [commits](../4-commit/README.md#a), and [logs](../1-log/README.md).';
    expect(labPage(page, choose('1-3'))).to.equal('See commits, and [logs](../1-log/README.md).');
  });
});

describe('the figures of the labs', () => {
  it('are each declared, shown once and described, and no file is left over', () => {
    const files: string[] = [];
    for (const {page, figures} of allPageFigures()) {
      const folder = `${path.posix.dirname(page)}/figures`;
      const names = figures.flatMap(figure =>
        'prediction' in figure ? [figure.name, `${figure.name}-outcome`] : [figure.name]);
      const images = listImages(page);
      expect(images.map(image => image.name), page).to.have.members(names);
      for (const {alt, name} of images) expect(alt, name).to.match(/\S/);
      files.push(...names.map(name => `${folder}/${name}.svg`));
      const runs = figures.filter(figure => 'story' in figure);
      files.push(...runs.map(({name}) => `${folder}/${name}.json`));
    }
    const stored = listKitFiles('labs').filter(file => file.includes('/figures/'));
    expect(stored.filter(file => !files.includes(file)), 'no page declares these, so delete them')
      .to.deep.equal([]);
    expect(stored, 'run: npm run refresh figures').to.have.members(files);
  });
});
