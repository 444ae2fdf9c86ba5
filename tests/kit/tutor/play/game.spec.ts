/** Whoever plays can go back to every state, and take another way from there. */
import {expect} from 'chai';
import fs from 'node:fs';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {addressOf, storyAt} from '../../../../harness/tutor/play/address';
import {brokenOf} from '../../../../harness/tutor/play/ending';
import {Game} from '../../../../harness/tutor/play/game';
import {LECTURES} from '../../../../harness/tutor/play/lectures';
import {readStory} from '../../../../harness/protocols';
import {findSubject} from '../../../../harness/scenario/subject';
import {writeStory} from '../../../../harness/scenario/stories/story';
import {allMutants, layOver} from '../../mutants/lay-over';

const TWO_VOTES = [
  'S1 stands for election', 'S1 → S2  RequestVote t1', 'S2 → S1  RequestVoteResults t1 granted',
];

describe('a game', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const open = (lines: readonly string[] = []) => Game.open(
    readStory(['lab 5, 3 servers', ...lines].join('\n')),
    {subject: findSubject('reference'), host});
  const roles = ({now: {moment}}: Game) => moment.servers.map(({row}) => row.role).join(' ');

  it('begins where a story begins, and has its acts ahead', async () => {
    const game = await open(TWO_VOTES);
    expect(roles(game)).to.equal('follower follower follower');
    expect(game.ahead).to.have.length(3);
    await game.goTo(game.ahead.at(-1)!.id);
    expect(roles(game)).to.equal('leader follower follower');
    expect(writeStory(game.told)).to.include('S1 → S2  RequestVote t1');
  });

  it('goes back, and keeps the way that was left', async () => {
    const game = await open();
    for (const line of TWO_VOTES) await game.playLine(line);
    const led = game.here.id;
    await game.goTo(1);
    expect(roles(game)).to.equal('candidate follower follower');
    expect(game.now.moment.mail.map(({fate}) => fate)).to.deep.equal(['under way', 'under way']);
    await game.playLine('S2 stands for election');
    expect(roles(game)).to.equal('candidate candidate follower');
    await game.goTo(led);
    expect(roles(game)).to.equal('leader follower follower');
    expect(game.beginning.next[0]!.next).to.have.length(2);
  });

  it('can be sent to somebody, who gets to the same state', async () => {
    const game = await open(TWO_VOTES);
    await game.goTo(3);
    const sent = await Game.open(
      storyAt(addressOf(game.told))!, {subject: findSubject('reference'), host});
    await sent.goTo(3);
    expect(sent.now.moment).to.deep.equal(game.now.moment);
    expect(() => storyAt(addressOf(game.told).slice(0, -9))).to.throw('cut off');
  });

  it('knows a link that is cut in either direction, so that its page can heal it', async () => {
    for (const line of ['cut S1 → S2', 'cut S2 → S1']) {
      const game = await open();
      await game.playLine(line);
      expect(game.now.moment.cuts, line).to.deep.equal([['S1', 'S2']]);
    }
  });

  it('says which function is not written yet, and that is its end', async () => {
    const game = await Game.open(
      readStory('lab 5, 3 servers'), {subject: findSubject('skeleton'), host});
    expect(game.now.ended?.shown.notWritten?.functionName).to.be.a('string');
    await game.playLine('S1 stands for election');
    expect(game.here).to.equal(game.beginning);
  });

  it('goes on behind a broken rule, until its harm is seen', async () => {
    for (const [lab, mutant, name] of [
      [4, 'R9-counts-old-terms', 'figure-8-commit'], [5, 'R9-commits-earlier-terms', 'figure-8'],
    ] as const) {
      const subject = layOver(allMutants().find(one => one.lab === lab && one.id === mutant)!);
      const game = await Game.open(
        readStory(fs.readFileSync(LECTURES.get(name)!, 'utf8')), {subject, host});
      const way = game.ahead;
      await game.goTo(way.at(-1)!.id);
      expect(game.now.ended, name).to.equal(undefined);
      expect(brokenOf(game.now).join('\n'), name).to.match(
        /^Earlier: The commit rule is broken: [^]*Result: S5 applies b at index 2, where S1 has/);
      const breaking = way.filter(({isBroken}) => isBroken === true);
      expect(breaking).to.have.length(1);
      await game.goTo(breaking[0]!.id);
      expect(brokenOf(game.now).join('\n')).to.match(/^The commit rule is broken: [^]*Continue to/);
    }
  });

  it('tells which message went where, and what can come next', async () => {
    const game = await open(['S1 stands for election', 'lose S1 → S2  RequestVote t1']);
    await game.goTo(2);
    const {mail} = game.now.moment;
    expect(mail.map(({to, fate}) => `${to} ${fate}`)).to.deep.equal(['S2 lost', 'S3 under way']);
    expect(mail[0]!.text).to.equal('RequestVote term=1 last=0/0');
  });
});
