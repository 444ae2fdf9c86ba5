/**
 * Turns the places and commands in a text into buttons. All the rest stays text.
 *
 * Pages and reports are written for a terminal, so this is how they work on the site.
 * Read next: main.ts, which has the actions.
 */
import type {TestTask} from '../engine/messages';
import {button, makeTag, showDialog} from './elements';
import type {Child} from './elements';

export type TestScope = Omit<TestTask, 'kind' | 'lab'>;

export interface Actions {
  goTo(path: string, line?: number): void;
  test(lab: string | undefined, scope: TestScope): void;
  testVerbosely(): void;
  replay(token: string): void;
  canPlay(name: string): boolean;
  play(name: string): void;
  showProgress(): void;
  handIn(): void;
}

const PLACE = /\b(?:skeleton|harness\/raft|tests\/\d|unlocked|revised)[\w./-]*\.ts(?::\d+){0,2}/;
const PAGE = /\b(?:labs\/[\w/-]+|docs\/[\w-]+|HANDOUT)\.md/;
const TRACE = /\btraces\/[\w.+~-]+\.html/;
const PROGRAM = /\b(?:npm (?:test|run cluster)(?: --(?= ))?|npx flotilla(?: [a-z][a-z-]+)?)/;
const ARGUMENTS = /(?: \w(?:[\w./+~-]*\w)?)?(?: --[a-z]+(?: "[^"\n]*"| \w[\w-]*)?)*/;
const VERBOSE = '--verbose';
const LINKED = new RegExp(`(${PROGRAM.source}${ARGUMENTS.source}|${PLACE.source}|` +
  `${PAGE.source}|${TRACE.source}|${VERBOSE})`);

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
  if (text === VERBOSE) return button(text, () => actions.testVerbosely(), 'link command');
  if (PROGRAM.test(text)) {
    const act = findAction(text, actions);
    if (act !== undefined) return button(text, act, 'link command');
    return makeTag('span', {}, text, makeTag('i', {className: 'aside'}, ' (command line only)'));
  }
  if (PAGE.test(text)) return makeTag('a', {href: `#${text}`}, text);
  if (TRACE.test(text)) return button(text, () => actions.play(text), 'link command');
  const [path = '', line] = text.split(':');
  return button(text, () => actions.goTo(path, Number(line) || undefined), 'link');
}

function findAction(command: string, actions: Actions): (() => void) | undefined {
  const [words = '', ...options] =
    command.replace(/^npm test( --(?= ))?/, 'npx flotilla test').split(' --');
  const [, , verb = 'status', word] = words.split(' ');
  if (verb === 'status') return () => actions.showProgress();
  if (verb === 'hand-in') return () => actions.handIn();
  if (verb === 'play' && word && actions.canPlay(word)) return () => actions.play(word);
  if (verb === 'replay' && options.length === 0) {
    if (word) return () => actions.replay(word);
    return () => showDialog('Replay', createReplayForm(actions));
  }
  const scope = verb === 'test' ? readScope(options) : undefined;
  return scope && (() => actions.test(word, scope));
}

/** Gives undefined if the site lacks one of the options. */
function readScope(options: readonly string[]): TestScope | undefined {
  let scope: TestScope = {};
  for (const option of options) {
    const [, name, value = ''] = /^(\w+) ?"?([^"]*)/.exec(option) ?? [];
    if (name === 'grep') scope = {...scope, grep: value};
    else if (name === 'id') scope = {...scope, testId: value};
    else if (name === 'step') scope = {...scope, step: Number(value)};
    else if (name === 'seeds' && /^\d{1,4}$/.test(value)) scope = {...scope, seeds: upTo(value)};
    else if (name === 'verbose') scope = {...scope, isVerbose: true};
    else if (name !== 'watch') return undefined;
  }
  return scope;
}

function upTo(count: string): readonly number[] {
  return Array.from({length: Number(count)}, (_, n) => n + 1);
}
