/**
 * Stories of a log that only grows: what append takes, and what the log then answers.
 *
 * Paper: §5.3; Figure 2, "State"; Figure 3, Leader Append-Only.
 */
import {AWKWARD_VALUES, lab, scenario, section} from '../../harness/scenario';
import {COPYING_FUNCTIONS, LogScript} from './log-script';
import {runWithValues} from './lost-key';
import {expectSideBySide} from './shared-entries';

const options = {points: 0.1, module: 'log'};

lab(1, 'log', () => {
  section('Figure 2', 'a log that grows', () => {
    scenario('an empty log has lastIndex 0 and lastTerm 0', {
      ...options, name: 'empty',
    }, async ({object}) => {
      await new LogScript(object).holds('').run();
    });

    scenario('an appended entry is found at the index that append returns', {
      ...options, name: 'append', about: ['entries-have-two-fields'],
    }, async ({object}) => {
      await new LogScript(object).start('1').holds('1').run();
      await new LogScript(object).start('1 1 2 5').holds('1 1 2 5').run();
    });

    scenario('commands of every kind are returned unchanged', {
      ...options, name: 'commands', cases: 2,
    }, async scene => {
      const values = scene.seed === 2 ? AWKWARD_VALUES : [
        null, 0, '', false, [], {}, 'x = 1', [1, [2]], {put: {key: 'k', value: null}},
      ];
      await runWithValues(scene, {values, functions: COPYING_FUNCTIONS}, ({object}, commands) => {
        const entries = commands.map(command => ({term: 3, command}));
        return new LogScript(object).appendAll(entries).holdsEntries(entries, 'whole').run();
      });
    });
  });

  section('§5.3', 'terms in a log', () => {
    scenario('append refuses a term below the last one', {
      ...options, name: 'terms-rise',
    }, async ({object}) => {
      await new LogScript(object)
        .start('1 3')
        .refuses('append', [{term: 2, command: 'late'}], 'term').holds('1 3')
        .appendAll([{term: 3, command: '3/3'}]).holds('1 3 3')
        .run();
    });

    scenario('two logs share nothing', {
      ...options, name: 'two-logs',
    }, async ({object}) => {
      await new LogScript(object).start('1 1 1').run();
      await new LogScript(object).holds('').start('2').holds('2').run();
      await expectSideBySide(object);
    });
  });
});
