/** Type errors of a subject, whichever checker of TypeScript there is. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {checkTypes, errorsIn} from '../../../../harness/scenario/errors/type-check';
import {typeCheckers} from '../../../../harness/system/native-compiler.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../full-size';

const SUBJECT = {folder: path.join(root, 'skeleton'), name: 'skeleton'};

describe('type errors', () => {
  it('keep the lines that give the cause', () => {
    const errors = errorsIn([
      'skeleton/log.ts(9,17): error TS2769: No overload matches this call.',
      '  The last overload gave the following error.',
      "    Type 'undefined' is not assignable to type 'object'.",
      'harness/raft/state.ts(1,1): error TS1: in a file that is not the subject\'s.',
      '  Its cause.',
      'skeleton/log.ts(12,5): error TS2322: Wrong.',
      '',
    ].join('\n'), SUBJECT);

    expect(errors).to.deep.equal([
      {
        file: 'skeleton/log.ts', line: 9, column: 17,
        text: 'TS2769: No overload matches this call.',
        more: [
          '  The last overload gave the following error.',
          "    Type 'undefined' is not assignable to type 'object'.",
        ],
      },
      {file: 'skeleton/log.ts', line: 12, column: 5, text: 'TS2322: Wrong.', more: []},
    ]);
  });

  it('name the encoding of a file that the checker cannot read, and nothing else in it', () => {
    const errors = errorsIn('skeleton/a.ts(1,1): error TS1490: File appears to be binary.\n' +
      'skeleton/a.ts(1,16): error TS1005: \',\' expected.\n', SUBJECT);
    expect(errors.map(({text}) => text).join()).to.match(/^This file is not saved as UTF-8[^:]*$/);
  });

  describe('of a subject', () => {
    const absent = {program: path.join(root, 'no-such-checker'), words: []};
    const broken = {program: process.execPath, words: ['-e', 'process.exit(1)', '--']};
    let folder: string;
    before(() => {
      folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-types-'));
      fs.writeFileSync(path.join(folder, 'log.ts'), 'export const index: number = \'one\';\n');
    });
    after(() => removeFolder(folder));

    it('are found though the first checkers do not start', async () => {
      const errors = await checkTypes({folder, name: 'skeleton'}, undefined,
        [absent, broken, ...typeCheckers()]);
      expect(errors.map(({file, line, text}) => `${file}:${line} ${text}`)).to.deep.equal([
        "skeleton/log.ts:1 TS2322: Type 'string' is not assignable to type 'number'.",
      ]);
    });

    for (const checker of casesToTest({usual: typeCheckers().slice(0, 1), full: typeCheckers()})) {
      it(`follow Node.js 26, under ${path.basename(checker.program)}`, async () => {
        const newer = fs.mkdtempSync(path.join(folder, 'newer-'));
        fs.writeFileSync(path.join(newer, 'log.ts'), [
          'const all: (number | RegExp)[] = Iterator.concat([1], [/(?i:a)/]).toArray();',
          'JSON.stringify(new Map().getOrInsert(all, JSON.rawJSON("1")));',
          'Iterator.concat("a string is refused");',
          'Math.sumPrecise([1]);',
          'let first = [1][0]; first = undefined;',
          'JSON.parse("1", (key, value, {source}) => source?.length ?? key + value);',
          'JSON.parse("1", (key, value) => key + value);',
        ].join('\n'));
        const errors = await checkTypes({folder: newer, name: 'skeleton'}, ['log.ts'], [checker]);
        expect(errors.map(({line}) => line)).to.deep.equal([3, 4, 5]);
      });
    }

    it('are not taken for none where a checker refuses the settings', async () => {
      const says = 'error TS6059: File is not under rootDir.';
      const refusing = {
        program: process.execPath,
        words: ['-e', `process.stdout.write('${says}'); process.exitCode = 1`, '--'],
      };
      const found = await checkTypes({folder, name: 'skeleton'}, undefined, [refusing])
        .catch((error: Error) => error.message);
      expect(found).to.include(says);
    });

    it('are not taken for none where no checker starts', async () => {
      const found = await checkTypes({folder, name: 'skeleton'}, undefined, [absent, broken])
        .catch((error: Error) => error.message);
      expect(found).to.match(/npm ci\..*-checker cannot start: .*ENOENT; .* ended with code 1/);
    });
  });
});
