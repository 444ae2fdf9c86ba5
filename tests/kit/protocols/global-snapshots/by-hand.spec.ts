/** What was played with the servers of lab 8 is a test of one's own, which runs. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {ownScenarios} from '../../../../harness/runner/own-scenarios';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {asTest} from '../../../../harness/tutor/play/as-test';
import {Game} from '../../../../harness/tutor/play/game';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

describe('a game with the servers of lab 8', () => {
  it('is a test that passes with code that is right', async () => {
    const host = new InProcessHost();
    const subject = findSubject('reference');
    const game = await Game.open({
      lab: 8, servers: 0, scenario: 'every-schedule', acts: [
        {kind: 'call', server: 'S1', method: 'sendTokens', arguments: '{"to":"S2","count":2}'},
        {kind: 'call', server: 'S2', method: 'startSnapshot', arguments: '{"snapshot":"A"}'},
      ],
    }, {subject, host});
    fs.mkdirSync(path.join(root, 'build'), {recursive: true});
    const folder = fs.mkdtempSync(path.join(root, 'build/own-'));
    fs.mkdirSync(path.join(folder, 'tests'));
    fs.writeFileSync(path.join(folder, 'tests/mine.spec.ts'),
      asTest(game, {labName: 'global-snapshots'}).replaceAll(`'../../h`, `'../../../h`));
    const verdicts = await Promise.all(ownScenarios({...subject, folder})
      .map(async one => (await resultOf(one, {subject, host})).verdict));
    removeFolder(folder);
    await host.close();
    expect(verdicts).to.deep.equal(['passed']);
  });
});
