/** Prints on the command line: one test, a larger run, a replay, and a program of lab 12. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {splitCommand} from '../../../../harness/scenario/programs/command-line';
import {kitVersion} from '../../../../harness/scenario/token';
import {OneProcess} from '../../cli/one-process';
import {copyOf, edit} from '../../cli/run-flotilla';

/** A server alone, which leads at once. Its argument may ask it to exit at its first timer. */
const PROGRAM = `
console.error('starting');
require('node:readline').createInterface({input: process.stdin}).on('line', line => {
  const {type} = JSON.parse(line);
  if (type === 'hello') return console.log('{"protocol":1}');
  if (type === 'boot') for (let n = 1; n <= 25; n++) console.error('boot line ' + n);
  if (type === 'timer' && process.argv[2] === 'exits') {
    console.error('last words');
    process.exitCode = 3;
    return process.stdin.destroy();
  }
  const effects = type === 'boot' ? [{type: 'setTimer', afterMs: 5}] : [];
  console.log(JSON.stringify({effects, state: {term: 1, isLeader: true}}));
});`;

describe('prints on the command line', () => {
  let mine: ReturnType<typeof copyOf>;
  let commands: OneProcess;
  const run = async (...words: readonly string[]): Promise<string> =>
    (await commands.flotilla([...words, '--subject', mine.path, '--plain'])).out;

  before(() => {
    mine = copyOf('reference');
    commands = new OneProcess();
    edit(mine.path, 'framing.ts', '#raft\';', '#raft\';\nconsole.log(\'peek\');');
    fs.appendFileSync(path.join(mine.path, 'tests/log.test.ts'), 'console.log(\'my test\');');
    fs.writeFileSync(path.join(mine.path, 'own-raft/alone.js'), PROGRAM);
  });
  after(() => {
    commands.close();
    mine.clean();
  });

  it('shows them if --id or --grep leaves one test', async () => {
    for (const choice of [['--id', 'encode-2'], ['--grep', 'null is a message, too']]) {
      expect(await run('test', '2', ...choice))
        .to.include('Your code printed:\n  t=0ms  the object  peek\n').and.include('1 passed');
    }
  });

  it('shows the print of a failing direct test once, though its case runs again', async () => {
    const start = 'append(entry: LogEntry): number {';
    const broken = copyOf('reference');
    edit(broken.path, 'log.ts', start, `${start} console.log('peek'); if (entry) return 7;`);
    const words = ['test', '1', '--id', 'first-append', '--subject', broken.path, '--plain'];
    const {out} = await commands.flotilla(words).finally(() => broken.clean());

    expect(out).to.include('Your code printed:\n  t=0ms  your code  peek\n\n');
  });

  it('gives a larger run a command that works as it is printed', async () => {
    const report = await run('test', '2', '--grep', 'a frame holds the length');
    const [, command = ''] =
      /^Your code printed in 7 tests\. To see one: npx flotilla (.*)$/m.exec(report) ?? [];

    expect(report).to.not.include('peek');
    const {out} = await commands.flotilla(splitCommand(command, 'the command'));
    expect(out).to.include('the object  peek\n');
  });

  it('shows each of them once in a replay, also those outside its steps', async () => {
    const inSteps = await run('replay', `2-encode-1-s1-v${kitVersion()}`);
    const outsideSteps = await run('replay', `1-own-tests-s1-v${kitVersion()}`);

    expect(inSteps.match(/peek/g)).to.have.length(1);
    expect(outsideSteps).to.include('Your test file  my test\n');
  });

  for (const [ending, last] of [['runs', 'S1           boot line 25'], ['exits', 'last words']]) {
    it(`shows the error output of a program that ${ending}`, async () => {
      const program = `"${process.execPath}" alone.js ${ending}`;
      const report = await run('test', '12', '--id', 'alone', '--program', program);
      const [block = ''] = /^Your code printed:\n[^]*?\n\n/m.exec(report) ?? [];

      expect(block).to.include('the program  starting\n').and.include(' boot line 13\n');
      expect(block).to.include(last);
    });
  }
});
