/**
 * The protocol of Redis clients: requests out of bytes in any pieces, replies in both versions.
 */
import {expect} from 'chai';
import {encodeReply} from '../../../../../harness/extras/real-cluster/redis/resp-replies';
import type {Reply} from '../../../../../harness/extras/real-cluster/redis/resp-replies';
import {
  ProtocolError, RequestReader,
} from '../../../../../harness/extras/real-cluster/redis/resp-requests';
import type {Words} from '../../../../../harness/extras/real-cluster/redis/resp-requests';
import {VALUE_BYTES_MAX} from '../../../../../harness/extras/real-cluster/redis/value-limit';

const ANY_BYTES = String.fromCharCode(...Array.from({length: 256}, (_, n) => n));

function array(...words: string[]): string {
  return `*${words.length}\r\n${words.map(word => `$${word.length}\r\n${word}\r\n`).join('')}`;
}

/** The requests in these bytes, cut into chunks of this size. */
function requestsIn(bytes: string, chunkBytes = bytes.length): readonly Words[] {
  const requests: Words[] = [];
  const reader = new RequestReader(words => requests.push(words));
  const all = Buffer.from(bytes, 'latin1');
  for (let offset = 0; offset < all.length; offset += chunkBytes) {
    // Memory of its own, as from a socket.
    reader.push(Buffer.from(all.subarray(offset, offset + chunkBytes)));
  }
  return requests;
}

describe('requests of Redis clients', () => {
  const long = 'x'.repeat(70_000);
  const requests = [
    ['SET', 'key', ANY_BYTES], ['PING'], ['GET', ''], ['SET', 'long', long],
    ['ECHO', '*3\r\n$1\r\n'],
  ];

  it('are the same however the stream is cut', () => {
    const stream = requests.map(words => array(...words)).join('');
    for (const size of [1, 2, 3, 7, 64, 1_000, 100_000]) {
      expect(requestsIn(stream, size), `chunks of ${size}`).to.deep.equal(requests);
    }
  });

  it('may be lines that a person types, between arrays too', () => {
    const stream = `PING\r\n${array('GET', 'a')}set a "b \\"c"\n\r\n${array('PING')}`;
    expect(requestsIn(stream, 1))
      .to.deep.equal([['PING'], ['GET', 'a'], ['set', 'a', 'b "c'], ['PING']]);
  });

  const lines: readonly [string, Words][] = [
    ['set a "x\\x41\\x4\\n"', ['set', 'a', 'xAx4\n']],
    ['set a \'x\\\'\\n\'', ['set', 'a', 'x\'\\n']],
    ['set a b"x y"', ['set', 'a', 'bx y']],
    ['set a ""', ['set', 'a', '']],
    ['  get\t a ', ['get', 'a']],
    ['echo \u00c3\u00a0', ['echo', '\u00c3\u00a0']],
  ];
  for (const [line, words] of lines) {
    it(`may be typed: ${line}`, () => {
      expect(requestsIn(`${line}\r\n`)).to.deep.equal([words]);
    });
  }

  it('may come many at once', () => {
    const many = Array.from({length: 1_000}, (_, n) => ['SET', `k${n}`, `v${n}`]);
    expect(requestsIn(many.map(one => array(...one)).join(''))).to.deep.equal(many);
    expect(requestsIn('PING\r\nGET a\r\n\r\nGET \'b c\'\n' + array('GET', 'd')))
      .to.deep.equal([['PING'], ['GET', 'a'], ['GET', 'b c'], ['GET', 'd']]);
  });

  const many = '1'.repeat(70_000);
  /** In Redis's words, except for the last two: there Redis has another limit. */
  const refusals: readonly [string, string][] = [
    ['*1\r\n$abc\r\n', 'invalid bulk length'],
    ['*1\r\n$-1\r\n', 'invalid bulk length'],
    ['*1\r\n$04\r\nPING\r\n', 'invalid bulk length'],
    ['*1\r\n$\r\n', 'invalid bulk length'],
    ['*1\r\n:5\r\n', 'expected \'$\', got \':\''],
    ['*1\r\n*1\r\n$1\r\na\r\n', 'expected \'$\', got \'*\''],
    ['*x\r\n', 'invalid multibulk length'],
    ['*01\r\n', 'invalid multibulk length'],
    ['*99999999999\r\n', 'invalid multibulk length'],
    [`*${many}`, 'too big mbulk count string'],
    [`*1\r\n$${many}`, 'too big bulk count string'],
    [many, 'too big inline request'],
    ['set a "b\r\n', 'unbalanced quotes in request'],
    ['set a "b"c\r\n', 'unbalanced quotes in request'],
    ['set a \'b\\\'\r\n', 'unbalanced quotes in request'],
    [`*2\r\n$1\r\na\r\n$${VALUE_BYTES_MAX + 1}\r\n`,
      `invalid bulk length: at most ${VALUE_BYTES_MAX} bytes are taken`],
    [`*1048577\r\n`, 'invalid multibulk length'],
  ];
  for (const [wrong, reason] of refusals) {
    const shown = JSON.stringify(wrong.slice(0, 20));
    it(`that are none are refused, and those before them are not: ${shown}`, () => {
      for (const before of ['PING\r\n', array('PING')]) {
        const requests: Words[] = [];
        const reader = new RequestReader(one => requests.push(one));
        expect(() => reader.push(Buffer.from(before + wrong, 'latin1')))
          .to.throw(ProtocolError).with.property('message', reason);
        expect(requests).to.deep.equal([['PING']]);
      }
    });
  }

  it('may be empty, and are then no requests', () => {
    expect(requestsIn('*0\r\n*-1\r\n \r\n\nPING\r\n')).to.deep.equal([['PING']]);
  });

  it('may have the longest value there is, and not many of them', () => {
    const value = 'x'.repeat(VALUE_BYTES_MAX);
    const [[, , found = ''] = []] = requestsIn(array('SET', 'a', value), 64 * 1024);
    expect(found === value, 'the value is whole').to.equal(true);
    const fifth = `*5\r\n${`$${value.length}\r\n${value}\r\n`.repeat(4)}$1\r\n`;
    expect(() => requestsIn(fifth)).to.throw(ProtocolError, 'too big a request');
  });
});

describe('replies to Redis clients', () => {
  const cases: readonly [Reply, string, string][] = [
    [null, '$-1\r\n', '_\r\n'],
    ['', '$0\r\n\r\n', '$0\r\n\r\n'],
    ['a\r\nb', '$4\r\na\r\nb\r\n', '$4\r\na\r\nb\r\n'],
    [-7, ':-7\r\n', ':-7\r\n'],
    [{text: 'ab\r\n'}, '$4\r\nab\r\n\r\n', '=8\r\ntxt:ab\r\n\r\n'],
    [{set: [1, 'a']}, '*2\r\n:1\r\n$1\r\na\r\n', '~2\r\n:1\r\n$1\r\na\r\n'],
    [{simple: 'OK'}, '+OK\r\n', '+OK\r\n'],
    [{error: 'ERR two\r\nlines'}, '-ERR two lines\r\n', '-ERR two lines\r\n'],
    [[1, [null], []], '*3\r\n:1\r\n*1\r\n$-1\r\n*0\r\n', '*3\r\n:1\r\n*1\r\n_\r\n*0\r\n'],
    [{map: {a: 1, b: null}}, '*4\r\n$1\r\na\r\n:1\r\n$1\r\nb\r\n$-1\r\n',
      '%2\r\n$1\r\na\r\n:1\r\n$1\r\nb\r\n_\r\n'],
  ];
  for (const [reply, second, third] of cases) {
    it(`${JSON.stringify(reply)} is written in versions 2 and 3`, () => {
      expect(encodeReply(reply, 2)).to.equal(second);
      expect(encodeReply(reply, 3)).to.equal(third);
    });
  }
});
