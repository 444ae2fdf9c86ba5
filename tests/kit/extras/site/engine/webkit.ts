/** Drives Debian's WebKit, the engine of Safari, through WebDriver on a virtual screen. */
import {spawn} from 'node:child_process';
import type {ChildProcess} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {eventually} from '../../../waiting';
import type {PlainBrowser} from './firefox';

const DRIVER = '/usr/bin/WebKitWebDriver';
const SCREEN = '/usr/bin/Xvfb';
const CAPABILITIES = {alwaysMatch: {timeouts: {script: 3_600_000}}};

export const hasWebKit = [DRIVER, SCREEN].every(fs.existsSync);
export const NEEDS_WEBKIT = 'needs webkit2gtk-driver and xvfb';

/** All its pages share one window. */
export async function launchWebKit(): Promise<PlainBrowser> {
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-webkit-'));
  const screen = spawn(SCREEN, ['-displayfd', '1', '-nolisten', 'tcp', '-extension', 'GLX'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [display] = await once(screen.stdout, 'data') as [Buffer];
  const port = await findFreePort();
  const env = {HOME: home, DISPLAY: `:${Number(display)}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1'};
  const driver = spawn(DRIVER, ['--host=127.0.0.1', `--port=${port}`], {env, stdio: 'ignore'});
  const cleanUp = async (): Promise<void> => {
    await endProcess(driver);
    await endProcess(screen);
    removeFolder(home);
  };
  const session = await openSession(`http://127.0.0.1:${port}`).catch(async (error: unknown) => {
    await cleanUp();
    throw error;
  });
  return {
    newPage: () => Promise.resolve({
      goto: url => send('POST', `${session}/url`, {url}),
      evaluate: expression =>
        send('POST', `${session}/execute/sync`, {script: `return (${expression});`, args: []}),
    }),
    async close() {
      await send('DELETE', session).finally(cleanUp);
    },
  };
}

async function openSession(driver: string): Promise<string> {
  await eventually('WebKit\'s driver listens', () =>
    send('GET', `${driver}/status`).then(() => true, () => false));
  const opened = await send('POST', `${driver}/session`, {capabilities: CAPABILITIES});
  return `${driver}/session/${(opened as {sessionId: string}).sessionId}`;
}

async function send(method: string, address: string, body?: object): Promise<unknown> {
  const response = await fetch(address, {method, body: body ? JSON.stringify(body) : null});
  const {value} = await response.json() as {value: unknown};
  if (!response.ok) throw new Error(`WebKit answered ${JSON.stringify(value)}`);
  return value;
}

async function findFreePort(): Promise<number> {
  const server = net.createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const {port} = server.address() as net.AddressInfo;
  await once(server.close(), 'close');
  return port;
}

async function endProcess(child: ChildProcess): Promise<void> {
  if (child.kill()) await once(child, 'exit');
}
