/**
 * Remembers the earlier labs that explain no later failure with exactly these files.
 *
 * A student changes one file between two runs, and the tests of earlier labs take seconds.
 * Promises: a lost note costs only time. A note is charged as many events as its tests were, so the
 * rest of the report is the same with and without it.
 * Read next: earlier-labs.ts.
 */
import {fileSystem, hexDigest, notes, path} from '../../../host/surroundings';
import {buildDigest} from '../../../parts/build';

export class PassedLab {
  private readonly note: string;

  /** @param testNames and `files` are all that the verdict depends on, besides the kit. */
  constructor(folder: string, testNames: readonly string[], files: readonly string[]) {
    const texts = files.map(file => [path.basename(file), fileSystem.readText(file)]);
    const key = JSON.stringify([buildDigest(), testNames, texts]);
    this.note = path.join(folder, hexDigest('sha1', [key]));
  }

  /** The events that its tests were charged. Undefined if it is not known to pass. */
  get events(): number | undefined {
    const content = notes.read(this.note);
    return content === undefined ? undefined : Number(content);
  }

  remember(events: number): void {
    notes.write(this.note, String(Math.round(events)));
  }
}
