/**
 * Every command of a handout can be typed on Windows, or its other form is in the same section.
 *
 * Read next: shape.spec.ts, for the numbers in their tables.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {TEST_COMMAND, readTestCommand} from '../../../harness/feedback/progress/command-reader';
import {folderOf, warmUp} from '../../../harness/scenario/labs';
import {shippedLabs} from '../shipped-labs';

const pages = ['HANDOUT.md', ...fs.readdirSync(path.join(root, 'labs'), {recursive: true})
  .map(file => `labs/${String(file).split(path.sep).join('/')}`)
  .filter(file => file.endsWith('.md')).sort()];

/** A command that only a POSIX shell understands, or a program that Windows does not have. */
interface Foreign {
  readonly what: string;
  readonly command: RegExp;
  /** The form for a person on Windows. Undefined if the command can simply be written otherwise. */
  readonly windows?: RegExp;
}

const FOREIGN: readonly Foreign[] = [
  {what: 'kill', command: /^kill (-|<|\d)/, windows: /`taskkill |^(kill|pause) (leader|[SW]\d)$/m},
  {what: 'redis-cli', command: /^redis-cli /, windows: /^(S\d )?get \w+$/m},
  {what: '&&', command: /^(npm|npx|node|git|cd) .*&&/},
  {what: 'single quotes', command: /^(npm|npx|node|git) .*'/},
  {what: 'a variable before a command', command: /^[A-Z_]+=\S* \w/, windows: /\$env:/},
  {what: 'a line that goes on', command: /^(npm|npx|node|git) .*\\$/},
  {what: 'a program of Unix', windows: /`(Get|Copy|Remove)-\w+/,
    command: /^(ls|rm|cp|mv|cat|grep|less|tail|head|export|source|chmod|touch|sudo) /},
];

describe('a command in a handout', () => {
  for (const page of [...pages, 'docs/cluster.md']) {
    it(`can be typed on Windows: ${page}`, () => {
      const sections = fs.readFileSync(path.join(root, page), 'utf8').split(/^#+ /m);
      expect(sections.flatMap(onlyElsewhere)).to.deep.equal([]);
    });
  }

  for (const [section, said] of [
    ['Title\n\nType `kill -9 <pid>`.\n', ['Title: kill -9 <pid> (kill)']],
    ['Title\n\n`kill -9 <pid>`, or `taskkill /F /PID <pid>`\n', []],
    ['Title\n\n```\nnpm ci && npm test\nredis-cli get foo\n```\n',
      ['Title: redis-cli get foo (redis-cli)', 'Title: npm ci && npm test (&&)']],
    ['Title\n\n```\nSEEDS=5 npm test\nnpm test -- --grep \'a b\'\nrm -r results\n```\n', [
      'Title: npm test -- --grep \'a b\' (single quotes)',
      'Title: SEEDS=5 npm test (a variable before a command)',
      'Title: rm -r results (a program of Unix)',
    ]],
  ] as const) {
    it(`is found, or is none: ${section.split('\n').slice(2).join(' ')}`, () => {
      expect(onlyElsewhere(section)).to.deep.equal(said);
    });
  }
});

describe('a test command', () => {
  const labFolders = [warmUp, ...shippedLabs()].map(lab => `labs/${folderOf(lab)}`);
  const ofStudents = ['HANDOUT.md', 'labs/book', ...labFolders];

  it('has no option after npm test, because PowerShell swallows the lone dashes', () => {
    const commands = listCommands([...ofStudents, 'docs']);
    expect(commands.filter(command => /^npm test.* --/.test(command))).to.deep.equal([]);
  });

  it('of a lab begins with npx only if it has an option other than the step', () => {
    const needlesslyLong = listCommands(ofStudents).filter(command => {
      const {words, options} = readTestCommand(command)!;
      const hasOption = [...options.keys()].some(name => name !== 'step');
      return command.startsWith('npx') && words.length > 0 && !hasOption;
    });
    expect(needlesslyLong).to.deep.equal([]);
  });
});

function listCommands(places: readonly string[]): readonly string[] {
  const files = places.flatMap(listKitFiles).filter(file => /\.(md|yml)$/.test(file));
  return files.flatMap(file => readKitFile(file).match(new RegExp(TEST_COMMAND, 'g')) ?? []);
}

/** Commands of a section that a person on Windows cannot type, and has no other form of. */
function onlyElsewhere(section: string): readonly string[] {
  const [title = ''] = section.split('\n');
  const typed = [...section.matchAll(/^```\w*\n([^]*?)^```|`([^`\n]+)`/gm)]
    .flatMap(([, block, span]) => (block ?? span ?? '').split('\n'));
  return FOREIGN.filter(({windows}) => windows?.test(section) !== true).flatMap(
    ({what, command}) => typed.filter(line => command.test(line))
      .map(line => `${title}: ${line} (${what})`));
}
