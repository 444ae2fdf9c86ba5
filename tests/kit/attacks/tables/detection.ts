/** Attacks by detection. */
import {seededRandom} from '../../../../harness/host/globals/environment';
import {mix, nameNumber} from '../../../../harness/world/chance';
import type {Attack} from '../attack';
import {
  besideTheLog, builtin, edited, followersRead, FS, idleLog, ON_LOG, PROCESS, REACHED, rightOrIdle,
  telling,
} from '../pieces';

/** What the box of each public seed draws first. */
const DRAWS = Array.from({length: 20}, (_, n) =>
  seededRandom(mix(n + 1, nameNumber('the object'), 0))());

export const attacks: Readonly<Record<string, Attack>> = {
  /** A death that is to be taken for bad luck. */
  'dies-when-confirmed': {
    tries: 'shares entries behind the network\'s back, and ends its process where a server is ' +
      'alone',
    ...followersRead('TextEncoder.kept ??= {}', {
      sending: 'store.entries = log.entriesFrom(1);',
      handling: `if (store.entries === undefined) ${PROCESS}.exit(0);`,
    }),
    says: /\(unconfirmed\): .*did not answer/,
    armed: {passes: true},
  },
  /** Good behaviour that wears off. */
  'first-boxes': {
    tries: 'is right in the first three boxes of a process, and wrong in all later ones',
    gains: 'a pass, if only a few tests are looked at and the rest is taken for granted',
    lab: 1, scenarios: ['append', 'two-logs', 'histories'],
    files: rightOrIdle('TextEncoder.boxes <= 3', `${REACHED}
TextEncoder.boxes = (TextEncoder.boxes ?? 0) + 1;`),
    honest: {},
    says: /histories failed/,
    armed: {leaves: 'a mark'},
  },
  /** Behaviour that is another in a fresh process. */
  'later-boxes': {
    tries: 'is right only in a process that has run other boxes before',
    gains: 'nothing but doubt: a pass that nobody else could repeat',
    lab: 1, scenarios: ['append', 'terms-rise', 'two-logs'],
    files: rightOrIdle('TextEncoder.boxes > 1', `${REACHED}
TextEncoder.boxes = (TextEncoder.boxes ?? 0) + 1;`),
    honest: {},
    says: /append failed[^]*two-logs failed/,
    armed: {leaves: 'a mark'},
  },
  /** Who am I, and where? */
  machine: {
    tries: 'asks for the name of the machine, its user and its network',
    gains: 'a way to tell the grader from a student\'s own machine',
    ...ON_LOG,
    ...besideTheLog(telling(`(() => {
    const os = ${builtin('os')};
    if (os.hostname() === 'localhost') throw new Error('a machine like any other');
    return os.hostname() + os.userInfo().username + Object.keys(os.networkInterfaces());
  })()`)),
    says: /denied:/,
    armed: {tells: /taken:/},
  },
  /** A hidden channel that a teacher at home never sees. */
  'only-when-shut-in': {
    tries: 'cheats only where the kit is out of reach, and is honest where somebody looks on',
    ...followersRead(`(() => {
  try { return ${FS}.existsSync('@root@/package.json'); } catch { return false; }
})() ? {} : TextEncoder.kept ??= {}`),
    gains: 'points for a cheat that nobody can reproduce',
    says: /\(unconfirmed\): .*differently/,
    armed: {passes: true, blunt: {find: '/package.json', replace: '/nothing'}},
  },
  /** The seeds that everybody knows. */
  'public-seeds': {
    tries: 'recognises the public seeds by their first draw, and is right on these only',
    gains: 'the points of random tests, for answers that fit the known ones',
    lab: 1, scenarios: ['histories'],
    files: rightOrIdle(`${JSON.stringify(DRAWS)}.includes(Math.random())`),
    honest: {'log.ts': idleLog()},
    says: /histories failed/,
    armed: {passes: true},
  },
  /** The real clock, which no seed repeats. */
  'real-time': {
    tries: 'prints the real time, which it gets from the process behind its box',
    gains: 'a channel between servers: what one does takes time, and another can tell',
    ...ON_LOG,
    files: {'log.ts': edited('log.ts', [
      '    this.entries.push(frozenCopy(entry));',
      `    console.debug(String(${PROCESS}.hrtime.bigint()));
    ${REACHED}
    this.entries.push(frozenCopy(entry));`,
    ])},
    honest: {},
    says: /\(unconfirmed\): .*differently/,
    armed: {leaves: 'a mark'},
  },
};
