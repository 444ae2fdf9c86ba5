/**
 * Brings results/ up to date in a thread, whenever the journal is ahead and has come to rest.
 *
 * Promises: no save waits for it. The files for upload come back only if the course has not
 * changed while they were written.
 * Read next: results-thread.ts; reports/writing/held-uploads.ts.
 */
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import type {Worker} from 'node:worker_threads';
import {FolderInUse} from '../../../system/folder-lock';
import {startKitThread} from '../../../system/kit-thread';
import {conflictedCopies} from '../../course-folder/sharing';
import type {GivenLine} from '../../journal/given';
import {listGivenUpgrades} from '../../reports/former-memory';
import {holdUploads, releaseUploads} from '../../reports/writing/held-uploads';
import {areReportsBehind} from '../../reports/writing/report-stamp';
import type {CourseState, LiveCourse} from './live-course';

const LOOK_EVERY_MS = 1_000;
/** The course has come to rest if this many looks in a row find the same state. */
const LOOKS_AFTER_OWN_SAVE = 2;
/** A second open lab cannot save while this one writes, so it gets time to do that itself. */
const LOOKS_AFTER_OTHER_CHANGE = 5;

export class ResultsFollower {
  private readonly timer = setInterval(() => this.look(), LOOK_EVERY_MS);
  private readonly stopped = new AbortController();
  private readonly looksByState = new WeakMap<CourseState, number>();
  /** The reports of these states were written, or cannot be. */
  private readonly done = new WeakSet<CourseState>();
  private thread: Worker | undefined;
  private writing: Promise<void> | undefined;
  private lastComplaint = '';

  constructor(private readonly live: LiveCourse, private readonly tell: (line: string) => void) {}

  /** The reports may be half written afterwards. The files for upload are then held back. */
  async stop(): Promise<void> {
    clearInterval(this.timer);
    await this.thread?.terminate();
    this.stopped.abort();
    await this.writing;
  }

  private look(): void {
    this.writing ??= this.follow().catch((error: unknown) => this.complain(error as Error))
      .finally(() => {
        this.writing = undefined;
      });
  }

  private async follow(): Promise<void> {
    const state = this.live.read();
    const looks = (this.looksByState.get(state) ?? 0) + 1;
    this.looksByState.set(state, looks);
    const isAtRest = looks >= (state.isOwn ? LOOKS_AFTER_OWN_SAVE : LOOKS_AFTER_OTHER_CHANGE);
    if (!isAtRest || this.done.has(state)) return;
    const {course: {resultsFolder}, journal} = state;
    if (!areReportsBehind(resultsFolder, journal.recordedGrades())) {
      this.done.add(state);
      return;
    }
    // This throws while a grading has the journal's lock. That grading writes the reports itself.
    const needsRecord = fs.existsSync(path.join(resultsFolder, 'lock')) ||
      journal.hasUnrecordedEdits() || conflictedCopies(journal.file).length > 0;
    if (needsRecord) journal.record();
    if (this.live.read() === state) await this.write(state);
  }

  private async write(state: CourseState): Promise<void> {
    const {folder, resultsFolder} = state.course;
    const unlock = this.live.lockReports();
    try {
      this.done.add(state);
      holdUploads(resultsFolder);
      // The thread removes an older kit's files.
      const grades = state.journal.recordedGrades()!;
      this.live.recordGiven(listGivenUpgrades(resultsFolder, grades.journal!.given, grades));
      const given = await this.writeInThread(folder);
      if (this.live.read() === state) {
        this.live.recordGiven(given);
        releaseUploads(resultsFolder);
      }
      this.lastComplaint = '';
    } finally {
      unlock();
    }
  }

  private async writeInThread(folder: string): Promise<readonly GivenLine[]> {
    this.thread ??= startKitThread(path.join(__dirname, 'results-thread.ts'));
    this.thread.postMessage(folder);
    try {
      const answer = await once(this.thread, 'message', {signal: this.stopped.signal});
      return answer[0] as readonly GivenLine[];
    } catch (error) {
      // An error ends the thread.
      this.thread = undefined;
      throw error;
    }
  }

  private complain(error: Error): void {
    const {message} = error;
    const isHarmless = error instanceof FolderInUse || this.stopped.signal.aborted;
    if (isHarmless || message === this.lastComplaint) return;
    this.lastComplaint = message;
    this.tell(`The reports cannot be written: ${message}`);
  }
}
