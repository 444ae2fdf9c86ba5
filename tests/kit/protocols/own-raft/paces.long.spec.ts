/**
 * Lab 12 passes a correct server and fails a wrong one, at whatever pace its leader sends.
 *
 * The sample has the aimed mutants, and one other of each part. FULL_SIZE=1 runs every written
 * mutant at each pace, and prints how many are caught.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {compileAhead} from '../../../../harness/host/register.js';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {isRandom} from '../../../../harness/scenario/definition';
import {resultOf} from '../../../../harness/scenario/results';
import {IS_FULL_SIZE, bySize, oneOfEachKind} from '../../full-size';
import {scenariosOf} from '../../mutants/made/known-scenarios';
import {AIMED_BUGS} from './aimed-bugs';
import {FILE, subjectFrom} from './designs';
import {firstCatch} from './generated-mutants';
import {AIMED_MUTANTS, PACED_MUTANTS, isHarmlessAt, mutantAtPace} from './paced-mutants';
import type {PacedMutant} from './paced-mutants';
import {PACED_DESIGNS, PACES, designAtPace} from './paces';
import type {Pace} from './paces';
import {allScenarios, claimsOf, scenariosNamed} from './programs';

/** These common bugs show only if the story waits for a slow leader. */
const BUGS_THAT_NEED_PATIENCE = [
  ['counts entries of old terms', 'figure-8'], ['commits its own tail', 'stale-tail'],
] as const;

/** The sample leaves out the aimed mutants, because they have tests of their own. */
const WRITTEN_MUTANTS = bySize({
  usual: oneOfEachKind(PACED_MUTANTS.slice(AIMED_MUTANTS.length), ({part}) => String(part)),
  full: PACED_MUTANTS,
});

function nameOf({mistake, design}: PacedMutant): string {
  return `${mistake} (${design})`;
}

function compile(mutants: readonly PacedMutant[], pace: Pace): void {
  compileAhead(mutants.map(mutant => subjectFrom(mutantAtPace(mutant, pace)).overlay![FILE]!));
}

function testsOfCorrectServers(): readonly ScenarioDefinition[] {
  const aimedStories = new Set(AIMED_BUGS.map(({story}) => story));
  return bySize({
    usual: scenariosNamed(...aimedStories),
    full: scenariosOf(12).filter(({part}) => part !== 'e'),
  });
}

/** Returns the public tests of the part in which a mistake is made, the likeliest first. */
function testsOfMutant({part, stories}: PacedMutant): readonly ScenarioDefinition[] {
  const named = allScenarios().filter(({name}) => stories.includes(name));
  const others = allScenarios().filter(test => test.part === part && !named.includes(test));
  const cost = (test: ScenarioDefinition): number =>
    Number(isRandom(test)) + 2 * Number(test.section === 'Go labs');
  return [...named, ...others.toSorted((a, b) => cost(a) - cost(b))];
}

for (const pace of PACES) {
  describe(`lab 12 on a leader that sends ${pace}`, () => {
    const host = new InProcessHost();
    before(() => compile([...new Set([...AIMED_MUTANTS, ...WRITTEN_MUTANTS])], pace));
    after(() => host.close());

    for (const design of PACED_DESIGNS) {
      it(`passes the design ${design}, and tells its stories in full`, async () => {
        const subject = subjectFrom(designAtPace(design, pace));
        const results = [];
        for (const test of testsOfCorrectServers()) {
          results.push(await resultOf(test, {subject, host, explain: false}));
        }
        expect(claimsOf(results)).to.deep.equal([]);
        // Figure 8 cannot happen if every request carries the leader's empty entry.
        const hasFigure8 = design !== 'empty-entry' || pace !== 'at heartbeats';
        const told = results.filter(({name}) => hasFigure8 || !name.startsWith('figure-8'));
        expect(told.filter(({shown}) => shown.remark !== undefined).map(({name}) => name))
          .to.deep.equal([]);
      });
    }

    for (const mutant of AIMED_MUTANTS) {
      const {stories} = mutant;
      it(`fails in ${stories.join()} a server that ${nameOf(mutant)}`, async () => {
        const text = mutantAtPace(mutant, pace);
        const caught = await firstCatch(text, scenariosNamed(...stories), host);
        const isAboutTimers = stories.some(story => story.startsWith('deposed-'));
        expect(caught?.claim).to.match(isAboutTimers ? /made it step down/ : / is broken: /);
        expect(caught?.isGuarantee).to.equal(!isAboutTimers);
      });
    }

    for (const [mistake, story] of BUGS_THAT_NEED_PATIENCE) {
      it(`fails in ${story} a server that ${mistake} (group-commit)`, async () => {
        const mutant = PACED_MUTANTS.find(candidate =>
          candidate.design === 'group-commit' && candidate.mistake === mistake)!;
        const caught = await firstCatch(mutantAtPace(mutant, pace), scenariosNamed(story), host);
        expect(caught?.claim).to.match(/ is broken: /);
      });
    }

    it('fails the written mutants that can do harm, each in its own part', async () => {
      const survivors: PacedMutant[] = [];
      for (const mutant of WRITTEN_MUTANTS) {
        const caught = await firstCatch(mutantAtPace(mutant, pace), testsOfMutant(mutant), host);
        if (caught === undefined) survivors.push(mutant);
      }
      const harmless = WRITTEN_MUTANTS.filter(mutant => isHarmlessAt(mutant, pace));
      if (IS_FULL_SIZE) {
        const {length} = WRITTEN_MUTANTS;
        process.stdout.write(`\nSending ${pace}: ${length - survivors.length} of ${length} are ` +
          `caught, and ${harmless.length} can do no harm.\n`);
      }
      expect(survivors.map(nameOf)).to.deep.equal(harmless.map(nameOf));
    });
  });
}
