/**
 * Splits a command into its words, in the same way on every system. No shell runs it.
 *
 * Promises: quotes of both kinds keep spaces within a word. A backslash is an ordinary character,
 * as paths on Windows need.
 * Read next: home-program.ts.
 */
import {WrongUse} from '../../system/wrong-use';

const WORD = /(?:[^\s"']+|"[^"]*"|'[^']*')+/g;
const QUOTED = /"([^"]*)"|'([^']*)'/g;
const SHELL_WORD = /^(?:&&|\|\|?|;|\d?>.*|<.*)$/;

export type Words = readonly [string, ...string[]];

/** @param setting the name of the option or setting, for messages. @throws WrongUse */
export function splitCommand(command: string, setting: string): Words {
  const written = command.match(WORD) ?? [];
  if (/["']/.test(command.replace(WORD, ''))) {
    throw new WrongUse(`${setting} has a quote that is never closed: ${command}`);
  }
  const ofShell = written.find(word => SHELL_WORD.test(word));
  if (ofShell !== undefined) {
    throw new WrongUse(`${setting} is one command and runs without a shell, so "${ofShell}" does ` +
      'not work in it');
  }
  const [first, ...rest] = written.map(word => word.replace(QUOTED, '$1$2'));
  if (first === undefined || first === '') {
    throw new WrongUse(`${setting} takes a command, such as "python3 raft.py"`);
  }
  return [first, ...rest];
}
