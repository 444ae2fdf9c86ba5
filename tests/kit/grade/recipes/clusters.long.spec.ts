/** The examples for Slurm and Kubernetes, over two labs with a late rule. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {itAtFullSize} from '../../full-size';
import {skipBecause} from '../../skip';
import {readJob} from './container-recipes';
import {skipWithout, solved, TERM_POLICY} from './mock-github';
import {skipUnlessLikeRunner, StaffRepository} from './staff-repository';
import {commandInComments} from './workflow-file';

const WITH_SLURM = path.join(__dirname, 'fixtures/with-slurm.sh');
const STUDENTS = ['ada', 'ben', 'cem'];

describe('the examples for clusters', () => {
  let staff: StaffRepository | undefined;
  afterEach(() => staff?.remove());

  /** Ben is two days late for lab 1. */
  function pushLab(lab: 1 | 2, folder: string): void {
    for (const name of STUDENTS) {
      const files = lab === 1 ? solved('log.ts') : solved('framing.ts', 'network.ts');
      const dayOfLab1 = name === 'ben' ? 18 : 15;
      staff!.github.push(name, files, {at: `2026-10-${lab === 1 ? dayOfLab1 : 28}T10:00:00Z`});
      staff!.type(`docs/examples/github-pushes.sh ${folder} my-course/${name}`);
    }
  }

  function expectOnlyBenCharged(results: string): void {
    const grades = STUDENTS.map(name => staff!.readGrade(results, name));
    expect(grades.flatMap(({labs}) => labs).filter(({points}) => points > 0)).to.have.lengthOf(6);
    expect(grades.map(({late}) => late.map(({lab, daysLate}) => [lab, daysLate])))
      .to.deep.equal([[], [[1, 2]], []]);
  }

  function startCourse(folder: string): void {
    staff = new StaffRepository();
    staff.write('policy.json', JSON.stringify(TERM_POLICY));
    staff.type(`npx flotilla course new ${folder} --zone UTC --policy policy.json`);
  }

  itAtFullSize('grade on a real Slurm, also in a course', function (this: Mocha.Context) {
    skipWithout(this, 'jq', 'ip', 'sbatch', 'slurmctld', 'slurmd', 'munged');
    if (process.getuid?.() !== 0 || spawnSync('unshare', ['--net', 'true']).status !== 0) {
      skipBecause(this, 'needs root and a network namespace');
    }
    startCourse('raft26');
    const submit = (name: string, variables: string, line: string): void => {
      staff!.write('submit.sh', `${line}\n${commandInComments('slurm.sh', 'merge')}\n`);
      const states = staff!.type(`${variables} unshare --net ${WITH_SLURM} ${staff!.top}/${name} ` +
        'bash -e submit.sh');
      expect(states.match(/(?<=JobState=)\w+/g)).to.deep.equal(Array(9).fill('COMPLETED'));
    };
    const inCourse = (lab: number): string => commandInComments('slurm.sh', 'lab1.zip')
      .replace(/1 \S+lab1\.zip --roster \S+csv/, `${lab} submissions`);
    pushLab(1, 'submissions');
    submit('first', 'COURSE=raft26', inCourse(1));
    pushLab(2, 'submissions');
    submit('second', 'COURSE=raft26', inCourse(2));
    expectOnlyBenCharged('raft26/results');

    staff!.write('roster.csv', `file\n${STUDENTS.join('\n')}\n`);
    submit('plain', '', commandInComments('slurm.sh', '--policy').replace('--lab 1', '$& --lab 2'));
    expectOnlyBenCharged('results');
  });

  itAtFullSize('grade by the Job\'s command and image', async function (this: Mocha.Context) {
    skipWithout(this, 'tini');
    await skipUnlessLikeRunner(this);
    startCourse('../volume/raft26');
    const spec = readJob();
    const [{workingDir, command, env}] = spec.template.spec.containers;
    const dockerfile = readKitFile('docs/examples/Dockerfile');
    expect(dockerfile).to.include(`\nWORKDIR ${workingDir}\n`);
    staff!.type('mkdir ../image');
    for (const [, sources, target] of dockerfile.matchAll(/^COPY (.*) (\S+)$/gm)) {
      staff!.type(`cp -r ${sources} ../image/${target}`);
    }
    fs.symlinkSync(path.join(root, 'node_modules'), staff!.at('../image/node_modules'));

    const variables = env.map(({name, value}) => `${name}=${value}`).join(' ');
    for (const lab of [1, 2] as const) {
      pushLab(lab, '../volume/pushes');
      const line = command.join(' ').replace('1 /volume/lab1.zip', `${lab} /volume/pushes`);
      for (let index = 0; index < spec.completions; index++) {
        staff!.type(`cd ../image; ${variables} JOB_COMPLETION_INDEX=${index} ${onVolume(line)}`);
      }
      staff!.type(onVolume(commandInComments('kubernetes.yaml', 'course merge')));
    }
    expectOnlyBenCharged('../volume/raft26/results');
    // The image's kit must count as the instructor's own.
    expect(staff!.type('npx flotilla course regrade --course ../volume/raft26'))
      .to.include('The grades are up to date.');
  });
});

function onVolume(line: string): string {
  return line.replaceAll('/volume', '../volume');
}
