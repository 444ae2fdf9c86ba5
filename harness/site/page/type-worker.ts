/**
 * TypeScript's language service, in a worker of its own, with the settings of the students' copy.
 *
 * Read next: type-service.ts, which asks it; ../type-files.ts.
 */
import type TypeScript from 'typescript';
import type {Texts} from '../site-data';

declare const ts: typeof TypeScript;

export interface TypeProblem {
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
  readonly completions: readonly Pick<TypeScript.CompletionEntry, 'name' | 'kind' | 'sortText'>[];
  readonly description: string;
}

export interface TypeQuestion {
  readonly id: number;
  readonly kind: keyof TypeAnswers;
  readonly work: Texts;
  readonly name: string;
  readonly position: number;
}

const SKELETON = '/skeleton/';

class Project {
  private readonly service: TypeScript.LanguageService;
  private work: Texts = {};

  constructor(private readonly files: Texts) {
    const {compilerOptions} = JSON.parse(files['tsconfig.json']!) as {compilerOptions: unknown};
    const {options} = ts.convertCompilerOptionsFromJson(compilerOptions, '/');
    const settings = {...options, noUnusedLocals: false, noUnusedParameters: false};
    this.service = ts.createLanguageService({
      getCompilationSettings: () => settings,
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/node_modules/typescript/lib/lib.d.ts',
      getScriptFileNames: () => Object.keys(this.work).map(name => SKELETON + name),
      getScriptVersion: file => this.read(file) ?? '',
      getScriptSnapshot: file => ts.ScriptSnapshot.fromString(this.read(file) ?? ''),
      fileExists: file => this.read(file) !== undefined,
      readFile: file => this.read(file),
    });
  }

  answer({kind, work, name, position}: TypeQuestion): unknown {
    this.work = work;
    try {
      return this[kind](SKELETON + name, position);
    } catch {
      // The next edit gets a new chance, and the tests do not depend on the types.
      return undefined;
    }
  }

  problems(file: string): TypeAnswers['problems'] {
    let found: readonly TypeScript.Diagnostic[] = this.service.getSyntacticDiagnostics(file);
    const isSyntax = found.length > 0;
    if (!isSyntax) found = this.service.getSemanticDiagnostics(file);
    return found.map(({start = 0, length = 0, code, messageText, file: source}) => ({
      from: start,
      to: start + length,
      ...source!.getLineAndCharacterOfPosition(start),
      code,
      isSyntax,
      message: ts.flattenDiagnosticMessageText(messageText, '\n'),
    }));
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

onmessage = (first: MessageEvent<Texts>) => {
  const project = new Project(first.data);
  onmessage = ({data}: MessageEvent<TypeQuestion>) => {
    postMessage({id: data.id, answer: project.answer(data)});
  };
};
