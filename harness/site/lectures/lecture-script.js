/**
 * The script of a lecture's page. It keeps the address at the moment that is shown.
 *
 * With `?embed` in its address, the page is compact and waits for its reader.
 * Read next: picture/file-player.js; step-address.ts.
 */
'use strict';
const {FilePlayer} = require('../../picture/file-player');
const {cursorAtTime} = require('../../picture/timeline');
const {byId} = require('../../picture/viewer');
const {html} = require('../../report/markup');
const {lectureSteps, readStepAddress, stepNumber, writeStepAddress} = require('./step-address');

const isEmbedded = new URLSearchParams(location.search).has('embed');

class LecturePlayer extends FilePlayer {
  /** @override */
  showOpening() {
    addEventListener('hashchange', () => this.followAddress());
    document.querySelector('#share summary')?.addEventListener('click', () => this.followAddress());
    if (isEmbedded) this.viewer.showDetails(false);
    if (isEmbedded || location.hash !== '') this.followAddress();
    else super.showOpening();
  }

  /** Pauses at the moment that the address names. */
  followAddress() {
    const {viewer} = this;
    const moment = readStepAddress(viewer.runs, location.hash);
    const isDamaged = moment === undefined && location.hash !== '';
    const {run, stop, atMs} = moment ?? lectureSteps(viewer.runs)[0];
    this.setRunning(false);
    viewer.shown = run;
    this.stop = stop;
    const {target} = this.cursorsOfStop();
    viewer.show(target.atMs === atMs ? target : cursorAtTime(viewer.timeline, atMs));
    this.findStop();
    byId('bad-address').hidden = !isDamaged;
  }

  /** @override */
  findStop() {
    super.findStop();
    this.showPosition(this.viewer.cursor.atMs);
  }

  /**
   * @override
   * @param {1 | -1} by
   */
  goToStop(by) {
    const arrival = super.goToStop(by);
    this.showPosition(this.stops[this.stop].atMs);
    return arrival;
  }

  /** @param {number} atMs */
  showPosition(atMs) {
    const {runs, shown} = this.viewer;
    const moment = {run: shown, stop: this.stop, atMs};
    const number = stepNumber(runs, moment);
    byId('step-number').textContent = String(number);
    byId('steps-done').setAttribute('value', String(number));
    byId('bad-address').hidden = true;
    document.body.classList.toggle('finished', number === lectureSteps(runs).length);
    showAddress(atMs === 0 && number === 1 ? '' : writeStepAddress(runs, moment));
  }
}

/** @param {string} hash */
function showAddress(hash) {
  const address = new URL(location.href);
  address.search = '';
  address.hash = hash;
  byId('full-page').setAttribute('href', address.href);
  if (isEmbedded) return;
  if (hash !== location.hash) history.replaceState(null, '', address);
  byId('moment-link').textContent = address.href;
  address.search = 'embed';
  byId('embed-code').textContent = String(html`<iframe src="${address.href}"
title="${document.title}" width="100%" height="560" style="border: 0"></iframe>`);
}

if (isEmbedded) {
  document.body.classList.add('embedded');
  byId('view-buttons').remove();
}
void new LecturePlayer().start();
