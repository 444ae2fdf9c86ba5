/**
 * Says that a course's command has many reports to make, and how far it is.
 *
 * Promises: a command that makes few of them prints nothing. A terminal gets one moving line, and a
 * log gets a line now and then.
 * Read next: report-writer.ts.
 */
import {progress} from '../../../system/progress';
import {grouped} from '../../../world/text-layout';
import type {WrittenFiles} from './written-files';

/** This many pages take several seconds. */
const MANY_REPORTS = 100;

export class WritingProgress {
  private format = '';
  private count = 0;
  private done = 0;
  private hasExplained = false;

  constructor(
    private readonly say: (line: string) => void,
    private readonly written: Pick<WrittenFiles, 'hasKitChanged'>,
  ) {}

  /** @param count is the number of the format's files, or parts of files, that must be made. */
  begin(format: string, count: number): void {
    this.format = format;
    this.count = count;
    this.done = 0;
    if (count < MANY_REPORTS || this.hasExplained) return;
    this.hasExplained = true;
    if (this.written.hasKitChanged) {
      this.say('All pages must be written again, because the kit or Node.js has changed.');
    } else if (format === 'html') {
      this.say(`${grouped(count)} pages must be written.`);
    }
  }

  advance(): void {
    // Damage to a file may show only after the counting.
    if (this.done === this.count) return;
    this.done++;
    const line =
      `Writing the reports (${this.format}): ${grouped(this.done)} of ${grouped(this.count)}`;
    progress.show(this.done < this.count ? line : 'Writing the reports');
    if (!process.stdout.isTTY && this.done % MANY_REPORTS === 0) this.say(`  ${line}`);
  }
}
