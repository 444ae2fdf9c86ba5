/** A changed file chooses its nearest specs, for up to five CPU minutes. */
import {expect} from 'chai';
import {existsInKit, toKitPath} from '../../../../harness/parts/kit-files';
import {AffectedSpecs, DISTANCE} from '../../../../harness/tools/changed/affected-specs';
import {chooseForFiles, listSpecs} from '../../../../harness/tools/changed/changed-choice';
import {READERS} from '../../../../harness/tools/changed/declared-links';
import {describeSpecsOfSources} from '../../../../harness/tools/changed/source-specs';
import {takeNearest} from '../../../../harness/tools/changed/spec-budget';

const FORMAT = 'harness/gradebook/reports/formats/junit.ts';

/** Each row has a changed file, a spec in tests/kit/ that it affects, and the reason. */
const LINKS = [
  {file: FORMAT, spec: 'gradebook/reports/formats/junit', why: 'they import it'},
  {file: FORMAT, spec: 'gradebook/commands/grade/grade-one.long', why: 'they name it'},
  {file: FORMAT, spec: 'gradebook/commands/course/course-status.long',
    why: 'through other files'},
  {file: 'tests/kit/extras/real-cluster/fake-store.ts', spec: 'extras/real-cluster/redis/as-redis',
    why: 'they import it'},
  {file: 'tests/kit/extras/real-cluster/redis/as-redis.spec.ts',
    spec: 'extras/real-cluster/redis/as-redis',
    why: 'it is a spec'},
  {file: 'harness/feedback/diagnosis/deleted-1.ts', spec: 'feedback/diagnosis/blame.long',
    why: 'part diagnosis'},
  {file: 'harness/extras/go-labs/go/deleted-1.go', spec: 'extras/go-labs/go-labs.long',
    why: 'part go-labs'},
  {file: 'reference/paxos/deleted-1.ts', spec: 'protocols/paxos/schedules.long', why: 'part paxos'},
  {file: 'tests/kit/extras/go-labs/solution/deleted-1.go', spec: 'extras/go-labs/go-labs.long',
    why: 'go-labs/'},
  {file: 'harness/tools/figures/pages/1-log.ts', spec: 'chapters/figures.long', why: 'they read'},
  {file: 'CHANGELOG.md', spec: 'compatibility/releases', why: 'they read it'},
  {file: 'docs/policy.md', spec: 'compatibility/manual/blocks.long', why: 'they read it'},
  {file: 'docs/rules.md', spec: 'mutants/mutants.long', why: 'they read it'},
  {file: 'new/deleted-1.txt', spec: 'attacks/attacks.long', why: 'all specs'},
];

const toPath = (name: string): string => `tests/kit/${name}.spec.ts`;

describe('the specs that a change affects', () => {
  let specs: readonly string[];
  let affected: AffectedSpecs;
  before(() => {
    specs = listSpecs({all: true});
    affected = new AffectedSpecs(specs);
  });
  const specsFor = (file: string): string[] => affected.by(file).flatMap(group => group.specs);

  for (const {file, spec, why} of LINKS) {
    it(`for ${file} have ${spec}`, () => {
      const groups = affected.by(file).filter(group => group.specs.includes(toPath(spec)));
      expect(groups).to.have.length(1);
      expect(groups[0]!.why).to.include(why);
    });
  }

  it('lack those without any link', () => {
    const unrelated = toPath('world/fates');
    expect(specs).to.include(unrelated);
    for (const {file} of LINKS.filter(({why}) => why !== 'all specs')) {
      expect(specsFor(file), file).not.to.include(unrelated);
    }
    expect(specsFor('tests/kit/extras/real-cluster/deleted-1.spec.ts')).to.deep.equal([]);
  });

  it('are in the order of importers, specs that name it, and further importers', () => {
    expect(affected.by(FORMAT).slice(0, 3).map(({why}) => why))
      .to.deep.equal(['they import it', 'they name it', 'they import it through other files']);
  });

  it('do not take an everyday word for a name', () => {
    const naming = affected.by('harness/extras/site/expect.ts').filter(({why}) => why ===
      'they name it');
    expect(naming.flatMap(group => group.specs)).to.deep.equal([toKitPath(__filename)]);
  });

  it('have a lab\'s tests for its solution, its page and the simulator', () => {
    const election = specs.find(spec => spec.startsWith('tests/5-election/'));
    const paxos = specs.find(spec => spec.startsWith('tests/9-paxos/'));
    expect(specsFor('reference/election.ts')).to.include(election);
    expect(specsFor('labs/9-paxos/chapter.md')).to.include(paxos);
    expect(specsFor('reference/paxos/paxos.ts')).to.include(paxos).and.not.include(election);
    expect(specsFor('harness/world/world.ts')).to.include.members([election, paxos]);
  });

  it('have the later labs\' tests for a solution, also if a spec imports it', () => {
    expect(affected.by('reference/log.ts')[0]!.why).to.equal('they import it');
    expect(specsFor('reference/log.ts'))
      .to.include(specs.find(spec => spec.startsWith('tests/3-replication/')));
  });

  it('are declared only by paths that exist', () => {
    const places = READERS.flatMap(readers => readers.specs).map(name => `tests/kit/${name}`);
    expect(places.filter(place => !existsInKit(place))).to.deep.equal([]);
  });

  it('for a solution include the check that its mutants still fit, within the budget', () => {
    const {files} = chooseForFiles(['reference/election.ts'], {all: true});
    expect(files.map(toKitPath)).to.include(toPath('mutants/fit.long'));
  });

  it('are chosen with house/, and the rest is counted', () => {
    const costs = new Map(specs.map(spec => [spec, {seconds: 100}]));
    const {files, lines} = chooseForFiles([FORMAT], {all: true}, costs);
    expect(files.map(toKitPath))
      .to.include.members(['house/lint.long', 'gradebook/reports/formats/junit'].map(toPath))
      .and.not.to.include(toPath('gradebook/commands/grade/grade-one.long'));
    expect(lines.at(-1)).to.equal(`That leaves ${specs.length - files.length} spec files to CI.`);
  });

  it('are listed up to the nearest importers', () => {
    const text = describeSpecsOfSources([FORMAT]).join('\n');
    expect(text).to.include('junit.spec.ts').and.to.include('grade-one.long.spec.ts');
    expect(text).to.match(/\nand \d+ more: they import it through other files$/);
  });
});

describe('the five CPU minutes', () => {
  /** Each spec is named after its CPU seconds. */
  function take(...secondsByDistance: number[][]): number[] {
    const groups = secondsByDistance.map((seconds, steps) =>
      ({specs: seconds.map(String).map(toPath), distance: DISTANCE.direct + steps, why: ''}));
    const costs = new Map(secondsByDistance.flat()
      .map(cpuSeconds => [toPath(String(cpuSeconds)), {seconds: 1, cpuSeconds}]));
    return [...takeNearest(groups, costs).specs].map(spec => costs.get(spec)!.cpuSeconds);
  }

  it('go to a near spec before a cheap one', () => {
    expect(take([100], [200], [1])).to.deep.equal([100, 200]);
  });

  it('go to the cheapest of equally near specs', () => {
    expect(take([], [250, 100, 150])).to.deep.equal([100, 150]);
  });

  it('go to further specs if a near one is too dear', () => {
    expect(take([], [301], [5])).to.deep.equal([5]);
  });

  it('do not limit the direct importers', () => {
    expect(take([200, 400], [0])).to.deep.equal([200, 400]);
  });

  it('count a spec once, at its nearest distance', () => {
    expect(take([200], [200, 100])).to.deep.equal([200, 100]);
  });
});
