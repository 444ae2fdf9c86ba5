/**
 * The explorer: what it finds in models whose states are known.
 *
 * Source: skeleton/states/explore.ts.
 */
import {DEALT_VALUES} from '../../harness/guests/awkward-values';
import {lab, scenario, section, table} from '../../harness/scenario';
import {afterOtherModels, Explorer} from './explorer';
import {STEPS} from '../../harness/guests/states/models';

const options = {module: '#trial/explorer'};

const SPLIT_VOTES = [
  ['S1', 'S2', 'S3'], ['S1', 'S3', 'S2'], ['S2', 'S1', 'S3'], ['S2', 'S3', 'S1'],
  ['S3', 'S1', 'S2'], ['S3', 'S2', 'S1'],
].map(([S1, S2, S3]) => ({S1, S2, S3}));

lab(0, 'states', () => {
  section('the explorer', 'every state', () => {
    const models = [
      {model: 'stone', states: 1, because: 'a stone has one, and no event'},
      {model: 'printer', states: 5, because: 'a printer has 5, and goes round in them'},
      {model: 'ferry', states: 10, because: 'a ferry has 10 that lose nobody'},
      {model: 'lock', states: 13, because: 'a lock that two servers want has 13'},
      {model: 'commit', states: 28, because: 'a two-phase commit has 28'},
      {model: 'vote', states: 64, because: 'an election of three voters has 64'},
      {model: 'switches', states: 8, because: 'three switches have 8, whichever was used last'},
      {model: 'lamps', states: 16, because: 'four lamps in two rooms have 16'},
      {model: 'field', states: 10_000, because: 'a field has 10,000'},
      {model: 'lookalikes', states: 24, because: '24 are different, though some look alike'},
      {model: 'vase', states: 2, because: 'a vase has 2, and no way back'},
    ];

    table('all states are found, the nearest first', {
      ...options, points: 1.8, name: 'every-state',
    }, models, async ({object}, known) => {
      await new Explorer(object, known).expectStates();
    });

    scenario('questions about one model and then another all get the right answer', {
      ...options, points: 0.1, name: 'next-model',
    }, async scene => {
      const vase = {model: 'vase', states: 2};
      await new Explorer(scene.object, vase).expectStates();
      await afterOtherModels(scene, {model: 'printer', states: 5, former: ['vase']},
        explorer => explorer.expectStates());
      await afterOtherModels(scene, {...vase, former: ['vase', 'printer']},
        explorer => explorer.expectDeadlocks(1));
    });

    scenario('states and events may be awkward values, and there may be very many in a row', {
      ...options, points: 0.1, name: 'varied',
    }, async ({object}) => {
      await new Explorer(object, {model: 'oddities', states: DEALT_VALUES.length}).expectStates();
      await new Explorer(object, {model: 'stairs', states: STEPS + 1}).expectStates();
    });
  });

  section('the explorer', 'the shortest way', () => {
    const ways = [
      {
        model: 'stone', states: 1, wanted: 'the beginning', length: 0,
        because: 'who is there, stays',
      },
      {model: 'printer', states: 5, wanted: 'printed', length: 2, because: 'start, then go on'},
      {model: 'lock', states: 13, wanted: 'both inside', length: 4, because: 'a lock for two'},
      {
        model: 'ferry', states: 10, wanted: 'all across', length: 7,
        because: 'everybody gets across',
      },
      {
        model: 'ferry', states: 10, wanted: 'the goat alone with the wolf', length: undefined,
        because: 'nobody is ever lost',
      },
      {
        model: 'commit', states: 28, wanted: 'one committed, one aborted', length: undefined,
        because: 'a two-phase commit never splits',
      },
      {model: 'switches', states: 8, wanted: 'all on', length: 3, because: 'three switches'},
      {
        model: 'field', states: 10_000, wanted: 'the far corner', length: 198,
        because: 'from corner to corner',
      },
      {
        model: 'lookalikes', states: 24, wanted: 'an empty text', length: 6,
        because: 'a state may be empty, or false',
      },
    ];

    table('the shortest way is found', {
      ...options, points: 1.4, name: 'way',
    }, ways, async ({object}, {length, ...known}) => {
      await new Explorer(object, known).expectPath(length);
    });
  });

  section('the explorer', 'deadlocks', () => {
    const models = [
      {model: 'stone', states: 1, count: 1, because: 'a stone'},
      {model: 'printer', states: 5, count: 0, because: 'a printer blinks for ever, and has none'},
      {model: 'vote', states: 64, count: 27, because: 'an election is over when all have voted'},
      {model: 'commit', states: 28, count: 7, because: 'who is ready waits for a word'},
      {model: 'lookalikes', states: 24, count: 0, because: 'each is followed by one like it'},
    ];

    table('deadlocks are found', {
      ...options, points: 1, name: 'deadlocks',
    }, models, async ({object}, {count, ...known}) => {
      await new Explorer(object, known).expectDeadlocks(count);
    });
  });

  section('the explorer', 'traps', () => {
    const traps = [
      {
        model: 'vote', states: 64, wanted: 'a leader', length: 3, ends: SPLIT_VOTES,
        because: 'three candidates, a vote for each',
      },
      {
        model: 'commit', states: 28, wanted: 'both decided', length: 2,
        ends: [['is ready', 'works'], ['works', 'is ready']]
          .map(([S1, S2]) => ({coordinator: 'is gone', S1, S2})),
        because: 'one is ready, and the coordinator crashes',
      },
      {
        model: 'printer', states: 5, wanted: 'printed', length: 2, ends: ['blinking'],
        because: 'a printer that is busy for ever',
      },
      {
        model: 'ferry', states: 10, wanted: 'the goat alone with the wolf', length: 0,
        ends: [{farmer: false, wolf: false, goat: false, cabbage: false}],
        because: 'what never happens makes a trap of the beginning',
      },
      {
        model: 'ferry', states: 10, wanted: 'all across', length: undefined, ends: [],
        because: 'a ferry can always go back',
      },
      {
        model: 'vase', states: 2, wanted: 'whole', length: 1, ends: ['broken'],
        because: 'a vase that somebody drops',
      },
    ];

    table('the nearest trap is found', {
      ...options, points: 1.6, name: 'trap',
    }, traps, async ({object}, {length, ends, ...known}) => {
      await new Explorer(object, known).expectTrap(length, ends);
    });
  });
});
