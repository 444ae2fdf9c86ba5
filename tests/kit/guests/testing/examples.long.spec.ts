/** The unit tests that pages offer pass on correct code, and fail until their lab is written. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {choose} from '../../../../harness/handout/choice';
import {copyFiles} from '../../../../harness/handout/copy-files';
import {writeFiles} from '../../../../harness/handout/write-copy';
import {documentFrom} from '../../../../harness/gradebook/similarity/document';
import {givenHashes} from '../../../../harness/gradebook/similarity/report';
import {listUnitExamples} from '../../../../harness/gradebook/similarity/unit-examples';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {unitsOf} from '../../../../harness/feedback/progress/units';
import {coreLabs, folderOf} from '../../../../harness/scenario/labs';
import {checkTypes} from '../../../../harness/scenario/errors/type-check';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {copyOf, flotilla} from '../../cli/run-flotilla';
import {isShipped} from '../../shipped-labs';
import {MOCHA_FORMS, MOCHA_FORMS_PASSED, MOCHA_FORMS_SKIPPED} from './mocha-forms';

const EXAMPLES = listUnitExamples()
  .map((example, n) => ({...example, name: example.name ?? `tests/unnamed-${n}.test.ts`}));
const TEST_COUNT = EXAMPLES.flatMap(({text}) => text.match(/^ +it\(/gm)).length;
const ALL = 'all.test.ts';
const FORMS = 'tests/forms.test.ts';
const LAB_TEST = /^tests\/[^/]+\/[^/]+\.test\.ts$/;
const PROGRAMS_BY_NAME: Readonly<Record<string, string>> = {
  'mocha': 'node_modules/mocha/bin/mocha.js',
  'nyc': 'node_modules/nyc/bin/nyc.js',
  'ts-node': 'node_modules/ts-node/dist/bin.js',
};
const SCRATCH = `import {handleRequestVote} from '#solution/election';
import {testServer} from '#testing';
const request = {term: 2, candidateId: 'S2', lastLogIndex: 1, lastLogTerm: 1} as const;
console.log(handleRequestVote(testServer({log: '1'}), request));
`;

describe('the files of the labs\' unit tests', () => {
  it('are each offered by a page, which has no second copy of the code', () => {
    const files = coreLabs().filter(isShipped)
      .flatMap(lab => listKitFiles(`tests/${folderOf(lab)}`))
      .filter(file => LAB_TEST.test(file));
    const offered = EXAMPLES.filter(({page}) => page.startsWith('labs/'));
    expect(offered.map(({text}) => text)).to.have.members(files.map(readKitFile));
    for (const {page} of offered) expect(readKitFile(page), page).to.not.match(/^describe\(/m);
  });

  it('go into a students\' copy with their labs', () => {
    const files = [...copyFiles(choose('2,7')).keys()].filter(file => LAB_TEST.test(file));
    expect(files).to.deep.equal([
      'tests/2-network/network.test.ts',
      'tests/7-kv/a-persistence.test.ts',
      'tests/7-kv/b-compaction.test.ts',
      'tests/7-kv/c-kv-server.test.ts',
      'tests/7-kv/d-driver.test.ts',
    ]);
  });
});

describe('the pages\' unit tests', () => {
  let mine: ReturnType<typeof copyOf>;
  before(() => {
    mine = copyOf('reference');
    // A subject may lie in another copy of the kit, whose mocha is not the one that runs.
    writeFiles(new Map([['node_modules/mocha/index.js', Buffer.of()]]), path.dirname(mine.path));
    const files = [...EXAMPLES, {name: FORMS, text: MOCHA_FORMS}];
    const imports = files.map(({name}) => `import './${name.replace(/\.ts$/, '')}';\n`);
    for (const {name, text} of [...files, {name: ALL, text: imports.join('')}]) {
      fs.writeFileSync(path.join(mine.path, name), text);
    }
  });
  after(() => mine.clean());

  it('are one for each core lab, and for each part of lab 7', () => {
    const pages = unitsOf(coreLabs().filter(isShipped), readKitFile).map(({page}) => page);
    expect(EXAMPLES.map(({page}) => page).filter(page => page.startsWith('labs/')))
      .to.have.members(pages);
  });

  it('pass on the reference, and so do the imports from mocha', () => {
    const {code, out, err} = flotilla(['run', path.join(mine.path, ALL)]);
    expect(out, err).to.include(` ${TEST_COUNT + MOCHA_FORMS_PASSED} passing`)
      .and.include(` ${MOCHA_FORMS_SKIPPED} pending`);
    expect(code).to.equal(0);
  });

  it('count as given code in the similarity report', () => {
    const texts = EXAMPLES.map(({name, text}) => [name, text] as const);
    const {files} = documentFrom({name: 'ada', origin: 'class'}, texts, givenHashes());
    expect(files.map(({name}) => name)).to.deep.equal([]);
  });

  it('have no type errors', async () => {
    expect(await checkTypes({name: 'mine', folder: mine.path}, [ALL])).to.deep.equal([]);
  });

  it('fail on the skeleton, each in a function of its own lab', () => {
    const unwritten = copyOf('skeleton');
    const run = (): string =>
      flotilla(['run', path.join(mine.path, ALL), '--subject', unwritten.path]).out;
    const withoutLog = run();
    fs.copyFileSync(path.join(mine.path, 'log.ts'), path.join(unwritten.path, 'log.ts'));
    const withLog = run();
    unwritten.clean();
    expect(withoutLog).to.include(` ${TEST_COUNT} failing`);
    const labs = withLog.match(/(?<=NotWritten: .*\(lab )\d/g);
    // Lab 5 has two tests, and lab 7 has four parts. The last two are the manual's.
    expect(labs?.join(' ')).to.equal('2 3 4 5 5 6 7 7 7 7 3 7');
  });
});

describe('a unit test in a copy with only lab 5', () => {
  const example = EXAMPLES.find(({page}) => page.startsWith('labs/5-'))!;
  let copy: string;
  before(() => {
    copy = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-unit-'));
    writeFiles(new Map([
      ...copyFiles(choose('5')),
      ['skeleton/election.ts', Buffer.from(readKitFile('reference/election.ts'))],
      [`skeleton/${example.name}`, Buffer.from(example.text)],
      [`skeleton/${FORMS}`, Buffer.from(MOCHA_FORMS)],
      ['skeleton/scratch.ts', Buffer.from(SCRATCH)],
    ]), copy);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
  });
  after(() => removeFolder(copy));

  it('runs under plain mocha, on the compiled log', () => {
    const files = [example.name, FORMS].map(name => `skeleton/${name}`);
    const words = ['node_modules/mocha/bin/mocha.js', ...files];
    const {status, stdout, stderr} =
      spawnSync(process.execPath, words, {cwd: copy, encoding: 'utf8'});
    expect(stdout, stderr).to.include(` ${2 + MOCHA_FORMS_PASSED} passing`);
    expect(status).to.equal(0);
  });

  it('runs under the handout\'s line for nyc', () => {
    expect(runHandoutLine(copy, 'nyc')).to.match(/^ +election\.ts +\| +[1-9]/m);
  });

  it('may be a plain script, which the handout\'s line for ts-node runs', () => {
    expect(runHandoutLine(copy, 'ts-node')).to.include('voteGranted: true');
  });

  it('has the page that explains it', () => {
    expect(fs.readFileSync(path.join(copy, 'docs/unit-tests.md'), 'utf8')).to.include('testServer');
  });
});

/** Starts each program by its path, as npx would find it, and returns the output. */
function runHandoutLine(copy: string, program: string): string {
  const handout = fs.readFileSync(path.join(copy, 'HANDOUT.md'), 'utf8');
  const line = new RegExp(`\`npx (${program} [^\`]+)\``).exec(handout)?.[1];
  expect(line, `the handout's line for ${program}`).to.be.a('string');
  const [node = '', ...words] = line!.split(' ').flatMap(word => {
    const file = PROGRAMS_BY_NAME[word];
    return file === undefined ? [word] : [process.execPath, file];
  });
  const {status, stdout, stderr} = spawnSync(node, words, {cwd: copy, encoding: 'utf8'});
  expect(status, stdout + stderr).to.equal(0);
  return stdout;
}
