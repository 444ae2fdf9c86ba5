/** What was played is a scenario that runs, and notices when the code does something else. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {ownScenarios} from '../../../../harness/runner/own-scenarios';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {asTest} from '../../../../harness/tutor/play/as-test';
import {Game} from '../../../../harness/tutor/play/game';
import {readStory} from '../../../../harness/protocols';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';

describe('a game as a test', () => {
  fs.mkdirSync(path.join(root, 'build'), {recursive: true});
  const folder = fs.mkdtempSync(path.join(root, 'build/own-'));
  const host = new InProcessHost();
  after(async () => {
    fs.rmSync(folder, {recursive: true});
    await host.close();
  });

  it('of an elective has the messages that its servers sent at first', async () => {
    const subject = findSubject('reference');
    const game = await Game.open({lab: 10, servers: 0, scenario: 'every-schedule', acts: []},
      {subject, host});
    const [first] = game.now.moment.mail;
    await game.playLine(`${first!.from} → ${first!.to}  ${first!.name}`);
    const given = game.now.moment.mail.filter(({from}) => from === first!.to);
    expect(given).to.have.length(1);

    fs.mkdirSync(path.join(folder, 'elective/tests'), {recursive: true});
    fs.writeFileSync(path.join(folder, 'elective/tests/job.spec.ts'),
      asTest(game, {labName: 'mapreduce'}).replaceAll('../../harness', '../../../../harness'));
    const [mine] = ownScenarios({...subject, folder: path.join(folder, 'elective')});
    const {outcome: {verdict}, trace} = await runSeed(mine!, {subject, host, seed: 1});
    expect(verdict).to.equal('passed');
    const acts = trace.steps.flatMap(step => step.kind === 'act' ? [step.text] : []);
    expect(acts.filter(text => text.startsWith('skipped'))).to.deep.equal([]);
  });

  it('runs, and fails where something else comes of it', async () => {
    const subject = findSubject('reference');
    const game = await Game.open(readStory([
      'lab 5, 3 servers', 'S1 stands for election', 'S1 → S2  RequestVote t1',
      'S2 → S1  RequestVoteResults t1 granted', 'submit $`x to S1',
    ].join('\n')), {subject, host});
    await game.goTo(4);
    const text = asTest(game, {labName: 'election'});
    expect(text).to.include("cluster.expectRole('S1', 'leader');");

    fs.mkdirSync(path.join(folder, 'tests'));
    const write = (name: string, written: string) => fs.writeFileSync(
      path.join(folder, 'tests', name), written.replaceAll("'../../harness", "'../../../harness"));
    write('mine.spec.ts', text);
    write('other.spec.ts',
      text.replace(/\(\w{4}\)'/, "otherwise'").replace("'leader'", "'follower'"));
    const mine = ownScenarios({...subject, folder});
    const verdicts = await Promise.all(mine.map(one => resultOf(one, {subject, host})));
    expect(verdicts.map(({verdict}) => verdict)).to.deep.equal(['passed', 'failed']);
  });
});
