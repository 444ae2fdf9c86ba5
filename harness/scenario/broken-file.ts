/**
 * Rewrites a failure whose cause is a whole file: it is missing, lacks an export, or is imported by
 * a wrong name. So every file gets the same help, whichever lab or program has stumbled over it.
 *
 * Promises: only texts change, and no verdict. A name that a box reports is never opened. It is
 * only compared with the names in the subject's folder.
 * Read next: host/import-advice.ts; runner/missing-files.ts.
 */
import type {Fault} from '../host/box';
import {adviseImport} from '../host/import-advice';
import {fileSystem, path} from '../host/surroundings';
import {isProgramSource} from '../system/source-names';
import {halvesOf} from '../world/broken-rule';
import type {FailureParts} from '../world/lab-failure';
import type {Step} from '../world/trace';
import {absentFiles, allLabs, labNumbered, warmUp} from './labs';
import {modulesOf, sourceOf} from './subject';
import type {Subject} from './subject';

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

type Texts = Pick<FailureParts, 'claim' | 'why' | 'hint'>;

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
  const texts = fault?.module === undefined
    ? explainMissingExport(parts, subject, lab) ?? explainLostFunction(parts, subject, lab)
    : explainImport(parts, fault, subject);
  // The frames of the caller would draw the eye away from the file.
  return texts && {...parts, ...texts, stack: [], namesItsMistake: true};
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
  if (advice !== undefined) {
    const text = 'Your files import each other as \'#solution/\' and the file\'s path, without ' +
      'an ending. The grader finds them in the same way.';
    return {claim: `${halvesOf(parts.claim)[0]} — ${advice}.`, why: {source: 'HANDOUT.md', text}};
  }
  if (!isAbsent || line === null || absentFiles().has(file)) return undefined;
  const claim = `The file ${subject.name}/${file} is missing — ${importer}:${line} imports it.`;
  return {...missingFileTexts(file, subject), claim};
}

function missingFileTexts(file: string, subject: Subject): Texts {
  const advice = adviseOnMissingFile(file, subject);
  return {
    claim: `The file ${subject.name}/${file} is missing — these tests need it.`,
    why: {source: 'HANDOUT.md', text: 'The tests and the grader find a file by its exact name.'},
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
  for (const file of listFiles(subject).filter(name => loaded.has(sourceOf(subject, name).file))) {
    const isCalled = path.basename(file, '.ts').replace(/\W/g, '_') === importedAs;
    const names = [...given.get(file) ?? [], ...isCalled ? [importedName] : []];
    const name = names.find(wanted =>
      words.has(wanted) && exportedHow(wanted, readCode(file, subject)) === undefined);
    if (name !== undefined) return missingExportTexts(name, file, subject);
  }
  return undefined;
}

/** The kit also calls functions that the skeleton gives complete, and that no lab lists. */
function explainLostFunction(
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

function missingExportTexts(name: string, file: string, subject: Subject): Texts {
  const shown = `${subject.name}/${file}`;
  const code = readCode(file, subject);
  const line = definitionLine(name, code);
  let hint = `Did you rename or delete ${name}? "git diff HEAD -- ${shown}" shows your changes.`;
  if (line > 0) hint = `Write "export" before the definition of ${name}, without "default".`;
  if (code.trim() === '') {
    hint = `The file has no code. Save it, or get it back with "git checkout HEAD -- ${shown}".`;
  }
  return {
    claim: `The file ${shown}${line > 0 ? `:${line}` : ''} does not export ${name} — these tests ` +
      'need it.',
    why: {source: 'HANDOUT.md', text: 'Other files can use only what a file exports.'},
    hint,
  };
}

/** A file that passes on the exports of another one may have any name. */
function exportedHow(name: string, code: string): 'by name' | 'perhaps' | undefined {
  const statements = code.split(/\bexport\b/).slice(1)
    .map(text => text.slice(0, EXPORT_LENGTH_MAX).trimStart());
  const definition = new RegExp(`^(?:async |abstract )?(?:function\\*?|class)\\s+${name}\\b`);
  const inList = new RegExp(`^(?:\\{[^}]*|(?:const|let|var)\\b[^;]*)\\b${name}\\b`);
  if (statements.some(text => definition.test(text) || inList.test(text))) return 'by name';
  const isOpen = statements.some(text => /^[*=]/.test(text)) || /\bexports\b/.test(code);
  return isOpen ? 'perhaps' : undefined;
}

/** Comments are left out, and every line keeps its number. UTF-16 has zero bytes. */
function readCode(file: string, subject: Subject): string {
  const text = fileSystem.readText(sourceOf(subject, file).file).replaceAll('\0', '');
  return text.replace(COMMENTS, comment => comment.replace(/[^\n]/g, ''));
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
