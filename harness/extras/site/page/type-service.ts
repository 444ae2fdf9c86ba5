/**
 * Gives the editor TypeScript's errors, completions and descriptions.
 *
 * Promises: the compiler loads after the first verdict, and never runs on the page's thread.
 * Read next: type-worker.ts; editor.ts.
 */
import {autocompletion} from '@codemirror/autocomplete';
import type {CompletionContext, CompletionResult} from '@codemirror/autocomplete';
import {linter} from '@codemirror/lint';
import type {Extension} from '@codemirror/state';
import {hoverTooltip} from '@codemirror/view';
import {makeTag, showNotice} from '../../../tutor/player/page/elements';
import {codeReader, quotePlace} from '../../../feedback/failure/code-quote';
import type {TypeErrorLine} from '../../../feedback/report/report-ending';
import {explainSyntaxError} from '../../../scenario/errors/syntax-error';
import {typeErrorHint, withoutPromiseAdvice} from '../../../scenario/errors/type-error-hint';
import {isTestSource} from '../../../system/source-names';
import type {SiteUnit, Texts} from '../site-data';
import {connectionIsFree} from './engine-worker';
import {loadPiece} from './pieces';
import type {SavedWork} from './saved-work';
import {SealedWorker} from './sealed-worker';
import type {TypeAnswers, TypeQuestion} from './type-worker';

export type CodeError = TypeErrorLine & {readonly isSyntax: boolean};

/**
 * TypeScript refuses `await` outside a function, and `import()` of a file without its extension.
 * The Console allows both in a scratch file.
 */
const ALLOWED_IN_SCRATCH = [1309, 2835];

export class TypeService {
  private worker: SealedWorker<Texts | TypeQuestion, {id: number; answer: never}> | undefined;
  private readonly resolversById = new Map<number, (answer: never) => void>();
  private lastId = 0;

  constructor(private readonly work: SavedWork) {}

  /** `isSyntax` is true only in the unit's own files, where the student may still be typing. */
  async findErrors(unit: SiteUnit): Promise<readonly CodeError[]> {
    const problems = await this.ask('verdict', unit.checkedFiles) ?? [];
    const ownFiles = this.work.withAddedFiles(unit.files);
    return problems.map(({name, line, character, code, message, isSyntax}) => {
      const [text = '', ...more] = withoutPromiseAdvice(`TS${code}: ${message}`).split('\n');
      const source = this.work.texts[name] ?? '';
      let error: CodeError = {
        file: `skeleton/${name}`, line: line + 1, column: character + 1, text, more,
        isSyntax: isSyntax && ownFiles.includes(name),
        hint: typeErrorHint(text, source, line + 1),
      };
      if (error.isSyntax) {
        const {finding, column, ...slip} = explainSyntaxError(source, {...error, message});
        const sentence = `${finding.charAt(0).toUpperCase()}${finding.slice(1)}.`;
        error = {...error, ...slip, column: column ?? 1, text: sentence, more: []};
      }
      return {...error, quote: quotePlace(error, codeReader(() => source))};
    });
  }

  private async ask<Kind extends keyof TypeAnswers>(
    kind: Kind, names: readonly string[], position = 0,
  ): Promise<TypeAnswers[Kind] | undefined> {
    await connectionIsFree;
    const [compiler, types] = await Promise.all([loadPiece('compiler'), loadPiece('types')]);
    if (this.worker === undefined) {
      this.worker = new SealedWorker([compiler, types.script], {
        onAnswer: ({id, answer}) => {
          this.resolversById.get(id)?.(answer);
          this.resolversById.delete(id);
        },
        onError: message => showNotice(`Types are not being checked: ${message}`),
      });
      this.worker.post(types.files);
    }
    const id = ++this.lastId;
    this.worker.post({id, kind, names, position, work: this.work.texts});
    return new Promise(resolve => this.resolversById.set(id, resolve));
  }

  extensionFor(name: string): Extension {
    return [
      linter(async () => {
        const problems = await this.ask('problems', [name]) ?? [];
        const mayBeScratch = !Object.hasOwn(this.work.given, name) && !isTestSource(name);
        return problems.filter(({code}) => !mayBeScratch || !ALLOWED_IN_SCRATCH.includes(code))
          .map(problem => ({...problem, severity: 'error'}));
      }),
      autocompletion({override: [context => this.complete(name, context)]}),
      hoverTooltip(async (_view, pos) => {
        const text = await this.ask('description', [name], pos);
        if (!text) return null;
        return {pos, create: () => ({dom: makeTag('pre', {className: 'description'}, text)})};
      }),
    ];
  }

  private async complete(
    name: string, context: CompletionContext,
  ): Promise<CompletionResult | null> {
    if (!context.explicit && context.matchBefore(/\.|[a-z_$#][\w$]*/i) === null) return null;
    const entries = await this.ask('completions', [name], context.pos) ?? [];
    // TypeScript's sortText begins with a rank, which is lowest for the nearest names.
    const options = entries.map(({name: label, kind, sortText}) =>
      ({label, type: kind, boost: -(parseInt(sortText, 10) || 99)}));
    return {from: context.matchBefore(/[\w$#]*/)!.from, options, validFor: /^[\w$#]*$/};
  }
}
