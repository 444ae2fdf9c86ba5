/** Options of `flotilla test`: those that reach it, and those that npm took for its own. */
import {expect} from 'chai';
import {Command} from 'commander';
import {addLabCommands, makeTestOption} from '../../../harness/cli/lab-commands';
import {withSwallowed} from '../../../harness/cli/test';
import type {TestOptions} from '../../../harness/runner/test-options';

const GIVEN = {
  all: true, rest: true, subject: 'mine', grep: 'a vote', seed: '3', seeds: '1-9', list: true,
  watch: true, trace: true, plain: true, verbose: true, bail: true,
};

function testParser(): Command {
  const program = new Command();
  addLabCommands(program);
  return program.commands.find(command => command.name() === 'test')!;
}

/** @param variables npm's variables, without their prefix. */
function readUnderNpm(variables: Record<string, string>, given: TestOptions = {}): TestOptions {
  const environment = process.env;
  const entries = Object.entries(variables).map(([name, value]) => [`npm_config_${name}`, value]);
  process.env = Object.fromEntries(entries);
  try {
    return withSwallowed(given);
  } finally {
    process.env = environment;
  }
}

describe('options of a test run', () => {
  it('are all there when they were given, even one that no table has', () => {
    const given = {...GIVEN, brandNew: true};
    expect(readUnderNpm({}, given)).to.deep.equal(given);
  });

  it('count also if npm kept them to itself', () => {
    const texts = Object.entries(GIVEN).map(([name, value]) => [name, String(value)]);
    expect(readUnderNpm(Object.fromEntries(texts))).to.deep.equal(GIVEN);
  });

  for (const option of testParser().options) {
    it(`have the same ${option.long} from npm as from the parser`, () => {
      const value = option.required || option.optional ? 'a=b' : undefined;
      const parser = testParser();
      parser.parseOptions([value === undefined ? option.long! : `${option.long}=${value}`]);
      const variable = option.name().replace(/^no-/, '').replaceAll('-', '_');
      const text = value ?? (option.negate ? '' : 'true');
      const fromNpm = readUnderNpm({[variable]: text}, testParser().opts());
      expect(fromNpm).to.have.property(option.attributeName());
      expect(fromNpm).to.deep.equal(parser.opts());
    });
  }

  it('take a given value before one that npm kept', () => {
    expect(readUnderNpm({seed: '1'}, {seed: '2'})).to.deep.equal({seed: '2'});
  });

  it('know npm\'s forms of a bare option, a repeated one and --verbose', () => {
    expect(readUnderNpm({changed: 'true', reporter_option: 'a=1\n\nb=2', loglevel: 'verbose'}))
      .to.deep.equal({changed: true, reporterOption: ['a=1', 'b=2'], verbose: true});
  });

  it('cannot be declared under another name than the parser gives them', () => {
    expect(() => makeTestOption('noTypes', {flags: '--no-types', help: 'skip the type check'}))
      .to.throw('TEST_OPTIONS must call --no-types "types", not "noTypes"');
  });
});
