/** Draws the line of progress.ts. It is plain JavaScript, so that the thread starts quickly. */
'use strict';
const fs = require('node:fs');
const {places, numbers, text} = require('node:worker_threads').workerData;

const {LOCK, DRAWN_WIDTH, WRITES, IS_MID_LINE, COLUMNS} = places;
const SILENT_MS = 1000;

class Line {
  #writes = 0;
  #wroteAtMs = performance.now();
  #beganAtMs = performance.now();

  /** @param {number} nowMs */
  draw(nowMs) {
    const [task] = Buffer.from(text).toString().split('\0');
    if (task === '') this.#beganAtMs = nowMs;
    if (task === '' || numbers[WRITES] !== this.#writes) this.#wroteAtMs = nowMs;
    this.#writes = numbers[WRITES];
    if (nowMs - this.#wroteAtMs < SILENT_MS || numbers[IS_MID_LINE] === 1) return;
    const seconds = Math.floor((nowMs - this.#beganAtMs) / 1000);
    const line = `  ${task} (${seconds} s)`.padEnd(numbers[DRAWN_WIDTH])
      .slice(0, numbers[COLUMNS] - 1);
    // Windows understands no escape sequences in what a thread writes.
    fs.writeSync(2, `\r${line}`);
    numbers[DRAWN_WIDTH] = line.length;
  }
}

const line = new Line();
setInterval(() => {
  if (Atomics.exchange(numbers, LOCK, 1) === 1) return;
  line.draw(performance.now());
  Atomics.store(numbers, LOCK, 0);
}, 200);
