/** `go-test` reads its command line as `go test` would. */
import {expect} from 'chai';
import {Command} from 'commander';
import {part} from '../../../../harness/extras/go-labs/part';
import {
  readAskedTests, readSeeds, writeCommand,
} from '../../../../harness/extras/go-labs/go-test/test-flags';
import type {GoTestOptions} from '../../../../harness/extras/go-labs/go-test/test-flags';
import {splitCommand} from '../../../../harness/scenario/programs/command-line';

/** The word DIR stands for a folder that exists. */
function ask(line: string | readonly string[]) {
  const program = new Command().exitOverride().configureOutput({writeErr: () => undefined});
  part.addCommands!(program);
  const command = program.commands.find(candidate => candidate.name() === 'go-test')!;
  command.action(() => undefined);
  const typed = typeof line === 'string' ? line.split(' ') : line;
  const words = typed.map(word => word === 'DIR' ? __dirname : word);
  program.parse(['go-test', ...words], {from: 'user'});
  const asked = readAskedTests(command.args, command.opts<GoTestOptions>());
  return {...asked, seeds: readSeeds(asked.options)};
}

describe('the flags of go-test', () => {
  for (const [line, wanted] of Object.entries({
    'DIR -run 3B -v': {options: {run: '3B', verbose: true}, ownFlags: []},
    '-run=A=B -v=false DIR': {options: {run: 'A=B'}, ownFlags: []},
    'DIR -test.run X -test.v -timeout 1m': {options: {run: 'X', verbose: true, timeout: '1m'}},
    'DIR -count 3': {seeds: [1, 2, 3]},
    'DIR --count=2 --seed 201': {seeds: [201, 202]},
    'DIR -count=1 -seed 7': {seeds: [7]},
    'DIR --seeds 201-203': {seeds: [201, 202, 203]},
    'DIR --seeds 5..5': {seeds: [5]},
    'DIR -debug -run X': {options: {run: 'X'}, ownFlags: ['-debug']},
    'DIR -volume 2 -vv --level=3': {options: {}, ownFlags: ['-volume', '2', '-vv', '--level=3']},
    '-level 2 DIR': {ownFlags: ['-level', '2']},
    'DIR -- -debug': {ownFlags: ['-debug']},
    'DIR -short -args -seed 4 -v': {options: {short: true}, ownFlags: ['-seed', '4', '-v']},
  })) {
    it(`reads ${line}`, () => {
      expect(ask(line)).to.deep.include({packageFolder: __dirname, ...wanted});
    });
  }

  for (const [line, message] of Object.entries({
    'DIR -race': 'Run go test -race as well',
    'DIR -parallel=4': 'is called --jobs',
    'DIR 3B': 'write --run 3B',
    '-debug': 'name the folder',
    'DIR -count 0': '-count takes a whole number',
    'DIR -count 2 --seeds 3': 'give only one',
    'DIR --seeds 9-3': 'the lower seed first: 3-9',
    'DIR --seed 201 --seeds 5': '--seeds 201-400',
    'DIR --kit 0.3.0': 'only 0.4.0',
    'DIR -v=maybe': 'true or false',
    'DIR -run': 'argument missing',
  })) {
    it(`refuses ${line}`, () => {
      expect(() => ask(line)).to.throw(message);
    });
  }

  it('writes a command that asks for the same runs', () => {
    const asked = ask(['DIR', '-short', '-timeout=1m', '--kit', '0.4.0', '-args', '-seed', 'a b']);
    const words = splitCommand(writeCommand(asked, []), 'the command');
    expect(ask(words.slice(3))).to.deep.equal(asked);
  });

  it('names no older kit in its help', () => {
    const program = new Command();
    part.addCommands!(program);
    const help = program.commands.map(command => command.helpInformation()).join('');
    expect(help).to.include('--seeds').and.not.include('--kit');
  });
});
