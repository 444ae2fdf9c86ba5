/** `npm run refresh` mends the files that specs call stale, and can reach no record of the past. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {cacheFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {EditedKit} from '../../compatibility/manual/edited-kit';
import {refreshFile} from './fresh-files';
import {KINDS} from './kinds';

const GLOBS = Object.values(KINDS).flatMap(({files}) => files);
const RECORDS = [
  'tests/kit/compatibility/fixtures', 'tests/kit/mutants/baselines', 'docs/figures.md',
  '.ci/spec-costs.json',
];
const WRITER = /\b(?:IS_REFRESHING|refreshFile|expectFresh|expectGolden|expectShown)\b/;

describe('the kinds of generated files', () => {
  it('match existing files', () => {
    expect(GLOBS.filter(glob => fs.globSync(glob, {cwd: root}).length === 0)).to.deep.equal([]);
  });

  for (const place of RECORDS) {
    it(`match nothing in ${place}`, () => {
      const files = listKitFiles(place);
      expect(files).to.not.deep.equal([]);
      expect(files.filter(file => GLOBS.some(glob => path.matchesGlob(file, glob))))
        .to.deep.equal([]);
      expect(() => refreshFile('goldens', files[0]!, '')).to.throw('does not list');
    });
  }

  it('list every spec that writes such a file', () => {
    const writers = listKitFiles('tests/kit')
      .filter(file => file.endsWith('.spec.ts') && !file.startsWith('tests/kit/house/refresh/'))
      .filter(file => WRITER.test(readKitFile(file)));
    const listed = Object.values(KINDS).flatMap(({specs}) => specs);
    expect(listed.map(spec => `tests/kit/${spec}`)).to.have.members(writers);
  });
});

describe('npm run refresh', () => {
  const DEMO = 'docs/demo.svg';
  const CONTENTS = 'labs/book/README.md';
  let kit: EditedKit;
  before(() => { kit = new EditedKit(); });
  after(() => kit.remove());

  const runNode = (...words: string[]) => spawnSync(process.execPath, words, {
    cwd: kit.folder, encoding: 'utf8', env: {...process.env, FLOTILLA_CACHE: cacheFolder},
  });
  const refresh = (...words: string[]) =>
    runNode(...JSON.parse(kit.read('package.json')).scripts.refresh.split(' ').slice(1), ...words);

  it('is named by a spec, and mends and lists only the kind that was asked for', () => {
    const fresh = kit.read(CONTENTS);
    kit.replace(CONTENTS, '- Lab 1: ', '- Lab one: ');
    kit.write(DEMO, 'stale');
    expect(runNode('node_modules/mocha/bin/mocha.js', 'tests/kit/chapters/book.spec.ts').stdout)
      .to.include(`${CONTENTS} is stale. Run: npm run refresh book`);

    expect(refresh('book'))
      .to.include({status: 0, stdout: `book      1 file changed\n  ${CONTENTS}\n`});
    expect([kit.read(CONTENTS), kit.read(DEMO)]).to.deep.equal([fresh, 'stale']);
    expect(refresh('book')).to.include({status: 0, stdout: 'book      no file changed\n'});
  });

  it('shows a failure that no new file can mend', () => {
    kit.write('labs/1-log/unlisted-chapter.md', '# Unlisted\n');
    const {status, stdout, stderr} = refresh('book');
    expect(status).to.equal(1);
    expect(stdout).to.include('book      failed').and.include('lists every chapter');
    expect(stderr).to.include('then run: npm run refresh book');
  });

  it('fails if the grader misses a build that is already recorded', () => {
    kit.replace('harness/handout/pasted/find-pasted.ts', 'MATCHES_MIN = ', '$&1e9 + ');
    refresh('builds');
    const {status, stdout} = refresh('builds');
    expect(status).to.equal(1);
    expect(stdout).to.include('recorded, but not recognised');
  });

  for (const words of [['rule'], ['--grep', 'lab 4'], ['demo', '--grep', 'nonesuch']]) {
    it(`refuses in one line: ${words.join(' ')}`, () => {
      const {status, stderr} = refresh(...words);
      expect([status, stderr.trim().split('\n').length], stderr).to.deep.equal([2, 1]);
    });
  }
});
