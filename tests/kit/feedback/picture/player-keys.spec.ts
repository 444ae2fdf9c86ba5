/** The table of keys that all players share. */
import {expect} from 'chai';
import {PLAYER_KEYS} from '../../../../harness/feedback/picture/player-keys';
import type {KeyRow, PlayerActions} from '../../../../harness/feedback/picture/player-keys';

describe('the keys of the players', () => {
  const rows = Object.values<KeyRow>(PLAYER_KEYS);

  it('have one meaning each', () => {
    const keys = rows.flatMap(row => row.keys);
    expect(keys).to.deep.equal([...new Set(keys)]);
  });

  it('call only the action that their row says they need', () => {
    for (const row of rows) {
      const called = new Set<string | symbol>();
      const player = new Proxy({} as PlayerActions, {get: (_all, name) => () => called.add(name)});
      for (const key of row.keys) row.act(player, key);
      expect([...called], row.does).to.deep.equal([row.needs]);
    }
  });
});
