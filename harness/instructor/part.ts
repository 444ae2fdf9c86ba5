/**
 * The instructor's part: the students' copy, grading, and the search for similar submissions.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';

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
  needs: ['tutor', 'diagnosis'],
  addCommands: program => (require('./commands') as typeof import('./commands'))
    .addInstructorsCommands(program),
  service: () => (require('../grade/reports/failure-feedback') as
    typeof import('../grade/reports/failure-feedback')).failureFeedback,
  decidesVerdicts: ['harness/grade/engine', 'harness/grade/sandbox', 'harness/grade/verdicts'],
  decidesNoVerdict: {
    'harness/grade/engine/suspected-function.ts': [],
    // These say what a machine lacks, before anybody is graded.
    'harness/grade/sandbox/language-trial.ts': [],
    'harness/grade/sandbox/obstacles.ts': ['harness/grade/sandbox/probe.ts'],
  },
  nondeterministic: {
    'harness/course-folder/course-journal.ts': 'It dates the journal.',
    'harness/course-folder/new-course.ts': 'It draws the secret of a new course.',
    'harness/grade/engine/renewable-host.ts':
      'It notices a process that stays silent.',
    'harness/grade/questions/marking-thread.ts': 'It limits the time for marking an answer.',
    'harness/grade/run': 'It dates the journal, and limits the time of workers.',
    'harness/grade/sandbox/captured.ts': 'It limits the time of a process.',
    'harness/grade/sandbox/memory-watch-thread.ts': 'It polls the memory of processes.',
    'harness/grade/sandbox/place.ts': 'It removes old folders.',
    'harness/grade/sandbox/probe-inside.js':
      'It keeps a process alive to try the sandbox\'s limits.',
    'harness/grade/sandbox/shared-folder.ts': 'It marks cached files as recently used.',
    'harness/grade/verdicts/known-verdicts.ts':
      'It waits for a verdict that another worker is finding.',
    'harness/instructor': 'Commands show progress, limit time and draw secrets.',
  },
};
