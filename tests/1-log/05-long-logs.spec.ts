/**
 * Stories of long logs: a server asks its log several times for each message.
 *
 * Paper: §5.3; §7 says why logs grow long.
 */
import type {Operation} from '../../harness/guests/scripted/script';
import {SCALES, lab, noneOneAll, scenario, section} from '../../harness/scenario';
import {expectAtExtremes} from '../../harness/scenario/extremes';
import {VERY_LONG_LOG} from './extremes';
import {expectQuick} from './log-cost';
import {LogScript} from './log-script';
import {expectLongRequest} from './long-request';

/** Requests that repeat, replace and add none, one or all entries, and one of each scale. */
const REQUESTS = [
  ...noneOneAll({repeated: 3, replaced: 3, added: 3}).map(counts => ({...counts, term: 1})),
  ...SCALES.map(({count, firstNumber}) => (
    {repeated: count, replaced: count, added: count, term: firstNumber + 1})),
];

/** These requests only repeat, so the rest of the log must stay. Their seeds come last. */
const LATE_REQUESTS = SCALES.map(({count}) => ({repeated: count, replaced: 3, added: 0, term: 1}));

lab(1, 'log', () => {
  section('§7', 'long logs', () => {
    scenario('reading a long log is as quick as reading a short one', {
      points: 0.05, name: 'long-log', module: 'log',
    }, async ({object}) => {
      const entries = Array.from({length: 4_000}, (_, n) => ({term: 1 + n, command: {put: n}}));
      const questions = entries.flatMap<Operation>(({term}) => [
        {get: 'lastIndex', on: 'log'}, {get: 'lastTerm', on: 'log'},
        {call: 'termAt', on: 'log', arguments: [term]},
      ]);

      await expectQuick(object, entries, questions);
    });

    scenario('a request may repeat, replace and add any number of entries', {
      points: 0.05, name: 'any-number', module: 'log',
      cases: REQUESTS.length + 2 + LATE_REQUESTS.length,
    }, async scene => {
      const {object, seed} = scene;
      if (seed === REQUESTS.length + 2) return expectLongRequest(object, scene);
      if (seed === REQUESTS.length + 1) return expectAtExtremes(scene, VERY_LONG_LOG);
      const {repeated, replaced, added, term} =
        REQUESTS[seed - 1] ?? LATE_REQUESTS[seed - REQUESTS.length - 3]!;
      const terms = (count: number, one: number): number[] => Array<number>(count).fill(one);
      const held = terms(repeated + replaced, term).join(' ');
      const sent = [...terms(repeated, term), ...terms(added, term + 1)].join(' ');

      await new LogScript(object).appendEntries('0/0', held, true).holdsBriefly(held)
        .appendEntries('0/0', sent, true).holdsBriefly(added === 0 ? held : sent).run();
    });
  });
});
