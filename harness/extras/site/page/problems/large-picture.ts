/**
 * Opens a run or a lecture in a large dialog, with its logs and legends.
 *
 * Read next: tutor/player/page/small-player.ts, which plays it.
 */
import {byId, makeTag, showDialog} from '../../../../tutor/player/page/elements';
import {showPlayer} from '../lazy-player';
import type {SmallPlayerOptions} from '../lazy-player';
import {loadPiece} from '../pieces';
import type {TestRunner} from '../test-runner';

/** Returns a function that tells whether the picture is still open. */
export function openLargePicture(title: string, options: SmallPlayerOptions): () => boolean {
  const dialog = byId<HTMLDialogElement>('dialog');
  const element = makeTag('div', {id: 'large-picture'});
  showDialog(title, element);
  const mounted = showPlayer(element, {...options, takesFocus: true});
  const isOpen = (): boolean => dialog.open && element.isConnected;
  dialog.addEventListener('close', function endPicture() {
    // The event may belong to the dialog that this one has replaced.
    if (isOpen()) return;
    mounted.destroy();
    dialog.removeEventListener('close', endPicture);
  });
  return isOpen;
}

/** The recording plays until the student's own code has got through the story. */
export async function openLecture(name: string, runner: TestRunner): Promise<void> {
  const recordings = await loadPiece('recordings');
  const {title, runs} = recordings.find(recording => recording.name === name)!;
  const isOpen = openLargePicture(`Recorded: ${title}`, {runs});
  runner.start({kind: 'lecture', name}, answer => {
    if (answer.kind !== 'picture' || answer.picture.claim !== undefined || !isOpen()) return;
    openLargePicture(`Your code: ${title}`, {runs: answer.picture.runs});
  });
}
