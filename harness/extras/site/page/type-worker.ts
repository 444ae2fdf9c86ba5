/**
 * TypeScript's language service, in a worker of its own, with the settings of the students' copy.
 *
 * Read next: type-service.ts, which asks it; ../type-files.ts.
 */
import type TypeScript from 'typescript';
import type {Texts} from '../site-data';

declare const ts: typeof TypeScript;

export interface TypeProblem {
  /** The file's path within the skeleton. */
  readonly name: string;
  readonly from: number;
  readonly to: number;
  readonly line: number;
  readonly character: number;
  readonly code: number;
  readonly isSyntax: boolean;
  readonly message: string;
}

export interface TypeAnswers {
  readonly problems: readonly TypeProblem[];
  /** The problems that `flotilla test` finds in these files and those that they import. */
  readonly verdict: readonly TypeProblem[];
  readonly completions: readonly Pick<TypeScript.CompletionEntry, 'name' | 'kind' | 'sortText'>[];
  readonly description: string;
}

export interface TypeQuestion {
  readonly id: number;
  readonly kind: keyof TypeAnswers;
  readonly work: Texts;
  /** Only a verdict is about more than one file. */
  readonly names: readonly string[];
  readonly position: number;
}

interface ProjectFile {
  readonly compilerOptions: unknown;
  readonly files: readonly string[];
}

const SKELETON = '/skeleton/';
/** A browser cannot install the package that TypeScript suggests for a name such as `$`. */
const INSTALL_ADVICE = / Do you need to install type definitions.*/;

class Project {
  private readonly service: TypeScript.LanguageService;
  /** This one sees only the checked files, so a scratch file cannot change a verdict. */
  private readonly labService: TypeScript.LanguageService;
  private readonly declarationFiles: readonly string[];
  private readonly parsedFiles = ts.createDocumentRegistry(true);
  private work: Texts = {};
  private checkedNames: readonly string[] = [];

  constructor(private readonly files: Texts) {
    const project = JSON.parse(files['tsconfig.json']!) as ProjectFile;
    this.declarationFiles = project.files.map(file => `/${file}`);
    const {options} = ts.convertCompilerOptionsFromJson(project.compilerOptions, '/');
    const settings = {...options, noUnusedLocals: false, noUnusedParameters: false};
    this.service = this.createService(settings, () => Object.keys(this.work));
    this.labService = this.createService(settings, () => this.checkedNames);
  }

  private createService(
    settings: TypeScript.CompilerOptions, listNames: () => readonly string[],
  ): TypeScript.LanguageService {
    return ts.createLanguageService({
      useCaseSensitiveFileNames: () => true,
      getCompilationSettings: () => settings,
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/node_modules/typescript/lib/lib.d.ts',
      getScriptFileNames: () =>
        [...this.declarationFiles, ...listNames().map(name => SKELETON + name)],
      getScriptVersion: file => this.read(file) ?? '',
      getScriptSnapshot: file => ts.ScriptSnapshot.fromString(this.read(file) ?? ''),
      fileExists: file => this.read(file) !== undefined,
      readFile: file => this.read(file),
    }, this.parsedFiles);
  }

  answer({kind, work, names, position}: TypeQuestion): unknown {
    this.work = work;
    try {
      if (kind === 'verdict') return this.verdict(names);
      return this[kind](SKELETON + names[0]!, position);
    } catch {
      // The next edit gets a new chance, and the tests do not depend on the types.
      return undefined;
    }
  }

  problems(file: string): TypeAnswers['problems'] {
    return findProblems(this.service, [file]);
  }

  verdict(names: readonly string[]): TypeAnswers['verdict'] {
    this.checkedNames = names.filter(name => Object.hasOwn(this.work, name));
    const files = this.labService.getProgram()!.getSourceFiles().map(source => source.fileName)
      .filter(file => file.startsWith(SKELETON));
    return findProblems(this.labService, files);
  }

  completions(file: string, position: number): TypeAnswers['completions'] {
    const entries = this.service.getCompletionsAtPosition(file, position, {})?.entries ?? [];
    return entries.map(({name, kind, sortText}) => ({name, kind, sortText}));
  }

  description(file: string, position: number): string {
    const info = this.service.getQuickInfoAtPosition(file, position);
    const texts = [info?.displayParts, info?.documentation].map(ts.displayPartsToString);
    return texts.join('\n\n').trim();
  }

  /** Positions must be the editor's, which counts a line end as one character. */
  private read(file: string): string | undefined {
    if (!file.startsWith(SKELETON)) return this.files[file.slice(1)];
    return this.work[file.slice(SKELETON.length)]?.replaceAll('\r\n', '\n');
  }
}

/** The compiler looks at types only if no file has a syntax error. */
function findProblems(
  service: TypeScript.LanguageService, files: readonly string[],
): readonly TypeProblem[] {
  let found: readonly TypeScript.Diagnostic[] =
    files.flatMap(file => service.getSyntacticDiagnostics(file));
  const isSyntax = found.length > 0;
  if (!isSyntax) found = files.flatMap(file => service.getSemanticDiagnostics(file));
  const sorted = ts.sortAndDeduplicateDiagnostics(found);
  return sorted.map(({start = 0, length = 0, code, messageText, file: source}) => ({
    name: source!.fileName.slice(SKELETON.length),
    from: start,
    to: start + length,
    ...source!.getLineAndCharacterOfPosition(start),
    code,
    isSyntax,
    message: ts.flattenDiagnosticMessageText(messageText, '\n').replace(INSTALL_ADVICE, ''),
  }));
}

onmessage = (first: MessageEvent<Texts>) => {
  const project = new Project(first.data);
  onmessage = ({data}: MessageEvent<TypeQuestion>) => {
    postMessage({id: data.id, answer: project.answer(data)});
  };
};
