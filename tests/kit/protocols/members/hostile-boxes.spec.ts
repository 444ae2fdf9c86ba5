/**
 * A box of lab 13 may report anything. A wrong shape is its failure, and never one of the kit.
 *
 * Read next: ../../../../harness/protocols/members/configurations.ts.
 */
import {expect} from 'chai';
import type {Effect} from '../../../../harness/host/box';
import {changeRules, snapshotRule} from '../../../../harness/protocols/members/change-rules';
import {
  configurationShapes, findConfiguration, isMemberMessage,
} from '../../../../harness/protocols/members/configurations';
import {notation} from '../../../../harness/protocols/members/notation';
import {CallAnswers} from '../../../../harness/protocols/raft/cluster/call-answers';
import {RaftWatch} from '../../../../harness/protocols/raft/cluster/raft-watch';
import type {Command} from '../../../../harness/raft/messages';
import {changed, suffix} from '../raft/checks/effects';
import {failureOf} from '../raft/checks/expect-failure';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const VOTERS = SERVERS.slice(0, 3);
/** String() throws for this value. */
const UNPRINTABLE = {toString: 1, valueOf: 1};

function newWatch(): RaftWatch {
  const watch = new RaftWatch(SERVERS, () => 0, {
    findVoters: log => findConfiguration(log, VOTERS).voters, isOwnMessage: isMemberMessage,
  });
  watch.add(configurationShapes(SERVERS), changeRules(VOTERS), snapshotRule(VOTERS));
  return watch;
}

const sent = (message: object): Effect =>
  ({kind: 'send', to: 'S2', message: JSON.stringify(message)});

describe('a box of lab 13', () => {
  const wrongMembers: readonly Command[] = [
    null, 7, {}, {voters: 'S1', learners: []}, {voters: [UNPRINTABLE, 'S1'], learners: []},
    {voters: [], learners: []}, {voters: ['S1', 'S9'], learners: []},
    {voters: VOTERS, learners: ['S1']},
  ];
  for (const members of wrongMembers) {
    it(`may not append the members ${JSON.stringify(members)}`, () => {
      const watch = newWatch();
      const entries = [{term: 1, command: {members}}];
      const append = () => watch.effect('S1', changed({role: 'leader'}, suffix(1, entries)));
      expect(failureOf(append).rule).to.equal('known-shapes');
      // The report still reads that log.
      expect(watch.view('S1').voters?.join()).to.be.a('string');
      expect(notation.logChange(1, entries)).to.include('log from index 1: 1/1');
    });
  }

  const unprintable = {configuration: {voters: [UNPRINTABLE], learners: [], index: 0}};
  for (const data of [null, 'x', {configuration: null}, unprintable]) {
    it(`may not restore the snapshot ${JSON.stringify(data)}`, () => {
      const restore: Effect = {kind: 'restore', index: 1, snapshot: JSON.stringify(data)};
      expect(failureOf(() => newWatch().effect('S1', restore)).rule)
        .to.equal('snapshot-has-its-configuration');
    });
  }

  it('may send a new message only with its exact fields', () => {
    newWatch().effect('S1', sent({type: 'TimeoutNow', term: 1}));
    for (const fields of [{}, {term: '1'}, {term: 1, more: 1}]) {
      const send = () => newWatch().effect('S1', sent({type: 'TimeoutNow', ...fields}));
      expect(failureOf(send).rule).to.equal('known-shapes');
    }
  });

  for (const [method, result] of [['change', {index: 3}], ['transfer', {target: 'S2'}]] as const) {
    it(`answers ${method} with its result or a known refusal`, () => {
      const answer = (value: unknown): void => {
        const answers = new CallAnswers(() => 0);
        answers.input('S1', {kind: 'call', nowMs: 0, callId: 1, method, arguments: '{}'});
        answers.effect('S1', {kind: 'result', callId: 1, value: JSON.stringify(value)});
      };
      answer(result);
      answer({refusal: 'not leader'});
      const wrongAnswers = [
        null, {}, {index: '3'}, {refusal: UNPRINTABLE}, {...result, refusal: 1},
        {index: UNPRINTABLE, refusal: 'busy'},
      ];
      for (const wrong of wrongAnswers) {
        expect(failureOf(() => answer(wrong)).rule).to.equal('known-shapes');
      }
    });
  }
});

describe('the rules about changes', () => {
  const changeTo = (...voters: string[]) => ({term: 2, command: {members: {voters, learners: []}}});
  const grown = changeTo(...VOTERS, 'S4');
  const noOp = {term: 2, command: null};
  const cases = [
    {rule: 'changes-one-voter', log: [noOp], next: changeTo('S1', 'S2', 'S4')},
    {rule: 'one-change-at-a-time', log: [noOp, grown], next: changeTo(...SERVERS)},
    {rule: 'changes-after-own-commit', log: [{term: 1, command: null}], next: grown},
  ];
  for (const {rule, log, next} of cases) {
    it(`include ${rule}`, () => {
      const watch = newWatch();
      watch.effect('S1', changed({currentTerm: 2, commitIndex: 1}, suffix(1, log)));
      watch.effect('S1', changed({role: 'leader'}));
      const append = () => watch.effect('S1', changed({}, suffix(log.length + 1, [next])));
      expect(failureOf(append)).to.deep.include({
        rule, functions: ['members/configuration.changeFor'],
      });
    });
  }
});
