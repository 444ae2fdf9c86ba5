/** A lab's example of a unit test runs with the whole lab, and disturbs nothing. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';
import type {Ran} from '../../cli/run-flotilla';

const EXAMPLE = 'tests/1-log/append.test.ts';
/** An example has its lab's scenarios before it, even if only one file of them runs. */
const SCENARIOS = 'tests/1-log/01-appending.spec.ts';
const TITLE = 'append keeps the entries in order';
const PUSH = 'this.entries.push(frozenCopy(entry));';
/** Only the example gets into this branch, so all scenarios pass. */
const IF_IN_EXAMPLE = 'if (new Error().stack?.includes("append.test.ts"))';

interface JsonReport {
  readonly passes: readonly {readonly fullTitle: string}[];
  readonly pending: readonly {readonly fullTitle: string}[];
  readonly failures: readonly {readonly fullTitle: string}[];
}

function statesOfExample(json: string): readonly string[] {
  const report = JSON.parse(json) as JsonReport;
  return (['passes', 'pending', 'failures'] as const)
    .filter(state => report[state].some(({fullTitle}) => fullTitle === TITLE));
}

function mocha(...words: readonly string[]): string {
  const program = path.join(root, 'node_modules/mocha/bin/mocha.js');
  const options = {cwd: root, encoding: 'utf8'} as const;
  return spawnSync(process.execPath, [program, ...words, '--reporter', 'json'], options).stdout;
}

describe('a lab\'s example', () => {
  let mine: ReturnType<typeof copyOf>;
  beforeEach(() => { mine = copyOf('reference'); });
  afterEach(() => mine.clean());

  const test = (...words: readonly string[]): Ran =>
    flotilla(['test', ...words, '--subject', mine.path]);
  const beforeAppend = (code: string): void => edit(mine.path, 'log.ts', PUSH, `${code}\n${PUSH}`);

  it('runs with its whole lab, and with no step', () => {
    const {out, code} = test('log');

    expect(out).to.include(`An example of a unit test: ${EXAMPLE}\n  ✔ ${TITLE}\n`);
    expect(code).to.equal(0);
    expect(test('log', 'step', '2').out).to.include(' passed, 0 failed').and.not.include(TITLE);
    expect(statesOfExample(mocha('tests/1-log', '--step=2'))).to.deep.equal([]);
  });

  it('fails the run with its line, but changes no points and no progress', () => {
    beforeAppend(`${IF_IN_EXAMPLE} return 0;`);
    const {out, code} = test('log');

    expect(out).to.include('expected \'\' to equal \'1 1 2\'').and.include(`${EXAMPLE}:12`)
      .and.include('Done: Lab 1').and.include('8 of 8 points (the failed test has no points)')
      .and.not.include('harness');
    expect(code).to.equal(1);
  });

  it('leaves the room to problem 1 if scenarios fail too', () => {
    beforeAppend('if (entry.term === 2) return 0;');
    const {out} = test(SCENARIOS, EXAMPLE);

    expect(out).to.match(/Examples of unit tests +0 passed, 1 failed +tests\/1-log\/append/);
    expect(out).to.include('Problem 1').and.not.include('to equal \'1 1 2\'');
  });

  it('takes no line from a failure\'s report if it passes', () => {
    beforeAppend('if (entry.term === 3) return 0;');

    expect(test(SCENARIOS, EXAMPLE).out).to.include('Problem 1').and.not.match(/examples? of/i);
  });

  it('waits for an unwritten function', () => {
    const {out} = flotilla(['test', 'log', '--subject', 'skeleton']);

    expect(out).to.match(/\n0 passed, \d+ to go\n$/).and.not.include(EXAMPLE);
    expect(statesOfExample(mocha('tests/1-log', '--subject=skeleton'))).to.deep.equal(['pending']);
  });

  it('names the unwritten function if it runs alone', () => {
    const {out, code} = flotilla(['test', EXAMPLE, '--subject', 'skeleton']);

    expect(out).to.include('append() is not written yet');
    expect(code).to.equal(1);
  });

  it('leaves a file that does not load to the lab\'s report', () => {
    beforeAppend('if (');
    const {out, err} = test('log');

    expect(out).to.include('The tests cannot load mine/log.ts').and.not.include('Example');
    expect(err).to.equal('');
    expect(statesOfExample(mocha(SCENARIOS, EXAMPLE, `--subject=${mine.path}`)))
      .to.deep.equal(['pending']);
  });

  it('does not run code that only a box can stop', () => {
    beforeAppend('if (entry.term === 2) process.exit(0);');
    const {out, code} = test(SCENARIOS, EXAMPLE);

    expect(out).to.include('Problem 1');
    expect(code).to.equal(1);
  });

  it('lets no print and no timer of the student escape', () => {
    beforeAppend(`${IF_IN_EXAMPLE} { console.log('hello'); setInterval(() => 0, 1); }`);

    expect(statesOfExample(mocha(SCENARIOS, EXAMPLE, `--subject=${mine.path}`)))
      .to.deep.equal(['passes']);
  });

  it('reaches another reporter, also from a folder that has no package.json', () => {
    const usesRaft = 'import {todo} from \'#raft\';\nvoid todo;\n';
    fs.appendFileSync(path.join(mine.path, 'log.ts'), usesRaft);

    expect(statesOfExample(test('log', '--reporter', 'json').out)).to.deep.equal(['passes']);
  });
});
