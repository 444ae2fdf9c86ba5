/**
 * The ready workflows for GitHub Classroom: nothing a student controls is run, or in reach of a
 * secret.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {parse} from 'yaml';
import {root} from '../../../../../harness/host/register.js';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {flotilla} from '../../../cli/run-flotilla';
import {skipBecause} from '../../../skip';

interface Step {
  readonly id?: string;
  readonly name?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly with?: Readonly<Record<string, string | boolean>>;
}

interface Workflow {
  readonly on: unknown;
  readonly permissions: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  readonly jobs: Readonly<Record<string, {
    readonly env?: Readonly<Record<string, string>>; readonly steps: readonly Step[];
  }>>;
}

const folder = path.join(root, 'docs/examples/classroom');
const read = (name: string): Workflow =>
  parse(fs.readFileSync(path.join(folder, name), 'utf8')) as Workflow;

function stepsOf({jobs}: Workflow): readonly Step[] {
  return Object.values(jobs).flatMap(({steps}) => steps);
}

/** Stands in for `gh`. Ada's commit is graded, Ben's by an older kit, and Eve has no commit. */
const FAKE_GH = `gh() {
  case "$*" in
    'repo list'*) printf '%s\\n' raft-kim raft-ada raft-ben raft-eve website ;;
    *raft-ada/*) echo '8 of 8 points (kit 1a2b3c4)' ;;
    *raft-ben/*) echo '8 of 8 points (kit 0000000)' ;;
    *raft-eve/*) return 1 ;;
  esac
}`;

describe('the workflows for GitHub Classroom', () => {
  const grading = read('grade-classroom.yml');
  const practice = read('practice.yml');

  for (const [name, workflow] of Object.entries({grading, practice})) {
    it(`may only read, and leave no credentials behind: ${name}`, () => {
      expect(workflow.permissions).to.deep.equal({contents: 'read'});
      const checkouts = stepsOf(workflow).filter(({uses}) => uses?.startsWith('actions/checkout@'));
      expect(checkouts.length).to.be.greaterThan(0);
      for (const {with: inputs} of checkouts) {
        expect(inputs?.['persist-credentials']).to.equal(false);
      }
    });

    it(`put no expression into a script: ${name}`, () => {
      for (const {run} of stepsOf(workflow)) expect(run ?? '').to.not.include('${{');
    });

    it(`hand each result to the reporter by the name it reads: ${name}`, () => {
      const reporter = stepsOf(workflow).find(({uses}) => uses?.includes('grading-reporter'));
      const runners = String(reporter?.with?.['runners']).split(',');
      expect(Object.entries(reporter?.env ?? {})).to.deep.equal(runners.map(id =>
        [`${id.toUpperCase()}_RESULTS`, `\${{ steps.${id}.outputs.result }}`]));
      expect(stepsOf(workflow).map(({id}) => id)).to.include.members(runners);
    });
  }

  it('keep secrets from every step that runs something of a student\'s', () => {
    expect(JSON.stringify([grading.env, grading.jobs['grade']?.env])).to.not.include('secrets.');
    const withSecrets = stepsOf(grading).filter(step => JSON.stringify(step).includes('secrets.'));
    expect(withSecrets.map(({name}) => name)).to.deep.equal([
      'Find the repositories', 'Take the submission', 'Ask when it was handed in',
      'Tell the student',
    ]);
    for (const {run} of withSecrets) {
      expect(run ?? '').to.not.match(/\b(node|npm|npx)\b|submission/);
    }
    expect(JSON.stringify(practice)).to.not.include('secrets.');
  });

  it('grade only what has changed, unless a repository is named', function changed() {
    // The step needs Bash and jq, as GitHub's machines have them.
    if (process.platform !== 'linux' || spawnSync('jq', ['-V']).status !== 0) {
      skipBecause(this, 'needs Linux and jq');
    }
    const top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-workflow-'));
    const script = `${FAKE_GH}\n${stepsOf(grading).find(({id}) => id === 'list')?.run}`;
    const env = {
      ...grading.env, PATH: process.env['PATH'], GITHUB_SHA: '1a2b3c4d5e',
      GITHUB_OUTPUT: path.join(top, 'output'),
    };
    for (const named of [{ONLY: ''}, {ONLY: 'raft-ada'}, {ONLY: '', PREFIX: 'raft-a'}]) {
      spawnSync('bash', ['-e', '-c', script], {env: {...env, ...named}});
    }
    const written = fs.readFileSync(env.GITHUB_OUTPUT, 'utf8');
    removeFolder(top);
    expect(written.trim().split('\n')).to.deep.equal(
      ['["raft-ben","raft-kim"]', '["raft-ada"]', '[]'].map(list => `repositories=${list}`));
    expect(stepsOf(grading).find(({name}) => name === 'Tell the student')?.run)
      .to.include('(kit ${GITHUB_SHA:0:7})"');
  });

  it('are started by nothing that a student does to the instructor\'s repository', () => {
    expect(Object.keys(grading.on as object)).to.deep.equal(['schedule', 'workflow_dispatch']);
  });

  it('use options that grade-one has, and nothing in the folder of the submission', () => {
    const grade = stepsOf(grading).find(({id}) => id === 'flotilla');
    const {out} = flotilla(['grade-one', '--help']);
    const options = (grade?.run ?? '').match(/(?<=\s)--[a-z-]+/g) ?? [];
    expect(options).to.include.members(['--format', '--require-sandbox']);
    for (const option of options) expect(out).to.include(`${option} `);
    for (const {run, uses} of stepsOf(grading)) {
      expect(`${run}${uses}`).to.not.match(/\bcd submission|\.\/submission|working-directory/);
    }
  });
});
