/** The front page's opening run and its suggested moves, without a browser. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../../../harness/host/in-process-host';
import {MOVES} from '../../../../../../harness/tutor/player/page/moves';
import {
  isUntouchedOpening, listOpeningCommands, suggestMove,
} from '../../../../../../harness/extras/site/page/player/first-moves';
import {Visitor} from '../../engine/live-visitor';

const SUGGESTIONS_MAX = 100;

/** Returns the labels of the moves that lead to the challenges. */
async function followSuggestions(visitor: Visitor): Promise<readonly string[]> {
  const labels: string[] = [];
  for (let count = 0; count < SUGGESTIONS_MAX; count++) {
    const suggestion = suggestMove(visitor.frame);
    if (suggestion.kind === 'challenges') return labels;
    if (suggestion.kind === 'move') {
      labels.push(suggestion.label);
      await visitor.act(...suggestion.move.findLines(visitor.frame));
    }
    await visitor.wait(20);
  }
  return expect.fail(`The suggestions do not end: ${labels.join(', ')}`);
}

describe('the first moves on the front page', () => {
  const host = new InProcessHost({isSynchronous: true});
  let visitor: Visitor;
  beforeEach(async () => {
    visitor = new Visitor(host);
    for (const makeCommand of listOpeningCommands()) await visitor.send(makeCommand(visitor.frame));
  });
  after(() => host.close());

  it('start with three writes that every server has committed', async () => {
    for (const server of visitor.sight.servers) expect(server).to.include('term 1, commit 3');
    expect(isUntouchedOpening(await visitor.wait(100))).to.equal(true);
  });

  it('are a crash, a write and a restart, after which all servers agree', async () => {
    const labels = await followSuggestions(visitor);
    expect(labels.join(', ')).to.match(/^Crash the leader, Write a value, Restart S\d$/);
    for (const server of visitor.sight.servers) expect(server).to.include('commit 4');
  });

  for (const name of ['write', 'cutOff', 'timeOut', 'split'] as const) {
    it(`still lead to the challenges after the visitor's own move: ${name}`, async () => {
      await visitor.act(...MOVES[name].findLines(visitor.frame));
      expect(isUntouchedOpening(visitor.frame)).to.equal(false);
      await visitor.wait(400);
      expect(await followSuggestions(visitor)).to.include('Write a value');
    });
  }

  it('do not wait for an election that nobody can win', async () => {
    await visitor.act('crash S1', 'crash S2', 'crash S3', 'crash S4', 'crash S5');
    expect(await followSuggestions(visitor)).to.deep.equal(['Repair all', 'Write a value']);
  });
});
