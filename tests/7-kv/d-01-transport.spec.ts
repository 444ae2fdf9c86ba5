/**
 * The transport: messages over connections that cut bytes wherever they like.
 *
 * S1 is the student's; the others too, unless a test plays them byte by byte.
 */
import {lab, scenario, section, seedsUpTo, table} from '../../harness/scenario';
import type {Row} from '../../harness/scenario/language';
import type {Json} from '../../harness/raft';
import {announced, broken, message} from '../2-network/frame-stream';
import type {Part} from '../2-network/frame-stream';
import {PARTS, TransportStory} from './d-transport';
import {
  ANY_PIECES, ARRIVES, BY_CONNECTION, COSTS_ITSELF, HEARD_AFTER_REFUSAL, INTRODUCED, NOT_CLOSED,
} from './d-transport-rules';
import {expectOnWire} from './d-wire';

const hello = message({from: 'S2'});

const values: readonly Json[] = [
  {term: 1}, 'ä🚀', null, [], 0, 'x'.repeat(300), {type: 'RequestVote', lastLogTerm: 0}, false,
];

interface BadFrame extends Row {
  readonly bad: readonly Part[];
}

const badFrames: readonly BadFrame[] = [
  {bad: [broken('{"term":')], because: 'incomplete JSON'},
  {bad: [broken('')], because: 'an empty frame'},
  {bad: [broken([0x22, 0xff, 0x22])], because: 'invalid UTF-8'},
  {bad: [message('x'.repeat(PARTS.frameBytesMax))], because: 'a frame longer than frameBytesMax'},
];

interface Introduction extends Row {
  readonly first: Part;
}

const wrongIntroductions: readonly Introduction[] = [
  {first: message({term: 7}), because: 'the first frame is an ordinary message'},
  {first: message({from: 'S9'}), because: 'the name is not in the cluster'},
  {first: message({from: 'S1'}), because: 'the name is the receiver\'s own'},
  {first: message({from: ['S2']}), because: 'the name is not a string'},
  {first: message(null), because: 'the first frame is null'},
  {first: broken('{"from":"S2"'), because: 'the first frame is not JSON'},
];

lab('7d', 'runtime', () => {
  section('the transport', 'messages over connections', () => {
    scenario('messages arrive once, in the order sent', {
      points: 0.1, seeds: seedsUpTo(2), name: 'transport-arrives',
    }, async scene => {
      const story = new TransportStory(scene, {real: 3});
      for (const [n, value] of values.entries()) {
        for (const to of ['S2', 'S3']) story.send('S1', to, {to, n, value});
        story.send('S2', 'S1', value);
        if (n % 3 === 2) await story.pass(3);
      }
      await story.pass(50);

      for (const to of ['S2', 'S3']) {
        const wanted = values.map((value, n) => ({from: 'S1', message: {to, n, value}}));
        await story.expectDelivered(to, wanted, ARRIVES);
      }
      const fromS2 = values.map(value => ({from: 'S2', message: value}));
      await story.expectDelivered('S1', fromS2, ARRIVES);
    });

    scenario('one connection carries all messages, and begins with the sender\'s name', {
      points: 0.1, name: 'transport-wire',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      story.write('S2', await story.open('S2', 'S1'), [hello]);
      for (const value of values) {
        await story.pass(10);
        story.send('S1', 'S2', value);
      }
      await story.pass(20);

      await expectOnWire(story, 'S2', values);
    });

    scenario('messages sent while a connection opens follow the sender\'s name', {
      points: 0.1, name: 'transport-opening',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      // Longer than reconnectMs: the attempt is not over yet.
      story.behave('S2', {accepts: {afterMs: 80}});
      for (const value of values.slice(0, 4)) {
        story.send('S1', 'S2', value);
        await story.pass(20);
      }
      await story.pass(100);

      await expectOnWire(story, 'S2', values.slice(0, 4));
    });

    scenario('the same messages arrive, however the bytes are split into chunks', {
      points: 0.1, seeds: seedsUpTo(4), name: 'transport-pieces',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      const connection = await story.open('S2', 'S1');
      story.write('S2', connection, [hello, ...values.map(message)]);
      await story.pass(30);

      await story.expectDelivered('S1', values.map(value => ({from: 'S2', message: value})),
        ANY_PIECES);
    });
  });

  section('the transport', 'introductions and bad frames', () => {
    scenario('two connections do not mix', {
      points: 0.08, name: 'connections-apart',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 2});
      const byS2 = await story.open('S2', 'S1');
      const byS3 = await story.open('S3', 'S1');
      const [first, second] = halves(message('from S2'));
      story.write('S2', byS2, [hello, first]);
      await story.pass(10);
      story.write('S3', byS3, [message({from: 'S3'}), message('from S3')]);
      await story.pass(10);
      story.write('S2', byS2, [second]);
      await story.pass(10);
      const again = await story.open('S2', 'S1');
      story.write('S2', again, [hello, message('from S2, started anew')]);
      await story.pass(10);

      await story.expectDelivered('S1', [
        {from: 'S3', message: 'from S3'}, {from: 'S2', message: 'from S2'},
        {from: 'S2', message: 'from S2, started anew'},
      ], BY_CONNECTION);
    });

    // A shared decoder spends S3's first half on the third connection's frame. Then it joins the
    // two halves that follow to one valid message.
    scenario('halves of frames from two connections never join', {
      points: 0.02, name: 'halves-apart',
    }, async scene => {
      const story = new TransportStory(scene, {real: 1, played: 2});
      const write = (server: string, connection: number, part: Part): Promise<void> => {
        story.write(server, connection, [part]);
        return story.pass(10);
      };
      const [startOfS2, endOfS2] = halves(message('aaaaaaaaaaaaaa'));
      const [startOfS3, endOfS3] = halves(message('bbbbbbbbbbbbbb'));
      const byS2 = await story.open('S2', 'S1');
      await write('S2', byS2, hello);
      const byS3 = await story.open('S3', 'S1');
      await write('S3', byS3, message({from: 'S3'}));

      await write('S2', await story.open('S2', 'S1'), announced(startOfS3.bytes.length));
      await write('S3', byS3, startOfS3);
      await write('S2', byS2, startOfS2);
      await write('S3', byS3, endOfS3);
      await write('S2', byS2, endOfS2);

      await story.expectDelivered('S1', [
        {from: 'S3', message: 'bbbbbbbbbbbbbb'}, {from: 'S2', message: 'aaaaaaaaaaaaaa'},
      ], BY_CONNECTION);
    });

    table('an invalid frame is skipped, and the next ones are read', {
      points: 0.1, name: 'bad-frame',
    }, badFrames, async (scene, {bad}) => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      const connection = await story.open('S2', 'S1');
      story.write('S2', connection, [hello, message('before'), ...bad, message('behind')]);
      await story.pass(40);
      story.write('S2', connection, [message('later')]);
      await story.pass(20);

      const wanted = ['before', 'behind', 'later'].map(each => ({from: 'S2', message: each}));
      await story.expectDelivered('S1', wanted, COSTS_ITSELF);

      story.behave('S1', {cuts: false});
      story.write('S2', connection, [...bad, message('same piece')]);
      await story.pass(40);
      await story.expectDelivered('S1', [...wanted, {from: 'S2', message: 'same piece'}], {
        ...COSTS_ITSELF,
        hint: 'That message arrived in the same chunk as a bad frame. Does your loop go on with ' +
          'the next frame, or does it return?',
      });
    });

    table('a connection that does not begin with the sender\'s name is closed', {
      points: 0.1, name: 'introduction',
    }, wrongIntroductions, async (scene, {first}) => {
      const story = new TransportStory(scene, {real: 1, played: 1});
      // All in one piece: what follows has arrived before the connection can be closed.
      story.behave('S1', {cuts: false});
      const strange = await story.open('S2', 'S1');
      story.write('S2', strange, [first, message('forged'), hello, message('forged, too')]);
      await story.pass(20);
      const {endedAtMs = null} = (await story.connections('S2'))[strange] ?? {};
      story.write('S2', strange, [hello, message('forged again')]);
      await story.pass(20);
      const known = await story.open('S2', 'S1');
      story.write('S2', known, [hello, message('true')]);
      await story.pass(20);

      await story.expectDelivered('S1', [{from: 'S2', message: 'true'}],
        endedAtMs === null ? INTRODUCED : HEARD_AFTER_REFUSAL);
      await story.expectNo('S1', endedAtMs !== null ? undefined : {
        rule: NOT_CLOSED, what: 'S1 kept a connection open without a valid introduction',
        facts: [{who: 'S1', what: 'has not closed the connection', atMs: story.nowMs}],
      });
    });
  });
});

function halves({bytes}: Part): readonly [first: Part, second: Part] {
  const middle = Math.floor(bytes.length / 2);
  return [{bytes: bytes.subarray(0, middle)}, {bytes: bytes.subarray(middle)}];
}
