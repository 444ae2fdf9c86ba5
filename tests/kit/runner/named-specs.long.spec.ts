/** `npm test` runs just the part, folder or file that is named. */
import {expect} from 'chai';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {toKitPath} from '../../../harness/parts/kit-files';
import {findNamedSpecs} from '../../../harness/runner/named-specs';
import {isLong, testedPart} from '../../../harness/runner/spec-choice';
import type {TestOptions} from '../../../harness/runner/test-options';
import {findAllNamed} from '../../../harness/scenario/labs';
import {flotilla} from '../cli/run-flotilla';

const LAB_FILE = 'tests/4-commit/00-direct-tests.spec.ts';
const KIT_FILE = 'tests/kit/host/json.spec.ts';

function filesOf(words: readonly string[], options: TestOptions = {}): readonly string[] {
  const {labs, kit} = findNamedSpecs(words, options, findAllNamed).specs;
  return [...labs, ...kit].map(toKitPath);
}

function partsOf(files: readonly string[]): readonly (string | undefined)[] {
  return [...new Set(files.map(file => testedPart(path.join(root, file))?.name))];
}

describe('the words of npm test', () => {
  it('name a part, whose long files need --all or --rest', () => {
    const quick = filesOf(['site']);
    const long = filesOf(['site'], {rest: true});

    expect(partsOf([...quick, ...long])).to.deep.equal(['site']);
    expect(quick.filter(isLong)).to.deep.equal([]);
    expect(long).to.include('tests/kit/extras/site/site.long.spec.ts');
    expect(filesOf(['site'], {all: true})).to.have.members([...quick, ...long]);
  });

  it('mean a lab before a part, except after "kit"', () => {
    expect(filesOf(['runtime', KIT_FILE])).to.include('tests/7-kv/d-01-transport.spec.ts');
    expect(partsOf(filesOf(['kit', 'runtime'], {all: true}))).to.deep.equal(['runtime']);
    expect(partsOf(filesOf(['kit']))).to.include.members(['labs', 'site']);
  });

  it('name a file in any spelling, and each file runs once', () => {
    const spellings = [KIT_FILE, `./${KIT_FILE}`, path.join(root, KIT_FILE)];
    expect(filesOf([...spellings, KIT_FILE.replaceAll('/', '\\')])).to.deep.equal([KIT_FILE]);
  });

  it('name a long file without --all', () => {
    const file = 'tests/kit/extras/site/site.long.spec.ts';
    expect(filesOf([file])).to.deep.equal([file]);
  });

  it('name a folder with its subfolders, and without helpers', () => {
    const files = filesOf(['tests/kit/extras/site/']);
    expect(files).to.include('tests/kit/extras/site/page/versions/repacked-backup.spec.ts');
    expect(files.filter(file => !file.endsWith('.spec.ts') || isLong(file))).to.deep.equal([]);
  });

  const mistakes: readonly (readonly [string, TestOptions, string])[] = [
    ['stie', {}, 'there is no lab or part "stie": did you mean site?'],
    ['lab5', {}, 'there is no lab "lab5"'],
    ['tests/kit/stie', {}, 'there is no file or folder "tests/kit/stie"'],
    ['tests/kit/waiting.ts', {}, 'is no test file'],
    ['docs', {}, 'no tests are here for docs'],
    ['tests/4-commit', {rest: true}, 'has no long tests'],
    [KIT_FILE, {seed: '7'}, '--seed is for the labs\' tests'],
    [KIT_FILE, {subject: 'skeleton'}, '--subject is for the labs\' tests'],
  ];
  for (const [word, options, reason] of mistakes) {
    it(`are refused: ${reason}`, () => {
      expect(() => filesOf([word], options)).to.throw(reason);
    });
  }

  it('run a lab\'s file beside a file of the kit, from where npm was started', () => {
    const words = ['test', path.basename(LAB_FILE), KIT_FILE, '--grep', 'first'];
    const {code, out} = flotilla(words, {INIT_CWD: path.join(root, path.dirname(LAB_FILE))});

    expect(out).to.include('takeCommitted returns the first committed entry');
    expect(out).to.match(/^1 passed, 0 failed$/m);
    expect(code).to.equal(0);
  });
});
