/** Mistakes in shards/lock.ts. */
import {mutantsOf} from '../mutants-of';

const WRITES = '    const isWritten = await holder.write(client.id, version) ||\n' +
  '      (await holder.read()).value === client.id;\n';

export const mutants = mutantsOf(11, 'shards/lock.ts', {
  'L-heeds-nobody': {
    mistake: 'takes the lock whoever has it',
    harms: 'data',
    edits: [['value !== null && ageMs < LEASE_MS', 'value === client.id && ageMs < 0']],
    caughtBy: ['next'],
    says: /C2 has the lock, and so does C1/,
    hint: /^Does acquire write only if the register is empty/,
  },
  'L-waits-for-ever': {
    mistake: 'waits until somebody gives the lock back, also if its holder has crashed',
    harms: 'progress',
    edits: [['value !== null && ageMs < LEASE_MS', 'value !== null']],
    caughtBy: ['holder-crashes'],
    says: /No lock for C2/,
    golden: true,
  },
  'L-asks-at-once': {
    mistake: 'reads the register again at once while somebody has the lock',
    harms: 'nothing',
    edits: [['      await client.wait(Math.min(LEASE_MS - ageMs, LEASE_MS / 10));\n', '']],
    caughtBy: ['holder-crashes'],
    says: /C2 has read the register \d+ times within 500ms while it waits for a lock/,
  },
  'L-counts-from-the-answer': {
    mistake: 'counts the lease from when the answer comes',
    harms: 'data',
    edits: [['client.nowMs < untilMs) return untilMs;', 'client.nowMs < untilMs) return ' +
                                                        'client.nowMs + LEASE_MS;']],
    caughtBy: ['late-answer'],
    says: /C2 has the lock, and so does C1/,
    golden: true,
  },
  'L-no-is-a-no': {
    mistake: 'believes that nothing was written when it is told so',
    harms: 'progress',
    edits: [[WRITES, '    const isWritten = await holder.write(client.id, version);\n']],
    caughtBy: ['lost-answer'],
    says: /No lock for C1/,
    golden: true,
  },
  'L-heeds-no-answer': {
    mistake: 'takes the lock for its own, whatever the register answers',
    harms: 'data',
    edits: [[WRITES, '    await holder.write(client.id, version);\n    const isWritten = true;\n']],
    caughtBy: ['shared'],
    says: /C\d has the lock, and so does C\d/,
  },
  'L-gives-back-any': {
    mistake: 'gives back the lock of somebody else',
    harms: 'data',
    edits: [['  if (value === client.id) await', '  if (value !== null) await']],
    caughtBy: ['gives-back-its-own'],
    says: /C1 erases the id of C2, whose lease has not expired/,
  },
  'L-keeps-it': {
    mistake: 'does not give the lock back',
    harms: 'progress',
    edits: [['  if (value === client.id) await', '  if (value === null) await']],
    caughtBy: ['next'],
    says: /No lock for C1 within 200ms/,
  },
  'L-late-lease': {
    mistake: 'takes the lock although its lease is over when the answer comes',
    harms: 'data',
    edits: [['if (isWritten && client.nowMs < untilMs)', 'if (isWritten)']],
    caughtBy: ['late-answer'],
    says: /that time is still to come/,
  },
  'L-release-tries-again': {
    mistake: 'checks the holder once, and then writes null until the register takes it',
    harms: 'data',
    edits: [['  if (value === client.id) await client.holder.write(null, version);',
             '  if (value !== client.id) return;\n  let latest = version;\n' +
             '  while (!await client.holder.write(null, latest)) {\n' +
             '    latest = (await client.holder.read()).version;\n  }']],
    caughtBy: ['late-release', 'shared'],
    says: /C\d erases the id of C\d, whose lease has not expired/,
    golden: true,
  },
  'L-gives-up': {
    mistake: 'acts as if it had the lock after 1,000 tries',
    harms: 'data',
    edits: [['  for (;;) {', '  for (let tries = 0; ; tries++) {\n' +
                             '    if (tries === 1_000) return client.nowMs + LEASE_MS;']],
    caughtBy: ['never-gives-up'],
    says: /C1 has the lock, and so does C2/,
  },
  'L-gives-up-writing': {
    mistake: 'throws after 100 writes that the register refused',
    harms: 'progress',
    edits: [
      ['  for (;;) {', '  for (let writes = 0; ;) {'],
      [WRITES, `${WRITES}    if (++writes === 100) throw new Error('too busy');\n`],
    ],
    caughtBy: ['never-gives-up'],
    says: /too busy/,
  },
  'L-releases-at-any-price': {
    mistake: 'looks once whether the lock is its own, and then writes until it is free',
    harms: 'data',
    edits: [['  if (value === client.id) await client.holder.write(null, version);', `
  let isFree = value !== client.id || await client.holder.write(null, version);
  while (!isFree) isFree = await client.holder.write(null, (await client.holder.read()).version);`,
    ]],
    caughtBy: ['late-release'],
    says: /C1 erases the id of C2, whose lease has not expired/,
  },
});
