/**
 * Walking through all keys: what SCAN promises, and patterns as Redis reads them.
 */
import {expect} from 'chai';
import {fitsPattern} from '../../../../../harness/extras/real-cluster/redis/glob-pattern';
import {KeySet} from '../../../../../harness/extras/real-cluster/redis/key-set';
import {FakeFrontEnd} from '../fake-front-end';
import {FakeStore} from '../fake-store';

const set = (key: string): object => ({session: null, operation: {op: 'set', key, value: ''}});
const remove = (key: string): object => ({session: null, operation: {op: 'delete', key}});

describe('a walk through all keys', () => {
  it('tells each that stays once, while others come and go and another server answers', () => {
    const servers = [new KeySet(), new KeySet()];
    const apply = (command: object): void => {
      for (const keys of servers) keys.apply(command as never);
    };
    for (let n = 0; n < 1_000; n++) apply(set(`stays${n}`));
    for (let n = 0; n < 300; n++) apply(set(`goes${n}`));
    const found: string[] = [];
    let [cursor, step] = [0, 0];
    do {
      const listed = servers[step % 2]!.listFrom(cursor, 7)!;
      expect(listed.keys.length).to.be.lessThan(10);
      found.push(...listed.keys);
      cursor = listed.next;
      apply(remove(`goes${step}`));
      apply(set(`comes${step++}`));
    } while (cursor !== 0);
    const stayed = found.filter(key => key.startsWith('stays'));
    expect(stayed).to.have.length(1_000);
    expect(new Set(found).size).to.equal(found.length);
  });

  for (const count of [9_000, 20_000]) {
    it(`tells all of ${count} keys that were in a snapshot, and those that came after`, () => {
      const before = new KeySet();
      for (let n = 0; n < count; n++) before.apply(set(`"k"${n}`) as never);
      before.apply(remove('"k"0') as never);
      const after = new KeySet();
      after.restore(JSON.parse(JSON.stringify(before.all())) as ReturnType<KeySet['all']>);
      expect([after.count, after.characters]).to.deep.equal([before.count, before.characters]);
      for (const key of ['"k"0', '"k"1', 'new']) after.apply(set(key) as never);
      after.apply(remove('"k"2') as never);
      expect(after.count).to.equal(count);
      const expected = Array.from({length: count}, (_, n) => (n === 2 ? 'new' : `"k"${n}`));
      expect(new Set(after.listFrom(0, Infinity)!.keys)).to.deep.equal(new Set(expected));
    });
  }

  it('is what clients ask for with SCAN, KEYS, TYPE, TTL and MGET', async () => {
    const server = new FakeFrontEnd();
    server.store = new FakeStore([['user:1', 'ann']]);
    const cases = [
      ['SCAN 0', '*2\r\n$1\r\n0\r\n*1\r\n$6\r\nuser:1\r\n'],
      ['SCAN 0 MATCH x* COUNT 100', '*2\r\n$1\r\n0\r\n*0\r\n'],
      ['SCAN 0 TYPE hash', '*2\r\n$1\r\n0\r\n*0\r\n'],
      ['SCAN x', '-ERR invalid cursor\r\n'], ['SCAN 0 COUNT 0', '-ERR syntax error\r\n'],
      ['KEYS user:?', '*1\r\n$6\r\nuser:1\r\n'], ['RANDOMKEY', '$6\r\nuser:1\r\n'],
      ['TYPE user:1', '+string\r\n'], ['TYPE none', '+none\r\n'],
      ['TTL user:1', ':-1\r\n'], ['PTTL none', ':-2\r\n'],
      ['MGET user:1 none', '*2\r\n$3\r\nann\r\n$-1\r\n'],
    ] as const;
    for (const [request, reply] of cases) {
      expect(await server.reply(...request.split(' ')), request).to.equal(reply);
    }
  });
});

describe('a pattern of Redis', () => {
  const cases = [
    ['h?llo', 'hello', 'hllo'], ['h*llo', 'heeello', 'hell'], ['h[ae]llo', 'hallo', 'hillo'],
    ['h[^e]llo', 'hallo', 'hello'], ['h[a-c]llo', 'hbllo', 'hdllo'], ['a\\*', 'a*', 'ab'],
    ['*a*b', 'xaxaxb', 'xbxa'], ['', '', 'a'], ['a.c', 'a.c', 'abc'],
  ] as const;
  for (const [pattern, fits, other] of cases) {
    it(`${pattern} fits "${fits}" and not "${other}"`, () => {
      expect(fitsPattern(pattern)(fits)).to.equal(true);
      expect(fitsPattern(pattern)(other)).to.equal(false);
    });
  }
});
