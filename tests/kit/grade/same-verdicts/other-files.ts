/** Mistakes in helpers, stories and programs, and those that show a meant difference. */
import {readKitFile} from '../../../../harness/parts/kit-files';
import {editedText} from '../../mutants/edited-text';
import {readReference} from './submission';
import type {Submission, Texts} from './submission';

const LEARNING = {unit: '4', grep: 'what a follower learns'};
const ELECTING = {unit: '12a', grep: 'one leader in a term'};
const SMALLER = 'export const smaller = (a: number, b: number): number => Math.min(a, b);\n';
const WRONG_SMALLER = SMALLER.replace('min', 'max');

function edit(file: string, find: string, replacement: string): Texts {
  return {[file]: editedText(readReference(file), [[find, replacement]], file)};
}

function withHelper(title: string, module: string, helpers: Texts): Submission {
  const {'commit.ts': text} = edit('commit.ts', 'Math.min(leaderCommit', 'smaller(leaderCommit');
  const changes = {...helpers, 'commit.ts': `import {smaller} from '${module}';\n${text}`};
  return {...LEARNING, title, changes};
}

function withTestHelper(title: string, module: string, helpers: Texts): Submission {
  const text = `import {first} from '${module}';\n${readReference('tests/log.test.ts')}
    it('begins at the first index', () => { expect(logOf(1).lastIndex).to.equal(first); });`;
  const changes = {...helpers, 'tests/log.test.ts': text};
  return {unit: '1', grep: 'your own tests', title, changes};
}

export const HELPERS: readonly Submission[] = [
  withHelper('has a wrong helper', '#solution/tools', {'tools.ts': WRONG_SMALLER}),
  withHelper('has a wrong helper, saved with a BOM and CRLF', '#solution/tools',
    {'tools.ts': `\uFEFF${WRONG_SMALLER.replace('\n', '\r\n')}`}),
  withHelper('has forgotten to add a helper', '#solution/tools', {}),
  withHelper('imports a helper by a relative path', './tools', {'tools.ts': SMALLER}),
  withHelper('spells a helper\'s name in another case', '#solution/tools', {'Tools.ts': SMALLER}),
  withHelper('keeps a helper in a folder of its own', '#solution/lib/tools',
    {'lib/tools.ts': SMALLER}),
  withHelper('has a helper that imports node:fs', '#solution/tools',
    {'tools.ts': `import 'node:fs';\n${SMALLER}`}),
  withTestHelper('has a wrong helper for its tests', '#solution/tests/tools',
    {'tests/tools.ts': 'export const first = 0;\n'}),
  withTestHelper('imports a helper of its tests by a relative path', './tools',
    {'tests/tools.ts': 'export const first = 1;\n'}),
];

const STORY = `import {lab, scenario, section} from '../../harness/scenario';
lab(4, 'commit', () => section('§5', 'by hand', () => {
  scenario('my story', {points: 0, name: 'learn-2', servers: 3}, async ({story}) => {
    await story('S9 stands for election');
  });
}));
`;

/** No public test runs a student's stories, so a mistake in one must change no verdict. */
export const STORIES: readonly Submission[] = [
  {title: 'has a failing story with a public test\'s id', changes: {'tests/mine.spec.ts': STORY}},
  {title: 'has a story that does not load', changes: {'tests/hunt-4-1.ts': STORY.slice(0, -5)}},
  {title: 'has a story with an impossible action', changes: {'my.story': 'S9 wins\n'}},
].map(story => ({...LEARNING, ...story, isHarmless: true}));

function inPython(title: string, text: string): Submission {
  const changes = {'own-raft/raft.py': text, 'own-raft/flotilla.py': readStarter('flotilla.py')};
  return {...ELECTING, title: `is a Python program that ${title}`, changes};
}

function readStarter(file: string): string {
  return readKitFile(`labs/12-own-raft/starters/python/${file}`);
}

function editPython(find: string, replacement: string): string {
  return edit('own-raft/raft.py', find, replacement)['own-raft/raft.py']!;
}

export const PROGRAMS: readonly Submission[] = [
  inPython('votes twice', editPython(' and durable.voted_for in (None, candidate)', '')),
  inPython('misspells a field', editPython('vote["voteGranted"]', 'vote["granted"]')),
  {
    ...inPython('lacks a colon', editPython('def on_timer(self):', 'def on_timer(self)')),
    shows: 'a program does not start',
  },
  inPython('is still the starter', readStarter('raft.py')),
  inPython('uses real randomness',
    editPython('self.environment.random.randrange', '__import__("random").randrange')),
];

const TAKE = 'const index = state.lastApplied + 1;';
const COSTLY_LOOP =
  'let seen: number[] = []; while (seen.length >= 0) seen = [...seen, 1].slice(-9);';
const COUNTING = {unit: '4', grep: 'which terms a leader counts'};

export const MEANT: readonly Submission[] = [
  {
    ...COUNTING, title: 'uses a broken log', shows: 'stand-ins', earlierTest: 'append',
    changes: edit('log.ts', 'return this.lastIncludedIndex + this.entries.length;',
      'return this.lastIncludedIndex + this.entries.length - 1;'),
  },
  {
    ...COUNTING, title: 'lacks the log of lab 1', shows: 'stand-ins', earlierTest: 'append',
    changes: {}, missingFile: 'log.ts',
  },
  {
    unit: '4', grep: 'prevLogIndex ', title: 'has a mistake that its broken log hides',
    shows: 'stand-ins show a hidden mistake', earlierTest: 'late-2',
    changes: {
      ...edit('log.ts', 'if (added.length === 0) return true;', ''),
      ...edit('commit.ts', 'min(leaderCommit, lastNewIndex)',
        'min(leaderCommit, state.log.lastIndex)'),
    },
  },
  {
    unit: '4', grep: '§5.3', title: 'has a costly endless loop', shows: 'skipped after a loop',
    loops: true,
    changes: edit('commit.ts', TAKE, `${COSTLY_LOOP}\n${TAKE}`),
  },
  {
    ...LEARNING, title: 'prints a counter that its servers share', shows: 'recheck',
    changes: edit('commit.ts', TAKE, `console.log(decodeURI.calls = (decodeURI.calls ?? 0) + 1);
      ${TAKE}`),
  },
];
