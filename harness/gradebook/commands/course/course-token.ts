/**
 * `flotilla course token`: asks for a login to the course's Moodle, and prints its token.
 *
 * Promises: no answer is stored, and a password is not shown. Only the token goes to stdout.
 * Read next: moodle/login.ts.
 */
import readline from 'node:readline';
import {Writable} from 'node:stream';
import {EXIT} from '../../../cli/exit-codes';
import {leave, print} from '../../../cli/leave';
import {progress} from '../../../system/progress';
import {WrongUse} from '../../../system/wrong-use';
import {openCourse} from '../../course-folder/course';
import type {CourseOption} from '../../course-folder/course';
import {findLinkPage, isLink, readAppLink} from '../../moodle/login';
import {readCourseAddress, Site} from '../../moodle/site';
import type {CourseAddress} from '../../moodle/site';

type Ask = (question: string, options?: {readonly isSecret: boolean}) => Promise<string>;

export async function courseTokenCommand(options: CourseOption): Promise<void> {
  const address = readCourseAddress(openCourse(options).settings.moodle?.course);
  explainLink(address);
  const token = await withQuestions(ask => askForToken(address, ask));
  tell('Set MOODLE_TOKEN to this token. It has all your rights in Moodle, so keep it secret.');
  print(token);
  await leave(0);
}

/** Returns an empty token if the first answer is empty. @throws WrongUse */
export function offerLogin(address: CourseAddress): Promise<string> {
  explainLink(address);
  return withQuestions(async ask => {
    const question = `Your username at ${address.root}, or that link (Enter: no login): `;
    const word = (await ask(question)).trim();
    return word === '' ? '' : logIn(word, address, ask);
  });
}

function explainLink(address: CourseAddress): void {
  progress.hide();
  tell('With single sign-on, open this page, and copy the address of the link that opens the app:');
  tell(findLinkPage(address));
}

function tell(line: string): void {
  process.stderr.write(`${line}\n`);
}

/** @throws WrongUse */
export async function askForToken(address: CourseAddress, ask: Ask): Promise<string> {
  const word = (await ask(`Your username at ${address.root}, or that link: `)).trim();
  return logIn(word, address, ask);
}

/** @param word is a username, or the app's link. */
async function logIn(word: string, address: CourseAddress, ask: Ask): Promise<string> {
  if (isLink(word)) return readAppLink(word, address);
  const password = word === '' ? '' : await ask('Password: ', {isSecret: true});
  if (password === '') throw new WrongUse('a login needs a username and a password');
  return new Site(address, password).logIn(word);
}

/** Without a terminal, each answer is a line of stdin. */
async function withQuestions(use: (ask: Ask) => Promise<string>): Promise<string> {
  let isMuted = false;
  const output = new Writable({
    write(chunk: Buffer, _encoding, done) {
      if (!isMuted) process.stderr.write(chunk);
      done();
    },
  });
  const {isTTY = false} = process.stdin;
  const terminal =
    readline.createInterface({input: process.stdin, output, terminal: isTTY, historySize: 0});
  terminal.on('SIGINT', () => void leave(EXIT.interrupted));
  // A pasted password arrives together with the username, before its question is asked.
  terminal.on('line', () => { isMuted = true; });
  const lines = terminal[Symbol.asyncIterator]();
  try {
    return await use(async (question, {isSecret} = {isSecret: false}) => {
      terminal.setPrompt(question);
      process.stderr.write(question);
      isMuted = isSecret;
      const {value = ''} = await lines.next() as IteratorResult<string, undefined>;
      if (isSecret || !isTTY) process.stderr.write('\n');
      return value;
    });
  } finally {
    terminal.close();
  }
}
