/**
 * The example workflows are pinned, and keep secrets away from students' code.
 *
 * Read next: gradebook/reports/formats/classroom.long.spec.ts and matrix.long.spec.ts, which run
 * their steps.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import {root} from '../../../../harness/host/register.js';
import {listKitFiles} from '../../../../harness/parts/kit-files';
import {readWorkflow, stepsOf} from './workflow-file';

const EXAMPLES = listKitFiles('docs/examples').filter(file => file.endsWith('.yml'))
  .map(file => readWorkflow(file.replace('docs/examples/', '')));

describe('the example workflows', () => {
  it('name a release of Ubuntu, so that no compiler changes during a term', () => {
    const runners = EXAMPLES.flatMap(({jobs}) => Object.values(jobs)).map(job => job['runs-on']);
    expect([...new Set(runners)]).to.deep.equal(['ubuntu-24.04']);
  });

  it('use only actions of GitHub, each in one version', () => {
    const used = [...new Set(EXAMPLES.flatMap(stepsOf).flatMap(({uses}) => uses ?? []))];
    for (const action of used) expect(action).to.match(/^actions\/[\w-]+@v\d+$/);
    expect(new Set(used.map(action => action.split('@')[0])).size).to.equal(used.length);
  });

  it('put no expression into a script', () => {
    for (const {run = ''} of EXAMPLES.flatMap(stepsOf)) expect(run).to.not.include('${{');
  });
});

describe('the workflows for students\' repositories', () => {
  const grading = readWorkflow('classroom/grade-classroom.yml');
  const practice = readWorkflow('classroom/practice.yml');

  for (const [name, workflow] of Object.entries({grading, practice})) {
    it(`may only read, and leave no credentials behind: ${name}`, () => {
      expect(workflow.permissions).to.deep.equal({contents: 'read'});
      const checkouts = stepsOf(workflow).filter(({uses}) => uses?.startsWith('actions/checkout@'));
      expect(checkouts.length).to.be.greaterThan(0);
      for (const {with: inputs} of checkouts) {
        expect(inputs?.['persist-credentials']).to.equal(false);
      }
    });
  }

  it('keep secrets from every step that runs something of a student\'s', () => {
    expect(JSON.stringify([grading.env, grading.jobs['grade']?.env])).to.not.include('secrets.');
    const withSecrets = stepsOf(grading).filter(step => JSON.stringify(step).includes('secrets.'));
    expect(withSecrets.map(({name}) => name))
      .to.deep.equal(['Find the repositories', 'Download the pushes', 'Tell the student']);
    for (const {run} of withSecrets) expect(run).to.not.match(/\b(node|npm|npx)\b/);
    expect(JSON.stringify(practice)).to.not.include('secrets.');
  });

  it('are started by nothing that a student does to the instructor\'s repository', () => {
    expect(Object.keys(grading.on as object)).to.deep.equal(['schedule', 'workflow_dispatch']);
  });

  it('grade nothing without a secure sandbox', () => {
    const grade = stepsOf(grading).find(({id}) => id === 'flotilla');
    expect(grade?.run).to.include('grade-one').and.not.match(/--allow-unconfined|--sandbox-at/);
  });
});

describe('the kit\'s .gitignore', () => {
  const ignoredAmong = (files: readonly string[]): readonly string[] =>
    spawnSync('git', ['check-ignore', ...files], {cwd: root, encoding: 'utf8'}).stdout
      .split('\n').filter(file => file !== '');
  const outputs = [
    'hand-in.zip', 'ada.tgz', 'results/journal.jsonl', 'build/log.ts', 'traces/log.ts',
    'coverage/log.ts', 'replaced/log.ts', 'cluster-data/log.ts',
  ];

  it('has the kit\'s own output, and the files of Finder', () => {
    const files = [...outputs, '.DS_Store', 'skeleton/.DS_Store'];
    expect(ignoredAmong(files)).to.deep.equal(files);
  });

  it('lets a course or a download have files with the same names', () => {
    const files = outputs.flatMap(file => [`raft26/${file}`, `submissions/ada/${file}`]);
    expect(ignoredAmong(files)).to.deep.equal([]);
  });
});
