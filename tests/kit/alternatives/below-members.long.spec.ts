/**
 * Lab 13 runs on every correct design of labs 1 to 7, except those that it replaces.
 *
 * Read next: ../scenario/team-plans.ts, which says what each team runs.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {allLabs, findLab, needsOf} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {Subject} from '../../../harness/scenario/subject';
import {allFreedoms, groupsOf, isFor, layOver} from '../freedoms/lay-over';
import {bySize, casesToTest} from '../full-size';
import {describePlans} from '../scenario/team-tests';
import {alternativesOf} from './all-alternatives';
import {packIntoTeams} from './teams';

const lab = findLab('13');
const REPLACED_ALTERNATIVE = 'hears-its-leader';

const labsBelow = allLabs().filter(({number}) => needsOf(lab.number).mayUse?.includes(number));
const alternatives = labsBelow.flatMap(alternativesOf);
const freedoms = allFreedoms().filter(freedom => freedom.forbiddenBy === undefined &&
  labsBelow.some(below => isFor(below, freedom)));

const teams = packIntoTeams([
  ...alternatives.filter(({name}) => name !== REPLACED_ALTERNATIVE),
  ...groupsOf(freedoms.filter(({takenOutIn}) => takenOutIn !== lab.number)).map(group =>
    ({...layOver(...group), name: `freedoms ${group.map(({id}) => id).join(' + ')}`})),
]);

const plans = lab.parts!.flatMap(part =>
  teams.map((team, position) => ({team, lab, part, position, teamCount: teams.length})));

// Every team runs in both sizes. Without FULL_SIZE=1 it runs a sample of the scenarios.
describePlans('correct designs of labs 1 to 7', {usual: plans, full: plans});

describe('a design of labs 5 and 6 that lab 13 replaces', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  const replaced: readonly Subject[] = [
    ...alternatives.filter(({name}) => name === REPLACED_ALTERNATIVE),
    ...freedoms.filter(({takenOutIn}) => takenOutIn === lab.number)
      .map(freedom => ({...layOver(freedom), name: freedom.id})),
  ];

  for (const subject of casesToTest({usual: replaced.slice(0, 1), full: replaced})) {
    it(`is told what to take out by each test that it fails: ${subject.name}`, async () => {
      const claims: string[] = [];
      for (const definition of registry.scenariosOf(lab)) {
        const seeds = definition.seeds.slice(0, bySize({usual: 1, full: Infinity}));
        const {shown} = await resultOf(definition, {subject, host, seeds, explain: false});
        if (shown.failure) claims.push(`${definition.name}: ${shown.failure.parts.claim}`);
      }

      expect(claims.filter(claim => !claim.includes('take that out'))).to.deep.equal([]);
      expect(claims.join('\n')).to.include('If your lab 6 steps down')
        .and.to.include('If it ignores candidates');
    });
  }
});
