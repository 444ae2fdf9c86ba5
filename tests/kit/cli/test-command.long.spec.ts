/** What a student sees from the first run to the last. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {allLabs} from '../../../harness/scenario/labs';
import {IS_FULL_SIZE, bySize} from '../full-size';
import {OneProcess} from './one-process';
import {shellOption} from '../../../harness/system/shell-option';
import {copyOf, edit, flotilla, program} from './run-flotilla';
import type {Ran} from './run-flotilla';

/** Two runs may differ in the one line that says how long they took. */
function withoutTime(out: string): string {
  return out.split('\n').filter(line => !line.startsWith('Took ')).join('\n');
}

/** The usual run tries only the claims with this text in their titles. */
function only(title: string): readonly string[] {
  return IS_FULL_SIZE ? [] : ['--grep', title];
}

function labsIn({out}: Ran): readonly string[] {
  return [...out.matchAll(/^Lab \d\w* · \w+/gm)].map(([title]) => title);
}

describe('npm test -- <lab>', () => {
  let one: OneProcess;
  before(() => { one = new OneProcess(); });
  after(() => one.close());

  it('says on a bare skeleton, lab by lab, what is not written yet and what to read', () => {
    const names = bySize({
      usual: ['log', '7d'],
      full: ['log', 'network', 'replication', 'commit', 'election', 'timing', '7d'],
    });
    const {code, out} = flotilla(['test', ...names, '--verbose', '--subject', 'skeleton']);
    expect(code).to.equal(1);
    expect(out).to.match(/^Subject: skeleton\n/).and.match(/\n0 passed, \d+ failed\n$/);
    // A table of them all follows.
    const labs = out.split(/^(?=Lab \d)/m).slice(1, names.length + 1);
    expect(labs.map(lab => lab.slice(0, 5))).to.deep.equal(
      bySize({usual: [1, 7], full: [1, 2, 3, 4, 5, 6, 7]}).map(number => `Lab ${number}`));
    for (const lab of labs) {
      expect(lab).to.match(/not written yet: \w+\(\) +skeleton\/\w+\.ts:\d+/);
      expect(lab).to.match(/Start with labs\/\d-\w+\/[\w-]+\.md/);
    }
  });

  it('passes on the reference, and uses only ASCII when asked', async () => {
    const {code, out} = await one.flotilla(['test', 'log', '--plain']);
    expect(out).to.match(/8 of 8 points/).and.match(/^[\x20-\x7e\n]*$/);
    expect(out).to.match(/\n\d+ passed, 0 failed\n$/);
    expect(code).to.equal(0);
  });

  it('takes a lab by number, name, folder and file', async () => {
    const names = ['4', 'commit', '4-commit', 'commit.ts'];
    expect(labsIn(await one.flotilla(['test', ...names, '--grep', 'none is from this term'])))
      .to.deep.equal(['Lab 4 · commit']);
  });

  it('lists claims with their points, and runs none', async () => {
    const {code, out} =
      await one.flotilla(['test', '7b', 'commit', '--list', '--grep', 'Figure 8']);
    const ownTerm = 'a leader counts only entries of its own term';
    expect(out).to.equal([
      'Lab 4 · commit · 1.68 points', '',
      '  §5.4.2  which terms a leader counts · 0.28 points',
      `    0.14  ${ownTerm}: in term 4, a majority has an entry of term 2, Figure 8 (c)`,
      `    0.14  ${ownTerm}: a majority also has an entry of term 4, Figure 8 (e)`, '',
      '  Figure 8  entries of earlier terms · 1.4 points',
      '    0.6  the leader of term 4 does not commit an entry of term 2 by counting replicas',
      '    0.5  committing an entry of term 4 also commits the entry of term 2 before it',
      '    0.3  after all servers crash, the new leader\'s first entry commits the earlier ones',
      '',
      '5 tests, 1.68 points', '',
    ].join('\n'));
    expect(code).to.equal(0);
    const none = await one.flotilla(['test', 'commit', '--list', '--grep', 'no such claim']);
    expect(none).to.deep.equal({
      code: 2, out: '', err: 'flotilla: no claim of these labs has "no such claim" in its title\n',
    });
  });

  it('takes a part of a lab by number, name and file', async () => {
    const names = ['7d', 'runtime', 'driver.ts'];
    const ran = await one.flotilla(['test', ...names, '--grep', 'wait for the sync before them']);
    expect(labsIn(ran)).to.deep.equal(['Lab 7d · runtime']);
  });

  it('prints the same text for the same seed', async () => {
    const words = ['test', 'commit', '--seed', '7', ...only('random worlds')];
    const {out} = await one.flotilla(words);
    expect(out).to.match(/\n\d+ passed, 0 failed\n$/);
    expect(withoutTime(flotilla(words).out)).to.equal(withoutTime(out));
  });

  for (const [last, title] of [[3, 'reaches every follower'], [6, 'it grants a vote']] as const) {
    it(`runs labs 1 to ${last} where the files of later labs are gone`, async () => {
      const mine = copyOf('reference');
      for (const {file} of allLabs().filter(({number}) => number > last)
        .flatMap(({files}) => files)) {
        fs.rmSync(path.join(mine.path, file));
      }
      const labs = Array.from({length: last}, (_, n) => String(n + 1));
      const {code, out} = await one.flotilla([
        'test', ...labs, '--seeds', '1', '--subject', mine.path, ...only(title),
      ]);
      mine.clean();
      expect(out).to.match(/\n\d+ passed, 0 failed\n$/);
      expect(code).to.equal(0);
    });
  }

  it('shows a type error beside the results, not instead of them', async () => {
    const mine = copyOf('reference');
    fs.appendFileSync(
      path.join(mine.path, 'commit.ts'), 'export const lastWord: number = \'none\';\n');
    const {code, out} =
      await one.flotilla(['test', 'commit', '--subject', mine.path, ...only('Figure 8')]);
    mine.clean();
    expect(out)
      .to.match(/mine\/commit\.ts:\d+:\d+.*Type 'string' is not assignable to type 'number'/);
    expect(out).to.match(bySize({usual: /\n5 passed, 0 failed\n/, full: /10 of 10 points/}));
    expect(code).to.equal(1);
  });

  it('reads options that npm has swallowed', async () => {
    const {out, err} = await one.flotilla(['test', 'replication'], {npm_config_seed: 'x'});
    expect(out).to.equal('');
    expect(err).to.match(/--seed takes a whole number/);
  });

  it('ends when whoever reads has seen enough, and claims no verdict', () => {
    const {status, stdout, stderr} = spawnSync('bash', ['-c',
      '"$@" | head -1; exit "${PIPESTATUS[0]}"', 'bash', process.execPath, program, 'test', 'log'],
    {encoding: 'utf8'});
    expect([stdout, stderr]).to.deep.equal(['Subject: reference (from package.json)\n', '']);
    expect(status).to.equal(141);
  });
});

describe('a failure', () => {
  let mine: ReturnType<typeof copyOf>;
  let first: Ran;
  before(() => {
    mine = copyOf('reference');
    edit(mine.path, 'commit.ts', 'state.log.termAt(index) === state.currentTerm', 'true');
    // These tests run clusters. In the whole lab, a direct test of the function fails first.
    first = flotilla(['test', 'commit', '--subject', mine.path, '--grep', 'which terms a leader']);
  });
  after(() => mine.clean());

  it('names the command that replays it, and the replay prints the same failure', () => {
    expect(first.code).to.equal(1);
    const token = /npx flotilla replay (\S+)/.exec(first.out)?.[1] ?? '';
    const claim = /(?<=^ {2})The commit rule is broken: .*/m.exec(first.out)?.[0] ?? 'no claim';

    const again = flotilla(['replay', token, '--subject', mine.path]);

    expect(again.code).to.equal(1);
    expect(again.out).to.include(claim);
    expect(again.out).to.include('Same code: the same run.');
  });

  it('warns that today\'s checks judge the token of an earlier release', () => {
    const token = /npx flotilla replay (\S+)-v/.exec(first.out)?.[1] ?? '';

    const {out} = flotilla(['replay', `${token}-v0.10.0`, '--subject', mine.path]);

    expect(out).to.match(/from kit 0\.10\.0, .*: today's checks may end the run at another step/);
  });

  it('prints the whole command that tells more of the same tests', () => {
    const subject = shellOption('--subject', mine.path);

    expect(first.out).to.include(
      `\nMore:      npx flotilla test commit --grep "which terms a leader" ${subject} --verbose\n`);
  });

  it('is told once, however many claims it fails', () => {
    const {out} = first;
    expect(out.match(/npx flotilla replay/g)).to.have.length(1);
    expect(out).to.match(/^Problem 1 .*, \d+ tests\)(: this bug .*)?$/m);
  });

  it('replays with a word of warning when the code has changed since', () => {
    const token = /npx flotilla replay (\S+)/.exec(first.out)?.[1] ?? '';
    edit(mine.path, 'commit.ts', 'if (index > state.commitIndex && true)',
      'if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm)');

    const again = flotilla(['replay', token, '--subject', mine.path]);

    expect(again.code).to.equal(0);
    expect(again.out).to.include('Your code changed since: the same faults, a new run.');
  });
});
