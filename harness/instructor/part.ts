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
    // Users' editors and programs find two JSON schemas at this path.
    ['harness/grade'],
    ['harness/instructor/handout'],
    ...[
      'model', 'inputs', 'intake', 'journal', 'people', 'points', 'reports', 'upkeep', 'grader',
      'exams',
    ].map(folder => [`harness/instructor/${folder}`]),
    ['harness/instructor/similarity'],
    ['harness/instructor/course-folder'],
    ['harness/instructor/marking'],
    ['harness/instructor/moodle'],
    ['harness/instructor'],
  ],
  needs: ['tutor', 'diagnosis', 'player'],
  addCommands: program => (require('./commands/commands') as typeof import('./commands/commands'))
    .addInstructorsCommands(program),
  service: () => (require('./grader/full-feedback') as
    typeof import('./grader/full-feedback')).failureFeedback,
  decidesVerdicts: [
    'harness/instructor/grader/engine',
    'harness/instructor/grader/sandbox',
    'harness/instructor/grader/verdicts',
  ],
  decidesNoVerdict: {
    'harness/instructor/grader/engine/direct-stage.ts': [],
    'harness/instructor/grader/engine/direct-suspects.ts': [],
    'harness/instructor/grader/engine/suspected-function.ts': [],
    // The choice of a core changes only the speed.
    'harness/instructor/grader/sandbox/one-core.ts': [],
    // These say what a machine lacks, before anybody is graded.
    'harness/instructor/grader/sandbox/language-trial.ts': [],
    'harness/instructor/grader/sandbox/obstacles.ts': [
      'harness/instructor/grader/sandbox/probe.ts',
      'harness/instructor/grader/sandbox/sandbox.ts',
    ],
  },
  tests: [
    'tests/kit/course-folder',
    'tests/kit/items',
    'tests/kit/grade',
    'tests/kit/handout',
    'tests/kit/moodle',
    'tests/kit/similarity',
  ],
  nondeterministic: {
    'harness/instructor/commands/grade.ts': 'It limits the time that stopping may take.',
    'harness/instructor/course-folder/course-journal.ts': 'It dates the journal.',
    'harness/instructor/course-folder/new-course.ts': 'It draws the secret of a new course.',
    'harness/instructor/journal': 'It dates the journal.',
    'harness/instructor/grader/grade-class.ts': 'It names and dates a run.',
    'harness/instructor/grader/roster-correction.ts': 'It dates the journal.',
    'harness/instructor/grader/run-line.ts': 'It dates the journal.',
    'harness/instructor/grader/timed.ts': 'It times the grading of a submission.',
    'harness/instructor/grader/worker-pool.ts': 'It limits the time of workers.',
    'harness/instructor/marking/browser': 'The page asks now and then whether the command runs.',
    'harness/instructor/moodle/connection.ts': 'It waits while Moodle is busy.',
    'harness/instructor/reports/running-page.ts': 'It shows how long a run has taken.',
    'harness/instructor/grader/sandbox/process-shortage.ts': 'It watches running processes.',
    'harness/instructor/grader/sandbox/memory-watch-thread.ts': 'It polls the memory of processes.',
    'harness/instructor/grader/sandbox/place.ts': 'It removes old folders.',
    'harness/instructor/grader/sandbox/probe-inside.js':
      'It keeps a process alive to try the sandbox\'s limits.',
    'harness/instructor/grader/sandbox/shared-folder.ts': 'It marks cached files as recently used.',
    'harness/instructor/grader/verdicts/known-advice.ts':
      'It waits for a search that another worker is doing.',
    'harness/instructor/grader/verdicts/known-verdicts.ts':
      'It waits for a verdict that another worker is finding.',
    'harness/instructor/upkeep/merge.ts': 'It dates the choice of a policy.',
    'harness/instructor/commands': 'Commands show progress, limit time and draw secrets.',
  },
};
