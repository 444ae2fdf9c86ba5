/** The commands that publish a copy give away no solution that nobody has asked for. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {unpack} from '../../../../../harness/tutor/hunt/hunted';
import {flotilla} from '../../../cli/run-flotilla';
import {EditedKit} from '../../../compatibility/manual/edited-kit';
import {TrialCourse} from '../../trials/trial-course';

describe('the releases of a course', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({labs: {}, handout: {hunts: true}});
  });
  afterEach(() => trial.remove());
  const release = (...words: readonly string[]) =>
    flotilla(['course', 'release', ...words, '--no-proof'], {}, trial.folder);

  it('stop before an omitted lab with points, as handout does, and leave nothing', () => {
    const {code, err} = release('1', '3');
    expect(code).to.equal(2);
    expect(err).to.match(/^flotilla: nothing was released, .* lab 2, .*\n$/)
      .and.include('(npx flotilla course release 1-3 --no-proof)')
      .and.include('away: npx flotilla course release 1 3 --no-proof --unlock 2\n');
    expect(fs.readdirSync(trial.folder).filter(name => name.includes('student-kit')))
      .to.deep.equal([]);
    const plain = flotilla(['handout', '--labs', '3-5', '--no-proof', '--out', trial.at('copy')]);
    expect(plain.code).to.equal(2);
    expect(plain.err).to.match(/handout --out .*copy"? --labs 3-5 --no-proof --unlock 1 2\n$/);
    const site = flotilla(['site', trial.at('site'), '--labs', '4']);
    expect(site.code).to.equal(2);
    expect(site.err).to.match(/^flotilla: the site was not made, .* use --labs 1-4\n$/);
    expect(['copy', 'site'].filter(name => fs.existsSync(trial.at(name)))).to.deep.equal([]);
  });

  it('say so if --hunts names only labs without hunts', () => {
    expect(release('1', '--hunts').out).to.include('  --hunts: there are no hunts for lab 1\n');
  });

  it('bring hunts only for --hunts, and never with the log\'s methods of lab 7b', () => {
    const packed = 'student-kit/harness/tutor/hunt/packed';
    const past = {due: '2020-11-10T12:00:00Z'};
    trial.edit({labs: {1: past, 2: past, 3: past}});
    expect(release('1-3').out).to.match(/no hunts yet: lab 3\..*: course release 1 3 --hunts\n/);
    const [, advised = ''] = /away: npx flotilla (.*)\n$/.exec(release('--hunts').err) ?? [];
    expect(advised).to.equal('course release 1 3 --no-proof --hunts');
    expect(flotilla(advised.split(' '), {}, trial.folder).out).to.include('hunts: lab 3\n');
    expect(release('4').out).to.match(/no hunts yet: lab 4\..*: course release 4 --hunts\n/);
    expect(fs.readdirSync(path.join(trial.folder, packed))).to.deep.equal(['3-replication.txt']);
    expect(trial.read('student-kit/HANDOUT.md')).to.include('hunt replication')
      .and.not.include('hunt commit');
    expect(trial.read('student-kit/labs/3-replication/README.md')).to.include('flotilla hunt');
    expect(trial.read('student-kit/labs/4-commit/README.md')).to.not.include('flotilla hunt');
    expect(unpack(trial.read(`${packed}/3-replication.txt`)).right['log.ts'])
      .to.match(/discardThrough\(\w*\)\{throw /).and.match(/resetTo\([\w,]*\)\{throw /);

    const copy = path.join(trial.folder, 'student-kit');
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
    const {status, stderr} = spawnSync(process.execPath,
      ['harness/cli/flotilla.js', 'hunt', 'commit', '--plain'], {cwd: copy, encoding: 'utf8'});
    expect(stderr).to.equal('flotilla: your course has not released the hunts of lab 4 yet\n');
    expect(status).to.equal(2);
  });
});

describe('a skeleton that was filled in', () => {
  const WORK = 'const mine = 1;\n  $&';
  let kit: EditedKit;
  before(() => {
    kit = new EditedKit();
  });
  after(() => kit.remove());
  const refusal = (line: string): string => kit.type(`npx flotilla ${line}`, {mustFail: true});

  it('is in no site and no copy, even if its TODOs are still there', () => {
    kit.replace('skeleton/commit.ts', 'return todo(4', WORK);
    for (const line of ['site ../site', 'handout --no-proof --out ../copy']) {
      expect(refusal(line), line).to.include('written into the kit\'s skeleton/commit.ts: ');
    }
    expect(['../site', '../copy'].filter(out => fs.existsSync(kit.at(out)))).to.deep.equal([]);
  });

  it('stops no copy without that lab, but does not reach revised/ later', () => {
    const line = 'handout --labs 1 --no-proof --out ../first';
    kit.replace('skeleton/log.ts', '/**', '/** Ask your tutor.');
    kit.type(`npx flotilla ${line}`);
    kit.write('skeleton/log.ts', readKitFile('reference/log.ts'));
    kit.replace('skeleton/warm-up/vote.ts', /$/, 'export const mine = 1;\n');
    expect(refusal(line)).to.include('skeleton/warm-up/vote.ts, skeleton/log.ts: ');
  });

  it('is told by its TODOs in an instructor\'s own lab', () => {
    const lab = {
      number: 29, name: 'own', title: 'Own', points: 1, elective: 'own', sources: [],
      needs: {labs: [], time: 'tests', records: 'kit'},
      files: [
        {file: 'own/begun.ts', functions: ['send', 'receive']},
        {file: 'own/bare.ts', functions: ['Clock']},
      ],
    };
    kit.write('labs/29-own/lab.ts', `export const lab = ${JSON.stringify(lab)};`);
    kit.write('skeleton/own/begun.ts',
      'const send = () => 1, receive = () => todo(29, "receive");');
    kit.write('skeleton/own/bare.ts', 'class Clock { tick() { return todo(29, "tick"); } }');
    expect(refusal('handout --labs 29 --no-proof --out ../own'))
      .to.include('skeleton/own/begun.ts').and.not.include('bare.ts');
  });
});

describe('a class among the logs for students\' own tests', () => {
  let kit: EditedKit;
  before(() => {
    kit = new EditedKit();
  });
  after(() => kit.remove());

  it('stops a copy, because only the grader would have it', () => {
    const file = 'tests/1-log/variants/correct/mine.ts';
    kit.write(file, readKitFile('reference/log.ts'));
    expect(kit.type('npx flotilla handout --labs 1 --no-proof --out ../copy', {mustFail: true}))
      .to.include(`${file} exports no "model"`);
  });
});
