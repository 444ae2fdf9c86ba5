/**
 * The player's script. It starts the front page, a lecture or a chapter. Any page can also get
 * small players from it.
 *
 * Read next: front-page.ts; lecture-view.ts; small-player.ts.
 */
import {PIECES_GLOBAL} from '../../site-data';
import {startChapter} from '../chapter/chapter-view';
import {reportFailure} from '../elements';
import {FrontPage} from './front-page';
import {LectureView} from './lecture-view';
import {mountPlayer} from './small-player';

const pieces: unknown = Reflect.get(globalThis, PIECES_GLOBAL);
Reflect.set(globalThis, PIECES_GLOBAL, Object.assign(pieces ?? {}, {player: {mountPlayer}}));

const page = document.querySelector<HTMLElement>('main')?.dataset['page'];
if (page === 'front') new FrontPage().start();
if (page === 'chapter') reportFailure(startChapter());
if (page === 'lecture') new LectureView().start();
