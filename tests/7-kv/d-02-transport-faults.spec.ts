/**
 * The transport: servers that are away, slow or gone, and its own end.
 */
import type {Manners} from '../../harness/guests/runtime/sockets';
import {
  AWKWARD_VALUES, SCALES, lab, passTime, scenario, section, seedsUpTo, table,
} from '../../harness/scenario';
import type {Row} from '../../harness/scenario/language';
import {message} from '../2-network/frame-stream';
import {runWithValues} from '../1-log/lost-key';
import {whyLeftOpen, whyNotWritten} from './d-connection-causes';
import {lastFacts, PARTS, TransportStory, words} from './d-transport';
import {
  ARRIVES, BOUNDED, BOUNDED_WHILE_OPENING, CLOSED, OPENS, REACHED_AGAIN, SNAPSHOTS_TOO,
  SNAPSHOTS_TAKEN, THROWN_AWAY, WRITES_AGAIN,
} from './d-transport-rules';
import {expectForgottenConnections} from './long-life';
import {messagesIn} from './d-frames';
import {expectBounded, expectOnWire, expectPaced} from './d-wire';

const {reconnectMs, queuedBytesMax} = PARTS;
const MESSAGE = 'm'.repeat(94);
/** With its frame, the introduction before it, and room for another way to write JSON. */
const MESSAGE_BYTES = 150;

interface Away extends Row {
  readonly manners: Partial<Manners & {hangsUp: boolean}>;
}

const waysToBeAway: readonly Away[] = [
  {manners: {accepts: 'refuses'}, because: 'the server refuses connections'},
  {manners: {accepts: 'never'}, because: 'the server does not answer'},
  {manners: {hangsUp: true}, because: 'the server accepts and closes at once'},
];

const waysToPileUp: readonly Away[] = [
  {manners: {accepts: 'refuses'}, because: 'the server refuses connections'},
  {manners: {accepts: {afterMs: 80}}, because: 'the server is slow to accept'},
];

lab('7d', 'runtime', () => {
  section('the transport', 'servers that are away', () => {
    table('the transport tries to connect only once per reconnectMs', {
      points: 0.05, name: 'paced',
    }, waysToBeAway, async (scene, {manners}) => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      story.behave('S2', manners);
      story.act('S1 sends S2 a message every 5ms', {kind: 'send', boxes: ['S1', 'S2']});
      for (let n = 0; n < 60; n++) {
        story.sendSilently('S1', 'S2', n);
        await story.pass(5);
      }

      await expectPaced(story, 'S2', reconnectMs);
    });

    table('a server that was away is reached again', {
      points: 0.05, name: 'reached-again',
    }, waysToBeAway, async (scene, {manners}) => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      story.behave('S2', manners);
      story.act('S1 sends S2 a message every 10ms', {kind: 'send', boxes: ['S1', 'S2']});
      for (let n = 0; n < 40; n++) {
        if (n === 20) story.behave('S2', {});
        story.sendSilently('S1', 'S2', n < 20 ? 'before' : 'since');
        await story.pass(10);
      }
      const came = (await story.connections('S2')).flatMap(({bytes}) => messagesIn(bytes));

      await story.expectNo('S1', came.includes('since') ? undefined : {
        rule: REACHED_AGAIN, what: 'S1 never reached S2 again',
        facts: [
          ...lastFacts('S1', (await story.seen('S1')).events),
          {who: 'S2', what: 'accepts connections again', atMs: 200},
        ],
        origin: await story.whyNotReached('S1', 'S2', {
          fromMs: manners.hangsUp === true ? 200 : 0, untilMs: 200,
        }),
      });
    });

    scenario('the first message after a long absence arrives', {
      points: 0.05, name: 'long-away',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      story.behave('S2', {accepts: 'refuses'});
      story.act('S1 sends S2 a message of 100 bytes every 50ms');
      for (let n = 0; n < 60; n++) {
        story.sendSilently('S1', 'S2', MESSAGE);
        await story.pass(reconnectMs);
      }
      story.behave('S2', {});
      await story.pass(2 * reconnectMs);
      const sentAtMs = story.nowMs;
      story.send('S1', 'S2', 'since');
      await story.pass(50);

      const came = (await story.connections('S2')).flatMap(({bytes}) => messagesIn(bytes));
      const {events} = await story.seen('S1');
      // A pause may grow with each failure. Then the message is thrown away, and rightly.
      const opens = events.some(({kind, atMs}) => kind === 'attempt' && atMs === sentAtMs);
      await story.expectNo('S1', came.includes('since') || !opens ? undefined : {
        rule: OPENS,
        what: {
          text: 'S1 opened a connection to S2 for a message, but never sent that message',
          storedAs: 'S1 threw away the message for which it opened a connection to S2',
        },
        facts: [
          ...lastFacts('S1', events),
          {who: 'S2', what: `read ${words(came)}`, atMs: story.nowMs},
        ],
        origin: whyNotWritten(events, 'S2', came),
      });
    });

    table('messages for a server that is away do not pile up', {
      points: 0.05, name: 'piled-up',
    }, waysToPileUp, async (scene, {manners}) => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      story.behave('S2', manners);
      story.act('S1 sends S2 a message of 100 bytes every 2ms', {
        kind: 'send', boxes: ['S1', 'S2'],
      });
      for (let n = 0; n < 70; n++) {
        if (n === 35) story.behave('S2', {});
        story.sendSilently('S1', 'S2', MESSAGE);
        await story.pass(2);
      }
      await story.pass(40);

      await expectBounded(story, 'S2', queuedBytesMax + MESSAGE_BYTES,
        manners.accepts === 'refuses' ? THROWN_AWAY : BOUNDED_WHILE_OPENING);
    });

    scenario('a restarted server sends and receives on new connections', {
      points: 0.05, name: 'restarted',
    }, async scene => {
      const story = new TransportStory(scene, {real: 2});
      story.act('S1 and S2 send each other a message every 7ms', {
        kind: 'send', boxes: ['S1', 'S2'],
      });
      for (let n = 0; n < 40; n++) {
        if (n === 10) await story.crash('S2');
        if (n === 15) story.restart('S2');
        story.sendSilently('S1', 'S2', n);
        if (scene.world.isUp('S2')) story.sendSilently('S2', 'S1', n);
        await story.pass(7);
      }
      await story.pass(20);

      await story.expectHonest('S1', 'S2');
      for (const [server, from] of [['S1', 'S2'], ['S2', 'S1']] as const) {
        const last = (await story.delivered(server)).at(-1);
        const attempts = (await story.seen(from)).events.filter(({kind}) => kind === 'attempt');
        await story.expectNo(server, last?.message === 39 ? undefined : {
          rule: REACHED_AGAIN, what: `${server} never received the last message from ${from}`,
          facts: [
            ...lastFacts(from, attempts),
            {who: 'S2', what: 'was down from t=70ms to t=105ms'},
            {who: server, what: `last received ${words(last?.message)} from ${from}, not 39`},
          ],
          origin: await story.whyNotReached(from, server, {fromMs: 70, untilMs: 105}),
        });
      }
    });

    scenario('unusual messages arrive after a long idle time, while another server is down', {
      points: 0.03, name: 'transport-varied',
    }, scene => runWithValues(scene, {values: AWKWARD_VALUES}, async (current, values) => {
      const story = new TransportStory(current, {real: 3});
      await story.crash('S3');
      for (const silenceMs of [0, SCALES[0]!.outageMs]) {
        await passTime(current.world, silenceMs);
        for (const value of values) {
          for (const to of ['S3', 'S2']) story.send('S1', to, value);
          await story.pass(10);
        }
      }
      await story.pass(100);

      const sent = values.map(value => ({from: 'S1', message: value}));
      await story.expectDelivered('S2', [...sent, ...sent], {
        ...ARRIVES,
        hint: 'Only the first frame of a connection is an introduction. Is every later one ' +
          'delivered, whatever it contains, and however long the connection was silent?',
      });
    }));

    scenario('a server is reached again, however often it has refused', {
      points: 0.02, name: 'transport-never-gives-up',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      const sendEvery = async (times: number, pauseMs: number): Promise<void> => {
        story.act(`S1 sends S2 a message every ${pauseMs}ms`, {kind: 'send', boxes: ['S1', 'S2']});
        for (let n = 0; n < times; n++) {
          story.sendSilently('S1', 'S2', n);
          await story.pass(pauseMs);
        }
      };
      story.behave('S2', {accepts: 'refuses'});
      await sendEvery(260, reconnectMs + 5);

      // A pause may grow with each failure.
      story.behave('S2', {});
      const untilMs = story.nowMs;
      await sendEvery(30, 1_000);

      const came = (await story.connections('S2')).flatMap(({bytes}) => messagesIn(bytes));
      await story.expectNo('S1', came.includes(29) ? undefined : {
        rule: REACHED_AGAIN, what: 'S1 never reached S2 again',
        facts: lastFacts('S1', (await story.seen('S1')).events),
        origin: await story.whyNotReached('S1', 'S2', {fromMs: 0, untilMs}),
      });
    });
  });

  section('the transport', 'servers that are slow', () => {
    scenario('messages for a server that does not read are thrown away', {
      points: 0.1, name: 'slow-reader',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      story.behave('S2', {reads: false});
      story.act('S1 sends S2 a message of 100 bytes every 1ms', {
        kind: 'send', boxes: ['S1', 'S2'],
      });
      for (let n = 0; n < 100; n++) {
        story.sendSilently('S1', 'S2', MESSAGE);
        await story.pass(1);
      }
      story.behave('S2', {reads: true});
      await story.pass(40);
      story.send('S1', 'S2', 'since');
      await story.pass(30);

      await expectBounded(story, 'S2', queuedBytesMax + MESSAGE_BYTES, BOUNDED);
      const came = (await story.connections('S2')).flatMap(({bytes}) => messagesIn(bytes));
      await story.expectNo('S1', came.includes('since') ? undefined : {
        rule: WRITES_AGAIN,
        what: {
          text: 'S1 sent nothing more after S2 began to read again',
          storedAs: 'S1 sent S2 nothing more',
        },
        facts: [{who: 'S2', what: 'reads again', atMs: 100}],
      });
    });

    scenario('a message that is longer than queuedBytesMax still arrives', {
      points: 0.05, name: 'long-message',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      const snapshot = 's'.repeat(3 * queuedBytesMax);
      story.send('S1', 'S2', 'before');
      await story.pass(20);
      story.send('S1', 'S2', snapshot);
      await story.pass(40);

      const [connection] = await story.connections('S2');
      const came = messagesIn(connection?.bytes ?? '');
      await story.expectNo('S1', came.includes(snapshot) ? undefined : {
        rule: SNAPSHOTS_TOO, what: 'S1 never sent a message longer than queuedBytesMax',
        facts: [{who: 'the message', what: `${snapshot.length + 6} bytes with its frame`}],
        origin: story.whyNotWritten('S1', 'S2', 'before'),
      });
      await expectOnWire(story, 'S2', ['before', snapshot]);

      const hello = message({from: 'S2'});
      story.write('S2', await story.open('S2', 'S1'), [hello, message(snapshot)]);
      await story.pass(40);
      await story.expectDelivered('S1', [{from: 'S2', message: snapshot}], SNAPSHOTS_TAKEN);
    });
  });

  section('the transport', 'closing the transport', () => {
    scenario('after close() nothing is delivered, and no connection is left', {
      points: 0.03, name: 'transport-closed',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 3}, {closeInDelivery: 2});
      story.behave('S1', {cuts: false});
      story.send('S1', 'S2', 'hello');
      const first = await story.open('S2', 'S1');
      story.behave('S3', {accepts: {afterMs: 20}});
      story.send('S1', 'S3', 'on its way');
      story.write('S2', first, [{from: 'S2'}, '1', '2', '3', '4'].map(message));
      await story.pass(40);
      const second = await story.open('S2', 'S1');
      story.write('S2', second, [{from: 'S2'}, '5'].map(message));
      const sentAtMs = story.nowMs;
      for (const to of ['S2', 'S4']) story.send('S1', to, 'too late');
      await story.pass(60);

      const wanted = ['1', '2'].map(each => ({from: 'S2', message: each}));
      await story.expectDelivered('S1', wanted, CLOSED);
      const {events} = await story.seen('S1');
      for (const played of ['S2', 'S3', 'S4']) {
        const open = (await story.connections(played)).find(({endedAtMs}) => endedAtMs === null);
        await story.expectNo('S1', open === undefined ? undefined : {
          rule: CLOSED, what: `S1 left a connection with ${played} open`,
          origin: whyLeftOpen(events, {played, connection: open, sentAtMs}),
          facts: [{
            who: played, what: open.openedBy === 'test' ? 'opened it' : 'accepted it',
            atMs: open.atMs,
          }],
        });
      }
    });
  });

  section('the transport', 'closed connections', () => {
    scenario('closed connections are freed from memory', {
      points: 0.02, name: 'connections-forgotten', needsNode: true,
    }, expectForgottenConnections);
  });

  section('the transport', 'random faults', () => {
    scenario('after any fault messages are delivered at most once, in order', {
      points: 0.05, seeds: seedsUpTo(3), name: 'transport-faults',
    }, async scene => {
      const story = new TransportStory(scene, {real: 3});
      const {chance} = scene;
      for (let n = 0; n < 50; n++) {
        const [one, other] = chance.pick(['S1 S2', 'S2 S3', 'S3 S1', 'S2 S1']).split(' ');
        const isUp = (server: string): boolean => scene.world.isUp(server);
        if (isUp(one!)) story.send(one!, other!, {n, padding: 'p'.repeat(chance.between(0, 300))});
        if (chance.happens(0.1)) story.break(one!, other!);
        if (chance.happens(0.08) && isUp('S3')) await story.crash('S3');
        else if (!isUp('S3') && chance.happens(0.3)) story.restart('S3');
        await story.pass(chance.between(0, 15));
      }
      await story.pass(50);

      await story.expectHonest('S1', 'S2', 'S3');
    });
  });
});
