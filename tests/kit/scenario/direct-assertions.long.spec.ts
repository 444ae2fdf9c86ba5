/** Chai works in the cases of a direct test, and mocha's reporters get the compared values. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {runNode} from '../../../harness/system/processes/run-command';
import {copyOf, edit} from '../cli/run-flotilla';

const MOCHA = path.join(packageFolder('mocha'), 'bin/mocha.js');
const TESTS = path.join(__dirname, 'fixtures/asserting-lab.ts');

interface JsonReport {
  readonly passes: readonly {title: string}[];
  readonly failures: readonly {title: string; err: Record<string, string>}[];
}

async function runMocha(...words: readonly string[]): Promise<string> {
  return (await runNode(root, [MOCHA, TESTS, ...words])).output;
}

describe('an assertion in a direct test', () => {
  it('fails the case, and gives the reporter json both values', async () => {
    const {passes, failures} = JSON.parse(await runMocha('--reporter=json')) as JsonReport;
    expect(passes.map(({title}) => title)).to.deep.equal(['holds']);
    expect(failures.map(({title, err}) => [title, err['actual'], err['expected']])).to.deep.equal([
      ['chai', '1', '2'], ['sinon', undefined, undefined], ['own-words', '1', '3'],
      ['helper', '1', '0'],
    ]);
    expect(failures[3]!.err['stack']).to.include('asserting-helper.ts:5')
      .and.include('Entries vanish.');
    expect(failures[1]!.err['message']).to.include('an assertion failed — expected spy to be');
  });

  it('keeps its whole explanation beside the diff of the reporter spec', async () => {
    expect(await runMocha('--grep=chai')).to.match(/Call +append\(\{term: 1/)
      .and.include('flotilla replay').and.include('asserting.ts:18').and.match(/-1\s+\+2/);
  });

  for (const [what, line, says] of [
    ['is told from one in the student\'s code', 'require("node:assert")(false);', 'must not throw'],
    ['does not let the student\'s code import chai', 'require("chai");', 'imports \'chai\''],
  ] as const) {
    it(what, async () => {
      const mine = copyOf('reference');
      try {
        const file = fs.readFileSync(path.join(mine.path, 'log.ts'), 'utf8');
        const [head] = /^ {2}append\(.*\{$/m.exec(file)!;
        edit(mine.path, 'log.ts', head, head + line);
        // Mocha takes --subject only beside a file of the labs.
        const output = await runMocha(
          'tests/1-log/01-appending.spec.ts', '--grep=step 1 holds', `--subject=${mine.path}`);
        expect(output.replace(/\s+/g, ' ')).to.include(says).and.not.include('an assertion failed');
      } finally {
        mine.clean();
      }
    });
  }
});
