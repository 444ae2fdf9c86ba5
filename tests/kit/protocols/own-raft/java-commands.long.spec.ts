/** The commands build a Java server, and show its errors at their lines. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {withOwnProgram} from '../../../../harness/scenario/programs/home-program';
import {readErrorOutput} from '../../../../harness/scenario/programs/tracebacks';
import {findSubject} from '../../../../harness/scenario/subject';
import {shellOption} from '../../../../harness/system/shell-option';
import {OneProcess} from '../../cli/one-process';
import {copyOf, edit} from '../../cli/run-flotilla';
import {bySize} from '../../full-size';
import {eventually} from '../../waiting';
import {SOLUTIONS, STARTERS, WARNING_JVM, needJdk} from './programs';

const ALONE = ['test', '12a', '--id', 'alone'];
const IN_ELECTION = 'votes.add(voter);';
/** This server has no starter. Its class Answers decides what it says. */
const BARE_SERVER = `public class Raft {
  public static void main(String[] arguments) {
    var lines = new java.util.Scanner(System.in);
    while (lines.hasNextLine()) System.out.println(Answers.to(lines.nextLine()));
  }
}`;
const ANSWERS = `class Answers {
  static String to(String line) {
    if (line.contains("hello")) return "{\\"protocol\\":1}";
    throw new IllegalStateException("Grüße");
  }
}`;

describe('lab 12 in Java', () => {
  let mine: ReturnType<typeof copyOf>;
  let commands: OneProcess;
  before(() => { commands = new OneProcess(); });
  after(() => commands.close());
  beforeEach(() => { mine = copyOf('skeleton'); });
  afterEach(() => mine.clean());

  const fileOf = (name: string): string => path.join(mine.path, 'own-raft', name);

  async function run(
    words: readonly string[], env: NodeJS.ProcessEnv = {},
  ): Promise<{code: number | null; text: string}> {
    const plain = words[0] === 'unpack' ? [] : ['--plain'];
    const {code, out, err} =
      await commands.flotilla([...words, '--subject', mine.path, ...plain], env);
    return {code, text: out + err};
  }

  function copySolution(): void {
    for (const name of ['Raft.java', 'Flotilla.java']) {
      fs.copyFileSync(path.join(SOLUTIONS, name), fileOf(name));
    }
  }

  it('has a starter, of which unpack refreshes only the given file', async () => {
    expect((await run(['unpack', 'java'])).text)
      .to.include(`Next: npx flotilla test 12a --step 1 ${shellOption('--subject', mine.path)}\n`);
    for (const name of ['Raft.java', 'Flotilla.java']) fs.writeFileSync(fileOf(name), '// mine');
    await run(['unpack', 'java']);
    expect(fs.readFileSync(fileOf('Raft.java'), 'utf8')).to.equal('// mine');
    expect(fs.readFileSync(fileOf('Flotilla.java'), 'utf8'))
      .to.equal(fs.readFileSync(path.join(STARTERS, 'java/Flotilla.java'), 'utf8'));
  });

  it('is named by --program after unpack, if another language comes first', async () => {
    await run(['unpack', 'python']);
    expect((await run(['unpack', 'java'])).text)
      .to.match(/12a --step 1 --subject .+ --program Raft\.java\n/);
  });

  it('says in one line that it needs a JDK, also for a path to the main file', async () => {
    copySolution();
    for (const program of [[], ['--program', 'Raft.java'], ['--program', fileOf('Raft.java')]]) {
      const {code, text} = await run([...ALONE, ...program], {PATH: mine.path});
      expect(code).to.equal(2);
      expect(text).to.match(/^flotilla: Java needs a JDK, and there is no "javac" .*\n$/);
    }
  });

  it('does not deny a source file that --program names in place of a command', async () => {
    fs.writeFileSync(fileOf('Main.java'), '');
    const {code, text} = await run([...ALONE, '--program', 'Main.java']);
    expect(code).to.equal(2);
    expect(text).to.include('Main.java is a source file');
  });

  it('leaves a written raft.ts the default, until the starter is unpacked', async () => {
    fs.copyFileSync(path.join(SOLUTIONS, 'raft.ts'), fileOf('raft.ts'));
    fs.writeFileSync(fileOf('Raft.java'), `package raft;\n${BARE_SERVER}`);
    const {code, text} = await run(ALONE);
    expect(code, text).to.equal(0);
    expect(text).to.include('This runs the TypeScript, and not Raft.java');
    expect((await run(['unpack', 'java'])).text).to.include('runs as java');
  });

  it('gives way to a path to raft.ts', () => {
    copySolution();
    for (const named of ['./raft.ts', fileOf('raft.ts')]) {
      const {program, namedProgram} = withOwnProgram(findSubject(mine.path), named);
      expect({program, namedProgram}).to.deep.equal({program: undefined, namedProgram: 'raft.ts'});
    }
  });

  describe('with a JDK', () => {
    beforeEach(function () { needJdk(this); });

    it('begins with a starter that says what to write', async () => {
      await run(['unpack', 'java']);
      expect((await run(ALONE)).text).to.match(/not written yet: Raft\(\) +Raft\.java:\d+/);
    });

    it('ignores an old class, a CLASSPATH and a JVM\'s warning, and leaves no file', async () => {
      copySolution();
      fs.writeFileSync(fileOf('Raft.class'), 'an old class');
      const files = fs.readdirSync(fileOf(''));
      const {code, text} = await run(ALONE, {CLASSPATH: 'elsewhere', ...WARNING_JVM});
      expect(code, text).to.equal(0);
      expect(text).to.not.match(/warning|Picked up/i);
      expect(fs.readdirSync(fileOf(''))).to.deep.equal(files);
    });

    it('shows an exception without the starter, and notices a renamed file', async () => {
      fs.writeFileSync(fileOf('Raft.java'), BARE_SERVER);
      fs.writeFileSync(fileOf('Answers.java'), Buffer.from(ANSWERS, 'latin1'));
      const thrown = await run(ALONE, {LANG: 'xx_XX.UTF-8', LC_ALL: '', LC_CTYPE: ''});
      // Elsewhere, the system decides on the encoding of a program's own output.
      const message = process.platform === 'linux' ? 'Gr\\u00fc' : 'Gr';
      expect(thrown.text).to.include(`IllegalStateException: ${message}`);
      expect(thrown.text).to.match(/at Answers\.to \(Answers\.java:4\)\n.*\n +> 4 \| .*"Gr\\u00fc/);

      fs.renameSync(fileOf('Answers.java'), fileOf('Replies.java'));
      const {code, text} = await run(ALONE, {JAVA_TOOL_OPTIONS: '-Duser.language=ja'});
      expect(code).to.equal(2);
      expect(text).to.match(/failed in .*own-raft:\n +Raft\.java:4: error: cannot find symbol\n/);
      expect(text).to.include('Answers is declared in Replies.java');
    });

    it('refuses a package line in the main file', async () => {
      fs.writeFileSync(fileOf('Raft.java'), `// Mine.\npackage raft;\n${BARE_SERVER}`);
      expect((await run(ALONE)).text).to.match(/^flotilla: Raft\.java:2 names a package\./);
    });

    it('says why a JVM does not start', async () => {
      copySolution();
      const {text} = await run(ALONE, {JDK_JAVA_OPTIONS: '-Xms600m'});
      expect(text).to.include('Initial heap size').and.not.include('standard output');
    });

    it('shows the calls of a recursion in one order, with their code', async () => {
      copySolution();
      edit(mine.path, 'own-raft/Raft.java', IN_ELECTION, 'onTimer();');
      const {text} = await run(ALONE);
      expect(text).to.match(/threw StackOverflowError \(Raft\.java:\d+\)/);
      expect(text.match(/(?<=at Raft\.)\w+/g))
        .to.deep.equal(['becomeCandidate', 'onTimer', 'receiveVote']);
      expect(text).to.match(/at Raft\.receiveVote \(Raft\.java:\d+\)\n +> \d+ \| +onTimer/);
      expect(text).to.include('keep calling each other');
      expect(text).to.not.include('Flotilla');
    });

    it('names the place of an endless loop', async () => {
      copySolution();
      // A loop that pauses takes no CPU time while the starter waits.
      const pause = bySize({usual: 'java.util.concurrent.locks.LockSupport.park();', full: ''});
      edit(mine.path, 'own-raft/Raft.java', IN_ELECTION, `while (majority > 0) {${pause}}`);
      const {words: [command, ...words], folder} = withOwnProgram(findSubject(mine.path)).program!;
      const child = spawn(command, words, {cwd: folder});
      let errors = '';
      child.stderr.on('data', chunk => { errors += String(chunk); });
      const boot = {
        type: 'boot', id: 0, now: 0, self: 'S1', servers: ['S1'], seed: 1, records: [],
        heartbeatIntervalMs: 50, electionTimeoutMs: 500,
      };
      child.stdin.write(`${JSON.stringify(boot)}\n{"type":"timer","id":0,"now":1000}\n`);
      try {
        await eventually('the starter reports a stuck input', () => errors.includes('Raft.main'));
      } finally {
        child.kill();
        await once(child, 'close');
      }
      const [traceback] = readErrorOutput(errors.split(/\r?\n/).filter(Boolean)).tracebacks;
      expect(traceback!.text).to.include('is stuck');
      expect(traceback!.stack.map(frame => frame.split(' ')[0]))
        .to.deep.equal(['Raft.receiveVote', 'Raft.becomeCandidate', 'Raft.onTimer']);
    });
  });
});
