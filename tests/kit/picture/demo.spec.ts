/** The README's moving picture is what `flotilla screenshot` makes from today's model. */
import {expect} from 'chai';
import {readKitFile} from '../../../harness/parts/kit-files';
import {drawDemo} from '../../../harness/tools/readme-film';

const textsIn = (svg: string) => [...new Set(svg.match(/(?<=>)[^<>]+(?=<\/text>)/g))];

describe('the picture in the README', () => {
  it('shows a write that is safe and then lost, in the words of the product', async () => {
    const svg = await drawDemo();
    expect(textsIn(svg).join()).to.match(/write is safe.*write is lost/)
      .and.include('was &quot;x=1');
    expect(textsIn(readKitFile('docs/demo.svg')), 'run: npx flotilla screenshot')
      .to.deep.equal(textsIn(svg));
  });
});
