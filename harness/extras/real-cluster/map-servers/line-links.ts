/**
 * Carries the messages of the servers of labs 6 and 12 over TCP, as one line of text each.
 *
 * A line has the cluster's id, the sender, the term that the sender leads or "-", and the message.
 * Promises: a message arrives whole or not at all. Nothing piles up for a server that is away.
 * A connection that sends anything else is closed, because any web page can reach a local port.
 * Read next: seen-status.ts, which uses the term.
 */
import net from 'node:net';
import type {WireText} from '../../../host/box';
import type {ServerId} from '../../../raft/messages';
import type {ServerAddress} from '../redis/command';
import type {SeenStatus} from './seen-status';

export interface LineLinksParts {
  readonly self: ServerId;
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  readonly clusterId: string;
  readonly status: Pick<SeenStatus, 'ledTerm' | 'heard' | 'lost'>;
  deliver(from: ServerId, message: WireText): void;
}

const UNSENT_BYTES_MOST = 8 * 1024 * 1024;
const LINE_HEAD = /^(\S+) (\S+) (-|\d+) /;

export class LineLinks {
  private readonly socketsByServer = new Map<ServerId, net.Socket>();

  constructor(private readonly parts: LineLinksParts) {}

  send(to: ServerId, message: WireText): void {
    const {clusterId, self, status} = this.parts;
    const socket = this.socketTo(to);
    if (socket.writableLength > UNSENT_BYTES_MOST) return;
    socket.write(`${clusterId} ${self} ${status.ledTerm ?? '-'} ${message}\n`);
  }

  accept(socket: net.Socket): void {
    let sender: ServerId | undefined;
    let unfinished = '';
    socket.setEncoding('utf8').on('data', (text: string) => {
      const lines = text.split('\n');
      lines[0] = unfinished + lines[0]!;
      unfinished = lines.pop()!;
      for (const line of lines) {
        const from = this.deliver(line);
        if (from === undefined) return void socket.destroy();
        sender = from;
      }
      if (sender === undefined && !this.mayBeginLine(unfinished)) socket.destroy();
    });
    socket.on('error', () => undefined).on('close', () => {
      if (sender !== undefined) this.parts.status.lost(sender);
    });
  }

  /** Returns the sender, or undefined if the line is from no server of this cluster. */
  private deliver(line: string): ServerId | undefined {
    const {clusterId, addresses, status, deliver} = this.parts;
    const [head = '', id, from = '', term] = LINE_HEAD.exec(line) ?? [];
    if (id !== clusterId || !Object.hasOwn(addresses, from)) return undefined;
    status.heard(from, term === '-' ? undefined : Number(term));
    deliver(from, line.slice(head.length));
    return from;
  }

  private mayBeginLine(text: string): boolean {
    const {clusterId} = this.parts;
    return clusterId.startsWith(text.slice(0, clusterId.length));
  }

  private socketTo(server: ServerId): net.Socket {
    const known = this.socketsByServer.get(server);
    if (known?.writable === true) return known;
    const {host, serverPort} = this.parts.addresses[server]!;
    const socket = net.connect({host, port: serverPort, noDelay: true});
    // A connection to a closed port can meet itself, and would then block that port.
    socket.once('connect', () => {
      if (socket.localPort === socket.remotePort) socket.destroy();
    });
    // Reading is how a socket notices that the other side has closed.
    socket.on('error', () => undefined).resume();
    this.socketsByServer.set(server, socket);
    return socket;
  }
}
