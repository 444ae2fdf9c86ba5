/** Drives Debian's Firefox through WebDriver BiDi. Playwright needs a newer one. */
import {spawn} from 'node:child_process';
import {EventEmitter, once} from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

const FIREFOX = '/usr/bin/firefox-esr';
/** Firefox must ask no host for anything. */
const PREFERENCES = {
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
};

export const hasFirefox = fs.existsSync(FIREFOX);

export interface PlainPage {
  goto(url: string): Promise<unknown>;
  /** The expression must give a string, or nothing. */
  evaluate(expression: string): Promise<unknown>;
}

export interface PlainBrowser {
  newPage(): Promise<PlainPage>;
  close(): Promise<void>;
}

interface Result {
  readonly context?: string;
  readonly result?: {readonly value: unknown};
  readonly exceptionDetails?: {readonly text: string};
}

export async function launchFirefox(): Promise<PlainBrowser> {
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-firefox-'));
  const lines = Object.entries(PREFERENCES).map(([key, value]) => `user_pref("${key}", ${value});`);
  fs.writeFileSync(path.join(profile, 'user.js'), lines.join('\n'));
  const words = ['--headless', '--no-remote', '--remote-debugging-port=0', '--profile', profile];
  const child = spawn(FIREFOX, words, {stdio: ['ignore', 'ignore', 'pipe']});
  const exited = once(child, 'exit');
  const send = await connect(await new Promise((resolve, reject) => {
    child.on('exit', () => reject(new Error('Firefox did not start')));
    child.stderr.on('data', text => /ws:\S+/.exec(String(text))?.forEach(resolve));
  }));
  await send('session.new', {capabilities: {}});
  return {
    async newPage() {
      const {context} = await send('browsingContext.create', {type: 'tab'});
      return {
        goto: url => send('browsingContext.navigate', {context, url, wait: 'complete'}),
        async evaluate(expression) {
          const order = {expression, target: {context}, awaitPromise: true};
          return (await send('script.evaluate', order)).result?.value;
        },
      };
    },
    async close() {
      await Promise.race([send('browser.close', {}), exited]);
      await exited;
      removeFolder(profile);
    },
  };
}

async function connect(address: string) {
  const socket = new WebSocket(`${address}/session`);
  const replies = new EventEmitter();
  socket.addEventListener('message', ({data}) => {
    const reply = JSON.parse(String(data)) as {id: number};
    replies.emit(String(reply.id), reply);
  });
  await once(socket, 'open');
  let lastId = 0;
  return async (method: string, params: object): Promise<Result> => {
    socket.send(JSON.stringify({id: ++lastId, method, params}));
    const [reply] = await once(replies, String(lastId)) as [{result: Result; message?: string}];
    const problem = reply.message ?? reply.result.exceptionDetails?.text;
    if (problem !== undefined) throw new Error(problem);
    return reply.result;
  };
}
