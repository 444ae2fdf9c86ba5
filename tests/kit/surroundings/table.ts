/**
 * The surroundings in which people run the kit. None of them may change a result.
 *
 * Read next: machine.ts, which sets them up; main-job.ts, which runs in them.
 */
export type FolderName = 'temporary' | 'home' | 'kit' | 'course';

export interface Surroundings {
  /** These folders are reached through a symbolic link. */
  readonly linked?: readonly FolderName[];
  /** The names of all folders end with this. */
  readonly nameEnding?: string;
  readonly isPlainUser?: boolean;
  /** Each command is process 1, with a /run of its own and no network. This needs root. */
  readonly isFirstProcess?: boolean;
  readonly tier?: 1 | 2 | 3 | 4;
  readonly usesDeno?: boolean;
  /** Every folder has the files that Finder leaves. */
  readonly hasFinderFiles?: boolean;
  /** Listings call every file and folder a link, as those of Windows can in OneDrive. */
  readonly isInOneDrive?: boolean;
  readonly umask?: string;
  readonly variables?: NodeJS.ProcessEnv;
}

export const SURROUNDINGS = {
  'a temporary folder behind a link': {linked: ['temporary']},
  'a home folder behind a link': {linked: ['home']},
  'the kit behind a link': {linked: ['kit']},
  'the course behind a link': {linked: ['course']},
  'spaces and accents in folders': {nameEnding: ' of Zoë Müller'.normalize('NFC')},
  'accents as macOS stores them': {nameEnding: ' of Zoë Müller'.normalize('NFD')},
  'punctuation in folders': {nameEnding: ' (O\'Neil & Co) [1] #2 100%'},
  'a plain user': {isPlainUser: true},
  'sandbox tier 1': {tier: 1},
  'sandbox tier 2': {tier: 2, isPlainUser: true},
  'sandbox tier 3': {tier: 3},
  'sandbox tier 4': {tier: 4},
  'Deno on tier 3': {tier: 3, usesDeno: true},
  'Deno on tier 4': {tier: 4, usesDeno: true},
  'the first process of a container': {isFirstProcess: true, tier: 1},
  '.DS_Store files': {hasFinderFiles: true},
  'OneDrive\'s listings': {isInOneDrive: true},
  'a strict umask': {umask: '077'},
  // Turkish has its own upper and lower case of i, and a decimal comma.
  'another locale': {variables: {LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8'}},
  'another time zone': {variables: {TZ: 'Pacific/Chatham'}},
} as const satisfies Readonly<Record<string, Surroundings>>;

export type SurroundingsName = keyof typeof SURROUNDINGS;

/** The usual run tries these combinations. FULL_SIZE=1 also tries each row alone. */
export const MACHINES: Readonly<Record<string, readonly SurroundingsName[]>> = {
  'a Mac': [
    'a temporary folder behind a link', 'the course behind a link', 'a plain user',
    'accents as macOS stores them', 'Deno on tier 4', '.DS_Store files', 'another time zone',
    'OneDrive\'s listings',
  ],
  'a department\'s server': [
    'a home folder behind a link', 'the kit behind a link', 'spaces and accents in folders',
    'sandbox tier 2', 'another locale',
  ],
  'a container': [
    'a temporary folder behind a link', 'punctuation in folders', 'Deno on tier 3',
    'a strict umask',
  ],
  'a privileged container': ['the first process of a container'],
  'a container without Deno': ['sandbox tier 3'],
  'a laptop without Deno': ['sandbox tier 4'],
};

/** All other results are compared with those of this row. */
export const PLAIN: SurroundingsName = 'sandbox tier 1';

/** Such rows change only the flags of the grading, so no earlier step of the job can differ. */
export function differsOnlyInSandbox(names: readonly SurroundingsName[]): boolean {
  const keys = names.flatMap(name => Object.keys(SURROUNDINGS[name]));
  return keys.every(key => key === 'tier' || key === 'usesDeno');
}

export function combine(names: readonly SurroundingsName[]): Surroundings {
  const rows: readonly Surroundings[] = names.map(name => SURROUNDINGS[name]);
  return {
    ...Object.assign({}, ...rows) as Surroundings,
    linked: rows.flatMap(({linked = []}) => linked),
    variables: Object.assign({}, ...rows.map(({variables}) => variables)) as NodeJS.ProcessEnv,
  };
}
