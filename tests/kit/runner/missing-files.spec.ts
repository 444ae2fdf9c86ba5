/**
 * Which deleted files are told in one line before a run, and which do not matter to it.
 *
 * Read next: harness/runner/missing-files.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {refuseMissingFile} from '../../../harness/runner/missing-files';
import {scenariosOf} from '../../../harness/runner/own-scenarios';
import {filesGone} from '../../../harness/runner/test-run';
import {filterByTitle} from '../../../harness/runner/title-filter';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findAllNamed} from '../../../harness/scenario/labs';
import type {Subject} from '../../../harness/scenario/subject';
import {copyOf} from '../cli/run-flotilla';

interface Case {
  readonly gone: string;
  /** All if absent. */
  readonly lab?: string;
  readonly of?: Partial<Subject>;
  readonly grep?: string;
}

/** What is said; '' if the tests may run. */
async function saidOf({gone, lab, of, grep}: Case): Promise<string> {
  const mine = copyOf('reference');
  const host = new InProcessHost();
  fs.rmSync(path.join(mine.path, gone));
  const asked = {
    named: findAllNamed(lab === undefined ? [] : [lab]),
    subject: {name: 'skeleton', folder: mine.path, ...of},
  };
  try {
    const scenarios = filterByTitle(scenariosOf([], asked), grep ?? '');
    await refuseMissingFile(filesGone(asked), scenarios, {subject: asked.subject, host});
    return '';
  } catch (error) {
    expect(error).to.have.property('name', 'WrongUse');
    return (error as Error).message;
  } finally {
    await host.close();
    mine.clean();
  }
}

describe('a deleted file', () => {
  it('is named, with the command that brings it back', async () => {
    expect(await saidOf({gone: 'log.ts', lab: 'log'})).to.equal(
      'skeleton/log.ts is missing, and these tests need it: get it back with ' +
      '"git checkout HEAD -- skeleton/log.ts", or from the kit as you were given it');
  });

  it('is named where a later lab needs it, called by the kit or by another file', async () => {
    expect(await saidOf({gone: 'log.ts', lab: '4'})).to.match(/^skeleton\/log\.ts is miss/);
    expect(await saidOf({gone: 'terms.ts', lab: '4'})).to.match(/^skeleton\/terms\.ts is missing/);
  });

  it('is named where all labs are to run, if already the first needs it', async () => {
    expect(await saidOf({gone: 'log.ts'})).to.match(/^skeleton\/log\.ts is missing/);
    expect(await saidOf({gone: 'commit.ts'})).to.equal('');
  });

  it('is no matter to tests that do not use it', async () => {
    expect(await saidOf({gone: 'network.ts', lab: '4'})).to.equal('');
    expect(await saidOf({gone: 'tests/log.test.ts', lab: 'log'})).to.equal('');
    expect(await saidOf({gone: 'network.ts', lab: '2', grep: 'frame'})).to.equal('');
  });

  it('of a folder that --subject names is left to the tests', async () => {
    const of = {name: 'ada', named: 'submissions/ada'};
    expect(await saidOf({gone: 'log.ts', lab: 'log', of})).to.equal('');
  });
});
