/** Code that does not load gets one short report, and all commands give the same one. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {compile, root} from '../../../../harness/host/register.js';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';

const OPEN_BLOCK = 'export function larger(a: number, b: number): number {\n  if (a > b) {\n' +
  '    return a;\n  return b;\n}\n';
const REPORT = `
The tests cannot load mine/commit.ts:2: a { on this line is probably never closed - no code in
this file can run.
    1 | export function larger(a: number, b: number): number {
  > 2 |   if (a > b) {
      |              ^
    3 |     return a;
Hint    The indentation suggests that the block ends with line 3. Add the } where it belongs.
`;
const OF_TESTS =
  /Problem 1|A test fails|Replay|State|Fix first|Suspects|Guesses|ran anyway|passed before/;
const STEP = ['test', 'commit', '--step', '2'];

/** Each row has a file, the text for its top, and a part of the report. */
const BREAKS: readonly (readonly [what: string, file: string, top: string, told: RegExp])[] = [
  ['an earlier lab', 'log.ts', OPEN_BLOCK, /cannot load mine\/log\.ts:2: /],
  ['a throw at the top level', 'commit.ts', 'JSON.parse(\'\');\n',
    /Your code threw SyntaxError.*commit\.ts:1\)[^]*> 1 \| JSON/],
  ['an endless loop at the top level', 'commit.ts', 'while (true) {}\n',
    /does not end \(mine\/commit\.ts:1\)[^]*> 1 \| while[^]*when its file is loaded/],
  ['a misspelt file', 'commit.ts', 'import \'#solution/term\';\n',
    /mine\/term\.ts is missing[^]*> 1 \| import[^]*Did you mean '#solution\/terms'/],
  ['a misspelt name', 'commit.ts', 'import {observTerm} from \'#solution/terms\';\nobservTerm();\n',
    /does not export observTerm[^]*> 1 \| import[^]*Did you mean observeTerm\?/],
  ['an import without braces', 'commit.ts',
    'import observeTerm from \'#solution/terms\';\nobserveTerm();\n',
    /has no default export[^]*import {observeTerm}/],
  ['a function that the kit lacks', 'commit.ts', 'import {majority} from \'#raft\';\nmajority();\n',
    /'#raft' has no function majority - mine\/commit\.ts:1 imports it/],
];

describe('code that does not load', () => {
  let copy: ReturnType<typeof copyOf>;
  beforeEach(() => { copy = copyOf('reference'); });
  afterEach(() => copy.clean());

  function prepend(file: string, text: string): void {
    const place = path.join(copy.path, file);
    fs.writeFileSync(place, text + (fs.existsSync(place) ? fs.readFileSync(place, 'utf8') : ''));
  }

  function run(words: readonly string[], exitCode = 1): string {
    const {code, out, err} = flotilla([...words, '--subject', copy.path, '--plain']);
    expect(code, out + err).to.equal(exitCode);
    return out;
  }

  it('is told once and without a test, also after the steps have passed', () => {
    run(STEP, 0);
    prepend('commit.ts', OPEN_BLOCK);
    for (const words of [['test', 'commit'], [...STEP, '--verbose']]) {
      const out = run(words);
      expect(out).to.include(REPORT).and.not.match(OF_TESTS);
      expect(out).to.match(/\n0 passed, \d+ failed\n$/);
      expect(out.match(/commit\.ts/g), out).to.have.length(1);
      expect(out.split('\n')).to.have.length.below(22);
    }
  });

  for (const [lab, file] of [['4', 'commit.ts'], ['5', 'election.ts']] as const) {
    it(`is told once in lab ${lab}, although some tests have unusual values or a past`, () => {
      prepend(file, 'import fs from \'node:fs\';\nfs.existsSync(\'x\');\n');
      const out = run(['test', lab]);
      expect(out.match(/imports 'node:fs'/g), out).to.have.length(1);
      expect(out).to.not.include('Hint');
    });
  }

  it('is told in the same words by replay, hand-in and mocha', () => {
    prepend('commit.ts', OPEN_BLOCK);
    expect(run(['replay', '4-first-takecommitted-s1-v0.4.0'])).to.include(REPORT)
      .and.not.match(OF_TESTS);
    const handIn = run(['hand-in', 'commit', '--out', path.dirname(copy.path)], 0);
    expect(handIn).to.include('cannot load skeleton/commit.ts:2: a {').and.include('> 2 |   if');
    const mocha = [require.resolve('mocha/bin/mocha.js'), 'tests/4-commit/01-counting.spec.ts'];
    const {stdout} = spawnSync(process.execPath, [...mocha, '--bail', `--subject=${copy.path}`],
      {cwd: root, encoding: 'utf8'});
    expect(stdout).to.include('commit.ts:2: a {').and.include('> 2 |   if').and.not.match(OF_TESTS);
  });

  for (const [what, file, top, told] of BREAKS) {
    it(`gets that report for ${what}`, () => {
      prepend(file, top);
      const out = run(STEP);
      expect(out).to.match(told).and.not.match(OF_TESTS);
      expect(out.match(/cannot pass until/g), out).to.have.length(1);
    });
  }

  it('names a second broken file, here one that the student has added', () => {
    prepend('log.ts', OPEN_BLOCK);
    prepend('commit.ts', 'import \'#solution/aid\';\n');
    prepend('aid.ts', 'export const name = ‘S1’;\n');
    expect(run(STEP)).to.include('mine/log.ts:2: a {')
      .and.include('mine/aid.ts:1: this line has a curly quote');
  });

  it('is one problem for a missing export, and leaves the other verdicts', () => {
    edit(copy.path, 'commit.ts', 'export function takeCommitted', 'function takeCommitted');
    const out = run(['test', 'commit']);
    expect(out.match(/does not export takeCommitted/g), out).to.have.length(1);
    expect(out).to.match(/\n[1-9]\d* passed, [1-9]\d* failed\n$/).and.not.match(OF_TESTS);
  });

  it('names a comment that hides an export', () => {
    const head = 'export function takeCommitted';
    edit(copy.path, 'commit.ts', head, `/* A note\n${head}() {}\n/** Mine. */\nfunction other`);
    expect(run(['test', 'commit', '--id', 'first-takecommitted']))
      .to.match(/> +\d+ \| \/\* A note[^]*here hides takeCommitted/);
  });

  it('is told once for an empty file, although each test misses another export', () => {
    fs.writeFileSync(path.join(copy.path, 'commit.ts'), '');
    expect(run(['test', 'commit']).match(/The file has no code/g)).to.have.length(1);
  });

  it('is not code that only the native compiler refuses', () => {
    prepend('commit.ts', 'export const nine = 1 + 2 as number * 3;\n');
    expect(compile(path.join(copy.path, 'commit.ts'))).to.include('exports.nine');
  });

  it('costs an earlier lab nothing, and does not hide its bug', () => {
    prepend('commit.ts', OPEN_BLOCK);
    const words = ['--grep', 'direct tests of step 2'];
    expect(run(['test', '3', '--step', '2'], 0)).to.not.include('commit.ts');
    fs.appendFileSync(path.join(copy.path, 'terms.ts'), 'exports.observeTerm = () => undefined;');
    expect(run(['test', '3', '4', ...words])).to.include(REPORT).and.include('Problem 1 (lab 3');
  });

  it('is no bug of the kit if the student\'s own tests meet it', () => {
    prepend('tests/own.test.ts', 'import \'#solution/log\';\n');
    const words = ['test', path.join(copy.path, 'tests/own.test.ts'), '--subject', copy.path];
    for (const file of ['log.ts', 'tests/own.test.ts']) {
      prepend(file, OPEN_BLOCK);
      const {code, err} = flotilla(words);
      expect(code, err).to.equal(1);
      expect(err).to.include(`cannot load mine/${file}:2: a {`).and.include('> 2 |   if');
    }
  });

  it('is compiled once, and without loading the slow compiler', () => {
    prepend('commit.ts', OPEN_BLOCK);
    const errors = [1, 2].map(() => {
      try {
        return compile(path.join(copy.path, 'commit.ts'));
      } catch (error) {
        return error;
      }
    });
    expect(errors[0]).to.be.instanceOf(SyntaxError).and.equal(errors[1]);
  });
});
