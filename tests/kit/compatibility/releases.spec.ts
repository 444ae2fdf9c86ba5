/** No release goes unrecorded, and `npm run fixtures` refuses wrong use. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFiles} from '../runner/submission/drawn-skeleton';
import {filesBelow} from './archive';
import {EXIT_LINES} from './exit-lines';
import {RELEASES} from './fixtures';
import {addRelease} from './make/release-list';
import {commandNames, commandOfLine, programIn} from './taken-lines';

const RELEASE_ROW = /^\| (\S+) \| (\S+) \| ([0-9a-f]{7,8}) \|$/gm;
const SECTION = /^## (\d\S*) (.*)\n\n(.*)/gm;

describe('the record of releases', () => {
  const changelog = readKitFile('CHANGELOG.md');
  const rows = [...changelog.matchAll(RELEASE_ROW)]
    .map(([, version = '', date = '', commit = '']) => ({version, date, commit}));
  const sections = [...changelog.matchAll(SECTION)]
    .map(([, version = '', dates = '', opening = '']) => ({version, dates, opening}));

  it('has the commits in the changelog\'s table of releases', () => {
    const commits = rows.map(({commit}) => commit);
    expect(RELEASES, 'run: npm run fixtures -- <commit>').to.include.members(commits);
    expect(commits, 'add a row to "Releases" in CHANGELOG.md').to.include.members(RELEASES);
  });

  it('has a section for each of the two newest versions, which opens with what is new', () => {
    const {version: newest} = JSON.parse(readKitFile('package.json')) as {version: string};
    const versions = [...new Set([newest, ...rows.map(({version}) => version)])];
    expect(sections.map(({version}) => version)).to.deep.equal(versions.slice(0, 2));
    for (const {version, opening} of sections) expect(opening, version).to.equal('### New');
  });

  it('has a commit of every version but the newest', () => {
    const [newest = '', ...older] = sections.map(({version}) => version);
    const minors = Array.from({length: Number(newest.split('.')[1]) - 1}, (_, at) => at + 1);
    const versions = [...older, ...minors.map(minor => `0.${minor}.0`)];
    expect(versions).to.include('0.1.0');
    expect(rows.map(({version}) => version)).to.include.members(versions);
  });

  it('has each release\'s date in the table, and the same in the heading of its version', () => {
    for (const {version, date} of rows) {
      expect(date, `the date of ${version}`).to.match(/^\d{4}-\d\d-\d\d$/);
      const section = sections.find(one => one.version === version);
      if (section !== undefined) expect(section.dates, version).to.include(date);
    }
  });

  it('will have an exit code of every command', () => {
    const names = commandNames(programIn(root));
    const covered = EXIT_LINES.map(line => commandOfLine(line, names));
    const uncovered = names.filter(name => !covered.includes(name));
    expect(uncovered, 'add a line to exit-lines.ts').to.deep.equal([]);
  });

  it('replaces the programs of the release before, and keeps its data', () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-releases-'));
    try {
      const kept = ['new/tests.tar.br', 'old/labs.json', 'old/solution.tar.br', 'old/tokens.json'];
      const replaced = ['old/commands.json', 'old/manual.tar.br', 'old/tests.tar.br'];
      writeFiles(folder, [...kept, ...replaced].map(file => [file, '']));
      writeFiles(folder, [['releases.json', '["old"]']]);
      addRelease(folder, 'new');
      expect(filesBelow(folder)).to.have.members([...kept, 'releases.json']);
      const releases = fs.readFileSync(path.join(folder, 'releases.json'), 'utf8');
      expect(JSON.parse(releases)).to.deep.equal(['old', 'new']);
    } finally {
      removeFolder(folder);
    }
  });

  for (const [words, message] of [
    [[], /missing required argument 'commit'/],
    [['nonsense'], /has no commit "nonsense"/],
    [['HEAD', 'nonsense'], /no fixture is called "nonsense"/],
  ] as const) {
    it(`refuses in one line: npm run fixtures -- ${words.join(' ')}`, () => {
      const script = ['-r', './harness/host/register.js', 'tests/kit/compatibility/make/make.ts'];
      const {status, stderr} =
        spawnSync(process.execPath, [...script, ...words], {cwd: root, encoding: 'utf8'});
      expect(status).to.equal(2);
      expect(stderr.trim()).to.match(message).and.not.include('\n');
    });
  }
});
