/** Draws skeletons as students really have them: names, encodings, line ends and extra files. */
import * as fc from 'fast-check';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';

export interface DrawnSkeleton {
  /** The files as they are saved, by their path within the skeleton. */
  readonly saved: ReadonlyMap<string, Buffer>;
  /** The texts that lab 1 needs, by the names under which it imports them. */
  readonly needed: ReadonlyMap<string, string>;
  /** True if its log has a mistake. */
  readonly isWrong: boolean;
}

const HELPERS = [
  'tools', 'log.utils', 'log.types', 'prüfen', 'my tools', 'log-tools', 'Helper', 'step-1', 'log-2',
  'ada\'s', '工具', 'a+b', 'tools (old)', 'worker', 'lock-2', 'v1.2', '.hidden', 'a&b',
];
/** The grader cannot take these, so home has to warn. Only Linux can store them all. */
const BAD_HELPERS = process.platform === 'linux' ? ['what?', 'Log', 'lib/deep'] : ['lib/deep'];
const EXTRAS = [
  '.DS_Store', '._log.ts', 'Thumbs.db', 'log.ts~', 'log (1).ts', 'log - Copy.ts', 'scratch.ts',
  'tests/mine.spec.ts', 'globals.d.ts',
];

/** It costs some tests and not all, so equal results say more than that the code loads. */
const MISTAKE = 'RaftLog.prototype.append = () => 0;\n';

const ENCODINGS: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8': text => Buffer.from(text),
  'UTF-8 with a mark': text => Buffer.from(`\uFEFF${text}`),
  'UTF-16': text => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16, big end first': text => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'Windows-1252': text => Buffer.from(text, /[^\x00-\xff]/.test(text) ? 'utf8' : 'latin1'),
};

const saving = fc.record({
  encoding: fc.constantFrom(...Object.keys(ENCODINGS)), lineEnd: fc.constantFrom('\n', '\r\n'),
  nameForm: fc.constantFrom('NFC', 'NFD'),
});

function referenceText(name: string): string {
  // Windows-1252 has no arrows, and only comments do.
  return fs.readFileSync(path.join(root, 'reference', name), 'utf8').replace(/[^\x00-\xff]/g, '-');
}

export const drawnSkeleton: fc.Arbitrary<DrawnSkeleton> = fc.record({
  helpers: fc.shuffledSubarray(HELPERS, {minLength: 1, maxLength: 4}),
  bad: fc.oneof({weight: 7, arbitrary: fc.constant([])},
    fc.subarray(BAD_HELPERS, {minLength: 1, maxLength: 1})),
  extras: fc.subarray(EXTRAS, {maxLength: 3}),
  isWrong: fc.boolean(),
  savings: fc.array(saving, {minLength: 7, maxLength: 7}),
}).map(({helpers, bad, extras, isWrong, savings}) => {
  const chain = [...helpers, ...bad];
  const importOf = (n: number): string =>
    (chain[n] === undefined ? '' : `import "#solution/${chain[n]}";\n`);
  const texts = [
    ['log.ts', importOf(0) + referenceText('log.ts') + (isWrong ? MISTAKE : '')],
    ['tests/log.test.ts', referenceText('tests/log.test.ts')],
    ...chain.map((name, n) => [`${name}.ts`, `${importOf(n + 1)}export const größe = ${n};\n`]),
  ].map(([name, text], n) => ({name: name!, text: text!.replaceAll('\n', savings[n]!.lineEnd)}));
  return {
    isWrong, needed: new Map(texts.map(({name, text}) => [name, text])),
    saved: new Map([
      // These come first, because a later attempt with 'log (1).ts' rightly replaces log.ts.
      ...extras.map(name => [name, Buffer.from(`// ${name}\n`)] as const),
      ...texts.map(({name, text}, n) =>
        [name.normalize(savings[n]!.nameForm), ENCODINGS[savings[n]!.encoding]!(text)] as const),
    ]),
  };
});

export function writeFiles(
  folder: string, files: Iterable<readonly [string, Buffer | string]>,
): void {
  for (const [name, bytes] of files) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), {recursive: true});
    fs.writeFileSync(path.join(folder, name), bytes);
  }
}
