/**
 * The requests to a course's Moodle. All other files talk to it through this one.
 *
 * Promises: a token or a password goes only to the course's own address, in the body of a request,
 * over HTTPS or to this machine. No redirect is followed. Every failure is one line without either.
 * Only a request that changes nothing is repeated.
 * Read next: answers.ts; connection.ts; assignment.ts.
 */
import type {ValidateFunction} from 'ajv';
import {progress} from '../../system/progress';
import {WrongUse} from '../../system/wrong-use';
import {compileValidator} from '../inputs/schema-validator';
import {oneLine} from '../model/plain-text';
import {SCHEMAS} from './answers';
import type {Answers, FileAnswer} from './answers';
import {Connection} from './connection';
import type {Reply} from './connection';

export interface CourseAddress {
  /** The site's address, which ends with a slash. */
  readonly root: string;
  readonly courseId: number;
}

type Fields = Readonly<Record<string, string | number>>;

/** Moodle reports its errors with status 200. */
interface ErrorAnswer {
  readonly errorcode?: unknown;
  readonly message?: unknown;
  readonly error?: unknown;
  readonly warnings?: unknown;
}

const EXAMPLE = '"moodle": {"course": "https://moodle.example.edu/course/view.php?id=42"}';
const THIS_MACHINE = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/;
const REQUESTS_AT_ONCE = 4;
/** Every request is a POST, so only its name tells. Moodle deletes an unused draft by itself. */
const REPEATABLE = /_(?:get|list)_|^webservice\/upload\.php$/;
/** The functions of assignments give this warning for an empty list. */
const NOTHING_FOUND = '3';

const NEW_TOKEN = 'get a new one with: npx flotilla course token';
const SERVICES_OFF = 'Moodle\'s web services for the mobile app are off, and only an ' +
  'administrator can turn them on. Until then, use downloaded files';
const NO_RIGHT = 'your login lacks a right in Moodle: use that of a teacher of this course';
const EXPLANATIONS: Readonly<Record<string, string>> = {
  invalidtoken: `Moodle does not know the token in MOODLE_TOKEN, or it has expired: ${NEW_TOKEN}`,
  accessexception: 'Moodle refuses the token in MOODLE_TOKEN. If it has expired, ' +
    `${NEW_TOKEN}. Otherwise web services are off, and only an administrator can turn them on`,
  invalidlogin: 'Moodle refuses this username or password. With single sign-on, give the app\'s ' +
    'link instead',
  enablewsdescription: SERVICES_OFF, servicenotavailable: SERVICES_OFF,
  sitemaintenance: 'Moodle is in maintenance: run this command again later',
  nopermissions: NO_RIGHT, nopermission: NO_RIGHT, requireloginerror: NO_RIGHT,
};

export class MoodleRefusal extends WrongUse {
  /** @param code is Moodle's own, such as 'invalidtoken'. */
  constructor(message: string, readonly code: string) {
    super(message);
  }
}

/** @param address of the course's page. @throws WrongUse */
export function readCourseAddress(address: string | undefined): CourseAddress {
  if (address === undefined) {
    throw new WrongUse(`course.json names no Moodle: add the course's address, as in ${EXAMPLE}`);
  }
  const url = URL.canParse(address) ? new URL(address) : undefined;
  const [, folder] = /^(.*\/)course\/view\.php$/.exec(url?.pathname ?? '') ?? [];
  const id = url?.searchParams.get('id') ?? '';
  if (url === undefined || folder === undefined || !/^\d+$/.test(id)) {
    throw new WrongUse(`course.json needs the address of the course's page, as in ${EXAMPLE}`);
  }
  if (url.protocol !== 'https:' && !(url.protocol === 'http:' && THIS_MACHINE.test(url.hostname))) {
    throw new WrongUse('moodle.course in course.json must begin with https://, or others could ' +
      'read your token');
  }
  return {root: url.origin + folder, courseId: Number(id)};
}

/** @throws WrongUse */
export function connect(address: string | undefined, token: string): Site {
  const course = readCourseAddress(address);
  if (!/^[A-Za-z0-9]+$/.test(token)) {
    throw new WrongUse(`MOODLE_TOKEN ${token === '' ? 'is not set' : 'holds no token'}: set it ` +
      'to the token that this prints: npx flotilla course token');
  }
  return new Site(course, token);
}

/** All methods throw WrongUse. */
export class Site {
  readonly connection: Connection;
  private readonly validators = new Map<keyof Answers, ValidateFunction>();
  readonly #secret: string;

  /** @param secret is the token, or the password for `logIn`. */
  constructor(readonly course: CourseAddress, secret: string) {
    this.#secret = secret;
    this.connection = new Connection(course.root, text => this.quote(text));
  }

  /** Texts come as they are stored, so that a comment can be saved again unchanged. */
  call<Name extends keyof Answers>(name: Name, fields: Fields = {}): Promise<Answers[Name]> {
    return this.ask(name, 'webservice/rest/server.php', toForm({
      ...fields, wsfunction: name, wstoken: this.#secret, moodlewsrestformat: 'json',
      moodlewssettingraw: 1, moodlewssettingfileurl: 0, moodlewssettingfilter: 0,
    }));
  }

  async logIn(username: string): Promise<string> {
    const form = toForm({username, password: this.#secret, service: 'moodle_mobile_app'});
    return (await this.ask('login/token.php', 'login/token.php', form)).token;
  }

  /** Puts one file into a new draft area, and returns that area's number. */
  async upload(name: string, content: Uint8Array): Promise<number> {
    const form = new FormData();
    form.set('token', this.#secret);
    form.set('file_1', new Blob([new Uint8Array(content)]), name);
    return (await this.ask('webservice/upload.php', 'webservice/upload.php', form))[0]!.itemid;
  }

  async download({fileurl, filename, filesize}: FileAnswer): Promise<Buffer> {
    const address = URL.canParse(fileurl) ? new URL(fileurl).href : '';
    if (!address.startsWith(`${this.course.root}webservice/pluginfile.php`)) {
      throw new WrongUse(`Moodle has "${this.quote(filename)}" at another address than ` +
        `${this.course.root}, and the token goes nowhere else: correct it in course.json`);
    }
    const {content, isJson} =
      await this.connection.repeat(() => this.post(address, toForm({token: this.#secret})));
    if (content.length === filesize) return content;
    if (isJson) this.refuseError(this.parse(content));
    throw new WrongUse(`Moodle sent ${content.length} bytes for "${this.quote(filename)}", ` +
      `which has ${filesize}: run this command again`);
  }

  private async ask<Name extends keyof Answers>(
    name: Name, page: string, form: URLSearchParams | FormData,
  ): Promise<Answers[Name]> {
    const post = (): Promise<Reply> => this.post(this.course.root + page, form);
    const {content} = await (REPEATABLE.test(name) ? this.connection.repeat(post) : post());
    const answer = this.parse(content);
    this.refuseError(answer);
    const validate = this.validators.get(name) ?? compileValidator(SCHEMAS[name], {});
    this.validators.set(name, validate);
    if (validate(answer)) return answer as Answers[Name];
    const {instancePath = '', message = ''} = validate.errors?.[0] ?? {};
    throw new WrongUse(`the kit cannot read Moodle's answer to ${name} (${
      `${instancePath} ${message}`.trim()}): use downloaded files with this version of Moodle`);
  }

  private async post(address: string, body: URLSearchParams | FormData): Promise<Reply> {
    const reply = await this.connection.post(address, body);
    if (reply.status >= 300) throw new WrongUse(this.explainStatus(reply.status));
    return reply;
  }

  private explainStatus(status: number): string {
    const {root} = this.course;
    if (status >= 300 && status < 400) {
      return `${root} redirects to another address, and the kit follows no redirect: copy the ` +
        'course\'s address from your browser into course.json';
    }
    if (status === 403) return `${root} answers with status 403. Most likely ${SERVICES_OFF}`;
    if (status === 413) return `${root} refuses a file of this size (status 413)`;
    return `${root} answers with status ${status}: ${status >= 500
      ? 'it may be in maintenance, so run this command again later'
      : 'check moodle.course in course.json'}`;
  }

  private parse(content: Buffer): unknown {
    try {
      return JSON.parse(String(content));
    } catch {
      throw new WrongUse(`${this.course.root} answers with a page in place of data, as it does ` +
        'in maintenance or behind another login: look at it in your browser');
    }
  }

  private refuseError(answer: unknown): void {
    // An upload's error is the first item of a list.
    const {errorcode, message, error, warnings} =
      (Array.isArray(answer) ? answer[0] : answer) as ErrorAnswer | null | undefined ?? {};
    if (errorcode !== undefined || error !== undefined) {
      const code = this.quote(errorcode);
      const explanation = Object.hasOwn(EXPLANATIONS, code) ? EXPLANATIONS[code]! : undefined;
      throw new MoodleRefusal(explanation ?? `Moodle says: ${this.quote(message ?? error)}`, code);
    }
    const warning = (Array.isArray(warnings) ? warnings as readonly Fields[] : [])
      // The list of a course's assignments also warns of each one that this login may not open.
      .find(one => one['warningcode'] !== NOTHING_FOUND && one['item'] !== 'module');
    if (warning === undefined) return;
    const said = this.quote(warning['message']);
    throw new MoodleRefusal(`${NO_RIGHT} (Moodle says: ${said})`, 'warning');
  }

  /** A server may repeat what it was sent. */
  private quote(text: unknown): string {
    return oneLine(String(text ?? '').replaceAll(this.#secret, '***'), 200);
  }
}

function toForm(fields: Fields): URLSearchParams {
  return new URLSearchParams(
    Object.entries(fields).map(([name, value]): [string, string] => [name, String(value)]));
}

/**
 * Works on a few items at once. After a failure it begins no more, and awaits those it began.
 *
 * @param activity is shown with the count of finished items, as in 'Fetching files: 7 of 300'.
 */
export async function mapRequests<Item, Result>(
  items: readonly Item[], work: (item: Item) => Promise<Result>, activity?: string,
): Promise<readonly Result[]> {
  let doneCount = 0;
  const results: Result[] = [];
  const failures: unknown[] = [];
  const queue = items.entries();
  await Promise.all(Array.from({length: REQUESTS_AT_ONCE}, async () => {
    for (const [position, item] of queue) {
      if (failures.length > 0) return;
      await work(item).then(result => results[position] = result, error => failures.push(error));
      doneCount++;
      if (activity !== undefined) progress.show(`${activity}: ${doneCount} of ${items.length}`);
    }
  }));
  if (failures.length > 0) throw failures[0];
  return results;
}
