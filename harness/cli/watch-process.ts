/**
 * The process behind `--watch`: runs the labs whenever it is told to.
 *
 * Promises: nothing of a subject outlives a run, since each has a host and a subject of its own. If
 * a file of the kit changed, or memory fills up, another process takes over.
 * Read next: watch.ts, the other side.
 */
import fs from 'node:fs';
import {isOfPackage} from '../host/of-package';
import {stackMapper} from '../host/register.js';
import {USUAL_TERMINAL_ROWS} from '../feedback/report/look';
import {output} from '../feedback/report/output';
import type {LastRun} from '../runner/test-run';
import {progress} from '../system/progress';
import {explain} from './main';
import {runOnce} from './test';
import type {RunEnded, WatchedRun} from './watch';
import {ServedPictures} from '../runner/watch-pictures';
import type {PictureAddress} from '../runner/watch-pictures';
import {WatchRoute} from './watch-route';

const MEMORY_MOST = 1_500_000_000;
const beganMs = Date.now();

stackMapper.keepNoMaps();
progress.start();

const pictures = new ServedPictures(request => process.send?.(request));
// The output of a pipe may be read when the watch has ended, so it names the files.
if (output.isTerminal()) output.pictureLinks = pictures;

class WatchedRuns {
  private readonly lastRun: LastRun = {};
  private stopper = new AbortController();
  private route: WatchRoute | undefined;

  async run(asked: WatchedRun): Promise<void> {
    if (isOutdated()) return end('outdated');
    this.stopper = new AbortController();
    const {signal} = this.stopper;
    this.lastRun.signal = signal;
    try {
      await this.follow(this.route ??= new WatchRoute(asked));
    } catch (error) {
      if (error === signal.reason) process.stdout.write('\nSaved again: starting over.\n\n');
      else explain(error, 'flotilla test --help');
    }
    progress.hide();
    // All that was printed comes before what the other process prints next.
    process.stdout.write('', () => end('over'));
  }

  /** No run is repeated for one save, even if the records cannot be saved. */
  private async follow(route: WatchRoute): Promise<void> {
    const seen = new Set<string>();
    const names: string[] = [];
    let run: WatchedRun | undefined = route.start();
    while (run !== undefined && !seen.has(JSON.stringify(run))) {
      const {words, options, runner}: WatchedRun = run;
      const step = options.step === undefined ? '' : `, step ${options.step}`;
      if (seen.size > 0) process.stdout.write(`\nMoving on to ${words[0]}${step}.\n\n`);
      seen.add(JSON.stringify(run));
      names.push(`${words[0]}${step}`);
      this.lastRun.movesOn = route.movesOn;
      const hasPassed = await loadRunner(runner)(words, options, performance.now(), this.lastRun);
      run = route.after(hasPassed, this.lastRun.progress);
      if (run !== undefined) delete this.lastRun.verdicts;
    }
    if (names.length > 1) repeatSuccess(names.at(-2)!, names.at(-1)!);
  }

  readonly take = (message: WatchedRun | PictureAddress | 'overtaken'): void => {
    if (message === 'overtaken') this.stopper.abort();
    else if ('pictureAddress' in message) pictures.take(message);
    else void this.run(message);
  };
}

/**
 * In a short terminal, the next step's failure pushes the success off the screen, and the fix looks
 * like a mistake. This text has no line end, so it takes the empty row above "Waiting for a save".
 */
function repeatSuccess(passed: string, current: string): void {
  const {rows = Infinity} = output.size() ?? {};
  if (!output.isTerminal() || rows >= USUAL_TERMINAL_ROWS) return;
  process.stdout.write(`You have passed ${passed}. The lines above are about ${current}.`);
}

function loadRunner(runner: WatchedRun['runner']): typeof runOnce {
  if (runner === undefined) return runOnce;
  return (require(runner.module) as Record<string, typeof runOnce>)[runner.name]!;
}

/** Whether it holds what another process would read anew. */
function isOutdated(): boolean {
  return process.memoryUsage().rss > MEMORY_MOST ||
    Object.keys(require.cache).some(file => !isOfPackage(file) && isNewer(file));
}

function isNewer(file: string): boolean {
  const stats = fs.statSync(file, {throwIfNoEntry: false});
  // Files of another clock or time zone may be of the future, and newer than any process.
  return stats === undefined || stats.mtimeMs > beganMs && stats.mtimeMs <= Date.now();
}

function end(how: RunEnded): void {
  process.send?.(how, () => {
    if (how === 'outdated') process.exit(0);
  });
}

// Whoever read, or told it to run, has gone.
process.stdout.on('error', () => process.exit(0));
process.on('disconnect', () => process.exit(0));
process.on('message', new WatchedRuns().take);
