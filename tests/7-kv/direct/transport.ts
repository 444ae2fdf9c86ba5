/**
 * Direct tests of the transport: the plain cases, and rules that no graded test of the step checks.
 *
 * Source: labs/7-kv/d-runtime.md.
 * Read next: driver.ts.
 */
import type {Connection, Json, ServerId, Sockets, TransportParts} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {asCode} from '../../../harness/guests/direct/expected-values';
import {gapsBetween} from '../../6-timing/direct/running';
import {countHeldValues, expectFewValues} from './held-values';

const MANY_CONNECTIONS = 200;
const FRAME_BYTES_MAX = 20;
/** The real cluster has the same value. */
const RECONNECT_MS = 100;
const PAUSE_MS_MAX = 5_000;
/** Only a message starts an attempt, so one may come a little after the pause. */
const GAP_MS_MAX = PAUSE_MS_MAX + 2 * RECONNECT_MS;
const BUSY_ROUND_MS = 30_000;
/** More rounds could take a transport with a fast ticker past the limit on events. */
const BUSY_ROUNDS_MAX = 10;
/** After the busy rounds and these failures, a pause that grows by 20 ms each time is too long. */
const RARE_MESSAGES = 110;
/** The page allows 10 attempts a second for each server. */
const ATTEMPTS = {
  max: 200, withinMs: 1_000,
  why: 'After an attempt to connect, wait for at least parts.reconnectMs. Otherwise a server ' +
    'that is away keeps this one busy.',
};
const UNREACHED = 'A server that comes back hears nothing from this one until the next attempt. ' +
  'Meanwhile it gets no entries, and may keep starting elections.';

interface Transport {
  send(to: ServerId, message: Json): void;
}

/** The test plays the other end of this connection. */
class PlayedConnection implements Connection {
  readonly bytesQueued = 0;
  isWritten = false;
  readonly write = (): void => {
    this.run.count('calls of connection.write');
    this.isWritten = true;
  };
  readonly close = (): void => this.run.count('calls of connection.close');
  private readonly byteListeners: ((bytes: Uint8Array) => void)[] = [];
  private readonly closeListeners: (() => void)[] = [];

  constructor(private readonly run: CaseRun) {}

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

interface Speaker {
  say(...frames: Json[]): Promise<void>;
  end(): void;
}

class TestedTransport {
  readonly delivered: [from: ServerId, message: Json][] = [];
  readonly transport: Transport;
  private accept: ((connection: Connection) => void) | undefined;

  /** @param connect by default never settles. */
  constructor(
    private readonly run: CaseRun, connect: Sockets['connect'] = () => new Promise(() => {}),
  ) {
    run.given('a new transport of S1, in a cluster of S1, S2 and S3');
    run.given(`frameBytesMax is ${FRAME_BYTES_MAX}, and queuedBytesMax is 10`);
    const file = run.load<{Transport: new (parts: TransportParts) => Transport}>('transport');
    this.transport = run.act('new Transport(parts)', () => new file.Transport({
      self: 'S1', servers: ['S1', 'S2', 'S3'],
      reconnectMs: RECONNECT_MS, queuedBytesMax: 10, frameBytesMax: FRAME_BYTES_MAX,
      deliver: (from, message) => {
        run.count('calls of parts.deliver');
        this.delivered.push([from, message]);
      },
      sockets: {
        listen: accept => {
          this.accept = accept;
        },
        connect: server => {
          run.count('calls of sockets.connect', ATTEMPTS);
          if (server !== 'S2' && server !== 'S3') {
            run.noteWrongCall('sockets.connect', [server], 'It takes the name of another server.');
          }
          return connect(server);
        },
      },
    }));
  }

  openSilently(): PlayedConnection {
    const {run, accept} = this;
    if (accept === undefined) {
      return run.setUp('a transport that listens', () =>
        run.failInWords({name: 'sockets.listen', actual: 'not called', expected: 'called'}));
    }
    const connection = new PlayedConnection(run);
    accept(connection);
    return connection;
  }

  /** Opens a connection. Each call of `say` brings one chunk on it. */
  async open(name: string): Promise<Speaker> {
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

  /** Lets S2 introduce itself and send the transport's first message, as a set-up. */
  introduce(speaker: Speaker, message: string): Promise<void> {
    return this.run.setUp('a connection that delivers messages', async () => {
      await speaker.say({from: 'S2'}, message);
      this.run.expect('the list of deliveries', this.delivered, [['S2', message]]);
    });
  }
}

/** Sends often, and measures the pauses. It goes on while they grow, up to BUSY_ROUNDS_MAX. */
async function expectAttemptsWhileBusy(
  run: CaseRun, transport: Transport, attemptTimes: readonly number[],
): Promise<void> {
  let pauseMs = 0;
  await run.act(`send('S2', 'a'), again and again, every ${RECONNECT_MS} ms`, async () => {
    for (let round = 0; round < BUSY_ROUNDS_MAX; round++) {
      for (let ms = 0; ms < BUSY_ROUND_MS; ms += RECONNECT_MS) {
        transport.send('S2', 'a');
        await run.settle(RECONNECT_MS);
      }
      const earlierPauseMs = pauseMs;
      pauseMs = Math.max(0, ...gapsBetween([...attemptTimes, run.nowMs]));
      if (pauseMs <= earlierPauseMs || pauseMs > GAP_MS_MAX) return;
    }
  });
  run.setUp('a first attempt to reach S2', () => {
    if (attemptTimes.length > 0) return;
    run.failInWords({name: 'sockets.connect(\'S2\')', actual: 'not called', expected: 'called'});
  });
  if (pauseMs <= GAP_MS_MAX) return;
  run.failInWords({
    name: 'the longest time without an attempt to reach S2',
    actual: `${Math.round(pauseMs)} ms`, expected: `at most ${PAUSE_MS_MAX} ms`, why: UNREACHED,
  });
}

/** Sends only after the longest pause. This cheaply shows one that grows slowly, or by chance. */
async function expectAttemptPerRareMessage(
  run: CaseRun, transport: Transport, attemptTimes: readonly number[],
): Promise<void> {
  const silenceMs = PAUSE_MS_MAX + RECONNECT_MS;
  await run.act(`send('S2', 'a'), again and again, each after ${silenceMs} ms`, async () => {
    for (let message = 0; message < RARE_MESSAGES; message++) {
      const countBefore = attemptTimes.length;
      await run.settle(silenceMs);
      transport.send('S2', 'a');
      await run.settle(RECONNECT_MS);
      if (attemptTimes.length > countBefore) continue;
      run.failInWords({
        name: `the pause after attempt number ${countBefore} to reach S2`,
        actual: `longer than ${silenceMs} ms`, expected: `at most ${PAUSE_MS_MAX} ms`,
        why: UNREACHED,
      });
    }
  });
}

export const tests = [
  directCase({
    step: 2, name: 'direct-delivers', calls: 'transport.Transport',
    title: 'Transport delivers a message from a server that has introduced itself',
  }, async run => {
    const tested = new TestedTransport(run);
    const connection = await tested.open('first');
    await connection.say({from: 'S2'}, 'a');
    run.expect('the list of deliveries', tested.delivered, [['S2', 'a']],
      'The first frame of a connection names its sender. Each later one goes to parts.deliver.');
  }),

  directCase({
    step: 2, name: 'direct-writes', calls: 'transport.send', alsoCalls: ['transport.Transport'],
    title: 'Transport.send opens a connection, and writes to it',
  }, async run => {
    const connection = new PlayedConnection(run);
    const {transport} = new TestedTransport(run, () => Promise.resolve(connection));
    run.call(transport, 'send', 'S2', 'a');
    await run.wait(RECONNECT_MS);
    if (connection.isWritten) return;
    run.failInWords({
      name: 'connection.write', actual: 'not called', expected: 'called',
      why: 'sockets.connect gives a connection. Once it is open, write the introduction, and ' +
        'then the message.',
    });
  }),

  directCase({
    step: 2, name: 'direct-frame-limit', calls: 'transport.Transport',
    title: 'Transport delivers a frame of frameBytesMax bytes, and skips a longer one',
  }, async run => {
    const tested = new TestedTransport(run);
    const connection = await tested.open('first');
    const longest = 'a'.repeat(FRAME_BYTES_MAX - '""'.length);
    await tested.introduce(connection, 'first');
    await connection.say(longest, `${longest}b`, 'c');
    run.noteSettings({frameBytesMax: FRAME_BYTES_MAX});
    const expected = [['S2', 'first'], ['S2', longest], ['S2', 'c']];
    run.expect('the list of deliveries', tested.delivered, expected, 'parts.frameBytesMax is the ' +
      'limit of the decoder, and queuedBytesMax is only for sending. The frames after a skipped ' +
      'one still count.');
  }),

  directTest({
    step: 2, name: 'direct-second-connection', calls: 'transport.Transport',
    title: 'Transport delivers from a server\'s new connection, whenever its old one ends',
  }, [{oldEndsFirst: true}, {oldEndsFirst: false}], async (run, {oldEndsFirst}) => {
    const tested = new TestedTransport(run);
    const first = await tested.open('first');
    await tested.introduce(first, 'a');
    if (oldEndsFirst) first.end();
    const second = await tested.open('second');
    await second.say({from: 'S2'}, 'b');
    if (!oldEndsFirst) first.end();
    await second.say('c');
    run.expect('the list of deliveries', tested.delivered, [['S2', 'a'], ['S2', 'b'], ['S2', 'c']],
      'A server that restarts connects again, and the end of its old connection may be noticed ' +
        'only later. Each connection has its own decoder and its own sender.');
  }),

  directCase({
    step: 2, name: 'direct-ended-connections', calls: 'transport.Transport',
    title: 'Transport forgets a connection that has ended',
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
    expectFewValues(run, {
      name: 'your Transport', count: countHeldValues(tested.transport),
      after: 'the ended connections', max: MANY_CONNECTIONS - 1,
      why: 'Each restart of another server brings a new connection. A transport that keeps them ' +
        'all runs out of memory.',
    });
  }),

  directTest({
    step: 3, name: 'direct-pause-is-bounded', calls: 'transport.send',
    alsoCalls: ['transport.Transport'], caseMsMax: 2 * RARE_MESSAGES * PAUSE_MS_MAX,
    title: 'Transport.send tries to connect at least every 5 s, however long a server is away',
  }, ['refuses', 'accepts and ends'], async (run, manner) => {
    const attemptTimes: number[] = [];
    const {transport} = new TestedTransport(run, server => {
      if (server === 'S2') attemptTimes.push(run.nowMs);
      if (manner === 'refuses') return Promise.reject(new Error('The connection was refused.'));
      const connection = new PlayedConnection(run);
      void run.settle(1).then(() => connection.end());
      return Promise.resolve(connection);
    });
    run.given(`reconnectMs is ${RECONNECT_MS}, and S2 ${manner} every connection`);
    await expectAttemptsWhileBusy(run, transport, attemptTimes);
    await expectAttemptPerRareMessage(run, transport, attemptTimes);
  }),
];
