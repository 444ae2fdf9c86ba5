/** Tests what a release takes from a course's skeleton/, and what it tells the instructor. */
import {expect} from 'chai';
import {confirmGivenCode} from '../../../harness/gradebook/commands/handout/given-code';
import {choose} from '../../../harness/handout/choice';
import {withFullComments} from '../../../harness/handout/full-comments';
import {OwnSkeleton} from '../../../harness/handout/own-skeleton';
import {findSkeletonNews} from '../../../harness/handout/skeleton-news';
import {DEFAULT_POLICY} from '../../../harness/grade/model/policy';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../harness/system/write-files';

const LOG = readKitFile('skeleton/log.ts');
const TODO = 'return todo(1, \'lastTerm\');';

describe('the files of a course\'s skeleton/', () => {
  let folder: string;
  beforeEach(() => { folder = makeTemporaryFolder('flotilla-skeleton-'); });
  afterEach(() => removeFolder(folder));

  function chooseFrom(files: Record<string, string | Buffer>, choice = choose('1')) {
    const skeleton = new OwnSkeleton(folder);
    writeFilesInto(skeleton.folder, Object.entries(files));
    return skeleton.chooseFor(choice);
  }

  it('leave with the first lab that imports them, and not for a comment', () => {
    const files = {
      'log.ts': `// See '#solution/votes'.\n${LOG}`, 'votes.ts': '', 'scratch.ts': '',
      'election.ts': 'import \'#solution/votes\';\n',
    };
    expect([...chooseFrom(files).texts.keys()]).to.deep.equal(['log.ts']);
    const {texts, unused} = chooseFrom(files, choose('1-5'));
    expect([...texts.keys()]).to.deep.equal(['log.ts', 'election.ts', 'votes.ts']);
    expect(unused).to.deep.equal(['skeleton/scratch.ts']);
  });

  it('stay behind with their helpers if their lab is unlocked', () => {
    const files = {'log.ts': 'import \'#solution/checks\';\n', 'checks.ts': ''};
    const {texts, unlocked} = chooseFrom(files, choose('1', ['1']));
    expect([texts.size, unlocked]).to.deep.equal([0, ['skeleton/log.ts']]);
  });

  it('are unchanged if an editor has only saved them in another way', () => {
    const saved = Buffer.from(`\uFEFF${LOG.replaceAll('\n', '\r\n')}`, 'utf16le');
    expect(chooseFrom({'log.ts': saved}).texts.size).to.equal(0);
  });

  for (const [line, message] of [
    ['import \'./checks\';', 'write \'#solution/checks\' instead'],
    ['import \'#solution/other\';', 'imports skeleton/other.ts, which the course does not have'],
    ['import \'#solution/lib/deep\';', 'files in this folder do not count'],
    ['/*\n<<<<<<< yours\n*/', 'marks of a conflict'],
  ]) {
    it(`are refused with: ${message}`, () => {
      expect(() => chooseFrom({'log.ts': `${line}\n${LOG}`, 'checks.ts': '', 'lib/deep.ts': ''}))
        .to.throw(message);
    });
  }

  it('keep their own comments among the full ones', () => {
    const own = LOG.replace('/**', '/** Ask your tutor.');
    expect(withFullComments('log.ts', own)).to.include('Ask your tutor.').and.not.equal(own);
  });
});

describe('the news of a course\'s skeleton', () => {
  const newsOf = (text: string, released = new Map()) =>
    findSkeletonNews({...choose('1'), ownSkeleton: new Map([['log.ts', text]])}, released)[0];
  const names = (functions: readonly {name: string}[]) => functions.map(({name}) => name);

  it('count a function as given if its todo cannot be reached', () => {
    expect(names(newsOf(LOG.replace(TODO, 'return 0;\n$&'))!.given))
      .to.deep.equal(['RaftLog.lastTerm']);
  });

  it('name a function that only may reach its todo', () => {
    const {given, changed} = newsOf(LOG.replace(TODO, 'if (this) return 0;\n$&'))!;
    expect([given, names(changed)]).to.deep.equal([[], ['RaftLog.lastTerm']]);
  });

  it('name a later lab\'s function with its lab', () => {
    expect(newsOf(LOG.replace(/return todo\(7, 'resetTo'.*/, ''))!.given[0])
      .to.include({name: 'RaftLog.resetTo', lab: 7});
  });

  it('include a solution in a comment', () => {
    const solution = readKitFile('reference/commit.ts').replace(/^/gm, '// ');
    expect(newsOf(LOG + solution)).to.deep.include(
      {hasNewCode: false, given: [], quoted: ['reference/commit.ts']});
  });

  it('leave out what students have already', () => {
    const text = LOG.replace(TODO, 'return 0;');
    expect(newsOf(text, new Map([['revised/log.ts', Buffer.from(text)]]))).to.equal(undefined);
  });
});

describe('an added file that students have already', () => {
  let folder: string;
  beforeEach(() => { folder = makeTemporaryFolder('flotilla-skeleton-'); });
  afterEach(() => removeFolder(folder));

  const using = (name: string, file: string) =>
    `import {${name}} from '#solution/checks';\n${name}();\n${readKitFile(`skeleton/${file}`)}`;
  const exporting = (name: string) => `export function ${name}(): void {}\n`;
  const FIRST = {'log.ts': using('first', 'log.ts'), 'checks.ts': exporting('first')};

  /** Returns the refusal of a second release, which has these texts of the course. */
  function refusalOf(texts: Record<string, string>, first: object = FIRST): Promise<string> {
    const released = new Map(Object.entries(first)
      .map(([file, text]) => [`skeleton/${file}`, Buffer.from(text)]));
    const ownSkeleton = new Map(Object.entries(texts));
    return confirmGivenCode({...choose('1-2'), ownSkeleton},
      {skeleton: new OwnSkeleton(folder), policy: DEFAULT_POLICY, released, isAgreed: true})
      .then(() => 'none', String);
  }

  it('cannot gain a function for a new lab, because students keep the old text', async () => {
    expect(await refusalOf({
      ...FIRST, 'checks.ts': exporting('first') + exporting('second'),
      'network.ts': using('second', 'network.ts'),
    })).to.match(/students keep their skeleton\/checks\.ts.*new file.*network\.ts:1 TS2305/);
  });

  it('cannot lose a function, because the grader supplies the new text', async () => {
    expect(await refusalOf({'checks.ts': exporting('other'), 'log.ts': using('other', 'log.ts')}))
      .to.match(/still fit the files that students have.*log\.ts:1 TS2305/);
  });

  it('must fit a released file that the course has taken back', async () => {
    const network = `import '#solution/checks';\n${readKitFile('skeleton/network.ts')}`;
    expect(await refusalOf({'checks.ts': exporting('other'), 'network.ts': network}))
      .to.match(/still fit the files .*log\.ts:1 TS2305/);
  });

  it('may stop importing another added file', async () => {
    const first = {...FIRST, 'checks.ts': `import '#solution/deep';\n${FIRST['checks.ts']}`};
    expect(await refusalOf(FIRST, {...first, 'deep.ts': 'export {};\n'})).to.equal('none');
  });
});
