/**
 * Shards as ranges of slots, and questions that may come into the log of a group.
 */
import {expect} from 'chai';
import {questionIn} from '../../../../../harness/extras/real-cluster/shards/group-questions';
import {shardOfKey, SHARDS, slotsOf} from '../../../../../harness/extras/real-cluster/shards/slots';

describe('shards of a real cluster', () => {
  it('have all slots between them, and each slot once', () => {
    const ranges = Array.from({length: SHARDS}, (_, shard) => slotsOf([shard])).flat();
    let next = 0;
    for (const [first, last] of ranges) {
      expect(first).to.equal(next);
      expect(last).to.be.within(first + 1_364, first + 1_365);
      next = last + 1;
    }
    expect(next).to.equal(16_384);
  });

  it('make one range where they are neighbours', () => {
    expect(slotsOf([0, 1, 2, 11])).to.deep.equal([[0, 4_095], [15_019, 16_383]]);
    expect(slotsOf([])).to.deep.equal([]);
  });

  it('have the keys of their slots', () => {
    // Redis's own example: the slot of "foo" is 12182.
    expect(shardOfKey('foo')).to.equal(8);
    expect(slotsOf([8])[0]).to.satisfy(([first, last]: [number, number]) =>
      first <= 12_182 && 12_182 <= last);
    expect(shardOfKey('{foo}bar')).to.equal(8);
  });
});

describe('a question to a real group', () => {
  const session = {clientId: 'C1', serial: 1};
  const get = {op: 'get', key: 'foo'};
  const shards = Array.from({length: SHARDS}, () => 'G1');
  const configurations = {current: {number: 1, shards}, next: null};

  for (const question of [
    {type: 'Read'},
    {type: 'Write', value: configurations, version: 0},
    {type: 'Do', shard: 8, session, operation: get},
    {type: 'Do', shard: 8, session: null, operation: {op: 'set', key: 'foo', value: ''}},
    {type: 'Freeze', shard: 11, number: 2},
    {type: 'Install', shard: 0, number: 2, data: {values: {}}},
    {type: 'Drop', shard: 0, number: 2},
  ]) {
    it(`may be ${JSON.stringify(question)}`, () => {
      expect(questionIn(JSON.stringify(question))).to.deep.equal(question);
    });
  }

  for (const [text, why] of [
    ['{', /is JSON$/],
    ['null', /no group understands/],
    ['{"type":"toString"}', /no group understands/],
    [{type: 'Do', shard: 7, session, operation: get}, /this key is not in shard 7/],
    [{type: 'Do', shard: 8, session: {clientId: 'C1'}, operation: get}, /no group understands/],
    [{type: 'Do', shard: 8, session, operation: {op: 'incr', key: 'foo'}}, /no group understands/],
    [{type: 'Do', shard: 8, session, operation: {op: 'set', key: 'foo'}}, /no group understands/],
    [{type: 'Freeze', shard: 12, number: 2}, /no group understands/],
    [{type: 'Freeze', shard: 1.5, number: 2}, /no group understands/],
    [{type: 'Freeze', shard: 1, number: '2'}, /no group understands/],
    [{type: 'Install', shard: 1, number: 2, data: null}, /no group understands/],
    [{type: 'Write', value: {current: {number: 1, shards: []}, next: null}, version: 0},
      /no group understands/],
    // Only the server itself asks this.
    [{type: 'CountKeys'}, /no group understands/],
  ] as const) {
    const shown = typeof text === 'string' ? text : JSON.stringify(text);
    it(`may not be ${shown}`, () => {
      expect(() => questionIn(shown)).to.throw(why);
    });
  }
});
