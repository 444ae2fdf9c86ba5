/**
 * Every block of every manual is of a kind that a test tries. This file tries the data and orders.
 *
 * Read next: command-lines.long.spec.ts, code.long.spec.ts, guides.long.spec.ts and
 * ../../install/own-lab.long.spec.ts, which try the other kinds.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {readStudentsFile} from '../../../../harness/gradebook/course-folder/class-list';
import {readActs} from '../../../../harness/protocols';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {expectJsonRead, expectSameDialogue, isJsonExample} from './json-examples';
import {expectOrderUnderstood, isMemberOrder} from './orders';
import {tryEach} from './pages';
import {
  ORDER_LINE, SHELL_LINE, allBlocks, blocksOfKind, inlineCode, isAction, kindOfBlock, typedLines,
} from './snippets';

const UNKNOWN_BLOCKS = [
  {language: 'python', text: 'print(1)'},
  {language: 'md', text: '# A page'},
  {language: '', text: 'docker run flotilla    # in a container'},
  {language: '', text: 'const term = 1;    // a number'},
  {language: '', text: '{"late": {}}'},
  {language: '', text: 'id,name\ns1,Ada'},
];

describe('the blocks of each manual', () => {
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-manual-'));
  });
  after(() => {
    // The reader of course.json sets this.
    delete process.env['FLOTILLA_COURSE_TESTS'];
    removeFolder(folder);
  });

  it('are all of a known kind', async () => {
    await tryEach(await allBlocks(), block => {
      expect(kindOfBlock(block), 'add its kind to snippets.ts, and a test').to.be.a('string');
    });
  });

  it('are not taken for illustrations if they are code or data', () => {
    for (const block of UNKNOWN_BLOCKS) {
      expect(kindOfBlock({file: 'README.md', ...block}), block.text).to.equal(undefined);
    }
  });

  it('have lines for a shell, or orders that a cluster or a job understands', async () => {
    const sessions = await blocksOfKind('session');
    const orders = sessions.flatMap(typedLines).filter(({text}) => !SHELL_LINE.test(text));
    await tryEach(orders.filter(({text}) => !isMemberOrder(text)), ({text}) => {
      expect(text, 'no test knows this line').to.match(ORDER_LINE);
      return expectOrderUnderstood(text);
    });
  });

  it('have JSON that today\'s readers accept, and so do its sentences', async () => {
    const spans = await inlineCode();
    const examples = [...await blocksOfKind('json'), ...spans.filter(isJsonExample)];
    await tryEach(examples, example => expectJsonRead(example, folder));
  });

  it('have class lists in which every student is found', async () => {
    await tryEach(await blocksOfKind('csv'), ({text}) => {
      const file = path.join(folder, 'class.csv');
      fs.writeFileSync(file, text);
      expect(readStudentsFile(file).members).to.have.length(text.split('\n').length - 1);
    });
  });

  it('have actions that a story can hold', async () => {
    const spans = await inlineCode();
    await tryEach(spans.filter(isAction), ({text}) => {
      expect(readActs(text.replace('…', '1'), 3)).to.have.length(1);
    });
  });

  it('have dialogues in the protocol that lab 12 speaks today', async () => {
    await tryEach(await blocksOfKind('dialogue'), ({text}) => expectSameDialogue(text));
  });
});
