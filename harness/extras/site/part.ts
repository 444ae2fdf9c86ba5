/**
 * The site: static files in which students do the labs in a browser.
 *
 * Read next: parts/declaration.ts.
 */
import {lazily} from '../../cli/command-words';
import type {Part} from '../../parts/declaration';

export const part: Part = {
  name: 'site',
  audience: 'instructors',
  layers: [['harness/extras/site']],
  needs: ['instructor'],
  tests: ['tests/kit/chapters'],
  addCommands: program => program.command('site')
    .description('write a static site in which students do the labs in a browser')
    .argument('<folder>', 'a new folder, or an earlier site to update')
    .option('--labs <labs>', 'such as 1-3 (default: 1-7; in a course, the released labs)')
    .option('--course <folder>', 'use this course\'s last release (default: the course you are in)')
    .option('--copy <folder>', 'use the last release that handout made in this folder')
    .option('--open-on <page>', 'the first page: play (the cluster, by default) or labs')
    .action(lazily(
      () => require('./site-command') as typeof import('./site-command'), 'siteCommand')),
  nondeterministic: {
    'harness/extras/site/page': 'The page waits for pauses in typing, and dates the edits.',
    'harness/extras/site/engine/console': 'It runs a student\'s file in real time.',
    'harness/extras/site/engine/slow-tests.ts': 'It tells the page about a test that takes long.',
    'harness/extras/site/engine/tasks.ts': 'It reports how long the tests took.',
    'harness/extras/site/engine/worker-output.ts': 'It gives the page signs of life.',
  },
};
