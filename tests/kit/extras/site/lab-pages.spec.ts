/** The site shows the code of a unit test that a page offers, right above its command. */
import {expect} from 'chai';
import {renderPages} from '../../../../harness/extras/site/lab-pages';

const PAGE = 'labs/4-commit/README.md';
const FILE = 'tests/4-commit/commit.test.ts';
const LINK = `[the example](../../${FILE})`;
const CODE = 'it(`costs $& <b>`);\n';
const COMMAND = '```\nnpx flotilla run skeleton/tests/commit.test.ts\n```\n';
const SHOWN = '<pre><code class="language-ts">it(`costs $&amp; &lt;b&gt;`);\n</code></pre>\n' +
  '<pre><code>npx flotilla run';

function render(paragraph: string, lineEnd = '\n'): string | undefined {
  const text = `# Lab\n\n${paragraph}\n\n${COMMAND}`.replaceAll('\n', lineEnd);
  const copy = new Map([[PAGE, Buffer.from(text)], [FILE, Buffer.from(CODE)]]);
  return renderPages(copy, [], [PAGE])[PAGE];
}

describe('a unit test on a lab\'s page', () => {
  it('is shown in place of a paragraph that only links to it', () => {
    expect(render(LINK)).to.include(SHOWN);
    expect(render(LINK, '\r\n')).to.include(SHOWN);
  });

  it('is shown if the page has the code itself', () => {
    expect(render(`\`\`\`ts\n${CODE}\`\`\``)).to.include(SHOWN);
  });

  it('is only named if a sentence links to it, or if the copy lacks it', () => {
    expect(render(`Read\n${LINK}`)).to.include('<p>Read\nthe example</p>');
    expect(render(LINK.replace('commit.test', 'other.test'))).to.include('<p>the example</p>');
  });
});
