/** The README's moving picture is what `flotilla screenshot` makes from today's warm-up. */
import {expect} from 'chai';
import {readKitFile} from '../../../harness/parts/kit-files';
import {drawDemo} from '../../../harness/tools/screenshot';

const textsIn = (svg: string) => [...new Set(svg.match(/(?<=>)[^<>]+(?=<\/text>)/g))];

describe('the picture in the README', () => {
  it('shows two leaders and then one, in the words of the product', async () => {
    const svg = await drawDemo();
    const crowns = svg.split('\n').map(layer => layer.split('♛').length - 1).filter(Boolean);
    expect(crowns.join('')).to.match(/^1+2+1+$/);
    expect(textsIn(readKitFile('docs/demo.svg')), 'run: npx flotilla screenshot')
      .to.deep.equal(textsIn(svg));
  });
});
