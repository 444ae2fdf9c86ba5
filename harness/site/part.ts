/**
 * The site: static files in which students do the labs in a browser.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';

export const part: Part = {
  name: 'site',
  audience: 'instructors',
  layers: [['harness/site']],
  needs: ['instructor'],
};
