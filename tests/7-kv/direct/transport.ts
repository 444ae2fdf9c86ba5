/**
 * Direct tests of the transport, for rules of step 2 whose graded tests come in step 3.
 *
 * Source: labs/7-kv/d-runtime.md.
 * Read next: driver.ts.
 */
import type {Connection, Json, ServerId, TransportParts} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {between, directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {countHeldValues} from './held-values';

const MANY_CONNECTIONS = 200;
const FRAME_BYTES_MAX = 20;

/** The test speaks on this connection, as the server that opened it. */
class IncomingConnection implements Connection {
  readonly bytesQueued = 0;
  readonly write = (): void => undefined;
  readonly close = (): void => undefined;
  private readonly byteListeners: ((bytes: Uint8Array) => void)[] = [];
  private readonly closeListeners: (() => void)[] = [];

  onBytes(listener: (bytes: Uint8Array) => void): void {
    this.byteListeners.push(listener);
  }

  onClose(listener: () => void): void {
    this.closeListeners.push(listener);
  }

  /** @param frames must be short, and in ASCII. */
  bring(...frames: readonly Json[]): void {
    const bytes = frames.map(frame => JSON.stringify(frame))
      .flatMap(text => [0, 0, 0, text.length, ...Array.from(text, letter => letter.charCodeAt(0))]);
    for (const listener of this.byteListeners) listener(Uint8Array.from(bytes));
  }

  end(): void {
    for (const listener of this.closeListeners) listener();
  }
}

class TestedTransport {
  readonly delivered: [from: ServerId, message: Json][] = [];
  readonly transport: object;
  private accept: ((connection: Connection) => void) | undefined;

  constructor(private readonly run: CaseRun) {
    run.given('a new transport of S1, in a cluster of S1, S2 and S3');
    run.given(`frameBytesMax is ${FRAME_BYTES_MAX}, and queuedBytesMax is 10`);
    const {Transport} = run.load<{Transport: new (parts: TransportParts) => object}>('transport');
    this.transport = run.act('new Transport(parts)', () => new Transport({
      self: 'S1', servers: ['S1', 'S2', 'S3'],
      reconnectMs: 100, queuedBytesMax: 10, frameBytesMax: FRAME_BYTES_MAX,
      deliver: (from, message) => this.delivered.push([from, message]),
      sockets: {
        listen: accept => {
          this.accept = accept;
        },
        connect: () => new Promise(() => undefined),
      },
    }));
  }

  openSilently(): IncomingConnection {
    if (this.accept === undefined) {
      this.run.failInWords({name: 'sockets.listen', actual: 'not called', expected: 'called'});
    }
    const connection = new IncomingConnection();
    this.accept(connection);
    return connection;
  }

  /** Opens a connection. Each call of `say` brings one chunk on it. */
  async open(name: string): Promise<{say: (...frames: Json[]) => Promise<void>; end: () => void}> {
    const {run} = this;
    const connection = run.act(`the ${name} connection opens`, () => this.openSilently());
    await run.wait(0);
    return {
      say: (...frames) => {
        run.act(`the ${name} brings ${asCode(frames)}`, () => connection.bring(...frames));
        return run.wait(0);
      },
      end: () => run.act(`the ${name} ends`, () => connection.end()),
    };
  }
}

export const tests = [
  directCase({
    step: 2, name: 'direct-frame-limit', calls: 'transport.Transport',
    title: 'Transport delivers a frame of frameBytesMax bytes, and skips a longer one',
    why: 'parts.frameBytesMax is the limit of the decoder. queuedBytesMax is only for sending.',
  }, async run => {
    const tested = new TestedTransport(run);
    const connection = await tested.open('first');
    const longest = 'a'.repeat(FRAME_BYTES_MAX - '""'.length);
    await connection.say({from: 'S2'}, longest, `${longest}b`, 'c');
    run.expect('the list of deliveries', tested.delivered, [['S2', longest], ['S2', 'c']]);
  }),

  directTest({
    step: 2, name: 'direct-second-connection', calls: 'transport.Transport',
    title: 'Transport delivers from a server\'s new connection, whenever its old one ends',
    why: 'A server that restarts connects again. The end of its old connection may be noticed ' +
      'only later.',
  }, [{oldEndsFirst: true}, {oldEndsFirst: false}], async (run, {oldEndsFirst}) => {
    const tested = new TestedTransport(run);
    const first = await tested.open('first');
    await first.say({from: 'S2'}, 'a');
    if (oldEndsFirst) first.end();
    const second = await tested.open('second');
    await second.say({from: 'S2'}, 'b');
    if (!oldEndsFirst) first.end();
    await second.say('c');
    run.expect('the list of deliveries', tested.delivered, [['S2', 'a'], ['S2', 'b'], ['S2', 'c']]);
  }),

  directCase({
    step: 2, name: 'direct-ended-connections', calls: 'transport.Transport',
    title: 'Transport forgets a connection that has ended',
    why: 'Each restart of another server brings a new connection. A transport that keeps them ' +
      'all runs out of memory.',
  }, async run => {
    const tested = new TestedTransport(run);
    await run.act(`${MANY_CONNECTIONS} connections open, bring a message, and end`, async () => {
      for (let opened = 0; opened < MANY_CONNECTIONS; opened++) {
        const connection = tested.openSilently();
        connection.bring({from: 'S2'}, 'a');
        connection.end();
        await Promise.resolve();
      }
    });
    await run.wait(0);
    const count = countHeldValues(tested.transport);
    run.expect('the number of values in the transport', count, between(0, MANY_CONNECTIONS - 1));
  }),
];
