/** A student with work in a copy gets three more releases, by git and from the zip. */
import {expect} from 'chai';
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {unzipSync} from 'fflate';
import {finishUpdate} from '../../../harness/cli/finish-update.js';
import {courseFrom} from '../../../harness/gradebook/points/course-labs';
import {remarksOn} from '../../../harness/gradebook/reports/remarks';
import {carriedChoice} from '../../../harness/handout/carried-choice';
import type {AskedChoice} from '../../../harness/handout/carried-choice';
import {nextRelease} from '../../../harness/handout/next-release';
import type {NextRelease} from '../../../harness/handout/next-release';
import {listReleases, readLastRelease} from '../../../harness/handout/releases';
import {beginAt, writeCopy, writeFiles} from '../../../harness/handout/write-copy';
import {root} from '../../../harness/host/register.js';
import {take} from '../../../harness/grade/intake/submission';
import {DEFAULT_POLICY} from '../../../harness/grade/model/policy';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {foundLab, foundLine, runBy, standingFrom} from '../gradebook/grading/made-grades';

const AS_BEFORE: AskedChoice = {
  labs: undefined, unlock: [], comments: undefined, assistant: undefined, hunts: false,
  courseFor: undefined,
};
const DATED = {...DEFAULT_POLICY, labs: {2: {due: '2026-11-10T23:59:00+01:00'}}};
const WORK = '// my work\n';

/** A copy as kit 0.1.0 made it, cut down: it records no options and has no release notes. */
const FORMER_COPY = {
  'package.json': '{"flotilla": {"role": "student", "kit": "0.1.0"}}\n',
  'README.md': '# Flotilla\n',
  'AGENTS.md': '# For coding assistants: the student must understand\n',
  'labs/2-network/lab.ts': '', 'harness/cli/flotilla.js': '',
  'harness/moved/since.ts': 'old\n', 'tests/2-network/99-dropped.spec.ts': 'old\n',
  'skeleton/network.ts': '// An older text.\n', 'skeleton/dropped.ts': 'old\n',
  'skeleton/framing.ts': readKitFile('skeleton/framing.ts'),
};

function git(folder: string, ...words: readonly string[]): string {
  const settings = ['user.name=Kim', 'user.email=kim@example.org', 'commit.gpgSign=false'];
  return execFileSync('git', [...settings.flatMap(one => ['-c', one]), ...words],
    {cwd: folder, encoding: 'utf8', stdio: 'pipe'}).trim();
}

/** Returns the notes for the instructor. */
function publishIn(folder: string, release: NextRelease): readonly string[] {
  const building = beginAt(folder);
  try {
    const {notes} = writeCopy(release, building);
    building.finish();
    return notes;
  } finally {
    building.clean();
  }
}

function publishFormerCopy(folder: string, more: Readonly<Record<string, string>> = {}): void {
  const files = new Map(Object.entries({...FORMER_COPY, ...more})
    .map(([file, text]) => [file, Buffer.from(text)] as const));
  publishIn(folder, {number: 1, isNew: true, changes: [], files});
}

describe('releases of a students\' copy', () => {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-releases-'));
  const [kit, clone, unpacked] = ['kit', 'clone', 'unpacked/kit']
    .map(name => path.join(top, name)) as [string, string, string];
  const read = (folder: string, file: string): string =>
    fs.readFileSync(path.join(folder, file), 'utf8');
  const has = (folder: string, file: string): boolean => fs.existsSync(path.join(folder, file));
  const made: NextRelease[] = [];
  after(() => removeFolder(top));

  function publish(release: NextRelease): NextRelease {
    publishIn(kit, release);
    return release;
  }

  function release(asked: Partial<AskedChoice>): NextRelease {
    const last = readLastRelease(kit);
    return publish(nextRelease(carriedChoice({...AS_BEFORE, ...asked}, last), last));
  }

  function unpack(): readonly string[] {
    const entries = Object.entries(unzipSync(fs.readFileSync(`${kit}.zip`)));
    writeFiles(new Map(entries.map(([name, bytes]) => [name, Buffer.from(bytes)])),
      path.dirname(unpacked));
    return finishUpdate(unpacked);
  }

  function commit(folder: string, file: string, text: string): void {
    fs.appendFileSync(path.join(folder, file), text);
    git(folder, 'add', '--all');
    git(folder, 'commit', '--message', `Edit ${file}`);
  }

  before(() => {
    publishFormerCopy(kit);
    git(top, 'clone', kit, clone);
    unpack();
    const pull = (): unknown => git(clone, 'pull', '--no-rebase', '--no-edit');
    commit(clone, 'skeleton/network.ts', WORK);
    commit(clone, 'skeleton/dropped.ts', WORK);
    made.push(release({labs: '3', courseFor: labs => courseFrom(DATED, labs)}));
    pull();
    commit(clone, 'skeleton/replication.ts', WORK);
    commit(kit, 'CLAUDE.md', 'the instructor\'s\n');
    commit(kit, 'README.md', '\nOffice hours are on Monday.\n');
    made.push(release({unlock: ['3']}));
    pull();
    fs.appendFileSync(path.join(clone, 'skeleton/terms.ts'), WORK);
    made.push(release({labs: '4', comments: 'full'}));
    pull();
  });

  it('are pulled without a conflict, and leave the student\'s work as it is', () => {
    expect(read(clone, 'skeleton/network.ts')).to.equal(`// An older text.\n${WORK}`);
    expect(read(clone, 'skeleton/dropped.ts')).to.equal(`old\n${WORK}`);
    for (const file of ['skeleton/replication.ts', 'skeleton/terms.ts']) {
      expect(read(clone, file)).to.equal(readKitFile(file) + WORK);
    }
    expect(git(kit, 'log', '--diff-filter=MD', '--name-only', '--format=', '--', 'skeleton'))
      .to.equal('');
    expect([has(clone, 'skeleton/commit.ts'), has(clone, 'harness/moved')]).to.eql([true, false]);
  });

  it('put finished and revised files beside the student\'s', () => {
    expect(read(clone, 'unlocked/terms.ts')).to.equal(readKitFile('reference/terms.ts'));
    expect(read(clone, 'README.md')).to.include('`unlocked/terms.ts` (lab 3) is finished');
    expect([...made[0]!.files.keys()].filter(file => file.startsWith('revised/')))
      .to.deep.equal(['revised/network.ts']);
  });

  it('keep earlier labs, options and dates, and the instructor\'s own commits', () => {
    expect(listReleases(kit).map(({number, labs, newLabs}) => [number, labs, newLabs])).to.eql(
      [[1, [2], [2]], [2, [2, 3], [3]], [3, [2, 3], []], [4, [2, 3, 4], [4]]]);
    expect(read(clone, 'AGENTS.md')).to.include('You may write code');
    expect(read(clone, 'labs/2-network/README.md')).to.include('Due 10 November 2026');
    expect(read(clone, 'skeleton/releases/release-2.md')).to.include('Lab 2 is now due 10 Nov');
    expect(read(clone, 'README.md')).to.include('Office hours').and.include('[Lab 4');
    expect(has(clone, 'CLAUDE.md')).to.equal(true);
  });

  it('come from the newest zip alone, which may be unpacked again', () => {
    const edited = ['skeleton/network.ts', 'tests/2-network/99-dropped.spec.ts'];
    for (const file of edited) fs.writeFileSync(path.join(unpacked, file), WORK);
    expect(unpack().join('\n')).to.match(/New: .*skeleton\/commit\.ts.*\n.*99-dropped.* stays/);
    fs.writeFileSync(path.join(unpacked, 'skeleton/commit.ts'), WORK);
    unpack();
    for (const file of [...edited, 'skeleton/commit.ts']) expect(read(unpacked, file)).to.eq(WORK);
    const differing = git(kit, 'ls-files').split('\n')
      .filter(file => read(unpacked, file) !== read(kit, file));
    expect(differing).to.deep.equal(['skeleton/commit.ts', 'skeleton/network.ts']);
    expect(['harness/moved', 'pending-update'].filter(one => has(unpacked, one))).to.eql([]);
  });

  it('are named by a submission, which keeps its digest', async () => {
    const submission = {name: 'kim', path: path.join(top, 'kim')};
    fs.cpSync(path.join(clone, 'skeleton'), submission.path, {recursive: true});
    const {release: named, digest, passedOver} = await take(submission);
    expect([named, passedOver]).to.deep.equal([4, []]);
    const line = foundLine('kim', [foundLab(1)]);
    const {grades} = standingFrom(
      {...line, found: {...line.found, release: named!}}, runBy(DEFAULT_POLICY, ['kim']));
    expect(grades.flatMap(remarksOn)).to.deep.equal(['Written in release 4 of the labs.']);
    removeFolder(path.join(submission.path, 'releases'));
    const bare = await take(submission);
    expect([bare.release, bare.digest]).to.deep.equal([undefined, digest]);
  });

  it('ask for npm ci where a package has another version', () => {
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(clone, 'node_modules'), 'junction');
    const check = 'require("./harness/host/installed-packages.js").warnOfOtherVersions()';
    const warning = (): string =>
      spawnSync(process.execPath, ['-e', check], {cwd: clone, encoding: 'utf8'}).stderr;
    expect(warning()).to.equal('');
    fs.writeFileSync(path.join(clone, 'package.json'),
      read(clone, 'package.json').replace(/"chai": ".*"/, '"chai": "99.0.0"'));
    expect(warning()).to.match(/another version of chai\. Run "npm ci"/);
  });

  it('make no commit where nothing has changed', () => {
    const last = readLastRelease(kit)!;
    expect(nextRelease(carriedChoice(AS_BEFORE, last), last)).to.include({isNew: false, number: 4});
  });

  it('stop at the instructor\'s uncommitted or conflicting changes, and lose nothing', () => {
    fs.writeFileSync(path.join(kit, 'HANDOUT.md'), 'mine\n');
    expect(() => beginAt(kit)).to.throw(/changes that are not committed, such as HANDOUT\.md/);
    commit(kit, 'HANDOUT.md', '');
    const head = git(kit, 'rev-parse', 'HEAD');
    const files = new Map([...made[2]!.files, ['HANDOUT.md', Buffer.from('the kit\'s\n')]]);
    expect(() => publish({...made[2]!, number: 5, files})).to.throw(/conflict .*\(HANDOUT\.md\)/);
    expect([git(kit, 'rev-parse', 'HEAD'), read(kit, 'HANDOUT.md')]).to.eql([head, 'mine\n']);
  });
});

describe('the editor\'s files of an earlier release', () => {
  const [tasks, settings] = ['.vscode/tasks.json', '.vscode/settings.json'];
  const newSetting = 'stickyScroll.enabled": false';
  const ownSetting = '"editor.fontSize": 20';
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-editor-'));
  const read = (folder: string, file: string): string =>
    fs.readFileSync(path.join(folder, file), 'utf8');
  const release = (kit: string): void => {
    const last = readLastRelease(kit);
    publishIn(kit, nextRelease(carriedChoice(AS_BEFORE, last), last));
  };
  after(() => removeFolder(top));

  it('are replaced by the next release if nobody has edited them', () => {
    const [kit, clone] = [path.join(top, 'kit'), path.join(top, 'clone')];
    publishFormerCopy(kit, {[tasks]: '{}\n', [settings]: '{}\n'});
    git(top, 'clone', kit, clone);

    release(kit);
    git(clone, 'pull');
    expect(read(clone, tasks)).to.equal(readKitFile(tasks));
    expect(read(clone, settings)).to.include(newSetting);
  });

  it('stop the next release if an edit conflicts with it', () => {
    const kit = path.join(top, 'edited');
    publishFormerCopy(kit, {[settings]: '{}\n'});
    fs.writeFileSync(path.join(kit, settings), `{${ownSetting}}\n`);
    git(kit, 'commit', '--all', '--message', 'Use a larger font');

    expect(() => release(kit)).to.throw(`conflict with this release (${settings})`);
    expect(read(kit, settings)).to.include(ownSetting);
  });
});

describe('an instructor\'s own tasks.json', () => {
  const tasks = '.vscode/tasks.json';
  const ownText = '{"version": "2.0.0", "tasks": []}\n';
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-tasks-'));
  const kit = path.join(top, 'kit');
  const readTasks = (): string => fs.readFileSync(path.join(kit, tasks), 'utf8');
  const prepareRelease = (): NextRelease => {
    const last = readLastRelease(kit);
    return nextRelease(carriedChoice(AS_BEFORE, last), last);
  };
  after(() => removeFolder(top));

  it('stays with a note, until she removes it', () => {
    publishFormerCopy(kit);
    writeFiles(new Map([[tasks, Buffer.from(ownText)]]), kit);
    git(kit, 'add', '--all');
    git(kit, 'commit', '--message', 'Add our tasks');

    expect(publishIn(kit, prepareRelease()).join()).to.include(`${tasks} stays`);
    expect(readTasks()).to.equal(ownText);
    expect(prepareRelease().isNew).to.equal(false);

    git(kit, 'rm', tasks);
    git(kit, 'commit', '--message', 'Remove our tasks');
    expect(publishIn(kit, prepareRelease())).to.deep.equal([]);
    expect(readTasks()).to.equal(readKitFile(tasks));
  });
});
