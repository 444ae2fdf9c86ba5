/** Pages, reports and students' copies may have a test command in any of its forms. */
import {expect} from 'chai';
import {choose} from '../../../../harness/handout/choice';
import {handoutPage} from '../../../../harness/handout/pages/pages';
import {TEST_COMMAND, readTestCommand} from '../../../../harness/feedback/progress/command-reader';
import {unitsOf} from '../../../../harness/feedback/progress/units';
import {findNamed} from '../../../../harness/scenario/labs';
import type {Lab} from '../../../../harness/scenario/labs';

const PROGRAMS = ['npm test', 'npm test --', 'npx flotilla test'];
const STEP_FORMS = ['step 2', '--step 2'];

function readPlainly(line: string): object | undefined {
  const command = readTestCommand(line);
  return command && {words: command.words, ...Object.fromEntries(command.options)};
}

function listGreps(
  lines: readonly string[], testsByStep: Lab['testsByStep'] = {},
): readonly (readonly string[])[] {
  const page = lines.map((line, position) => `### ${position + 1}. A step\r\n${line}\r\n`).join('');
  const [unit] = unitsOf([{...findNamed('log').lab, testsByStep}], () => page);
  return unit!.steps.map(({greps}) => greps);
}

for (const program of PROGRAMS) {
  describe(`a command that begins with "${program}"`, () => {
    it('has words and options', () => {
      expect(readPlainly(`${program} hidden 5 --watch --grep "step 3 --x #1" --seed=7  # a remark`))
        .to.deep.equal({words: ['hidden', '5'], watch: '', grep: 'step 3 --x #1', seed: '7'});
    });

    it('names the tests of a step on a page', () => {
      expect(listGreps([`${program} log --grep "a b"`, 'No command.']))
        .to.deep.equal([['a b'], []]);
    });

    for (const step of STEP_FORMS) {
      const command = `${program} election ${step}`;

      it(`is read, and is found in a sentence, with "${step}"`, () => {
        expect(readPlainly(command)).to.deep.equal({words: ['election'], step: '2'});
        expect(TEST_COMMAND.exec(`Run (${command}). Then go on.`)?.[0]).to.equal(command);
      });

      it(`names a lab of the copy in a course's own handout, with "${step}"`, () => {
        const page = `# Ours\n\n## Commands\n\n${command}\n\n${program} election\n`;
        const ownPages = new Map([['HANDOUT.md', Buffer.from(page)]]);
        expect(handoutPage({...choose('7'), ownPages}))
          .to.include(`\n${program} 7a ${step}\n\n${program} kv\n`);
      });
    }
  });
}

describe('a line in a step of a page', () => {
  const ALL_OTHERS = [''];

  it('gives the step all other tests if it runs the lab with npm', () => {
    expect(listGreps(['npm test log', 'npm test -- log', 'npm test 1 step 3']))
      .to.deep.equal([ALL_OTHERS, ALL_OTHERS, ALL_OTHERS]);
  });

  for (const line of [
    'npx flotilla test log', 'npx flotilla test log --step 1', 'npx flotilla test log --seeds 500',
    'npx flotilla test log --grep "a" --list', 'npx flotilla test election --grep "a"',
    'npm test election', 'npm test mine', 'npm test log step 2',
  ]) {
    it(`is only advice if it is ${line}`, () => {
      expect(listGreps([line])).to.deep.equal([[]]);
    });
  }

  it('takes nothing from a table that has a step for all other tests', () => {
    expect(listGreps(['npm test log', 'npx flotilla test log --grep "a"', ''], {3: ALL_OTHERS}))
      .to.deep.equal([[], [], ALL_OTHERS]);
  });

  it('adds all other tests to a step of the table only in the form with dashes', () => {
    expect(listGreps(['npm test log step 1', 'npm test -- log'], {1: ['a'], 2: ['b']}))
      .to.deep.equal([['a'], ['', 'b']]);
  });
});

describe('a text that is no test command', () => {
  for (const text of ['npm run test:all', 'npm tests', 'npx flotilla', 'npm test 1\nnpm test 2']) {
    it(`is not read: ${JSON.stringify(text)}`, () => {
      expect(readTestCommand(text)).to.equal(undefined);
    });
  }
});
