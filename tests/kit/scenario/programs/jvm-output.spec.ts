/** A line that the JVM prints by itself is never read as a program's answer. */
import {expect} from 'chai';
import {ChildProcess} from 'node:child_process';
import {PassThrough} from 'node:stream';
import {isJavaNotice} from '../../../../harness/scenario/programs/jvm-output';
import {LinePipe} from '../../../../harness/scenario/programs/line-pipe';
import {ENDLESS_PATIENCE} from '../../protocols/own-raft/programs';

const WARNING = '[0.004s][warning][os,thread] Could not protect a guard page';

describe('a JVM\'s own line on standard output', () => {
  let stdout: PassThrough;
  let pipe: LinePipe;
  beforeEach(() => {
    stdout = new PassThrough();
    const streams = {stdout, stdin: new PassThrough(), stderr: new PassThrough()};
    const child = Object.assign(new ChildProcess(), streams);
    const patience = {...ENDLESS_PATIENCE, lineCharacters: 200};
    pipe = new LinePipe({child, kill: () => undefined}, patience);
  });
  afterEach(() => void pipe.close());

  /** Returns the answer to one input, or the reason why the program was ended. */
  function readFrom(chunks: Iterable<string>): Promise<string> {
    const answers = pipe.ask(['{}'], String);
    for (const chunk of chunks) stdout.emit('data', chunk);
    return answers.then(String, (error: Error) => error.message);
  }

  for (const line of [
    WARNING,
    '[12,345s][info   ][gc     ] Heap {young}',
    '[2026-10-15T10:00:00.123+0200][4ms][311][warning][pagesize] No large pages',
    'OpenJDK 64-Bit Server VM warning: An option is deprecated',
  ]) {
    it(`becomes error output before, within and after an answer: ${line}`, async () => {
      const within = line.endsWith('}') ? WARNING : line;
      const output = `${line}\r\n{"a":${within}\n1}\n${line}\n`;
      for (const chunks of [[output], [...output]]) {
        expect(await readFrom(chunks)).to.equal('{"a":1}');
        expect(pipe.takeErrorLines()).to.deep.equal([line, within, line]);
      }
    });
  }

  it('may be quoted by an answer', async () => {
    const answer = JSON.stringify({command: WARNING});
    expect(await readFrom([`${answer}\r\n`])).to.equal(answer);
  });

  it('is not found in a student\'s own print', async () => {
    expect(await readFrom(['[S1][warning][vote] late\n{}\n'])).to.include('printed "[S1]');
  });

  it('does not lift the limit on a line\'s length', async () => {
    expect(await readFrom([`a${WARNING}\n`.repeat(201), '\n'])).to.include('without a newline');
  });

  it('is a notice that reports leave out, unless it is an error', () => {
    expect(isJavaNotice(WARNING)).to.equal(true);
    expect(isJavaNotice(WARNING.replace('warning', 'error'))).to.equal(false);
  });
});
