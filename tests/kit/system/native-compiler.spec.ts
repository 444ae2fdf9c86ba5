/** A file means the same whichever compiler made its JavaScript. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {compileText} from '../../../harness/host/compiler.js';
import {root} from '../../../harness/host/register.js';
import {compileNatively, nativeCompiler} from '../../../harness/system/native-compiler.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {skipBecause} from '../skip';

/** Lists may be broken into lines at other places. */
function withoutSpace(code: string): string {
  return code.replace(/\/\/# sourceMappingURL.*\s*$/, '').replace(/\s+/g, '');
}

const FILES = [
  'tests/kit/system/fixtures/language.ts', 'reference/log.ts', 'reference/timing.ts',
  'skeleton/election.ts', 'harness/guests/server.ts',
].map(file => path.join(root, file));
const SOURCES = new Map(FILES.map(file => [file, fs.readFileSync(file, 'utf8')]));
/** This compiler leaves a mark if it gets to handle SIGTERM, or to work for a minute. */
const SLOW_COMPILER = `#!/bin/sh
trap 'touch "$0.survived"' EXIT
trap exit TERM
for tenth in $(seq 600); do sleep 0.1; done
`;

describe('the native compiler', function () {
  before(function () {
    if (nativeCompiler() === undefined) {
      Object.assign(this.test ?? {}, {skipReason: 'there is none for this machine'});
      this.skip();
    }
  });

  it('makes the JavaScript that ts-node makes', () => {
    const made = compileNatively(SOURCES);
    expect([...made.keys()]).to.deep.equal(FILES);
    for (const [file, source] of SOURCES) {
      expect(withoutSpace(made.get(file)!), file).to.equal(withoutSpace(compileText(source, file)));
    }
  });

  it('makes bare code as TypeScript does: without comments, with imports as they were', () => {
    const made = compileNatively(SOURCES, {isBare: true});
    expect([...made.keys()]).to.deep.equal(FILES);
    for (const [file, source] of SOURCES) {
      const {outputText} = ts.transpileModule(source, {compilerOptions: {
        target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext, removeComments: true,
      }});
      expect(withoutSpace(made.get(file)!), file).to.equal(withoutSpace(outputText));
    }
  });

  it('leads from a line of JavaScript to the line that was written', () => {
    const file = path.join(root, 'thrower.ts');
    const code = compileNatively(new Map([[file,
      'interface Gone {\n  x: 1;\n}\nexport function thrower(): Gone {\n  throw new Error();\n}\n',
    ]])).get(file)!;
    const [, base64 = ''] = /base64,(\S+)$/.exec(code) ?? [];
    const {SourceMap} = require('node:module') as typeof import('node:module');
    const map = new SourceMap(JSON.parse(Buffer.from(base64, 'base64').toString('utf8')) as never);
    const lines = code.split('\n');
    const line = lines.findIndex(text => text.includes('throw new'));
    expect(map.findEntry(line, lines[line]!.indexOf('throw')))
      .to.include({originalSource: file, originalLine: 4, originalColumn: 2});
  });

  it('leaves a file with a syntax error to the other, and compiles the rest', () => {
    const made = compileNatively(new Map([
      ['/wrong.ts', 'export const = 3;\n'], ['/right.ts', 'export const three: number = 3;\n'],
      ['/unclosed.ts', 'export function open() {\n'],
    ]));
    expect([...made.keys()]).to.deep.equal(['/right.ts']);
    expect(made.get('/right.ts')).to.match(/^exports\.three = 3;$/m);
  });

  it('is killed at its time limit, by a signal that it cannot catch', function () {
    if (process.platform === 'win32') skipBecause(this, 'Windows has no signals');
    const parent = makeTemporaryFolder('flotilla-compiler-');
    const options = {program: path.join(parent, 'tsc'), parent, isBare: true, withinMs: 200};
    try {
      fs.writeFileSync(options.program, SLOW_COMPILER, {mode: 0o755});
      expect(compileNatively(SOURCES, options).size).to.equal(0);
      expect(fs.readdirSync(parent)).to.deep.equal(['tsc']);
    } finally {
      removeFolder(parent);
    }
  });
});
