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
    says: /^C1 did not follow leaderHint in operation 1/,
    hint: /right away, or only after a pause/,
  },
  'c-no-timer-after-a-hint': {
    mistake: 'Sets no timer when it follows the first hint of an operation.',
    harms: 'progress',
    edits: [[
      '      this.ask(leaderHint);',
      '      this.ask(leaderHint);\n      if (this.hintsFollowed === 1) this.wake();',
    ]],
    caughtBy: ['silence-after-refusal-1'],
    says: /^No retry within 3000ms of virtual time: C1 asked S2 after a refusal/,
    hint: /the leader that a refusal names, does it set a timer/,
    golden: true,
  },
  'c-no-timer-after-a-pause': {
    mistake: 'Sets no timer when it asks the next server after a pause.',
    harms: 'progress',
    edits: [[
      '() => this.askNext(), this.side.requestTimeoutMs * REST_SHARE',
      '() => { this.askNext(); this.wake(); }, this.side.requestTimeoutMs * REST_SHARE',
    ]],
    caughtBy: ['silence-after-refusal-2'],
    says: /^No retry within 3000ms of virtual time: C1 asked S2 after a refusal/,
    hint: /the next server after a pause, does it set a timer/,
  },
  'c-late-results-stop-the-timer': {
    mistake: 'Stops its timer before it checks which operation the results answer.',
    harms: 'progress',
    edits: [['const {open, clientId} = this;', 'const {open, clientId} = this;\n    this.wake();']],
    caughtBy: ['silence-after-late-results'],
    says: /C1 stopped asking when results of its previous operation arrived/,
    hint: /before it stops the timer/,
  },
  'c-counts-all-hints': {
    mistake: 'Counts the hints of its whole life, and rests before it follows the fourth.',
    harms: 'nothing',
    edits: [[`
    const {clientId} = this;
    this.hintsFollowed = 0;`, '    const {clientId} = this;']],
    caughtBy: ['hints-again'],
    says: /^C1 did not follow leaderHint in operation 4/,
    golden: true,
  },
  'c-forgets-who-answered-late': {
    mistake: 'Remembers whom it asked last, and not who answered.',
    harms: 'nothing',
    edits: [['      this.asked = from;\n', '']],
    caughtBy: ['stays-with-the-late'],
    says: /^C1 asked S\d first, though S\d had answered/,
  },
  'c-one-of-a-hundred-ids': {
    mistake: 'Draws its clientId from a hundred values.',
    harms: 'data',
    edits: [['Math.random().toString(36).slice(2, 10)', 'Math.floor(Math.random() * 100)']],
    caughtBy: ['own-ids'],
    says: /reused its old clientId/,
  },
  'c-one-id-for-the-module': {
    mistake: 'Draws one clientId when its file is loaded, for all clients of the process.',
    harms: 'data',
    edits: [
      ['`${side.self}-${Math.random().toString(36).slice(2, 10)}`', 'CLIENT_ID'],
      ['const REST_SHARE', 'const CLIENT_ID = crypto.randomUUID();\nconst REST_SHARE'],
    ],
    caughtBy: ['two-clients'],
    says: /^C2 and C3 both have the clientId/,
    golden: true,
  },
  'c-one-timer-for-the-module': {
    mistake: 'Keeps its timer outside the class, so that each client stops that of the other.',
    harms: 'progress',
    edits: [
      ['const REST_SHARE', 'let timer: ReturnType<typeof setTimeout>;\nconst REST_SHARE'],
      ['clearTimeout(this.timer)', 'clearTimeout(timer)'],
      ['this.timer = setTimeout', 'timer = setTimeout'],
    ],
    caughtBy: ['two-clients'],
    says: /^C2 did not get its own outcome while another client ran/,
    golden: true,
  },
  'c-sends-without-waiting': {
    mistake: 'Sends its request in a loop that never waits.',
    harms: 'progress',
    edits: [['      this.ask(this.asked);', '      while (this.open) this.ask(this.asked);']],
    caughtBy: ['hears-nothing', 'extreme-sessions'],
    says: /^C1 answered one input with more than 500 effects|sent more than 500 requests without/,
    golden: true,
  },
});
