/**
 * Every figure of the labs' pages equals its run, and so does every prediction's answer.
 *
 * `npm run refresh figures` draws them again. Its --grep takes a page's path.
 */
import {expect} from 'chai';
import path from 'node:path';
import {readKitFile} from '../../../harness/parts/kit-files';
import {findPredictions} from '../../../harness/extras/site/chapters/predictions';
import {allPageFigures} from '../../../harness/tools/figures/all-figures';
import {drawSketch, drawStill} from '../../../harness/tools/figures/draw-still';
import type {RunFigure} from '../../../harness/tools/figures/figure';
import {recordFigure} from '../../../harness/tools/figures/record-figure';
import {describeStale, isFresh, refreshFile} from '../house/refresh/fresh-files';

/** A figure is too large for a diff. */
function expectFresh(page: string, name: string, text: string): void {
  const file = path.join(path.dirname(page), 'figures', name);
  refreshFile('figures', file, text);
  expect(isFresh(file, text), describeStale('figures', file)).to.equal(true);
}

async function checkRun(page: string, figure: RunFigure): Promise<void> {
  const {name, prediction} = figure;
  const {data, shown, outcome} = await recordFigure(figure);
  const pictures = new Map([[name, drawStill(data, data.step)]]);
  if (prediction) pictures.set(`${name}-outcome`, drawStill(data, data.stops.length - 1));
  for (const [file, picture] of pictures) expectFresh(page, `${file}.svg`, picture);
  expectFresh(page, `${name}.json`, `${JSON.stringify(data)}\n`);
  expect(figure.shows(shown), `the picture has\n${shown.describe()}\n`).to.equal(true);
  expect([...pictures.values()].join().match(/>[^<]*…</g), 'cut texts').to.equal(null);

  const written = findPredictions(readKitFile(page)).find(found => found.figure === name);
  expect(written?.choices.map(({letter}) => letter), 'the choices on the page')
    .to.deep.equal(prediction && Object.keys(prediction.choices));
  if (prediction === undefined) return;
  expect(data.step, 'a prediction is about later steps').to.be.below(data.stops.length - 1);
  const trueLetters = Object.keys(prediction.choices)
    .filter(letter => prediction.choices[letter]!(outcome));
  expect(trueLetters, `the run ends with\n${outcome.describe()}\n`).to.eql([written!.answer]);
}

for (const {page, figures} of allPageFigures()) {
  describe(`the figures of ${page}`, () => {
    for (const figure of figures) {
      it(`equal their declaration: ${figure.name}`, async () => {
        if ('story' in figure) await checkRun(page, figure);
        else expectFresh(page, `${figure.name}.svg`, drawSketch(figure));
      });
    }
  });
}
