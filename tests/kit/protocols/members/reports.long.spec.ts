/**
 * A failure of lab 13 speaks of voters, and names the function that is to blame.
 *
 * Read next: ../../../../harness/protocols/members/advice.ts.
 */
import {expect} from 'chai';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import type {FailureReport} from '../../../../harness/scenario/outcome';
import {
  beginChange, beginTransfer, expectLeadingFor, insistOn,
} from '../../../13-members/b-expectations';
import {electS1, failureIn} from './broken-runs';
import type {Acts, Mistake} from './broken-runs';

const COUNTS_ALL: Mistake =
  ['counts-all', 'quorum', 'voters.filter(voter => named.has(voter)).length', 'named.size'];

const namesIn = (places: readonly string[] = []): string[] =>
  places.map(place => place.replace(/ \(skeleton\/(.*):\d+\)/, ' $1'));
const suspectsOf = ({parts}: FailureReport): string[] => namesIn(parts.places);

const addS4: Acts = async cluster => {
  await electS1(cluster);
  await insistOn(cluster, 'S1', 'add S4');
};

describe('a failure of lab 13', () => {
  it('lists the voters if a learner helps to commit', async () => {
    const failure = await failureIn(async cluster => {
      await addS4(cluster);
      cluster.isolate('S2', 'S3');
      await cluster.one('y', {servers: 2});
    }, {mistake: COUNTS_ALL});
    expect(failure.parts.claim)
      .to.include('only S1 has it — 1 of 3 voters (S1 S2 S3) is not a majority.');
    expect(failure.parts.why?.source).to.equal('dissertation §4.1');
    expect(suspectsOf(failure)).to.deep.equal([
      'advanceCommitIndex members/quorum.ts', 'isQuorum members/quorum.ts',
      'configurationAt members/configuration.ts',
    ]);
    expect(failure.servers.map(({role}) => role))
      .to.deep.equal(['leader', 'follower', 'follower', 'learner', 'not a member']);
  });

  it('says that no voter has an entry that a leaving leader commits alone', async () => {
    const mistake: Mistake = ['leaves-alone', 'quorum', 'isQuorum(server, [self, ...followers])',
      'isQuorum(server, [self, ...followers]) || !server.configuration.voters.includes(self)'];
    const {parts} = await failureIn(async cluster => {
      await electS1(cluster);
      await insistOn(cluster, 'S1', 'remove S1');
    }, {mistake});
    expect(parts.claim).to.include('no voter has it — 0 of 2 voters (S2 S3) is not a majority.');
  });

  it('lists the voters if a learner helps to confirm a read', async () => {
    const {parts} = await failureIn(async cluster => {
      await addS4(cluster);
      await cluster.runFor(300);
      cluster.isolate('S2', 'S3');
      await cluster.read('S1', 300);
    }, {mistake: COUNTS_ALL});
    expect(parts.claim).to.include('only S4 had responded').and.include('3 voters (S1 S2 S3)');
    expect(namesIn(parts.places)[0]).to.equal('isQuorum members/quorum.ts');
  });

  it('suspects no function of a later step', async () => {
    const mistake: Mistake = ['two-votes', 'quorum', 'isQuorum(server, state.votesGranted)',
      'state.votesGranted.size > 1'];
    const failure = await failureIn(electS1, {mistake, voters: 4, upTo: 'quorum'});
    expect(failure.parts.claim).to.include('more than half of the 4 voters (S1 S2 S3 S4).');
    expect(suspectsOf(failure)).to.deep.equal([
      'receiveRequestVoteResults members/quorum.ts', 'isQuorum members/quorum.ts',
      'becomeCandidate election.ts', 'becomeLeader election.ts',
    ]);
  });

  it('suspects the trial, and not the timers, if nobody stands', async () => {
    const mistake: Mistake = ['never-stands', 'pre-vote', '    server.standForElection();\n', ''];
    const failure =
      await failureIn(cluster => cluster.checkOneLeader(), {mistake, upTo: 'pre-vote'});
    expect(failure.parts.why?.text).to.include('a quorum of the voters');
    expect(suspectsOf(failure)).to.deep.equal([
      'receivePreVoteResults members/pre-vote.ts', 'handlePreVote members/pre-vote.ts',
      'receiveRequestVoteResults members/quorum.ts',
    ]);
  });

  it('follows an entry to the function that replaces lab 4’s, and past non-members', async () => {
    const mistake: Mistake = ['never-commits', 'quorum', 'state.commitIndex = index;', 'continue;'];
    const failure = await failureIn(electS1, {mistake, servers: 6});
    expect(failure.parts.origin?.text).to.include('stored on a majority, but it was not committed');
    expect(suspectsOf(failure)).to.deep.equal(['advanceCommitIndex members/quorum.ts']);
  });

  it('compares the voters in a snapshot, and not only their index', async () => {
    const mistake: Mistake = ['first-voters', 'configuration', 'return {...members, index};',
      'return {...members, index, ...lastIndex < server.state.log.lastIndex && ' +
        '{voters: members.voters.slice(1)}};'];
    const {parts} = await failureIn(async cluster => {
      await addS4(cluster);
      const index = await cluster.one('y', {servers: 3});
      await cluster.takeSnapshot('S2', index - 1);
      cluster.crash('S2');
      await cluster.restart('S2');
    }, {mistake});
    expect(parts.claim).to.equal('S2 has a snapshot up to index 3 with the voters S2 S3, ' +
      'learners S4 — it must have the voters S1 S2 S3, learners S4.');
  });
});

describe('a refused change in lab 13', () => {
  const expectStepDownShown = (failure: FailureReport): void => {
    const lines = stepsThatMatter(failure, 8).map(({brief}) => brief);
    expect(lines.join('\n')).to.include('role leader → follower');
  };

  it('suspects CheckQuorum if a timer ended the term of a leader that heard a quorum', async () => {
    const mistake: Mistake = ['hears-nobody', 'check-quorum', 'this.answered.add(from);', ''];
    const failure = await failureIn(async cluster => {
      await electS1(cluster);
      await cluster.runFor(700);
      await insistOn(cluster, 'S1', 'add S4');
    }, {mistake});
    expect(failure.parts.claim).to.equal('S1 stepped down although it had heard a quorum, and ' +
      'later refused "add S4" — it must still lead.');
    expect(suspectsOf(failure)[0]).to.equal('followerAnswered members/check-quorum.ts');
    expectStepDownShown(failure);
  });

  it('also suspects isQuorum, which CheckQuorum asks', async () => {
    const named = 'const named = new Set(ids);';
    const mistake: Mistake = ['no-quorum-without-itself', 'quorum', named,
      `if (!voters.includes(server.self)) return false;\n  ${named}`];
    const failure = await failureIn(async cluster => {
      await electS1(cluster);
      await beginChange(cluster, 'S1', 'remove S1');
      await expectLeadingFor(cluster, 'S1', 1_100);
    }, {mistake});
    expect(failure.parts.claim).to.include('S1 stepped down although it had heard a quorum');
    expect(suspectsOf(failure)).to.include('isQuorum members/quorum.ts');
  });

  it('suspects mayLead if a change ended the term', async () => {
    const mistake: Mistake = ['leaves-for-a-learner', 'configuration',
      'export function mayLead(server: MemberServer): boolean {',
      'export function mayLead(server) {\n  if (server.configuration.learners[0]) return false;'];
    const failure = await failureIn(async cluster => {
      await electS1(cluster);
      await beginChange(cluster, 'S1', 'add S4');
      await beginTransfer(cluster, 'S1', 'S2');
    }, {mistake});
    expect(failure.parts.claim).to.include('a quorum, and later refused "hand over to S2"');
    expect(suspectsOf(failure)[0]).to.equal('mayLead members/configuration.ts');
    expectStepDownShown(failure);
  });

  it('does not suspect mayLead before its step', async () => {
    const failure = await failureIn(async cluster => {
      await electS1(cluster);
      await beginChange(cluster, 'S1', 'remove S1');
      await beginChange(cluster, 'S1', 'add S4');
    }, {upTo: 'changes'});
    expect(suspectsOf(failure).join()).to.include('configurationAt').and.not.to.include('mayLead');
  });

  it('names a later term', async () => {
    const failure = await failureIn(async cluster => {
      await electS1(cluster);
      await cluster.letLead('S2');
      await cluster.runFor(100);
      await beginChange(cluster, 'S1', 'add S4');
    }, {});
    expect(failure.parts.claim).to.include('S1 stepped down because it learned of term 2,');
    expectStepDownShown(failure);
  });

  it('does not blame CheckQuorum if nobody answered', async () => {
    const failure = await failureIn(async cluster => {
      await electS1(cluster);
      cluster.isolate('S1');
      await cluster.runFor(1_100);
      await beginChange(cluster, 'S1', 'add S4');
    }, {});
    expect(failure.parts.claim).to.include('S1 stepped down when it heard no quorum,');
    expect(suspectsOf(failure).join()).not.to.include('check-quorum');
  });

  it('names the answer if the server still leads', async () => {
    const {parts} = await failureIn(async cluster => {
      await electS1(cluster);
      await insistOn(cluster, 'S1', 'add S2');
    }, {});
    expect(parts.claim).to.equal('S1 has answered "add S2" with invalid — it must be yes.');
  });
});

const ANSWER = 'return {term: currentTerm, nextTerm, voteGranted};';
const ADDED = '{voters, learners: [...learners, id]}';

const WRONG_SHAPES: readonly (readonly [Mistake, string])[] = [
  [['async-quorum', 'quorum', 'function isQuorum', 'async function isQuorum'], 'a promise'],
  [['async-heard', 'pre-vote', 'leaderHeard()', 'async leaderHeard()'], 'a promise'],
  [['async-told', 'transfer', 'handleTimeoutNow(', 'async handleTimeoutNow('], 'a promise'],
  [['no-answer', 'pre-vote', ANSWER, ''], 'undefined: the message is an object with term,'],
  [['lacks-field', 'pre-vote', ANSWER, 'return {term: 0, voteGranted};'], 'nextTerm is a whole'],
  [['extra-field', 'pre-vote', ANSWER, ANSWER.replace('}', ', by: 1}')], 'has no field by'],
  [['wrong-request', 'pre-vote', 'nextTerm: currentTerm', 'term: currentTerm'], 'cannot send "S'],
  [['name', 'transfer', 'this.target !== undefined;', 'this.target;'], 'returns true or false'],
  [['set', 'configuration', ADDED, '{voters, learners: new Set([id])}'], 'two arrays'],
  [['misspelt', 'configuration', ADDED, '{voters, learners, learner: [id]}'], 'no field learner'],
  [['twice', 'configuration', ADDED, '{voters, learners: [id, id]}'], 'and only once'],
  [['frozen', 'configuration', ADDED, '{voters, learners: learners.push(id)}'], 'not extensible'],
  [['no-index', 'configuration', '{...members, index}', 'members'], '{voters, learners, index}'],
];

describe('a value of the wrong shape in lab 13', () => {
  for (const [mistake, claim] of WRONG_SHAPES) {
    const [id, file] = mistake;
    it(`is refused in the name of ${file}.ts: ${id}`, async () => {
      const {parts} = await failureIn(async cluster => {
        const leader = await cluster.checkOneLeader();
        await insistOn(cluster, leader, 'add S4');
        await cluster.askToTransfer(leader, leader === 'S1' ? 'S2' : 'S1');
        await cluster.runFor(300);
      }, {mistake});
      expect(parts.kind).to.equal('contract');
      expect(parts.claim).to.include(claim);
      expect(parts.stack?.[0]).to.include(`skeleton/members/${file}.ts:`);
    });
  }
});
