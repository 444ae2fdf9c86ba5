/**
 * The grader tells a lab that was not begun by the digests of the skeleton.
 *
 * Read next: model/untouched.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {codeDigest, textDigest} from '../../../../harness/grade/model/untouched';
import {expectFresh} from '../../house/refresh/fresh-files';
import {isOfOwnLab} from '../../shipped-labs';

const skeleton = path.join(root, 'skeleton');

describe('the digests of the given files', () => {
  it('are those of today\'s skeleton, and keep the former ones', () => {
    const file = path.join(root, 'harness/grade/model/given-files.json');
    const known = JSON.parse(fs.readFileSync(file, 'utf8'));
    const digests = Object.fromEntries(fs.readdirSync(skeleton, {recursive: true, encoding: 'utf8'})
      .filter(file => !isOfOwnLab(`skeleton/${file.replaceAll(path.sep, '/')}`))
      .filter(file => file.endsWith('.ts')).sort().map(file => {
        const given = fs.readFileSync(path.join(skeleton, file), 'utf8');
        const name = file.split(path.sep).join('/');
        const code = codeDigest(given);
        const codes = name in known ? [...known[name].formerCodes, known[name].code] : [];
        const formerCodes = [...new Set(codes)].filter(former => former !== code);
        return [name, {text: textDigest(given), code, formerCodes}];
      }));
    expectFresh('skeleton', file, `${JSON.stringify(digests, null, 2)}\n`);
  });
});
