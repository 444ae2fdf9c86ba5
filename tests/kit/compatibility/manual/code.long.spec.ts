/**
 * The TypeScript and JavaScript of every manual compiles against today's kit, and runs.
 *
 * Read next: code-frames.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {program} from '../../cli/run-flotilla';
import {asModule, errorsIn, expectAsShown} from '../../house/typescript-samples';
import {writeFiles} from '../../runner/submission/drawn-skeleton';
import {kitCopy} from '../kit-with-tests';
import {typeErrorsIn} from '../type-errors';
import {CODE_FRAMES} from './code-frames';
import type {CodeFrame} from './code-frames';
import {tryEach} from './pages';
import type {Excerpt} from './pages';
import {runNode} from './run-node';
import {blocksOfKind, kindOfBlock, snippetsOn, versionsOfPage} from './snippets';

const PRIMER = 'docs/typescript.md';
const REGISTER = path.join(root, 'harness/host/register.js');

function frameFor({text}: Excerpt): CodeFrame & {readonly file: string} {
  const frame = CODE_FRAMES.find(({fits}) => fits.test(text));
  if (frame === undefined) throw new Error('no frame in code-frames.ts fits this example');
  return {file: 'example.ts', ...frame};
}

/** The folder is a course, and has the other files of the page, which the example may load. */
async function writeExample(example: Excerpt, folder: string): Promise<void> {
  const pages = await versionsOfPage(example.file);
  const page = pages.find(({release}) => release === example.release)!;
  const neighbours = snippetsOn(page).filter(snippet => kindOfBlock(snippet) === 'code');
  writeFiles(folder, [['course.json', '{}']]);
  for (const block of [...neighbours, example]) {
    const {file, complete = String} = frameFor(block);
    writeFiles(folder, [[file, complete(block.text)]]);
  }
}

describe('the code of each manual', () => {
  let top: string;
  let examples: readonly Excerpt[];
  const folderOf = (example: Excerpt): string => path.join(top, `${examples.indexOf(example)}`);

  before(async () => {
    top = kitCopy('manual');
    const blocks = await blocksOfKind('code');
    examples = blocks.filter(({file}) => file !== PRIMER);
    await tryEach(examples, example => writeExample(example, folderOf(example)));
  });
  after(() => removeFolder(top));

  it('compiles', async () => {
    const folders = examples.map(folderOf);
    fs.writeFileSync(path.join(top, 'tsconfig.json'), JSON.stringify({
      extends: path.join(root, 'tsconfig.json'),
      // A course's test imports as if it were among the kit's.
      compilerOptions: {rootDirs: [root, ...folders]},
      include: folders,
    }));
    const errors = typeErrorsIn(top);
    await tryEach(examples, example => {
      const place = `${path.basename(top)}/${path.basename(folderOf(example))}/`;
      const own = errors.filter(error => error.includes(place));
      if (own.length > 0) throw new Error(own.join('\n'));
    });
    expect(errors).to.deep.equal([]);
  });

  it('runs', async () => {
    await tryEach(examples, example => {
      const {file, command, prints} = frameFor(example);
      const loader = file.endsWith('.ts') ? ['-r', REGISTER] : [];
      const words = command === undefined ? [...loader, file] : [program, ...command];
      const output = runNode(words, {cwd: folderOf(example)});
      expect(output, output).to.match(prints);
    });
  });

  it('has the values and type errors that the primer shows', async () => {
    const blocks = await blocksOfKind('code');
    const samples = blocks.filter(({file}) => file === PRIMER);
    const errors = await errorsIn(samples.map(({text}) => asModule(text)));
    await tryEach(samples, sample => {
      const name = `page/${samples.indexOf(sample)}.ts`;
      return expectAsShown(sample.text, errors.filter(({file}) => file === name));
    });
  });
});
