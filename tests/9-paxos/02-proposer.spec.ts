/**
 * The proposer: which value a ballot has, and when that value is chosen.
 */
import {scenario, table} from '../../harness/protocols/paxos';
import {lab, section} from '../../harness/scenario';
import {accept, accepted, promised, refused} from './messages';
import {
  expectAsked, expectChosen, expectLaterThan, hasAsked, latestBallot, nextBallot, startLateBallot,
} from './proposer';

const five = {servers: 5, played: ['S2', 'S3', 'S4', 'S5']};

lab(9, 'paxos', () => {
  section('the proposer', 'which value', () => {
    const rows = [
      {because: 'nobody has accepted anything', told: [undefined, undefined], value: 'tea'},
      {because: 'one has accepted a value', told: [undefined, '2:milk'], value: 'milk'},
      {because: 'of two values, that of the later ballot', told: ['2:milk', '3:water'],
        value: 'water'},
      {because: 'the later ballot counts, not the later message', told: ['3:water', '2:milk'],
        value: 'water'},
      {because: 'ballots are numbers: 10 comes after 9', told: ['9:water', '10:milk'],
        value: 'milk'},
      {because: 'the later ballot counts, not the number of servers', servers: 7,
        told: ['2:milk', '3:water', '2:milk'], value: 'water'},
      {because: 'what its own acceptor has accepted counts, too', own: '8:juice',
        told: ['2:milk', undefined], value: 'juice'},
      {because: 'an empty text is a value, too', told: [undefined, '2:'], value: ''},
    ];

    table('a ballot has the right value', {
      ...five, played: ['S2', 'S3', 'S4', 'S5', 'S6', 'S7'], points: 1.2, name: 'value',
    }, rows, async ({paxos}, {own, told, value}) => {
      const [number, juice = ''] = own?.split(':') ?? [];
      if (own !== undefined) await paxos.say('S3', 'S1', accept(Number(number), juice));
      const ballot = await startLateBallot(paxos);

      for (const [n, before] of told.entries()) {
        await paxos.say(`S${n + 2}`, 'S1', promised(ballot, before));
      }
      expectAsked(paxos, value, 'a proposer takes the value of the latest ballot that the ' +
        'promises report, and its own only if they report none');
    });
  });

  section('the proposer', 'majorities', () => {
    scenario('a proposer asks for a value once a majority takes part', {
      ...five, points: 0.2, name: 'majority-of-promises',
    }, async ({paxos}) => {
      const ballot = await startLateBallot(paxos);
      await paxos.say('S2', 'S1', promised(ballot));
      await paxos.say('S2', 'S1', promised(ballot));
      expectAsked(paxos, null, 'only S1 and S2 take part, and S2 has said so twice');

      await paxos.say('S3', 'S1', promised(ballot));
      expectAsked(paxos, 'tea', 'three of five servers take part');

      await paxos.say('S4', 'S1', promised(ballot, '2:milk'));
      expectAsked(paxos, 'tea', 'a ballot has one value, whatever later promises report');
    });

    scenario('half of the servers are not a majority', {
      servers: 4, played: ['S2', 'S3', 'S4'], points: 0.1, name: 'two-of-four',
    }, async ({paxos}) => {
      const ballot = await startLateBallot(paxos);
      await paxos.say('S2', 'S1', promised(ballot));
      expectAsked(paxos, null, 'only two of four servers take part');

      await paxos.say('S3', 'S1', promised(ballot));
      await paxos.say('S2', 'S1', accepted(ballot));
      expectChosen(paxos, false, 'only two of four servers have accepted it');
    });

    scenario('a promise counts only for its own ballot', {
      ...five, points: 0.3, name: 'old-promises',
    }, async ({paxos}) => {
      const former = await startLateBallot(paxos);
      await paxos.say('S2', 'S1', promised(former));
      await paxos.propose('S1', 'tea');
      await paxos.say('S3', 'S1', promised(former));
      await paxos.say('S4', 'S1', promised(latestBallot(paxos)));
      expectAsked(paxos, null, 'S2 and S3 take part in an earlier ballot of S1');
    });

    scenario('a value is chosen once a majority has accepted it', {
      ...five, points: 0.3, name: 'majority-of-accepts',
    }, async ({paxos}) => {
      const ballot = await startLateBallot(paxos);
      for (const from of ['S2', 'S3']) await paxos.say(from, 'S1', promised(ballot));
      await paxos.say('S2', 'S1', accepted(ballot));
      await paxos.say('S2', 'S1', accepted(ballot));
      expectChosen(paxos, false, 'only S1 and S2 have accepted it, and S2 has said so twice');

      await paxos.say('S3', 'S1', accepted(ballot));
      expectChosen(paxos, true, 'three of five servers have accepted its value');
    });

    scenario('an acceptance counts only for its own ballot', {
      servers: 7, played: ['S2', 'S3', 'S4', 'S5', 'S6', 'S7'], points: 0.3, name: 'old-accepts',
    }, async ({paxos}) => {
      const former = await startLateBallot(paxos);
      for (const from of ['S2', 'S3', 'S4']) await paxos.say(from, 'S1', promised(former));
      await paxos.say('S2', 'S1', accepted(former));

      await paxos.propose('S1', 'tea');
      const ballot = latestBallot(paxos);
      for (const from of ['S4', 'S5', 'S6']) await paxos.say(from, 'S1', promised(ballot));
      expectAsked(paxos, 'tea', `a majority takes part in ballot ${ballot}`);
      await paxos.say('S3', 'S1', accepted(former));
      for (const from of ['S4', 'S5']) await paxos.say(from, 'S1', accepted(ballot));
      expectChosen(paxos, false, 'S2 and S3 have accepted the value of an earlier ballot of S1');

      await paxos.say('S6', 'S1', accepted(ballot));
      expectChosen(paxos, true, 'four of seven servers have accepted the value of its ballot');
    });
  });

  section('the proposer', 'refusals', () => {
    scenario('a refusal is no reason to give up: this ballot has a value, or the next one', {
      ...five, points: 0.2, name: 'one-refusal', retries: true,
    }, async ({paxos}) => {
      const ballot = await startLateBallot(paxos);
      await paxos.say('S2', 'S1', refused(ballot, ballot + 1));
      for (const from of ['S3', 'S4']) await paxos.say(from, 'S1', promised(ballot));
      if (hasAsked(paxos)) return;

      const next = await nextBallot(paxos);
      for (const from of ['S3', 'S4']) await paxos.say(from, 'S1', promised(next));
      expectAsked(paxos, 'tea', 'three of five servers take part, whatever S2 says');
    });

    scenario('after a refusal the next ballot is later than the one that was promised', {
      ...five, points: 0.2, name: 'after-refusal',
    }, async ({paxos}) => {
      await paxos.propose('S1', 'tea');
      const first = latestBallot(paxos);
      await paxos.say('S2', 'S1', refused(first, first + 29));
      await paxos.say('S3', 'S1', refused(first, first + 11));
      await paxos.propose('S1', 'tea');
      expectLaterThan(paxos, first + 29, `which S2 named when it refused ballot ${first}`);
    });
  });
});
