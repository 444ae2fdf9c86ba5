/** A release from another clone keeps the text that students have, or says what it drops. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {runGit} from '../../../../harness/handout/copy-git';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {edit} from '../../cli/run-flotilla';
import {fullStatus} from '../../gradebook/trials/status-text';
import {dueOn, TrialCourse} from '../../gradebook/trials/trial-course';

const PAGE = 'labs/1-log/README.md';
const NOTE = 'In our course you also hand in a design note.';
const HEADING = '## Before you start\n';
const NOT_OF_KIT = /^(?:\.git|node_modules|build|traces|results|coverage)$/;
/** A release needs only the mutants of the kit's own tests. */
const UNUSED_TESTS = /^tests.kit.(?!mutants)/;

function isNeeded(file: string): boolean {
  const name = path.relative(root, file);
  return !NOT_OF_KIT.test(name) && !UNUSED_TESTS.test(name);
}

describe('text that a course has released', () => {
  let home: TrialCourse;
  let trial: TrialCourse;
  /** The professor's kit has no git, and the assistant's is a repository. */
  let professor: string;
  let assistant: string;

  before(() => {
    home = new TrialCourse();
    [professor, assistant] = [home.at('professor'), home.at('assistant')];
    for (const kit of [professor, assistant]) {
      copyFolder(root, kit, isNeeded);
    }
    runGit(assistant, ['init', '--quiet']);
    runGit(assistant, ['add', 'labs', 'skeleton', 'reference', 'HANDOUT.md']);
    runGit(assistant, ['commit', '--quiet', '--message=The kit']);
    for (const kit of [professor, assistant]) {
      fs.symlinkSync(path.join(root, 'node_modules'), path.join(kit, 'node_modules'), 'junction');
    }
  });
  after(() => home.remove());
  beforeEach(() => { trial = new TrialCourse(); });
  afterEach(() => {
    trial.remove();
    for (const file of [PAGE, 'skeleton/log.ts']) {
      fs.copyFileSync(path.join(root, file), path.join(professor, file));
    }
  });

  /** Returns the exit code and all that was printed. */
  function course(kit: string, ...words: readonly string[]): string {
    const {status, stdout, stderr} = spawnSync(process.execPath,
      [path.join(kit, 'harness/cli/flotilla.js'), 'course', ...words],
      {cwd: trial.folder, encoding: 'utf8'});
    return `${status}: ${stdout}${stderr}`;
  }
  const release = (kit: string, ...words: readonly string[]): string =>
    course(kit, 'release', '1', '--no-proof', ...words);
  const ofStudents = (): string => trial.read(`student-kit/${PAGE}`);
  const status = (): string => fullStatus(trial.open());

  it('stops a release from a kit that lacks its edit, until the course has it', () => {
    edit(professor, PAGE, HEADING, `${HEADING}\n${NOTE}\n`);
    expect(release(professor)).to.match(/^0/);
    trial.edit({labs: {1: {points: 10, due: dueOn(2)}}});
    expect(release(assistant)).to.match(/^2: flotilla: nothing was released[^\n]*\n$/)
      .and.include(`${PAGE} loses the line "${NOTE}"`);
    expect(course(assistant, 'edit', '1', '--from-release')).to.include('the text of release 1');
    expect(trial.read(`pages/${PAGE}`)).to.include('<summary>Answer').and.not.include('**Due ');
    expect(release(assistant)).to.match(/^0/).and.not.include('removed text');
    expect(ofStudents()).to.include(NOTE).and.include('Due 12 November');
  });

  it('names a comment of the skeleton that a release takes back', () => {
    edit(professor, 'skeleton/log.ts', '/**\n * The', `/**\n * ${NOTE}\n * The`);
    expect(release(professor)).to.match(/^0/);
    expect(release(assistant))
      .to.include(`removed text: skeleton/log.ts loses the line "* ${NOTE}`);
  });

  it('reaches students from any kit, and is missed by a clone of the course that lacks it', () => {
    expect(release(professor)).to.match(/^0/);
    course(professor, 'edit', '1');
    expect(status()).to.not.include('[release]');
    edit(trial.folder, `pages/${PAGE}`, HEADING, `${HEADING}\nA first draft.\n`);
    expect(status()).to.match(/\[release\].*The text in labs\/1-log\/ has changed/);
    expect(release(professor)).to.include(`changed text: ${PAGE}`);
    edit(trial.folder, `pages/${PAGE}`, 'A first draft.', NOTE);
    expect(release(assistant)).to.match(/^0/);
    expect(ofStudents()).to.include(NOTE);
    expect(status()).to.not.include('[release]');

    const original = trial.folder;
    trial.folder = trial.at('stale');
    copyFolder(original, trial.folder, file => !/^(?:pages|local)$/.test(path.basename(file)));
    expect(release(professor)).to.match(/^2/).and.include('Get that clone\'s pages/');
    expect(release(professor, '--anyway')).to.match(/^0/).and.include('removed text');
    expect(ofStudents()).to.not.include(NOTE);
  });

  it('is not released if it is broken, or quotes the reference', () => {
    course(assistant, 'edit', '1');
    edit(trial.folder, `pages/${PAGE}`, '### 2. ', '### Two: ');
    expect(release(assistant))
      .to.match(/^2: flotilla: pages\/labs\/1-log\/README.md lacks the heading of step 2[^\n]*\n$/);
    expect(status()).to.include('No release can be made: pages/labs/1-log/README.md lacks');
    edit(trial.folder, `pages/${PAGE}`, '### Two: ', '[More](more.md)\n\n### 2. ');
    const solution = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8');
    const page = `# More\n\n\`\`\`ts\n${solution}\`\`\`\n`;
    trial.write('course/pages/labs/1-log/more.md', Buffer.from(`\uFEFF${page}`, 'utf16le'));
    expect(course(assistant, 'release', '1', '--proof', 'quick'))
      .to.match(/^1/).and.include('labs/1-log/more.md has a piece of reference/log.ts');
  });
});
