/** A course's own tests run beside the kit's, regrade what they must, and go into releases. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import {kitDigest} from '../../../../harness/gradebook/grading/kit-digest';
import {digestFrom} from '../../../../harness/grade/verdicts/spec-digest';
import {
  allCourseTests, publicCourseTests,
} from '../../../../harness/handout/course-test-files';
import {writeFiles} from '../../../../harness/handout/write-copy';
import {labsAsked} from '../../../../harness/gradebook/commands/grade-options';
import {readPolicy} from '../../../../harness/gradebook/inputs/policy-file';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {courseTestsFolder, useCourseTests} from '../../../../harness/scenario/course/course-tests';
import {allLabs, findLab} from '../../../../harness/scenario/labs';
import {Registry, registry} from '../../../../harness/scenario/registry';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const LOG = findLab('log');

function spec(name: string, {word = 'lab', imports = '', points = '1'} = {}): string {
  return `import {${word}, scenario, section} from "flotilla/scenario";\n${imports}
${word}(1, 'log', () => section('§5.3', 'ours', () =>
  scenario('our claim', {name: '${name}', points: ${points}, module: 'log'}, async () => {})));`;
}

const TESTS = {
  '1-log/01-appending.spec.ts':
    spec('empty', {imports: 'import \'./log-script\';\nimport "../shared/rows";'}),
  'hidden/1-log/secret.spec.ts':
    spec('secret', {word: 'hiddenLab', imports: 'import \'chai\';\nimport \'./log-script\';'}),
  'shared/rows.ts': 'export const rows = require(\'./rows.json\');', 'shared/rows.json': '[1]',
  '1-log/notes.md': 'for the staff',
};

describe('a course\'s own tests', () => {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-course-tests-'));
  const ownNames = (): readonly string[] => tasksOf(LOG, DEFAULT_POLICY)
    .filter(({definition}) => definition.courseFile !== undefined)
    .map(({definition, isHidden}) => `${definition.name}${isHidden ? ', hidden' : ''}`);
  after(() => {
    removeFolder(top);
    expect(ownNames()).to.deep.equal([]);
  });

  /** Makes a new course, and returns its folder. */
  function courseWith(tests: Readonly<Record<string, string>>): string {
    const folder = fs.mkdtempSync(path.join(top, 'course-'));
    const files = Object.entries(tests).map(([name, text]) => [name, Buffer.from(text)] as const);
    writeFiles(new Map(files), path.join(folder, 'tests'));
    useCourseTests(path.join(folder, 'tests'));
    return folder;
  }

  it('are graded beside the kit\'s, also under a name and a file name that the kit uses', () => {
    const policy = path.join(courseWith(TESTS), 'course.json');
    expect(ownNames()).to.deep.equal(['course-empty', 'course-secret, hidden']);
    expect(registry.find(LOG, 'empty').title).to.match(/^an empty log/);
    fs.writeFileSync(policy, '{"scenarioPoints": {"1-course-empty": 1, "1-secret": 1}}');
    expect(() => readPolicy(policy, allLabs())).to.throw(/^.*1-secret: .* "1-course-secret"$/);
  });

  it('change the digests of the files that an edit reaches, wherever the course lies', () => {
    const digests = (change: Readonly<Record<string, string>>): readonly string[] => {
      courseWith({...TESTS, ...change});
      const specs = Object.keys(TESTS).slice(0, 2).map(one => path.join(courseTestsFolder()!, one));
      return [kitDigest(), ...specs.map(file => digestFrom([file]))];
    };
    const before = digests({});
    const changed = (file: string): readonly boolean[] =>
      digests({[file]: '[2]'}).map((digest, n) => digest !== before[n]);
    expect(changed('1-log/notes.md')).to.deep.equal([false, false, false]);
    expect(changed('shared/rows.json')).to.deep.equal([true, true, false]);
    expect(changed('hidden/1-log/secret.spec.ts')).to.deep.equal([true, false, true]);
  });

  it('have the same digest on Windows, with the kit\'s files that they reach', () => {
    courseWith(TESTS);
    const specs = [path.join(root, 'tests/1-log/log-script.ts')];
    const digest = digestFrom(specs);
    const {relative, sep} = path;
    Object.assign(path, {
      sep: '\\', relative: (from: string, to: string) => relative(from, to).replaceAll(sep, '\\'),
    });
    try {
      expect(digestFrom(specs)).to.equal(digest);
    } finally {
      Object.assign(path, {relative, sep});
    }
  });

  it('go to students with the files that they need, and no others', () => {
    courseWith(TESTS);
    const {files, kitFiles} = publicCourseTests([LOG]);
    expect([...files.keys()]).to.deep.equal(
      ['1-log/01-appending.spec.ts', 'shared/rows.ts', 'shared/rows.json']
        .map(name => `tests/course/${name}`));
    expect(String([...files.values()][0]))
      .to.include('import \'../../1-log/log-script\';\nimport "../shared/rows";');
    expect(kitFiles).to.include('tests/1-log/log-script.ts');
    expect(publicCourseTests([findLab('2')]).files.size).to.equal(0);
    expect(allCourseTests()).to.include.keys('tests/course/hidden/1-log/secret.spec.ts');
    for (const needed of ['../hidden/1-log/secret.spec', '../../reference/log']) {
      courseWith({...TESTS, 'shared/rows.ts': `import '${needed}';`});
      expect(() => publicCourseTests([LOG])).to.throw(/rows\.ts goes to students, and needs/);
    }
  });

  it('have their mistakes named in one line, as no bug of the kit', () => {
    const rows: readonly (readonly [Record<string, string>, RegExp])[] = [
      [{'1/a.spec.ts': ''}, /tests\/1\/a\.spec\.ts belongs to no lab/],
      [{'1-log/a.spec.ts': spec('a', {word: 'hiddenLab'})}, /belongs in tests\/hidden\/1-log\/$/],
      [{'hidden/1-log/a.spec.ts': spec('a')}, /write hiddenLab to keep it hidden$/],
      [{'1-log/a.spec.ts': spec('a', {points: 'undefined'})}, /"a" needs points/],
      [{'1-log/a.spec.ts': 'import \'./none\';'}, /a\.spec\.ts cannot be loaded: .*'\.\/none'/],
      [{'1-log/a.spec.ts': spec('a'), '1-log/b.spec.ts': spec('a')}, /a\.spec\.ts and .*b\.spec/],
    ];
    for (const [tests, reason] of rows) {
      courseWith(tests);
      expect(() => labsAsked(['1'])).to.throw(reason).that.includes({name: 'WrongUse'})
        .and.has.property('message').that.does.not.include('\n');
    }
    const twice = new Registry();
    useCourseTests(path.join(top, 'none'));
    const known = registry.find(LOG, 'empty');
    twice.add(known);
    expect(() => twice.add({...known, title: 'another'}))
      .to.throw().with.property('name', 'WrongUse');
  });
});
