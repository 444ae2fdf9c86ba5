/** What a person does to a cluster by hand: clocks stand still, and all comes when they say. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {readStory} from '../../../../harness/protocols';
import {scenarioOf} from '../../../../harness/scenario/played-story';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {writeStory} from '../../../../harness/scenario/stories/story';

describe('a story by hand', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const play = async (lines: readonly string[], begins = 'lab 6, 3 servers') => {
    const story = readStory([begins, ...lines].join('\n'));
    expect(readStory(writeStory(story))).to.deep.equal(story);
    const {outcome, trace} = await runSeed(
      scenarioOf(story, 'by-hand'), {subject: findSubject('reference'), host, seed: 1});
    expect(outcome.verdict).to.equal('passed');
    const roles: Record<string, unknown> = {};
    const passedOver: string[] = [];
    for (const step of trace.steps) {
      if (step.kind === 'act' && step.text.startsWith('skipped')) passedOver.push(step.text);
      if (step.kind !== 'effect' || step.effect.kind !== 'changed') continue;
      const {role} = JSON.parse(step.effect.fields) as {readonly role?: string};
      if (role !== undefined) roles[step.box] = role;
    }
    return {roles, passedOver};
  };

  it('elects whose timer rings first, whatever the clocks say', async () => {
    for (const server of ['S1', 'S2', 'S3']) {
      const other = server === 'S1' ? 'S2' : 'S1';
      const {roles} = await play([
        `a timer of ${server} rings`, `${server} → ${other}  RequestVote t1`,
        `${other} → ${server}  RequestVoteResults t1 granted`,
      ]);
      expect(roles[server]).to.equal('leader');
    }
  });

  it('lets time pass for all, and messages arrive meanwhile', async () => {
    const {roles} = await play(['2000 ms pass']);
    expect(Object.values(roles).filter(role => role === 'leader')).to.have.length(1);
  });

  it('crashes, starts, cuts and loses, and passes over what cannot happen', async () => {
    const {roles, passedOver} = await play([
      'cut S1 and S2', 'a timer of S1 rings', 'S1 → S2 RequestVote t1', 'crash S3',
      'a timer of S3 rings', 'start S3', 'start S3', 'S1 → S3 RequestVote t1', 'heal S1 and S2',
      'crash S2 after 1 step of its next work', 'a timer of S2 rings', 'crash S2',
    ]);
    expect(passedOver).to.deep.equal([
      'skipped, because it was never sent: S1 → S2  RequestVote t1',
      "skipped, because none is set: S3's timer fires",
      'skipped, because S3 is up: start S3', 'skipped, because S2 is down: crash S2',
    ]);
    expect(roles['S1']).to.equal('candidate');
  });

  it('cuts and heals a link in one direction', async () => {
    const election = ["S1's timer fires", 'S1 and S2 exchange messages'];
    const deaf = await play(['cut S2 → S1', ...election]);
    expect(deaf.roles['S1']).to.equal('candidate');
    const healed = await play(['cut S1 → S2', 'cut S2 → S1', 'heal S1 → S2', ...election]);
    expect(healed.roles['S1']).to.equal('candidate');
    const other = await play(["S1's timer fires", 'S1 → S2 RequestVote t1', 'cut S1 → S2',
      'S1 and S2 exchange messages']);
    expect(other.roles['S1']).to.equal('leader');
  });

  it('of an elective passes over servers and calls that it does not have', async () => {
    const {passedOver} = await play([
      'crash S9', 'S1 → S9  Prepare ballot=1', 'cut S1 and S9', 'S1: offer {"value":"tea"}',
    ], 'lab 9, every-schedule');
    expect(passedOver).to.deep.equal([
      'skipped, because there is no S9 here: crash S9',
      'skipped, because there is no S9 here: S1 → S9  Prepare ballot=1',
      'skipped, because there is no S9 here: cut S1 and S9',
      'skipped, because the only calls are propose: S1: offer {"value":"tea"}',
    ]);
  });
});
