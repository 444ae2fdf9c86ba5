/**
 * Another protocol than Raft brings its servers, its verbs, its rules and its words.
 */
import {expect} from 'chai';
import {Boxes} from '../../../harness/cluster/boxes';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {PLAIN} from '../../../harness/feedback/report/look';
import {plainNotation} from '../../../harness/world/plain-notation';
import {renderFailure} from '../../../harness/feedback/failure/render-failure';
import {tracePicture} from '../../../harness/feedback/failure/trace-picture';
import type {Scene} from '../../../harness/scenario/definition';
import type {ScenarioResult} from '../../../harness/scenario/outcome';
import type {Protocol} from '../../../harness/scenario/protocol';
import {resultOf} from '../../../harness/scenario/results';
import {findSubject} from '../../../harness/scenario/subject';
import {LabFailure} from '../../../harness/world/lab-failure';

interface Letter {
  readonly type: 'Letter';
  readonly text: string;
}

class Post extends Boxes<Letter> {
  letters = 0;

  whatAllDid() {
    return this.servers.map(who => ({who, what: `${this.letters} letters`}));
  }

  write(text: string) {
    this.world.deliver('S1', 'S2', JSON.stringify({type: 'Letter', text}));
  }
}

const protocol: Protocol<{readonly stamps: number}, {readonly post: Post}> = {
  notation: {...plainNotation, message: ({text}) => `a letter that says ${String(text)}`},
  settingsOf: ({stamps}) => ({stamps}),
  setStage: ({world, specOf, reached}, {stamps}) => {
    const post = new Post(world, ['S1', 'S2']);
    for (const id of post.servers) world.add(specOf(id, 'silent-guest.ts'), post.servers);
    world.observe({input: (box, input) => {
      if (input.kind === 'boot') expect(JSON.parse(input.settings)).to.deep.equal({stamps});
      if (input.kind !== 'receive') return;
      reached('a letter');
      if (++post.letters <= stamps) return;
      throw new LabFailure({
        kind: 'contract', claim: `${box} got a letter without a stamp — each has one.`,
        facts: [{who: box, what: 'paid for it', atMs: world.nowMs}], isOfLastInput: true,
      });
    }});
    return {
      verbs: {post}, boot: () => post.boot(), whatAllDid: () => post.whatAllDid(),
      rows: () => post.servers.map(id => ({id, role: 'up', cells: {letters: post.letters}})),
    };
  },
};

function run(body: (post: Post) => Promise<void>): Promise<ScenarioResult> {
  return resultOf({
    lab: 5, labName: 'election', section: '§5', group: 'post', title: 'letters have stamps',
    name: 'stamps', points: 0, seeds: [1],
    options: {points: 0, protocol, ...{stamps: 1}},
    body: scene => body((scene as Scene & {readonly post: Post}).post),
  }, {subject: findSubject('reference'), host: new InProcessHost()});
}

describe('a protocol of its own', () => {
  it('has verbs of its own, and those that all protocols have', async () => {
    const {verdict} = await run(async post => {
      post.write('hello');
      await post.deliver();
      expect(post.letters).to.equal(1);
    });
    expect(verdict).to.equal('passed');
  });

  it('has its rules kept after every event, and its failures told in its words', async () => {
    const result = await run(async post => {
      post.write('hello');
      post.write('again');
      await post.deliver();
    });
    expect(result.verdict).to.equal('failed');
    const text = renderFailure(result, PLAIN).join('\n');
    expect(text).to.include('S2 got a letter without a stamp');
    expect(text).to.match(/S2 <- S1 +a letter that says again/);
    expect(text).to.match(/ role +letters\n +S1 +up +2\n/);
    expect(tracePicture(result)).to.include('<th>role</th><th>letters</th>');
  });

  it('tells what its servers did where nothing else is known', async () => {
    const {shown} = await run(post => post.runUntil(() => false, {withinMs: 5, what: 'answer'}));
    expect(shown.failure?.parts.facts).to.deep.equal([
      {who: 'S1', what: '0 letters'}, {who: 'S2', what: '0 letters'},
    ]);
  });
});
