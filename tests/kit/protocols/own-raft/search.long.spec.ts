/**
 * Lab 12 finds a bug in the part in which it is made, at home, whatever the design is.
 *
 * DESIGN=pipelined MUTANTS=100 also prints the fate of so many generated mutants of that design.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {compileAhead} from '../../../../harness/host/register.js';
import {casesToTest} from '../../full-size';
import {COMMON_BUGS} from './common-bugs';
import {DESIGNS, FILE, subjectFrom} from './designs';
import {firstCatch, generateMutants} from './generated-mutants';
import {allScenarios} from './programs';

const {DESIGN, MUTANTS = '100'} = process.env;
/** No story aims at these. */
const SEARCHED = /clears its vote|only the first entry|length changed/;

function compile(servers: readonly {text: string}[]): void {
  compileAhead(servers.map(({text}) => subjectFrom(text).overlay![FILE]!));
}

describe('the bugs that lab 12 finds', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const usual = COMMON_BUGS.filter(({design, mistake}) =>
    design === 'empty-entry' && SEARCHED.test(mistake));
  const bugs = casesToTest({usual, full: COMMON_BUGS});
  before(() => compile(bugs));

  for (const {design, part, mistake, text} of bugs) {
    it(`12${part} fails a server that ${mistake} (${design})`, async () => {
      const ofPart = allScenarios().filter(scenario => scenario.part === part);
      const searches = ofPart.filter(({name}) => name.startsWith('search-'));
      const caught = await firstCatch(text, SEARCHED.test(mistake) ? searches : ofPart, host);
      expect(caught?.isGuarantee).to.equal(true);
    });
  }

  if (DESIGN === undefined) return;
  it(`are most generated mutants of ${DESIGN}`, async () => {
    expect(DESIGNS).to.have.property(DESIGN);
    const design = DESIGNS[DESIGN as keyof typeof DESIGNS];
    const scenarios = allScenarios().filter(({part}) => part !== 'e');
    expect(await firstCatch(design, scenarios, host)).to.equal(undefined);
    const all = generateMutants(design);
    const sample = all.slice(0, Number(MUTANTS));
    compile(sample);
    let count = 0;
    for (const {name, text} of sample) {
      const scenario = (await firstCatch(text, scenarios, host))?.scenario;
      if (scenario !== undefined) count++;
      const fate = scenario === undefined ? 'SURVIVES' : `12${scenario.part} ${scenario.name}`;
      process.stdout.write(`${fate.padEnd(32)} ${name}\n`);
    }
    process.stdout.write(`${count} of ${sample.length} caught, drawn from ${all.length}\n`);
    expect(count).to.be.above(sample.length / 2);
  });
});
