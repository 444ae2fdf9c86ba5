/**
 * Every command takes code from a folder that is not in the kit, a student's own tests included.
 *
 * Read next: run-flotilla.ts.
 */
import {expect} from 'chai';
import {Command} from 'commander';
import fs from 'node:fs';
import path from 'node:path';
import {addCommands} from '../../../harness/cli/commands';
import {OneProcess} from './one-process';
import {copyOf, flotilla} from './run-flotilla';

const OWN_TEST = `// As "As a test" makes it of a game.
import {lab, scenario, section} from '../../harness/scenario';

lab(5, 'election', () => {
  section('§5', 'by hand', () => {
    scenario('S1 stands', {servers: 3, points: 0}, async ({cluster, story}) => {
      await story('S1 stands for election');
      cluster.expectRole('S1', 'candidate');
    });
  });
});
`;
const COVERAGE =
  /^ added\.ts +\| +100 .*\n log\.ts +\| +([6-9]\d|100)\b[^]*^Line by line: coverage.index\.html$/m;
const EVENTS = 'labs/8-global-snapshots';

/** Output of each command. The first word is the command; `FOLDER` stands for the subject. */
const USES: readonly (readonly [words: string, says: RegExp])[] = [
  ['test log --grep grows', /\n\d+ passed, 0 failed\n$/],
  ['status', /^begun +Lab 1 /m],
  ['test mine', /✔ S1 stands[^]*\n1 passed, 0 failed\n$/],
  ['test mine --list', /S1 stands/],
  ['replay 5-s1-stands-s1-v0.1.0', /role follower → candidate/],
  ['explore commit --servers 2 --commands 1', /^No rule broke\. Reached: .* a committed entry/m],
  ['play 5-s1-stands-s1-v0.1.0 --plain', /^S1 +(follower|candidate) /m],
  ['quiz election --plain --questions 1 --seed 7', /^Question 1 of 1$/m],
  ['hunt commit --plain', /^S1 +follower /m],
  ['coverage log', COVERAGE],
  ['run FOLDER/tests/log.test.ts', /\n +\d+ passing/],
  [`snapshot ${EVENTS}/three-servers.top ${EVENTS}/on-the-way.events`, /13 tokens/],
  ['mapreduce LICENSE --workers 1', /^software \d+$/m],
  ['soak log --seeds 2', /\n26 passed, 0 failed\n$/],
  ['mutants --steps terms.ts --sample 1000', /^terms\.ts +1 +1 +1$/m],
  ['hand-in log --out FOLDER/hand-in.zip', /8 of 8/],
  ['unpack FOLDER/hand-in.zip', /\bfiles\b/],
];
/** These commands read stdin or start programs that print, so each needs its own process. */
const ALONE = /^(play|quiz|hunt|coverage|run|mapreduce|mutants|hand-in) /;
/** tests/kit/extras/real-cluster/check/cluster-check.long.spec.ts starts it with such a folder. */
const TESTED_ELSEWHERE = ['cluster'];

describe('code in a folder outside the kit', () => {
  const mine = copyOf('reference');
  const ownTest = path.join(mine.path, 'tests/mine.spec.ts');
  let one: OneProcess;
  before(() => {
    fs.writeFileSync(ownTest, OWN_TEST);
    // Each command also gets a file that the student has added.
    fs.writeFileSync(path.join(mine.path, 'added.ts'), 'export const ADDED = 1;\n');
    fs.appendFileSync(path.join(mine.path, 'log.ts'), 'export * from \'#solution/added\';\n');
    one = new OneProcess();
  });
  after(() => {
    one.close();
    mine.clean();
  });

  it('can be given to these commands', () => {
    const program = new Command();
    addCommands(program);
    const commands = program.commands
      .filter(({options}) => options.some(({long}) => long === '--subject'))
      .map(command => command.name());
    const used = new Set(USES.map(([words]) => words.split(' ')[0]));
    expect([...used, ...TESTED_ELSEWHERE]).to.have.members(commands);
  });

  for (const [words, says] of USES) {
    it(`is run by: flotilla ${words}`, async () => {
      const typed = [...words.replace('FOLDER', mine.path).split(' '), '--subject', mine.path];
      const {code, out, err} = ALONE.test(words) ? flotilla(typed) : await one.flotilla(typed);
      expect(err).to.not.include('bug in the lab kit');
      expect(out).to.match(says);
      expect(code, err).to.equal(0);
    });
  }

  for (const [what, text, says] of [
    ['is no TypeScript', 'lab(5,\n', /mine\.spec\.ts cannot be loaded: line \d: '\)' expected/],
    ['imports what is not there', 'import \'./nothing\';\n',
      /line 1: Cannot find module '.\/nothing'/],
    ['throws', '\nthrow new Error(\'no\');\n', /mine\.spec\.ts cannot be loaded: line 2: no\n/],
    ['is a unit test', 'it(\'runs\');\n', /it is not defined\. A unit test's name ends with/],
    ['is a unit test with imports', 'import {describe} from \'mocha\';\ndescribe(\'a\');\n',
      /loaded: .* A unit test's name ends with/],
  ] as const) {
    it(`gets one line for a test of its own that ${what}`, () => {
      fs.writeFileSync(ownTest, text);
      const {code, err} = flotilla(['test', 'mine', '--subject', mine.path]);
      expect(err).to.match(/^flotilla: .*\n$/).and.match(says);
      expect(code).to.equal(2);
    });
  }
});
