/**
 * Random worlds: every fault at once on a network, any messages in any chunks on a stream.
 *
 * Paper: §2; for framing, the framing of lab.ts.
 */
import {AWKWARD_VALUES, SCALES, lab, scenario, section, seedsUpTo} from '../../harness/scenario';
import {runWithValues} from '../1-log/lost-key';
import {DECODED} from './framing-rules';
import {RandomNetwork} from './random-network';
import {RandomStreams} from './random-streams';
import {hinting} from './rules';

const ANY_CONTENT = hinting(DECODED, 'Does your code treat some character or field specially? A ' +
  'valid message may contain any character, even U+FFFD, which lenient decoders use for broken ' +
  'bytes.');
const AWKWARD_MESSAGES =
  {values: AWKWARD_VALUES, functions: ['framing.push', 'framing.encodeFrame']};

lab(2, 'network', () => {
  section('§2', 'random worlds', () => {
    scenario('each copy of a message arrives once or is dropped, and nothing else arrives', {
      points: 0.1, module: 'network', name: 'random-network', seeds: seedsUpTo(20),
      faults: ['loss', 'duplication', 'reordering', 'delay', 'cut', 'restart'],
      mustReach: ['duplicated', 'delivered', 'lost', 'cut'],
    }, async scene => {
      const random = new RandomNetwork(scene);

      for (let acts = 0; acts < 100; acts++) await random.act();

      await random.settle();
    });
  });

  section('framing', 'random worlds', () => {
    scenario('random messages are decoded unchanged, however the stream is split', {
      points: 0.1, module: 'framing', name: 'random-streams', seeds: seedsUpTo(10),
    }, async scene => {
      await new RandomStreams(scene).expectRoundTrip({tries: 5});
    });

    scenario('unusual messages are decoded unchanged, even very many or very long ones', {
      points: 0.05, module: 'framing', name: 'varied-streams',
    }, scene => runWithValues(scene, AWKWARD_MESSAGES, async (current, messages) => {
      const streams = new RandomStreams(current);
      const {count} = SCALES[0]!;

      for (const message of messages) {
        await streams.roundTrip({messages: [message], chunks: [Infinity]}, ANY_CONTENT);
        await streams.roundTrip({messages: [message], chunks: [5, 40]});
      }
      const many = Array.from({length: count}, (_, n) => n);
      await streams.roundTrip({messages: many, chunks: [Infinity]});
      // Its length needs three bytes, and it comes in more than a thousand chunks.
      await streams.roundTrip({messages: ['é'.repeat(count * 35), 'next'], chunks: [65]});
    }));
  });
});
