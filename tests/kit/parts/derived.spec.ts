/** The copy, the sandbox, the help and the build follow from the declarations of the parts. */
import {expect} from 'chai';
import {Command} from 'commander';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {addCommands, translateHelpAll} from '../../../harness/cli/commands';
import {copiedCode, partsInCopy} from '../../../harness/handout/copied-code';
import {editorSettings} from '../../../harness/handout/editor-settings';
import {root} from '../../../harness/host/register.js';
import {kitBuild, withoutBuild} from '../../../harness/parts/build';
import {importedFiles} from '../../../harness/parts/imports';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {sandboxFiles} from '../../../harness/parts/sandbox-files';
import {testedPart} from '../../../harness/runner/spec-choice';
import {allLabs, findLab} from '../../../harness/scenario/labs';
import {kitVersion, replaysExactly} from '../../../harness/scenario/token';
import {existing, expectNoneToMatch} from '../kit-paths';

const ALWAYS = ['simulator', 'labs', 'diagnosis', 'tutor'];
const labsNamed = (...numbers: readonly number[]) => numbers.map(number => findLab(`${number}`));

describe('a students\' copy', () => {
  const rows = [
    {labs: [1, 2], parts: []},
    {labs: [1, 6], parts: ['runtime', 'timing-servers']},
    {labs: [1, 7], parts: ['runtime', 'kv-servers']},
    {labs: [12], parts: ['runtime', 'own-raft', 'own-servers', 'go-labs']},
    {labs: [10], parts: ['mapreduce']},
    {labs: [11], parts: ['shards']},
    {labs: [7, 11], parts: ['runtime', 'kv-servers', 'shards', 'groups']},
    {labs: [6, 13], parts: ['runtime', 'timing-servers', 'members']},
    {labs: [7, 13], parts: ['runtime', 'kv-servers', 'members', 'member-servers']},
  ];
  for (const {labs, parts} of rows) {
    it(`with labs ${labs.join(' and ')} adds these parts: ${parts.join(', ') || 'none'}`, () => {
      expect(partsInCopy(labsNamed(...labs)).map(({name}) => name))
        .to.have.members([...ALWAYS, ...parts]);
    });
  }

  it('has no declaration, program or package of a part that it lacks', () => {
    const {files, packages} = copiedCode(labsNamed(1, 2));
    expect(files.filter(file => file.endsWith('/part.ts'))).to.have.members(
      ['world', 'cli', 'feedback/diagnosis', 'tutor'].map(name => `harness/${name}/part.ts`));
    expectNoneToMatch(files, /paxos|\/shards\//);
    expect(packages).to.include.members(['chai', 'nyc', 'typescript-native', '@types/sinon']);
    expect(packages).to.not.include.oneOf(['redis-parser', 'terser']);
  });

  it('lacks the runner of the kit\'s own specs, and the sources of the book\'s figures', () => {
    const names = /\/(spec-(costs|process|processes)|cpu-meter|draw-still|record-figure)\.[jt]s$/;
    // The simulator has a meter of its own.
    const inKit = listKitFiles('harness')
      .filter(file => names.test(file) && !file.startsWith('harness/host/'));
    expect(inKit).to.have.length(7);
    expect(copiedCode(allLabs()).files.filter(file => inKit.includes(file))).to.deep.equal([]);
  });

  it('has the builder for the Go labs, without its tests and their data', () => {
    const goFiles = copiedCode(labsNamed(12)).files.filter(file => file.includes('/go-labs/go/'));
    expect(goFiles).to.include.members(['harness/extras/go-labs/go/main.go',
      'harness/extras/go-labs/go/go.mod']);
    expectNoneToMatch(goFiles, /_test\.go$|testdata/, listKitFiles('harness/extras/go-labs/go'));
  });

  for (const labs of [[1, 2], [1, 7]]) {
    it(`with labs ${labs.join(' and ')} has its parts' pages, and all that they link to`, () => {
      const pages = copiedCode(labsNamed(...labs)).files.filter(file => file.startsWith('docs/'));
      // A copy fits the glossary's links into the book, which book-in-copy.long.spec.ts checks.
      const linked = pages.flatMap(page => [...readKitFile(page).matchAll(/\]\(([^)#]+)/g)])
        .map(([, link]) => `docs/${link}`)
        .filter(link => !link.startsWith('docs/../labs/'));
      expect(pages).to.include.members(['docs/glossary.md', 'docs/test-cluster.md', ...linked]);
      expect(pages.includes('docs/cluster.md')).to.equal(labs.includes(7));
    });
  }

  it('lets the editor search harness/raft/ and no other folder of the harness', () => {
    const {files} = copiedCode(labsNamed(1, 7));
    const {config, error} = ts.parseConfigFileTextToJson('settings.json', editorSettings(files));
    expect(error).to.equal(undefined);
    const hidden = Object.keys(config['search.exclude']);
    const shown = files.filter(file => !hidden.some(folder => file.startsWith(`${folder}/`)));
    expect(shown.filter(file => !/^(docs|labs|tests|harness\/raft)\//.test(file)))
      .to.deep.equal([]);
    expect(shown).to.include('harness/raft/state.ts')
      .and.to.not.include.oneOf(existing('harness/raft/given/placeholders/election.ts'));
    expect(config).to.include.keys('typescript.preferences.importModuleSpecifier');
  });
});

describe('the sandbox', () => {
  it('has all that the programs for boxes load, and no check or test', () => {
    const files = sandboxFiles();
    const loaded = listKitFiles('harness/guests').flatMap(file =>
      importedFiles(file, {withTypes: false}));
    expect(loaded.filter(file => !files.includes(file))).to.deep.equal([]);
    expectNoneToMatch(files, /^tests|protocols|\/process-host|\/part\.ts/);
  });
});

describe('--help', () => {
  function helpAfter(...words: readonly string[]): string {
    let text = '';
    const program = new Command('flotilla').description('One line.').exitOverride();
    program.configureOutput({writeOut: written => { text += written; }});
    addCommands(program);
    expect(() => program.parse(words, {from: 'user'})).to.throw('outputHelp');
    return text;
  }

  it('fits 24 rows of 80 columns with the prompt, and ends with the way to all commands', () => {
    const lines = helpAfter('--help').trimEnd().split('\n');
    expect(lines).to.have.length.below(24);
    expect(lines.filter(line => line.length > 80)).to.deep.equal([]);
    expect(lines.at(-1)).to.match(/ npx flotilla help --all$/);
  });

  it('shows the first commands of students, and then those of instructors', () => {
    const [, students, instructors] = helpAfter('--help').split(/^For /m);
    expect(students).to.match(/^students:\n[^]* {2}test /);
    expect(instructors).to.match(/^instructors:\n {2}grade [^]* {2}handout [^]* {2}course /);
  });

  it('groups the commands for students, instructors and makers', () => {
    const groups = helpAfter('--help', '--all').split(/^For /m).slice(1);
    expect(groups).to.have.length(3);
    expect(groups[0]).to.match(/^students:\n {2}test [^]*\n {2}play [^]*\n {2}cluster /);
    expect(groups[1]).to.match(/^instructors:\n[^]* {2}course new /);
    expect(groups[2]).to.match(/^maintainers:\n[^]* {2}bench /);
  });

  for (const typed of ['help --all', 'help --all --plain']) {
    it(`shows the full list after ${typed}`, () => {
      expect(helpAfter(...translateHelpAll(typed.split(' ')))).to.include('For maintainers:');
    });
  }

  it('leaves no command out of the full list', () => {
    const program = new Command('flotilla');
    addCommands(program);
    const text = helpAfter('--help', '--all');
    for (const command of program.commands) expect(text).to.include(`\n  ${command.name()}  `);
  });

  it('leads with the commands and flags of the first term\'s guide', () => {
    const program = new Command('flotilla');
    addCommands(program);
    const guide = fs.readFileSync(path.join(root, 'docs/first-term.md'), 'utf8');
    const lines = [...guide.matchAll(/(?:flotilla |`)course (\w+)([^`\n]*)/g)];
    const course = program.commands.find(command => command.name() === 'course')!;
    const lead = course.helpInformation().split('Rarely needed:')[0]!;
    expect(lead.match(/(?<=^ {2})\w+/gm))
      .to.have.members([...new Set(lines.map(([, name]) => name))]);
    for (const [, name, rest] of lines) {
      const help = course.commands.find(command => command.name() === name)!.helpInformation();
      const usual = help.split('Rarely needed:')[0]!.match(/^ {2}--[\w-]+/gm)!;
      expect(usual, name).to.have.length.at.most(4);
      for (const flag of rest!.match(/--[\w-]+/g) ?? []) expect(usual).to.include(`  ${flag}`);
    }
  });
});

describe('a command of the course', () => {
  it('has the same options when it starts without the other parts', () => {
    const helpTexts = (named?: string) => {
      const program = new Command('flotilla');
      addCommands(program, named);
      return program.commands.map(command => command.helpInformation());
    };
    expect(helpTexts('test')).to.have.length.below(helpTexts().length);
    expect(helpTexts()).to.include.members(helpTexts('test'));
  });
});

describe('the parser\'s folder', () => {
  it('has at most 40 files', () => {
    expect(fs.readdirSync(path.join(root, 'harness/cli'))).to.have.length.at.most(40);
  });
});

describe('the kit\'s own tests', () => {
  it('each count to a part', () => {
    const partOf = (file: string) => testedPart(path.join(root, file))?.name;
    const specs = listKitFiles('tests/kit').filter(file => file.endsWith('.spec.ts'));
    expect(specs.filter(file => partOf(file) === undefined)).to.deep.equal([]);
    expect(['world/a', 'protocols/raft/a', 'protocols/paxos/a', 'gradebook/a', 'mutants/a']
      .map(name => partOf(`tests/kit/${name}.spec.ts`)))
      .to.deep.equal(['simulator', 'labs', 'paxos', 'instructor', 'tools']);
  });
});

describe('the build', () => {
  it('is the version with a short digest', () => {
    expect(kitBuild()).to.match(/^\d+\.\d+\.\d+\+[0-9a-f]{7}$/);
    expect(withoutBuild(kitBuild())).to.equal(kitVersion());
  });

  it('replays the tokens of version 0.1.0 exactly, and promises nothing for later ones', () => {
    const since13 = ['0.13.0', kitVersion()];
    const since11 = ['0.11.0', '0.12.0', ...since13];
    const since10 = ['0.10.0', ...since11];
    const since5 = ['0.5.0', '0.6.0', '0.7.0', '0.8.0', '0.9.0', ...since10];
    const exactVersions = (lab: number, name = 'late-vote'): string[] =>
      ['0.1.0', '0.2.0', '0.3.0', '0.4.0', ...since5, '9.0.0']
        .filter(version => replaysExactly({version, lab, name}));
    expect(exactVersions(5)).to.deep.equal(['0.1.0', '0.2.0', '0.3.0', '0.4.0', ...since5]);
    expect(exactVersions(12)).to.deep.equal(['0.3.0', '0.4.0', ...since5]);
    expect(exactVersions(12, 'snapshot-late')).to.deep.equal(since5);
    expect(exactVersions(6, 'read-cut-off')).to.deep.equal(exactVersions(5));
    expect(exactVersions(6, 'read-old-answer')).to.deep.equal(since10);
    expect(exactVersions(6, 'read-two-minorities')).to.deep.equal(since10);
    expect(exactVersions(2, 'random-streams')).to.deep.equal(since13);
    expect(exactVersions(2, 'more-streams')).to.deep.equal(since13);
    expect(exactVersions(7, 'varied-snapshots')).to.deep.equal(since11);
    expect(exactVersions(3, 'varied')).to.deep.equal(exactVersions(5));
  });
});
