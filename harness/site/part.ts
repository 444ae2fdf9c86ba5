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
  nondeterministic: {
    'harness/site/engine/tasks.ts': 'It reports how long the tests took.',
    'harness/site/engine/worker-output.ts': 'It gives the page signs of life.',
  },
};
