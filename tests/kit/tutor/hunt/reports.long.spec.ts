/** A hunt reports where a story broke a rule, and names only files that a student can open. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {huntedLab} from '../../../../harness/handout/hunt/hunted-builds';
import {PLANTED} from '../../../../harness/handout/hunt/planted';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {caughtFileOf, readCaught} from '../../../../harness/tutor/hunt/caught-file';
import {Hunt} from '../../../../harness/tutor/hunt/hunt';
import {beginningIn} from '../../../../harness/tutor/hunt/hunted-servers';
import {brokenOf, endingOf} from '../../../../harness/tutor/play/ending';
import {Game} from '../../../../harness/tutor/play/game';
import {readActs} from '../../../../harness/protocols';
import {allLabs, findLab, isSearched} from '../../../../harness/scenario/labs';
import {writeStory} from '../../../../harness/scenario/stories/story';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {flotilla} from '../../cli/run-flotilla';
import {testCases} from '../../full-size';

describe('the report of a hunt', () => {
  const host = new InProcessHost();
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-hunt-reports-'));
  after(async () => {
    await host.close();
    removeFolder(folder);
  });
  const missingFiles = (lines: readonly string[]): readonly string[] =>
    (lines.join('\n').match(/[\w./-]+\.(ts|md)\b/g) ?? [])
      .filter(file => !fs.existsSync(path.join(root, file)));
  const write = (name: string, content: string | Buffer): string => {
    fs.writeFileSync(path.join(folder, name), content);
    return path.join(folder, name);
  };

  for (const lab of allLabs().filter(isSearched)) {
    const mistakes = [...(PLANTED[lab.number] ?? []).entries()];
    testCases({usual: mistakes.slice(0, 1), full: mistakes}, ([n, planted]) => {
      const story = {...beginningIn(lab), acts: readActs(planted.story, 3)};
      const newHunt = (): Hunt => new Hunt({lab, hunted: huntedLab(lab), host, folder}, n + 1);

      it(`${lab.number}-${n + 1} counts and keeps the acts up to the broken rule`, async () => {
        const hunt = newHunt();
        const acts = [...story.acts, ...readActs('crash S1\nstart S1', 3)];
        await hunt.sawStory({...story, acts});
        expect(hunt.told[0]).to.match(new RegExp(`^Caught in ${story.acts.length} act`));
        const kept = fs.readFileSync(path.join(folder, caughtFileOf(lab, n + 1)), 'utf8');
        expect(readCaught(kept)).to.equal(writeStory(story));
      });

      it(`${lab.number}-${n + 1} names no file that does not exist`, async () => {
        const hunt = newHunt();
        const judged = await hunt.sawStory(story);
        const game = await Game.open(story, {subject: hunt.servers.broken, host});
        await game.goTo(game.ahead.at(-1)!.id);
        const reports = ['result' in judged ? endingOf(judged.result) : [], brokenOf(game.now)];
        for (const lines of reports) {
          expect(lines).to.not.have.length(0);
          expect(missingFiles(lines)).to.deep.equal([]);
        }
      });
    });
  }

  it('names no file that does not exist when a server throws', async () => {
    const lab = findLab('election');
    const hunted = huntedLab(lab);
    const builds = {'election.ts': `${hunted.right['election.ts']};throw new Error('no');`};
    const mistakes = [{told: '', hint: '', builds}];
    const hunt = new Hunt({lab, hunted: {...hunted, mistakes}, host, folder}, 1);
    const judged = await hunt.sawStory(beginningIn(lab));
    const lines = 'result' in judged ? endingOf(judged.result) : [];
    expect(lines[0]).to.include('threw Error: no');
    expect(missingFiles(lines)).to.deep.equal([]);
  });

  const opening = 'lab 5, 3 servers\nS1 stands for election\nS1 -> S2  RequestVote term=7\n';
  const passedOver =
    'Action 2 was skipped, because it was never sent: S1 -> S2  RequestVote term=7\n';

  it('says which acts were passed over, and so does a replay', () => {
    const file = write('wrong.story', opening);
    expect(flotilla(['hunt', 'election', file, '--subject', folder]))
      .to.include({code: 1, out: `${passedOver}No mistake was caught.\n`});
    expect(flotilla(['replay', file, '--plain', '--subject', 'reference']).out)
      .to.include(passedOver);
  });

  it('comes from a file that was pasted from the screen into Notepad', () => {
    const text = `\uFEFF${opening}S2 stands for election\n` +
      '  3  S2 -> S1  RequestVote term=1 last=0/0\ncrash S3\n';
    const file = write('my.story.txt', Buffer.from(text, 'utf16le'));
    const {code, out} = flotilla(['hunt', 'election', '1', file, '--subject', folder]);
    expect(out).to.include(`${passedOver}Caught in 4 actions.`);
    expect(code).to.equal(0);
  });

  it('shows the lab of the hunt if the first line is missing', () => {
    const {code, err} = flotilla(['hunt', 'commit', write('headless.story', 'crash S1\n')]);
    expect(err).to.include('"lab 4, 3 servers"');
    expect(code).to.equal(2);
  });
});
