/**
 * Everything at once: messages are lost, doubled and reordered, servers crash and are cut off.
 */
import {scenario} from '../../harness/protocols/paxos';
import {AWKWARD_TEXTS, SCALES, lab, passTime, section, seedsUpTo} from '../../harness/scenario';
import {playRandomWorld} from './random-world';
import {accept, expectAnswer, prepare, promised, refused} from './messages';

const conditions = {
  delayMsMin: 0, delayMsMax: 40, lossProbability: 0.15, duplicationProbability: 0.15,
} as const;

/** With five servers, the numbers of so many ballots go beyond 1,000. */
const BALLOTS_MAX = 220;

lab(9, 'paxos', () => {
  section('agreement', 'random worlds', () => {
    scenario('three servers agree, whatever has failed before', {
      points: 0.14, name: 'random-three', servers: 3, retries: true, conditions,
      seeds: seedsUpTo(20),
    }, async scene => {
      await playRandomWorld(scene, 20);
      await scene.paxos.expectAgreement({withinMs: 60_000});
    });

    scenario('five servers agree, whatever has failed before', {
      points: 0.11, name: 'random-five', servers: 5, retries: true, conditions,
      seeds: seedsUpTo(20, {first: [18]}),
    }, async scene => {
      await playRandomWorld(scene, 30);
      await scene.paxos.expectAgreement({withinMs: 60_000});
    });

    scenario('a majority agrees after many ballots and a long outage, and two never come back', {
      points: 0.05, name: 'varied', servers: 5, retries: true, conditions, seeds: seedsUpTo(3),
      isVaried: true,
    }, async scene => {
      const {paxos, world, chance, variation} = scene;
      const [alone = '', ...gone] = chance.shuffle(paxos.servers).slice(0, 3);
      paxos.isolate(alone);
      for (let ballot = 0; ballot < Math.min(variation.scale.count, BALLOTS_MAX); ballot++) {
        await paxos.propose(alone, variation.key('first'));
      }
      await passTime(world, variation.scale.outageMs);
      await playRandomWorld(scene, 6);

      paxos.switchOff(...gone);

      await paxos.expectAgreement({withinMs: 120_000});
    });

    scenario('an awkward value stays chosen, though only the disks know of it', {
      points: 0.05, name: 'awkward-value', servers: 3, cases: AWKWARD_TEXTS.length,
    }, async ({paxos, seed}) => {
      const value = AWKWARD_TEXTS[seed - 1]!;
      paxos.hold({type: 'Accepted'});
      await paxos.propose('S1', value);
      await paxos.deliver();
      paxos.switchOff('S1');
      paxos.dropHeld();
      paxos.hold();
      paxos.crash('S2', 'S3');
      await paxos.restart('S2', 'S3');

      await paxos.insist('S2', 'tea');

      await paxos.expectLearned(value);
    });

    scenario('an acceptor compares and remembers ballots of any size', {
      points: 0.05, name: 'large-ballots', servers: 3, played: ['S2', 'S3'], cases: SCALES.length,
    }, async ({paxos, seed}) => {
      const early = SCALES[seed - 1]!.firstNumber;
      const late = early + 3;
      await paxos.say('S2', 'S1', accept(early, 'milk'));
      await expectAnswer(paxos, {
        heard: [], asked: prepare(late), answers: [promised(late, `${early}:milk`)],
        because: `ballot ${late} is later than ballot ${early}`,
      });

      paxos.crash('S1');
      await paxos.restart('S1');

      await expectAnswer(paxos, {
        heard: [], asked: accept(late - 1, 'water'), answers: [refused(late - 1, late)],
        because: `it promised ballot ${late} before its crash`,
      });
    });
  });
});
