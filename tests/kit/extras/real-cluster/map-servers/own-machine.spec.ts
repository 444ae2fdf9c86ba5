/** The order of a real server's inputs and effects, with a box and a disk that the test plays. */
import {expect} from 'chai';
import type {Effect, Input} from '../../../../../harness/host/box';
import {OwnMachine} from '../../../../../harness/extras/real-cluster/map-servers/own-machine';
import {SeenStatus} from '../../../../../harness/extras/real-cluster/map-servers/seen-status';
import {eventually} from '../../../waiting';

const SYNC: Effect = {kind: 'sync'};
const send = (message: string, to = 'S2'): Effect => ({kind: 'send', to, message});
const state = (fields: object): Effect =>
  ({kind: 'changed', fields: JSON.stringify(fields), log: null});

/** Each message names the effects that answer it. */
class PlayedServer {
  readonly done: string[] = [];
  readonly status = new SeenStatus('S1');
  readonly machine: OwnMachine;
  finishSaving: ((error?: Error) => void) | undefined;

  constructor(private readonly effectsByMessage: Readonly<Record<string, readonly Effect[]>>) {
    const note = (text: string): void => { this.done.push(text); };
    const save = (text: string): Promise<void> => new Promise((resolve, reject) => {
      note(text);
      this.finishSaving = error => (error === undefined ? resolve() : reject(error));
    });
    this.machine = new OwnMachine({
      box: {
        spec: {id: 'S1', program: '', modules: {}},
        host: {newBox: () => 0, step: ([item]) => [this.answer(item!.input)]},
      },
      servers: ['S1', 'S2', 'S3'],
      disk: {records: [], append: note, sync: () => save('sync'), rewrite: () => save('rewrite')},
      service: {
        apply: index => note(`apply ${index}`),
        restore: index => note(`restore ${index}`),
        giveUp: () => note('give up'),
      },
      status: this.status, now: () => 0, log: note,
      send: (_to, message) => note(`send ${message}`),
      failed: error => note(`failed: ${(error as Error).message}`),
    });
  }

  async receive(...messages: readonly string[]): Promise<void> {
    await this.machine.boot();
    for (const message of messages) this.machine.receive('S2', message);
    this.machine.begin();
  }

  /** Waits for this step, and for some turns in which nothing more may happen. */
  async reaches(step: string): Promise<readonly string[]> {
    await eventually(step, () => this.done.some(text => text.startsWith(step)));
    for (let turn = 0; turn < 5; turn++) await new Promise(setImmediate);
    return this.done.splice(0);
  }

  private answer(input: Input): readonly Effect[] {
    if (input.kind === 'boot') return [];
    const name = input.kind === 'receive' ? input.message : input.kind;
    this.done.push(`input ${name}`);
    return this.effectsByMessage[name] ?? [];
  }
}

describe('a server of lab 12 on real time', () => {
  for (const saving of [SYNC, {kind: 'rewrite', records: []} as const]) {
    it(`lets nothing overtake a ${saving.kind}`, async () => {
      const apply: Effect = {kind: 'apply', index: 1, term: 0, command: 'null'};
      const server = new PlayedServer(
        {a: [send('early'), {kind: 'append', record: 'record'}, saving, send('late'), apply]});
      await server.receive('a', 'b');
      expect(await server.reaches(saving.kind))
        .to.deep.equal(['input a', 'send early', 'record', saving.kind]);
      server.finishSaving!();
      expect(await server.reaches('input b')).to.deep.equal(['send late', 'apply 1', 'input b']);
    });
  }

  it('does nothing more after its disk has failed', async () => {
    const server = new PlayedServer({a: [SYNC, send('late')]});
    await server.receive('a', 'b');
    await server.reaches('sync');
    server.finishSaving!(Object.assign(new Error('no space'), {code: 'ENOSPC'}));
    const done = await server.reaches('failed');
    expect(done).to.have.length(1);
    expect(done[0]).to.include('the disk is full');
  });

  it('forgets a timer that has run out, if an earlier input sets another', async () => {
    const server = new PlayedServer({
      a: [{kind: 'arm', atMs: 0}],
      b: [{kind: 'arm', atMs: null}],
      c: [{kind: 'arm', atMs: 0}],
    });
    await server.receive('a', 'b', 'c');
    expect(await server.reaches('input timer'))
      .to.deep.equal(['input a', 'input b', 'input c', 'input timer']);
  });

  it('loses the oldest messages of a sender that floods it, and no other sender\'s', async () => {
    const server = new PlayedServer({});
    server.machine.receive('S3', 'other');
    await server.receive(...Array.from({length: 1_000}, (_, n) => String(n)));
    const done = await server.reaches('input 999');
    expect(done.slice(0, 2)).to.deep.equal(['input other', 'input 899']);
  });

  it('gets the messages that it sends to itself', async () => {
    const server = new PlayedServer({a: [send('b', 'S1')]});
    await server.receive('a');
    expect(await server.reaches('input b')).to.deep.equal(['input a', 'input b']);
  });

  for (const next of [{isLeader: false}, {term: 2}]) {
    it(`gives up its commands when its term as leader ends: ${JSON.stringify(next)}`, async () => {
      const server = new PlayedServer(
        {a: [state({term: 1, isLeader: true})], b: [state({commitIndex: 3})], c: [state(next)]});
      await server.receive('a', 'b', 'c');
      expect(await server.reaches('give up'))
        .to.deep.equal(['input a', 'input b', 'input c', 'give up']);
    });
  }

  it('names a leader only while it is heard in the current term', () => {
    const status = new SeenStatus('S1');
    const leaderAfter = (act: () => void): string | null => {
      act();
      return status.leaderId;
    };
    expect([
      leaderAfter(() => status.heard('S2', 2)),
      leaderAfter(() => status.changed('{"term":2,"isLeader":false}', null)),
      leaderAfter(() => status.heard('S3', 1)),
      leaderAfter(() => status.lost('S2')),
      leaderAfter(() => status.heard('S2', 2)),
      leaderAfter(() => status.changed('{"term":3}', null)),
      leaderAfter(() => status.changed('{"isLeader":true}', null)),
    ]).to.deep.equal([null, 'S2', 'S2', null, 'S2', null, 'S1']);
  });
});
