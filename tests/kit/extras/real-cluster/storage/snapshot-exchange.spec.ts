/**
 * A server takes over the snapshot files of another one whole, or not at all.
 *
 * S2 makes the files, and S1 hears of them.
 * Read next: harness/extras/real-cluster/storage/snapshot-exchange.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {useFakeTimers} from 'sinon';
import type {Configuration} from '../../../../../harness/raft/members';
import type {Json} from '../../../../../harness/raft/messages';
import type {
  Change, SnapshotOrder,
} from '../../../../../harness/extras/real-cluster/storage/filed-snapshots';
import type {StatusNow} from '../../../../../harness/extras/real-cluster/server-status';
import {
  SnapshotExchange,
} from '../../../../../harness/extras/real-cluster/storage/snapshot-exchange';
import {SnapshotFiles} from '../../../../../harness/extras/real-cluster/storage/snapshot-files';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

const STATE = {values: [['a', '1'], ['b', 'ü\n']], count: 2};
const LATER = {values: [['c', '3']], count: 1};

/** S1 with its files, and the folder of S2. */
class World {
  readonly folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-exchange-'));
  readonly mine = path.join(this.folder, 'S1');
  readonly theirs = path.join(this.folder, 'S2');
  readonly orders: SnapshotOrder[] = [];
  readonly sent: (readonly [to: string, message: Json])[] = [];
  readonly delivered: Json[] = [];
  readonly failures: unknown[] = [];
  readonly files: SnapshotFiles;
  readonly exchange: SnapshotExchange;

  constructor(members?: Configuration) {
    for (const folder of [this.mine, this.theirs]) fs.mkdirSync(folder);
    this.files = new SnapshotFiles(this.mine);
    this.exchange = new SnapshotExchange({
      self: 'S1', servers: ['S1', 'S2', 'S3'], files: this.files,
      status: {role: 'follower', members, now: () => { throw new Error('S1 does not lead'); }},
      folderOf: server => path.join(this.folder, server),
      send: (to, message) => { this.sent.push([to, message]); },
      deliver: (_from, message) => { this.delivered.push(message); },
      order: order => { this.orders.push(order); },
      failed: error => { this.failures.push(error); },
    });
  }

  /** S2 has a file. */
  make(index: number, state: Json = STATE): Promise<string> {
    return new SnapshotFiles(this.theirs).save(index, state);
  }

  offer(index: number, file: string): Promise<void> | undefined {
    return this.exchange.receive('S2', {snapshots: 'made', index, file});
  }

  change(file: string, edit: (bytes: Buffer) => Buffer): void {
    const place = path.join(this.theirs, file);
    fs.writeFileSync(place, edit(fs.readFileSync(place)));
  }

  /** The indexes of the snapshots that S1 is to use. */
  get used(): readonly number[] {
    return this.orders.flatMap(order => (order.op === 'useSnapshot' ? [order.index] : []));
  }

  get kept(): readonly string[] {
    return fs.readdirSync(this.mine).sort();
  }
}

const useless: readonly {readonly what: string; spoil(world: World, file: string): void}[] = [
  {what: 'was cut off', spoil: (world, file) => world.change(file, all => all.subarray(0, -3))},
  {what: 'is empty', spoil: (world, file) => world.change(file, () => Buffer.alloc(0))},
  {
    what: 'has grown', spoil: (world, file) =>
      world.change(file, all => Buffer.concat([all, Buffer.from(' ')])),
  },
  {
    what: 'was damaged', spoil: (world, file) => world.change(file, all => {
      all[12]! ^= 1;
      return all;
    }),
  },
  {what: 'is gone', spoil: ({theirs}, file) => fs.unlinkSync(path.join(theirs, file))},
];

describe('servers that share their snapshot files', () => {
  let world: World;
  beforeEach(() => { world = new World(); });
  afterEach(() => {
    expect(world.failures).to.deep.equal([]);
    removeFolder(world.folder);
  });

  it('take over a file that is offered, and use it', async () => {
    const file = await world.make(7);
    await world.offer(7, file);
    expect(world.kept).to.deep.equal([file]);
    expect(world.used).to.deep.equal([7]);
    expect(world.files.take(file)).to.deep.equal(STATE);
  });

  for (const {what, spoil} of useless) {
    it(`do not use a file that ${what}, and take it when it is whole again`, async () => {
      const file = await world.make(7);
      const whole = fs.readFileSync(path.join(world.theirs, file));
      spoil(world, file);
      await world.offer(7, file);
      expect([world.kept, world.used]).to.deep.equal([[], []]);

      fs.writeFileSync(path.join(world.theirs, file), whole);
      await world.offer(7, file);
      expect([world.kept, world.used]).to.deep.equal([[file], [7]]);
    });
  }

  it('copy two files at once, and each of them once', async () => {
    const [first, second] = [await world.make(7), await world.make(8, LATER)];
    await Promise.all([
      world.offer(7, first), world.offer(7, first), world.offer(8, second), world.offer(8, second),
    ]);
    expect(world.kept).to.deep.equal([first, second].sort());
    expect([...world.used].sort()).to.deep.equal([7, 8]);
    expect(world.files.take(first)).to.deep.equal(STATE);
    expect(world.files.take(second)).to.deep.equal(LATER);
  });

  it('save two states at once, and offer both', async () => {
    await Promise.all([
      world.exchange.save({index: 7, state: STATE}), world.exchange.save({index: 8, state: LATER}),
    ]);
    const states = world.kept.map(file => world.files.take(file));
    expect(states).to.have.deep.members([STATE, LATER]);
    expect(world.sent.map(([to]) => to).sort()).to.deep.equal(['S2', 'S2', 'S3', 'S3']);
  });

  it('begin anew after a kill, and keep nothing of what was not finished', async () => {
    const file = await world.make(7);
    const unfinished = [`${file}.new`, 'snapshot-7.new', 'snapshot-7-changes.new'];
    for (const name of unfinished) fs.writeFileSync(path.join(world.mine, name), '{"val');
    world.files.open([]);
    expect(world.kept).to.deep.equal([]);
    await world.offer(7, file);
    expect([world.kept, world.used]).to.deep.equal([[file], [7]]);
  });

  it('get both files of an InstallSnapshot before the message', async () => {
    const [snapshotFile, changesFile] = [await world.make(7), await world.make(7, [])];
    const message = JSON.stringify({type: 'InstallSnapshot', data: {snapshotFile, changesFile}});
    const whole = fs.readFileSync(path.join(world.theirs, changesFile));
    world.change(changesFile, () => Buffer.alloc(0));
    await world.exchange.receive('S2', message);
    expect(world.delivered).to.deep.equal([]);

    fs.writeFileSync(path.join(world.theirs, changesFile), whole);
    await world.exchange.receive('S2', message);
    expect(world.delivered).to.deep.equal([message]);
    expect(world.kept).to.deep.equal([snapshotFile, changesFile].sort());
  });

  it('find the files beside the members of lab 13, and offer none to a spare', async () => {
    const configuration = {voters: ['S1', 'S2'], learners: [], index: 3};
    removeFolder(world.folder);
    world = new World(configuration);
    const snapshotFile = await world.make(7);
    const data = {configuration, service: {snapshotFile}};
    await world.exchange.receive('S2', JSON.stringify({type: 'InstallSnapshot', data}));
    expect(world.kept).to.deep.equal([snapshotFile]);

    await world.exchange.save({index: 8, state: LATER});
    expect(world.sent.map(([to]) => to)).to.deep.equal(['S2']);
  });

  it('save what is applied while they save, until little is missing', async () => {
    const changes: Change[] = [{term: 1, command: 'x'.repeat(300_000)}, {term: 2, command: null}];
    const asked: number[] = [];
    await world.exchange.finish({
      index: 7, file: 'snapshot-7-1-00000000', changesAfter: index => {
        asked.push(index);
        const late: readonly Change[] = asked.length === 2 ? [{term: 2, command: 'late'}] : [];
        changes.push(...late);
        return changes.slice(index - 7);
      },
    });
    expect(asked).to.deep.equal([7, 9]);
    const [finished] = world.orders;
    expect(finished).to.include({op: 'finishSnapshot', index: 10});
    expect(world.files.take(world.kept[0]!)).to.deep.equal(changes);
  });

  it('leave nothing behind if a later snapshot has come meanwhile', async () => {
    await world.exchange.finish({
      index: 7, file: 'snapshot-7-1-00000000', changesAfter: () => undefined,
    });
    expect(world.orders).to.deep.equal([]);
    expect(world.kept).to.deep.equal([]);
  });
});

/** S1 leads, and names the one that makes snapshots each second. */
describe('a leader that wants snapshots', () => {
  let clock: ReturnType<typeof useFakeTimers>;
  let matchIndex: Record<string, number>;
  let commitIndex: number;
  let named: string[];

  beforeEach(() => {
    clock = useFakeTimers({toFake: ['setInterval', 'performance']});
    [matchIndex, commitIndex, named] = [{S2: 0, S3: 0}, 0, []];
    new SnapshotExchange({
      self: 'S1', servers: ['S1', 'S2', 'S3'], files: new SnapshotFiles('unused'),
      status: {role: 'leader', now: () => ({matchIndex, commitIndex}) as StatusNow},
      folderOf: server => server, send: to => { named.push(to); },
      deliver: () => undefined, order: () => undefined, failed: () => undefined,
    }).start();
  });
  afterEach(() => clock.restore());

  /** Those who were named in these seconds, in which only some keep up. */
  function namedIn(seconds: number, ...keepingUp: readonly string[]): readonly string[] {
    named = [];
    for (let n = 0; n < seconds; n++) {
      commitIndex++;
      for (const server of keepingUp) matchIndex[server] = commitIndex;
      clock.tick(1_000);
    }
    return named;
  }

  it('names nobody before somebody has answered', () => {
    expect(namedIn(5)).to.deep.equal([]);
    expect(namedIn(3, 'S3')).to.deep.equal(['S3', 'S3', 'S3']);
  });

  it('stays with a follower that is busy, and leaves one that stands still', () => {
    expect(new Set(namedIn(5, 'S2'))).to.deep.equal(new Set(['S2']));
    expect(new Set(namedIn(15, 'S3')), 'busy').to.deep.equal(new Set(['S2']));
    expect(new Set(namedIn(15, 'S2', 'S3'))).to.deep.equal(new Set(['S2']));
    expect(namedIn(25, 'S3').at(-1), 'stands still').to.equal('S3');
  });
});
