/** A build that is older than its sources is noticed, and nothing else is taken for one. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {splitCommand} from '../../../../harness/scenario/programs/command-line';
import {
  findStaleBuild, remindOfBuild, warnOfStaleBuild,
} from '../../../../harness/scenario/programs/stale-build';
import type {ServerProgram} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const EXECUTABLE = '\x7fELF';
const TEXTS_BY_NAME: Readonly<Record<string, string>> = {
  'raft': EXECUTABLE,
  'exe/raft': EXECUTABLE,
  '../tmp/raft': EXECUTABLE,
  '../php/bin/php': EXECUTABLE,
  '../mine/build/raft': EXECUTABLE,
  'raft.exe': 'MZ',
  'target/release/raft': `${EXECUTABLE} RUST_BACKTRACE`,
  '.venv/bin/python3': EXECUTABLE,
  'run.sh': '# Not ./old\nexec "$(dirname "$0")/raft"\n',
  'start': '#!/bin/sh\ncd out && java Raft\n',
  'serve.sh': '# Once this was ./raft\npython3 server.py\n',
};

/** Each row has a command, its files from the oldest to the newest, and the stale sources. */
const ROWS: readonly (readonly [string, string, string])[] = [
  ['java Raft', 'Raft.class Raft.java', 'Raft.java'],
  ['java Raft', 'Log.class Log.java Raft.java Raft.class', 'Log.java'],
  ['java -cp out:lib/a.jar my.Raft', 'out/my/Raft.class src/my/Raft.java lib/a.jar',
    'src/my/Raft.java'],
  ['java -jar build/libs/raft.jar', 'build/libs/raft.jar src/Raft.kt', 'src/Raft.kt'],
  ['kotlin RaftKt', 'RaftKt.class raft.kt', 'raft.kt'],
  ['./raft', 'raft.c raft log.h', 'log.h'],
  ['./raft', 'raft.exe raft.cpp', 'raft.cpp'],
  ['target/release/raft', 'target/release/raft src/main.rs raft.c', 'src/main.rs'],
  ['dotnet bin/Debug/raft.dll', 'bin/Debug/raft.dll obj/Info.cs Raft.cs', 'Raft.cs'],
  ['exe/raft', 'exe/raft raft.cxx', 'raft.cxx'],
  ['java -cp compiled Raft', 'compiled/Raft.class Raft.java', 'Raft.java'],
  ['java my.Raft', 'my/Raft.java util/Log.class util/Log.java my/Raft.class', 'util/Log.java'],
  ['../tmp/raft', '../tmp/raft raft.c ../tmp/other/main.c', 'raft.c'],
  ['../mine/build/raft', '../mine/build/raft ../mine/raft.c', '../mine/raft.c'],
  ['sh run.sh', 'run.sh raft raft.c', 'raft.c'],
  ['./start', 'start out/Raft.class Raft.java', 'Raft.java'],
  ['java Raft', 'Raft.java Raft.class Log.java Log.class', ''],
  ['java -cp lib/a.jar:. Raft', 'lib/a.jar Raft.java Raft.class', ''],
  ['java -cp lib/a.jar Raft.java', 'lib/a.jar Raft.class Raft.java', ''],
  ['./raft', 'raft.c raft notes.md plot.py raft.go tests/log.c log_test.c', ''],
  ['cargo run --bin raft', 'raft target/release/raft src/main.rs', ''],
  ['node server.js', 'raft server.js raft.c raft.ts', ''],
  ['.venv/bin/python3 server.py', '.venv/bin/python3 server.py raft.c', ''],
  ['sh serve.sh', 'serve.sh raft server.py raft.c', ''],
];

describe('the build of a program', () => {
  let top = '';
  beforeEach(() => { top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-stale-')); });
  afterEach(() => removeFolder(top));

  function writeProgram(command: string, files: string): ServerProgram {
    const folder = path.join(top, 'own-raft');
    fs.mkdirSync(folder);
    for (const [position, name] of files.split(' ').entries()) {
      const file = path.join(folder, name);
      fs.mkdirSync(path.dirname(file), {recursive: true});
      fs.writeFileSync(file, TEXTS_BY_NAME[name] ?? '');
      const seconds = 1e9 + 10 * position;
      fs.utimesSync(file, seconds, seconds);
    }
    return {command, words: splitCommand(command, '--program'), folder, shownFolder: 'here'};
  }

  for (const [command, files, stale] of ROWS) {
    it(`is older than ${stale || 'no source'}: ${command}, with ${files}`, () => {
      const found = findStaleBuild(writeProgram(command, files));
      expect(found?.newerSources.join(' ') ?? '').to.equal(stale);
    });
  }

  for (const [command, files] of [
    ['../php/bin/php server.php', '../php/bin/php ../php/include/php.h server.php'],
    ['java -jar clojure.jar raft.clj', 'clojure.jar raft.clj'],
  ] as const) {
    it(`is not an interpreter: ${command}`, () => {
      const program = writeProgram(command, files);
      expect([...warnOfStaleBuild(program), ...remindOfBuild(program)]).to.deep.equal([]);
    });
  }
});
