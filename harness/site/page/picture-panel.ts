/**
 * The picture beside the code: a test's run, or a lecture.
 *
 * Read next: ../../picture/embed.js, which draws it.
 */
import {mountPicture} from '../../picture/embed.js';
import type {Picture} from '../engine/messages';
import {byId} from './elements';

export class PicturePanel {
  /** A picture that the student has asked for stays until the next edit. */
  isPinned = false;
  private readonly card = byId<HTMLDetailsElement>('picture-card');
  private mounted: ReturnType<typeof mountPicture> | undefined;
  private shownRuns = '';

  /** An edit that leaves the run as it was does not disturb the picture. */
  show({title, claim, runs}: Picture): void {
    if (this.isPinned) return;
    byId('picture-title').textContent = title;
    const text = JSON.stringify(runs);
    if (text === this.shownRuns) return;
    this.shownRuns = text;
    this.card.hidden = false;
    this.mounted = mountPicture(byId('picture'), {runs, caption: claim});
  }

  /** Plays a picture that the student has asked for, from its start. */
  reveal(picture: Picture): void {
    this.clear();
    this.card.open = true;
    this.show(picture);
    this.isPinned = true;
    this.card.scrollIntoView({block: 'nearest'});
  }

  markOutdated(): void {
    if (!this.isPinned) byId('picture-title').textContent = 'An earlier run';
  }

  clear(): void {
    this.isPinned = false;
    this.mounted?.destroy();
    this.shownRuns = '';
    this.card.hidden = true;
  }
}
