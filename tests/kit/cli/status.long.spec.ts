/** A student's first hour at the command line, with `status` and --watch. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {readKitFile} from '../../../harness/parts/kit-files';
import {isFinale} from '../../../harness/feedback/progress/units';
import {ProgressStore} from '../../../harness/runner/progress-store';
import {findSubject} from '../../../harness/scenario/subject';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {copyOf, edit, flotilla, program} from './run-flotilla';
import {installedLanguage} from '../protocols/own-raft/installed-languages';

describe('a student\'s progress', () => {
  let mine: ReturnType<typeof copyOf>;
  let records: string;
  const run = (...words: string[]) => flotilla([...words, '--subject', mine.path]);
  const save = (file: string, from: string): void => {
    fs.writeFileSync(`${mine.path}.new`, readKitFile(`${from}/${file}`));
    fs.renameSync(`${mine.path}.new`, path.join(mine.path, file));
  };
  before(() => {
    mine = copyOf('skeleton');
    records = new ProgressStore(findSubject(mine.path)).folder;
  });
  after(() => {
    removeFolder(records);
    mine.clean();
  });

  it('is not kept for the kit itself, which points to learn', () => {
    expect(flotilla([])).to.include({code: 0}).and.have.property('out').include('flotilla learn');
  });

  it('moves --watch from step to step, on to the next lab, and back to an edited one', async () => {
    save('tests/log.test.ts', 'reference');
    const words = ['test', 'log', '--step', '2', '--watch', '--subject', mine.path];
    const child = spawn(process.execPath, [program, ...words]);
    const chunks = child.stdout.setEncoding('utf8')[Symbol.asyncIterator]();
    const nextRuns = async (): Promise<string> => {
      let text = '';
      while (!text.includes('Waiting for a save')) {
        const chunk = await chunks.next();
        expect(chunk.done, text).to.equal(false);
        text += String(chunk.value);
      }
      return text;
    };
    try {
      expect(await nextRuns()).to.match(/for your code.*write lastIndex/s).and.not.include('fail');
      save('log.ts', 'reference');
      expect(await nextRuns())
        .to.match(/Step 2 is done.*on to log, step 3.*5 and 6 are still open.*createEndpoint/s);
      save('tests/log.test.ts', 'skeleton');
      const groups = await nextRuns();
      expect(groups).to.match(/✔ conflicts \(§5\.3\) +8 of 8 pass.*Step 6 is still open/s);
    } finally {
      child.kill();
      await once(child, 'exit');
    }
  });

  it('shows steps, points and changed files', () => {
    edit(mine.path, 'log.ts', 'lastIncludedTerm = 0', 'lastIncludedTerm = 1 - 1');
    expect(run().out).to.match(/begun +Lab 1 · log +5 of 8 points\n.*\n +changed +2\. /)
      .and.include('changed since tests ran: log.ts\n')
      .and.match(/\n {2}npx flotilla test network --step 2 --subject .+\n$/);
  });

  it('names a damaged record', () => {
    fs.truncateSync(path.join(records, '1.v1'), 100);
    expect(run('status').out).to.include('The record of Lab 1 · log is damaged');
  });

  it('lets tests pass whose record cannot be written', () => {
    removeFolder(records);
    fs.writeFileSync(records, '');
    const {code, out} = run('test', 'log', '--step', '2');
    expect(code).to.equal(0);
    expect(out).to.match(/could not be saved.*step 3/s);
  });

  it('gives the command of the failing step after a whole lab', () => {
    save('log.ts', 'reference');
    edit(mine.path, 'log.ts', 'entries.slice(offset).map', 'entries.map');
    expect(run('test', 'log').out)
      .to.match(/\nNext: +fix problem 1 .*, and run:\n +npx flotilla test log --step 4 --subject /);
  });

  it('refuses a step without tests', () => {
    const {code, err} = run('test', 'log', '--step', '1', '--list');
    expect(code).to.equal(2);
    expect(err).to.include('Steps with tests: 2, 3, 4, 5, 6\n');
  });
});

describe('a log that is indexed as in Python', () => {
  it('gets a hint, although its types are right', () => {
    const mine = copyOf('skeleton');
    try {
      const log = readKitFile('reference/log.ts').replace('.at(-1)?.term', '[-1].term');
      fs.writeFileSync(path.join(mine.path, 'log.ts'), log);
      const {out} = flotilla(['test', 'log', '--id', 'append', '--subject', mine.path]);
      expect(out).to.include('array[-1] is undefined');
    } finally {
      removeFolder(new ProgressStore(findSubject(mine.path)).folder);
      mine.clean();
    }
  });
});

describe('the progress of a server in Python', () => {
  let mine: ReturnType<typeof copyOf>;
  let store: ProgressStore;
  const run = (...words: string[]) => flotilla([...words, '--subject', mine.path]).out;
  before(() => {
    mine = copyOf('skeleton');
    store = new ProgressStore(findSubject(mine.path));
    for (const file of ['own-raft/raft.py', 'own-raft/flotilla.py']) {
      fs.writeFileSync(path.join(mine.path, file), readKitFile(`reference/${file}`));
    }
  });
  after(() => {
    removeFolder(store.folder);
    mine.clean();
  });

  it('is kept by step, ends at the real cluster, and goes stale with an edit', function () {
    installedLanguage(this, 'python3');
    expect(run('test', '12e', '--step', '1')).to.match(/Step 1 is done.*test 12e --step 2 /s);
    expect(run('test', '12e')).to.include('test 12a --step 1 ');

    // The other parts are slow, so they borrow this record.
    const [record] = store.load().records.values();
    for (const part of store.units.filter(isFinale)) store.save(part, record!);
    const ending = /you have reached the end.*\n {2}npx flotilla cluster --lab 12 --subject /s;
    expect(run('test', '12e', '--step', '4')).to.match(ending).and.not.include('Next:');
    expect(run('status')).to.match(ending).and.not.include('changed');

    fs.appendFileSync(path.join(mine.path, 'own-raft/raft.py'), 'UNUSED = 1\n');
    expect(run('status')).to.match(/changed since tests ran: raft\.py\n.*run them all once more/s);
  });
});
