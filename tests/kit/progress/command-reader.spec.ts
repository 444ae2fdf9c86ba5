/** Pages, reports and students' copies may have a test command in any of its forms. */
import {expect} from 'chai';
import {choose} from '../../../harness/instructor/handout/choice';
import {handoutPage} from '../../../harness/instructor/handout/pages';
import {TEST_COMMAND, readTestCommand} from '../../../harness/progress/command-reader';
import {unitsOf} from '../../../harness/progress/units';
import {findNamed} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';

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
      expect(listGreps([`${program} log --grep "a b"`, `${program} log`, `${program} mine`]))
        .to.deep.equal([['a b'], [''], []]);
    });

    for (const step of STEP_FORMS) {
      const command = `${program} election ${step}`;

      it(`is read, and is found in a sentence, with "${step}"`, () => {
        expect(readPlainly(command)).to.deep.equal({words: ['election'], step: '2'});
        expect(TEST_COMMAND.exec(`Run (${command}). Then go on.`)?.[0]).to.equal(command);
      });

      it(`adds no tests to the lab's table or to another step, with "${step}"`, () => {
        expect(listGreps([command, command], {2: ['a']})).to.deep.equal([[], ['a']]);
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

describe('a text that is no test command', () => {
  for (const text of ['npm run test:all', 'npm tests', 'npx flotilla', 'npm test 1\nnpm test 2']) {
    it(`is not read: ${JSON.stringify(text)}`, () => {
      expect(readTestCommand(text)).to.equal(undefined);
    });
  }
});
