/**
 * Finds the compiled files that a command of --program starts: classes, jars and executables.
 *
 * Promises: nothing is run. A shell script is searched for the files that it names. A command that
 * compiles by itself, such as `cargo run`, or that interprets its sources, starts no such file.
 * Read next: stale-build.ts.
 */
import {fileSystem, path, variables} from '../../host/surroundings';
import type {ServerProgram} from '../subject';

export interface StartedBuild {
  readonly file: string;
  /** The compiler wrote it into this folder. For a class, that is the top of its packages. */
  readonly outputFolder: string;
  /** Its sources have one of these endings. */
  readonly sourceEndings: readonly string[];
  /** True if a shell script starts it. That script may also build it. */
  readonly isInScript: boolean;
}

type Build = Omit<StartedBuild, 'isInScript'>;

const JVM_ENDINGS = ['java', 'kt', 'scala'];
const NATIVE_ENDINGS = [
  'c', 'cc', 'cpp', 'cr', 'cxx', 'h', 'hh', 'hpp', 'hs', 'hxx', 'ml', 'nim', 'swift', 'zig',
];
/** These compilers leave a mark in their executables. A folder may hold several languages. */
const ENDINGS_BY_MARK = new Map([['Go buildinf:', ['go']], ['RUST_BACKTRACE', ['rs']]]);
/** Executables begin with these bytes on Linux, on macOS (two forms) and on Windows. */
const EXECUTABLE_START = /^(?:7f454c46|cffaedfe|cafebabe|4d5a)/;
const EXECUTABLE_NAME = /^[^.]+(?:\.(?:exe|out|bin))?$/;
const TOOL_NAME =
  /^(?:node|deno|bun|python|pypy|ruby|lua|luajit|java|dotnet|go|cargo|env|\w*sh)\d*(?:\.exe)?$/;
const CLASS_NAME = /^[\w$]+(?:\.[\w$]+)*$/;
const SCRIPT_NAME = /\.(?:sh|bash|zsh|bat|cmd|ps1)$/;
const SHELL_LINE = /^#!.*\b(?:ba|da|k|z)?sh\b/;
const SCRIPT_START_BYTES = 100;

export function findStartedBuilds(
  {words, folder}: Pick<ServerProgram, 'words' | 'folder'>,
): readonly StartedBuild[] {
  const direct = findNamedBuilds(words, [folder]);
  const scripts = words.flatMap(word => findFile(word, [folder]) ?? []).filter(isShellScript);
  const inScripts = scripts.flatMap(script =>
    findNamedBuilds([...readScriptWords(script), ...words], [folder, path.dirname(script)]));
  if (direct.length > 0) return direct.map(build => ({...build, isInScript: false}));
  return inScripts.map(build => ({...build, isInScript: true}));
}

function findNamedBuilds(words: readonly string[], bases: readonly string[]): readonly Build[] {
  // A class path is a list, and a drive letter of Windows does not end an item.
  const names = words.flatMap(word => word.split(/;|:(?![\\/])|(?<=..):/));
  const namedFolders = bases.flatMap(base => names.map(name => path.resolve(base, name)))
    .filter(place => fileSystem.exists(place) && !fileSystem.isFile(place));
  const folders = [...bases, ...namedFolders];
  const files = names.flatMap(name => findFile(name, folders) ?? []);
  const paths = names.filter(name => /[\\/]|\.exe$/.test(name));
  const executables = paths
    .flatMap(name => findFile(name, folders) ?? findFile(`${name}.exe`, folders) ?? []);
  return [
    ...findJvmBuilds(names, folders, files),
    ...executables.flatMap(readExecutable),
    ...files.filter(file => file.endsWith('.dll')).map(file => makeBuild(file, ['cs'])),
    ...files.filter(file => /[\\/](?:dist|out)[\\/][^\\/]+\.[cm]?js$/.test(file))
      .map(file => makeBuild(file, ['ts'])),
  ];
}

/** A jar beside a class, or beside a source that Java runs directly, is only a library. */
function findJvmBuilds(
  names: readonly string[], folders: readonly string[], files: readonly string[],
): readonly Build[] {
  const classes = names.filter(name => CLASS_NAME.test(name))
    .flatMap(name => findClass(name, folders) ?? []);
  if (classes.length > 0) return classes;
  const hasSource = files.some(file => file.endsWith('.java'));
  const jars = hasSource ? [] : files.filter(file => file.endsWith('.jar'));
  return jars.map(file => makeBuild(file, JVM_ENDINGS));
}

function findClass(name: string, folders: readonly string[]): Build | undefined {
  const classPath = `${name.replaceAll('.', '/')}.class`;
  const outputFolder = folders.find(folder => fileSystem.isFile(path.resolve(folder, classPath)));
  if (outputFolder === undefined) return undefined;
  return {file: path.resolve(outputFolder, classPath), outputFolder, sourceEndings: JVM_ENDINGS};
}

function makeBuild(file: string, sourceEndings: readonly string[]): Build {
  return {file, outputFolder: path.dirname(file), sourceEndings};
}

function readExecutable(file: string): readonly Build[] {
  if (!EXECUTABLE_NAME.test(path.basename(file)) || isTool(file)) return [];
  const bytes = fileSystem.readBytes(file);
  if (!EXECUTABLE_START.test(bytes.toString('hex', 0, 4))) return [];
  const [, endings] = [...ENDINGS_BY_MARK].find(([mark]) => bytes.includes(mark)) ?? [];
  return [makeBuild(file, endings ?? NATIVE_ENDINGS)];
}

function isTool(file: string): boolean {
  const toolFolders = (variables()['PATH'] ?? '').split(path.sep === '/' ? ':' : ';');
  return TOOL_NAME.test(path.basename(file)) || toolFolders.includes(path.dirname(file));
}

function isShellScript(file: string): boolean {
  if (SCRIPT_NAME.test(file)) return true;
  if (path.basename(file).includes('.') || isTool(file)) return false;
  return SHELL_LINE.test(fileSystem.readBytes(file).toString('latin1', 0, SCRIPT_START_BYTES));
}

/** A path that begins with a variable or a command, as in "$HERE/raft", counts as relative. */
function readScriptWords(script: string): readonly string[] {
  return fileSystem.readText(script)
    .replace(/(?:^|\s)(?:#|rem\s|::).*/gim, '')
    .replace(/(?:\$\([^)]*\)|\$\{[^}]*\}|\$\w+)"?(?=[\\/])|%~dp0/g, './')
    .split(/[\s"'`=&|()<>]+/)
    .filter(word => word !== '');
}

function findFile(name: string, folders: readonly string[]): string | undefined {
  return folders.map(folder => path.resolve(folder, name)).find(file => fileSystem.isFile(file));
}
