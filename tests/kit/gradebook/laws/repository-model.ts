/**
 * A student's repository over a semester: its files, and the tests that they pass in each lab.
 *
 * It imports nothing of the kit. The labs' files are listed here as the labs' pages give them.
 * Read next: trials/drawn-semester.ts.
 */
export const TESTS_PER_LAB = 10;

const HELPER = 'helpers.ts';
const FILES_BY_LAB: Readonly<Record<number, readonly string[]>> = {
  1: ['log.ts', 'tests/log.test.ts'],
  2: ['framing.ts', 'network.ts'],
  3: ['terms.ts', 'replication.ts'],
  4: ['commit.ts'],
  5: ['election.ts'],
  6: ['timing.ts', 'reads.ts'],
  7: [
    'persistence.ts', 'compaction.ts', 'kv-store.ts', 'kv-server.ts', 'kv-client.ts',
    'transport.ts', 'driver.ts', 'log.ts', 'replication.ts', 'timing.ts',
  ],
};

export const CORE_LABS = Object.keys(FILES_BY_LAB).map(Number);
export const FILES = [...new Set(Object.values(FILES_BY_LAB).flat()), HELPER];

export const HELPER_IMPORTS = [
  'import {help} from \'#solution/helpers\'; help();',
  'import {/* } */ help} from "#solution/helpers"; help();',
  'export * from \'#solution/helpers\';',
];
export const FALSE_IMPORTS = [
  '// We require (a) an index and (b) a term.',
  '// import {help} from \'#solution/helpers\';',
  '/* import {mine} from \'#solution/timing\'; */',
  'const checks = {require(fact: boolean) { return fact; }};',
  'const words = [\'helpers\', \'import(name)\'];',
];
export const TYPE_ERROR = 'const count: number = null;';

export interface Source {
  /** Each bug fails one test in every lab that runs the file, from `firstLabHit` on. */
  readonly bugs: number;
  readonly firstLabHit: number;
  readonly code: string;
}

export type Sources = ReadonlyMap<string, Source>;

export interface Push {
  /** Minutes since the semester began. */
  readonly at: number;
  readonly sources: Sources;
}

/** Every lab has a file from the start. Most others come with an edit, which keeps tests cheap. */
export function startingSources(): Sources {
  const files = [...Object.values(FILES_BY_LAB).map(([first]) => first!), HELPER];
  return new Map(files.map(file => [file, {bugs: 0, firstLabHit: 1, code: ''}]));
}

export function printSource({bugs, firstLabHit, code}: Source): string {
  return `// ${bugs} bugs from lab ${firstLabHit} on\n${code}\n`;
}

export function parseSource(text: string): Source {
  const [, bugs, firstLabHit, code] = /^\/\/ (\d+) bugs from lab (\d+) on\n(.*)/.exec(text)!;
  return {bugs: Number(bugs), firstLabHit: Number(firstLabHit), code: code!};
}

/** A lab runs on the earlier labs, so its score can change while its own files stay the same. */
export function countPassedTests(sources: Sources, lab: number): number {
  const earlier = CORE_LABS.filter(other => other < lab)
    .flatMap(other => FILES_BY_LAB[other]!)
    .filter(file => !file.startsWith('tests/'));
  let passed = TESTS_PER_LAB;
  for (const file of withHelper([...earlier, ...FILES_BY_LAB[lab]!], sources)) {
    const {bugs, firstLabHit} = sources.get(file)!;
    if (firstLabHit <= lab) passed -= bugs;
  }
  return Math.max(0, passed);
}

/** The time at which a file of the last push got its text. */
export function fileWrittenAt(pushes: readonly Push[], file: string): number {
  const texts = pushes.map(({sources}) => JSON.stringify(sources.get(file)));
  const lastDifferent = texts.findLastIndex(text => text !== texts.at(-1));
  return pushes[lastDifferent + 1]!.at;
}

/** The date of the lab's newest file in the last push. */
export function labWrittenAt(pushes: readonly Push[], lab: number): number {
  const files = withHelper(FILES_BY_LAB[lab]!, pushes.at(-1)!.sources);
  return Math.max(...files.map(file => fileWrittenAt(pushes, file)));
}

function withHelper(files: readonly string[], sources: Sources): readonly string[] {
  const present = [...new Set(files)].filter(file => sources.has(file));
  const isImported = present.some(file => HELPER_IMPORTS.includes(sources.get(file)!.code));
  return isImported ? [...present, HELPER] : present;
}
