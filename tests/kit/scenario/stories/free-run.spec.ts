/** A cluster runs by itself in a game, and a lecture steps from remark to remark. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Game} from '../../../../harness/tutor/play/game';
import {offersFor} from '../../../../harness/tutor/play/offers';
import {whatToPlay} from '../../../../harness/tutor/play/what-to-play';
import {readStory} from '../../../../harness/protocols';
import {findSubject} from '../../../../harness/scenario/subject';
import {writeAct} from '../../../../harness/scenario/stories/story';

const host = new InProcessHost();
const code = {subject: findSubject('reference'), host};

function leadersIn({now: {moment}}: Game): readonly string[] {
  return moment.servers.filter(({row}) => row.role === 'leader').map(({row}) => row.id);
}

describe('a game that goes on by itself', () => {
  after(() => host.close());

  for (const lab of [3, 4, 5, 6]) {
    it(`elects a leader in lab ${lab}, and another one after its crash`, async () => {
      const game = await Game.open({lab, servers: 5, acts: []}, code);
      await game.runFor(1_200);
      const [first] = leadersIn(game);
      await game.playLine(`submit x to ${first}`);
      await game.runFor(200);
      await game.playLine(`crash ${first}`);
      await game.runFor(2_200);
      expect(leadersIn(game)).to.have.length(1).and.not.include(first);
      expect(game.now.moment.servers.every(({log}) => log.some(one => one.command === '"x"')))
        .to.equal(true);
      expect(game.now.broken ?? game.now.ended).to.equal(undefined);
    });
  }

  for (const lab of [5, 6]) {
    it(`writes pieces of a run as one act, which runs alike, in lab ${lab}`, async () => {
      const game = await Game.open({lab, servers: 3, acts: []}, code);
      for (let ms = 1; ms <= 50; ms++) await game.runFor(ms);
      const [moment, steps] = [game.now.moment, [...game.now.trace.steps]];
      expect(game.told.acts.map(writeAct)).to.deep.equal(['run for 1275 ms']);
      await game.goToTime(700);
      expect(game.now.moment.atMs).to.equal(700);
      expect(game.ahead.map(({act}) => writeAct(act!))).to.deep.equal(['run for 575 ms']);
      await game.stepOn();
      expect(game.now.moment).to.deep.equal(moment);
      expect(game.now.trace.steps).to.deep.equal(steps);
    });
  }

  it('offers reads where servers can answer them', async () => {
    for (const [lab, hasReads] of [[5, false], [6, true]] as const) {
      const {now: {moment}} = await Game.open(readStory(`lab ${lab}, 3 servers`), code);
      const lines = offersFor(moment.servers[0]!, moment, {lab}).map(({line}) => line);
      expect(lines.includes('S1: read'), `lab ${lab}`).to.equal(hasReads);
    }
  });

  for (const name of ['figure-8', 'figure-8-commit']) {
    it(`steps through both endings of ${name}, with a remark at each step`, async () => {
      const {story, ending} = await whatToPlay(name, {}, code);
      const game = await Game.open(story, code);
      game.addEnding(ending!);
      const logsByRemark = new Map<string, string>();
      while (game.nextStop !== undefined) {
        await game.stepOn();
        const {moment, broken, trace} = game.now;
        expect(broken).to.equal(undefined);
        expect(trace.steps.some(one => one.kind === 'act' && one.text.startsWith('skipped')))
          .to.equal(false);
        logsByRemark.set(game.here.remark!.split('.')[0]!,
          moment.servers.map(({row}) => row.log).join(' | '));
      }
      expect([...logsByRemark.values()].at(-1)).to.equal('1 2 4 | 1 2 4 | 1 2 4 | 1 | 1 2 4');
      expect(Object.fromEntries(logsByRemark)).to.include({
        '(a) Only S2 gets "a"': '1 2 | 1 2 | 1 | 1 | 1',
        'S3 gets "a", so it is on a majority': '1 2 | 1 2 | 1 2 | 1 | 1 3',
        'S5 replaces "a" on S2 with its own entry from term 3': '1 2 | 1 3 | 1 2 | 1 | 1 3',
        'Now "a" is gone everywhere': '1 3 | 1 3 | 1 3 | 1 3 | 1 3',
      });
    });
  }
});
