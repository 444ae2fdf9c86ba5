/**
 * The list of public files is closed, and a newer file that is not public has no promise.
 *
 * Read next: ../house/lint/public-files.ts, the rule that keeps the labs' tests to the list.
 */
import {expect} from 'chai';
import {isKitFile} from '../../../harness/parts/kit-files';
import {ENTRY_POINTS, findImportedKitFile, readPublicFiles} from '../house/lint/public-files';
import {shippedLabs} from '../shipped-labs';
import {labsOf, RELEASES, unpacked} from './fixtures';
import {keepPromisedPaths, keepPromisingPages, listTestImports} from './promised-paths';

describe('the list of public files', () => {
  const archives = RELEASES.map(release => unpacked(release, 'tests'));
  let released: readonly string[] = [];
  before(() => {
    const files = archives.flatMap(({folder}) => listTestImports(folder))
      .flatMap(({test, specifier}) => findImportedKitFile(specifier, test) ?? []);
    released = [...new Set(files)];
  });

  it('has every file that a released test imports, where it is today', () => {
    expect(released).to.include('harness/scenario/index.ts');
    const unlisted = released.filter(file => !readPublicFiles().includes(file));
    expect(unlisted.filter(file => !ENTRY_POINTS.some(entry => entry.test(file))))
      .to.deep.equal([]);
    expect(readPublicFiles().filter(file => !isKitFile(file))).to.deep.equal([]);
  });

  it('has no other file, except one entry point for each new lab', () => {
    const releasedLabs = labsOf(RELEASES.at(-1)!).map(({number}) => number);
    const entryPoints = shippedLabs().filter(({number}) => !releasedLabs.includes(number))
      .map(({name, elective}) => `harness/protocols/${elective ?? name}/index.ts`);
    const allowed = [...released, ...entryPoints];
    const others = readPublicFiles().filter(file => !allowed.includes(file));
    expect(others, 'export it from a file that is public already').to.deep.equal([]);
  });
});

describe('a path of a release after 0.7.0', () => {
  it('is promised only if 0.7.0 had it, or if it is public', () => {
    const promised = [
      'harness/runner/turns', 'harness/protocols/gossip/index', 'harness/host/clock',
      'harness/guests/testing/index', 'tests/14-gossip/rumours',
    ];
    const internal = ['harness/protocols/gossip/rounds', 'harness/runner/queue'];
    const imports = ['../../harness/protocols/gossip', '../../harness/host/clock.js', 'chai']
      .map(specifier => ({test: 'tests/14-gossip/01-rumours.spec.ts', specifier}));
    expect(keepPromisedPaths([...promised, ...internal], ['harness/runner/turns'], imports))
      .to.deep.equal(promised);
  });
});

describe('a page for maintainers', () => {
  const forUsers = [
    'README.md', 'HANDOUT.md', 'labs/1-log/README.md', 'docs/policy.md', 'docs/imports.md',
    'docs/writing-tests.md', 'docs/own-lab.md', 'docs/examples/README.md',
  ];
  const pages = [
    ...forUsers, 'CONTRIBUTING.md', 'docs/architecture.md', 'docs/figures.md', 'harness/README.md',
    'harness/runner/README.md', 'tests/kit/compatibility/README.md',
  ];

  it('promises what it names in every release up to 0.9.0', () => {
    for (const release of ['25e3bf6', '2de50f70', 'de28e06d']) {
      expect(keepPromisingPages(pages, release), release).to.deep.equal(pages);
    }
  });

  it('promises nothing in a later release', () => {
    expect(keepPromisingPages(pages, 'a-later-one')).to.deep.equal(forUsers);
  });
});
