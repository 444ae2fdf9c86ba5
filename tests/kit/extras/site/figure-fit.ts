/**
 * Takes each figure of a chapter's page through its states, and measures it.
 *
 * Read next: figure-fit.long.spec.ts.
 */
import type {Locator, Page} from 'playwright-core';

export const WINDOWS = [{width: 1280, height: 600}, {width: 390, height: 664}] as const;

/** The browser runs this function on a figure. It returns what is wrong in the present state. */
const FIND_FAULTS = `figure => {
  const faults = [];
  const box = figure.getBoundingClientRect();
  if (box.height > innerHeight) faults.push('is ' + Math.round(box.height) + ' px high');
  if (box.left < 0 || box.right > innerWidth) faults.push('is wider than the window');
  const root = figure.querySelector('.moving-picture')?.shadowRoot;
  if (!root) return faults;
  const ids = '#ring, #legend, #moves, #grid, #operations, #finding, #rules-off, #log-head, ' +
    '#warning, #notes, #caption, #transport button';
  const parts = [...root.querySelectorAll(ids)]
    .map(part => ({id: part.id, place: part.getBoundingClientRect()}))
    .filter(({place}) => place.height > 0);
  for (const [n, {id, place}] of parts.entries()) {
    if (place.bottom > box.bottom || place.right > box.right) faults.push(id + ' sticks out');
    const covered = parts.slice(n + 1).find(({place: other}) =>
      Math.min(place.bottom, other.bottom) - Math.max(place.top, other.top) > 1 &&
      Math.min(place.right, other.right) - Math.max(place.left, other.left) > 1);
    if (covered) faults.push(id + ' overlaps ' + covered.id);
  }
  const cell = root.querySelector('#grid .entry rect')?.getBoundingClientRect();
  if (cell?.height > 0 && cell.height < 14) faults.push('has cells too low for their text');
  return faults;
}`;

/** This one goes through all steps. A view that has changed its size is drawn again at once. */
const FIND_FAULTS_AT_STEPS = `figure => {
  const findFaults = ${FIND_FAULTS};
  const faults = findFaults(figure);
  const slider = figure.querySelector('.moving-picture')?.shadowRoot.getElementById('time');
  if (!slider) return faults;
  const goTo = step => {
    slider.value = step;
    slider.dispatchEvent(new Event('input'));
    slider.dispatchEvent(new Event('input'));
  };
  const shownStep = slider.value;
  for (let step = 0; step <= Number(slider.max); step++) {
    goTo(step);
    faults.push(...findFaults(figure).map(fault => 'at step ' + (step + 1) + ', ' + fault));
  }
  goTo(shownStep);
  return faults;
}`;

/** On a phone, this finds each question that is not in sight with its picture and its choices. */
const FIND_TALL_QUESTIONS = `[...document.querySelectorAll('.prediction')].flatMap(prediction => {
  const name = prediction.dataset.figure;
  const root = document.querySelector('[data-name=' + name + '] .moving-picture').shadowRoot;
  const tops = [...root.querySelectorAll('#warning, #ring, #grid')]
    .map(part => part.getBoundingClientRect())
    .filter(place => place.height > 0)
    .map(place => place.top);
  const {bottom} = prediction.querySelector('.choices').getBoundingClientRect();
  const height = Math.round(bottom - Math.min(...tops));
  return height > innerHeight ? [name + ' is ' + height + ' px high with its question'] : [];
})`;

/** The page must prefer reduced motion. Returns a line for each fault. */
export async function findMisfits(page: Page): Promise<readonly string[]> {
  await page.waitForSelector('body.ready');
  const misfits: string[] = [];
  const measure = async (figure: Locator, state: string, finder: string): Promise<void> => {
    await figure.evaluate(element => element.setAttribute('data-measured', ''));
    const faults = await page.evaluate<string[]>(`(async () => {
      const figure = document.querySelector('[data-measured]');
      figure.removeAttribute('data-measured');
      await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
      return (${finder})(figure);
    })()`);
    const name = await figure.getAttribute('data-name') ??
      (await figure.locator('img').getAttribute('alt'))?.slice(0, 40);
    misfits.push(...faults.map(fault => `${name}, ${state}: ${fault}`));
  };

  for (const skip of await page.locator('.skip button').all()) await skip.dispatchEvent('click');
  const isPhone = page.viewportSize()!.width === WINDOWS[1].width;
  if (isPhone) misfits.push(...await page.evaluate<string[]>(FIND_TALL_QUESTIONS));
  for (const figure of await page.locator('main figure:visible').all()) {
    await measure(figure, 'in the text', FIND_FAULTS_AT_STEPS);
    if (!await figure.locator('#take-over').isVisible()) continue;
    await figure.locator('#take-over').dispatchEvent('click');
    await figure.locator('#stage.live').waitFor();
    await measure(figure, 'taken over', FIND_FAULTS);
    await figure.locator('#go-back').dispatchEvent('click');
  }
  for (const prediction of await page.locator('.prediction').all()) {
    await prediction.locator('[data-letter=A] button').dispatchEvent('click');
    await measure(prediction.locator('figure'), 'as an outcome', FIND_FAULTS_AT_STEPS);
  }
  return misfits;
}
