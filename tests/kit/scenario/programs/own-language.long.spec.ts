/** The commands run lab 12 in the student's language, and report its errors with their callers. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {withOwnProgram} from '../../../../harness/scenario/programs/home-program';
import {readErrorOutput} from '../../../../harness/scenario/programs/tracebacks';
import {findSubject} from '../../../../harness/scenario/subject';
import {OneProcess} from '../../cli/one-process';
import {copyOf, edit} from '../../cli/run-flotilla';
import {eventually} from '../../waiting';
import {SOLUTIONS, needs} from '../../protocols/own-raft/programs';

const FIRST_STARTERS = path.join(__dirname, '../../protocols/own-raft/fixtures/first-starters');
const ALONE = ['test', '12a', '--id', 'alone'];
const BOOT_AND_TIMER = [
  {
    type: 'boot', id: 0, now: 0, self: 'S1', servers: ['S1'], seed: 1, records: [],
    heartbeatIntervalMs: 50, electionTimeoutMs: 500,
  },
  {type: 'timer', id: 0, now: 1000},
];

describe('lab 12 in the student\'s language', () => {
  let mine: ReturnType<typeof copyOf>;
  let commands: OneProcess;
  before(() => { commands = new OneProcess(); });
  after(() => commands.close());
  beforeEach(() => { mine = copyOf('skeleton'); });
  afterEach(() => mine.clean());

  const fileOf = (name: string): string => path.join(mine.path, 'own-raft', name);

  async function run(...words: readonly string[]): Promise<{code: number | null; text: string}> {
    const plain = words[0] === 'unpack' ? [] : ['--plain'];
    const {code, out, err} = await commands.flotilla([...words, '--subject', mine.path, ...plain]);
    return {code, text: out + err};
  }

  function copyIn(folder: string, ...names: readonly string[]): void {
    for (const name of names) fs.copyFileSync(path.join(folder, name), fileOf(name));
  }

  /** Returns the frames that the starter prints, long before the kit's patience would end. */
  async function findStuckFrames(): Promise<readonly string[]> {
    const {words: [command, ...words], folder} =
      withOwnProgram(findSubject(mine.path), undefined).program!;
    const child = spawn(command, words, {cwd: folder});
    let errors = '';
    child.stderr.on('data', chunk => { errors += String(chunk); });
    for (const input of BOOT_AND_TIMER) child.stdin.write(`${JSON.stringify(input)}\n`);
    try {
      await eventually('the starter reports a stuck input', () => errors.includes('is stuck'));
    } finally {
      child.kill();
      await once(child, 'close');
    }
    const lines = errors.split(/\r?\n/).filter(line => line !== '');
    return readErrorOutput(lines).tracebacks[0]!.stack;
  }

  describe('Python', () => {
    beforeEach(async function () {
      needs(this, 'python3', '--version');
      await run('unpack', 'python');
    });

    it('begins with a starter that says what to write, and is never unpacked over it', async () => {
      expect((await run(...ALONE)).text).to.match(/not written yet: __init__\(\) +raft\.py:\d+/);
      fs.writeFileSync(fileOf('raft.py'), '# mine');
      await run('unpack', 'python');
      expect(fs.readFileSync(fileOf('raft.py'), 'utf8')).to.equal('# mine');
    });

    it('is tested, recorded and replayed without --program', async () => {
      copyIn(SOLUTIONS, 'raft.py');
      const tested = await run(...ALONE);
      expect(tested.code, tested.text).to.equal(0);
      expect(tested.text).to.not.include('--program');
      expect((await run('replay', '12-alone-s1-v0.5.0')).code).to.equal(0);
      expect((await run('status')).text).to.not.match(/--program|changed since/);
      fs.appendFileSync(fileOf('raft.py'), '\n# edited');
      expect((await run('status')).text).to.include('changed since tests ran: raft.py');
    });

    it('leaves the other labs, and a named raft.ts, to TypeScript', async () => {
      copyIn(SOLUTIONS, 'raft.py');
      const both = await run('test', 'warm-up', '12e');
      expect(both.text).to.match(/(Suspects|Guesses): .*warm-up\/vote\.ts/);
      expect(both.text).to.match(/\b4 of 4 points/);
      const named = await run(...ALONE, '--program', 'raft.ts');
      expect(named.text).to.include('not written yet: createServer()');
      expect(named.text).to.include('--program raft.ts');
    });

    for (const starter of ['today\'s', 'the first']) {
      it(`shows an exception's callers and their code, with ${starter} starter`, async () => {
        copyIn(SOLUTIONS, 'raft.py');
        if (starter === 'the first') copyIn(FIRST_STARTERS, 'flotilla.py');
        fs.writeFileSync(fileOf('deep.py'), 'def fall(n):\n    return fall(n + 1)\n');
        edit(mine.path, 'own-raft/raft.py', 'self.votes.add(voter)', '__import__("deep").fall(0)');
        const {text} = await run(...ALONE);
        expect(text).to.match(/threw RecursionError: .* \(deep\.py:2\)/);
        expect(text).to.match(/at on_vote \(raft\.py:\d+\)\n +> \d+ \| +__import__\("deep"\)/);
        expect(text).to.include('keep calling each other');
        expect(text).to.not.match(/\^\^\^|flotilla\.py|Your code printed/);
      });
    }

    it('shows the line of a syntax error in an imported file', async () => {
      fs.writeFileSync(fileOf('log.py'), 'def broken(:\n');
      edit(mine.path, 'own-raft/raft.py', 'import flotilla', 'import flotilla, log');
      const {code, text} = await run(...ALONE);
      expect(code).to.equal(2);
      expect(text).to.match(/SyntaxError: .*\n +at log\.py:1\n +> 1 \| def broken\(:/);
    });

    it('names the place of an endless loop', async () => {
      copyIn(SOLUTIONS, 'raft.py');
      fs.writeFileSync(fileOf('spin.py'), 'def spin():\n    while True: pass\n');
      edit(mine.path, 'own-raft/raft.py', 'self.votes.add(voter)', '__import__("spin").spin()');
      const frames = await findStuckFrames();
      expect(frames.join()).to.match(/^spin \(spin\.py:2\),on_vote \(raft\.py:\d+\)/);
    });

    it('may print while it is imported', async () => {
      copyIn(SOLUTIONS, 'raft.py');
      edit(mine.path, 'own-raft/raft.py', 'import flotilla', 'import flotilla; print("hello")');
      expect((await run(...ALONE)).code).to.equal(0);
    });

    it('asks for missing fields by their names in Python', async () => {
      copyIn(SOLUTIONS, 'raft.py');
      edit(mine.path, 'own-raft/raft.py', '"log": durable.entries, ', '');
      edit(mine.path, 'own-raft/raft.py', ' = (request["lastLogTerm"],', ' = (own_end[0],');
      const {text} = await run('test', '12b', '--id', 'rejoin');
      expect(text.replace(/\s+/g, ' ')).to.match(/Hint Add "log" \(a list .*\) to get_state\(\)/);
    });
  });

  describe('Go', () => {
    beforeEach(async function () {
      needs(this, 'go', 'version');
      await run('unpack', 'go');
      copyIn(SOLUTIONS, 'raft.go');
    });

    it('is built again after an edit, and leaves nothing in the folder', async () => {
      const files = fs.readdirSync(fileOf(''));
      expect((await run(...ALONE)).code).to.equal(0);
      expect(fs.readdirSync(fileOf(''))).to.deep.equal(files);
      fs.appendFileSync(fileOf('raft.go'), 'oops\n');
      const {code, text} = await run(...ALONE);
      expect(code).to.equal(2);
      expect(text).to.match(/"go build .*" failed in .*own-raft:\n +\S*raft\.go:\d+/);
    });

    it('names the place of an endless loop, and may print in init', async () => {
      fs.writeFileSync(fileOf('spin.go'), [
        'package main',
        'import "fmt"',
        // If Go inlines a loop, one of its instructions counts as the caller's.
        '//go:noinline',
        'func spin() { for { _ = fmt.Sprint(1) } }',
        'func init() { fmt.Print(1) }',
      ].join('\n'));
      expect((await run(...ALONE)).code).to.equal(0);
      const head = 'func (r *Raft) OnTimer() {';
      edit(mine.path, 'own-raft/raft.go', head, `${head}\n\tspin()`);
      const frames = await findStuckFrames();
      expect(frames.join()).to.match(/^spin \(spin\.go:4\),Raft\.OnTimer \(raft\.go:\d+\)/);
    });

    for (const starter of ['today\'s', 'the first']) {
      it(`shows a panic's callers and their code, with ${starter} starter`, async () => {
        if (starter === 'the first') copyIn(FIRST_STARTERS, 'flotilla.go');
        fs.writeFileSync(fileOf('at.go'), 'package main\nfunc at(all []int) int { return all[3] }');
        const head = 'func (r *Raft) OnTimer() {';
        edit(mine.path, 'own-raft/raft.go', head, `${head}\n\tat(nil)`);
        const {text} = await run(...ALONE);
        expect(text).to.match(/at at \(at\.go:2\)/);
        expect(text).to.match(/at Raft\.OnTimer \(raft\.go:\d+\)\n +> \d+ \| +at\(nil\)/);
        expect(text).to.not.include('goroutine');
      });
    }
  });
});
