/** In a students' copy, the editor opens pages rendered, offers allowed imports, and is quiet. */
import {expect} from 'chai';
import {minimatch} from 'minimatch';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../harness/host/register.js';
import {choose} from '../../../harness/handout/choice';
import {copyFiles} from '../../../harness/handout/copy-files';
import type {CopyFiles} from '../../../harness/handout/copy-files';
import {writeFiles} from '../../../harness/handout/write-copy';
import {readKitFile} from '../../../harness/parts/kit-files';
import {submissionWarnings} from '../../../harness/runner/submission/home-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {bySize, casesToTest} from '../full-size';
import {makeScratchFolder} from '../runner/submission/scratch-folder';
import {LanguageServer} from './language-server';

const PREVIEW = 'vscode.markdown.preview.editor';
const SETTING_PREFIXES: readonly string[] = ['js/ts', 'typescript'];
const UNIT_TEST = 'skeleton/tests/election.test.ts';
const SCENARIO = 'skeleton/tests/mine.spec.ts';
/** The student and later releases add these. */
const ADDED_FILES = new Map(Object.entries({
  [UNIT_TEST]: 'it(\'is my first test\', () => undefined);\n',
  [SCENARIO]: 'import {lab} from \'../../harness/scenario\';\n',
  'skeleton/helpers.ts': 'export const quorum = 2;\n',
  'unlocked/framing.ts': readKitFile('reference/framing.ts'),
  'revised/tests/log.test.ts': readKitFile('skeleton/tests/log.test.ts'),
}).map(([file, text]) => [file, Buffer.from(text)] as const));

/** VS Code takes the longest pattern that matches. One without a slash matches a file's name. */
function findEditor(files: CopyFiles, file: string): string {
  const {config} = ts.parseConfigFileTextToJson('', String(files.get('.vscode/settings.json')));
  const settings = config as Record<string, Record<string, string>>;
  const [longest] = Object.entries(settings['workbench.editorAssociations'] ?? {})
    .filter(([pattern]) => minimatch(`/home/kim/labs/raft/${file}`, pattern, {matchBase: true}))
    .sort(([a], [b]) => b.length - a.length);
  return longest?.[1] ?? 'default';
}

/** The usual sample treats the labs' folders as one, and the harness's too, except for raft/. */
function nameKind(file: string): string {
  const folderAndEnding = file.replace(/[^/.]+(?=\.)/, '');
  const merged = folderAndEnding
    .replace(/^(tests|labs)\/[^/]+\//, '$1/').replace(/^harness\/(?!raft\/).*\//, 'harness/');
  return bySize({usual: merged, full: folderAndEnding});
}

/** Picks one script of each kind from every folder. */
function sampleScripts(files: Iterable<string>): readonly string[] {
  const scripts = [...files].filter(file => /\.[jt]s$/.test(file));
  const scriptsByKind = new Map(scripts.map(file => [nameKind(file), file]));
  return [...scriptsByKind.values()];
}

/** Returns the copy's folder. */
function installCopy(files: CopyFiles): string {
  const copy = fs.realpathSync(makeScratchFolder('flotilla-editor-'));
  writeFiles(files, copy);
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
  return copy;
}

describe('the editor in a copy with only lab 12', () => {
  it('shows no error in the harness, although it lacks the given server', async () => {
    const copy = installCopy(copyFiles(choose('12')));
    const server = new LanguageServer(copy);
    try {
      const usual = ['harness/runner/replay/direct-replay.ts', 'harness/scenario/direct-tests.ts'];
      for (const file of usual) expect(fs.existsSync(path.join(copy, file)), file).to.equal(true);
      const files = bySize({usual, full: [...usual, 'skeleton/own-raft/raft.ts']});
      expect(await server.listErrors(files)).to.deep.equal([]);
    } finally {
      await server.stop();
      removeFolder(copy);
    }
  });
});

describe('the editor in a copy with electives and a compiled lab', () => {
  let files: CopyFiles;
  let copy: string;
  let server: LanguageServer;

  before(() => {
    files = copyFiles(choose('1,3-7,9,12,13'));
    copy = installCopy(new Map([...files, ...ADDED_FILES]));
    server = new LanguageServer(copy);
  });

  after(async () => {
    await server.stop();
    removeFolder(copy);
  });

  /** Lists the offers for a value and for a type, such as 'todo from #raft'. */
  async function listOffers(file: string): Promise<readonly string[]> {
    const values = await server.listOffers(file);
    const types = await server.listOffers(file, 'let mine: ');
    return [...values, ...types].map(({name, module}) => `${name} from ${module}`);
  }

  /** Lists the offered modules, except for the student's own files in labs. */
  function listGivenModules(offers: readonly string[]): readonly string[] {
    const modules = offers.map(offer => offer.replace(/^.* from (node:)?/, ''));
    return [...new Set(modules)].filter(name => !/^#solution\/(?!warm-up|tests)/.test(name));
  }

  const forServers = [
    '#raft', '#own-raft', 'assert', 'assert/strict', 'buffer', 'events', 'timers/promises', 'util',
  ];
  const forTests = [...forServers, '#testing', 'chai', 'mocha', 'sinon', '../../harness/scenario'];

  for (const prefix of casesToTest({usual: ['js/ts'], full: SETTING_PREFIXES})) {
    it(`offers a server only its own imports, by the settings of ${prefix}`, async () => {
      await server.configure(prefix);
      const offers = await listOffers('skeleton/election.ts');

      expect(listGivenModules(offers)).to.have.members(forServers);
      expect(offers).to.include.members([
        'RaftState from #raft', 'quorum from #solution/helpers', 'EventEmitter from node:events',
        'advanceCommitIndex from #solution/commit',
      ]);
    });
  }

  for (const prefix of casesToTest({usual: ['typescript'], full: SETTING_PREFIXES})) {
    it(`offers a test its tools and no rule of a lab, by the settings of ${prefix}`, async () => {
      await server.configure(prefix);
      const offers = await listOffers(UNIT_TEST);

      expect(listGivenModules(offers)).to.have.members(forTests);
      expect(offers).to.include('scenario from ../../harness/scenario');
      expect(offers.filter(offer => offer.startsWith('isUpToDate '))).to.deep.equal([]);
    });
  }

  it('shows no error in a given file', async () => {
    const scripts = sampleScripts([...files.keys(), ...ADDED_FILES.keys()]);

    expect(scripts.join()).to.include('harness/raft/finished/').and.include('/variants/');
    expect(await server.listErrors(scripts)).to.deep.equal([]);
  });

  it('offers the tools for a first unit test before any file imports them', async () => {
    fs.rmSync(path.join(copy, SCENARIO));
    fs.rmSync(path.join(copy, 'skeleton/tests/log.test.ts'));
    await server.stop();
    server = new LanguageServer(copy);
    await server.configure('js/ts');

    expect(await listOffers(UNIT_TEST)).to.include.members([
      'testServer from #testing', 'logTerms from #testing', 'expect from chai',
    ]);
  });

  it('has no file in the skeleton that a test run warns about', () => {
    const subject = {name: 'skeleton', folder: path.join(copy, 'skeleton')};
    expect(submissionWarnings(subject, ['log.ts'])).to.deep.equal([]);
  });

  it('opens the given pages rendered', () => {
    const pages = [...files.keys()].filter(file => file.endsWith('.md'));
    const asSource = pages.filter(page => findEditor(files, page) !== PREVIEW);

    expect(pages).to.include('labs/5-election/README.md');
    expect(asSource).to.deep.equal(['AGENTS.md']);
  });

  it('leaves a student\'s own Markdown editable', () => {
    const notes = ['notes.md', 'docs/design.md', 'skeleton/notes.md', 'skeleton/README.md'];
    expect(notes.filter(file => findEditor(files, file) !== 'default')).to.deep.equal([]);
  });
});
