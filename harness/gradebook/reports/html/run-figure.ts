/**
 * The run of a failure: a still picture, which the site's player replaces if scripts are on.
 *
 * The picture is an image, in which a browser runs no script, follows no link and loads nothing.
 * Read next: tutor/player/page/graded-player.ts; ../../../grade/cards/graded-cards.ts, which makes
 * both.
 */
import type {ScenarioGrade} from '../../../grade/model/grade';
import {CLAIM_LENGTH_MAX} from '../remarks';
import type {Content} from './markup';
import {NOTHING, brief, html} from './markup';
import {scrolling} from './page';

const PICTURE_BYTES_MAX = 250_000;
const RECORDING = /^[A-Za-z0-9+/=]{1,250000}$/;

export type DrawnRun = Pick<ScenarioGrade, 'title' | 'reason' | 'card' | 'picture' | 'recording'>;

export function runFigure(
  {picture, recording = '', reason = '', title}: DrawnRun, size: 'small' | 'large',
): Content {
  if (picture === undefined) return NOTHING;
  const bytes = Buffer.byteLength(picture);
  if (bytes > PICTURE_BYTES_MAX || !picture.trimStart().startsWith('<svg')) {
    return html`<p class="quiet">Its picture cannot be shown (${bytes} bytes).</p>`;
  }
  const playable = !RECORDING.test(recording) ? NOTHING : html` data-recording="${recording}"
data-size="${size}" data-claim="${brief(reason, CLAIM_LENGTH_MAX)}"`;
  const image = html`<img src="data:image/svg+xml;base64,${Buffer.from(picture).toString('base64')}"
alt="The servers at the moment of the failure, and the steps that led there.">`;
  return html`<figure class="run ${size}"${playable}>${
    scrolling(`Picture: ${brief(title, 300)}`, image)}<figcaption>The moment of the failure, and the
steps that led there. A solid frame marks an entry that its server knows to be committed. An arrow
that ends in a cross is a message that never arrived.</figcaption></figure>`;
}
