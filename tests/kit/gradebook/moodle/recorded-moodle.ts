/**
 * A server on loopback that gives the answers of a real Moodle, about made-up people.
 *
 * A scene has the answers to one command, by request. So the kit gets an answer only if it asks and
 * saves exactly what it did then. The feedback pages are those that this run has uploaded.
 *
 * The files in answers/ have each distinct answer once. They lack the bulky fields that describe a
 * page's look or a user's profile, and have SITE for the site's address. No value was edited.
 */
import {once} from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import {buffer} from 'node:stream/consumers';

export interface Request {
  readonly url: string;
  readonly form: FormData;
  /** The function or page, and all fields that are the same in every run. */
  readonly key: string;
}

interface Recording {
  readonly courseId: number;
  /** Each request has the positions of its answers, in the order in which they came. */
  readonly scenes: Record<string, Record<string, number[]>>;
  /** A file is a string, and all else is JSON. */
  readonly answers: readonly unknown[];
}

export const RELEASES = ['4.5.17', '5.3.2'] as const;
export const TOKEN = 'madeUpToken0123456789';
const VARYING = /token|password|wsfunction|moodlews|filemanager|file_1|since/;

function toText(answer: unknown): string {
  return typeof answer === 'string' ? answer : JSON.stringify(answer);
}

export class RecordedMoodle {
  root = '';
  readonly requests: Request[] = [];
  /** It returns true if it has answered the request itself. */
  intercept?: ((request: Request, response: http.ServerResponse) => boolean) | undefined;
  private readonly recording: Recording;
  private answers: Record<string, string[]> = {};
  private readonly drafts = new Map<string, Buffer>();
  private readonly pagesByUser = new Map<string, Buffer | undefined>();
  private readonly usersByPage = new Map<string, string>();
  private readonly server = http.createServer((message, response) => {
    this.handle(message, response).catch((error: Error) =>
      response.end(JSON.stringify({errorcode: 'test', message: error.message})));
  });

  constructor(story: 'term' | 'changes' = 'term', release: string = RELEASES[0]) {
    const file = path.join(__dirname, 'answers', `${story}-${release}.json`);
    this.recording = JSON.parse(fs.readFileSync(file, 'utf8')) as Recording;
  }

  get address(): string {
    return `${this.root}/course/view.php?id=${this.recording.courseId}`;
  }

  async start(): Promise<void> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    this.root = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }

  play(scene: string): void {
    const {scenes, answers} = this.recording;
    this.answers = Object.fromEntries(Object.entries(scenes[scene]!).map(([key, positions]) =>
      [key, positions.map(position => toText(answers[position]))]));
    this.requests.length = 0;
    this.intercept = undefined;
  }

  listSaves(): readonly Request[] {
    return this.requests.filter(({key}) => key.startsWith('mod_assign_save_grade'));
  }

  async answer({url, form, key}: Request): Promise<string | Buffer> {
    if (url.endsWith('/feedback.html')) return this.pagesByUser.get(this.usersByPage.get(url)!)!;
    const text = this.answers[key]?.shift()?.replaceAll('SITE', this.root);
    if (text === undefined) throw new Error(`not recorded: ${key}`);
    const user = String(form.get('userid'));
    if (form.has('file_1')) {
      const content = await (form.get('file_1') as Blob).arrayBuffer();
      this.drafts.set(/"itemid":(\d+)/.exec(text)![1]!, Buffer.from(content));
    }
    const area = form.get('plugindata[files_filemanager]');
    if (area !== null) this.pagesByUser.set(user, this.drafts.get(String(area)));
    return text.replace(/"filesize":\d+(,"fileurl":"([^"]*feedback\.html)")/g,
      (_all, rest: string, address: string) => {
        this.usersByPage.set(new URL(address).pathname, user);
        return `"filesize":${this.pagesByUser.get(user)?.length ?? 0}${rest}`;
      });
  }

  private async handle(message: http.IncomingMessage, response: http.ServerResponse) {
    const headers = {'content-type': message.headers['content-type'] ?? ''};
    const form = await new Response(new Uint8Array(await buffer(message)), {headers}).formData();
    const fields = [...form].filter(([name]) => !VARYING.test(name)).map(pair => pair.join('='));
    const url = message.url!;
    const request = {url, form, key: [form.get('wsfunction') ?? url, ...fields].join(' ')};
    this.requests.push(request);
    if (this.intercept?.(request, response) !== true) response.end(await this.answer(request));
  }
}
