/**
 * Lab 12 finds a bug in the part in which it is made, at home, whatever the design is.
 *
 * FULL_SIZE=1 also prints the fate of 100 generated mutants of the pipelined design, and compares
 * the figure with its baseline. Add DESIGN=remote-calls MUTANTS=20 to measure another sample.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {compileAhead} from '../../../../harness/host/register.js';
import {casesToTest, itAtFullSize, oneOfEachKind} from '../../full-size';
import {Baseline} from '../../mutants/baselines/baseline';
import type {CaseResult} from '../../mutants/baselines/baseline';
import {expectBaseline} from '../../mutants/baselines/expect-baseline';
import {COMMON_BUGS} from './common-bugs';
import {DESIGNS, FILE, subjectFrom} from './designs';
import {firstCatch, generateMutants} from './generated-mutants';
import {allScenarios} from './programs';

const RECORDED = {design: 'pipelined', mutants: '100'} as const;
const {DESIGN = RECORDED.design, MUTANTS = RECORDED.mutants} = process.env;
/** No story aims at these. */
const SEARCHED = /clears its vote|only the first entry|length changed|not vote for|half-written/;

function compile(servers: readonly {text: string}[]): void {
  compileAhead(servers.map(({text}) => subjectFrom(text).overlay![FILE]!));
}

describe('the bugs that lab 12 finds', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const searched = COMMON_BUGS.filter(({design, mistake}) =>
    design === 'empty-entry' && SEARCHED.test(mistake));
  const bugs = casesToTest({usual: oneOfEachKind(searched, ({part}) => part), full: COMMON_BUGS});
  before(() => compile(bugs));

  for (const {design, part, mistake, text} of bugs) {
    it(`12${part} fails a server that ${mistake} (${design})`, async () => {
      const ofPart = allScenarios().filter(scenario => scenario.part === part);
      const searches = ofPart.filter(({name}) => name.startsWith('search-'));
      const caught = await firstCatch(text, SEARCHED.test(mistake) ? searches : ofPart, host);
      expect(caught?.isGuarantee).to.equal(true);
    });
  }

  itAtFullSize('are about as many generated mutants as recorded', async () => {
    expect(DESIGNS).to.have.property(DESIGN);
    const design = DESIGNS[DESIGN as keyof typeof DESIGNS];
    const scenarios = allScenarios().filter(({part}) => part !== 'e');
    expect(await firstCatch(design, scenarios, host)).to.equal(undefined);
    const all = generateMutants(design);
    const baseline = new Baseline(`Lab 12 catches a generated mutant of the ${DESIGN} design`);
    const sample = baseline.sample(all, Number(MUTANTS), ({name}) => name);
    compile(sample);
    const results: Record<string, CaseResult> = {};
    for (const {name, text} of sample) {
      const scenario = (await firstCatch(text, scenarios, host))?.scenario;
      results[name] = scenario === undefined ? 'miss' : 'hit';
      const fate = scenario === undefined ? 'SURVIVES' : `12${scenario.part} ${scenario.name}`;
      process.stdout.write(`${fate.padEnd(32)} ${name}\n`);
    }
    process.stdout.write(`The design has ${all.length} mutants.\n`);
    const isSelection = DESIGN !== RECORDED.design || MUTANTS !== RECORDED.mutants;
    expectBaseline(baseline, results, {isSelection});
    // This also holds a design that has no baseline.
    const caught = Object.values(results).filter(result => result === 'hit');
    expect(caught).to.have.length.above(sample.length / 2);
  });
});
