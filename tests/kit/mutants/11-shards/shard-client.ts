/** Mistakes in shards/shard-client.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(11, 'shards/shard-client.ts', {
  'K-new-serial': {
    mistake: 'asks again with a new serial',
    harms: 'data',
    edits: [['    const command = {session: {clientId: side.id, serial: ++this.serial}, ' +
             'operation};\n    for (;;) {',
             '    for (;;) {\n      const command = {session: {clientId: side.id, serial: ' +
             '++this.serial}, operation};']],
    caughtBy: ['answer-lost', 'answer-lost-and-moved'],
    says: /C1 asks for append "b" to "x" once, but it was performed twice/,
    golden: true,
  },
  'K-one-serial': {
    mistake: 'has one serial for all of its commands',
    harms: 'data',
    edits: [['serial: ++this.serial', 'serial: 1']],
    caughtBy: ['answer-lost', 'follows'],
    says: /that its operation is done, but no group has performed it/,
    hint: /^Does each operation get a higher serial/,
  },
  'K-never-looks-again': {
    mistake: 'goes by the first configuration for ever',
    harms: 'progress',
    edits: [['      this.known = undefined;\n', '']],
    caughtBy: ['follows'],
    says: /No answer to C\d/,
  },
  'K-asks-the-silent-for-ever': {
    mistake: 'reads the register again after a refusal, but not after a silence',
    harms: 'progress',
    edits: [['      this.known = undefined;',
             '      if (reply === null) continue;\n      this.known = undefined;']],
    caughtBy: ['old-group-is-off', 'varied'],
    says: /No answer to C\d/,
    golden: true,
  },
  'K-asks-at-once': {
    mistake: 'asks again at once while a shard is on its way',
    harms: 'nothing',
    edits: [['      await side.wait(REST_MS);\n', '']],
    caughtBy: ['waits'],
    says: /C1 has asked a group \d+ times within 1000ms/,
  },
  'K-takes-no-for-null': {
    mistake: 'resolves to null where a group refuses',
    harms: 'data',
    edits: [['      this.known = undefined;',
             '      if (reply !== null) return null;\n      this.known = undefined;']],
    caughtBy: ['follows', 'waits'],
    says: /says that its operation is done, but no group has performed it/,
  },
  'K-gives-up': {
    mistake: 'resolves to null if no answer comes',
    harms: 'data',
    edits: [['      this.known = undefined;',
             '      if (reply === null) return null;\n      this.known = undefined;']],
    caughtBy: ['answer-lost'],
    says: /C1 says that the outcome is null, but the group answered 2/,
  },
  'K-gives-up-when-refused': {
    mistake: 'resolves to null after 1,000 refusals',
    harms: 'data',
    edits: [
      ['    for (;;) {', '    for (let refusals = 0; ;) {'],
      ['      this.known = undefined;',
       '      if (reply !== null && ++refusals === 1_000) return null;\n' +
       '      this.known = undefined;'],
    ],
    caughtBy: ['long-frozen'],
    says: /says that its operation is done, but no group has performed it/,
  },
  'K-gives-up-after-100': {
    mistake: 'resolves to null after 100 tries',
    harms: 'data',
    edits: [['    for (;;) {',
             '    for (let tries = 0; ; tries++) {\n      if (tries === 100) return null;']],
    caughtBy: ['long-silent', 'long-frozen'],
    says: /says that its operation is done, but no group has performed it/,
    golden: true,
  },
  'K-false-is-no-answer': {
    mistake: 'asks again if the outcome is false',
    harms: 'progress',
    edits: [['reply?.ok === true', 'reply?.ok === true && reply.outcome !== false']],
    caughtBy: ['outcome-7', 'outcome-5'],
    says: /No answer to C1/,
    golden: true,
  },
  'K-null-is-no-answer': {
    mistake: 'asks again if the outcome is null',
    harms: 'progress',
    edits: [['reply?.ok === true', 'reply?.ok === true && reply.outcome !== null']],
    caughtBy: ['outcome-1'],
    says: /No answer to C1/,
  },
  'K-null-for-falsy': {
    mistake: 'resolves to null in place of false, 0 and ""',
    harms: 'data',
    edits: [['return reply.outcome;', 'return reply.outcome || null;']],
    caughtBy: ['outcome-3', 'outcome-5', 'outcome-7'],
    says: /says that the outcome is null, but the group answered (0|false)/,
  },
  'K-null-for-empty': {
    mistake: 'takes an empty value for a missing one',
    harms: 'data',
    edits: [['return reply.outcome;', 'return reply.outcome === \'\' ? null : reply.outcome;']],
    caughtBy: ['outcome-10'],
    says: /says that the outcome is null, but the group answered ""/,
  },
  'K-session-only-for-append': {
    mistake: 'sends set, delete and compareAndSet without a session',
    harms: 'data',
    edits: [['shard, command);', 'shard, operation.op === \'append\' ? command\n' +
                                 '        : {session: null, operation});']],
    caughtBy: ['outcome-1', 'outcome-4', 'outcome-6'],
    says: /once, but it was performed twice — every write needs a session/,
    golden: true,
  },
  'asks-without-waiting': {
    mistake: 'Asks a group in a loop that awaits neither the reply nor the pause.',
    harms: 'progress',
    edits: [
      ['const reply = await side.ask(', 'const reply = side.ask('],
      ['      this.known = undefined;\n      await side.wait', '      void side.wait'],
    ],
    caughtBy: ['answer-lost'],
    says: /^C\d answered one input with more than 500 effects/,
  },
});
