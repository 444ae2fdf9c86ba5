/** Mistakes in shards/mover.ts. */
import {mutantsOf} from '../mutants-of';

const MOVES = '    for (const [shard, to] of next.shards.entries()) {\n' +
  '      const from = current.shards[shard]!;\n' +
  '      if (from !== to) await moveShard(mover, {shard, from, to, number: next.number});\n    }\n';
const PUBLISHES = '    await configurations.write({current: next, next: null}, version);\n';
const ORDER = '  await mover.install(to, shard, number, data);\n' +
  '  await mover.drop(from, shard, number);';

export const mutants = mutantsOf(11, 'shards/mover.ts', {
  'M-skips-a-number': {
    mistake: 'counts up twice, so that the next configuration is two numbers later',
    harms: 'progress',
    edits: [['write({current, next: wanted}, version);',
             'write({current, next: {...wanted, number: wanted.number + 1}}, version);']],
    caughtBy: ['moves'],
    says: /makes 3 the next configuration, while 1 is the current one — configuration numbers/,
  },
  'M-leaves-next': {
    mistake: 'makes the next configuration the current one, and does not clear next',
    harms: 'progress',
    edits: [['{current: next, next: null}', '{current: next, next}']],
    caughtBy: ['moves'],
    says: /makes configuration 2 the current one, and leaves it as the next one too/,
    hint: /^What does changeTo write as next/,
  },
  'M-names-the-new-version': {
    mistake: 'names the version that its write is to get, and not the one that it replaces',
    harms: 'progress',
    edits: [['write({current, next: wanted}, version);',
             'write({current, next: wanted}, version + 1);']],
    caughtBy: ['long-frozen'],
    says: /^No request from M1 to G1 for the next configuration within/,
    hint: /does each write name the version of that read/,
  },
  'M-never-says-next': {
    mistake: 'makes the wanted configuration the current one at once',
    harms: 'data',
    edits: [['write({current, next: wanted}, version);',
             'write({current: wanted, next: null}, version);']],
    caughtBy: ['moves'],
    says: /makes configuration 2 the current one, which was not the next one/,
  },
  'M-tells-before-it-moves': {
    mistake: 'makes the new configuration the current one before its shards have arrived',
    harms: 'data',
    edits: [[MOVES + PUBLISHES, PUBLISHES + MOVES]],
    caughtBy: ['moves', 'any-crash', 'every-schedule'],
    says: /makes configuration 2 the current one before shard 0 has arrived at G2/,
    golden: true,
  },
  'M-drops-first': {
    mistake: 'drops a shard before the next group has it',
    harms: 'data',
    edits: [[ORDER, '  await mover.drop(from, shard, number);\n  await mover.install(to, shard, ' +
                    'number, data);']],
    caughtBy: ['moves', 'every-schedule'],
    says: /asks G1 to drop shard 0, but no other group has it yet/,
    golden: true,
  },
  'M-drops-nothing': {
    mistake: 'leaves what has moved where it was',
    harms: 'nothing',
    edits: [[ORDER, '  await mover.install(to, shard, number, data);\n  void from;']],
    caughtBy: ['moves'],
    says: /G1 still has its copy of shard 0/,
  },
  'M-installs-nothing': {
    mistake: 'installs an empty shard where the old group has none any more',
    harms: 'data',
    edits: [['  if (data === null) return;\n  await mover.install(to, shard, number, data);',
             '  await mover.install(to, shard, number, data ?? {values: {}, sessions: {}});']],
    caughtBy: ['every-schedule'],
    says: /delivers data for shard 0 that differs from what G1 handed over/,
  },
  'M-says-nothing-before': {
    mistake: 'moves shards before the register names the next configuration',
    harms: 'data',
    edits: [['      await configurations.write({current, next: wanted}, version);\n      continue;',
             '      for (const [shard, to] of wanted.shards.entries()) {\n' +
             '        const from = current.shards[shard]!;\n' +
             '        if (from !== to) await moveShard(mover, {shard, from, to, number: ' +
             'wanted.number});\n' +
             '      }\n' +
             '      await configurations.write({current, next: wanted}, version);\n      ' +
             'continue;']],
    caughtBy: ['moves'],
    says: /for configuration 2, which is not known as the next one/,
  },
  'M-moves-for-its-own-number': {
    mistake: 'finishes another mover\'s change with the number of its own wish',
    harms: 'data',
    edits: [['number: next.number}', 'number: wanted.number}']],
    caughtBy: ['any-crash'],
    says: /makes configuration 2 the current one before shard 0 has arrived at G2/,
  },
  'M-moves-one-number-ahead': {
    mistake: 'gives the groups the number after that of the next configuration',
    harms: 'progress',
    edits: [['number: next.number}', 'number: next.number + 1}']],
    caughtBy: ['moves'],
    says: /for configuration 3, which is not known as the next one/,
  },
  'M-finishes-only-its-own': {
    mistake: 'puts its own wish in the place of what another mover has begun',
    harms: 'data',
    edits: [['    if (next === null) {', '    if (next === null || JSON.stringify(next) !== ' +
                                         'JSON.stringify(wanted)) {']],
    caughtBy: ['different-wishes', 'any-crash'],
    says: /withdraws configuration \d, which the register has already named/,
  },
  'M-only-waits': {
    mistake: 'leaves it to the other mover to finish what it has begun',
    harms: 'progress',
    edits: [['    if (next === null) {', '    if (next !== null && JSON.stringify(next) !== ' +
                                         'JSON.stringify(wanted)) {\n      await ' +
                                         'configurations.read();\n      continue;\n    }\n    if ' +
                                         '(next === null) {']],
    caughtBy: ['any-crash'],
    says: /No configuration 3 from M2 within/,
  },
  'M-never-finishes': {
    mistake: 'moves all shards, and never makes the next configuration the current one',
    harms: 'progress',
    edits: [['await configurations.write({current: next, next: null}, version);', '']],
    caughtBy: ['varied'],
    says: /No progress by M\d within/,
  },
  'M-believes-its-write': {
    mistake: 'is done when it has written, and does not look whether the register has taken it',
    harms: 'progress',
    edits: [['    await configurations.write({current: next, next: null}, version);\n  }',
             '    await configurations.write({current: next, next: null}, version);\n    ' +
             'return;\n  }']],
    caughtBy: ['stands-still'],
    says: /changeTo may resolve only when/,
  },
  'M-moves-all': {
    mistake: 'moves shards that stay where they are',
    harms: 'data',
    edits: [['      if (from !== to) await', '      await']],
    caughtBy: ['others-are-served'],
    says: /in configuration 2 it stays where it is/,
  },
  'M-freezes-at-the-new-group': {
    mistake: 'asks the new group for the shard, gets nothing, and takes the move for finished',
    harms: 'data',
    edits: [['freeze(from, shard', 'freeze(to, shard']],
    caughtBy: ['moves'],
    says: /asks G2 to freeze shard 0 — in configuration 2 it goes from G1 to G2/,
  },
  'M-installs-at-the-old-group': {
    mistake: 'brings a shard back to its old group, and then drops it there',
    harms: 'data',
    edits: [['install(to, shard', 'install(from, shard']],
    caughtBy: ['moves'],
    says: /asks G1 to install shard 0 — in configuration 2 it goes from G1 to G2/,
  },
  'M-gives-up-installing': {
    mistake: 'waits a minute for the next group, and then throws',
    harms: 'progress',
    edits: [['  await mover.install(to, shard, number, data);',
             '  const isLate = await Promise.race([\n' +
             '    mover.install(to, shard, number, data).then(() => false),\n' +
             '    new Promise(resolve => { setTimeout(() => resolve(true), 60_000); }),\n  ]);\n' +
             '  if (isLate) throw new Error(\'no answer\');']],
    caughtBy: ['mover-outage'],
    says: /no answer/,
  },
  'M-gives-up': {
    mistake: 'resolves after half a minute, whether the shards have arrived or not',
    harms: 'progress',
    edits: [['export async function changeTo(mover: Mover, wanted: Configuration): Promise<void> {',
             'export function changeTo(mover: Mover, wanted: Configuration): Promise<void> {\n' +
             '  return Promise.race([\n' +
             '    lead(mover, wanted), new Promise<void>(end => { setTimeout(end, 30_000); }),\n' +
             '  ]);\n}\n\n' +
             'async function lead(mover: Mover, wanted: Configuration): Promise<void> {']],
    caughtBy: ['mover-outage'],
    says: /changeTo may resolve only when/,
  },
  'M-skips-empty-shards': {
    mistake: 'takes a shard without keys for nothing to hand on',
    harms: 'progress',
    edits: [['if (data === null) return;',
             'if (data === null || Object.keys(data.values).length === 0) return;']],
    caughtBy: ['moves'],
    says: /before shard 1 has arrived at G1/,
  },
});
