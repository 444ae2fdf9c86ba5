/**
 * The labs of docs/own-lab.md, today's and each release's, work in a copy of today's kit. So do the
 * kit's own tests and commands with those labs in place.
 *
 * Only at full size does the copy run all its checks and tests, prove a release and build a site.
 * Read next: page-labs.ts; ../shipped-labs.ts, for a test that fails here.
 */
import {expect} from 'chai';
import type {Grade} from '../../../harness/grade/model/grade';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {computedOnce} from '../../../harness/system/computed-once';
import {EditedKit} from '../compatibility/manual/edited-kit';
import {tryEach} from '../compatibility/manual/pages';
import {typeErrorsIn} from '../compatibility/type-errors';
import {bySize, itAtFullSize} from '../full-size';
import {labsOfPages} from './page-labs';
import type {PageLab} from './page-labs';

/** These tests go through all labs, and name none in their titles. */
const ABOUT_ALL_LABS = [
  '^skeleton and reference (hold|are|keep)', '^a lab that was not begun',
  '^the parts are all in docs', '^plain words',
];

interface KitWithLabs {
  readonly kit: EditedKit;
  readonly labs: readonly PageLab[];
}

const kitWithLabs = computedOnce(async (): Promise<KitWithLabs> => {
  const labs = await labsOfPages();
  const kit = new EditedKit();
  for (const {name, textsByFile} of labs) {
    for (const [file, text] of textsByFile) kit.write(file, text);
    // Ann's clock is wrong only for messages that are late.
    const clock = kit.read(`reference/${name}/clock.ts`).replace('Math.max(clock, sent)', 'sent');
    kit.write(`../submissions/ann/skeleton/${name}/clock.ts`, clock);
  }
  kit.addToGit();
  return {kit, labs};
});

describe('a lab of one\'s own', () => {
  after(async () => (await kitWithLabs()).kit.remove());
  describe('by itself', describeLab);
  describe('among the kit\'s tests', describeKitTests);
  describe('in the kit\'s commands', describeCommands);
});

function describeLab(): void {
  it('passes on its reference, and says what is not written in its skeleton', async () => {
    const {kit, labs} = await kitWithLabs();
    const names = labs.map(({name}) => name).join(' ');
    expect(kit.type(`npm test -- ${names}`)).to.include(`\n${3 * labs.length} passed, 0 failed`);
    expect(kit.type(`npm test -- ${labs[0]!.name} --subject skeleton`, {mustFail: true}))
      .to.match(/not written yet: timeOfSend\(\) +skeleton\/lamport[\d-]*\/clock\.ts/);
  });

  it('warns students of a file name that labs share, but not in other labs', async () => {
    const {kit, labs} = await kitWithLabs();
    const warning = 'Single uploads lose their folder';
    const testOwnLab = `npm test -- ${labs[0]!.name} --subject reference`;
    expect(kit.type(testOwnLab), 'outside a course').to.not.include(warning);

    kit.replace('package.json', '"role": "kit"', '"role": "student"');
    try {
      expect(kit.type(testOwnLab)).to.include(warning);
      expect(kit.type('npm test -- warm-up --step 1 --subject reference')).to.not.include(warning);
    } finally {
      kit.replace('package.json', '"role": "student"', '"role": "kit"');
    }
  });

  it('has no type errors', async () => {
    const {kit, labs} = await kitWithLabs();
    const files = labs.flatMap(lab => [...lab.textsByFile.keys()])
      .filter(file => file.endsWith('.ts'));
    const project = {extends: './tsconfig.json', files, include: []};
    kit.write('tsconfig.lab.json', JSON.stringify(project));
    expect(typeErrorsIn(kit.at('tsconfig.lab.json'))).to.deep.equal([]);
  });

  it('is graded with its hidden tests, where a policy gives it points', async () => {
    const {kit, labs} = await kitWithLabs();
    const points = Object.fromEntries(labs.map(({number}) => [number, {points: 10}]));
    kit.write('policy.json', JSON.stringify({labs: points}));
    const chosen = labs.map(({number}) => `--lab ${number}`).join(' ');
    kit.type(`npm run grade -- ../submissions ${chosen} --policy policy.json --out ../results`);
    const {total, pointsMost} = JSON.parse(kit.read('../results/ann.json')) as Grade;
    // Each lab gives 6 of 8 public points, and the hidden points of the second and third row.
    expect([total, pointsMost]).to.deep.equal([7 * labs.length, 10 * labs.length]);
  });
}

/** Loading all spec files is slow, so the usual run loads those that list labs or parts. */
function specsAboutLabs(): readonly string[] {
  return listKitFiles('tests/kit')
    .filter(file => file.endsWith('.spec.ts') && !file.includes('/fixtures/'))
    .filter(file => /allLabs|allParts|'labs'|wordsOfHarness/.test(readKitFile(file)));
}

function describeKitTests(): void {
  it('lets the spec files load, and passes the tests that concern it', async () => {
    const {kit, labs} = await kitWithLabs();
    const tried = bySize({usual: labs.slice(-1), full: labs});
    const titles = [...tried.map(lab => `${lab.name}|ab ${lab.number}\\b`), ...ABOUT_ALL_LABS];
    const specs = bySize({
      usual: specsAboutLabs().join(' '),
      full: 'tests/kit/**/*.spec.ts --ignore **/fixtures/**',
    });
    const output = kit.type(`npx mocha --exit ${specs} --grep "${titles.join('|')}"`);
    for (const {number, name} of tried) expect(output).to.include(`${number}-${name} add up`);
  });

  itAtFullSize('leaves npm run check green', async () => {
    const {kit} = await kitWithLabs();
    expect(kit.type('node tests/kit/house/lint/check.js')).to.include('All 5 checks passed.');
  });

  itAtFullSize('leaves npm test green', async () => {
    const {kit} = await kitWithLabs();
    expect(kit.type('npm test')).to.match(/^\d{4,} passed, 0 failed/m);
  });
}

function describeCommands(): void {
  it('works with the commands and the policy of its page', async () => {
    const {kit, labs} = await kitWithLabs();
    const tried = bySize({usual: labs.slice(0, 1), full: labs});
    await tryEach(tried, ({number, name, policy, commands}) => {
      kit.write('policy.json', policy);
      for (const command of commands) {
        const line = command
          .replace('submissions/', '../submissions/')
          .replace('results/', `../results-${number}`)
          .replace('../student-kit', `../copy-${number} --no-proof`);
        kit.type(line, {mustFail: line.includes('--subject skeleton')});
      }
      expect(kit.read(`../copy-${number}/skeleton/${name}/clock.ts`)).to.include('todo(');
    });
  });

  it('has steps, and is in the status', async () => {
    const {kit, labs} = await kitWithLabs();
    const {name} = labs.at(-1)!;
    expect(kit.type(`npm test -- ${name} --step 1`)).to.include('\n1 passed, 0 failed');
    expect(kit.type('npx flotilla status --subject reference')).to.include(name);
  });

  itAtFullSize('is in a proven copy and a learner\'s, and lets a site be made', async () => {
    const {kit, labs} = await kitWithLabs();
    const {number, name} = labs.at(-1)!;
    kit.type(`npm run handout -- --labs ${number} --out ../proven`);
    kit.type('npx flotilla learn ../mine --no-install');
    expect(kit.read(`../mine/labs/${number}-${name}/README.md`)).to.include('### 1. Sending');
    // No elective runs in a browser.
    expect(kit.type('npx flotilla site ../site')).to.include('The site has these labs: warm-up, 1');
  });
}
