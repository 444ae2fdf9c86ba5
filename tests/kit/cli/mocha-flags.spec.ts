/** Plain mocha obeys or refuses each option of the kit. */
import {expect} from 'chai';
import {Command} from 'commander';
import {addLabCommands} from '../../../harness/cli/lab-commands';
import {readMochaFlags} from '../../../harness/cli/mocha-flags';
import {WrongUse} from '../../../harness/system/wrong-use';

const {isMochaFlag} = require('mocha/lib/cli/run-option-metadata.cjs') as {
  isMochaFlag(flag: string): boolean;
};

describe('an option of the kit under mocha', () => {
  const program = new Command();
  addLabCommands(program);

  it('is obeyed, refused or mocha\'s own, and never ignored', () => {
    const ignored = program.commands.flatMap(({options}) => options).filter(option => {
      try {
        const flags = readMochaFlags({[option.name()]: option.required ? '1' : true});
        return !(option.name() in flags) && !isMochaFlag(option.name());
      } catch (error) {
        return !(error instanceof WrongUse) || isMochaFlag(option.name());
      }
    });
    expect(ignored.map(({long}) => long)).to.deep.equal([]);
  });

  it('is passed on without mocha\'s own options', () => {
    expect(readMochaFlags({seed: '7', trace: true, bail: true, grep: 'x'}))
      .to.deep.equal({seed: '7', trace: true});
  });

  const mistakes: readonly (readonly [Record<string, unknown>, string])[] = [
    [{subject: true}, '--subject needs an equals sign: --subject=<subject>'],
    [{verbose: true}, 'mocha has no --verbose: use npx flotilla test --verbose'],
    [{values: 'append'}, 'use npx flotilla replay --values <function>'],
    [{trace: 'no'}, '--trace takes no value'],
    [{id: 'x', parallel: true}, '--id does not work with --parallel'],
  ];
  for (const [parsed, reason] of mistakes) {
    it(`is refused: ${reason}`, () => {
      expect(() => readMochaFlags(parsed)).to.throw(WrongUse, reason);
    });
  }
});
