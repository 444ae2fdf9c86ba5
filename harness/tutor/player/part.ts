/**
 * The player and the look that the site and the graded pages share.
 *
 * Read next: inline-parts.ts; page/player.ts; parts/declaration.ts.
 */
import type {Part} from '../../parts/declaration';

export const part: Part = {
  name: 'player',
  audience: 'instructors',
  layers: [['harness/tutor/player'], ['harness/tutor/player/page']],
  needs: ['tutor'],
  nondeterministic: {'harness/tutor/player/page':
    'It shows a remark for a while, and notices a delay.'},
};
