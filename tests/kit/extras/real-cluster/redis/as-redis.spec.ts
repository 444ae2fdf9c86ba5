/**
 * Whole conversations, answered to the letter as Redis 7.0.15 in cluster mode answered them.
 *
 * Where this store cannot do what Redis does, the spec says so: transactions, expiry.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {VALUE_BYTES_MAX} from '../../../../../harness/extras/real-cluster/redis/value-limit';
import {FakeFrontEnd} from '../fake-front-end';
import {FakeStore} from '../fake-store';

const NO_NUMBER = '-ERR value is not an integer or out of range\r\n';
const OVERFLOW = '-ERR increment or decrement would overflow\r\n';
const OK = '+OK\r\n';

type Conversation = readonly (readonly [request: string, reply: string])[];

describe('Redis clients are answered as by Redis', () => {
  let server: FakeFrontEnd;

  beforeEach(() => {
    server = new FakeFrontEnd();
    server.store = new FakeStore();
  });

  /** Words are parted by one blank; `''` is the empty word. */
  async function expectReplies(conversation: Conversation): Promise<void> {
    for (const [request, reply] of conversation) {
      const words = request.split(' ').map(word => (word === '\'\'' ? '' : word));
      expect(await server.reply(...words), request).to.equal(reply);
    }
  }

  for (const text of ['007', '+7', '-0', '\'\'', '7.0', '0x7', '1e3', '9223372036854775808']) {
    it(`when they count and the value is ${text}: it is no number`, () =>
      expectReplies([[`set n ${text}`, OK], ['incr n', NO_NUMBER], ['decrby n 5', NO_NUMBER]]));
  }

  it('when they count with blanks around a number', async () => {
    for (const text of [' 7', '7 ', '7\n']) {
      await server.reply('set', 'n', text);
      expect(await server.reply('incr', 'n'), JSON.stringify(text)).to.equal(NO_NUMBER);
    }
  });

  it('when they count to the ends of 64 bits', () => expectReplies([
    ['incr n', ':1\r\n'],
    ['set n 9223372036854775806', OK], ['incr n', ':9223372036854775807\r\n'],
    ['incr n', OVERFLOW], ['decrby n -1', OVERFLOW], ['get n', '$19\r\n9223372036854775807\r\n'],
    ['set n -9223372036854775808', OK], ['decr n', OVERFLOW],
    ['incrby n 9223372036854775807', ':-1\r\n'],
    ['decrby n -9223372036854775808', '-ERR decrement would overflow\r\n'],
  ]));

  it('when they count by what is no number', () => expectReplies([
    ['set n 5', OK], ['incrby n +1', NO_NUMBER], ['incrby n 01', NO_NUMBER],
    ['incrby n 99999999999999999999', NO_NUMBER], ['incrby n \'\'', NO_NUMBER],
    ['decrby n x', NO_NUMBER], ['get n', '$1\r\n5\r\n'],
  ]));

  it('when they log in', () => expectReplies([
    ['auth default x', OK],
    ['auth other x', '-WRONGPASS invalid username-password pair or user is disabled.\r\n'],
    ['auth x', '-ERR AUTH <password> called without any password configured for the default ' +
      'user. Are you sure your configuration is correct?\r\n'],
    ['auth a b c', '-ERR syntax error\r\n'],
    ['hello 2 auth other x',
      '-WRONGPASS invalid username-password pair or user is disabled.\r\n'],
    ['hello 2 auth x', '-ERR Syntax error in HELLO option \'auth\'\r\n'],
    ['hello 2 nonsense', '-ERR Syntax error in HELLO option \'nonsense\'\r\n'],
    ['hello x', '-ERR Protocol version is not an integer or out of range\r\n'],
    ['hello 4', '-NOPROTO unsupported protocol version\r\n'],
  ]));

  it('when they log in and choose a name in one word', async () => {
    expect(await server.reply('hello', '3', 'AUTH', 'default', 'x', 'SETNAME', 'me'))
      .to.match(/^%7\r\n/);
    expect(await server.reply('client', 'getname')).to.equal('$2\r\nme\r\n');
  });

  it('when they set with options', () => expectReplies([
    ['set a b keepttl', OK], ['set a c nx get', '$1\r\nb\r\n'], ['set a c nx nx', '$-1\r\n'],
    ['set a c foo', '-ERR syntax error\r\n'], ['set a c nx xx', '-ERR syntax error\r\n'],
    ['get a', '$1\r\nb\r\n'], ['exists a a b', ':2\r\n'], ['del a a', ':1\r\n'],
  ]));

  it('when they choose a database', () => expectReplies([
    ['select 0', OK], ['select 1', '-ERR SELECT is not allowed in cluster mode\r\n'],
    ['select x', NO_NUMBER],
  ]));

  it('when they speak version 3: maps, sets and texts', async () => {
    await server.reply('hello', '3');
    expect(await server.reply('cluster', 'slots')).to.match(/\$40\r\n[0-9a-f]{40}\r\n%0\r\n/);
    expect(await server.reply('command', 'info', 'get')).to.match(/:2\r\n~1\r\n\+readonly\r\n/);
    expect(await server.reply('info', 'cluster'))
      .to.equal('=34\r\ntxt:# Cluster\r\ncluster_enabled:1\r\n\r\n');
    for (const words of [['cluster', 'nodes'], ['cluster', 'info'], ['client', 'list']]) {
      expect(await server.reply(...words), words.join(' ')).to.match(/^=\d+\r\ntxt:/);
    }
  });

  it('when they want a transaction, except that it is refused, whatever is in it', async () => {
    const refused = '-ERR this store has no transactions: nothing between MULTI and EXEC is ' +
      'carried out\r\n';
    await expectReplies([
      ['set a 1', OK], ['multi', OK], ['set a 2', refused], ['get a', refused],
      ['multi', '-ERR MULTI calls can not be nested\r\n'],
      ['exec', '-EXECABORT Transaction discarded because of previous errors.\r\n'],
      ['get a', '$1\r\n1\r\n'], ['exec', '-ERR EXEC without MULTI\r\n'],
      ['multi', OK], ['del a', refused], ['discard', OK], ['get a', '$1\r\n1\r\n'],
      ['discard', '-ERR DISCARD without MULTI\r\n'], ['multi', OK], ['exec', '*0\r\n'],
      ['multi', OK], ['reset', '+RESET\r\n'], ['get a', '$1\r\n1\r\n'], ['unwatch', OK],
    ]);
    expect(await server.reply('watch', 'a')).to.match(/^-ERR this store has no transactions/);
  });

  it('when they send a transaction in one go', async () => {
    server.sendBytes('MULTI\r\nSET a 2\r\nNONSENSE\r\nEXEC\r\nGET a\r\n');
    expect(await server.replies())
      .to.match(/^\+OK\r\n-ERR this .*\r\n-ERR unknown .*\r\n-EXECABORT .*\r\n\$-1\r\n$/);
  });

  it('when they count the keys', () => expectReplies([
    ['dbsize', ':0\r\n'], ['set a 1', OK], ['set b 1', OK], ['set a 2', OK], ['dbsize', ':2\r\n'],
    ['dbsize x', '-ERR wrong number of arguments for \'dbsize\' command\r\n'],
  ]));

  it('when they want a key to expire, except that they learn why not', async () => {
    expect(await server.reply('set', 'a', 'b', 'px', '5')).to.match(/keys do not expire/);
  });

  it('when they ask for the longest value', async () => {
    const limit = String(VALUE_BYTES_MAX);
    expect(await server.reply('config', 'get', 'proto-max-bulk-len'))
      .to.equal(`*2\r\n$18\r\nproto-max-bulk-len\r\n$${limit.length}\r\n${limit}\r\n`);
    const readme = fs.readFileSync(path.join(root, 'docs/cluster.md'), 'utf8');
    expect(readme).to.include(`each at most ${VALUE_BYTES_MAX / 2 ** 20} MiB`);
  });

  it('when they quit: nothing behind it is carried out', async () => {
    server.sendBytes('SET a 1\r\nQUIT\r\nSET a 2\r\n*1\r\n$abc\r\n');
    expect(await server.replies()).to.equal('+OK\r\n+OK\r\n');
    expect(server.hasEnded).to.equal(true);
    expect(server.store!.perform({op: 'get', key: 'a'})).to.equal('1');
  });
});

describe('a client that cannot be understood', () => {
  let server: FakeFrontEnd;

  beforeEach(() => {
    server = new FakeFrontEnd();
    server.store = new FakeStore();
  });

  it('is told once, and what it goes on sending is thrown away', async () => {
    server.sendBytes(`SET a 1\r\n*3\r\n$3\r\nSET\r\n$1\r\nb\r\n$${VALUE_BYTES_MAX + 1}\r\n`);
    for (let chunk = 0; chunk < 5; chunk++) server.sendBytes('x\r\nSET a 2\r\n');
    expect(await server.replies()).to.equal('+OK\r\n-ERR Protocol error: invalid bulk length: ' +
      `at most ${VALUE_BYTES_MAX} bytes are taken\r\n`);
    expect(server.hasEnded).to.equal(true);
    expect(server.store!.perform({op: 'get', key: 'a'})).to.equal('1');
  });

  const browsers: Readonly<Record<string, string>> = {
    'a form': 'POST / HTTP/1.1\r\nHost: 127.0.0.1:7001\r\n\r\nSET a web\r\n',
    'a form with an array in it':
      'POST / HTTP/1.1\r\nHost: x\r\n\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$3\r\nweb\r\n',
    'an address': 'GET / HTTP/1.1\r\nHost: x\r\n\r\nSET a web\r\n',
    'a method that is a command': 'SET /a HTTP/1.1\r\nHost: x\r\n\r\n',
    'a question before a request': 'OPTIONS * HTTP/1.1\r\nHost: x\r\n\r\n',
    'only a header': 'host: x\r\nSET a web\r\n',
    'an array with such a command': '*2\r\n$4\r\npost\r\n$1\r\n/\r\nSET a web\r\n',
    'HTTP/2': 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n',
    'TLS': '\u0016\u0003\u0001\u0002\u0000\u0001\nSET a web\r\n',
    'TLS, cut short': '\u0016',
  };
  for (const [what, bytes] of Object.entries(browsers)) {
    it(`and may be a web page's browser is cut off: ${what}`, async () => {
      server.sendBytes(bytes);
      expect(await server.replies()).to.equal('');
      expect(server.isBrokenOff).to.equal(true);
      expect(server.browsersRefused).to.equal(1);
      for (const key of ['a', '/a']) {
        expect(server.store!.perform({op: 'get', key}), key).to.equal(null);
      }
    });
  }

  it('is not every value that looks like a browser', async () => {
    expect(await server.reply('SET', '/a', 'HTTP/1.1')).to.equal('+OK\r\n');
    expect(await server.reply('SET', 'POST', 'Host: x')).to.equal('+OK\r\n');
  });
});
