/**
 * Tables of logs that the student's own tests are run on: skeleton/tests/log.test.ts.
 *
 * Paper: §5.3, Figures 2 and 3, as in the rest of this lab: a mistake breaks what is tested there.
 */
import {lab, scenario, section, table} from '../../harness/scenario';
import {expectAccepted, expectCounting, expectFound, findsAny, foundNone} from './own-tests';

interface BrokenLog {
  readonly name: string;
  readonly because: string;
  readonly hint: string;
}

const broken: BrokenLog[] = [
  {
    name: 'cuts-always',
    because: 'a request removes the entries after its last one, even without a conflict',
    hint: 'What if an old, short request arrives after a longer one?',
  },
  {
    name: 'cuts-on-heartbeat',
    because: 'a request without entries removes all entries after prevLogIndex',
    hint: 'What if a heartbeat names an entry in the middle of the log?',
  },
  {
    name: 'never-cuts', because: 'a conflicting entry is replaced, but the entries after it stay',
    hint: 'What if the conflict is not at the end of the log?',
  },
  {
    name: 'ignores-prev-term', because: 'an entry at prevLogIndex is accepted whatever its term is',
    hint: 'What if the entry at prevLogIndex has a different term?',
  },
  {
    name: 'believes-heartbeats', because: 'every request without entries is accepted',
    hint: 'When is a heartbeat refused?',
  },
  {
    name: 'closes-gaps', because: 'entries after a gap are stored right after the last entry',
    hint: 'What if prevLogIndex is past the end?',
  },
  {
    name: 'adds-again', because: 'entries that are already in the log are added again',
    hint: 'What if a request arrives twice?',
  },
  {
    name: 'shallow-copies', because: 'an entry is copied, but not the objects inside its command',
    hint: 'Can a caller still change an object inside a command that it has appended?',
  },
  {
    name: 'lends-entries', because: 'the log returns its own entries instead of copies',
    hint: 'What happens to the log if the caller of entryAt changes the entry that it got?',
  },
  {
    name: 'later-term-wins',
    because: 'in a conflict the log keeps its own entries if they have a later term',
    hint: 'Which term wins a conflict (Figure 8)?',
  },
  {
    name: 'half-done',
    because: 'the log throws for a bad entry, but has already stored the entries before it',
    hint: 'What does the log hold after it has refused a request because of its second entry?',
  },
  {
    name: 'lets-terms-fall',
    because: 'append accepts an entry with a term below lastTerm',
    hint: 'Which terms may follow an entry of term 3?',
  },
];

lab(1, 'log', () => {
  section('Figure 2', 'your own tests', () => {
    scenario('your tests pass on every correct log, and fail on a broken one', {
      points: 0.6, name: 'own-tests',
    }, async scene => {
      scene.studentTests.remark = await expectAccepted(scene);
      if (!await findsAny(scene, broken.map(({name}) => name))) throw foundNone(broken.length);
    });
  });

  section('§5.3', 'your own tests on broken logs', () => {
    table('your tests find the mistake', {points: 2.4, name: 'broken'}, broken,
      async (scene, {name, because, hint}) => {
        await expectCounting(scene, name);
        await expectFound(scene, {name, mistake: because, hint});
      });
  });
});
