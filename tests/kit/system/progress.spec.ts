/** The line of progress moves while a command is busy, and disturbs no output. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import path from 'node:path';
import {within} from '../waiting';

async function outputAt(place: 'terminal' | 'pipe'): Promise<{out: string; err: string}> {
  const child = spawn(process.execPath, [path.join(__dirname, 'fixtures/busy-command.js'), place]);
  const output = {out: '', err: ''};
  child.stdout.on('data', (text: Buffer) => { output.out += text.toString(); });
  child.stderr.on('data', (text: Buffer) => { output.err += text.toString(); });
  if (place === 'terminal') child.stderr.once('data', () => child.stdin.end('x'));
  await within('the end of the command', once(child, 'close'));
  return output;
}

describe('the line of progress', () => {
  it('is drawn while the command is busy, erased before output, and spares a prompt', async () => {
    const {out, err} = await outputAt('terminal');

    expect(out).to.equal('result\n');
    expect(err).to.match(/^(\r {2}Counting \?\[2J \(\d+ s\))+\r {21,}\rGo on\? $/);
  });

  it('never reaches a pipe', async () => {
    expect(await outputAt('pipe')).to.deep.equal({out: 'result\n', err: 'Go on? '});
  });
});
