/**
 * Rewrites a failure whose cause is a whole file: it has a syntax error, is missing, lacks an
 * export, or is imported by a wrong name. So every file gets the same help, whichever lab or
 * program has stumbled over it.
 *
 * Promises: only texts change, and no verdict. A name that a box reports is never opened. It is
 * only compared with the names in the subject's folder.
 * Read next: syntax-error.ts; host/loading/import-advice.ts; feedback/report/load-report.ts.
 */
import type {Fault} from '../../host/box';
import {readCompilerError} from '../../host/loading/compiler-error';
import {adviseImport} from '../../host/loading/import-advice';
import {fileSystem, path, scripts} from '../../host/surroundings';
import {decodeSavedText} from '../../system/saved-text';
import {isProgramSource} from '../../system/source-names';
import {halvesOf} from '../../world/broken-rule';
import type {BrokenFile, FailureParts} from '../../world/lab-failure';
import type {Step} from '../../world/trace';
import {UNREADABLE, syntaxClaim} from './fault-watch';
import {absentFiles, allLabs, labNumbered, warmUp} from '../labs';
import {nearestName} from '../nearest-name';
import {importName, modulesOf, sourceOf} from '../subject';
import type {Subject} from '../subject';
import {explainSyntaxError, lacksItsEnd} from './syntax-error';
import type {CompilerError} from './syntax-error';

const SOLUTION = '#solution/';
/** A comment begins after white space, so that a pattern such as 'a/*' in a string is none. */
const COMMENTS = /(?<!\S)(?:\/\/.*|\/\*[^]*?(?:\*\/|$))/g;
/** A list of exports is searched up to this length. */
const EXPORT_LENGTH_MAX = 1_000;
/** This captures a module and a name in V8's '(0 , helpers_1.median) is not a function'. */
const CALL_OF_IMPORT = /\b(\w{1,100})_\d\.(\w{1,100})\)? is not a /;
/** Engines and the kit's programs use these words when they find no function under a name. */
const NOT_CALLABLE = /TypeError|\bexport|must be a function/;
/** This captures the name in 'rules.start is not a function' and 'start (a.ts:3) is missing'. */
const LOST_FUNCTION = /\b(\w{1,100})(?:\)? is not a function| \([^()]*\) is missing)/;

/** This captures the compiler's words in the claim of a syntax error. */
const COMPILERS_WORDS = /\.ts:\d+: (.*) — [^—]*$/;
/** A list of imports is searched up to this length. */
const IMPORT_LENGTH_MAX = 1_000;
/** The grader compares a wrong name with this many exports at most, for every failed test. */
const COMPARED_EXPORTS_MAX = 100;

interface Texts extends Pick<FailureParts, 'claim' | 'why' | 'hint'> {
  readonly brokenFile: BrokenFile;
}

interface ImportPlace extends BrokenFile {
  /** The name that the importer uses for a default import. */
  readonly localName: string;
}

/** Every test of a run meets the same syntax error, so the last one is kept with its source. */
const lastSyntaxTexts = new Map<string, Texts>();

export interface FailedCode {
  readonly steps: readonly Step[];
  readonly subject: Subject;
  readonly lab: number;
}

/** Returns undefined if no file as a whole is the cause. */
export function explainBrokenFile(
  parts: FailureParts, {steps, subject, lab}: FailedCode,
): FailureParts | undefined {
  if (parts.kind === 'kit' || subject.isUnreadable === true) return undefined;
  if ((subject.program ?? subject.box) !== undefined) return undefined;
  const last = steps.findLast(({kind}) => kind === 'effect');
  const fault = last?.kind === 'effect' && last.effect.kind === 'fault' ? last.effect : undefined;
  let texts: Texts | undefined;
  if (parts.rule === UNREADABLE) texts = explainSyntax(parts, subject);
  else if (fault?.module !== undefined) texts = explainImport(parts, fault, subject);
  else texts = explainMissingExport(parts, subject, lab) ?? explainLostName(parts, subject, lab);
  // The frames of the caller would draw the eye away from the file.
  return texts && {...parts, ...texts, stack: [], namesItsMistake: true};
}

function explainSyntax({claim, brokenFile}: FailureParts, subject: Subject): Texts | undefined {
  const [, message] = COMPILERS_WORDS.exec(claim) ?? [];
  const file = findShownFile(brokenFile?.file, subject);
  if (file === undefined || message === undefined || !brokenFile?.line) return undefined;
  return syntaxTexts(file, {line: brokenFile.line, column: brokenFile.column, message}, subject);
}

/** Compiles a file, so the grader never calls this. @param shownAs 'skeleton/log.ts'. */
export function explainUnparsedFile(shownAs: string, subject: Subject): Texts | undefined {
  const file = findShownFile(shownAs, subject);
  if (file === undefined || file.endsWith('.d.ts')) return undefined;
  try {
    scripts.compile(sourceOf(subject, file).file);
    return undefined;
  } catch (error) {
    const {line, column, message} = readCompilerError(error);
    return line === undefined ? undefined : syntaxTexts(file, {line, column, message}, subject);
  }
}

function findShownFile(shownAs: string | undefined, subject: Subject): string | undefined {
  return listFiles(subject).find(file => sourceOf(subject, file).shownAs === shownAs);
}

function syntaxTexts(file: string, error: CompilerError, subject: Subject): Texts {
  const {shownAs} = sourceOf(subject, file);
  const source = readSource(file, subject);
  const key = `${shownAs} ${JSON.stringify(error)}\n${source}`;
  if (!lastSyntaxTexts.has(key)) {
    const {line, column, finding, hint} = explainSyntaxError(source, error);
    const claim = syntaxClaim(`cannot load ${shownAs}:${line}: ${finding}`);
    lastSyntaxTexts.clear();
    lastSyntaxTexts.set(key, {claim, hint, brokenFile: {file: shownAs, line, column}});
  }
  return lastSyntaxTexts.get(key)!;
}

function explainImport(parts: FailureParts, fault: Fault, subject: Subject): Texts | undefined {
  const {module = '', file: importer, line} = fault;
  const files = listFiles(subject);
  const file = `${module.slice(SOLUTION.length)}.ts`;
  const isAbsent = module.startsWith(SOLUTION) && !files.includes(file);
  if (isAbsent && exportsByFile().has(file)) return missingFileTexts(file, subject);
  const folders = ['', ...[...exportsByFile().keys()].map(name => name.replace(/[^/]*$/, ''))];
  const importerPath = importer?.slice(subject.name.length + 1) ?? '';
  const advice = adviseImport(module, {files, folders, importer: importerPath});
  const brokenFile = {file: importer ?? '', line: line ?? undefined};
  if (advice !== undefined) {
    const text = 'Your files import each other as \'#solution/\' and the file\'s path, without ' +
      'an ending.';
    const claim = `${halvesOf(parts.claim)[0]} — ${advice}.`;
    return {claim, brokenFile, why: {source: 'HANDOUT.md', text}};
  }
  if (!isAbsent || line === null || absentFiles().has(file)) return undefined;
  const claim = `The file ${subject.name}/${file} is missing — ${importer}:${line} imports it.`;
  const stems = files.filter(name => name.endsWith('.ts')).map(name => name.slice(0, -3));
  const meant = nearestName(module.slice(SOLUTION.length), stems);
  const guess = meant !== undefined && {hint: `Did you mean '${SOLUTION}${meant}'?`};
  return {...missingFileTexts(file, subject), claim, brokenFile, ...guess};
}

function missingFileTexts(file: string, subject: Subject): Texts {
  const advice = adviseOnMissingFile(file, subject);
  return {
    claim: `The file ${subject.name}/${file} is missing — these tests need it.`,
    brokenFile: {file: `${subject.name}/${file}`},
    why: {source: 'HANDOUT.md', text: 'The tests find a file by its exact name.'},
    hint: `${advice.charAt(0).toUpperCase()}${advice.slice(1)}.`,
  };
}

/** Returns a clause that says how to get a file back. @param file 'log.ts'. */
export function adviseOnMissingFile(file: string, subject: Subject): string {
  const shown = `${subject.name}/${file}`;
  const renamed = findRenamedFile(file, subject);
  if (renamed !== undefined) return `rename ${subject.name}/${renamed} to ${shown}`;
  const fromGit = `get it back with "git checkout HEAD -- ${shown}"`;
  return exportsByFile().has(file) ? `${fromGit}, or from the kit as you were given it`
    : `${fromGit}, or correct the import`;
}

/** Finds a file with nearly that name, or else one that has all its exports. */
function findRenamedFile(file: string, subject: Subject): string | undefined {
  const stemOf = (name: string): string => path.basename(name).toLowerCase().split('.')[0]!;
  const given = exportsByFile();
  // Lab 12's raft.py is another solution, and no renamed raft.ts.
  const added = listFiles(subject)
    .filter(name => !given.has(name) && (name.endsWith('.js') || !isProgramSource(name)));
  const names = given.get(file) ?? [];
  const hasAllExports = (other: string): boolean => other.endsWith('.ts') && names.length > 0 &&
    names.every(name => exportedHow(name, readCode(other, subject)) === 'by name');
  const isSpec = (name: string): boolean => /\.spec\.ts$/.test(name);
  return added.find(name => name.toLowerCase() === file.toLowerCase()) ??
    added.find(name => stemOf(name) === stemOf(file) && !isSpec(name) &&
      name.includes('.test.') === file.includes('.test.')) ??
    added.find(hasAllExports);
}

/** The failure must name the function, because a test may not need one that is left out. */
function explainMissingExport(
  parts: FailureParts, subject: Subject, lab: number,
): Texts | undefined {
  const said = [parts.claim, ...(parts.facts ?? []).map(({what}) => what)].join('\n');
  if (!NOT_CALLABLE.test(said)) return undefined;
  const words = new Set(said.split(/\W+/));
  const [, importedAs, importedName = ''] = CALL_OF_IMPORT.exec(said) ?? [];
  const given = exportsByFile();
  const loaded = new Set(Object.values(modulesOf(subject, lab)).map(({file}) => file));
  const files = listFiles(subject).filter(name => loaded.has(sourceOf(subject, name).file));
  if (importedAs === '_raft' && importedName !== 'todo') {
    return explainGivenImport(importedName, files, subject);
  }
  for (const file of files) {
    const isCalled = path.basename(file, '.ts').replace(/\W/g, '_') === importedAs;
    const names = [...given.get(file) ?? [], ...isCalled ? [importedName] : []];
    const name = names.find(wanted =>
      words.has(wanted) && exportedHow(wanted, readCode(file, subject)) === undefined);
    if (name === undefined) continue;
    const code = readCode(file, subject);
    const isWrongImport = !given.get(file)?.includes(name) && code.trim() !== '' &&
      definitionLine(name, code) === 0;
    const place = isWrongImport ? findImport({name, module: importName(file)}, files, subject)
      : undefined;
    return place === undefined ? missingExportTexts(name, file, subject)
      : wrongImportTexts({name, file, place}, subject);
  }
  return undefined;
}

/** The only function of '#raft' is `todo`. Its other exports are types. */
function explainGivenImport(
  name: string, files: readonly string[], subject: Subject,
): Texts | undefined {
  const place = findImport({name, module: '#raft'}, files, subject);
  return place && {
    claim: `The module '#raft' has no function ${name} — ${place.file}:${place.line} imports it.`,
    hint: 'It has only types and todo(). Import your own functions from \'#solution/\' and the ' +
      'name of their file.',
    brokenFile: {file: place.file, line: place.line},
  };
}

/** @param name is 'default' for an import without braces. */
function findImport(
  {name, module}: {readonly name: string; readonly module: string}, files: readonly string[],
  subject: Subject,
): ImportPlace | undefined {
  const wanted = new RegExp(name === 'default' ? '^\\s+(\\w{1,100})' : `\\b(${name})\\b`);
  // The names end before the next "import", so that no text is searched twice.
  const listed = `(?:(?!\\bimport\\b)[^'"]){1,${IMPORT_LENGTH_MAX}}`;
  const statement = new RegExp(`\\bimport\\b(${listed})['"]([^'"\\n]*)`, 'g');
  for (const file of files) {
    const code = readCode(file, subject);
    for (const {1: names = '', 2: from, index} of code.matchAll(statement)) {
      const found = from === module ? wanted.exec(names) : null;
      if (found === null) continue;
      const line = code.slice(0, index + 'import'.length + found.index).split('\n').length;
      return {file: `${subject.name}/${file}`, line, localName: found[1]!};
    }
  }
  return undefined;
}

function wrongImportTexts(
  {name, file, place}: {readonly name: string; readonly file: string; readonly place: ImportPlace},
  subject: Subject,
): Texts {
  const {localName, ...brokenFile} = place;
  const exports = readCode(file, subject).matchAll(/\bexport (?:async )?\w+ (\w{1,100})/g);
  const names = [...exports].slice(0, COMPARED_EXPORTS_MAX).map(([, exported]) => exported!);
  const meant = nearestName(localName, names);
  let hint = `Correct the name, or write ${localName} in that file, with "export" before it.`;
  if (meant !== undefined) hint = `Did you mean ${meant}?`;
  if (name === 'default') hint = `Put braces around the name: import {${meant ?? localName}}.`;
  const lack = name === 'default' ? 'has no default export' : `does not export ${name}`;
  return {
    claim: `The file ${subject.name}/${file} ${lack} — ${place.file}:${place.line} imports it.`,
    hint, brokenFile,
  };
}

/** The kit also calls functions that the skeleton gives complete, and that no lab lists. */
function explainLostName(
  {claim, stack = []}: FailureParts, subject: Subject, lab: number,
): Texts | undefined {
  const [, name] = LOST_FUNCTION.exec(claim) ?? [];
  // Any other frame is a call in the student's own code.
  if (name === undefined || stack.some(frame => !frame.startsWith(`${name} `))) return undefined;
  const saved = listFiles(subject);
  const file = labNumbered(lab)?.files.map(one => one.file).find(candidate => {
    if (!saved.includes(candidate) || candidate.startsWith('tests/')) return false;
    const code = readCode(candidate, subject);
    if (code.trim() === '') return true;
    return definitionLine(name, code) > 0 && exportedHow(name, code) === undefined;
  });
  return file === undefined ? undefined : missingExportTexts(name, file, subject);
}

/** Returns 0 if the name is not defined outside of functions. */
function definitionLine(name: string, code: string): number {
  const definition =
    new RegExp(`^(?:export default )?(?:async )?(?:function|class|const|let) ${name}\\b`);
  return code.split('\n').findIndex(text => definition.test(text)) + 1;
}

/** Returns the first line of a comment that lacks its end and has the name's definition. */
function findHidingComment(name: string, source: string): number | undefined {
  for (const {0: text, index} of source.matchAll(COMMENTS)) {
    if (!text.startsWith('/*') || !lacksItsEnd({text, isClosed: text.endsWith('*/')})) continue;
    if (definitionLine(name, text.replace(/^export /gm, '')) === 0) continue;
    return source.slice(0, index).split('\n').length;
  }
  return undefined;
}

function missingExportTexts(name: string, file: string, subject: Subject): Texts {
  const shown = `${subject.name}/${file}`;
  const code = readCode(file, subject);
  let line = definitionLine(name, code);
  let hint = `Did you rename or delete ${name}? "git diff HEAD -- ${shown}" shows your changes.`;
  if (line > 0) hint = `Write "export" before the definition of ${name}, without "default".`;
  const commentLine = line > 0 ? undefined : findHidingComment(name, readSource(file, subject));
  if (commentLine !== undefined) {
    line = commentLine;
    hint = `The comment that begins here hides ${name}. It probably lacks its */.`;
  }
  if (code.trim() === '') {
    hint = `The file has no code. Save it, or get it back with "git checkout HEAD -- ${shown}".`;
  }
  return {
    claim: `The file ${shown} does not export ${name} — these tests need it.`,
    why: {source: 'HANDOUT.md', text: 'Other files can use only what a file exports.'},
    hint, brokenFile: {file: shown, line: line > 0 ? line : undefined},
  };
}

/** A file that passes on the exports of another one may have any name. */
function exportedHow(name: string, code: string): 'by name' | 'perhaps' | undefined {
  const statements = code.split(/\bexport\b/).slice(1)
    .map(text => text.slice(0, EXPORT_LENGTH_MAX).trimStart());
  if (name === 'default' && statements.some(text => text.startsWith(name))) return 'by name';
  const definition = new RegExp(`^(?:async |abstract )?(?:function\\*?|class)\\s+${name}\\b`);
  const inList = new RegExp(`^(?:\\{[^}]*|(?:const|let|var)\\b[^;]*)\\b${name}\\b`);
  if (statements.some(text => definition.test(text) || inList.test(text))) return 'by name';
  const isOpen = statements.some(text => /^[*=]/.test(text)) || /\bexports\b/.test(code);
  return isOpen ? 'perhaps' : undefined;
}

/** Comments are left out, and every line keeps its number. */
function readCode(file: string, subject: Subject): string {
  return readSource(file, subject).replace(COMMENTS, comment => comment.replace(/[^\n]/g, ''));
}

function readSource(file: string, subject: Subject): string {
  return decodeSavedText(fileSystem.readBytes(sourceOf(subject, file).file));
}

/** A lab lists a method with its class: 'RaftLog.append'. A file of tests exports nothing. */
function exportsByFile(): ReadonlyMap<string, readonly string[]> {
  return new Map([warmUp, ...allLabs()].flatMap(({files}) => files).map(({file, functions}) => {
    const names = file.startsWith('tests/') ? [] : functions.map(name => name.split('.')[0]!);
    return [file, [...new Set(names)]];
  }));
}

/** Lists the subject's files, and those in its folders, with the case that they have on disk. */
function listFiles({folder, overlay = {}}: Subject): readonly string[] {
  const saved = fileSystem.list(folder).filter(name => !name.startsWith('.')).flatMap(name => {
    const place = path.join(folder, name);
    if (fileSystem.isFile(place)) return name;
    return fileSystem.list(place).map(inner => `${name}/${inner}`)
      .filter(inner => fileSystem.isFile(path.join(folder, inner)));
  });
  return [...new Set([...saved, ...Object.keys(overlay)])];
}
