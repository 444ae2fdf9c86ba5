/** Mocha runs a lab's files, whatever an instructor has put into them. */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {EXIT} from '../../../harness/cli/exit-codes';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';

/** What an instructor may write beside scenarios. */
const MIXED = `import {expect} from 'chai';
import {lab, scenario, section} from '../../harness/scenario';

describe('a group of my own', () => {
  it('has a test that passes', () => expect(1).to.equal(1));
  it('has a test that fails', () => expect(1).to.equal(2));
});
lab(1, 'log', () => section('Figure 2', 'mine', () => {
  scenario('a scenario beside them', {points: 1, name: 'beside'}, async () => undefined);
}));
`;

/** Two seeds keep it from running early, so mocha is running when the error comes. */
const STRAY_ERROR = `import {lab, scenario, section} from '../../harness/scenario';

lab(1, 'log', () => section('Figure 2', 'mine', () => {
  scenario('throws from a timer', {points: 1, seeds: [1, 2]}, () => new Promise(() => {
    setImmediate(() => { throw new Error('a stray error'); });
  }));
}));
`;

function scenarioFile(named: string): string {
  return `import {lab, scenario, section} from '../../harness/scenario';

lab('${named}', 'any', () => section('§7', 'mine', () => {
  scenario('a claim of ${named}', {points: 1}, async () => undefined);
}));
`;
}

describe('a lab in a kit that somebody has changed', () => {
  let kit: string;
  before(() => {
    kit = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-kit-')));
    for (const name of ['harness', 'labs', 'reference', 'tests/1-log', 'package.json',
      'tsconfig.json']) {
      fs.cpSync(path.join(root, name), path.join(kit, name), {recursive: true});
    }
    // One file of the lab's scenarios is enough.
    for (const name of fs.readdirSync(path.join(kit, 'tests/1-log'))) {
      if (/^(?!01-).*\.spec\.ts$/.test(name)) fs.rmSync(path.join(kit, 'tests/1-log', name));
    }
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(kit, 'node_modules'), 'junction');
  });
  after(() => removeFolder(kit));

  for (const [how, words] of [
    ['given by mocha', ''], ['imported from it', 'import {describe, it} from \'mocha\';\n'],
  ]) {
    it(`runs tests in mocha's own words, ${how}, beside its scenarios`, () => {
      fs.writeFileSync(path.join(kit, 'tests/1-log/99-mine.spec.ts'), `${words}${MIXED}`);
      const test = (...options: readonly string[]) =>
        spawnSync(process.execPath, [program(), 'test', 'log', ...options], {encoding: 'utf8'});
      expect(test('--id', 'beside').stdout).to.match(/\n1 passed, 0 failed\n$/);
      const {stdout, status} = test('--verbose');
      expect(stdout).to.include('✔ has a test that passes')
        .and.include('✘ has a test that fails').and.include('✔ a scenario beside them')
        .and.include('✔ an empty log has lastIndex 0 and lastTerm 0');
      expect(stdout).to.match(/\n\d+ passed, 1 failed\n$/);
      expect(status).to.equal(1);
    });
  }

  it('ends with the exit code of a kit\'s bug if a scenario gets no verdict', () => {
    fs.writeFileSync(path.join(kit, 'tests/1-log/99-mine.spec.ts'), STRAY_ERROR);
    const {stdout, stderr, status} =
      spawnSync(process.execPath, [program(), 'test', 'log'], {encoding: 'utf8'});

    expect(stderr).to.include('This is a bug in the lab kit').and.include('a stray error');
    expect(stdout).to.not.include('passed');
    expect(status).to.equal(EXIT.kitBug);
  });

  it('runs the scenarios that a file of `mine` imports', () => {
    const tests = path.join(kit, 'reference/tests');
    fs.writeFileSync(path.join(tests, 'all.spec.ts'), 'import \'./cases\';\n');
    fs.writeFileSync(path.join(tests, 'cases.ts'), scenarioFile('1'));
    const words = [program(), 'test', 'mine'];
    const {stdout, stderr} = spawnSync(process.execPath, words, {encoding: 'utf8'});

    expect(stdout, stderr).to.match(/\n1 passed, 0 failed\n$/);
  });

  it('runs a part\'s scenario whose file lacks the part\'s letter, and no other part\'s', () => {
    const tests = path.join(kit, 'tests/7-kv');
    fs.mkdirSync(tests);
    fs.writeFileSync(path.join(tests, 'crash.spec.ts'), scenarioFile('7b'));
    fs.writeFileSync(path.join(tests, 'b-misnamed.spec.ts'), scenarioFile('7a'));
    const words = [program(), 'test', '7b', '--verbose'];
    const {stdout, stderr} = spawnSync(process.execPath, words, {encoding: 'utf8'});

    expect(stdout, stderr).to.include('a claim of 7b').and.match(/\n1 passed, 0 failed\n$/);
  });

  it('is watched, also where files are newer than the clock', async () => {
    fs.rmSync(path.join(kit, 'tests/1-log/99-mine.spec.ts'), {force: true});
    const future = new Date('2099-01-01');
    fs.utimesSync(path.join(kit, 'harness/system/wrong-use.ts'), future, future);
    const child = spawn(process.execPath, [program(), 'test', 'log', '--watch']);
    let out = '';
    await new Promise<void>(resolve => {
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        out += text;
        if (out.includes('Waiting for a save')) resolve();
      });
    });
    child.kill();
    expect(out).to.match(/\n\d+ passed, 0 failed\n/);
  });

  const program = (): string => path.join(kit, 'harness/cli/flotilla.js');
});
