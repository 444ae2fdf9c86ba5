/** What an instructor types, and what is there afterwards. */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {unzipSync} from 'fflate';
import {handoutCommand} from '../../../../../harness/gradebook/commands/handout/handout';
import type {HandoutOptions} from '../../../../../harness/gradebook/commands/handout/handout';
import {root} from '../../../../../harness/host/register.js';
import {kitBuild} from '../../../../../harness/parts/build';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {copyKit} from '../../../../../harness/tools/versions/kit-copy';
import {flotilla, program} from '../../../cli/run-flotilla';
import type {Ran} from '../../../cli/run-flotilla';
import {bySize} from '../../../full-size';

function inCopy(folder: string, words: readonly string[]): Ran {
  const {status, stdout, stderr} = spawnSync(
    process.execPath, [path.join(folder, 'harness/cli/flotilla.js'), ...words],
    {cwd: folder, encoding: 'utf8'});
  return {code: status, out: stdout, err: stderr};
}

function git(folder: string, ...words: readonly string[]): string {
  return spawnSync('git', words, {cwd: folder, encoding: 'utf8'}).stdout.trim();
}

function linkPackages(folder: string): void {
  fs.symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
}

/** Why it makes no copy, which the program says in one line. */
async function refusalOf(options: Partial<HandoutOptions>): Promise<string> {
  const error = await handoutCommand({proof: false, ...options}).catch((thrown: Error) => thrown);
  expect(error).to.be.instanceOf(Error);
  const {name, message} = error as Error;
  expect(name).to.match(/^(WrongUse|UnknownLab)$/);
  return message;
}

describe('a copy from npm run handout', () => {
  const words = ['--labs', '1,2,5', '--unlock', 'log', '--comments', 'full', '--assistant', 'none'];
  let parent: string;
  let made: Ran;
  const at = (...parts: readonly string[]): string => path.join(parent, ...parts);

  function handOut(folder: string, zone: string, proof: readonly string[]): Ran {
    fs.mkdirSync(at(folder));
    return flotilla(
      ['handout', '--out', at(folder, 'kit'), '--policy', at('policy.json'), ...words, ...proof],
      {TZ: zone});
  }

  before(() => {
    parent = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-handout-'));
    // Lab 5 runs on compiled solutions of labs 3 and 4.
    fs.writeFileSync(at('policy.json'), JSON.stringify({labs: {3: {points: 0}, 4: {points: 0}}}));
    // ../../../install/installed-kit.long.spec.ts proves a copy in every run.
    made = handOut('one', 'Pacific/Kiritimati',
      bySize({usual: ['--no-proof'], full: ['--proof', 'quick']}));
  });
  after(() => removeFolder(parent));

  it('is a folder and a zip, with the options that were given', () => {
    const {code, out, err} = made;
    const kit = at('one', 'kit');

    expect(err).to.equal('');
    expect(code).to.equal(0);
    expect(out).to.match(/^ {2}comments: full$/m).and.match(/^ {2}coding assistants: none$/m);
    expect(out).to.match(bySize({usual: /nothing was proved/, full: /all pass: (\d+) of \1/}));
    expect(fs.readFileSync(path.join(kit, 'skeleton/election.ts'), 'utf8'))
      .to.include('Count voters, not messages');
    expect(fs.existsSync(path.join(kit, 'AGENTS.md'))).to.equal(false);
    expect(fs.readdirSync(at('one')).sort()).to.deep.equal(['kit', 'kit.zip']);
    expect(git(kit, 'log', '--format=%an %s')).to.equal('Flotilla The lab kit');
    expect(git(kit, 'status', '--porcelain')).to.equal('');
    const zipped = Object.keys(unzipSync(fs.readFileSync(`${kit}.zip`))).sort();
    expect(zipped).to.deep.equal(
      git(kit, 'ls-files').split('\n').map(file => `kit/${file}`).sort());
  });

  it('is the same commit and the same zip when it is made again', () => {
    // The zones are a day apart, so that a date of the machine's would show.
    expect(handOut('two', 'Pacific/Pago_Pago', ['--no-proof']).out)
      .to.include('nothing was proved');
    const [one, two] = [at('one', 'kit'), at('two', 'kit')];
    expect(git(one, 'rev-parse', '--show-object-format')).to.equal('sha1');
    expect(git(one, 'rev-parse', 'HEAD')).to.equal(git(two, 'rev-parse', 'HEAD'));
    expect(fs.readFileSync(`${one}.zip`).equals(fs.readFileSync(`${two}.zip`))).to.equal(true);
  });

  it('works in a student\'s clone', () => {
    const clone = at('clone');
    git(parent, 'clone', '--quiet', at('one', 'kit'), clone);
    linkPackages(clone);
    expect(inCopy(clone, ['--version']).out).to.equal(`${kitBuild()}\n`);
    const seeds = bySize({usual: ['--seeds', '1'], full: []});
    expect(inCopy(clone, ['test', 'election', ...seeds]).out)
      .to.match(/not written yet: becomeCandidate\(\) +skeleton\/election\.ts/);
    fs.copyFileSync(
      path.join(root, 'reference/election.ts'), path.join(clone, 'skeleton/election.ts'));
    const [labs, points] = bySize<[string[], number]>(
      {usual: [['election'], 20], full: [['log', 'election'], 28]});
    expect(inCopy(clone, ['test', ...labs, ...seeds]).out)
      .to.include(`${points} of ${points} points`).and.match(/, 0 failed, \d skipped\n$/);
    expect(inCopy(clone, ['grade']).err).to.match(/unknown command 'grade'/);
    const asked = [['test', 'commit'], ['test', 'log', '4-commit'], ['test', 'terms'],
      ['coverage', '7b'], ['test', 'snapshots'], ['replay', '6-timer-1-s1-v0.2.0'],
      ['test', 'raft']] as const;
    expect(asked.map(line => inCopy(clone, line)).map(({err}) => err.split(', ')[0]))
      .to.deep.equal([
        ...['4 (commit)', '4 (commit)', '3 (replication)', '7 (kv)', '7 (kv)', '6 (timing)']
          .map(lab => `flotilla: lab ${lab} is not part of this copy`),
        'flotilla: there is no lab "raft"; the labs are 1-log',
      ]);
  });

  it('names a changed given file in a test run and in a hand-in', () => {
    const clone = at('edited');
    git(parent, 'clone', '--quiet', '--config', 'core.autocrlf=true', at('one', 'kit'), clone);
    linkPackages(clone);
    fs.appendFileSync(path.join(clone, 'harness/raft/index.ts'), 'export const MINE = 1;\n');
    for (const words of [['test', 'warm-up'], ['hand-in', 'network']]) {
      expect(inCopy(clone, words).out).to.match(/differ:\n {2}harness\/raft\/index\.ts\nKeep /);
    }
  });
});

describe('npm run handout', () => {
  let parent: string;
  const at = (...parts: readonly string[]): string => path.join(parent, ...parts);
  beforeEach(() => {
    parent = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-handout-'));
  });
  afterEach(() => removeFolder(parent));

  it('is also `learn`, which makes a copy with every lab and never changes one', () => {
    const {code, out, err} = flotilla(['learn', at('my raft'), '--no-install', '--hunts']);

    expect([code, err]).to.deep.equal([0, '']);
    expect(out)
      .to.include(`\n  cd "${at('my raft')}"\n  npm ci\n  npm test warm-up step 1\n`);
    expect(fs.readdirSync(at('my raft', 'labs')))
      .to.have.members([...fs.readdirSync(path.join(root, 'labs')), 'tsconfig.json']);
    expect(fs.readdirSync(at('my raft'))).to.not.include('reference');
    expect(fs.readFileSync(at('my raft', 'HANDOUT.md'), 'utf8')).to.include('flotilla hunt');
    expect(fs.readdirSync(at('my raft', 'harness/tutor/hunt/packed'))).to.have.lengthOf(3);
    expect(out).to.include('compiled solutions').and.include('on the short way');
    expect(fs.readFileSync(at('my raft', 'package.json'), 'utf8')).to.include('"way": "short"');
    expect(fs.readFileSync(at('my raft', 'README.md'), 'utf8')).to.not.match(/course|upload/);
    const again = flotilla(['learn', at('my raft'), '--hunts']);
    expect(again.code).to.equal(2);
    expect(again.err)
      .to.match(/^flotilla: .* is already a copy of the kit\..* handout --out .* --hunts\n$/);
    expect(fs.readdirSync(parent)).to.deep.equal(['my raft']);
  });

  it('leaves out what nothing names, wherever it was left lying', () => {
    const kit = at('instructor');
    copyKit(kit);
    linkPackages(kit);
    const page = path.join(kit, 'labs/9-paxos/README.md');
    fs.appendFileSync(page, '\nSee [more](more.md), and [not this](../../notes.md).\n');
    const planted = {
      'notes.md': 'mine', 'harness/raft/old-election.ts': 'export const mine = 1;\n',
      'harness/raft/stand-ins/notes.ts': 'export const mine = 1;\n',
      'harness/raft/notes.md': 'mine',
      'labs/9-paxos/answers.md': 'mine', 'labs/9-paxos/old/more.md': 'mine',
      'labs/9-paxos/more.md': '![Votes](pictures/votes.svg "Who votes")',
      'labs/9-paxos/pictures/votes.svg': '<svg/>', 'labs/9-paxos/pictures/old.svg': '<svg/>',
    };
    for (const [name, text] of Object.entries(planted)) {
      fs.mkdirSync(path.dirname(path.join(kit, name)), {recursive: true});
      fs.writeFileSync(path.join(kit, name), text);
    }
    // Lab 9 needs no builds of the reference, which the planted files would outdate.
    const {out, err} = inCopy(kit, ['handout', '--out', at('copy'), '--labs', '9', '--no-proof']);
    expect(err).to.equal('');
    expect(out).to.match(/^ {2}comments: brief$/m).and.match(/^ {2}coding assistants: tutor$/m);
    const names = git(at('copy'), 'ls-files').split('\n');
    expect(names.filter(name => name in planted)).to.deep.equal([
      'labs/9-paxos/more.md', 'labs/9-paxos/pictures/votes.svg',
    ]);
    expect(names).to.include.members(
      ['labs/9-paxos/lab.ts', 'harness/raft/given/placeholders/reads.ts']);
  });

  it('refuses a place where it cannot be, in one line, and leaves nothing', async () => {
    fs.mkdirSync(at('taken'));
    fs.writeFileSync(at('taken', 'mine.txt'), 'mine');
    fs.writeFileSync(at('file'), 'mine');
    fs.writeFileSync(at('zipped.zip'), 'mine');
    fs.symlinkSync(root, at('link'), 'junction');
    const before = fs.readdirSync(parent).sort();
    const refusals: readonly (readonly [out: string, reason: RegExp])[] = [
      [at('taken'), /taken" is there already/],
      [at('file'), /file" is there already/],
      [at('zipped'), /zipped\.zip" is there already/],
      [root, /is inside the kit: name a folder beside it, such as \.\.\/student-kit/],
      [path.join(root, 'labs/kit'), /is inside the kit/],
      [at('link', 'kit'), /is inside the kit/],
      [at('nowhere', 'kit'), /there is no folder ".*nowhere" to put it in/],
      [at('file', 'kit'), /cannot write to ".*file" \(ENOTDIR\)/],
    ];
    for (const [out, reason] of refusals) {
      expect(await refusalOf({out}), out).to.match(/^.*$/).and.match(reason);
    }
    expect(fs.readdirSync(parent).sort()).to.deep.equal(before);
  });

  it('refuses what it does not understand', async () => {
    const out = at('kit');
    for (const [options, reason] of [
      [{}, /no folder for the copy was given: name one, such as --out/],
      [{out, labs: '1-99'}, /there is no lab "99"/],
      [{out, unlock: ['gossip']}, /there is no lab "gossip"/],
      [{out, proof: 'some'}, /--proof takes all or quick/],
      [{out, comments: 'none'}, /--comments takes full or brief, not "none"/],
      [{out, assistant: 'full'}, /--assistant takes tutor, free or none, not "full"/],
    ] as const) expect(await refusalOf(options)).to.match(reason);
    expect(fs.readdirSync(parent)).to.deep.equal([]);
  });

  it('leaves nothing half done when something fails on the way', () => {
    const {code, err} = flotilla(
      ['handout', '--out', at('kit'), '--labs', '1', '--no-proof'], {PATH: parent});
    expect(err).to.equal('flotilla: git is needed to make a repository\n');
    expect(code).to.equal(2);
    expect(fs.readdirSync(parent)).to.deep.equal([]);
  });

  it('leaves nothing when it is interrupted', async () => {
    const child = spawn(process.execPath, [
      program, 'handout', '--out', at('kit'), '--labs', '1', '--proof', 'quick',
    ], {cwd: root, env: {...process.env, TMPDIR: parent, TEMP: parent}});
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      if (text.includes('can be a file on Windows')) child.kill('SIGINT');
    });
    const code = await new Promise(resolve => child.on('close', resolve));
    expect(code).to.equal(130);
    expect(fs.readdirSync(parent)).to.deep.equal([]);
  });
});
