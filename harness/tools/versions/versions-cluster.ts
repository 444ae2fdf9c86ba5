/**
 * A program of its own: tries a real cluster as a person does, on any system.
 *
 * Takes an empty folder for the cluster's data. It writes until servers have taken snapshots, ends
 * a server from outside, sees it come back, and stops all. Exit code 0 when every key was there
 * afterwards, and every server had closed its files.
 * Read next: versions-checks.ts, which runs it.
 */
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import type {Readable} from 'node:stream';
import {freePorts} from '../../extras/real-cluster/free-ports';

const SERVERS = 3;
/** A server takes a snapshot when its records are a megabyte. */
const WRITES = 90;
const VALUE = 'x'.repeat(60_000);
/** Written again and again, so that a snapshot is much shorter than all that was written. */
const KEYS = 5;
const AGAIN_AFTER_MS = 100;

async function run(folder: string): Promise<void> {
  const data = path.join(folder, 'data');
  const port = await freePorts(2 * SERVERS);
  const ports = Array.from({length: SERVERS}, (_, n) => port + n);
  const cluster = spawn(process.execPath, [
    require.resolve('../../cli/flotilla.js'), 'cluster', '--servers', String(SERVERS), '--port',
    String(port), '--server-port', String(port + SERVERS), '--data', data,
    '--subject', 'reference', '--plain',
  ], {stdio: ['pipe', 'pipe', 'inherit']});
  const story = new Story(cluster.stdout);
  cluster.once('close', code => process.exit(code === 0 ? exitCodeFor(data) : code ?? 1));

  for (let n = 0; n < WRITES; n++) await demand(ports, `SET key:${n % KEYS} ${VALUE}`, '+OK');
  const [, pid] = await story.says(/^S2 +\d+ +(\d+) /m);
  // One process, as a person ends it from outside: Windows can do that.
  // eslint-disable-next-line no-restricted-properties
  process.kill(Number(pid), 'SIGKILL');
  await story.says(new RegExp(`S2 was killed \\(process ${pid}\\)[^]*S2 is up again`));
  for (let n = 0; n < KEYS; n++) await demand(ports, `STRLEN key:${n}`, `:${VALUE.length}`);
  process.stdout.write(`answered ${WRITES + KEYS} commands; S2 was killed, and came back\n`);
  cluster.stdin.end('stop\n');
}

/** The text that the cluster prints. */
class Story {
  private text = '';

  constructor(private readonly stream: Readable) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      this.text += text;
      process.stdout.write(text);
    });
  }

  async says(pattern: RegExp): Promise<RegExpExecArray> {
    for (;;) {
      const found = pattern.exec(this.text);
      if (found !== null) return found;
      await new Promise(more => this.stream.once('data', more));
    }
  }
}

/** Asks one server after the other until the one that leads gives this answer. */
async function demand(ports: readonly number[], command: string, answer: string): Promise<void> {
  for (;;) {
    for (const port of ports) {
      if ((await ask(port, `${command}\r\nQUIT\r\n`)).startsWith(`${answer}\r\n`)) return;
    }
    await new Promise(again => setTimeout(again, AGAIN_AFTER_MS));
  }
}

/** All that a server says until it closes the connection; nothing if it is not there yet. */
function ask(port: number, lines: string): Promise<string> {
  return new Promise(resolve => {
    const said: string[] = [];
    const connection = net.connect(port, '127.0.0.1', () => connection.write(lines));
    connection.setEncoding('utf8').on('data', (text: string) => said.push(text))
      .on('error', () => undefined).on('close', () => resolve(said.join('')));
  });
}

/** @returns the exit code: 1 if a server has not closed its files, or has taken no snapshot. */
function exitCodeFor(data: string): number {
  const faults = Array.from({length: SERVERS}, (_, n) => `S${n + 1}`).flatMap(server => {
    const files = fs.readdirSync(path.join(data, server)).sort().join(', ');
    const {size} = fs.statSync(path.join(data, server, 'records'));
    return [
      ...files === 'closed, generation, records' ? [] : [`${server} has left ${files}`],
      ...size < WRITES * VALUE.length / 2 ? [] : [`${server} has taken no snapshot`],
    ];
  });
  for (const fault of faults) process.stdout.write(`${fault}\n`);
  return faults.length === 0 ? 0 : 1;
}

void run(process.argv[2]!);
