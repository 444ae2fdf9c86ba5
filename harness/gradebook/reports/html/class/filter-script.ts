/**
 * The script of a class's table: it sorts the rows, hides those that a reader did not ask for, and
 * tells medians and averages of those that are left.
 *
 * It is a text, since it runs in the page and not here. Promises: it makes no HTML, loads nothing
 * and stores nothing; what is chosen stands in the address behind '#', as in
 * '#group=Tuesday&lab=5&state=late'. A link to a place on the page shows the whole page.
 * Figures are those of class-figures.ts. After the event 'redrawn' it takes over a new table.
 * Read next: class-filters.ts, for the form; ../page.ts, which allows this script by its hash.
 */
import {INPUT_METHOD_KEY_CODE} from '../../../../feedback/picture/input-method';

export const FILTER_SCRIPT = `'use strict';
const form = document.querySelector('form.filters');
const fields = [...form.elements].filter(field => field.matches('input, select'));
const heading = document.getElementById('submissions');
const title = heading.textContent;
const plain = text => text.normalize('NFKD').replace(/\\p{M}/gu, '').toLowerCase();
let rows, figures, texts, sorting;

function isIn(row, state, lab) {
  return row.dataset.states.split(' ').some(mark => {
    const [name, where] = mark.split(':');
    return name === state && (lab === '' || where === undefined || where === lab);
  });
}

function isAskedFor(row, {find, group = '', lab, state}) {
  return plain(find).split(/\\s+/).every(word => texts.get(row).includes(word))
    && (group === '' || row.dataset.group.split('\\n').includes(group))
    && (lab + state === '' || isIn(row, state || 'graded', lab));
}

const pointsText = points => String(Math.round(Math.round(points * 1e6) / 1e4) / 100);
const FIGURES = {
  median(points) {
    const sorted = [...points].sort((a, b) => a - b);
    const middle = sorted.length / 2;
    const low = sorted[Math.ceil(middle) - 1];
    return pointsText((low + (sorted[Math.floor(middle)] ?? low)) / 2);
  },
  average: points => pointsText(points.reduce((sum, one) => sum + one, 0) / points.length),
};

// Points and the most there were, of each who was graded.
function figureOf(name, graded) {
  if (graded.length === 0) return '–';
  if (name === 'full') {
    return graded.filter(([points, most]) => most > 0 && points >= most).length + ' of '
      + graded.length;
  }
  if (graded.every(([, most]) => most === graded[0][1])) {
    return FIGURES[name](graded.map(([points]) => points));
  }
  const shares = graded.map(([points, most]) => (most === 0 ? 0 : 100 * points / most));
  return Math.round(FIGURES[name](shares)) + '%';
}

function tell(shown, isAll) {
  const points = shown.flatMap(({dataset}) =>
    Array(Number(dataset.students)).fill(JSON.parse(dataset.points)));
  const count = document.querySelector('.figures .shown');
  const noun = points.length === 1 ? ' student' : ' students';
  if (count !== null) count.textContent = points.length + noun;
  heading.textContent = isAll ? title : 'Submissions shown';
  for (const line of figures) {
    line.hidden = isAll || shown.length === 0;
    [...line.querySelectorAll('td.number')].forEach((cell, column) => {
      cell.textContent = figureOf(line.dataset.figure,
        points.flatMap(one => (one[column] === null ? [] : [one[column]])));
    });
  }
}

function show() {
  const asked = Object.fromEntries(fields.map(({name, value}) => [name, value.trim()]));
  const chosen = Object.entries(asked).filter(([, value]) => value !== '');
  // The page of a lab lists everybody, and its states are those in that lab.
  asked.lab ??= asked.state === '' ? '' : form.dataset.lab;
  for (const row of rows) row.hidden = !isAskedFor(row, asked);
  const shown = rows.filter(row => !row.hidden);
  tell(shown, chosen.length === 0);
  form.elements.count.value = chosen.length === 0 ? '' : shown.length + ' of ' + rows.length;
  return new URLSearchParams(chosen).toString();
}

// The first column has names, and each other one its place in data-points.
function sortBy(cell, column, isDown) {
  sorting = {title: cell.textContent, isDown};
  for (const other of cell.parentElement.cells) other.ariaSort = null;
  cell.ariaSort = isDown ? 'descending' : 'ascending';
  const keys = new Map(rows.map(row => [row, column === 0 ? plain(row.cells[0].textContent)
    : JSON.parse(row.dataset.points)[column - 1]?.[0] ?? -1]));
  const compare = (a, b) => Number(keys.get(a) > keys.get(b)) - Number(keys.get(a) < keys.get(b));
  const sorted = [...rows].sort((a, b) => (isDown ? compare(b, a) : compare(a, b)));
  document.querySelector('table.class > tbody').append(...sorted);
}

function takeTable() {
  rows = [...document.querySelectorAll('table.class > tbody > tr')];
  figures = [...document.querySelectorAll('table.class > thead > tr.figures')];
  texts = new Map(rows.map(row => [row, plain(row.dataset.find)]));
  document.querySelectorAll('table.class th.sorts').forEach((cell, column) => {
    const button = Object.assign(document.createElement('button'), {type: 'button'});
    button.append(...cell.childNodes);
    button.onclick = () =>
      sortBy(cell, column, cell.ariaSort === null ? column > 0 : cell.ariaSort === 'ascending');
    cell.append(button);
    if (cell.textContent === sorting?.title) sortBy(cell, column, sorting.isDown);
  });
}

function choose() {
  const address = show();
  history.replaceState(null, '', address === '' ? location.pathname + location.search
    : '#' + address);
}

function readAddress() {
  const place = location.hash.slice(1);
  const asked = new URLSearchParams(place.includes('=') ? place : '');
  const ownLab = form.dataset.lab;
  if (ownLab !== '' && (asked.get('lab') ?? ownLab) !== ownLab) {
    location.replace('all.html' + location.hash);
  }
  for (const field of fields) {
    field.value = asked.get(field.name) ?? '';
    if (field.selectedIndex === -1) field.value = '';
  }
  return show() !== '';
}

takeTable();
addEventListener('redrawn', () => {
  takeTable();
  show();
});
form.addEventListener('input', choose);
form.addEventListener('reset', () => setTimeout(choose));
form.addEventListener('submit', event => event.preventDefault());
form.addEventListener('keydown', event => {
  if (event.isComposing || event.keyCode === ${INPUT_METHOD_KEY_CODE}) return;
  if (event.key === 'Escape') form.reset();
});
addEventListener('hashchange', () => {
  if (readAddress()) heading.scrollIntoView();
});
document.getElementById('find').addEventListener('click', event => {
  event.preventDefault();
  heading.scrollIntoView();
  form.elements.find.focus();
});
form.hidden = false;
if (readAddress() && history.state === null) heading.scrollIntoView();
// A page that renews itself goes back to where it was left.
const {field, tableY} = history.state ?? {};
form.elements[field]?.focus({preventScroll: true});
if (tableY !== undefined) {
  scrollBy(0, document.querySelector('table.class').getBoundingClientRect().y - tableY);
  history.replaceState({}, '');
}
for (const event of ['keydown', 'pointerdown', 'wheel']) {
  addEventListener(event, () => { history.scrollRestoration = 'auto'; }, {once: true});
}
`;
