/**
 * The uses of `quiz` and `hunt` in the kit, and the options that each use takes.
 *
 * Promises: an option that a use would ignore is refused, and so is an empty value.
 * Read next: exam.ts; hunt-in-kit.ts.
 */
import {WrongUse} from '../../../system/wrong-use';

interface CommandUse {
  /** The option that selects this use. The students' use has none. */
  readonly selectedBy?: string;
  readonly options: readonly string[];
  readonly takesLab: boolean;
}

/** The first use that fits is taken, so the students' use comes last. */
const USES: Readonly<Record<'quiz' | 'hunt', readonly CommandUse[]>> = {
  quiz: [
    {
      selectedBy: 'exam', takesLab: false,
      options: [
        'questions', 'secret', 'roster', 'fileNames', 'labs', 'out', 'requireSandbox',
        'allowUnconfined', 'sandboxAtMost', 'sandboxDeno',
      ],
    },
    {selectedBy: 'answers', options: ['out'], takesLab: false},
    {options: ['subject', 'questions', 'seed', 'plain', 'port'], takesLab: true},
  ],
  hunt: [
    {selectedBy: 'grade', options: ['fileNames', 'out'], takesLab: true},
    {options: ['subject', 'plain', 'port'], takesLab: true},
  ],
};

/** @throws WrongUse */
export function refuseIgnoredOptions(
  command: keyof typeof USES, lab: string | undefined, options: object,
): void {
  const uses = USES[command];
  const given = new Map<string, unknown>(Object.entries(options));
  const use = uses.find(({selectedBy}) => selectedBy === undefined || given.has(selectedBy))!;
  for (const [key, value] of given) {
    const name = key.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`);
    if (key !== use.selectedBy && !use.options.includes(key)) {
      const owners = uses.filter(one => one.options.includes(key))
        .map(({selectedBy}) => `--${selectedBy}`);
      throw new WrongUse(use.selectedBy === undefined ? `--${name} needs ${owners.join(' or ')}`
        : `--${name} does not go with --${use.selectedBy}: leave one of them out`);
    }
    if (typeof value === 'string' && value.trim() === '') {
      throw new WrongUse(`--${name} is empty: give it a value, or leave it out`);
    }
  }
  if (given.has('plain') && given.has('port')) {
    throw new WrongUse('--port does not go with --plain: leave one of them out');
  }
  if (lab !== undefined && !use.takesLab) {
    throw new WrongUse(`--${use.selectedBy} takes no lab: leave out "${lab}", or choose an ` +
      'exam\'s labs with --exam and --labs');
  }
}
