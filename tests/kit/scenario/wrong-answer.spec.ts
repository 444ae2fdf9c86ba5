/**
 * A wrong answer may fit more than one mistake, and its cause must not pick one by chance.
 *
 * Read next: harness/protocols/raft/origins/wrong-answer.ts.
 */
import {expect} from 'chai';
import type {Effect, Input} from '../../../harness/host/box';
import {INITIAL_STATE} from '../../../harness/protocols/raft/cluster/server-view';
import {wrongAnswer} from '../../../harness/protocols/raft/origins/wrong-answer';
import type {Step} from '../../../harness/world/trace';

const DELETE = {session: {clientId: 'ann', serial: 1}, operation: {op: 'delete', key: 'x'}};
const APPEND = {
  session: {clientId: 'bob', serial: 1}, operation: {op: 'append', key: 'x', value: 'a'},
};
const GET = {session: null, operation: {op: 'get', key: 'x'}};

function turn(input: Input, effects: readonly Effect[]): readonly Step[] {
  const at = {sequence: 0, atMs: 0, box: 'S1'};
  return [
    {...at, kind: 'input', input},
    ...effects.map((effect, position): Step => ({...at, kind: 'effect', effect, position})),
  ];
}

describe('the cause of a wrong answer', () => {
  it('names both a repeated delete and a skipped append, if either explains it', () => {
    const log = [DELETE, APPEND, DELETE, APPEND].map(command => ({term: 1, command}));
    const steps = [
      ...turn({kind: 'timer', nowMs: 0}, log.map(({term, command}, n) =>
        ({kind: 'apply', index: n + 1, term, command: JSON.stringify(command)}))),
      ...turn(
        {kind: 'call', nowMs: 0, callId: 1, method: 'request', arguments: JSON.stringify(GET)},
        [{kind: 'result', callId: 1, value: '{"ok":true,"outcome":null}'}]),
    ];
    const view = {
      id: 'S1', isUp: true, incarnation: 0, state: {...INITIAL_STATE, lastApplied: log.length},
      log, applied: [], restoredIndex: 0,
    };

    const origin =
      wrongAnswer({kind: 'safety', rule: 'linearizable-history', claim: ''}, [view], steps);

    expect(origin?.text).to.match(/index 1 and its retry at index 3\. The outcome would be/);
    expect(origin?.functions).to.include.members(['kv-store.apply', 'kv-server.apply']);
  });
});
