/** The unit tests on the pages pass on correct code, and fail until their own lab is written. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {choose} from '../../../../harness/instructor/handout/choice';
import {copyFiles} from '../../../../harness/instructor/handout/copy-files';
import {writeFiles} from '../../../../harness/instructor/handout/write-copy';
import {documentFrom} from '../../../../harness/instructor/similarity/document';
import {givenHashes} from '../../../../harness/instructor/similarity/report';
import {listUnitExamples} from '../../../../harness/instructor/similarity/unit-examples';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {unitsOf} from '../../../../harness/progress/units';
import {coreLabs} from '../../../../harness/scenario/labs';
import {checkTypes} from '../../../../harness/scenario/type-check';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {copyOf, flotilla} from '../../cli/run-flotilla';
import {isShipped} from '../../shipped-labs';
import {MOCHA_FORMS, MOCHA_FORMS_PASSED, MOCHA_FORMS_SKIPPED} from './mocha-forms';

const EXAMPLES = listUnitExamples()
  .map((example, n) => ({...example, name: example.name ?? `tests/unnamed-${n}.test.ts`}));
const TEST_COUNT = EXAMPLES.flatMap(({text}) => text.match(/^ +it\(/gm)).length;
const ALL = 'all.test.ts';
const FORMS = 'tests/forms.test.ts';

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

  it('has the page that explains it', () => {
    expect(fs.readFileSync(path.join(copy, 'docs/unit-tests.md'), 'utf8')).to.include('testServer');
  });
});
