/**
 * Turns the places and commands in a text into buttons. All the rest stays text.
 *
 * The full report is written for a terminal, so this is how it works on the site.
 * Read next: main.ts, which has the actions.
 */
import {button, makeTag} from '../../../tutor/player/page/elements';
import type {Child} from '../../../tutor/player/page/elements';
import {TEST_COMMAND} from '../../../feedback/progress/command-reader';
import type {WayName} from '../../../feedback/progress/ways';
import type {TestTask} from '../engine/messages';
import {findSiteCommand} from './commands';

export type TestScope = Omit<TestTask, 'kind' | 'lab'>;

export interface Actions {
  readonly console: {
    runFile(name: string): void;
    runExample(name: string, code: string): void;
    runSnippet(code: string): void;
    runScenarios(scope: TestScope): void;
  };
  goTo(path: string, line?: number): void;
  test(lab: string | undefined, scope: TestScope): void;
  replay(token: string): void;
  askForToken(): void;
  listTests(): void;
  lectureTitle(name: string): string | undefined;
  canPlay(name: string): boolean;
  play(name: string): void;
  showProgress(): void;
  chooseWay(way: WayName): void;
  handIn(): void;
}

const PLACE = /\b(?:skeleton|harness\/raft|tests\/\d|unlocked|revised)[\w./-]*\.ts(?::\d+){0,2}/;
const PAGE = /\b(?:labs\/[\w/-]+|docs\/[\w-]+|HANDOUT)\.md/;
const TRACE = /\btraces\/[\w.+~-]+\.html/;
const PROGRAM = /\b(?:npm run cluster(?: --(?= ))?|npx flotilla(?: [a-z][a-z-]+)?)/;
const ARGUMENTS = /(?: \w(?:[\w./+~-]*\w)?)?(?: --[a-z]+(?: "[^"\n]*"| \w[\w-]*)?)*/;
/** Matches any of the terminal's commands within a sentence, and has no group. */
export const COMMAND = new RegExp(`${TEST_COMMAND.source}|${PROGRAM.source}${ARGUMENTS.source}`);
const LINKED = new RegExp(`(${COMMAND.source}|${PLACE.source}|${PAGE.source}|${TRACE.source})`);

export function linkText(text: string, actions: Actions): readonly Child[] {
  // With a group in the pattern, every second piece is a match.
  return text.split(LINKED).map((piece, n) => (n % 2 === 0 ? piece : createLink(piece, actions)));
}

/** The form takes a token, or a whole command from a page of feedback. */
export function createReplayForm(actions: Actions): HTMLElement {
  const input = makeTag('input', {placeholder: 'npx flotilla replay …', required: true, size: 40});
  const onsubmit = (event: Event): void => {
    event.preventDefault();
    const words = input.value.trim().split(/\s+/);
    actions.replay(words[words.indexOf('replay') + 1] ?? '');
  };
  return makeTag('form', {className: 'row', onsubmit},
    makeTag('label', {}, 'A run from your feedback ', input), makeTag('button', {}, 'Replay'));
}

function createLink(text: string, actions: Actions): Child {
  if (COMMAND.test(text)) {
    const act = findSiteCommand(text, actions)?.run;
    if (act !== undefined) return button(text, act, 'link command');
    return makeTag('span', {}, text, makeTag('i', {className: 'aside'}, ' (command line only)'));
  }
  if (PAGE.test(text)) return makeTag('a', {href: `#${text}`}, text);
  if (TRACE.test(text)) return button(text, () => actions.play(text), 'link command');
  const [path = '', line] = text.split(':');
  return button(text, () => actions.goTo(path, Number(line) || undefined), 'link');
}
