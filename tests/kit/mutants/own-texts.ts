/**
 * Checks that the reason and the hint of a failure belong to the rule that broke.
 *
 * A text belongs to a rule if it is written in a file that names the rule's id, or in a file that
 * such a file imports. A rule that takes its reason from its caller may also use the labs' texts.
 * So a `catch` that lays its own text over the failures of other rules is found.
 * Read next: mutants.long.spec.ts, which asks this about every failure of every mutant.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import type {FailureParts} from '../../../harness/world/lab-failure';

/** Texts have holes for names and numbers, and may be put together from several constants. */
const SHARE_FOUND = 0.5;
const WORDS_IN_A_ROW = 3;
/** These hints say how a seed differs from the plain test, whichever rule breaks in it. */
const FOR_EVERY_RULE = ['harness/scenario/past.ts', 'harness/scenario/variation.ts'];
const TAKES_A_REASON = /\bBecause\b|\bexplain\?/;

export class OwnTexts {
  /** Source texts without their doc comments, by their paths from the kit's folder. */
  private readonly sources = new Map<string, string>();
  private readonly filesByQuotedWord = new Map<string, Set<string>>();
  private readonly wordsByFile = new Map<string, string>();
  private readonly importsByFile = new Map<string, readonly string[]>();
  private readonly filesByRule = new Map<string, readonly string[]>();
  /** Each is a rule and a text that was found to belong to it. Most failures repeat one. */
  private readonly known = new Set<string>();

  constructor() {
    for (const folder of ['harness', 'tests']) {
      const names = fs.readdirSync(path.join(root, folder), {recursive: true, encoding: 'utf8'});
      for (const name of names.filter(one => one.endsWith('.ts'))) {
        const file = path.posix.join(folder, ...name.split(path.sep));
        if (file.startsWith('tests/kit/')) continue;
        const text = fs.readFileSync(path.join(root, file), 'utf8');
        this.sources.set(file, text.replace(/\/\*\*[^]*?\*\//g, ''));
      }
    }
    for (const [file, text] of this.sources) {
      for (const [, word = ''] of text.matchAll(/'([\w-]+)(?=')/g)) {
        const files = this.filesByQuotedWord.get(word) ?? new Set<string>();
        this.filesByQuotedWord.set(word, files.add(file));
      }
    }
  }

  /** The reason and the hint of a failure, as far as they belong to another rule. */
  foreignTexts({rule, why, hint, origin}: FailureParts): readonly string[] {
    if (rule === undefined) return [];
    const files = this.filesByRule.get(rule) ?? this.findFiles(rule);
    this.filesByRule.set(rule, files);
    // The texts of an origin follow what the trace shows, whichever rule breaks later.
    return [origin?.why ? undefined : why?.text, origin?.hint === undefined ? hint : undefined]
      .filter(text => text !== undefined)
      .filter(text => {
        const key = `${rule} ${plainWords(text)}`;
        const isOwn = this.known.has(key) || this.isWrittenIn([...files, ...FOR_EVERY_RULE], text);
        if (isOwn) this.known.add(key);
        return !isOwn;
      });
  }

  private findFiles(rule: string): readonly string[] {
    const all = [...this.sources.keys()];
    const naming = [...this.filesByQuotedWord.get(rule) ?? []];
    const isOpen = (file: string): boolean =>
      file.startsWith('tests/') || TAKES_A_REASON.test(this.sources.get(file)!);
    const declaration = new RegExp(`(?:\\b(?:rule|id): |\\(|RuleId = )'${rule}'`);
    const declaring = naming.filter(file => declaration.test(this.sources.get(file)!));
    const callers = !declaring.some(isOpen) ? [] : all.filter(file =>
      file.startsWith('tests/') || declaring.some(one => this.importsOf(file).includes(one)));
    return [...new Set([...naming, ...naming.flatMap(file => this.importsOf(file)), ...callers])];
  }

  private importsOf(file: string): readonly string[] {
    const imports = this.importsByFile.get(file) ??
      [...this.sources.get(file)!.matchAll(/ from '(\.[^']+)';/g)]
        .map(([, name = '']) => `${path.posix.join(path.posix.dirname(file), name)}.ts`)
        .filter(imported => this.sources.has(imported));
    this.importsByFile.set(file, imports);
    return imports;
  }

  private isWrittenIn(files: readonly string[], text: string): boolean {
    const words = plainWords(text).split(' ');
    const phrases = words.slice(WORDS_IN_A_ROW - 1)
      .map((_, n) => words.slice(n, n + WORDS_IN_A_ROW).join(' '));
    return files.some(file => {
      const written = this.wordsByFile.get(file) ?? plainWords(this.sources.get(file)!);
      this.wordsByFile.set(file, written);
      return phrases.filter(phrase => written.includes(phrase)).length >=
        SHARE_FOUND * phrases.length;
    });
  }
}

/** Words alone, without the names and numbers that differ from run to run. */
function plainWords(text: string): string {
  return text.replace(/\$\{[^}]*\}|\b[A-Z]?\d\w*/g, ' ').replace(/[^a-z]+/gi, ' ').trim();
}
