/**
 * What pages of grades are made of: the kit's markup, and points as people write them.
 *
 * Read next: page.ts; feedback/report/markup.ts.
 */
import {roundPoints} from '../../../grade/model/grade';

export * from '../../../feedback/report/markup';

/** Points without useless noughts: 7, 7.5, 0.25. */
export function pointsText(points: number): string {
  return String(roundPoints(points)).replace('-', '−');
}

/** Returns '+2', '−0.5' or '0'. */
export function signedText(points: number): string {
  return roundPoints(points) > 0 ? `+${pointsText(points)}` : pointsText(points);
}
