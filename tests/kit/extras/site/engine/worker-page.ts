/** Builds the worker from a fresh copy, and runs it from the disk in a frame without a network. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {choose} from '../../../../../harness/handout/choice';
import {copyFiles} from '../../../../../harness/handout/copy-files';
import {writeFiles} from '../../../../../harness/handout/write-copy';
import {listKitFiles, readKitFile} from '../../../../../harness/parts/kit-files';
import {bundleWorker} from '../../../../../harness/extras/site/engine/bundle-worker';
import type {
  Additions, Answer, StudentFiles, Task, WorkerScripts,
} from '../../../../../harness/extras/site/engine/messages';
import type {PlainBrowser, PlainPage} from './firefox';
import type {DigestOrder, RunDigest} from './run-digests';

const FRAME = `<meta http-equiv="Content-Security-Policy" content="default-src 'none';
script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:"><script>
onmessage = ({data, ports: [port]}) => {
  self.worker?.terminate();
  self.worker = new Worker(URL.createObjectURL(new Blob(data, {type: 'text/javascript'})));
  worker.onmessage = event => port.postMessage(event.data);
  worker.onerror = event => port.postMessage({kind: 'refused', reason: event.message});
  port.onmessage = event => worker.postMessage(event.data);
};</script>`;

const PAGE = `<!doctype html><meta charset="utf-8"><script src="scripts.js"></script><script>
let port;
let additions;
let lastId = 0;
function restart(names = ['transpiler', 'labs']) {
  const channel = new MessageChannel();
  frames[0].postMessage([built.engine], '*', [channel.port2]);
  port = channel.port1;
  port.start();
  additions = Object.fromEntries(names.map(name => [name, built[name]]));
}
function ask(request) {
  const id = ++lastId;
  const answers = [];
  port.postMessage({...additions, ...request, id});
  additions = {};
  return new Promise(resolve => port.addEventListener('message', ({data}) => {
    if ((data.id ?? id) !== id) return;
    answers.push(data);
    if (/done|refused|overtaken/.test(data.kind)) resolve(JSON.stringify(answers));
  }));
}
async function interrupt(first, second) {
  const answers = [ask(first)];
  await new Promise(resolve => port.addEventListener('message', resolve));
  answers.push(ask(second));
  return '[' + await Promise.all(answers) + ']';
}</script><iframe sandbox="allow-scripts" onload="restart()"
srcdoc="${FRAME.replaceAll('"', '&quot;')}"></iframe>`;

export const REFERENCE: StudentFiles = Object.fromEntries(listKitFiles('reference')
  .map(file => [file.slice('reference/'.length), readKitFile(file)]));

export interface BuiltWorker extends WorkerScripts {
  readonly copy: string;
}

export async function buildWorker(labs?: string, more: StudentFiles = {}): Promise<BuiltWorker> {
  const copy = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla worker-')));
  const files = new Map(copyFiles(choose(labs)));
  for (const [file, text] of Object.entries(more)) files.set(file, Buffer.from(text));
  writeFiles(files, copy);
  const built = await bundleWorker(copy, path.join(__dirname, 'digest-worker.ts'));
  fs.writeFileSync(path.join(copy, 'scripts.js'), `const built = ${JSON.stringify(built)};`);
  fs.writeFileSync(path.join(copy, 'index.html'), PAGE);
  return {...built, copy};
}

export class WorkerPage {
  private constructor(private readonly page: PlainPage) {}

  static async open(browser: PlainBrowser, {copy}: BuiltWorker): Promise<WorkerPage> {
    const page = await browser.newPage();
    await page.goto(pathToFileURL(path.join(copy, 'index.html')).href);
    return new WorkerPage(page);
  }

  /** @param additions the default is all of them. */
  async restart(additions?: readonly (keyof Additions)[]): Promise<void> {
    await this.page.evaluate(`restart(${JSON.stringify(additions)})`);
  }

  async ask(task: Task | {order: DigestOrder}, files: StudentFiles, more = {}) {
    const request = JSON.stringify({...task, files, ...more});
    const answers = JSON.parse(String(await this.page.evaluate(`ask(${request})`))) as Answer[];
    return {
      text: answers.filter(answer => answer.kind === 'output').map(({text}) => text).join(''),
      tests: answers.filter(answer => answer.kind === 'verdict').map(({test}) => test),
      picture: answers.find(answer => answer.kind === 'picture')?.picture,
      done: answers.find(answer => answer.kind === 'done'),
      last: answers.at(-1)!,
      kinds: answers.map(({kind}) => kind),
    };
  }

  /** Sends the second task once the first is running. Returns the last answer to each. */
  async interrupt(first: Task, second: Task, files: StudentFiles): Promise<readonly Answer[]> {
    const requests = JSON.stringify([{...first, files}, {...second, files}]);
    const text = String(await this.page.evaluate(`interrupt(...${requests})`));
    return (JSON.parse(text) as Answer[][]).map(answers => answers.at(-1)!);
  }

  async digests(order: DigestOrder, files: StudentFiles): Promise<readonly RunDigest[]> {
    const {last} = await this.ask({order}, files);
    if (last.kind === 'refused') throw new Error(last.reason);
    return Reflect.get(last, 'digests') as RunDigest[];
  }
}
