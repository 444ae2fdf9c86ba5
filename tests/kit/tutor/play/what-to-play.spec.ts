/** A token of a failing world is played from its end, with the same in short beside it. */
import {expect} from 'chai';
import {whatToPlay} from '../../../../harness/tutor/play/what-to-play';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Game} from '../../../../harness/tutor/play/game';
import {folderOf, isPlayed} from '../../../../harness/scenario/labs';
import {findSubject} from '../../../../harness/scenario/subject';
import {kitVersion} from '../../../../harness/scenario/token';
import {allMutants, layOver} from '../../mutants/lay-over';
import {ownLabs} from '../../shipped-labs';

describe('what to play', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const token = `5-random-three-s1-v${kitVersion()}`;

  it('is a run that fails, whole and in short', async () => {
    const mutant = allMutants().find(({id}) => id === 'E1-votes-twice')!;
    const code = {subject: layOver(mutant), host};
    const {story, before, isAtEnd, inShort} = await whatToPlay(token, {}, code);
    expect(isAtEnd).to.equal(true);
    const game = await Game.open(story, code, before);
    expect(game.now.ended).to.equal(undefined);
    const places = game.ahead;
    await game.goTo(places.at(-1)!.id);
    const broken = /^One vote per term is broken/;
    expect(game.now.ended?.shown.failure?.parts.claim).to.match(broken);

    // Before it fails, another way can be taken.
    await game.goTo(places[Math.floor(places.length / 2)]!.id);
    await game.playLine('S3 stands for election');
    expect(game.now.ended).to.equal(undefined);

    expect(inShort!.story.acts.length).to.be.at.most(6);
    const short = await Game.open(inShort!.story, code);
    await short.goTo(short.ahead.at(-1)!.id);
    expect(short.now.broken?.result.shown.failure?.parts.claim).to.match(broken);
  });

  it('is a run that passes, from its beginning', async () => {
    const {isAtEnd, inShort} =
      await whatToPlay(token, {}, {subject: findSubject('reference'), host});
    expect([isAtEnd, inShort]).to.deep.equal([undefined, undefined]);
  });

  it('is Figure 8 in lab 4 for those who have no election yet', async () => {
    for (const [name, lab] of [['skeleton', 4], ['reference', 5]] as const) {
      const {story} = await whatToPlay('figure-8', {}, {subject: findSubject(name), host});
      expect(story.lab, name).to.equal(lab);
    }
  });

  it('is said in one line where there is no such thing', async () => {
    const said = (word: string): Promise<string> =>
      whatToPlay(word, {}, {subject: findSubject('reference'), host})
        .then(() => '', (error: Error) => error.message);
    expect(await said('figure-9'))
      .to.include('the lectures are bad-network, duel, failover, figure-7, figure-8');
    const own = ownLabs().filter(isPlayed).map(lab => `, ${folderOf(lab)}`).join('');
    expect(await said('log')).to.equal('there are no servers in lab 1, log, to ' +
      'play with: they are in labs 3-replication, 4-commit, 5-election, 6-timing, 7-kv, ' +
      `8-global-snapshots, 9-paxos, 10-mapreduce, 11-shards, 12-own-raft, 13-members${own}`);
    expect(await said('state-abc')).to.include('cut off or mistyped');
  });
});
