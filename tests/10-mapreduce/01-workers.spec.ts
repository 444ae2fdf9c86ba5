/**
 * Workers, one task at a time. The test stands in the coordinator's place.
 *
 * Source: skeleton/mapreduce/worker.ts.
 */
import {expectSamePartitions, expectSpread} from '../../harness/protocols/mapreduce/partitions';
import {scenario, table} from '../../harness/protocols/mapreduce';
import {AWKWARD_TEXTS, SCALES, lab, section} from '../../harness/scenario';

const options = {workers: 2, maps: 0, reduces: 3, taskMs: 10, isByHand: true};
const text = (...texts: readonly string[]) =>
  texts.map((one, n) => ({name: `${n}.txt`, text: one}));

lab(10, 'mapreduce', () => {
  section('the worker', 'partitions', () => {
    scenario('a key belongs to the same reduce task on every worker, and in each of its lives', {
      ...options, points: 0.4, name: 'same-partition',
    }, async ({byHand, mapReduce}) => {
      const first = await byHand.map('W1', MANY_WORDS);
      const second = await byHand.map('W2', MANY_WORDS);
      expectSamePartitions({who: 'W1', partitions: first}, {who: 'W2', partitions: second});

      mapReduce.crash('W1');
      await mapReduce.restart('W1');
      const again = await byHand.map('W1', MANY_WORDS);
      expectSamePartitions(
        {who: 'W1', partitions: first}, {who: 'W1 after a crash', partitions: again});
    });

    scenario('every key belongs to a reduce task that there is, long keys, too', {
      ...options, points: 0.3, name: 'is-there',
    }, async ({byHand}) => {
      await byHand.expectPartitions('W1', KEYS);
    });

    scenario('many keys are spread over all reduce tasks, also if they begin or end alike', {
      ...options, points: 0.3, name: 'spread', reduces: 4,
    }, async ({byHand}) => {
      for (const text of [MANY_WORDS, BEGIN_ALIKE, END_ALIKE]) {
        expectSpread(await byHand.map('W1', text));
      }
    });
  });

  section('the worker', 'maps and reduces', () => {
    const rows = [
      {texts: text('one boat and one gull'), because: 'a single text'},
      {texts: text('the tide', 'the fog', 'over the tide'), because: 'words in several texts'},
      {texts: text('', 'a gull', ''), because: 'texts without a word'},
      {texts: text('a constructor of boats'), because: 'words that objects know'},
      {texts: text('Море und Ärger, 3 cafés'), because: 'letters of other languages'},
    ];

    table('two workers count the words that one program counts', {
      ...options, points: 0.7, name: 'count',
    }, rows, async ({byHand}, {texts}) => {
      await byHand.expectResultOf(texts);
    });

    scenario('a key with a single value is reduced like any other', {
      ...options, points: 0.1, name: 'single-value', job: 'files',
    }, async ({byHand}) => {
      await byHand.expectResultOf(text('a gull', 'a boat'));
    });

    scenario('an index names files in the order in which they were read', {
      ...options, points: 0.3, name: 'index-by-hand', job: 'index',
    }, async ({byHand}) => {
      const files = ['zebra.txt', 'zebra.txt', 'ant.txt', 'monkey.txt'];
      await byHand.expectResultOf(files.map(name => ({name, text: 'gull and tide'})));
    });

    scenario('awkward keys and values are reduced like any others, however many there are', {
      ...options, points: 0.1, name: 'awkward-pairs', job: 'index',
    }, async ({byHand}) => {
      const pairs = [...AWKWARD_TEXTS, ...AWKWARD_TEXTS.toReversed()]
        .map((key, n) => [key, AWKWARD_TEXTS[n % AWKWARD_TEXTS.length]!] as const);
      const many = Array.from({length: SCALES[0]!.count + 10}, (_, n) => ['gull', `${n}`] as const);

      await byHand.expectPartitions('W1', AWKWARD_TEXTS);
      await byHand.expectReduced('W1', [...pairs, ...many]);
    });
  });
});

/** 300 of them: 'aa', 'ba', and so on. */
const WORDS = Array.from({length: 300}, (_, n) =>
  String.fromCharCode(97 + n % 26, 97 + Math.floor(n / 26)));
const MANY_WORDS = {name: 'many.txt', text: WORDS.join(' ')};
const BEGIN_ALIKE = {name: 'begin.txt', text: WORDS.map(word => `sea${word}`).join(' ')};
const END_ALIKE = {name: 'end.txt', text: WORDS.map(word => `${word}ing`).join(' ')};

const KEYS = [
  '', 'a', 'whale', 'constructor', 'lighthouse', 'harbourmaster', 'Ärger', 'море', '鯨',
  ...WORDS.slice(0, 20).map(word => `unforeseeable${word}`), 'a'.repeat(400), 'sea'.repeat(2_000),
];
