/** A report quotes the student's line once, as text, and quotes nobody else's code. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {
  codeReader, findQuote, quoteLines, quotePlace,
} from '../../../../harness/feedback/failure/code-quote';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {explainForMocha} from '../../../../harness/runner/mocha/mocha-failure';
import {ownCodeReader} from '../../../../harness/feedback/failure/own-code';
import {renderError, stackWithQuote} from '../../../../harness/feedback/report/plain-test';
import {findProblems} from '../../../../harness/feedback/report/problems';
import type {ReportEnd} from '../../../../harness/feedback/report/report-ending';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import type {Subject} from '../../../../harness/scenario/subject';
import {copyOf} from '../../cli/run-flotilla';
import {safetyStory} from '../report/stories';
import {failed} from '../report/trace-builder';

const NUMBERED = Array.from({length: 99}, (_, n) => `code ${n + 1};`).join('\n');

function quoted(text: string, line: number, column?: number): readonly string[] {
  const quote = quotePlace({file: 'a.ts', line, column}, codeReader(() => text));
  return quote === undefined ? [] : quoteLines(quote, {width: 40, plain: false});
}

function thrownAt(line: number): ScenarioResult {
  const stack = [`vote (skeleton/a.ts:${line})`];
  return failed({kind: 'contract', rule: 'survives-every-input', claim: 'S1 threw.', stack});
}

function printed(results: readonly ScenarioResult[], end: ReportEnd, options = {}): string {
  let text = '';
  const report = new LabReport({
    ...PLAIN, brief: true, ...options, write: more => { text += more; },
    readCode: codeReader(file => (file.startsWith('skeleton/') ? NUMBERED : undefined)),
  });
  for (const result of results) report.result(result);
  report.end(end);
  return text;
}

function markedLines(text: string): readonly number[] {
  return [...text.matchAll(/^ +> +(\d+) \| code \1;$/gm)].map(([, line]) => Number(line));
}

describe('a quote of code', () => {
  it('numbers the line and its neighbours, and marks the line and the column', () => {
    expect(quoted(NUMBERED, 9, 6))
      .to.deep.equal(['   8 | code 8;', '>  9 | code 9;', '     |      ^', '  10 | code 10;']);
  });

  it('begins at its line if only a comment or nothing is above it', () => {
    expect(quoted('/** Why. */\na\nb\nc\nd', 2)).to.deep.equal(['> 2 | a', '  3 | b', '  4 | c']);
    expect(quoted('a\n', 1)).to.deep.equal(['> 1 | a']);
  });

  it('is absent for a line that the file does not have', () => {
    for (const line of [0, -1, 100, 1.5, NaN]) expect(quoted(NUMBERED, line)).to.deep.equal([]);
  });

  for (const [what, text, shown] of [
    ['an escape sequence', 'a\u001b[2Jb', 'a\\u001b[2Jb'],
    ['a tab', '\ta', '  a'],
    ['a turn of direction', 'a\u202eb', 'a\\u202eb'],
    ['an invisible character', 'a\u2060b', 'a\\u2060b'],
    ['a byte order mark', '\ufeffa', 'a'],
    ['a line end of Windows', 'a\r\n', 'a'],
    ['a very long line', 'a'.repeat(500_000), `${'a'.repeat(33)}…`],
    ['a character at the cut', `${'a'.repeat(32)}😀😀`, `${'a'.repeat(32)}…`],
  ] as const) {
    it(`stays one line of text with ${what}`, () => {
      expect(quoted(text, 1)).to.deep.equal([`> 1 | ${shown}`]);
    });
  }

  it('finds a file whose folder has spaces and brackets', () => {
    const read = codeReader(file => (file === 'my (1) code/a.ts' ? NUMBERED : undefined));
    expect(findQuote(['get x (b.ts:3)', 'get x (my (1) code/a.ts:7)'], read)?.line).to.equal(7);
  });
});

describe('the quotes of a report', () => {
  const typeErrors = [20, 30, 30].map(line => ({file: 'skeleton/a.ts', line, column: 1, text: ''}));
  const withFixFirst = (results: readonly ScenarioResult[], line?: number): ReportEnd => ({
    explained: {
      problems: findProblems(results),
      fixFirst: {kind: 'function', place: 'vote (skeleton/a.ts:5)', line},
    },
  });

  it('show a failure, the first type error and the line to fix', () => {
    const results = [thrownAt(10)];
    expect(markedLines(printed(results, {...withFixFirst(results, 7), typeErrors})))
      .to.deep.equal([10, 20, 7]);
  });

  it('show no line twice', () => {
    const results = [thrownAt(20), {...thrownAt(20), lab: 6}];
    const end = {...withFixFirst(results, 20), typeErrors};
    expect(markedLines(printed(results, end))).to.deep.equal([20]);
    expect(markedLines(printed(results, end, {brief: false}))).to.deep.equal([20, 30]);
  });

  it('show the head of the function to fix, unless a line of its file has thrown', () => {
    const stalls = [failed({kind: 'progress', claim: 'No leader.'})];
    expect(markedLines(printed(stalls, withFixFirst(stalls)))).to.deep.equal([5]);
    expect(markedLines(printed([thrownAt(10)], withFixFirst([thrownAt(10)])))).to.deep.equal([10]);
  });

  it('show a line that only the claim names, and type errors without a failure', () => {
    const claim = 'S1 cannot load skeleton/a.ts:3: a bracket is missing.';
    expect(markedLines(printed([failed({kind: 'contract', claim})], {}))).to.deep.equal([3]);
    expect(markedLines(printed([], {typeErrors}))).to.deep.equal([20, 30]);
  });

  it('get shorter before the report gets longer than a screen', () => {
    const results = [safetyStory(), thrownAt(10)];
    for (let linesAround = 0; linesAround <= 12; linesAround++) {
      const text = printed(results, {...withFixFirst(results, 7), typeErrors}, {linesAround});
      expect(text.trimEnd().split('\n'), text).to.have.length.at.most(45 - linesAround);
    }
  });
});

describe('the code that may be quoted at home', () => {
  let copy: ReturnType<typeof copyOf>;
  let subject: Subject;
  before(() => {
    copy = copyOf('skeleton');
    subject = {name: 'skeleton', folder: copy.path};
    fs.writeFileSync(path.join(copy.path, 'a.ts'), Buffer.from(`\ufeff${NUMBERED}`, 'utf16le'));
    fs.writeFileSync(path.join(copy.path, 'own-raft/raft.py'), NUMBERED);
  });
  after(() => copy.clean());

  it('is the subject\'s, in any encoding', () => {
    const read = ownCodeReader(subject);
    expect(read('skeleton/a.ts')?.[0]).to.equal('code 1;');
    expect(read('skeleton/warm-up/vote.ts')).to.be.an('array');
  });

  it('is not the kit\'s, the reference\'s or a hunt\'s', () => {
    for (const file of ['reference/log.ts', 'harness/raft/index.ts', 'tests/1-log/own-tests.ts']) {
      const place = path.join(root, file);
      const names = [file, place, `skeleton/${path.relative(copy.path, place)}`];
      for (const name of names) expect(ownCodeReader(subject)(name), name).to.equal(undefined);
    }
    expect(ownCodeReader({...subject, isUnreadable: true})('skeleton/a.ts')).to.equal(undefined);
  });

  it('is a source of the program that is tested', () => {
    const folder = path.join(copy.path, 'own-raft');
    const program = {command: 'x', words: ['x'] as const, folder, shownFolder: ''};
    const read = ownCodeReader({...subject, program});
    expect(findQuote(['S1 threw KeyError: 3 (raft.py:4)'], read)?.line).to.equal(4);
    expect(read('../own-raft/raft.py')).to.equal(undefined);
  });

  it('may be in a folder of a program\'s sources, but not outside them', () => {
    const program = {command: 'x', words: ['x'] as const, folder: copy.path, shownFolder: ''};
    const read = ownCodeReader({...subject, program});
    expect(findQuote(['vote (own-raft/raft.py:4)'], read)?.line).to.equal(4);
    expect(read('own-raft/../own-raft/raft.py')).to.equal(undefined);
    expect(read('/own-raft/raft.py')).to.equal(undefined);
  });

  it('appears under plain mocha, for a scenario and for a unit test', () => {
    const lines = explainForMocha(thrownAt(10), {plain: true}, subject);
    expect(lines.slice(-4, -3)).to.deep.equal(['In vote (skeleton/a.ts:10):']);
    expect(markedLines(lines.join('\n'))).to.deep.equal([10]);

    const stack = `Error: no\n    at vote (${path.join(copy.path, 'a.ts')}:12:3)`;
    const read = ownCodeReader(subject);
    const error = Object.assign(new Error('no'), {stack: stackWithQuote(stack, PLAIN, read)});
    expect(markedLines(error.stack)).to.deep.equal([12]);
    expect(markedLines(renderError(error, PLAIN, read).join('\n'))).to.deep.equal([12]);
  });
});
