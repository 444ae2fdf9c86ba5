/**
 * Names a picture in a report, with advice on how to open it.
 *
 * Read next: report/output.ts, which knows whether a click opens the picture.
 */
import {output} from '../report/output';

export function describePicture(shownAs: string): string {
  const advice = output.adviseOnPicture?.(shownAs);
  return advice === undefined ? shownAs : `${shownAs} (${advice})`;
}
