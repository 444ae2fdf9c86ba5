/**
 * The tutor: `play`, `quiz` and `hunt`.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';

export const part: Part = {
  name: 'tutor',
  audience: 'students',
  layers: [
    ['harness/play', 'harness/protocols/raft/questions', 'harness/scenario/own-questions.ts'],
    ['harness/quiz'],
    ['harness/hunt'],
  ],
  needs: ['course'],
  foreignSources: ['harness/play/lectures', 'harness/play/endings', 'harness/play/recorded'],
  addCommands: program => (require('./tutor-commands') as typeof import('./tutor-commands'))
    .addTutorCommands(program),
  nondeterministic: {
    'harness/play/page-server.ts': 'It draws a secret key, and limits how long a request waits.',
    'harness/play/script.js': 'The browser retries a lost connection.',
    'harness/quiz/kept-files.ts': 'It marks cached files as recently used.',
    'harness/quiz/quiz-command.ts': 'It draws a seed if the student names none.',
  },
};
