/**
 * Errors that end a command, and their exit codes: a mistake, a full disk and a bug of the kit can
 * be told apart.
 *
 * Read next: ../house/exit-codes.spec.ts, for what docs/commands.md says of them.
 */
import {expect} from 'chai';
import sinon from 'sinon';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {explain} from '../../../harness/cli/main';
import {WrongUse} from '../../../harness/system/wrong-use';
import {CannotWrite} from '../../../harness/gradebook/journal/journal';
import {bugAdvice} from '../../../harness/feedback/report/bug-advice';
import {flotilla} from './run-flotilla';

const ofSystem = (code: string): Error => Object.assign(new Error(`${code}: no, write`), {code});

const ERRORS: readonly {readonly error: Error; readonly code: number; readonly says: RegExp}[] = [
  {error: new WrongUse('no such lab'), code: 2, says: /^flotilla: no such lab\n$/},
  {error: new CannotWrite('cannot write a.json', ofSystem('EISDIR')), code: 3,
    says: /^flotilla: cannot write a\.json: EISDIR: no, write\. .* start again\.\n$/},
  ...['ENOSPC', 'EDQUOT', 'EROFS', 'EFBIG', 'EACCES', 'EPERM'].map(code =>
    ({error: ofSystem(code), code: 3, says: /^flotilla: E\w+: no, write\. .* start again\.\n$/})),
  {error: Object.assign(ofSystem('EACCES'), {syscall: 'listen'}), code: 70,
    says: /^This is a bug in the lab kit/},
  {error: ofSystem('ENOENT'), code: 70, says: /^This is a bug in the lab kit/},
  {error: new TypeError('x is not a function'), code: 70, says: /^This is a bug in the lab kit/},
];

describe('the exit code', () => {
  afterEach(() => sinon.restore());

  for (const {error, code, says} of ERRORS) {
    it(`${code}: ${error.name}: ${error.message}`, () => {
      const write = sinon.stub(process.stderr, 'write');
      const given = explain(error, 'flotilla --help');
      const said = write.args.map(([text]) => String(text)).join('');
      write.restore();
      expect([given, said]).to.deep.equal([code, said]);
      expect(said).to.match(says);
    });
  }

  it('is 70 for an error that nothing caught', () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-stray-'));
    const stray = path.join(folder, 'stray.js');
    fs.writeFileSync(stray, 'setTimeout(() => { throw new Error("stray"); });\n');
    const {code, err} = flotilla(['test', 'log', '--subject', 'reference', '--grep', 'conflicts'],
      {NODE_OPTIONS: `-r ${JSON.stringify(stray)}`});
    fs.rmSync(folder, {recursive: true});
    expect(code).to.equal(70);
    expect(err).to.match(/^This is a bug in the lab kit.*\n[^]*Error: stray/);
    expect(err).to.include('CONTRIBUTING.md');
  });

  it('70 sends only the students of a course to its staff', () => {
    expect(bugAdvice({role: 'student'})).to.include('staff');
    expect(bugAdvice({role: 'student', handout: {selfStudy: true}})).to.include('CONTRIBUTING.md');
  });

  it('is 3 for a grade that cannot be written', () => {
    const {code, err} = flotilla(['grade-one', 'skeleton', '--lab', 'log', '--format', 'json',
      '--seconds', '1', '--out', 'LICENSE/grade.json']);
    expect(err).to.match(/^flotilla: cannot write .*grade\.json: .* start again\.\n$/);
    expect(code).to.equal(3);
  });
});
