/** For the same files, the site has the command line's verdicts, type errors and points. */
import {expect} from 'chai';
import {zipSync} from 'fflate';
import {choose} from '../../../../../../harness/handout/choice';
import {unlockedFile} from '../../../../../../harness/handout/finished-files';
import {readKitFile} from '../../../../../../harness/parts/kit-files';
import type {Texts} from '../../../../../../harness/extras/site/site-data';
import {casesToTest, itAtFullSize} from '../../../../full-size';
import {eventually} from '../../../../waiting';
import {REFERENCE} from '../worker-page';
import {BothPlaces} from './both-places';

const SOLVED: Texts = Object.fromEntries(
  ['log.ts', 'terms.ts', 'replication.ts'].map(name => [name, REFERENCE[name]!]));
const WRONG_TYPE = 'export const count: number = "one";';
const RESULT_LINE = /^(\d+ passed, .*|[\d.]+ of [\d.]+ points|\d+ type errors?| +\S+ {2}TS\d+)/gm;

/** These texts go to the top of their files. The last entry is part of the result. */
const CASES: readonly (readonly [string, Texts, string])[] = [
  ['type errors in an imported file and an earlier lab, but not in a scratch file', {
    'terms.ts': 'import "#solution/tools";',
    'tools.ts': WRONG_TYPE, 'log.ts': WRONG_TYPE, 'scratch.ts': WRONG_TYPE, 'reads.ts': WRONG_TYPE,
  }, '2 type errors'],
  ['a syntax error in an earlier lab\'s tests, which are not checked',
    {'tests/log.test.ts': 'let a = ;', 'terms.ts': WRONG_TYPE}, '\n1 type error'],
  ['the language of Node.js 26', {
    'terms.ts': `Iterator.concat([/(?i:a)b/], ['b']); ${WRONG_TYPE}`,
  }, '1 type error'],
  ['the modules that the Handout allows', {
    'terms.ts': `import check from 'node:assert'; import {EventEmitter} from 'node:events';
      import {format} from 'util'; import {Buffer} from 'node:buffer';
      check.deepStrictEqual([format('%d', 1)], [String(Buffer.from('1'))]); new EventEmitter();`,
  }, ' 0 failed'],
  ['an assertion that fails',
    {'terms.ts': 'import check from "node:assert"; check.deepEqual([1], [2]);'}, '0 passed'],
  ['a module that the Handout refuses', {'terms.ts': 'import "node:fs";'}, '0 passed'],
];

describe('the site and the command line agree on', () => {
  const places = new BothPlaces();

  for (const [title, additions, expected] of casesToTest({usual: CASES.slice(0, 1), full: CASES})) {
    it(title, async () => {
      const files = {...SOLVED};
      for (const [name, text] of Object.entries(additions)) {
        files[name] = `${text}\n${SOLVED[name] ?? ''}`;
      }
      const {output} = await places.command(['test', 'replication', '--step', '2'], files);
      expect(output).to.include(expected);
      const student = await places.visit('lab-3/2', files);
      if (output.includes('type error')) await student.sees('#verdict', 'type error');
      expect((await student.report()).match(RESULT_LINE)).to.deep.equal(output.match(RESULT_LINE));
    });
  }

  itAtFullSize('the points after a zip is opened, and after another lab\'s file is reset',
    () => testPoints(places));

  it('the added files that outdate a verdict', async () => {
    const files = {'log.ts': `import '#solution/tools';\n${SOLVED['log.ts']}`, 'tools.ts': ''};
    await places.command(['test', 'log'], files);
    const edited = {...files, 'tools.ts': '// new', 'scratch.ts': '// new'};
    const {output} = await places.command(['status'], edited);
    expect(output).to.include('changed since tests ran: tools.ts\n');
  });
});

async function testPoints(places: BothPlaces): Promise<void> {
  const findPoints = async (files: Texts): Promise<string> => {
    // The site tests every lab whose files were edited, and lab 7b extends log.ts.
    await places.command(['test', 'log', 'replication', '7b'], files);
    const {output} = await places.command(['status'], files);
    return /[\d.]+ of 100 points/.exec(output)![0];
  };
  const emptyLog = readKitFile('skeleton/log.ts');
  // Lab 7b's functions stay unwritten, because one of their tests cannot run in a browser.
  const solved = {...SOLVED, 'log.ts': unlockedFile('log.ts', choose('1-7', ['log']))};
  const solvedPoints = await findPoints(solved);
  const resetPoints = await findPoints({...SOLVED, 'log.ts': emptyLog});
  expect(solvedPoints).to.not.equal(resetPoints);

  const student = await places.visit('warm-up', {});
  await student.press('Full order');
  const entries = Object.entries(solved).map(([name, text]) => [name, Buffer.from(text)] as const);
  const zip = Buffer.from(zipSync({skeleton: Object.fromEntries(entries)}));
  expect(await student.openZip(zip)).to.include('The zip is open');
  const readMap = async (): Promise<string> => {
    await student.press(new RegExp(`^${solvedPoints}`));
    const text = await student.page.innerText('#map');
    await student.press('Close');
    return text;
  };
  await eventually('all labs are tested',
    async () => !(await readMap()).includes('waiting to be tested'));

  // While the clock stands, no test can run.
  await student.page.clock.pauseAt('2100-01-01');
  await student.write('log.ts', emptyLog);
  expect((await readMap()).match(/waiting to be tested/g)).to.have.length(3);
  await student.page.clock.resume();
  await student.sees('#progress', new RegExp(`^${resetPoints}`));
}
