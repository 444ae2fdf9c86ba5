/** A changed file chooses the specs that depend on it, and the choice keeps up with the kit. */
import {expect} from 'chai';
import {compile, root} from '../../../harness/host/register.js';
import {allParts} from '../../../harness/parts/all-parts';
import {
  existsInKit, liesIn, listKitFiles, readKitFile,
} from '../../../harness/parts/kit-files';
import {AffectedSpecs, RUNNERS} from '../../../harness/tools/changed/affected-specs';
import {listSpecs} from '../../../harness/tools/changed/changed-choice';
import {
  BROWSER_CODE, COPIERS, READERS, TOPICS,
} from '../../../harness/tools/changed/declared-links';
import {
  COMMAND_LOADER, FileLinks, LAB_LOADER, PROGRAMS, isDeclaration,
} from '../../../harness/tools/changed/file-links';
import {KitTree} from '../../../harness/tools/changed/kit-tree';
import {findOfferedServices} from '../../../harness/tools/changed/source-clues';
import {programIn} from '../compatibility/taken-lines';

/** Each row has a kind of link, a file, and a spec in tests/kit/ that depends on it that way. */
const LINKS = [
  ['an import', 'tests/kit/runtime/fake-store.ts', 'runtime/as-redis'],
  ['a typed command', 'harness/site/markdown.ts', 'site/frame.long'],
  ['a command in a page', 'harness/tools/soak.ts', 'compatibility/manual/command-runs.long'],
  ['a started process', 'harness/runtime/server-process.ts', 'runtime/supervision.long'],
  ['a script in a string', 'harness/instructor/commands/grade.ts', 'grade/run/first-process.long'],
  ['a path in a copy', 'HANDOUT.md', 'course-folder/first-term.long'],
  ['a service', 'harness/site/graded-pages.ts', 'course-folder/feedback-pages.long'],
  ['a bundle', 'harness/site/page/player/player.ts', 'grade/reports/html/browser.long'],
  ['a topic', 'harness/tutor/quiz/make-questions.ts', 'quiz/exam.long'],
  ['a named page', 'docs/sandbox.md', 'grade/recipes/containers.long'],
  ['a folder of pages', 'docs/policy.md', 'compatibility/manual/blocks.long'],
  ['a folder of sources', 'harness/tools/soak.ts', 'house/read-next'],
  ['a folder of tables', 'tests/kit/mutants/9-paxos/acceptor.ts', 'mutants/mutants.long'],
  ['a folder of figures', 'harness/tools/figures/pages/1-log.ts', 'chapters/figures.long'],
  ['a fixture', 'tests/kit/go-labs/solution/raft.go', 'go-labs/go-labs.long'],
  ['another language', 'harness/go-labs/go/main.go', 'compatibility/go-seeds.long'],
  ['an elective', 'reference/paxos/paxos.ts', 'protocols/paxos-schedules.long'],
] as const;

/** The mutants' spec writes this page from their failures. */
const PAGE_OF_MUTANTS = 'docs/rules.md';

describe('the specs that a change affects', () => {
  let specs: readonly string[];
  let affected: AffectedSpecs;
  before(() => {
    // This file names many others, and would hide that no other spec reaches one.
    specs = listSpecs({all: true}).filter(spec => !spec.endsWith('/affected-specs.long.spec.ts'));
    affected = new AffectedSpecs(specs, []);
  });

  for (const [kind, file, spec] of LINKS) {
    it(`follow ${kind}, and are under a third of all`, () => {
      expect(existsInKit(file), file).to.equal(true);
      expect(affected.by(file).specs).to.include(`tests/kit/${spec}.spec.ts`)
        .and.to.have.length.below(specs.length / 3);
    });
  }

  it('have no attack and no mutant for the manual, the site or the Go labs', () => {
    const dear = specs.filter(spec => /kit\/(attacks|mutants)\/.*\.long\./.test(spec));
    const files = ['README.md', 'docs', 'harness/site', 'harness/go-labs'].flatMap(listKitFiles)
      .filter(file => !isDeclaration(file))
      .filter(file => affected.by(file).specs.some(spec => dear.includes(spec)));
    expect(files).to.deep.equal([PAGE_OF_MUTANTS]);
  });

  it('are all, if all may depend on the file or nothing is known of it', () => {
    for (const file of ['package.json', 'harness/site/part.ts', 'reference/log.ts', 'new/a.txt']) {
      expect(affected.by(file).specs, file).to.deep.equal(specs);
    }
  });

  it('are all for a file that npm or Node.js finds through package.json', () => {
    for (const file of ['harness/instructor/handout/keep-lock.js', 'harness/world/door.js']) {
      expect(affected.by(file).specs, file).to.have.length(specs.length);
    }
  });

  it('are found by a link for every module of the harness that has code', () => {
    const unlinked = listKitFiles('harness')
      .filter(file => /(?<!\.d)\.ts$/.test(file) && !liesIn(file, 'harness/former'))
      .filter(file => affected.by(file).why.startsWith('no test names it'))
      .filter(file => /\bexports\.\w+ =|\brequire\(/.test(compile(`${root}/${file}`)));
    expect(unlinked, 'import these, or name them in a string').to.deep.equal([]);
  });
});

describe('the knowledge behind --changed', () => {
  it('names only paths that exist', () => {
    const places = [
      ...[...READERS.flatMap(({specs}) => specs), ...COPIERS].map(name => `tests/kit/${name}`),
      ...Object.keys(TOPICS), ...PROGRAMS, ...RUNNERS, BROWSER_CODE, COMMAND_LOADER, LAB_LOADER,
    ];
    expect(places.filter(place => !existsInKit(place))).to.deep.equal([]);
  });

  it('has no row without an effect', () => {
    const tree = new KitTree([]);
    const links = new FileLinks(tree);
    expect(READERS.filter(({reads}) => ![...tree.files].some(reads))).to.deep.equal([]);
    for (const name of COPIERS) {
      expect(links.of(`tests/kit/${name}`).mentions, name).to.include('harness');
    }
  });

  it('finds every command and every service', () => {
    const {commands} = new FileLinks(new KitTree([]));
    expect([...commands]).to.include.members(programIn(root).commands.map(one => one.name()));
    const services = listKitFiles('harness').filter(isDeclaration).map(readKitFile)
      .flatMap(findOfferedServices);
    expect(services).to.have.length(allParts().filter(part => part.service !== undefined).length);
  });
});
