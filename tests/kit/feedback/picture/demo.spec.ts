/** The README's moving picture is what `flotilla screenshot` makes from today's model. */
import {expect} from 'chai';
import os from 'node:os';
import path from 'node:path';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {drawDemo} from '../../../../harness/tools/readme-film';
import {screenshotCommand} from '../../../../harness/tools/screenshot';
import {describeStale, refreshFile} from '../../house/refresh/fresh-files';

const textsIn = (svg: string) => [...new Set(svg.match(/(?<=>)[^<>]+(?=<\/text>)/g))];

describe('the picture in the README', () => {
  it('shows a write that is safe and then lost, in the words of the product', async () => {
    const svg = await drawDemo();
    expect(textsIn(svg).join()).to.match(/write is safe.*write is lost/)
      .and.include('was &quot;x=1');
    refreshFile('demo', 'docs/demo.svg', svg);
    expect(textsIn(readKitFile('docs/demo.svg')), describeStale('demo', 'docs/demo.svg'))
      .to.deep.equal(textsIn(svg));
  });
});

describe('a screenshot of a page', () => {
  const out = path.join(os.tmpdir(), 'flotilla-unwritten.png');
  const cases = [
    {options: {page: 'labs.html'}, says: '--page needs --out with a .png file'},
    {options: {page: 'gone.html#lab-5', out}, says: 'an .html file that exists, not "gone.html"'},
    {options: {page: __filename, out}, says: '--page takes an .html file'},
  ];
  for (const {options, says} of cases) {
    it(`is refused with: ${says}`, async () => {
      const error = await screenshotCommand({...options, browser: ''}).catch(thrown => thrown);
      expect(error).to.be.instanceOf(WrongUse).with.property('message').that.includes(says);
    });
  }
});
