/**
 * The player's script. It starts the front page, a lecture or a chapter. Any page can also get
 * small players from it.
 *
 * Read next: front-page.ts; lecture-view.ts; tutor/player/page/small-player.ts.
 */
import {reportFailure} from '../../../../tutor/player/page/elements';
import {mountPlayer} from '../../../../tutor/player/page/small-player';
import {PIECES_GLOBAL} from '../../site-data';
import {startChapter} from '../chapter/chapter-view';
import {connectToModel} from './cluster-link';
import {FrontPage} from './front-page';
import {LectureView} from './lecture-view';

const player: {mountPlayer: typeof mountPlayer} =
  {mountPlayer: (element, options) => mountPlayer(element, {...options, connectToModel})};
const pieces: unknown = Reflect.get(globalThis, PIECES_GLOBAL);
Reflect.set(globalThis, PIECES_GLOBAL, Object.assign(pieces ?? {}, {player}));

const page = document.querySelector<HTMLElement>('main')?.dataset['page'];
if (page === 'front') new FrontPage().start();
if (page === 'chapter') reportFailure(startChapter());
if (page === 'lecture') new LectureView().start();
