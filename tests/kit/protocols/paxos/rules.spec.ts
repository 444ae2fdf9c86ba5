/**
 * The rules of Paxos, on runs that break them in ways that no single wrong function does, and on
 * runs that only look wrong.
 *
 * Read next: harness/protocols/paxos/paxos-rules.ts; mutants/9-paxos, for all others.
 */
import {expect} from 'chai';
import type {PaxosMessage} from '../../../../harness/guests/paxos/contract';
import {PaxosRules} from '../../../../harness/protocols/paxos/paxos-rules';
import {LabFailure} from '../../../../harness/world/lab-failure';

/** Three servers, of which the test says what they do. */
class Run {
  private readonly rules = new PaxosRules(['S1', 'S2', 'S3'], [], () => 0);

  wish(server: string, value: string): this {
    this.rules.input(server, {
      kind: 'call', nowMs: 0, callId: 1, method: 'propose', arguments: JSON.stringify({value}),
    });
    return this;
  }

  /** It arrives at once. */
  send(from: string, to: string, message: PaxosMessage): this {
    const text = JSON.stringify(message);
    this.rules.effect(from, {kind: 'send', to, message: text});
    this.rules.input(to, {kind: 'receive', nowMs: 0, from, message: text});
    return this;
  }

  change(server: string, fields: object): this {
    this.rules.effect(server, {kind: 'changed', fields: JSON.stringify(fields), log: null});
    return this;
  }

  crash(server: string): this {
    this.rules.crashed(server);
    return this;
  }

  /** A server has its value accepted by itself and another. */
  ballot(ballot: number, from: string, other: string, value: string): this {
    return this.change(from, {toItself: `Promised ${ballot}`})
      .send(other, from, {type: 'Promised', ballot, accepted: null})
      .send(from, other, {type: 'Accept', ballot, value})
      .change(from, {toItself: `Accepted ${ballot}`})
      .send(other, from, {type: 'Accepted', ballot});
  }
}

function failureOf(play: () => unknown): LabFailure['parts'] | undefined {
  try {
    play();
    return undefined;
  } catch (error) {
    expect(error).to.be.instanceOf(LabFailure);
    return (error as LabFailure).parts;
  }
}

function brokenBy(play: () => unknown): string | undefined {
  return failureOf(play)?.claim;
}

describe('the rules of Paxos', () => {
  const chosen = (): Run => new Run().wish('S1', 'tea').ballot(1, 'S1', 'S2', 'tea');

  it('let a majority choose, and others learn it, also twice', () => {
    expect(brokenBy(() => chosen().change('S1', {learned: 'tea'}).change('S3', {learned: 'tea'})
      .change('S3', {learned: null}).change('S3', {learned: 'tea'}))).to.equal(undefined);
  });

  it('know that nobody may learn another value', () => {
    expect(brokenBy(() => chosen().change('S1', {learned: 'tea'}).change('S3', {learned: 'milk'})))
      .to.equal('Agreement is broken: S1 learned "tea", and S3 "milk".');
  });

  it('know that nobody may learn a value before it is chosen', () => {
    expect(brokenBy(() => new Run().wish('S1', 'tea').change('S3', {learned: 'tea'})))
      .to.match(/^S3 learned "tea", which is not chosen — /);
  });

  it('know that a value must be somebody\'s wish', () => {
    expect(brokenBy(() => new Run().ballot(1, 'S1', 'S2', 'tea')))
      .to.equal('Validity is broken: S1 asks for "tea", which nobody proposed.');
  });

  it('know that a chosen value is never overruled, even if nobody has told of it', () => {
    expect(brokenBy(() => chosen().wish('S3', 'milk').change('S3', {toItself: 'Promised 3'})
      .send('S1', 'S3', {type: 'Promised', ballot: 3, accepted: null}))).to.match(/^S1 takes part/);
  });

  it('ask for the disk only if the server has crashed since, not before', () => {
    const later: PaxosMessage = {type: 'Promised', ballot: 3, accepted: null};
    const earlier: PaxosMessage = {type: 'Promised', ballot: 2, accepted: null};
    const before = failureOf(() =>
      new Run().crash('S1').send('S1', 'S3', later).send('S1', 'S2', earlier));
    expect(before?.claim).to.match(/^S1 takes part in ballot 2 — it had promised/);
    expect(before?.hint).to.equal(undefined);

    const since = failureOf(() =>
      new Run().send('S1', 'S3', later).crash('S1').send('S1', 'S2', earlier));
    expect(since?.hint).to.match(/^What was appended and synced before the crash/);
  });

  it('let an acceptor say again what it has said before a later promise', () => {
    const run = new Run().wish('S1', 'tea').ballot(1, 'S1', 'S2', 'tea')
      .send('S2', 'S3', {type: 'Promised', ballot: 3, accepted: {ballot: 1, value: 'tea'}});
    expect(failureOf(() => run
      .send('S2', 'S1', {type: 'Accepted', ballot: 1})
      .send('S2', 'S1', {type: 'Promised', ballot: 1, accepted: null})
      .send('S2', 'S1', {type: 'Promised', ballot: 1, accepted: {ballot: 1, value: 'tea'}})))
      .to.equal(undefined);
    expect(failureOf(() => run.send('S2', 'S1', {type: 'Accepted', ballot: 2}))?.claim)
      .to.match(/S2 accepts the value of ballot 2 — it had promised/);
  });

  it('know that to accept is also a promise', () => {
    const accepted = new Run().send('S1', 'S3', {type: 'Accepted', ballot: 3});
    expect(brokenBy(() => accepted.send('S1', 'S2', {type: 'Accepted', ballot: 2})))
      .to.equal('S1 accepts the value of ballot 2 — it had promised not to take part in any ' +
        'ballot before ballot 3.');
  });

  it('let a value that few have accepted be overruled by those who know nothing of it', () => {
    const run = new Run().wish('S1', 'tea').wish('S3', 'milk')
      .change('S1', {toItself: 'Promised 1'})
      .send('S2', 'S1', {type: 'Promised', ballot: 1, accepted: null})
      .change('S1', {toItself: 'Accepted 1'})
      .send('S1', 'S2', {type: 'Accept', ballot: 1, value: 'tea'});
    expect(brokenBy(() => run.ballot(3, 'S3', 'S2', 'milk').change('S2', {learned: 'milk'})))
      .to.equal(undefined);
  });
});
