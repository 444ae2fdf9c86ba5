/**
 * A file of the kit that has moved is found by its former path, from outside the harness.
 */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import {createRequire} from 'node:module';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {root} from '../../../harness/host/register.js';
import {resolveImport} from '../../../harness/parts/imports';
import * as notation from '../../../harness/world/notation';
import {lostFrom} from './kept-fields';

const TABLE = path.join(root, 'harness/host/former-paths.json');

/** The table that Node has read, which a test may add to. */
const moved = require(TABLE) as Record<string, string>;

describe('former paths', () => {
  let folder = '';

  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-former-'));
    fs.symlinkSync(path.join(root, 'harness'), path.join(folder, 'harness'), 'junction');
    moved['harness/once/was-here'] = 'harness/world/notation';
    moved['tests/once'] = 'tests/kit/compatibility';
  });
  afterEach(() => {
    delete moved['harness/once/was-here'];
    delete moved['tests/once'];
    fs.rmSync(folder, {recursive: true, force: true});
  });

  /** Imports as a file beside these tests does. */
  const imported = (name: string): unknown => require(name) as unknown;

  it('lead to a file that has moved', () => {
    expect(imported('../../../harness/once/was-here')).to.equal(notation);
    expect(imported('../../../harness/once/was-here.ts')).to.equal(notation);
  });

  it('lead to the files of a folder that has moved', () => {
    expect(imported('../../once/kept-fields')).to.include({lostFrom});
  });

  it('lead there through a link to the harness, too', () => {
    const copy = path.join(folder, 'copy.ts');
    fs.writeFileSync(copy, 'export * from \'./harness/once/was-here\';\n');
    expect(imported(copy)).to.have.keys(Object.keys(notation));
  });

  it('lead nowhere for the harness itself', () => {
    const fromHarness = createRequire(path.join(root, 'harness/world/notation.ts'));
    expect(() => fromHarness('../once/was-here') as unknown).to.throw(/Cannot find .*was-here/);
  });

  it('lead there from the folders of an instructor\'s own lab', () => {
    const fromOwnLab = createRequire(path.join(root, 'harness/protocols/ours/checks.ts'));
    expect(fromOwnLab('../../once/was-here')).to.equal(notation);
  });

  it('lead there from a student\'s test outside the kit', () => {
    const fromElsewhere = createRequire(path.join(folder, 'ada/mine/tests/own.spec.ts'));
    expect(fromElsewhere('../../harness/once/was-here')).to.equal(notation);
  });

  describe('that are absolute', () => {
    const FORMER = path.join(root, 'harness/once/was-here');

    it('lead to a file that has moved, with any ending', () => {
      for (const ending of ['', '.ts', '.js']) expect(imported(FORMER + ending)).to.equal(notation);
    });

    it('lead to the files of a folder that has moved', () => {
      expect(imported(path.join(root, 'tests/once/kept-fields.ts'))).to.include({lostFrom});
    });

    it('lead there through a link', () => {
      expect(imported(path.join(folder, 'harness/once/was-here'))).to.equal(notation);
    });

    it('serve the import of a TypeScript file, which may write slashes on any system', () => {
      const copy = path.join(folder, 'copy.ts');
      fs.writeFileSync(copy, `export * from ${JSON.stringify(FORMER.replaceAll('\\', '/'))};\n`);
      expect(imported(copy)).to.have.keys(Object.keys(notation));
    });

    it('serve a preloaded file, which has no importer, in any folder', () => {
      const printed = execFileSync(process.execPath, [
        '-r', path.join(root, 'harness/host/register.js'),
        '-r', path.join(root, 'harness/system/write-shared-file.js'),
        '-p', '"loaded"',
      ], {cwd: path.join(root, 'harness/world'), encoding: 'utf8'});
      expect(printed.trim()).to.equal('loaded');
    });

    it('name the successor of a removed file', () => {
      expect(() => imported(path.join(folder, 'harness/cli/explore-protocol.ts')))
        .to.throw('Its job is now done by harness/scenario/explored-lab.ts.');
    });

    it('lead nowhere from another kit, whose files are its own', () => {
      expect(() => imported(path.join(folder, 'other-kit/harness/once/was-here')))
        .to.throw(/Cannot find .*was-here/);
    });

    it('leave Node\'s own error for a drive that Windows does not have', () => {
      const exists = sinon.stub(fs, 'existsSync').returns(false);
      const realPath = sinon.stub(fs, 'realpathSync').throws(new Error('ENOENT'));
      try {
        expect(() => imported(path.resolve('/nowhere/file'))).to.throw(/Cannot find .*nowhere/);
      } finally {
        exists.restore();
        realPath.restore();
      }
    });
  });

  it('lead to the helpers of the kit\'s own tests that a released manual has named', () => {
    expect(imported('../chapters/figure.ts'))
      .to.equal(imported('../../../harness/tools/figures/figure'));
    expect(imported('flotilla/tests/kit/chapters/diagram-rows')).to.respondTo('makeTimeDiagram');
    expect(imported('../mutants/steps/extended-by-step'))
      .to.nested.include({'EXTENDED_BY_STEP.4.3': 'advanceCommitIndex'})
      .and.to.have.nested.property('EXTENDED_BY_STEP.7a.3', 'answer restore');
    expect(imported('../progress/direct-mistakes.ts')).to.have.property('DIRECT_MISTAKES');
    expect(imported('../grade/formats/example-grades.ts')).to.have.property('HOSTILE');
    expect(imported('../../../knip.config.js')).to.equal(imported('../house/lint/knip.config.js'));
  });

  it('are followed for the students\' copy and the digest', () => {
    expect(resolveImport('../../harness/once/was-here', 'tests/1-log/ours.spec.ts'))
      .to.equal('harness/world/notation.ts');
  });

  it('change nothing for a file that never was there', () => {
    expect(() => imported('../../../harness/once/never')).to.throw(/Cannot find .*once\/never/);
  });

  it('all lead to what is there', () => {
    const table = JSON.parse(fs.readFileSync(TABLE, 'utf8')) as Record<string, string>;
    const isThere = (name: string): boolean =>
      ['', '.ts', '.js'].some(ending => fs.existsSync(path.join(root, name + ending)));
    expect(Object.values(table).filter(name => !isThere(name))).to.deep.equal([]);
    // A folder of today may have a former file's name, as long as no import finds it.
    const isImportable = (name: string): boolean =>
      ['.ts', '.js', '/index.ts'].some(ending => fs.existsSync(path.join(root, name + ending)));
    expect(Object.keys(table).filter(isImportable)).to.deep.equal([]);
  });
});
