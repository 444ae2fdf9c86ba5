/**
 * Types a page's command as if in a terminal, and compares what the page quotes with the screen.
 *
 * Read next: typed-tutorial.ts.
 */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {stripVTControlCharacters} from 'node:util';
import {program} from '../../../cli/run-flotilla';

/** With these options, Node.js takes its pipes for a terminal, so commands ask their questions. */
const AS_TERMINAL =
  ['--import', 'data:text/javascript,process.stdin.isTTY=process.stdout.isTTY=true'];

/** A question ends with its default in brackets, and leaves the cursor after a space. */
const QUESTION = /^.*\((?:y\/N\)|Enter: .*\):) $/;

/** These words mean the same to bash, zsh, PowerShell and cmd. */
const PORTABLE_LINE = /^[a-z]+(?: (?:[\w./+-]+|"[\w .:=-]+"))+$/;

export function splitWords(line: string): string[] {
  expect(line, 'a line for any shell').to.match(PORTABLE_LINE);
  return [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
}

/** Returns the screen's text. A question gets the answer that follows it in `quoted`. */
export async function runInTerminal(
  words: readonly string[], {folder, quoted}: {folder: string; quoted: string},
): Promise<string> {
  const child = spawn(process.execPath, [...AS_TERMINAL, program, ...words], {cwd: folder});
  let output = '';
  let lastQuestion = '';
  const screen = (): string => stripVTControlCharacters(output).replaceAll('\r', '');
  const show = (text: string): void => {
    output += text;
    const question = screen().split('\n').at(-1)!;
    // A move of the cursor may come after the question, as a separate piece of output.
    if (!QUESTION.test(question) || question === lastQuestion) return;
    lastQuestion = question;
    const answered = quoted.split('\n').find(line => line.startsWith(question));
    if (answered === undefined) child.kill('SIGKILL');
    else child.stdin.write(`${answered.slice(question.length)}\n`);
  };
  child.stdout.setEncoding('utf8').on('data', show);
  child.stderr.setEncoding('utf8').on('data', show);
  const [code] = await once(child, 'close') as [number | null];
  expect(code, `${words.join(' ')}\n${screen()}`).to.equal(0);
  return screen();
}

/** The quote is the whole screen, except that '…' stands for any text, and alone for any lines. */
export function expectQuoted(screen: string, quoted: string): void {
  const pieces = `${quoted}\n`.split(/^…\n|…/m).map(piece => RegExp.escape(piece));
  const isQuoted = new RegExp(`^${pieces.join('[^]*')}$`).test(screen);
  if (!isQuoted) expect(screen).to.equal(`${quoted}\n`);
}
