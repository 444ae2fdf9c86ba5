/** No command without a sandbox runs a hand-in that the grader has stored. */
import {expect} from 'chai';
import {Command} from 'commander';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {addCommands} from '../../../../harness/cli/commands';
import {root} from '../../../../harness/host/register.js';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {
  keepFiles, keptFolderBeside, keptFolderWithin,
} from '../../../../harness/gradebook/journal/kept-files';
import {withProgram} from '../../../../harness/scenario/programs/home-program';
import {findSubject} from '../../../../harness/scenario/subject';
import {checksumOf, submissionDigest} from '../../../../harness/runner/submission/checksum';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../full-size';
import {flotilla} from '../../cli/run-flotilla';
import type {Ran} from '../../cli/run-flotilla';

const REFUSAL = /is a student's hand-in, .* npx flotilla course replay /;
const RAN = 'the hand-in ran';
const FILES = new Map([
  ['log.ts', Buffer.from(`console.log('${RAN}');\n`)],
  ['own-raft/raft.py', Buffer.from(`print('${RAN}')\n`)],
  ['tests/mine.test.ts', Buffer.from(`console.log('${RAN}');\n`)],
]);
const CHECKSUM = checksumOf(submissionDigest(FILES));
const STORED = `hand-ins/${CHECKSUM}`;
const PROGRAM = `${STORED}/own-raft/raft.py`;

const WITH_SUBJECT = [
  'test 1', 'replay last', 'explore 5', 'status', 'hand-in', 'unpack python', 'coverage 1',
  'run scratch.ts', 'play 5 --plain', 'quiz 3 --plain', 'hunt 3 --plain', 'cluster',
  'snapshot a.top a.events', 'mapreduce scratch.ts', 'soak', 'mutants --steps', 'test 1 --watch',
];
const WITH_PROGRAM = ['test 12', 'replay 12.story', 'play 12 --plain', 'cluster --lab 12'];
const COMMAND_LINES = [
  ...WITH_SUBJECT.map(line => `${line} --subject ${STORED}`),
  ...WITH_PROGRAM.map(line => `${line} --program ${PROGRAM}`),
  `run ${STORED}/log.ts`, 'test hand-ins', `go-labs ${STORED}`,
];
const MOCHA_WORDS = [
  `--subject=${STORED}`, '--subject=hand-ins', `--program=${PROGRAM}`, 'hand-ins',
  `${STORED}/tests/mine.test.ts`, `${STORED}/log`, 'hand-ins/*/tests/*.ts',
  `--require=./${STORED}/log.ts`,
];

describe('a stored hand-in', () => {
  let parent: string;
  const at = (name: string): string => path.join(parent, name);

  function store(results: string, keptFolder: string, shard?: {index: number; count: number}) {
    fs.mkdirSync(results, {recursive: true});
    fs.writeFileSync(journalFile(results, shard), '');
    keepFiles(keptFolder, FILES);
    return path.join(keptFolder, CHECKSUM);
  }

  function expectRefusal({code, out, err}: Ran): void {
    expect(err).to.match(REFUSAL).and.match(/^flotilla: .*\n$/);
    expect(out).to.not.include(RAN);
    expect(code).to.equal(2);
  }

  before(() => {
    parent = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-stored-'));
    store(at('course/results'), keptFolderBeside(at('course/results')));
    fs.writeFileSync(at('course/scratch.ts'), '');
    fs.writeFileSync(at('course/12.story'), 'lab 12, 3 servers\n');
  });
  after(() => removeFolder(parent));

  it('is known in a course, in results without a course, and in those of a shard', () => {
    const folders = [
      at(`course/${STORED}`), at(`course/${STORED}/own-raft`),
      store(at('plain'), keptFolderWithin(at('plain'))),
      store(at('shard'), keptFolderWithin(at('shard')), {index: 2, count: 8}),
    ];
    for (const folder of folders) expect(() => findSubject(folder), folder).to.throw(REFUSAL);
  });

  it('is known after it or its store is renamed, and without its receipt', () => {
    const folder = store(at('renamed/results'), at('renamed/code'));
    fs.cpSync(folder, at('renamed/code/ada'), {recursive: true});
    fs.rmSync(path.join(folder, 'hand-in.json'));

    expect(() => findSubject(at('renamed/code/ada'))).to.throw(REFUSAL);
    expect(() => findSubject(folder)).to.throw(REFUSAL);
  });

  it('is known through a link, and in a store that is a link', () => {
    fs.symlinkSync(at(`course/${STORED}`), at('link'), 'junction');
    store(at('linked/results'), at('disk/code'));
    fs.symlinkSync(at('disk/code'), at('linked/hand-ins'), 'junction');

    expect(() => findSubject(at('link'))).to.throw(REFUSAL);
    expect(() => findSubject(at(`linked/${STORED}`))).to.throw(REFUSAL);
  });

  it('is not confused with a folder that has no journal, or with a course\'s own code', () => {
    keepFiles(at('mine/hand-ins'), FILES);
    fs.mkdirSync(at('course/student-kit/skeleton'), {recursive: true});

    for (const folder of [at(`mine/${STORED}`), at('course/student-kit/skeleton')]) {
      expect(findSubject(folder).folder).to.equal(folder);
    }
  });

  it('is found anywhere in the command of a program', () => {
    const folder = store(at('our course/results'), at('our course/hand-ins'));
    const commands = [
      folder, `python3 "${folder}/own-raft/raft.py"`, `sh -c "python3 ${at(`course/${PROGRAM}`)}"`,
      `java -cp lib${path.delimiter}${at(`course/${STORED}`)} Raft`,
      `runner --main=${at(`course/${PROGRAM}`)}`,
    ];
    for (const command of commands) {
      expect(() => withProgram(findSubject('skeleton'), command), command).to.throw(REFUSAL);
    }
  });

  it('is refused from inside', () => {
    const inside = at(`course/${STORED}/own-raft`);
    const words = ['test', '12', '--program', 'python3 raft.py'];
    expectRefusal(flotilla(words, {INIT_CWD: inside}, inside));
  });

  it('is tried below with every command that takes --subject or --program', () => {
    const program = new Command();
    addCommands(program);
    const taking = (flag: string) => program.commands
      .filter(({options}) => options.some(({long}) => long === flag)).map(one => one.name());
    const namesIn = (lines: readonly string[]) => lines.map(line => line.split(' ')[0]);

    expect(namesIn(WITH_SUBJECT)).to.include.members(taking('--subject'));
    expect(namesIn(WITH_PROGRAM)).to.include.members(taking('--program'));
  });

  const usualLines = [COMMAND_LINES[0]!, `run ${STORED}/log.ts`, 'test hand-ins'];
  for (const line of casesToTest({usual: usualLines, full: COMMAND_LINES})) {
    it(`is refused by flotilla ${line.replace(CHECKSUM, 'CHECKSUM')}`, () => {
      expectRefusal(flotilla(line.split(' '), {INIT_CWD: at('course')}, at('course')));
    });
  }

  for (const word of casesToTest({usual: [MOCHA_WORDS[0]!, 'hand-ins'], full: MOCHA_WORDS})) {
    it(`is refused by mocha ${word.replace(CHECKSUM, 'CHECKSUM')}`, () => {
      const mocha = path.join(root, 'node_modules/mocha/bin/mocha.js');
      const {status, stdout, stderr} = spawnSync(
        process.execPath, [mocha, '--config', path.join(root, '.mocharc.js'), word],
        {cwd: at('course'), env: {...process.env, INIT_CWD: at('course')}, encoding: 'utf8'});
      expectRefusal({code: status, out: stdout, err: stderr});
    });
  }
});
