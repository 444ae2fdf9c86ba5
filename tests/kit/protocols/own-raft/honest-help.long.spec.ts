/** A learner with a language of their own is told what is true: of builds, effects and restores. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {resultOf} from '../../../../harness/scenario/results';
import {OneProcess} from '../../cli/one-process';
import {copyOf, flotilla, program} from '../../cli/run-flotilla';
import {eventually} from '../../waiting';
import {DESIGNS, edited, subjectFrom} from './designs';
import {resultsOn, scenariosNamed} from './programs';

const ELECTION = path.join(__dirname, 'fixtures/small-election.js');
const LEADS_ALONE = path.join(__dirname, 'fixtures/odd-program.js');
const ABOUT_A_COURSE = /course|grade|no points|upload/i;
/** A report on a small screen has so many steps. */
const STEPS_SHOWN = 3;

describe('a learner\'s compiled program', () => {
  const command = `'${process.execPath}' dist/server.js windows`;
  const step = ['test', '12a', '--step', '1', '--program', command];
  const play = ['play', '12', '--program', command];
  const warning = 'Warning: raft.ts changed after dist/server.js was built.';
  let mine: ReturnType<typeof copyOf>;
  let commands: OneProcess;
  const fileOf = (name: string): string => path.join(mine.path, 'own-raft', name);

  function build(seconds: number): void {
    fs.utimesSync(fileOf('dist/server.js'), seconds, seconds);
  }

  async function run(...words: readonly string[]): Promise<string> {
    const {code, out, err} = await commands.flotilla([...words, '--subject', mine.path, '--plain']);
    expect(code, out + err).to.equal(0);
    return out + err;
  }

  before(() => {
    commands = new OneProcess();
    mine = copyOf('skeleton');
    fs.mkdirSync(fileOf('dist'));
    fs.copyFileSync(LEADS_ALONE, fileOf('dist/server.js'));
    fs.writeFileSync(fileOf('server.c'), '');
    fs.utimesSync(fileOf('raft.ts'), 2e9, 2e9);
  });
  after(async () => {
    await commands.close();
    mine.clean();
  });

  it('gets a warning while its build is old, and is tested again after a build', async () => {
    build(2e9 - 10);
    expect(await run(...step)).to.include(warning).and.include('Step 1 is done');
    expect(await run('status')).to.include(warning);
    build(2e9 + 10);
    expect(await run('status')).to.include('changed since tests ran: raft.ts');
    expect(await run(...step)).to.match(/Build server\.js again after each edit.*\nNext:/)
      .and.not.include('Warning');
  });

  it('gets that warning when play starts', () => {
    build(2e9 - 10);
    expect(flotilla([...play, '--subject', mine.path, '--plain']).out).to.include(warning);
  });

  it('is not called new code by play, if a save has left its build behind', async () => {
    build(2e9 + 10);
    const child = spawn(process.execPath, [program, ...play, '--subject', mine.path]);
    const closed = once(child, 'close');
    let out = '';
    child.stdout.on('data', chunk => { out += String(chunk); });
    try {
      const findAddress = () => /http:\S+(?=\s)/.exec(out)?.[0];
      await eventually('play prints its address', () => findAddress() !== undefined);
      expect(out).to.not.include('Warning');

      fs.utimesSync(fileOf('raft.ts'), 2e9 + 20, 2e9 + 20);
      let page = '';
      await eventually('play reports the save', async () => {
        page = await (await fetch(`${findAddress()}game`)).text();
        return /Warning:|new code has run/.test(page);
      });
      expect(page).to.include(warning).and.not.include('new code has run');
    } finally {
      child.kill();
      await closed;
      fs.utimesSync(fileOf('raft.ts'), 2e9, 2e9);
    }
  });

  it('is tested and packed without a word about a course', async () => {
    expect(await run(...step)).to.not.match(ABOUT_A_COURSE);
    const packed = await run('hand-in', '12a', '--out', path.join(mine.path, 'hand-in.zip'));
    expect(packed).to.match(/Lab 12a is not counted here.*\n.* --program .*dist\/server\.js/)
      .and.not.include('not written yet').and.not.match(ABOUT_A_COURSE);
  });

  it('is named by a hand-in that counts only the core labs', async () => {
    await run(...step);
    expect(await run('hand-in', '--out', path.join(mine.path, 'hand-in.zip')))
      .to.match(/You have also begun lab 12\. To see its points: npx flotilla hand-in 12 --subj/);
  });

  it('is not assumed for a learner who has chosen the TypeScript', async () => {
    const fresh = copyOf('skeleton');
    try {
      const subject = ['--subject', fresh.path];
      await commands.flotilla(['test', '12a', '--step', '1', '--program', 'raft.ts', ...subject]);
      const zip = path.join(fresh.path, 'hand-in.zip');
      const {out} = await commands.flotilla(['hand-in', '12a', '--out', zip, ...subject]);
      expect(out).to.include('not written yet').and.not.include('not counted');
    } finally {
      fresh.clean();
    }
  });
});

describe('the hint about a program\'s effects', () => {
  async function hintFor(mistake: string, test: string): Promise<string | undefined> {
    const command = `"${process.execPath}" "${ELECTION}" "${mistake}"`;
    const [result] = await resultsOn(command, scenariosNamed(test));
    expect(result!.verdict).to.equal('failed');
    return result!.shown.failure!.parts.hint;
  }

  it('says that a second timer has cancelled the first', async () => {
    expect(await hintFor('two timers', 'calm')).to.include('a server has only one timer');
  });

  it('says that answers repeat their effects', async () => {
    expect(await hintFor('keeps its effects', 'alone')).to.include('list of effects emptied');
  });

  it('says so in a flood of messages, too', async () => {
    expect(await hintFor('keeps its effects', 'calm')).to.include('list of effects emptied');
  });

  it('is absent from a failure with another cause', async () => {
    expect(await hintFor('none', 'alone') ?? '').to.not.match(/one timer|list of effects/);
  });
});

describe('an entry that is applied wrongly after a snapshot', () => {
  const restore = '      environment.restore(lastIncludedIndex, data);';
  const host = new InProcessHost();
  after(() => host.close());

  for (const [mistake, rule, statement] of [
    ['again', 'applied-indexes-rise', 'environment.apply(lastIncludedIndex, null);'],
    ['out of order', 'applied-indexes-rise', 'environment.apply(lastIncludedIndex - 1, null);'],
    ['after a gap', 'all-apply-the-same', 'this.lastApplied++;'],
  ] as const) {
    it(`has the restore among its facts and steps: ${mistake}`, async () => {
      const subject = subjectFrom(edited(DESIGNS['empty-entry'], [restore, restore + statement]));
      const {shown} = await resultOf(scenariosNamed('snapshot-install')[0]!, {subject, host});
      const failure = shown.failure!;
      const facts = failure.parts.facts!.map(({what}) => what);
      const steps = stepsThatMatter(failure, STEPS_SHOWN).map(({brief}) => brief);
      expect(failure.parts.rule).to.equal(rule);
      expect(facts.join()).to.include('restored a snapshot up to index');
      expect(steps.join()).to.include('restored a snapshot up to index');
    });
  }
});
