/**
 * Names a picture in a report, with advice on how to open it.
 *
 * Read next: output.ts, which knows whether a click opens the picture.
 */
import {output} from './output';

export function describePicture(shownAs: string): string {
  const advice = output.adviseOnPicture?.(shownAs);
  return advice === undefined ? shownAs : `${shownAs} (${advice})`;
}
