/**
 * Stories of objects that others hold: what is done to them never reaches the log.
 *
 * Paper: §5.3. In one process, an object that two servers share is a log in two places.
 */
import {VALUES_TO_COPY} from '../../harness/guests/awkward-values';
import type {Path} from '../../harness/guests/awkward-values';
import type {Json} from '../../harness/raft/messages';
import {lab, meddlingsWith, scenario, section} from '../../harness/scenario';
import {COPYING_FUNCTIONS, LogScript} from './log-script';
import {runWithValues} from './lost-key';

const options = {points: 0.1, module: 'log'};
const entry = {term: 1, command: {put: {key: 'k', values: [1, 2]}}};
const other = {term: 2, command: ['a', {b: 'c'}]};
const AWKWARD_COMMANDS = {values: VALUES_TO_COPY, functions: COPYING_FUNCTIONS};

lab(1, 'log', () => {
  section('§5.3', 'objects that are passed in', () => {
    scenario('the caller cannot change an entry that was appended', {
      ...options, name: 'entry-in',
    }, async ({object}) => {
      await new LogScript(object).keep('entry', entry).append('entry', entry)
        .spoil('entry', ['term'], 9).holdsEntries([entry], 'whole')
        .spoil('entry', ['command'], 'other').holdsEntries([entry], 'whole')
        .run();
    });

    scenario('an appended command is copied with everything inside it', {
      ...options, points: 0.05, name: 'command-in',
    }, async ({object}) => {
      await new LogScript(object).keep('entry', entry).append('entry', entry)
        .spoil('entry', ['command', 'put'], null).holdsEntries([entry], 'whole')
        .run();
      await new LogScript(object).keep('entry', entry).append('entry', entry)
        .spoil('entry', ['command', 'put', 'values', 0], 9).holdsEntries([entry], 'whole')
        .run();
    });

    scenario('the entries of an AppendEntries are copied with everything inside them', {
      ...options, name: 'entries-in',
    }, async ({object}) => {
      const script = (): LogScript => new LogScript(object)
        .keep('entries', [entry, other]).appendKept('0/0', 'entries', [entry, other]);

      await script().spoil('entries', ['length'], 0).holdsEntries([entry, other], 'whole').run();
      await script().spoil('entries', [1], entry).holdsEntries([entry, other], 'whole').run();
      await script().spoil('entries', [0, 'term'], 9).holdsEntries([entry, other], 'whole').run();
      await script().spoil('entries', [1, 'command', 1, 'b'], 9)
        .holdsEntries([entry, other], 'whole').run();
    });
  });

  section('§5.3', 'objects that are returned', () => {
    scenario('changing an entry from entryAt does not change the log', {
      ...options, name: 'entry-out',
    }, async ({object}) => {
      const script = (): LogScript => new LogScript(object).appendAll([entry, other])
        .take('taken', 'entryAt', 1);

      await script().spoil('taken', ['term'], 9).holdsEntries([entry, other], 'whole').run();
      await script().spoil('taken', ['command'], 9).holdsEntries([entry, other], 'whole').run();
      await script().spoil('taken', ['command', 'put', 'values', 1], 9)
        .holdsEntries([entry, other], 'whole').run();
    });

    scenario('changing the entries from entriesFrom does not change the log', {
      ...options, name: 'entries-out',
    }, async ({object}) => {
      const script = (index: number): LogScript => new LogScript(object).appendAll([entry, other])
        .take('taken', 'entriesFrom', index);

      await script(1).spoil('taken', ['length'], 0).holdsEntries([entry, other], 'whole').run();
      await script(1).spoil('taken', [0], other).holdsEntries([entry, other], 'whole').run();
      await script(2).spoil('taken', [0, 'term'], 9).holdsEntries([entry, other], 'whole').run();
      await script(2).spoil('taken', [0, 'command', 1, 'b'], 9)
        .holdsEntries([entry, other], 'whole').run();
    });

    scenario('an array from entriesFrom does not grow or shrink with the log', {
      ...options, name: 'array-out',
    }, async ({object}) => {
      await new LogScript(object).start('1 1').take('taken', 'entriesFrom', 1)
        .appendAll([{term: 1, command: 'more'}]).stillIs('taken', drawn('1 1')).run();
      await new LogScript(object).start('1 1').take('taken', 'entriesFrom', 1)
        .appendEntries('1/1', '2', true).stillIs('taken', drawn('1 1')).run();
    });

    scenario('unusual commands are copied in and out, even if they are partly frozen', {
      ...options, points: 0.05, name: 'awkward-copies',
    }, scene => runWithValues(scene, AWKWARD_COMMANDS, async ({object}, commands) => {
      for (const command of commands) {
        const one = {term: 1, command};
        for (const {frozen, changed} of meddlingsWith(one).slice(1)) {
          const kept = (name: string, value: Json, at: Path): LogScript => new LogScript(object)
            .keep(name, value).freeze(name, frozen.map(path => [...at, ...path]));
          await kept('entry', one, []).append('entry', one).spoil('entry', changed, 'changed')
            .holdsEntries([one], 'brief')
            .take('taken', 'entryAt', 1).spoil('taken', changed, 'changed')
            .holdsEntries([one], 'brief').run();
          await kept('entries', [one], [0]).appendKept('0/0', 'entries', [one])
            .spoil('entries', [0, ...changed], 'changed').holdsEntries([one], 'brief')
            .take('taken', 'entriesFrom', 1).spoil('taken', [0, ...changed], 'changed')
            .holdsEntries([one], 'brief').run();
        }
      }
    }));
  });
});

function drawn(terms: string): {term: number; command: string}[] {
  return terms.split(' ').map((term, n) => ({term: Number(term), command: `${n + 1}/${term}`}));
}
