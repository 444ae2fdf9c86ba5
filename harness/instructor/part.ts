/**
 * The instructor's part: the students' copy, grading, and the search for similar submissions.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';
import {addInstructorsCommands} from './commands';

export const part: Part = {
  name: 'instructor',
  audience: 'instructors',
  layers: [
    // Hunts plant the mistakes of these tables, and instructors add their own mutants to them.
    ['tests/kit/mutants'],
    ['harness/handout'],
    ['harness/grade'],
    ['harness/similarity'],
    ['harness/course-folder'],
    ['harness/instructor'],
  ],
  needs: ['tutor'],
  addCommands: addInstructorsCommands,
  decidesVerdicts: ['harness/grade/engine', 'harness/grade/sandbox', 'harness/grade/verdicts'],
};
