/**
 * Scenarios that search: nobody loses by how their code is written, and nothing passes for nothing.
 *
 * Read next: ../../../../harness/scenario/reruns/every-schedule.ts.
 */
import {expect} from 'chai';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import type {ScenarioOptions} from '../../../../harness/scenario';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {allLabs, findLab, isSearched} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findReference} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';
import {layOver} from '../../mutants/lay-over';
import type {Edit} from '../../mutants/mutant';

const election = findLab('election');
const named = (name: string): ScenarioDefinition => registry.find(election, name);

describe('a scenario that tries every schedule', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const run = (name: string, subject: Subject, options: Partial<ScenarioOptions> = {}) => {
    const definition = named(name);
    return resultOf({...definition, options: {...definition.options, ...options}},
      {subject, host, explain: false});
  };

  it('is in every lab whose servers act when they are told to, for a sixth of its points', () => {
    for (const lab of allLabs().filter(isSearched)) {
      const points = registry.scenariosOf(lab).filter(({group}) => group === 'every schedule')
        .reduce((sum, one) => sum + one.points, 0);
      expect(points / lab.points, lab.name).to.be.at.least(1 / 6);
    }
  });

  it('comes to the same each time', async () => {
    const [first, second] = [await run('every-leader', findReference()!),
      await run('every-leader', findReference()!)];
    expect(first.verdict).to.equal('passed');
    expect(second.shown).to.deep.equal(first.shown);
  });

  it('passes code that counts votes where no state shows them', async () => {
    const subject = changed('hidden-votes', [
      {find: 'export function becomeCandidate(',
        replace: 'const votes = new Map<string, Set<ServerId>>();\n\n' +
          'export function becomeCandidate('},
      {find: '  state.votesGranted.add(from);\n  if (state.votesGranted.size >', replace: `
  const election = \`\${server.self} \${state.currentTerm}\`;
  const voters = votes.get(election) ?? new Set([server.self]);
  votes.set(election, voters.add(from));
  if (voters.size >`},
    ]);
    expect((await run('every-election', subject)).verdict).to.equal('passed');
  });

  it('fails code that never gets anywhere, though it breaks no rule', async () => {
    const subject = changed('never-votes', [
      {find: 'const voteGranted = term ===', replace: 'const voteGranted = term < 0 && term ==='},
    ]);
    const {verdict, shown} = await run('every-election', subject);
    expect(verdict).to.equal('failed');
    expect(shown.failure?.parts.claim).to.match(/^S1 stood for election and did not become leader/);
  });

  it('says which function is not written yet', async () => {
    const begun = {
      ...findReference()!, overlay: {'election.ts': path.join(root, 'skeleton/election.ts')},
    };
    const {verdict, shown} = await run('every-election', begun);
    expect([verdict, shown.notWritten?.functionName]).to.deep.equal(
      ['not written', 'becomeCandidate']);
  });

  it('searches clusters of two authors', async () => {
    const {verdict} = await run('every-leader', findReference()!, {reference: ['S2']});
    expect(verdict).to.equal('passed');
  });
});

function changed(id: string, edits: readonly Edit[]): Subject {
  return layOver({id, edits, lab: 5, file: 'election.ts', mistake: '', caughtBy: [], says: /^/});
}
