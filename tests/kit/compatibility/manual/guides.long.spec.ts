/**
 * The guide to a first term and the shell scripts of every manual run with today's kit.
 *
 * The usual run tries only the script for Slurm, on one scenario.
 * Read next: ../../gradebook/commands/course/first-term.long.spec.ts, which follows today's guide.
 */
import {expect} from 'chai';
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Grade} from '../../../../harness/grade/model/grade';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {IS_FULL_SIZE, bySize, itAtFullSize} from '../../full-size';
import {expectTotalsOfPage, typeTutorial} from '../../gradebook/commands/course/typed-tutorial';
import {shortGrading} from '../../gradebook/grading/short-grading';
import {EditedKit} from './edited-kit';
import {manualFiles, tryEach} from './pages';
import type {Excerpt} from './pages';
import {versionsOfPage} from './snippets';

const LAB_FILES = ['log.ts', 'tests/log.test.ts'];

/** Each text for bash grades submissions/ into results/ with the script, which is $0. */
const USES_BY_SCRIPT: Readonly<Record<string, string>> = {
  'parallel.sh': 'SHARDS=2 JOBS=1 bash $0 submissions results',
  'slurm.sh': 'bash $0; bash $0 merge',
  'clones-roster.sh': `git -C submissions/ada init
    git -C submissions/ada add .
    git -C submissions/ada -c user.name=Ada -c user.email=ada@uni.example commit -m log
    bash $0 submissions/ > roster.csv
    node harness/cli/flotilla.js grade submissions --lab 1 --roster roster.csv --out results`,
};

/** This script needs GitHub, so ../../grade/recipes/ runs it against a mock. */
const NEEDS_GITHUB = 'docs/examples/github-pushes.sh';

async function followGuide({text}: Excerpt): Promise<void> {
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-former-term-'));
  try {
    await typeTutorial(text, home);
    expectTotalsOfPage(text, home);
  } finally {
    removeFolder(home);
  }
}

function gradeWithScript({file, text}: Excerpt): void {
  const use = USES_BY_SCRIPT[path.basename(file)];
  if (use === undefined) throw new Error('USES_BY_SCRIPT does not say how to run this script');
  const kit = new EditedKit();
  try {
    kit.write(file, text);
    for (const name of LAB_FILES) {
      kit.write(`submissions/ada/skeleton/${name}`, kit.read(`reference/${name}`));
    }
    const env = {...process.env, ...bySize({usual: shortGrading('append'), full: {}})};
    execFileSync('bash', ['-ec', use, file], {cwd: kit.folder, env, stdio: 'pipe'});
    const {labs} = JSON.parse(kit.read('results/ada.json')) as Grade;
    const {points, scenarios} = labs.find(({lab}) => lab === 1)!;
    expect(scenarios[0]?.verdict).to.equal('passed');
    if (IS_FULL_SIZE) expect(points).to.equal(8);
  } finally {
    kit.remove();
  }
}

describe('the guides of each manual', () => {
  itAtFullSize('lead through a first term', async () => {
    const pages = await versionsOfPage('docs/first-term.md');
    // The last version is that of the release, unless today's has the same blocks.
    await tryEach(pages.slice(-1), followGuide);
  });

  it('have shell scripts that grade a class', async function (this: Mocha.Context) {
    if (spawnSync('parallel', ['--version']).status !== 0) {
      Object.assign(this.test!, {skipReason: 'needs GNU parallel'});
      this.skip();
    }
    const files = await manualFiles();
    const scripts = files.filter(({file}) => file.endsWith('.sh') && file !== NEEDS_GITHUB);
    const forSlurm = scripts.findLast(({file}) => file === 'docs/examples/slurm.sh');
    expect(forSlurm, 'the script for Slurm').to.not.equal(undefined);
    await tryEach(bySize({usual: [forSlurm!], full: scripts}), gradeWithScript);
  });
});
