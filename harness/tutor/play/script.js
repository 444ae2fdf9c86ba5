/**
 * The script of `play`, `hunt` and `quiz`. It sends what a form says, puts the answer in its place,
 * and lets the cluster run. Except for Run and the moving views, the pages work without it.
 *
 * Read next: feedback/picture/viewer.js, which draws the views; page-server.ts, which hands it out.
 */
'use strict';
const {cursorAtTime} = require('../../feedback/picture/timeline');
const {Viewer, byId, readingMs, showRunning, targetElement} =
  require('../../feedback/picture/viewer');

/** @import {PlayerActions} from '../../feedback/picture/player-keys' */
/** @import {DrawnFlight} from '../../feedback/picture/timeline' */
/** @typedef {FormData | Record<string, string>} Fields */
/** @typedef {HTMLInputElement & {typedFor?: string}} TypedInput */

/** The time to wait when a request for changes has failed. */
const RETRY_MS = 3000;
/** Run asks for the next piece while it shows one of this real length. */
const PIECE_MS = 300;
const MARKED_MS = 30;
const IDLE_SPEED = 400;
/** These attributes are the person's, and an answer does not change them. */
const OWN_ATTRIBUTES = ['open', 'hidden', 'aria-pressed'];
const MORPHING = {morphStyle: 'innerHTML', callbacks: {
  /** @type {(old: Element) => boolean} */
  beforeNodeMorphed: old => !old.matches?.('[data-view], [data-own]'),
  /** @type {(name: string, node: TypedInput) => boolean} */
  beforeAttributeUpdated: (name, node) => !OWN_ATTRIBUTES.includes(name) &&
    !(name === 'value' && node.name === 'written' && node.typedFor === node.ariaLabel),
}};

class ServedPage {
  game = byId('game');
  /**
   * Requests go out one after the other, so a key that is pressed fast counts as often.
   * @type {Promise<unknown>}
   */
  queue = Promise.resolve();
  requests = 0;
  latestShown = 0;
  /**
   * The run that is on, if any. A run that is dropped does not show its next piece.
   * @type {{isDropped: boolean} | undefined}
   */
  run = undefined;
  /** @type {string | undefined} */
  chosen = undefined;
  /** @type {InstanceType<typeof Viewer>} */
  viewer = new Viewer({
    put: (view, html) => Idiomorph.morph(view, html, {morphStyle: 'innerHTML'}),
    onGrab: () => this.dropRun(), onMoved: () => this.goToCursor(),
    listActions: () => this.listActions(),
  });

  start() {
    const {viewer} = this;
    addEventListener('submit', event => this.submit(event));
    addEventListener('click', event => this.click(event), {capture: true});
    // Dots move, so a click on one may end beside it.
    addEventListener('pointerdown', event => this.point(event));
    addEventListener('input', event => {
      const input = /** @type {TypedInput} */ (event.target);
      input.typedFor = input.ariaLabel;
    });
    void this.inTurn(async () => {
      await this.load();
      if (viewer.timeline !== undefined) viewer.show(viewer.state.cursor);
      document.body.classList.add('ready');
    });
    void this.followChanges();
  }

  /**
   * @template Result
   * @param {() => Promise<Result>} work
   */
  inTurn(work) {
    const done = this.queue.then(work);
    this.queue = done.catch(() => {
      this.setRunning(false);
      this.game.querySelector('[role=status]')?.replaceChildren('The connection is lost. ' +
        'Run the command again in your terminal, and open its new address.');
    });
    return done.catch(/** @returns {undefined} */ () => undefined);
  }

  /**
   * @param {string} action
   * @param {Fields} [fields]
   */
  async ask(action, fields) {
    const number = ++this.requests;
    // A browser takes a form's data here too, although its types do not say so.
    const body = new URLSearchParams(/** @type {Record<string, string>} */ (fields));
    const answer = await fetch(action, fields && {method: 'post', body});
    if (!answer.ok) throw new Error(`${action}: ${answer.status}`);
    return {number, html: await answer.text()};
  }

  /**
   * Puts an answer into the page, unless a later one is there already. It moves no view.
   * @param {{number: number, html: string} | undefined} answer
   */
  async take(answer) {
    if (answer === undefined || answer.number < this.latestShown) return false;
    this.latestShown = answer.number;
    Idiomorph.morph(this.game, answer.html, MORPHING);
    await this.load();
    return true;
  }

  async load() {
    const chosen = this.showChosen();
    await this.viewer.load();
    this.viewer.ringOptions = {switchable: this.viewer.state.switchable, chosen};
  }

  /**
   * Sends a request, and moves the views to where it has led.
   * @param {string} action
   * @param {Fields} [fields]
   */
  async send(action, fields) {
    const {viewer} = this;
    const from = viewer.state.cursor;
    if (!await this.take(await this.ask(action, fields)) || viewer.timeline === undefined) return;
    const {cursor} = viewer.state;
    const isForward = /(^|\/)(act|on|choose)$/.test(action) && cursor.atMs > from?.atMs;
    if (!isForward || this.run !== undefined) return viewer.show(cursor);
    viewer.show(from);
    void viewer.glideToStop(cursor);
  }

  /** The game follows the views. A moment within an act stays in sight. */
  goToCursor() {
    const {viewer, viewer: {cursor}} = this;
    if (byId('run') === null) return Promise.resolve();
    return this.inTurn(async () => {
      if (!await this.take(await this.ask('time', {ms: String(cursor.atMs)}))) return;
      const reached = viewer.state.cursor;
      viewer.show(viewer.cursor !== cursor ? viewer.cursor
        : reached.event === cursor.event || reached.atMs < cursor.atMs ? reached : cursor);
    });
  }

  /** @param {boolean} isWanted */
  setRunning(isWanted) {
    if (isWanted === (this.run !== undefined)) return;
    this.run = isWanted ? {isDropped: false} : undefined;
    showRunning(isWanted);
    if (isWanted) void this.keepRunning(this.run);
  }

  /** Stops Run at the moment that is shown. The game itself is a little further. */
  dropRun() {
    if (this.run === undefined) return;
    this.run.isDropped = true;
    this.setRunning(false);
    this.viewer.halt();
  }

  /** @param {{isDropped: boolean}} run */
  async keepRunning(run) {
    const {viewer} = this;
    // Nothing moves before the first message, so that time passes quickly.
    const speed = () => Math.max(viewer.speed, viewer.timeline.flights.length > 0 ? 0 : IDLE_SPEED);
    const askForPiece = () => this.inTurn(() =>
      this.ask('run', {ms: String(Math.max(1, Math.round(speed() * PIECE_MS / 1000)))}));
    /** @param {number} atMs */
    const sinceOf = atMs => cursorAtTime(viewer.timeline, atMs - MARKED_MS).event;
    for (let next = askForPiece(); next !== undefined;) {
      const isGiven = viewer.state.isGivenAhead;
      const answer = await next;
      if (run.isDropped) return;
      const isTaken = await this.take(answer);
      const {cursor, stopsRun, isGivenAhead, remark} = viewer.state;
      if (this.run === run && (stopsRun || (isGiven && !isGivenAhead))) this.setRunning(false);
      next = this.run === run && !isGiven ? askForPiece() : undefined;
      const virtualMs = Math.max(0, cursor.atMs - viewer.cursor.atMs);
      const isTold = isGiven && remark !== undefined;
      if (isTaken && isTold) await viewer.glideToStop(cursor);
      else if (isTaken) await viewer.glide(cursor, 1000 * virtualMs / speed(), sinceOf);
      if (isTold && this.run === run) await viewer.wait(readingMs(remark, viewer.speed));
      if (this.run === run) next ??= askForPiece();
    }
    // A running page has only the latest events.
    if (this.run === undefined && !run.isDropped) void this.inTurn(() => this.send('game'));
  }

  /** Shows the buttons of one server, at first of a leader, and returns its name. */
  showChosen() {
    const servers = [...this.game.querySelectorAll('.server')];
    const shown =
      byId(`server-${this.chosen}`) ?? this.game.querySelector('[data-role=leader]') ?? servers[0];
    for (const server of servers) {
      server.toggleAttribute('hidden', server !== shown);
      const button = byId(server.id.replace('server', 'choose'));
      button.setAttribute('aria-pressed', String(server === shown));
    }
    return shown?.id.replace('server-', '');
  }

  /**
   * Marks the row of a message whose dot was clicked. A running cluster pauses at that moment.
   * @param {DrawnFlight} flight
   */
  async pick({from, to, text}) {
    if (this.run !== undefined) {
      this.dropRun();
      await this.goToCursor();
    }
    const begins = `${from} → ${to} ${text.replace(/…$/, '')}`;
    const rows = /** @type {HTMLElement[]} */ ([...this.game.querySelectorAll('#under-way > li')]);
    const picked = rows.find(row => row.dataset.message.startsWith(begins));
    for (const row of rows) row.classList.toggle('picked', row === picked);
    // The list is hidden on a calm page, so there a click delivers the message.
    if (picked?.offsetParent === null) return picked.querySelector('button')?.click();
    picked?.scrollIntoView({block: 'nearest'});
    picked?.querySelector('button')?.focus();
  }

  /** @returns {Partial<PlayerActions>} */
  listActions() {
    if (byId('run') === null) return this.listQuizActions();
    return {
      playOrPause: () => this.setRunning(this.run === undefined),
      step: direction => this.press(direction > 0 ? 'on' : 'back'),
      jump: place => place === 'end' ? this.press('end') : this.goToStart(),
    };
  }

  /**
   * After an answer, a step forward leads to the next question, unless the slider has the focus.
   * @returns {Partial<PlayerActions>}
   */
  listQuizActions() {
    const hasRun = byId('time') !== null && this.viewer.timeline !== undefined;
    const leadsOn = byId('on') !== null && document.activeElement.id !== 'time';
    if (!hasRun && !leadsOn) return {};
    return {
      step: direction => {
        if (leadsOn && direction > 0) this.press('on');
        else if (hasRun) this.viewer.stepBy(direction);
      },
    };
  }

  goToStart() {
    this.setRunning(false);
    void this.inTurn(() => this.send('go', {place: '0'}));
  }

  /**
   * Sends the form of a button, as that is once the earlier requests are answered.
   * @param {string} id
   */
  press(id) {
    this.setRunning(false);
    void this.inTurn(async () => {
      const {disabled, form} = /** @type {HTMLButtonElement} */ (byId(id)) ?? {disabled: true};
      if (!disabled) await this.send(form.action, new FormData(form));
    });
  }

  /** @param {SubmitEvent} event */
  submit(event) {
    const form = /** @type {HTMLFormElement} */ (event.target);
    if (form.id === 'filter') return;
    event.preventDefault();
    const [action, fields] = [form.action, new FormData(form)];
    if (!action.endsWith('/act')) this.setRunning(false);
    form.closest('.menu')?.removeAttribute('open');
    void this.inTurn(async () => {
      await this.send(action, fields);
      if (action.endsWith('/next')) scrollTo(0, 0);
    });
  }

  /** @param {MouseEvent} event */
  click(event) {
    const button = targetElement(event).closest('button');
    // Two quick clicks on an act mean one.
    if (event.detail > 1 && button?.form && !['on', 'back'].includes(button.id)) {
      event.preventDefault();
    }
    if (button?.id === 'run') this.setRunning(this.run === undefined);
    const name = targetElement(event).closest('[data-server]')?.getAttribute('data-server');
    if (name === undefined || targetElement(event).closest('[data-line]') !== null) return;
    this.chosen = name;
    if (!document.body.classList.contains('presenting')) this.viewer.showDetails(true);
    this.viewer.ringOptions = {...this.viewer.ringOptions, chosen: this.showChosen()};
    this.viewer.draw();
  }

  /** @param {PointerEvent} event */
  point(event) {
    const line = targetElement(event).closest('[data-line]')?.getAttribute('data-line');
    const position = targetElement(event).closest('[data-flight]')?.getAttribute('data-flight');
    const flight = this.viewer.timeline?.flights[Number(position)];
    if (event.button !== 0 || (line ?? flight) === undefined) return;
    event.preventDefault();
    if (line === undefined) void this.pick(flight);
    else void this.inTurn(() => this.send('act', {line}));
  }

  async followChanges() {
    for (let seen = this.game.dataset.changes; ;) {
      try {
        const changes = await nextChange(seen);
        if (changes !== seen) void this.inTurn(() => this.send('game'));
        seen = changes;
      } catch {
        await new Promise(over => setTimeout(over, RETRY_MS));
      }
    }
  }
}

/**
 * Waits for the next change of the subject's files: the same story has run on them then.
 * @param {string} seen
 */
async function nextChange(seen) {
  // A page that nobody sees asks for nothing: requests keep some hosts from going to sleep.
  if (document.hidden) {
    await new Promise(shown => addEventListener('visibilitychange', shown, {once: true}));
  }
  const answer = await fetch(`changes?seen=${seen}`);
  if (!answer.ok) throw new Error(`changes: ${answer.status}`);
  return answer.text();
}

new ServedPage().start();
