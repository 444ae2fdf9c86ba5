/** "Run my code" with a student's own timing.ts: elections, waits, links and reports. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {readStory} from '../../../../../harness/protocols';
import {findSubject} from '../../../../../harness/scenario/subject';
import type {Subject} from '../../../../../harness/scenario/subject';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {addressOf} from '../../../../../harness/tutor/play/address';
import {filesOfAlternative} from '../../../alternatives/all-alternatives';
import {layOver} from '../../../mutants/lay-over';
import {mutantsOf} from '../../../mutants/mutants-of';
import {writeShortWaySolution} from '../../../feedback/progress/short-way-solution';
import {Visitor, cutOff} from './live-visitor';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const ELECTION_MS_MAX = 3_000;
const TIMERS = 'the servers have their own timers: election 150 ms, heartbeat 50 ms, RPC 100 ms';

describe('the front page\'s cluster with a student\'s own timers', () => {
  const host = new InProcessHost();
  const visit = (code: Subject, seed?: number) => new Visitor(host, code).beginWithOwnTimers(seed);
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-own-timers-'));
    writeShortWaySolution(folder);
  });
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  const solutions: Record<string, () => Subject> = {
    'the short way': () => findSubject(folder),
    'the reference': () => findSubject('reference'),
    'a ticker': () => alternative('ticker'),
    'async code': () => alternative('async-everywhere'),
  };
  for (const [name, findCode] of Object.entries(solutions)) {
    it(`survives a crash, a split and a full restart, and a link repeats it: ${name}`, async () => {
      const visitor = await visit(findCode());
      await breakAndWrite(visitor);
      expect(visitor.frame).to.include({timers: 'own', hasEnded: false});
      expect(visitor.frame.report).to.equal(undefined);
      expect(visitor.frame.safety).to.eql({confirmedWrites: 4, harm: [], hasLostWrite: false});
      await visitor.wait(-333);
      const guest = new Visitor(host, findCode());
      await guest.send({kind: 'open', address: await visitor.link()});
      expect(guest.sight).to.deep.equal(visitor.sight);
    });
  }

  it('opens shortly before the first election, and the seed chooses the candidate', async () => {
    const candidates = new Set<string>();
    for (const seed of [1, 2, 3, 4]) {
      const visitor = await visit(alternative('ticker'), seed);
      expect((await visitor.wait(39)).commentary.sentences).to.deep.equal([]);
      await visitor.wait(1);
      candidates.add(visitor.messages[0]!.flight.from);
    }
    expect(candidates.size).to.be.above(1);
  });

  it('draws the same timers, however many frames were asked for', async () => {
    for (const code of [findSubject('reference'), alternative('ticker')]) {
      const visitor = await visit(code);
      for (let ms = 0; ms < 250; ms++) {
        await visitor.wait(1);
        await visitor.act('heal S1 and S2');
      }
      const guest = new Visitor(host, code);
      await guest.send({kind: 'open', address: await visitor.link()});
      expect(guest.sight).to.deep.equal(visitor.sight);
    }
  });

  it('tells that a write waits for a heartbeat, but only if it does', async () => {
    const writeOnce = async (code: Subject) => {
      const visitor = await visit(code);
      await visitor.act(`submit x=1 to ${await findLeader(visitor)}`);
      return (await visitor.wait(50)).commentary;
    };
    const slow = await writeOnce(findSubject(folder));
    expect(slow.wait).to.include({write: 'x=1', isForTimer: true});
    expect(slow.sentences.map(({text}) => text).join(' '))
      .to.include(`when its timer fires. The write has waited ${slow.wait!.waitedMs} ms.`);
    const quick = await writeOnce(findSubject('reference'));
    expect(quick.wait).to.include({waitedMs: 0, isForTimer: false});
  });

  describe('reports', () => testReports(visit));
  describe('in a link', () => testLinks(host));
});

function alternative(name: string): Subject {
  return {...findSubject('reference'), overlay: filesOfAlternative(`6-timing/${name}`)};
}

/** Waits until a server has led for a round trip. The latest term counts. */
async function findLeader(visitor: Visitor, {except = ''} = {}): Promise<string> {
  for (let ms = 0; ms < ELECTION_MS_MAX; ms += 10) {
    const {atMs, timeline} = await visitor.wait(10);
    const span = timeline.spans.findLast(({look, toMs}) => look === 'leading' && !toMs);
    if (span !== undefined && span.box !== except && atMs - span.fromMs > 50) return span.box;
  }
  return expect.fail(visitor.frame.remark ?? 'no server has become the leader');
}

async function breakAndWrite(visitor: Visitor): Promise<void> {
  const write = async (command: string, except = '') => {
    const leader = await findLeader(visitor, {except});
    await visitor.act(`submit ${command} to ${leader}`, 'run for 200 ms');
    return leader;
  };
  const first = await write('x=1');
  await visitor.act(`crash ${first}`);
  const second = await write('y=2');
  await visitor.act(`start ${first}`, ...cutOff(second), `submit lost=0 to ${second}`);
  await write('z=3', second);
  await visitor.act(...SERVERS.map(server => `crash ${server}`), ...cutOff(second, 'heal'));
  await visitor.act(...SERVERS.map(server => `start ${server}`));
  await write('x=4');
}

function editTiming(name: string, find: string, replace: string): Subject {
  const [mutant] = mutantsOf(6, 'timing.ts', {
    [`live-${name}`]:
      {mistake: name, harms: 'progress', edits: [[find, replace]], caughtBy: [], says: /./},
  });
  return layOver(mutant!);
}

function testReports(visit: (code: Subject) => Promise<Visitor>): void {
  it('an error in a timer with its line, and not before it has happened', async () => {
    const find = '    this.server.startElection();';
    const visitor = await visit(editTiming('throws', find, '    throw new Error(\'oh\');'));
    expect(visitor.frame.report).to.equal(undefined);
    const {report, remark, hasEnded} = await visitor.wait(100);
    expect(hasEnded).to.equal(true);
    expect(remark).to.match(/timing\.ts:\d+/);
    expect(report).to.include('throw new Error(\'oh\');');
  });

  it('an error at the start', async () => {
    const find = '  start(): void {';
    const {frame} = await visit(editTiming('stillborn', find, `${find} throw new Error('oh');`));
    expect(frame.hasEnded).to.equal(true);
    expect(frame.report).to.include('at Timing.start');
  });

  it('a flood of messages, which endangers no write', async () => {
    const find = '  resultsReceived(from: ServerId): void {';
    const answersAll = `${find} this.server.sendHeartbeat(from);`;
    const visitor = await visit(editTiming('answers-all', find, answersAll));
    const {report, safety, hasEnded} = await visitor.wait(3_000);
    expect(hasEnded).to.equal(true);
    expect(report).to.match(/reacts to every answer.*Hint +Does resultsReceived send only if/s);
    expect(safety.brokenRule).to.equal(undefined);
  });

  it('a broken rule, and goes on', async () => {
    const find = '  entriesAppended(): void {';
    const commitsAtOnce = `${find}
    Object.assign(this.server.state, {commitIndex: this.server.state.log.lastIndex});`;
    const visitor = await visit(editTiming('commits-at-once', find, commitsAtOnce));
    const leader = await findLeader(visitor);
    const before = visitor.frame.atMs;
    await visitor.act(...cutOff(leader), `submit x=1 to ${leader}`);
    const {report, safety, hasEnded} = await visitor.wait(100);
    expect(hasEnded).to.equal(false);
    expect(safety.brokenRule).to.include('majority');
    expect(report).to.include('Why it matters');
    expect(report).to.match(/={6} +submit/).and.not.match(/test: |README\.md/);
    expect((await visitor.send({kind: 'show', atMs: before})).report).to.equal(undefined);
  });
}

function testLinks(host: InProcessHost): void {
  const link = (...lines: string[]) => addressOf(readStory([...lines, 'run for 9 ms'].join('\n')));
  const open = (visitor: Visitor, address: string) => visitor.send({kind: 'open', address});

  it('is not for the model, which keeps its run', async () => {
    const visitor = await new Visitor(host).begin();
    const before = await visitor.link();
    const frame = await open(visitor, link('lab 6, 5 servers', `${TIMERS}, seed 1`));
    expect(frame.needsOwnCode).to.equal(true);
    expect(await visitor.link()).to.equal(before);
  });

  it('is refused with another lab, the model, or timers that are too fast to watch', async () => {
    const addresses = [
      link('lab 6, 5 servers'),
      link('lab 7, 5 servers', `${TIMERS}, seed 1`),
      link('lab 6, 5 servers', `${TIMERS}, seed 1`, 'the servers are the model'),
      link('lab 6, 5 servers', `${TIMERS.replace('heartbeat 50', 'heartbeat 1')}, seed 1`),
    ];
    for (const address of addresses) {
      const visitor = new Visitor(host, findSubject('reference'));
      expect(await open(visitor, address).then(() => '', String)).to.include('flotilla play');
    }
  });
}
