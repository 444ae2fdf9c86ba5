/**
 * One client of etcd that asks as fast as it is answered: gRPC by hand, over one connection.
 *
 * A library for gRPC takes half a core to keep fifty questions under way, and the servers beside it
 * are then measured without that half. Here requests are bytes made beforehand, as those of
 * bench-load.ts are, and of an answer only the frames are looked at.
 * Promises: an answer counts as done when it holds a message. An error has none, only headers.
 * Read next: bench-load.ts.
 */
import net from 'node:net';

/** Frames of HTTP/2, by their types. */
const [DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY, WINDOW_UPDATE] = [0, 1, 3, 4, 6, 7, 8];
const [END_STREAM, ACK, END_HEADERS] = [1, 1, 4];
const FRAME_HEADER_BYTES = 9;
const INITIAL_WINDOW_SIZE = 4;
const WINDOW_MOST = 2 ** 31 - 1;
const FIRST_WINDOW = 65_535;

/** Bytes of a request, whose stream is still to be written into the headers of its two frames. */
export interface EtcdRequest {
  readonly bytes: Buffer;
  /** Where the second frame begins. */
  readonly dataAt: number;
}

export function etcdSet(key: string, value: string): EtcdRequest {
  return request('/etcdserverpb.KV/Put', put(key, value));
}

/** All at once, as a transaction without a condition; etcd takes 128 of them. */
export function etcdSetAll(
  entries: readonly (readonly [key: string, value: string])[],
): EtcdRequest {
  const operations = entries.map(([key, value]) => field(2, field(2, put(key, value))));
  return request('/etcdserverpb.KV/Txn', Buffer.concat(operations));
}

function put(key: string, value: string): Buffer {
  return Buffer.concat([field(1, key), field(2, value)]);
}

/** A linearizable one, which is what etcd does unless told otherwise. */
export function etcdGet(key: string): EtcdRequest {
  return request('/etcdserverpb.KV/Range', field(1, key));
}

export class EtcdClient {
  private readonly socket: net.Socket;
  private unread: Buffer = Buffer.alloc(0);
  private stream = -1;
  private hasMessage = false;
  /** The one question under way. */
  private waiting: {resolve(): void; reject(error: Error): void} | undefined;

  constructor(port: number) {
    this.socket = net.connect({host: '127.0.0.1', port}).setNoDelay(true);
    this.socket.on('data', (bytes: Buffer) => this.read(bytes));
    this.socket.on('error', () => undefined);
    this.socket.on('close', () => this.waiting?.reject(new Error('the connection is over')));
    const window = Buffer.alloc(6);
    window.writeUInt16BE(INITIAL_WINDOW_SIZE);
    window.writeUInt32BE(WINDOW_MOST, 2);
    const more = Buffer.alloc(4);
    more.writeUInt32BE(WINDOW_MOST - FIRST_WINDOW);
    this.socket.write(Buffer.concat([
      Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
      frame(SETTINGS, 0, window), frame(WINDOW_UPDATE, 0, more),
    ]));
  }

  ask({bytes, dataAt}: EtcdRequest): Promise<void> {
    this.stream += 2;
    this.hasMessage = false;
    const copy = Buffer.from(bytes);
    copy.writeUInt32BE(this.stream, 5);
    copy.writeUInt32BE(this.stream, dataAt + 5);
    return new Promise((resolve, reject) => {
      this.waiting = {resolve, reject};
      this.socket.write(copy);
    });
  }

  close(): void {
    this.socket.destroy();
  }

  private read(bytes: Buffer): void {
    let rest = this.unread.length === 0 ? bytes : Buffer.concat([this.unread, bytes]);
    while (rest.length >= FRAME_HEADER_BYTES) {
      const end = FRAME_HEADER_BYTES + rest.readUIntBE(0, 3);
      if (rest.length < end) break;
      this.take(rest[3]!, rest[4]!, rest.subarray(FRAME_HEADER_BYTES, end));
      rest = rest.subarray(end);
    }
    this.unread = rest;
  }

  private take(type: number, flags: number, content: Buffer): void {
    switch (type) {
      case DATA:
        this.hasMessage = true;
        return;
      case HEADERS:
        if ((flags & END_STREAM) === 0) return;
        if (this.hasMessage) this.waiting?.resolve();
        else this.waiting?.reject(new Error('etcd has refused a request'));
        return;
      case RST_STREAM:
      case GOAWAY:
        this.waiting?.reject(new Error('etcd has ended a request'));
        return;
      case SETTINGS:
      case PING:
        if ((flags & ACK) !== 0) return;
        this.socket.write(frame(type, ACK, type === PING ? content : Buffer.alloc(0)));
        return;
      default:
    }
  }
}

function request(path: string, message: Buffer): EtcdRequest {
  // The five bytes before a message of gRPC: not compressed, and its length.
  const start = Buffer.alloc(5);
  start.writeUInt32BE(message.length, 1);
  const headers = frame(HEADERS, END_HEADERS, headersOf(path));
  const data = frame(DATA, END_STREAM, Buffer.concat([start, message]));
  return {bytes: Buffer.concat([headers, data]), dataAt: headers.length};
}

function frame(type: number, flags: number, content: Buffer): Buffer {
  const header = Buffer.alloc(FRAME_HEADER_BYTES);
  header.writeUIntBE(content.length, 0, 3);
  header[3] = type;
  header[4] = flags;
  return Buffer.concat([header, content]);
}

/** Headers as HPACK writes them without a table: POST, http, and then names with their values. */
function headersOf(path: string): Buffer {
  return Buffer.concat([
    Buffer.of(0x83, 0x86), Buffer.of(0x04), word(path), Buffer.of(0x01), word('127.0.0.1'),
    Buffer.of(0x0f, 0x10), word('application/grpc'),
    Buffer.of(0x00), word('te'), word('trailers'),
  ]);
}

function word(text: string): Buffer {
  return Buffer.concat([Buffer.of(text.length), Buffer.from(text)]);
}

/** A field of bytes in a message of Protocol Buffers. */
function field(number: number, content: string | Buffer): Buffer {
  const bytes = Buffer.from(content as string);
  const length: number[] = [];
  let left = bytes.length;
  for (; left > 127; left >>= 7) length.push(left & 127 | 128);
  return Buffer.concat([Buffer.of(number << 3 | 2, ...length, left), bytes]);
}
