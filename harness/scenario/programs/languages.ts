/**
 * The languages in which a course takes lab 12, and the one that a submission is written in.
 *
 * Promises: only the course names commands. A submission chooses a language by its main file.
 * Read next: labs/12-own-raft/programs.md; grade/sandbox/program-stage.ts.
 */

export interface Language {
  /** The main file, by which a submission in this language is known: 'raft.py'. */
  readonly file: string;
  /** It runs once, in a copy of the lab's folder. */
  readonly build?: string;
  /** It starts the server, in the folder that the build has left. */
  readonly run: string;
  /** Further folders of the grader's machine that the commands may read: '/opt/jdk'. */
  readonly folders?: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  /** Students are told this version, and no grader may have an older one: '3.11'. */
  readonly version?: string;
  /** The kit's starter needs this version, so no grader may have an older one. */
  readonly oldestVersion?: string;
  /** Debian's and Ubuntu's packages that have the commands. */
  readonly packages?: readonly string[];
  /** A folder of the kit with a program that answers hello. */
  readonly sample?: string;
  /** The build finds this folder of the kit as KIT_FOLDER. */
  readonly kitFolder?: string;
}

/** Keys are names, such as 'python'. A row without `run` adds to the kit's row of that name. */
export type Languages = Readonly<Record<string, Partial<Language>>>;

/**
 * The programs are linked without debug information, so the compiler need not make it.
 * harness/extras/go-labs/go/main.go has the same flags. With others, Go would compile its library
 * twice.
 */
export const GO_LABS_FLAGS = '-trimpath -gcflags=all=-dwarf=false';

/** A solution of MIT's Go labs. */
export const GO_LABS = {
  file: 'raft.go', build: `go run -C _kit ${GO_LABS_FLAGS} . .. ../raft.exe`, run: './raft.exe',
  version: '1.22', kitFolder: 'harness/extras/go-labs/go', sample: 'harness/extras/go-labs/sample',
} as const satisfies Language;

/** This matches the tests of the kit's own Go code, and their data. No build needs them. */
export const GO_TEST_FILE = /^harness\/.*(_test\.go$|\/testdata\/)/;

/**
 * The options of Java make a program behave alike on every machine:
 * - The class path ignores a student's CLASSPATH.
 * - With -g, the message of a NullPointerException names the variable.
 * - The heap fits into the grader's limit, and one processor needs few threads.
 * - The quick compiler keeps the stack of every exception, which the optimising one may drop.
 * - Without performance data, a killed process leaves no file, and prints no warning about one.
 * - The JVM's plain messages go to standard error. Its log does not, so see jvm-output.ts.
 */
export const JAVA = {
  file: 'Raft.java',
  build: 'javac -g -encoding UTF-8 -cp . Raft.java',
  run: 'java -cp . -ea -Xmx512m -XX:ActiveProcessorCount=1 -XX:TieredStopAtLevel=1 ' +
    '-XX:-UsePerfData -XX:+DisplayVMOutputToStderr Raft',
  oldestVersion: '17.0',
} as const satisfies Language;

/** The starters' files that students need not change. */
export const GIVEN_FILES = {python: 'flotilla.py', go: 'flotilla.go', java: 'Flotilla.java'};

/** Windows needs the '.exe'. */
export const STARTER_LANGUAGES: Readonly<Record<string, Language>> = {
  python: {file: 'raft.py', run: 'python3 raft.py'},
  go: {file: 'raft.go', build: 'go build -o raft.exe .', run: './raft.exe'},
  java: JAVA,
};

/** A course takes these languages unless its policy names others. */
const DEFAULT_OF_COURSES: Languages = {python: {}, go: {}};
/** A learner has no grader, and may use every starter. */
export const ALL_STARTERS: Languages = {...DEFAULT_OF_COURSES, java: {}};

const KIT_LANGUAGES: typeof STARTER_LANGUAGES = {...STARTER_LANGUAGES, 'go-labs': GO_LABS};

export const KIT_FOLDER = '_kit';
export const BUILD_MINUTES = 5;
/** A grader may have no C compiler, and cannot download another Go. */
export const BUILD_VARIABLES = {CGO_ENABLED: '0', GOTOOLCHAIN: 'local'} as const;

/**
 * A panic of the Go labs' builder is a bug of the kit, and says nothing about the solution.
 * @param output that of `go run`, which ends with the builder's exit code.
 */
export function throwIfBuilderPanicked(output: string): void {
  if (/^the builder panicked: [^]*^exit status 70$/m.test(output)) throw new Error(output.trim());
}

export interface NamedLanguage extends Language {
  readonly name: string;
}

export function listLanguages(rows = DEFAULT_OF_COURSES): readonly NamedLanguage[] {
  return Object.entries(rows).map(([name, row]) => {
    const defaults = row.run === undefined ? KIT_LANGUAGES[name] : {};
    return {...defaults, ...row, name} as NamedLanguage;
  });
}

/**
 * The first language whose main file is there. Undefined means TypeScript.
 * @param files the names in the lab's folder.
 */
export function findLanguage(
  files: readonly string[], rows: Languages | undefined,
): NamedLanguage | undefined {
  return listLanguages(rows).find(({file}) => files.includes(file));
}

/**
 * Variables for the n-th process of a program. Python orders its sets by a seed: with another one
 * in each process, a program that depends on the order is found out on every run.
 */
export function variablesOfProcess(number: number): Readonly<Record<string, string>> {
  return {PYTHONHASHSEED: String(number), PYTHONUTF8: '1', PYTHONDONTWRITEBYTECODE: '1'};
}
