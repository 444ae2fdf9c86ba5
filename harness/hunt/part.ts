/**
 * The tutor: `play`, `quiz` and `hunt`.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';
import {addTutorCommands} from './tutor-commands';

export const part: Part = {
  name: 'tutor',
  audience: 'students',
  layers: [
    ['harness/play', 'harness/protocols/raft/questions', 'harness/scenario/own-questions.ts'],
    ['harness/quiz'],
    ['harness/hunt'],
  ],
  needs: ['course'],
  addCommands: addTutorCommands,
};
