/** Tests which files a course's site publishes. site.long.spec.ts builds that site. */
import {expect} from 'chai';
import {strToU8, unzipSync, zipSync} from 'fflate';
import fs from 'node:fs';
import {root} from '../../../../harness/host/register.js';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {unpackText} from '../../../../harness/extras/site/packed-text';
import {findSiteCopy} from '../../../../harness/extras/site/site-copy';
import {runFlotilla} from '../../../../harness/system/processes/run-command';

/** Returns the code of a site's script, whether it is packed or not. */
export function readScript(file: string): string {
  const script = fs.readFileSync(file, 'utf8');
  const packed = /^\{const packed = "(.*)";$/m.exec(script)?.[1];
  return packed === undefined ? script : unpackText(packed);
}

/** @param at gives a path in the folder with `course` and `the site`. */
export function testPublishedFiles(at: (name: string) => string): void {
  it('has the licences of its packages, and no path of this machine', () => {
    expect(fs.readFileSync(at('the site/licences.txt'), 'utf8')).to.include('Marijn Haverbeke')
      .and.include('Apache License').and.include('@sinonjs/samsam');
    for (const name of fs.readdirSync(at('the site/scripts'))) {
      const text = readScript(at(`the site/scripts/${name}`));
      expect(text.includes(`${root}/harness`) || text.includes('flotilla-site-'), name).to.be.false;
    }
  });

  it('has the released zip, byte for byte', () => {
    const released = fs.readFileSync(at('course/student-kit.zip'));
    expect(fs.readFileSync(at('the site/flotilla-kit.zip')).equals(released)).to.equal(true);
  });

  it('is not made from a zip with a file that the check would miss', () => {
    const entries = unzipSync(fs.readFileSync(at('course/student-kit.zip')));
    const solution = strToU8(readKitFile('reference/log.ts'));
    for (const name of ['../log.ts', 'solved/skeleton/log.ts']) {
      fs.writeFileSync(at('padded.zip'), zipSync({[name]: solution, ...entries}, {level: 0}));
      expect(() => findSiteCopy({copy: at('padded')}), name).to.throw('files outside the copy');
    }
  });

  it('is not made from a copy that has a solution', async () => {
    const entries = unzipSync(fs.readFileSync(at('course/student-kit.zip')));
    entries['student-kit/tests/1-log/notes.ts'] = strToU8(readKitFile('reference/log.ts'));
    fs.writeFileSync(at('leaky.zip'), zipSync(entries, {level: 0}));
    const {code, output} = await runFlotilla(root, ['site', at('none'), '--copy', at('leaky')]);
    expect(output).to.include('tests/1-log/notes.ts has a piece of');
    expect([code, fs.existsSync(at('none'))]).to.deep.equal([1, false]);
  });
}
