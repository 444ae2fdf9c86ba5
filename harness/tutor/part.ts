/**
 * The tutor: `play`, `quiz` and `hunt`. It also serves the pictures of a watch.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';

export const part: Part = {
  name: 'tutor',
  audience: 'students',
  layers: [
    ['harness/tutor/play', 'harness/protocols/raft/questions', 'harness/scenario/own-questions.ts'],
    ['harness/tutor/quiz'],
    ['harness/tutor/hunt'],
    ['harness/tutor'],
  ],
  needs: ['labs'],
  foreignSources: [
    'harness/tutor/play/lectures',
    'harness/tutor/play/endings',
    'harness/tutor/play/recorded',
  ],
  addCommands: program => (require('./tutor-commands') as typeof import('./tutor-commands'))
    .addTutorCommands(program),
  service: () => (require('./picture-server') as typeof import('./picture-server')).PictureServer,
  nondeterministic: {
    'harness/tutor/play/keyed-server.ts': 'It draws a secret key.',
    'harness/tutor/play/page-server.ts': 'It limits how long a request waits.',
    'harness/tutor/play/script.js': 'The browser retries a lost connection.',
    'harness/tutor/quiz/kept-files.ts': 'It marks cached files as recently used.',
    'harness/tutor/quiz/quiz-command.ts': 'It draws a seed if the student names none.',
  },
};
