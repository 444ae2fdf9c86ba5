/**
 * Runs the command lines in the blocks of both manuals, with the files that they name.
 *
 * Read next: reader-files.ts.
 */
import {expect} from 'chai';
import {IS_FULL_SIZE} from '../../full-size';
import {useShortGrading} from '../../gradebook/grading/short-grading';
import {commandLines, flotillaWords, hasPlaceholder} from './command-lines';
import type {CommandLine} from './command-lines';
import {EditedKit} from './edited-kit';
import {tryEach} from './pages';
import {resetOutputs, writeReaderFiles} from './reader-files';
import {OWN_LAB_PAGE} from './snippets';

/** Other tests follow these pages in order. */
const GUIDES = [
  OWN_LAB_PAGE, 'docs/first-term.md', 'docs/canvas.md', 'docs/gradescope.md', 'docs/moodle.md',
  'docs/plain-folder.md',
];

/** These lines are only parsed here. Each row says why. */
const NOT_RUN: readonly (readonly [RegExp, string])[] = [
  [/^test\b/, 'command-lines.long.spec.ts lists its tests, and the kit runs all tests anyway'],
  [/^course release\b/, 'gradebook/commands/course/first-term.long.spec.ts makes a release'],
  [/^(cluster|shards)\b/, 'it needs fixed ports'],
  [/ \/volume\//, 'it needs a container, in which grade/recipes/containers.long.spec.ts runs it'],
  [/^go-(labs|test) /, 'it needs the reader\'s solution in Go'],
  [/^(grade$|bench|mutants|soak|versions)/, 'it takes minutes'],
];

/** The first row that fits adds its words, which keep a run short and away from a browser. */
const ADDED_WORDS: readonly (readonly [RegExp, string])[] = [
  [/^explore (timing|kv|[67])/, '--seeds 1 --every-crash 0'],
  [/^explore /, '--states 200'],
  [/^quiz \w/, '--plain --questions 1 --seed 1'],
  [/^(play|hunt) \w/, '--plain'],
  [/^handout /, '--no-proof'],
  [/^learn /, '--no-install'],
  [/^site \S+$/, '--labs 1'],
  [/^hand-in$/, 'log --subject begun'],
  [/^hand-in/, '--subject begun'],
  [/^run /, '--subject reference'],
  [/^course exam /, '--course ../course --out exam'],
  [/^course /, '--course ../course'],
];

/** These must fail with this text, because the test does only a part of the reader's work. */
const UNFINISHED: readonly (readonly [RegExp, string])[] = [
  [/^course merge$/, 'Missing shards: 2 of 8'],
  [/^explore (paxos|shards)/, 'No rule broke in the first 200 states'],
  [/^hunt .*\.story/, 'No mistake was caught'],
];

function commandIn({text}: CommandLine): string {
  return flotillaWords(text)?.join(' ') ?? '';
}

function isRun(line: CommandLine): boolean {
  if (line.source !== 'block' || GUIDES.includes(line.file)) return false;
  const command = commandIn(line);
  if (command === '' || hasPlaceholder(command)) return false;
  return !NOT_RUN.some(([pattern]) => pattern.test(command));
}

function run(kit: EditedKit, line: CommandLine): void {
  const command = commandIn(line);
  const added = ADDED_WORDS.find(([pattern]) => pattern.test(command))?.[1] ?? '';
  const complaint = UNFINISHED.find(([pattern]) => pattern.test(command))?.[1];
  resetOutputs(kit, command);
  const output = kit.type(`${line.text} ${added}`, {mustFail: complaint !== undefined});
  if (complaint !== undefined) expect(output).to.include(complaint);
}

describe('the blocks of commands', () => {
  // One test of each lab that the reader has solved shows that a command grades.
  if (!IS_FULL_SIZE) useShortGrading('append', 'receiver-1');

  let kit: EditedKit;
  let lines: readonly CommandLine[];
  before(async () => {
    kit = new EditedKit();
    writeReaderFiles(kit);
    lines = (await commandLines()).filter(isRun);
  });
  after(() => kit.remove());

  it('run to their end', () => tryEach(lines, line => run(kit, line)));
});
