/** Mistakes in kv-client.ts that do no harm the first time. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'kv-client.ts', {
  'c-timer-outlives-the-operation': {
    mistake: 'Leaves its timer running after the answer, and reads the request when it rings.',
    harms: 'progress',
    edits: [
      ['      this.wake();\n', ''],
      ['    if (this.open === undefined) return;\n', ''],
    ],
    caughtBy: ['basic'],
    says: /^C1 threw TypeError.* — a client must survive every input/,
  },
  'c-rests-before-each-hint': {
    mistake: 'Pauses before it follows even the first hint.',
    harms: 'nothing',
    edits: [['      this.ask(leaderHint);', '      this.wake(() => this.ask(leaderHint), 20);']],
    caughtBy: ['hints-again'],
    says: /^C1 did not follow the hint in operation 1/,
    hint: /right away, or only after a pause/,
  },
  'c-counts-all-hints': {
    mistake: 'Counts the hints of its whole life, and rests before it follows the fourth.',
    harms: 'nothing',
    edits: [[`
    const {clientId} = this;
    this.hintsFollowed = 0;`, '    const {clientId} = this;']],
    caughtBy: ['hints-again'],
    says: /^C1 did not follow the hint in operation 4/,
    golden: true,
  },
  'c-forgets-who-answered-late': {
    mistake: 'Remembers whom it asked last, and not who answered.',
    harms: 'nothing',
    edits: [['      this.asked = from;\n', '']],
    caughtBy: ['stays-with-the-late'],
    says: /^C1 asked S\d first, though S\d had answered/,
  },
});
