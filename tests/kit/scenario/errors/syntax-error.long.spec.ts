/** A syntax error is told at the line of its slip, in every file of the skeleton and reference. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {readCompilerError} from '../../../../harness/host/loading/compiler-error';
import {root} from '../../../../harness/host/register.js';
import {explainSyntaxError} from '../../../../harness/scenario/errors/syntax-error';
import type {CompilerError, Slip} from '../../../../harness/scenario/errors/syntax-error';
import {compileNatively, nativeCompiler} from '../../../../harness/system/native-compiler.js';
import {bySize} from '../../full-size';
import {skipBecause} from '../../skip';
import {CorrectFile, SLIP_KINDS} from './typing-slips';

const SEED = 112;
const SLIPS_PER_FILE = bySize({usual: 1, full: 10});
/** Indentation is no proof, so a few slips of each kind may be told at another line. */
const RIGHT_SHARE_MIN = 0.9;

function findFirstError(text: string): CompilerError | undefined {
  const file = ts.createSourceFile('slip.ts', text, ts.ScriptTarget.Latest);
  const errors = Reflect.get(file, 'parseDiagnostics') as ts.DiagnosticWithLocation[];
  const [first] = ts.sortAndDeduplicateDiagnostics(errors);
  if (first === undefined) return undefined;
  const {line, character} = file.getLineAndCharacterOfPosition(first.start);
  const message = ts.flattenDiagnosticMessageText(first.messageText, '\n');
  return {line: line + 1, column: character + 1, message};
}

function explain(text: string): Slip {
  return explainSyntaxError(text, findFirstError(text)!);
}

describe('a generated slip', () => {
  let filesByName: ReadonlyMap<string, CorrectFile>;
  before(() => {
    const names = ['skeleton', 'reference'].flatMap(folder =>
      fs.readdirSync(path.join(root, folder), {recursive: true, encoding: 'utf8'}).sort()
        .filter(name => name.endsWith('.ts')).map(name => path.join(folder, name)));
    filesByName = new Map(names.map(name =>
      [name, new CorrectFile(fs.readFileSync(path.join(root, name), 'utf8'))]));
  });

  for (const [title, kind] of Object.entries(SLIP_KINDS)) {
    it(`is told at its line: ${title}`, async () => {
      const numRuns = filesByName.size * SLIPS_PER_FILE;
      const choices = await fc.sample(fc.noBias(fc.nat()), {seed: SEED, numRuns});
      const files = [...filesByName];
      const misses: string[] = [];
      let count = 0;
      for (const [position, choice] of choices.entries()) {
        const [name, file] = files[position % files.length]!;
        const slip = file.withSlip(kind, choice);
        // Some slips leave a file that parses.
        const error = slip && findFirstError(slip.text);
        if (slip === undefined || error === undefined) continue;
        count++;
        const {line, finding} = explainSyntaxError(slip.text, error);
        expect(slip.text.split('\n')[line - 1], `${name}:${line}`).to.match(/\S/);
        if (!slip.lines.includes(line)) misses.push(`${name}:${line}: ${finding}`);
      }
      expect(count).to.be.above(10);
      expect(1 - misses.length / count, misses.join('\n')).to.be.at.least(RIGHT_SHARE_MIN);
    });
  }

  // The terminal has the native compiler's error. The site and the grader have the other's.
  it('is told alike, whichever compiler has found it', function () {
    if (nativeCompiler() === undefined) skipBecause(this, 'this machine has no native compiler');
    const kinds = Object.values(SLIP_KINDS);
    const texts = [...filesByName.values()].flatMap((file, position) => [0, 1, 2].flatMap(turn =>
      file.withSlip(kinds[(3 * position + turn) % kinds.length]!, SEED + position)?.text ?? []));
    const errorsByFile = new Map<string, string>();
    compileNatively(new Map(texts.map((text, position) => [`${position}.ts`, text])), {
      onError: (file, error) => errorsByFile.set(file, errorsByFile.get(file) ?? file + error),
    });
    expect(errorsByFile.size).to.be.above(100);
    for (const [file, error] of errorsByFile) {
      const text = texts[parseInt(file, 10)]!;
      const {line = 0, column, message} = readCompilerError(error);
      expect(explainSyntaxError(text, {line, column, message}), error).to.deep.equal(explain(text));
    }
  });
});

const OPEN_IF = 'function f(a) {\n  if (a) {\n    g();\n  return a;\n}\n\nfunction g() {\n}\n';

const TEXTS: readonly (readonly [what: string, source: string, told: RegExp])[] = [
  ['an inner block', OPEN_IF, /^2: a { .* probably never closed\. .* ends with line 3\./],
  ['Windows line ends and tabs', OPEN_IF.replaceAll('\n', '\r\n').replaceAll('  ', '\t'), /^2: /],
  ['code without indentation', OPEN_IF.replaceAll('  ', ''), /^1: a { .* probably never closed/],
  ['a long condition', 'function f() {\n  if (a &&\n    b) {\n  }\n  if (c) {\n}\n', /^5: /],
  ['brackets in strings, patterns and comments',
    `const a = '{' + \`\${{b: '('}.b}[\` + /[{]\\(/; // {\n${OPEN_IF}`, /^3: /],
  ['a missing {', 'function f(a) {\n  if (a)\n    g();\n  }\n}\n', /^2: a { is probably .* line 4/],
  ['an extra }', 'function f() {\n  if (a) {\n  }\n  }\n  g();\n}\n', /^4: a } .* has no {/],
  ['the wrong bracket', 'f(1,\n  2];\n', /^2: this \] does not match the \( on line 1/],
  ['an error above an open block', `const = 1;\n${OPEN_IF}`, /^1: Variable declaration expected/],
  ['a correct template above an error', 'const a = `\n`;\nconst = 1;\n', /^3: Variable/],
  ['half a statement at the end', 'const a =\n\n\n', /^1: Expression expected/],
  ['a comment without its end', 'let a;\n/* note\nlet b;\n', /^2: .* is never closed\. .*\*\//],
  ['a comment around a comment', '/*\n/** Old. */\nfunction f() {}\n*/\n',
    /^1: .* ends too early\. .* ends on line 2, and the \*\/ on line 4/],
  ['curly quotes', 'f(“a”);\n', /^1: this line has a curly quote/],
  ['a curly quote within a string', 'f(\'it’s\' 1);\n', /^1: ',' expected/],
  ['a missing comma', 'f({\n  a: 1\n  b: 2,\n});\n', /^2: a comma is probably missing/],
  ['Python', 'if (a) {\n} elif (b) {\n}\n', /^2: .* Write else if/],
  ['a merge conflict', 'let a;\n<<<<<<< HEAD\nlet b;\n=======\n>>>>>>> x\n', /^2: Git has left/],
];

describe('the text of a syntax error', () => {
  for (const [what, source, told] of TEXTS) {
    it(`fits ${what}`, () => {
      const {line, finding, hint} = explain(source);
      expect(`${line}: ${finding}. ${hint}`).to.match(told);
    });
  }

  it('says what to do without import.meta', () => {
    const message = 'Cannot use \'import.meta\' outside a module';
    expect(explainSyntaxError('import.meta.main;', {line: 1, message}).hint)
      .to.include('npx flotilla run');
  });

  it('is found for a huge or deeply nested file', () => {
    for (const piece of ['{', '}', '(/[', '`${', '\'\\', '{\n', '/* ', '[=/']) {
      const slip = explainSyntaxError(piece.repeat(20_000), {line: 1, column: 1, message: 'No.'});
      expect(slip.line, piece).to.equal(1);
    }
  });
});

describe('a file in UTF-16 without a byte order mark', () => {
  it('is told by its cause', () => {
    const text = Buffer.from('// The log.\nexport const log = [];\n', 'utf16le').toString();
    expect(explain(text).finding).to.include('UTF-16 without a byte order mark');
  });
});
