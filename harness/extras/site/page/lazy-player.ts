/**
 * Puts a small player into a page. Its script loads only when the first one is shown.
 *
 * Read next: tutor/player/page/small-player.ts.
 */
import {reportFailure} from '../../../tutor/player/page/elements';
import {PIECES_GLOBAL} from '../site-data';
import {loadScriptOnce} from './pieces';
import type * as smallPlayer from '../../../tutor/player/page/small-player';
import type {MountedPlayer, SmallPlayerOptions} from '../../../tutor/player/page/small-player';

export type {SmallPlayerOptions};
export type LazyPlayer = Omit<MountedPlayer, 'playOn'>;

/** The result takes commands at once, even while the script is on its way. */
export function showPlayer(element: HTMLElement, options: SmallPlayerOptions): LazyPlayer {
  let {step} = options;
  let isDestroyed = false;
  let mounted: MountedPlayer | undefined;
  reportFailure(loadScriptOnce('player').then(() => {
    const {player} = Reflect.get(globalThis, PIECES_GLOBAL) as {player: typeof smallPlayer};
    if (!isDestroyed) mounted = player.mountPlayer(element, {...options, step});
  }));
  return {
    goToStep(wanted) {
      step = wanted;
      mounted?.goToStep(wanted);
    },
    destroy() {
      isDestroyed = true;
      mounted?.destroy();
    },
  };
}
