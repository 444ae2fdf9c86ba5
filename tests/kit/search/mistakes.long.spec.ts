/**
 * Mistakes that a search finds soon, and tells in a few acts by the claim of the ordinary checks.
 *
 * Read next: ../mutants/mutant.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {LabSearch, exploreLab} from '../../../harness/scenario/reruns/explored-lab';
import type {ExploredLab} from '../../../harness/scenario/reruns/explored-lab';
import {findLab} from '../../../harness/scenario/labs';
import {findReference} from '../../../harness/scenario/subject';
import type {Subject} from '../../../harness/scenario/subject';
import {explore} from '../../../harness/search/explore';
import type {Explored} from '../../../harness/search/explore';
import {writeAct} from '../../../harness/scenario/stories/story';
import type {AnyAct} from '../../../harness/scenario/stories/story';
import {actsOfSearch} from '../../../harness/scenario/stories/told-steps';
import {bySize, kindsToTest} from '../full-size';
import {allMutants, layOver} from '../mutants/lay-over';
import type {Mutant} from '../mutants/mutant';

interface Mistake {
  readonly lab: number;
  /** Of the mutant. */
  readonly id: string;
  readonly acts: number;
  readonly crashes?: number;
  /** The lab whose schedules are searched; lab 5 if absent. */
  readonly searched?: string;
  readonly says: RegExp;
}

const MISTAKES: readonly Mistake[] = [
  {lab: 5, id: 'E1-votes-twice', acts: 3,
    says: /^One vote per term is broken: S1 voted for S1 and/},
  {
    lab: 5, id: 'counts-old-votes', acts: 4,
    says: /^S1 leads term 2 with no vote but its own/,
  },
  {lab: 3, id: 'R3-always-truncates', acts: 9, says: /^Log Matching is broken: S2 cut its log/},
  {
    lab: 5, id: 'vote-lost-in-a-crash', acts: 5, crashes: 1,
    says: /^One vote per term is broken: S\d voted for/,
  },
  {
    lab: 3, id: 'R5-adds-at-the-end', searched: 'replication', acts: 4,
    says: /^S2 appended 4\/2, which the AppendEntries of S1 does not carry/,
  },
  {lab: 4, id: 'R9-counts-old-terms', acts: 11, says: /^The commit rule is broken: .* by counting/},
];

describe('a search finds a server that', () => {
  const host = new InProcessHost();
  const mutants = allMutants();
  after(() => host.close());

  const tried = kindsToTest(MISTAKES, ({searched, crashes}) => `${searched} ${crashes}`);
  for (const {lab, id, acts, says, crashes = 0, searched = 'election'} of tried) {
    const mutant = mutants.find(one => one.lab === lab && one.id === id)!;
    it(mutant.mistake, async () => {
      const {end, found} = await exploreLab({
        lab: findLab(searched), subject: layOver(mutant), host, servers: 3,
        bounds: {elections: 2, commands: 2, crashes}, statesMost: 100_000,
      });
      expect(end).to.equal('broken');
      expect(found?.result.shown.failure?.parts.claim).to.match(says);
      expect(found?.story.acts).to.have.length(acts);
    });
  }

  /** What a server does with every fourth RequestVote. */
  async function exploreCounting(id: string, isFree: string): Promise<ExploredLab> {
    const mutant: Mutant = {
      id, lab: 5, file: 'election.ts', mistake: 'counts requests where nobody sees it',
      edits: [
        {find: 'export function handleRequestVote(',
          replace: 'let asked = 0;\n\nexport function handleRequestVote('},
        {find: '  const isFree = ', replace: `  const isFree = ${isFree} `},
      ],
      caughtBy: [], says: /^$/,
    };
    return exploreLab({
      lab: findLab('election'), subject: layOver(mutant), host, servers: 3,
      statesMost: bySize({usual: 500, full: 20_000}),
      bounds: bySize({
        usual: {elections: 2, commands: 0, crashes: 0},
        full: {elections: 3, commands: 1, crashes: 1},
      }),
    });
  }

  it('refuses every fourth vote, and the search says that it cannot see all', async () => {
    const {end, hidden, drawn, found} =
      await exploreCounting('counts-refuses', '++asked % 4 !== 0 &&');
    expect(end).to.not.equal('broken');
    expect([hidden?.act.kind, drawn, found]).to.deep.equal(['receive', 300, undefined]);
  });

  it('votes twice at every fourth request, and a schedule that is drawn shows it', async () => {
    const {end, hidden, found} = await exploreCounting('counts-votes', '++asked % 4 === 0 ||');
    expect([end, hidden?.act.kind]).to.deep.equal(['broken', 'receive']);
    expect(found?.result.shown.failure?.parts.claim).to.match(/One vote per term is broken/);
  });

  // Where one server stands for all, S1 is the first to stand, and never the one that others ask.
  it('votes for two others only if it is called S1', async () => {
    const mutant: Mutant = {
      id: 'S1-votes-twice', lab: 5, file: 'election.ts',
      mistake: 'votes for two others if it is called S1',
      edits: [{
        find: 'const isFree = state.votedFor === null',
        replace: "const isFree = server.self === 'S1' && state.votedFor !== 'S1' ||\n" +
          '    state.votedFor === null',
      }],
      caughtBy: [], says: /One vote per term/,
    };
    const {end, found} = await exploreLab({
      lab: findLab('election'), subject: layOver(mutant), host, servers: 3,
      bounds: {elections: 2, commands: 0, crashes: 0}, statesMost: 100_000,
    });
    expect(end).to.equal('broken');
    expect(found?.result.shown.failure?.parts.claim).to.match(/S1 voted for/);
  });
});

describe('a search in stages', () => {
  const host = new InProcessHost();
  after(() => host.close());
  // No rule speaks of the commit itself: only what comes of it is wrong.
  const go = async (subject: Subject): Promise<{explored: Explored; acts: readonly AnyAct[]}> => {
    let acts: readonly AnyAct[] = [];
    const {protocol, searched} = new LabSearch({
      lab: findLab('election'), subject, host, servers: 3, isStaged: true, statesMost: 100_000,
      bounds: {elections: 1, commands: 1, crashes: 0},
    });
    const explored = await explore({
      protocol: {...protocol, breaksRule: () => false}, host, statesMost: 100_000,
      confirm: async steps => {
        acts = actsOfSearch(steps, searched.actOfCall);
        return true;
      },
    });
    return {explored, acts};
  };

  it('gets to Figure 8, where the reference loses nothing', async () => {
    const {explored: {end, staged}} = await go(findReference()!);
    expect([end, staged]).to.deep.equal(['exhausted', {states: 2320}]);
  });

  it('finds what counting old entries leads to: four elections, and an entry is lost', async () => {
    const mutant = allMutants().find(({id}) => id === 'R9-counts-old-terms')!;
    const {explored: {end}, acts} = await go(layOver(mutant));
    expect(end).to.equal('broken');
    expect(acts.filter(act => writeAct(act).endsWith(' stands for election'))).to.have.length(4);
  });
});
