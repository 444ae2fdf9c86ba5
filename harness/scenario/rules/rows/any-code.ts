/**
 * The rules that any code can break, whatever its protocol.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../../world/lab-failure';
import type {RuleRows} from '../row';

const RESTORING = 'Does restore handle an empty disk, and every kind of record that answer() ' +
  'writes? Do both agree on what each field means?';

export const CODE_RULES = {
  'assertions-hold': {
    title: 'The code fails an assertion of a test',
    isBroad: true,
    harm: 'progress',
  },
  'direct-test': {
    title: 'A function fails a test that calls it directly',
    harm: 'progress',
  },
  'error-of-the-kit': {
    title: 'The kit itself fails while it runs a test',
    harm: 'nothing',
  },
  'error-of-the-test': {
    title: 'A test stops with an error in its own code',
    harm: 'nothing',
  },
  'test-runs-to-its-end': {
    title: 'An error stops a test before it can judge the code',
    harm: 'nothing',
  },
  'events-come-to-an-end': {
    title: 'The code causes an endless stream of events',
    harm: 'progress', reports: 'limit',
    hint: 'Which message or timer causes more than one new message or timer?',
  },
  'few-effects-of-an-input': {
    title: 'The code sends, writes or calls far too often in a single step',
    harm: 'progress',
    hint: 'Which loop sends or writes here, and what should end it?',
  },
  'files-are-there': {
    title: 'The code needs a file that is missing',
    harm: 'progress',
  },
  'files-can-be-read': {
    title: 'A file has a syntax error',
    harm: 'progress',
  },
  'finishes-each-input': {
    title: 'The code loops forever or is far too slow',
    harm: 'progress', reports: 'line',
    hint: 'What must change for that loop to end? Nothing else runs until your function has ' +
      'returned.',
  },
  'handles-its-rejections': {
    title: 'The code leaves a rejected promise unhandled',
    harm: 'progress', reports: 'line',
    hint: 'Which promise is rejected there? If that error can happen in a correct run, where ' +
      'does your code catch it? If it cannot, why was it thrown?',
    cases: [
      {
        lab: 7, form: /refuses|does not answer|is gone|there is no|the disk is full/,
        hint: 'Which promise is rejected there, and where do you catch that? In lab 7d, ' +
          'sockets.connect rejects if nobody answers, and after a failed write the driver must ' +
          'call parts.failed.',
      },
    ],
  },
  'imports-what-it-may': {
    title: 'A file imports a module that is not available to it',
    harm: 'progress',
  },
  'keeps-data-at-the-extremes': {
    title: 'The code gives wrong results with very large or unusual values',
    harm: 'data',
  },
  'keeps-the-contract': {
    title: 'A function returns or does something that its contract forbids',
    isBroad: true,
    harm: 'progress',
    cases: [
      {
        form: /^(?:set resolved|answer sent .* twice|handle\w+ returned .* reason to refuse)/,
        harm: 'nothing',
        when: 'a set has an outcome, a message is sent twice, or a refusal is needless',
      },
      {
        form:
          /^(runMap|handleRequest answered|(acquire|get|delete|append|compareAndSet) resolved)/,
        harm: 'data',
        when: 'a client or a job would get a wrong result',
      },
      {
        form: /^\w+ was the last to run\b(?!.* plain JSON)/, harm: 'data',
        when: 'the servers of a group end up in different states',
        hint: 'Do you keep anything outside of group.memory, or one object in two places inside ' +
          'it?',
      },
      {form: /has a value already/, harm: 'data', when: 'a ballot asks for a second value'},
      {
        situation: 'notJson',
        hint: 'Plain JSON has only objects, arrays, strings, numbers, booleans and null. How can ' +
          'you store that value with these, and where does it come from?',
      },
    ],
  },
  'needs-only-messages-disk-and-clock': {
    title: 'The code uses something other than its messages, disk and clock',
    harm: 'progress',
    hint: 'Can you do the same with a message, the disk or a timer?',
  },
  'object-answers': {
    title: 'The code gives no answer to the test\'s calls',
    harm: 'progress',
  },
  'only-the-kit-answers': {
    title: 'The process that runs the code sends an invalid answer',
    harm: 'progress',
  },
  'own-test-runs': {
    title: 'A student\'s own test has an error in it',
    harm: 'progress',
  },
  'process-answers': {
    title: 'The process that runs the servers stops answering',
    harm: 'progress',
  },
  'process-of-tests-answers': {
    title: 'The process that runs the student\'s tests does not respond',
    harm: 'progress',
  },
  'process-of-tests-goes-on': {
    title: 'The process that runs the student\'s tests keeps exiting',
    harm: 'progress',
  },
  'results-of-tests-can-be-read': {
    title: 'The student\'s tests produce results that cannot be read',
    harm: 'progress',
  },
  'same-commands-same-state': {
    title: 'A state machine uses a value that differs from server to server',
    harm: 'data',
    hint: 'Can you compute that value from the commands alone? Each server applies them at a ' +
      'different time.',
  },
  'sends-to-known-servers': {
    title: 'The code sends a message to a server that does not exist',
    harm: 'progress',
    hint: 'Where does the name of the receiver come from? Can it be undefined, or a position ' +
      'that `for … in` gave you?',
  },
  'survives-every-input': {
    title: 'The code throws an error that nothing catches',
    harm: 'progress', reports: 'line', causes: ['restart'],
    cases: [
      {
        form: / at a restart$/, harm: 'data',
        when: 'a server cannot restart from what it has saved',
      },
      {
        lab: 12, form: /RecursionError|StackOverflowError|Maximum call stack/, functions: [],
        hint: 'These functions keep calling each other. Which case should end that?',
      },
      {lab: 12, functions: [], hint: ''},
      {
        situation: 'restartAfterCompaction',
        hint: `${RESTORING} After a snapshot, does restore call log.resetTo before it adds ` +
          'entries?',
      },
      {
        situation: 'restart',
        functions: ['persistence.restore', 'persistence.answer'],
        hint: RESTORING,
      },
      {
        // A timer calls its function with null as `this`.
        situation: 'callback', form: /\bnull\b|\bprivate\b/,
        hint: 'Did you give a timer a method or a `function`? Both lose `this`. Use an arrow: ' +
          'setTimeout(() => this.method(), ms).',
      },
      {
        situation: 'snapshot',
        functions: ['compaction.installSnapshotFor', 'compaction.handleInstallSnapshot'],
        hint: 'Does that line use an index inside the snapshot? If so, does installSnapshotFor ' +
          'return the snapshot in that case, and has lastApplied moved past that index?',
      },
    ],
  },
  'tests-are-steady': {
    title: 'The student\'s tests behave differently from run to run',
    harm: 'progress',
  },
  'tests-finish': {
    title: 'The student\'s tests do not finish',
    harm: 'progress',
  },
  'tests-finish-on-a-broken-log': {
    title: 'The student\'s tests do not finish on a broken log',
    harm: 'progress',
  },
  'timers-do-not-multiply': {
    title: 'A server piles up running timers',
    harm: 'progress', reports: 'line',
    hint: 'When that line sets a timer, which clearTimeout or clearInterval stops the previous ' +
      'one?',
  },
  'timers-take-time': {
    title: 'Timers without a delay set each other forever',
    harm: 'progress', reports: 'line',
    hint: 'Which delay does that timer get? Can it be 0, negative or NaN?',
  },
  'works-at-the-extremes': {
    title: 'The code stops working with very large or unusual values',
    harm: 'progress',
  },
  'worlds-reach-their-goals': {
    title: 'The servers never reach the situation that the test is about',
    harm: 'progress',
    cases: [
      {
        lab: 7, form: /(?:^|, )snapshot/,
        functions: [
          userOf('kv-server', 'snapshotBytes'), 'kv-server.apply', 'compaction.takeSnapshot',
        ],
        hint: 'Does takeSnapshot accept the snapshot? In lab 7c, does apply call ' +
          'raft.takeSnapshot when raft.storedBytes is above raft.snapshotBytes, with the index ' +
          'that it has just applied?',
      },
    ],
  },
} satisfies RuleRows;
