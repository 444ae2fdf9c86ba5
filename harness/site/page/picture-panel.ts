/**
 * The picture beside the code: a test's run, or a lecture.
 *
 * Read next: ../../picture/embed.js, which draws it.
 */
import {mountPicture} from '../../picture/embed.js';
import type {Picture} from '../engine/messages';
import {byId} from './elements';
import {loadPiece} from './pieces';

export const RECORDED = 'The kit\'s solution, recorded';

export async function findRecording(name: string | undefined): Promise<Picture | undefined> {
  return (await loadPiece('recordings')).find(recording => recording.name === name);
}

export class PicturePanel {
  /** A picture that the student has asked for stays until the next edit. */
  isPinned = false;
  private readonly card = byId<HTMLDetailsElement>('picture-card');
  private mounted: ReturnType<typeof mountPicture> | undefined;
  private shownRuns = '';

  /** An edit that leaves the run as it was does not disturb the picture. */
  show({title, claim, runs}: Picture, {label = 'Test', isLooping = false} = {}): void {
    if (this.isPinned) return;
    byId('picture-title').textContent = `${label}: ${title}`;
    const text = JSON.stringify(runs);
    if (text === this.shownRuns) return;
    this.shownRuns = text;
    this.card.hidden = false;
    this.mounted = mountPicture(byId('picture'), {runs, caption: claim, isLooping});
  }

  /** Plays a picture that the student has asked for, from its start. */
  reveal(picture: Picture, label = 'Test'): void {
    this.clear();
    this.card.open = true;
    this.show(picture, {label});
    this.isPinned = true;
    this.card.scrollIntoView({block: 'nearest'});
  }

  /** A run without a picture leaves the last one, or else shows the lab's lecture. */
  async fallBack(lecture: string | undefined): Promise<void> {
    if (this.isPinned) return;
    const title = byId('picture-title');
    title.textContent = title.textContent.replace(/^Test:/, 'An earlier run:');
    const recording = await findRecording(lecture);
    if (recording !== undefined && this.card.hidden) this.show(recording, {label: RECORDED});
  }

  clear(): void {
    this.isPinned = false;
    this.mounted?.destroy();
    this.shownRuns = '';
    this.card.hidden = true;
  }
}
