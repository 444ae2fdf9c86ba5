/** A slip in a file of unit tests gets a true answer under every command that runs the file. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import {runNode} from '../../../../harness/system/processes/run-command';
import {casesToTest} from '../../full-size';
import {expectNoneToMatch} from '../../kit-paths';
import {copyOf, program} from '../../cli/run-flotilla';

const MOCHA = path.join(packageFolder('mocha'), 'bin/mocha.js');
const COMMANDS = {test: [program, 'test'], run: [program, 'run'], mocha: [MOCHA]};
const PASSING = 'it("passes", () => {});';
const LATE = /"late" was declared too late.*own\.test\.ts:2/;

const SLIPS: Readonly<Record<string, readonly [source: string, told: RegExp]>> = {
  'lacks a brace': ['describe("a", () => {\n  it("b", () => {});\n', /own\.test\.ts[:(]\d/],
  'mistypes an import': ['\nimport "#solution/trems";', /trems.*own\.test\.ts:2/],
  'throws at the top level': ['\nthrow new Error("too soon");', /too soon.*own\.test\.ts:2/],
  'has no test': ['describe("a", () => {});', /own\.test\.ts declares no test/],
  'imports node:test': [
    'import {it} from "node:test"; it("fails", () => { throw new Error("no"); });',
    /imports 'node:test'.*from 'mocha'/,
  ],
  'declares a test after an await': [
    `describe("a", async () => { ${PASSING} await null;\n it("late", () => {}); });`, LATE,
  ],
  'declares its only test in a timer': [
    'describe("a", () => { setTimeout(() => {\n it("late", () => {}); }, 300); });', LATE,
  ],
  'declares a test while another one runs': [
    `describe("a", async () => { await new Promise(go => it("waits", async () => go(0)));
      it("late", () => {}); });`, LATE,
  ],
};

type CommandName = keyof typeof COMMANDS;
type Pair = readonly [slip: string, name: CommandName];

const COMMAND_NAMES: readonly CommandName[] = ['run', 'test', 'mocha'];
const ALL_PAIRS: readonly Pair[] =
  Object.keys(SLIPS).flatMap(slip => COMMAND_NAMES.map((name): Pair => [slip, name]));
/** The commands take turns, so the sample has every slip and every command. */
const USUAL_PAIRS: readonly Pair[] = Object.keys(SLIPS)
  .map((slip, position) => [slip, COMMAND_NAMES[position % COMMAND_NAMES.length]!]);

describe('a file of unit tests', () => {
  let mine: ReturnType<typeof copyOf>;
  before(() => { mine = copyOf('reference'); });
  after(() => mine.clean());

  function write(source: string, name = 'tests/own.test.ts'): string {
    const file = path.join(mine.path, name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, source);
    return file;
  }

  async function expectRun(words: readonly string[], exitCode: number): Promise<string> {
    const {code, output} = await runNode(root, [...words, `--subject=${mine.path}`]);
    expect(code, output).to.equal(exitCode);
    return output.replace(/\s+/g, ' ');
  }

  for (const [slip, name] of casesToTest({usual: USUAL_PAIRS, full: ALL_PAIRS})) {
    it(`fails under ${name} if it ${slip}`, async () => {
      const [source, told] = SLIPS[slip]!;
      const output = await expectRun([...COMMANDS[name], write(source)], 1);

      expect(output).to.match(told).and.not.match(/nobody awaits|instead of it/);
      expectNoneToMatch([output], /harness.host.register/);
      if (told === LATE) expect(output).not.to.include('declares no test');
    });
  }

  for (const name of casesToTest<CommandName>({usual: ['run'], full: COMMAND_NAMES})) {
    it(`passes under ${name} with only a skipped test, and a mock of node:test`, async () => {
      const file = write('/*\nimport {it} from "node:test";\n*/\n' +
        'import {mock} from "node:test"; mock.fn(); it.skip("later", () => {});');
      await expectRun([...COMMANDS[name], file], 0);
    });
  }

  for (const name of casesToTest<CommandName>({usual: ['mocha'], full: ['test', 'mocha']})) {
    it(`may be filtered out, imported or only a set-up under ${name}`, async () => {
      const files = [
        write(`import "./imported.test"; ${PASSING}`),
        write('it("is imported", () => {});', 'tests/imported.test.ts'),
        write('it("is filtered", () => {});', 'tests/filtered.test.ts'),
        write('beforeEach(() => {});', 'tests/setup.test.ts'),
      ];
      await expectRun([...COMMANDS[name], ...files, '--grep', 'passes'], 0);
    });
  }

  for (const name of casesToTest<CommandName>({usual: ['test'], full: ['test', 'mocha']})) {
    it(`may be empty under ${name} only if its folder is named`, async () => {
      const files = [write('', 'more/empty.test.ts'), write(PASSING, 'more/full.test.ts')];
      await expectRun([...COMMANDS[name], path.join(mine.path, 'more')], 0);
      const output = await expectRun([...COMMANDS[name], ...files], 1);
      expect(output).to.include('empty.test.ts declares no test');
    });
  }

  it('fails if a test is declared after the report', async () => {
    const file = write(`${PASSING} process.once("beforeExit", () => {\n it("late", () => {}); });`);
    expect(await expectRun([MOCHA, file], 1)).to.match(LATE);
  });

  it('may declare its tests in a timer with mocha\'s --delay', async () => {
    const file = write(`setTimeout(() => { ${PASSING} run(); }, 50);`);
    expect(await expectRun([MOCHA, file, '--delay'], 0)).to.include('1 passing');
  });

  it('gets its load error outside the solution too', async () => {
    const file = write('\nthrow new Error("too soon");', '../outside.test.ts');
    expect(await expectRun([...COMMANDS.test, file], 1)).to.match(/not be loaded.*too soon.*ts:2/);
  });
});
