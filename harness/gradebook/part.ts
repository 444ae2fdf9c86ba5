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
    ['harness/grade/model'],
    ['harness/grade/intake'],
    ['harness/grade'],
    ...[
      'model', 'inputs', 'journal', 'people', 'points', 'reports', 'upkeep', 'grading', 'exams',
    ].map(folder => [`harness/gradebook/${folder}`]),
    ['harness/gradebook/similarity'],
    ['harness/gradebook/course-folder'],
    ['harness/gradebook/marking'],
    ['harness/gradebook/moodle'],
    ['harness/gradebook'],
  ],
  needs: ['tutor', 'diagnosis', 'player'],
  addCommands: program => (require('./commands/commands') as typeof import('./commands/commands'))
    .addInstructorsCommands(program),
  service: () => (require('../grade/cards/full-feedback') as
    typeof import('../grade/cards/full-feedback')).failureFeedback,
  decidesVerdicts: [
    'harness/grade/engine',
    'harness/grade/sandbox',
    'harness/grade/verdicts',
  ],
  decidesNoVerdict: {
    'harness/grade/engine/direct-stage.ts': [],
    'harness/grade/engine/direct-suspects.ts': [],
    'harness/grade/engine/suspected-function.ts': [],
    // The choice of a core changes only the speed.
    'harness/grade/sandbox/cgroup-limits.ts': [],
    'harness/grade/sandbox/one-core.ts': [],
    // These say what a machine lacks, before anybody is graded.
    'harness/grade/sandbox/language-trial.ts': [],
    'harness/grade/sandbox/obstacles.ts': [
      'harness/grade/sandbox/probe.ts',
      'harness/grade/sandbox/sandbox.ts',
    ],
  },
  nondeterministic: {
    'harness/gradebook/commands/grade/grade.ts': 'It limits the time that stopping may take.',
    'harness/gradebook/course-folder/course-journal.ts': 'It dates the journal.',
    'harness/gradebook/course-folder/new-course.ts': 'It draws the secret of a new course.',
    'harness/gradebook/inputs/lists/yearless-times.ts': 'It refuses a time in the future.',
    'harness/gradebook/journal': 'It dates the journal.',
    'harness/gradebook/grading/grade-class.ts': 'It names and dates a run.',
    'harness/gradebook/grading/roster-correction.ts': 'It dates the journal.',
    'harness/gradebook/grading/run-line.ts': 'It dates the journal.',
    'harness/gradebook/grading/timed.ts': 'It times the grading of a submission.',
    'harness/gradebook/grading/worker-pool.ts': 'It limits the time of workers.',
    'harness/gradebook/marking/browser': 'The page asks now and then whether the command runs.',
    'harness/gradebook/moodle/connection.ts': 'It waits while Moodle is busy.',
    'harness/gradebook/reports/running-page.ts': 'It shows how long a run has taken.',
    'harness/grade/sandbox/process-shortage.ts': 'It watches running processes.',
    'harness/grade/sandbox/memory-watch-thread.ts': 'It polls the memory of processes.',
    'harness/grade/sandbox/place.ts': 'It removes old folders.',
    'harness/grade/sandbox/probe-inside.js':
      'It keeps a process alive to try the sandbox\'s limits.',
    'harness/grade/sandbox/shared-folder.ts': 'It marks cached files as recently used.',
    'harness/grade/verdicts/known-advice.ts':
      'It waits for a search that another worker is doing.',
    'harness/grade/verdicts/known-verdicts.ts':
      'It waits for a verdict that another worker is finding.',
    'harness/gradebook/upkeep/merge.ts': 'It dates the choice of a policy.',
    'harness/gradebook/commands': 'Commands show progress, limit time and draw secrets.',
  },
};
