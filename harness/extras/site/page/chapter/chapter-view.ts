/**
 * Brings a chapter's page to life: its figures play, and its predictions take an answer.
 *
 * Read next: prediction-form.ts; sequel.ts; ../../chapters/chapter-markup.ts, which made the page.
 */
import {prefersStills} from '../../../../feedback/picture/reduced-motion';
import {unpackJson} from '../../../../feedback/picture/unpacked-runs';
import type {FigureData} from '../../../../tutor/player/figure-data';
import {makeTag} from '../../../../tutor/player/page/elements';
import {mountPlayer} from '../../../../tutor/player/page/small-player';
import {connectToModel} from '../player/cluster-link';
import {SiteStorage} from '../site-storage';
import {StoredPredictions} from '../stored-predictions';
import {startPrediction} from './prediction-form';
import {holdSequel} from './sequel';

/** A prediction whose figure does not play has only its folded answer. */
const OPEN_PREDICTION = '.prediction:not(.revealed):has(.choices button)';

export async function startChapter(): Promise<void> {
  showPlaceInContents();
  const figures = [...document.querySelectorAll<HTMLElement>('figure[data-run]')];
  const predictions = [...document.querySelectorAll<HTMLElement>('.prediction')];
  const recordings = await Promise.all(figures.map(({dataset}) => unpackJson(dataset['run']!)));
  const stored = new StoredPredictions(new SiteStorage());
  const releasesByPrediction = new Map<HTMLElement, () => void>();
  for (const [n, figure] of figures.entries()) {
    const data = recordings[n] as FigureData;
    const {name} = figure.dataset;
    const prediction = predictions.find(({dataset}) => dataset['figure'] === name);
    // A figure that a question is about must not play on to the answer.
    const stops = prediction === undefined ? data.stops : data.stops.slice(0, data.step + 1);
    playInPlace(figure, {...data, stops});
    if (prediction === undefined) continue;
    figure.querySelector('.moving-picture')!.classList.add('asked');
    startPrediction(prediction, stored, ({isNew}) => {
      releasesByPrediction.get(prediction)?.();
      showOutcome(prediction.querySelector('figure')!, data, {isNew});
    });
  }
  addEventListener('beforeprint', openFoldsForPrint);
  for (const prediction of document.querySelectorAll<HTMLElement>(OPEN_PREDICTION)) {
    releasesByPrediction.set(prediction, holdSequel(prediction));
  }
  // The players are not as high as the pictures that they replace.
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
  document.body.classList.add('ready');
}

function openFoldsForPrint(): void {
  const folds = document.querySelectorAll<HTMLDetailsElement>('details:not([open])');
  for (const fold of folds) fold.open = true;
  addEventListener('afterprint', () => {
    for (const fold of folds) fold.open = false;
  }, {once: true});
}

/** The contents beside the text are longer than most windows. */
function showPlaceInContents(): void {
  const contents = document.querySelector('.book > nav')!;
  const entry = contents.querySelector('[aria-current=page]')!.parentElement!;
  if (entry.offsetTop + entry.offsetHeight <= contents.clientHeight) return;
  contents.scrollTop = entry.offsetTop - contents.clientHeight / 4;
}

function showOutcome(
  figure: HTMLElement, data: FigureData, {isNew}: {readonly isNew: boolean},
): void {
  const outcome = playInPlace(figure, data);
  if (!isNew) return outcome.goToStep(Infinity);
  outcome.playOn();
  figure.scrollIntoView({block: 'nearest', behavior: prefersStills() ? 'instant' : 'smooth'});
}

function playInPlace(figure: HTMLElement, data: FigureData): ReturnType<typeof mountPlayer> {
  const element = makeTag('div', {className: 'moving-picture'});
  figure.append(element);
  return mountPlayer(element, {runs: [data], step: data.step, figure: data, connectToModel});
}
