/**
 * An exit code says one thing, whatever the command, and docs/commands.md says which.
 *
 * Read next: ../cli/exit-codes.long.spec.ts, which makes commands end with them.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {EXIT} from '../../../harness/cli/exit-codes';
import {root} from '../../../harness/host/register.js';
import {commandsBelow, programIn} from '../compatibility/taken-lines';

/** `leave(3)`, and `leave(ok ? 0 : 3)`. A signal gives 128 and its number. */
const UNNAMED = /\b(?:leave|process\.exit)\((?:[^()]*\D)?(?!128\b)([2-9]|\d{2,})\b.*/g;
const COMMANDS = path.join(root, 'harness/cli');

describe('exit codes', () => {
  const page = fs.readFileSync(path.join(root, 'docs/commands.md'), 'utf8');
  const [, section = ''] = page.split('## Exit codes');
  const firstCells = [...section.matchAll(/^\| (.+?) \|/gm)].map(([, cell = '']) => cell);

  it('are all explained, and no others', () => {
    expect(firstCells.map(Number).filter(code => !Number.isNaN(code)))
      .to.deep.equal(Object.values(EXIT));
  });

  it('are explained for every command', () => {
    const explained = firstCells.flatMap(cell => cell.match(/(?<=`)[a-z -]+(?=`)/g) ?? []);
    const commands = commandsBelow(programIn(root), []).map(({words}) => words.join(' '));
    expect(explained.sort()).to.deep.equal(commands.sort());
  });

  it('have names where commands use them, except 0 and 1', () => {
    const unnamed = fs.readdirSync(COMMANDS).flatMap(file => {
      const text = fs.readFileSync(path.join(COMMANDS, file), 'utf8');
      return [...text.matchAll(UNNAMED)]
        .map(([found]) => `${file}: ${found}`);
    });
    expect(unnamed).to.deep.equal([]);
  });
});
