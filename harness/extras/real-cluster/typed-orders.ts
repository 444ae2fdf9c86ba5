/**
 * Lines that a person types below the table of a running cluster: `kill S2`, `set foo 42`, `stop`.
 *
 * They do the same on every system, without redis-cli and without signals.
 * Promises: each line gets one answer, and lines are carried out in order. A request goes to the
 * server that leads, or first to the one that the line names. It is sent again only if it was
 * certainly not done.
 * Read next: redis/reply-text.ts; cluster.ts.
 */
import net from 'node:net';
import {setTimeout as wait} from 'node:timers/promises';
import type {ServerId} from '../../raft/messages';
import type {Cluster} from './cluster';
import {replyText} from './redis/reply-text';
import {repeatRequest} from './repeat-order';
import type {RequestOutcome} from './repeat-order';
import {findMembers} from './who-leads';

export const MEMBER_ORDERS = 'members, add S4, promote S4, remove S1, transfer S2';

export interface OrderParts {
  readonly cluster: Pick<Cluster, 'addresses' | 'view' | 'leader' | 'kill' | 'startAgain'> & {
    /** The groups of lab 11, G1 first. */
    readonly parts?: readonly Pick<Cluster, 'leader'>[];
  };
  /** Ends the whole cluster in good order. */
  stop(): void;
  /** Returns the heading and a line for each server. */
  table(): readonly string[];
}

/** A server that does not lead names the one that does; during an election that may change. */
const REDIRECTS_MOST = 5;
const MOVED = /^-MOVED \d+ \S+:(\d+)\r\n/;
/** A request waits out an election: it is tried so often, with a pause in between. */
const TRIES_MOST = 30;
const PAUSE_MS = 100;
/** Servers report ten times a second, and `status` should show the line that came before it. */
const REPORTED_WITHIN_MS = 250;
/** A server that hangs must not block the lines that follow for ever. */
const SILENT_MS_MOST = 15_000;

/** Returns a function that takes lines. Each line begins when the one before has its answer. */
export function ordersInTurn(
  parts: OrderParts, print: (text: string) => void,
): (line: string) => Promise<void> {
  let last = Promise.resolve();
  return line => last = last.then(async () => {
    print(`${line}: ${await carryOutOrder(line, parts)}`);
  });
}

/** @returns the answer for the person. */
export async function carryOutOrder(line: string, parts: OrderParts): Promise<string> {
  const {cluster, stop, table} = parts;
  const [first = '', ...words] = line.split(/\s+/);
  if (first === 'help') return helpFor(cluster);
  if (first === 'status') return tooMany(words, 0) ?? showServers(table);
  if (first === 'kill') return killServer(words, cluster);
  if (first === 'start') return tooMany(words, 1) ?? startServer(words[0] ?? '', cluster);
  if (first === 'repeat') return repeatRequest(words, text => requestPatiently(text, cluster));
  if (first === 'stop') {
    if (words.length > 0) return 'stop ends all servers, and takes no name: type stop, or kill S2';
    stop();
    return 'all servers stop';
  }
  const named = serverCalled(first, cluster);
  if (named !== undefined) {
    return (await request(line.slice(first.length).trim(), named, cluster)).text;
  }
  if (first === 'leader') return explainMissingServer(first, cluster);
  return (await requestPatiently(line, cluster)).text;
}

function helpFor(cluster: OrderParts['cluster']): string {
  const {parts = []} = cluster;
  const changes = findMembers(cluster.view()) === undefined ? '' : `${MEMBER_ORDERS}, `;
  return `${changes}kill S2, kill leader${parts.length > 1 ? ' G2' : ''}, start S2 (if it has ` +
    'ended), set foo 42, get foo, S2 get foo (asks S2 first), repeat 100 get foo, status, stop';
}

async function showServers(table: OrderParts['table']): Promise<string> {
  await wait(REPORTED_WITHIN_MS);
  return ['the servers now', ...table()].join('\n');
}

function tooMany(words: readonly string[], most: number): string | undefined {
  return words.length > most ? `"${words[most]!}" is one word too many: nothing was done`
    : undefined;
}

function killServer(words: readonly string[], cluster: OrderParts['cluster']): string {
  const [name = '', group] = words;
  const {parts} = cluster;
  const isOfGroup = name === 'leader' && parts !== undefined;
  const refusal = tooMany(words, isOfGroup ? 2 : 1);
  if (refusal !== undefined) return refusal;
  if (!isOfGroup || group === undefined && parts.length === 1) return killNamed(name, cluster);
  const ids = parts.map((_, place) => `G${place + 1}`);
  const id = `G${group?.replace(/^g/i, '') ?? ''}`;
  if (!ids.includes(id)) {
    return `${group === undefined ? 'each group has a leader' : 'no such group'}: type ` +
      ids.map(one => `kill leader ${one}`).join(' or ');
  }
  const leader = parts[ids.indexOf(id)]!.leader();
  return leader === undefined ? `nobody leads ${id} now` : killNamed(leader, cluster);
}

function killNamed(name: string, cluster: OrderParts['cluster']): string {
  const server = serverCalled(name, cluster);
  if (server === undefined) return explainMissingServer(name, cluster);
  const isDown = cluster.view().some(({id, pid}) => id === server && pid === null);
  if (isDown) return `${server} is down already`;
  cluster.kill(server);
  return 'done';
}

/** A killed one starts by itself. */
function startServer(name: string, cluster: OrderParts['cluster']): string {
  const named = serverCalled(name, cluster);
  const server = cluster.view().find(({id}) => id === named);
  if (server === undefined) return explainMissingServer(name, cluster);
  const {id, pid, willRestart} = server;
  if (pid !== null) return `${id} runs already`;
  if (willRestart) return `${id} starts by itself in a moment`;
  cluster.startAgain(id);
  return `${id} starts`;
}

function serverCalled(name: string, cluster: OrderParts['cluster']): ServerId | undefined {
  if (name === 'leader') return cluster.leader();
  return Object.keys(cluster.addresses).find(id => id === name.toUpperCase());
}

function explainMissingServer(name: string, cluster: OrderParts['cluster']): string {
  if (name === 'leader') return 'nobody leads now';
  return `no such server: type ${Object.keys(cluster.addresses).join(', ')} or leader`;
}

interface Reply extends RequestOutcome {
  /** True if no leader was reached, so that the request was certainly not done. */
  readonly mayRepeat: boolean;
}

export async function requestPatiently(
  line: string, cluster: OrderParts['cluster'],
): Promise<Reply> {
  for (let tries = 1; ; tries++) {
    const server = cluster.leader() ?? cluster.view().find(({isUp}) => isUp)?.id;
    const reply = server === undefined ? {text: 'no server is up', isDone: false, mayRepeat: true}
      : await request(line, server, cluster);
    if (!reply.mayRepeat || tries === TRIES_MOST) return reply;
    await wait(PAUSE_MS);
  }
}

async function request(
  line: string, server: ServerId, cluster: OrderParts['cluster'],
): Promise<Reply> {
  let {port} = cluster.addresses[server]!;
  for (let redirects = 0; redirects < REDIRECTS_MOST; redirects++) {
    // A server that was just killed may still accept a connection, and then never answers.
    const isDown = cluster.view().some(({id, isUp}) =>
      !isUp && cluster.addresses[id]?.port === port);
    const bytes = isDown ? undefined : await bytesSaid(port, line);
    if (bytes === undefined || bytes === '') {
      return {text: `no answer at port ${port}`, isDone: false, mayRepeat: bytes === undefined};
    }
    const moved = MOVED.exec(bytes);
    if (moved === null) {
      const isDone = !bytes.startsWith('-');
      return {text: replyText(bytes), isDone, mayRepeat: bytes.startsWith('-CLUSTERDOWN')};
    }
    port = Number(moved[1]);
  }
  const text = 'the servers do not agree on who leads: ask again in a moment';
  return {text, isDone: false, mayRepeat: true};
}

/** Resolves to a server's whole answer, one character a byte, or undefined without a connection. */
function bytesSaid(port: number, line: string): Promise<string | undefined> {
  return new Promise(resolve => {
    let said: string | undefined;
    const connection = net.connect(port, '127.0.0.1', () => {
      said = '';
      connection.write(`${line}\r\nQUIT\r\n`);
    });
    connection.setTimeout(SILENT_MS_MOST, () => connection.destroy());
    connection.setEncoding('latin1').on('data', (text: string) => { said = (said ?? '') + text; })
      .on('error', () => undefined).on('close', () => resolve(said));
  });
}
