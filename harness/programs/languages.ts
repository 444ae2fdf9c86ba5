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
}

/** Keys are names, such as 'python'. */
export type Languages = Readonly<Record<string, Language>>;

/** A course that names no languages takes those that have a starter. Windows needs the '.exe'. */
export const STARTER_LANGUAGES: Languages = {
  python: {file: 'raft.py', run: 'python3 raft.py'},
  go: {file: 'raft.go', build: 'go build -o raft.exe .', run: './raft.exe'},
};

export interface NamedLanguage extends Language {
  readonly name: string;
}

/**
 * The first language whose main file is there. Undefined means TypeScript.
 * @param files the names in the lab's folder.
 */
export function findLanguage(
  files: readonly string[], languages: Languages,
): NamedLanguage | undefined {
  const [name, language] =
    Object.entries(languages).find(([, {file}]) => files.includes(file)) ?? [];
  return name === undefined || language === undefined ? undefined : {...language, name};
}

/**
 * Variables for the n-th process of a program. Python orders its sets by a seed: with another one
 * in each process, a program that depends on the order is found out on every run.
 */
export function variablesOfProcess(number: number): Readonly<Record<string, string>> {
  return {PYTHONHASHSEED: String(number), PYTHONUTF8: '1', PYTHONDONTWRITEBYTECODE: '1'};
}
