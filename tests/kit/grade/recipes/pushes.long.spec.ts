/** The scripts that date labs by GitHub's record of pushes, and the grading of their output. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {submissionAt} from '../../../../harness/grade/intake/class-folder';
import {take} from '../../../../harness/grade/intake/submission';
import type {Grade} from '../../../../harness/grade/model/grade';
import {withRoster} from '../../../../harness/gradebook/people/rosters/roster';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {flotilla} from '../../cli/run-flotilla';
import type {Ran} from '../../cli/run-flotilla';
import {bySize} from '../../full-size';
import {MockGitHub, runGit, skipWithout, solved, TERM_POLICY} from './mock-github';
import {TWO_TESTS} from './staff-repository';

const october = (day: number): string => `2026-10-${day}T10:00:00Z`;

describe('the pushes to GitHub', () => {
  let folder = '';
  let github: MockGitHub;
  let variables: NodeJS.ProcessEnv;
  const at = (file: string): string => path.join(folder, file);
  before(function needs() { skipWithout(this, 'jq'); });
  beforeEach(() => {
    folder = makeTemporaryFolder('flotilla pushes-');
    github = new MockGitHub(at('github'));
    variables = {};
  });
  afterEach(() => removeFolder(folder));

  function runScript(name: string, ...words: readonly string[]): Ran {
    const {status, stdout, stderr} = spawnSync(path.join(root, 'docs/examples', name), words,
      {cwd: folder, encoding: 'utf8', env: {...github.env, GH_TOKEN: 'READ', ...variables}});
    return {code: status, out: stdout, err: stderr};
  }

  const download = (...names: readonly string[]): Ran =>
    runScript('github-pushes.sh', 'pushes', ...names.map(name => `my-course/${name}`));
  const listDays = (hasSize: (bytes: number) => boolean): readonly number[] =>
    fs.readdirSync(at('pushes')).filter(name => name.endsWith('.tgz')).sort()
      .filter(name => hasSize(fs.statSync(at(`pushes/${name}`)).size))
      .map(name => Number(/-10-(\d\d)T/.exec(name)?.[1]));
  const daysDownloaded = (): readonly number[] => listDays(bytes => bytes > 0);
  const daysLost = (): readonly number[] => listDays(bytes => bytes === 0);

  it('are downloaded if they change the skeleton on the default branch', async () => {
    const attributes = {'.gitattributes': 'skeleton/log.ts export-ignore\n'};
    github.push('raft-ada', {'skeleton/log.ts': 'one', ...attributes}, {at: october(11)});
    github.push('raft-ada', {'notes.md': 'later'}, {at: october(12)});
    github.push('raft-ada', {'skeleton/gone.ts': 'soon'}, {at: october(13), branch: 'draft'});
    github.push('raft-ada', {}, {at: october(14)});
    github.push('raft-ada', {'skeleton/gone.ts': ''}, {at: october(15), isForced: true});
    github.push('raft-ada', {'skeleton/log.ts': 'two'}, {at: october(16), isListed: false});
    expect(download('raft-ada').code).to.equal(0);
    expect(daysDownloaded()).to.deep.equal([11, 14, 15, 16]);
    const {texts} = await take(submissionAt(at('pushes')));
    expect([...texts].join()).to.equal('log.ts,two');
  });

  it('mark an estimated time until GitHub lists that commit', () => {
    const mark = at('pushes/.raft-ada_pushed_2026-10-18T10-00-00Z.tgz.estimated');
    github.push('raft-ada', {'log.ts': 'one'}, {at: october(11)});
    github.push('raft-ada', {'log.ts': 'two'}, {at: october(18), isListed: false});
    expect(download('raft-ada').err).to.include('may have been earlier');
    const head = runGit(github.addressOf('raft-ada'), 'rev-parse', 'main');
    expect(fs.readFileSync(mark, 'utf8')).to.equal(`${head}\n`);

    github.push('raft-ada', {'log.ts': 'three'}, {at: october(19)});
    expect(download('raft-ada')).to.include({code: 0, err: ''});
    expect(fs.existsSync(mark)).to.equal(true);

    const listedCommit = runGit(github.addressOf('raft-ada'), 'rev-parse', 'main');
    fs.writeFileSync(mark, listedCommit);
    download('raft-ada');
    expect(fs.existsSync(mark)).to.equal(false);
  });

  it('name a commit that GitHub has deleted, an empty repository and a missing one', () => {
    github.push('raft-ada', {'log.ts': 'one'}, {at: october(11)});
    github.push('raft-ada', {'log.ts': 'two'}, {at: october(12), isForced: true});
    github.collectGarbage('raft-ada');
    github.create('raft-eve');
    const {code, err} = download('raft-nobody', 'raft-eve', 'raft-ada');
    expect(code).to.equal(1);
    expect(err).to.include('raft-nobody: the download failed')
      .and.include('raft-eve: nothing was pushed yet')
      .and.include(`raft-ada: GitHub no longer has the commit that was pushed at ${october(11)}`);
    expect(daysDownloaded()).to.deep.equal([12]);
    expect(daysLost()).to.deep.equal([11]);
  });

  it('are downloaded around a push without files, and one with an invalid name', () => {
    github.push('raft-ada', {'skeleton/log.ts': 'one'}, {at: october(11)});
    github.push('raft-ada', {'skeleton/log.ts': ''}, {at: october(12)});
    github.push('raft-ada', {'skeleton/log.ts': 'two'}, {at: october(13), isListed: false});
    github.pushInvalidName('raft-ada', october(13));
    github.push('raft-ada', {'skeleton/log.ts': 'three'}, {at: october(14)});
    github.push('raft-ada', {'skeleton/log.ts': ''}, {at: october(15)});
    const head = runGit(github.addressOf('raft-ada'), 'rev-parse', 'main');
    expect(download('raft-ada')).to.include({code: 0, out: `my-course/raft-ada ${head}\n`});
    expect(daysDownloaded()).to.deep.equal([11, 13, 14]);
  });

  it('keep the copy of a deleted commit, and notice the return to earlier files', () => {
    github.push('raft-ada', {'log.ts': 'one'}, {at: october(11)});
    github.push('raft-ada', {'log.ts': 'two'}, {at: october(12)});
    download('raft-ada');
    github.push('raft-ada', {'log.ts': 'one'}, {at: october(13), isForced: true});
    github.collectGarbage('raft-ada');
    expect(download('raft-ada').code).to.equal(0);
    expect(daysDownloaded()).to.deep.equal([11, 12, 13]);
  });

  it('do not take a lost connection for a deleted commit', () => {
    github.push('raft-ada', {'log.ts': 'one'}, {at: october(11)});
    github.push('raft-ada', {'log.ts': 'two'}, {at: october(12), isForced: true});
    fs.writeFileSync(at('no-fetch.sh'), 'git() { [[ $* != *" fetch "* ]] && command git "$@"; }');
    variables = {BASH_ENV: at('no-fetch.sh')};
    const {code, err} = download('raft-ada');
    expect(code).to.equal(1);
    expect(err).to.include('run this again').and.not.include('no longer has');
    expect([daysLost(), daysDownloaded()]).to.deep.equal([[11], [12]]);
    variables = {};
    expect(download('raft-ada').code).to.equal(0);
    expect(daysDownloaded()).to.deep.equal([11, 12]);
  });

  it('name a former branch, and download it on request after it was deleted', () => {
    github.push('raft-ada', {'log.ts': 'one'}, {at: october(11), branch: 'master'});
    github.push('raft-ada', {'log.ts': 'two'}, {at: october(18)});
    runGit(github.addressOf('raft-ada'), 'branch', '-D', 'master');
    expect(download('raft-ada').err).to.include('the first push went to master');
    variables = {PUSHES_BRANCH: 'master'};
    expect(download('raft-ada')).to.include({code: 0, err: ''});
    expect(daysDownloaded()).to.deep.equal([11, 18]);
  });

  it('date each lab of a clone by its files and helpers, and never by a commit', () => {
    const lab1 = {'skeleton/Log.ts': 'export {};'};
    const lab2 = {'skeleton/framing.ts': 'import "./bytes";', 'skeleton/bytes.ts': 'export {};'};
    github.push('raft-ada', lab1, {at: october(15)});
    github.push('raft-ada', lab2, {at: october(27), isForced: true});
    github.push('raft-ada', {'skeleton/bytes.ts': 'export const fixed = 1;'}, {at: october(31)});
    const names = ['Ada "A", 2', 'elsewhere'];
    for (const name of names) {
      runGit(folder, 'clone', github.addressOf('raft-ada'), `clones/${name}`);
    }
    const address = 'git@github.com:my-course/raft-ada.git';
    runGit(at(`clones/${names[0]}`), 'remote', 'set-url', 'origin', address);

    const {code, out, err} = runScript('clones-roster.sh', 'clones/');
    expect(code, err).to.equal(0);
    expect(err).to.include('elsewhere is no clone from GitHub');
    fs.writeFileSync(at('roster.csv'), out);
    const {submissions: [ada, elsewhere]} =
      withRoster(names.map(name => ({name, path: at(name)})), at('roster.csv'));
    expect(ada?.submittedAtByLab).to.include({1: october(15), 2: october(31)});
    expect(elsewhere?.submittedAtByLab).to.equal(undefined);
  });

  it('are graded in a course, where a punctual push outlasts a late one', () => {
    const run = (line: string): void => {
      const {code, out, err} = flotilla(line.split(' '), TWO_TESTS, folder);
      expect(code, out + err).to.equal(0);
    };
    fs.writeFileSync(at('policy.json'), JSON.stringify(TERM_POLICY));
    run('course new raft --zone Asia/Tokyo --policy policy.json');
    fs.writeFileSync(at('raft/students.csv'), 'id,login\n1,raft-ada\n2,raft-ben\n');
    github.push('raft-ada', solved('log.ts'), {at: '2026-10-16T23:58:00Z'});
    github.push('raft-ada', {'skeleton/log.ts': 'broken'}, {at: october(17), isForced: true});
    github.push('raft-ben', solved('log.ts'), {at: october(18)});
    download('raft-ada', 'raft-ben');
    run('course grade 1 pushes --course raft');
    const labCount = bySize({usual: 1, full: 2});
    if (labCount === 2) {
      for (const name of ['raft-ada', 'raft-ben']) {
        github.push(name, solved('log.ts', 'framing.ts', 'network.ts'), {at: october(28)});
      }
      download('raft-ada', 'raft-ben');
      run('course grade 2 pushes --course raft');
      run('course grade 1-2 pushes --course raft');
    }

    const grades = ['ada', 'ben'].map(name =>
      JSON.parse(fs.readFileSync(at(`raft/results/raft-${name}.json`), 'utf8')) as Grade);
    expect(grades.map(({student}) => student?.id)).to.deep.equal(['1', '2']);
    expect(grades.map(({late}) => late.map(({lab, daysLate}) => [lab, daysLate])))
      .to.deep.equal([[], [[1, 2]]]);
    const withPoints = grades.flatMap(({labs}) => labs).filter(({points}) => points > 0);
    expect(withPoints).to.have.lengthOf(2 * labCount);
  });
});
