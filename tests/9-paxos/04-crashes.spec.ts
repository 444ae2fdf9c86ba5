/**
 * Servers that crash: an acceptor remembers, and a proposer begins anew.
 */
import {scenario} from '../../harness/protocols/paxos';
import {lab, section} from '../../harness/scenario';
import {accept, expectAnswer, prepare, promised, refused} from './messages';
import {expectAsked, startLateBallot} from './proposer';

lab(9, 'paxos', () => {
  section('crashes', 'memory', () => {
    scenario('an acceptor remembers what it has promised', {
      points: 0.2, name: 'remembers-promise', servers: 3,
    }, async ({paxos}) => {
      paxos.hold({type: 'Accept'});
      await paxos.propose('S1', 'tea');
      await paxos.deliver();
      await paxos.propose('S3', 'milk');
      await paxos.deliver();

      paxos.crash('S2');
      await paxos.restart('S2');
      // This Accept is of ballot 1, and S2 has promised itself to ballot 3 before it crashed.
      await paxos.release({from: 'S1'});
      await paxos.release({from: 'S3'});
      await paxos.expectAgreement();
    });

    scenario('an acceptor remembers what it has accepted', {
      points: 0.2, name: 'remembers-value', servers: 3,
    }, async ({paxos}) => {
      paxos.isolate('S3');
      await paxos.propose('S1', 'tea');
      await paxos.expectLearned('tea');

      paxos.heal();
      paxos.crash('S1', 'S2');
      await paxos.restart('S2');
      await paxos.insist('S3', 'milk');
      await paxos.expectLearned('tea');
    });

    scenario('an acceptor remembers that what it has accepted is also a promise', {
      points: 0.1, name: 'remembers-both', servers: 3, played: ['S2', 'S3'],
    }, async ({paxos}) => {
      await paxos.say('S3', 'S1', accept(9, 'milk'));
      paxos.crash('S1');
      await paxos.restart('S1');
      await expectAnswer(paxos, {
        heard: [], asked: accept(4, 'water'), answers: [refused(4, 9)],
        because: 'it has accepted the value of ballot 9 before it crashed',
      });
    });

    scenario('an acceptor that crashes twice remembers all that came before', {
      points: 0.1, name: 'two-crashes', servers: 3, played: ['S2', 'S3'],
    }, async ({paxos}) => {
      await paxos.say('S2', 'S1', accept(2, 'milk'));
      for (const ballot of [5, 9]) {
        await paxos.say('S2', 'S1', prepare(ballot));
        paxos.crash('S1');
        await paxos.restart('S1');
      }
      await expectAnswer(paxos, {
        heard: [], asked: prepare(11), answers: [promised(11, '2:milk')],
        because: 'it has accepted milk in ballot 2, before it crashed twice',
      });
    });

    scenario('a proposer that has crashed starts a ballot with a new number', {
      points: 0.1, name: 'new-number', servers: 3,
    }, async ({paxos}) => {
      paxos.hold({type: 'Promised'});
      await paxos.propose('S1', 'tea');
      await paxos.deliver();
      paxos.crash('S1');
      await paxos.restart('S1');

      paxos.hold();
      await paxos.propose('S1', 'milk');
      await paxos.expectLearned('milk');
    });

    scenario('a ballot keeps its value, though its proposer has crashed', {
      points: 0.1, name: 'late-promises', servers: 5, played: ['S2', 'S3', 'S4', 'S5'],
    }, async ({paxos}) => {
      const ballot = await startLateBallot(paxos);
      for (const from of ['S2', 'S3']) await paxos.say(from, 'S1', promised(ballot));
      expectAsked(paxos, 'tea', 'three of five servers take part');

      paxos.crash('S1');
      await paxos.restart('S1');
      await paxos.say('S2', 'S1', promised(ballot));
      for (const from of ['S4', 'S5']) await paxos.say(from, 'S1', promised(ballot, '2:milk'));
      expectAsked(paxos, 'tea', 'it asked for that value before it crashed');
    });

    scenario('an acceptor may crash after anything that it does', {
      points: 0.2, name: 'any-crash', servers: 3, cases: 16,
    }, async ({paxos, seed}) => {
      const left = {effects: seed};
      paxos.crashAfter('S2', () => --left.effects === 0);
      paxos.hold({type: 'Accept', from: 'S1'});
      await paxos.propose('S1', 'tea');
      await paxos.deliver();
      await paxos.propose('S3', 'milk');
      await paxos.deliver();
      if (!paxos.connected.includes('S2')) await paxos.restart('S2');

      paxos.hold();
      await paxos.release();
      await paxos.deliver();
      await paxos.insist('S2', 'water');
      await paxos.expectAgreement();
    });
  });
});
