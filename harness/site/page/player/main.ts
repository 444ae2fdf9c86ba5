/**
 * The player's script. It starts the front page or a lecture, and offers small players to any page.
 *
 * Read next: front-page.ts; lecture-view.ts; small-player.ts.
 */
import {PIECES_GLOBAL} from '../../site-data';
import {FrontPage} from './front-page';
import {LectureView} from './lecture-view';
import {mountPlayer} from './small-player';

const pieces: unknown = Reflect.get(globalThis, PIECES_GLOBAL);
Reflect.set(globalThis, PIECES_GLOBAL, Object.assign(pieces ?? {}, {player: {mountPlayer}}));

const page = document.querySelector<HTMLElement>('main#player')?.dataset['page'];
if (page === 'front') new FrontPage().start();
if (page === 'lecture') new LectureView().start();
