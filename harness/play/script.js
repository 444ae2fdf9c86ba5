// Sends what a form says and puts the answer in its place; keys go along the story.
// It runs in a browser. play-server.ts hands it out, and page.ts works without it.
import {Idiomorph} from './idiomorph.js';

const game = document.getElementById('game');
const large = document.getElementById('large');
const KEYS = {ArrowRight: 'on', PageDown: 'on', ArrowLeft: 'back', PageUp: 'back'};
/** How long to wait when a request for changes has failed. */
const RETRY_MS = 3000;
/** One after the other: a key that is pressed fast counts as often. */
const queue = {last: Promise.resolve()};

function inTurn(work) {
  queue.last = queue.last.then(work).catch(() => {
    game.querySelector('[role=status]').textContent =
      'Nobody answers. Has play ended in the terminal? Start it again, and open its new address.';
  });
}

async function show(request) {
  const answer = await request;
  Idiomorph.morph(game, await answer.text(), {morphStyle: 'innerHTML'});
  showLatest();
}

function showLatest() {
  const diagram = game.querySelector('.diagram');
  if (diagram !== null) diagram.scrollTop = diagram.scrollHeight;
}

async function send(form) {
  const opensNewScene = 'newScene' in form.dataset;
  await show(fetch(form.action, {
    method: form.method, body: new URLSearchParams(new FormData(form)),
  }));
  if (opensNewScene) scrollTo(0, 0);
}

addEventListener('submit', event => {
  event.preventDefault();
  inTurn(() => send(event.target));
});

// Two quick clicks mean one.
addEventListener('click', event => {
  if (event.detail > 1 && event.target.closest('button') !== null) event.preventDefault();
}, {capture: true});

addEventListener('keydown', event => {
  const way = KEYS[event.key];
  const isWriting = event.target.matches('input:not([type=checkbox]), select');
  if (way === undefined || isWriting || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  inTurn(async () => {
    const button = document.getElementById(way);
    if (button?.disabled === false) await send(button.form);
  });
});

// Cookies are kept by host alone; the port is another one at each start.
large.checked = document.cookie.split('; ').includes('flotilla-type=large');
large.addEventListener('change', () => {
  const seconds = large.checked ? 400 * 24 * 60 * 60 : 0;
  document.cookie = `flotilla-type=large; path=/; samesite=strict; max-age=${seconds}`;
});

showLatest();

/** Waits for the next change of the subject's files: the same story has run on them then. */
async function nextChange(seen) {
  // A page that nobody sees asks for nothing: requests keep some hosts from going to sleep.
  if (document.hidden) {
    await new Promise(shown => addEventListener('visibilitychange', shown, {once: true}));
  }
  const answer = await fetch(`changes?seen=${seen}`);
  if (!answer.ok) throw new Error(`changes: ${answer.status}`);
  return answer.text();
}

async function followChanges() {
  for (let seen = game.dataset.changes; ;) {
    try {
      const changes = await nextChange(seen);
      if (changes !== seen) inTurn(() => show(fetch('game')));
      seen = changes;
    } catch {
      await new Promise(over => setTimeout(over, RETRY_MS));
    }
  }
}

void followChanges();
