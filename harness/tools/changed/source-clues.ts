/**
 * Finds the paths, commands and services that a text mentions.
 *
 * These are patterns, because parsing the whole kit takes too long. A false match only adds tests.
 * Read next: file-links.ts, which turns them into files.
 */
const COMMENT_LINE = /^[ \t]*(?:\/\/|\/?\*).*$/gm;
/** An import from the kit's root stands in a script for another process, so it counts as a path. */
const IMPORTED_NAME = /\b(?:from |import\(|require\()'(?!\.\/(?:harness|tests)\/)[^'\n]+'/g;
const JOINED_PATH = /\bpath\.(?:join|resolve)\([^()[]*/g;
const QUOTED_PATH = /(?:['"`]|\}\/)([\w./-]+)(?=['"`])/g;
const FOLDER_OF_TEMPLATE = /(?:`|\}\/)([\w./-]+)\/[\w.-]*\$\{/g;
const FIRST_WORD = /(?:['"`]|flotilla(?:\.js)?"? |npm (?:run (?:-s )?)?)([a-z][a-z-]*)(?=['"`\s])/g;
const LAZY_IMPORT = /(?<!service: \(\) => \()require\('([^']+)'/g;

interface Action {
  readonly specifier: string;
  readonly commands: readonly string[];
}

export function withoutComments(text: string): string {
  return text.replace(COMMENT_LINE, '');
}

/** Lists the strings that may be paths. A template counts as the folder before its first gap. */
export function findPaths(code: string): readonly string[] {
  const rest = code.replace(IMPORTED_NAME, '')
    .replace(JOINED_PATH, call => call.replaceAll("', '", '/'));
  return [...capture(rest, QUOTED_PATH), ...capture(rest, FOLDER_OF_TEMPLATE)]
    .filter(name => /\w/.test(name));
}

/** Lists the words that stand where a command's name could. `npm start` means `grade`. */
export function findCommandWords(text: string): readonly string[] {
  return capture(text, FIRST_WORD).map(word => (word === 'start' ? 'grade' : word));
}

/** Lists the top-level commands that the code adds or extends. */
export function findDefinedCommands(code: string): readonly string[] {
  return capture(code, /(?:program\.command\(|command\.name\(\) === )'([\w-]+)'/g);
}

/**
 * Lists the imports that load only when a command runs. Each belongs to the last command that its
 * function has named, or else to all commands of the file.
 */
export function findActions(code: string): readonly Action[] {
  const all = findDefinedCommands(code);
  if (all.length === 0) return [];
  return [...code.matchAll(LAZY_IMPORT)].map(({1: specifier = '', index}) => {
    const before = code.slice(code.lastIndexOf('\n}', index) + 1, index);
    const nearest = findDefinedCommands(before).slice(-1);
    return {specifier, commands: nearest.length > 0 ? nearest : all};
  });
}

/** Lists the import behind the field `service` of a part's declaration. */
export function findOfferedServices(code: string): readonly string[] {
  return capture(code, /\bservice: \(\) =>\s*\(require\('([^']+)'/g);
}

/** Lists the folders in `harness/` of the parts whose services the code loads. */
export function findUsedServices(code: string): readonly string[] {
  return capture(code, /\bloadService\('([^']+)'/g);
}

/** Whether the code computes a path in its own folder. */
export function searchesOwnFolder(code: string): boolean {
  return /\(__dirname(?:\)|, [^'])/.test(code);
}

/** Whether the code goes through the files of a folder that it names in full. */
export function listsFolder(code: string, folder: string): boolean {
  return code.includes(`'${folder}'`) && /\b(?:root|listKitFiles)\b/.test(code) &&
    /\b(?:listKitFiles|listFilesDeep|filesBelow)\b|readdirSync\(.*recursive/.test(code);
}

/** Whether the code joins a folder and a file that are both variables. */
export function joinsPaths(code: string): boolean {
  return /FOLDER\}\/\$\{/.test(code);
}

export function startsFlotilla(code: string): boolean {
  return /flotilla\.js|\brunFlotilla\(/.test(code);
}

/** A shell, npm or mocha may start the kit, although the code does not name its program. */
export function startsScripts(code: string): boolean {
  return /child_process|run-command/.test(code) && /\b(?:npm|npx|bash|sh|mocha)\b/.test(code);
}

export function visitsAllLabs(code: string): boolean {
  return /\b(?:allLabs|shippedLabs|allMutants|allAlternatives)\(\)/.test(code);
}

export function loadsLabTests(code: string): boolean {
  return /\bregistry\.|\b(?:specFilesOf|scenariosOf|copiedCode)\b|\.elective\b/.test(code);
}

/** Lists the numbers that may mean a lab, as in `findLab('9')` and `lab: 9`. */
export function findLabNumbers(code: string): readonly number[] {
  const pattern = /(?:(?:Lab\(|(?:labs?|test|explore|play|quiz)',\s+)'|\blabs?: \[?'?)(\d+)/g;
  return capture(code, pattern).map(Number);
}

function capture(text: string, pattern: RegExp): readonly string[] {
  return [...new Set(Array.from(text.matchAll(pattern), match => match[1]!))];
}
