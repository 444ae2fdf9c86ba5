/** A visitor can do damage to five running servers with a few clicks, if a rule is off. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {LiveRun} from '../../../../../harness/tutor/play/live-run';
import {modelSubject} from '../../../../../harness/tutor/play/model/model-subject';
import {MODEL_RULES} from '../../../../../harness/tutor/play/model/rules';
import {safetyOf} from '../../../../../harness/tutor/play/safety';
import {readStory} from '../../../../../harness/protocols';

const WAIT = 'run for 200 ms';
const timeOut = (server: string): string => `${server} stands for election`;

/** S1 leads when these begin. */
const MOVES_BY_RULE: Readonly<Record<string, readonly string[]>> = {
  'vote-once': [timeOut('S2'), timeOut('S3')],
  'up-to-date': [
    'crash S5', 'submit x=1 to S1', WAIT, 'start S5', timeOut('S5'), WAIT, 'submit y=2 to S5',
  ],
  'remember-vote': [
    'crash S4', 'crash S5', timeOut('S2'), WAIT,
    'crash and restart S3', 'start S4', 'start S5', 'cut S2 and S4', timeOut('S4'),
  ],
  'previous-entry': [
    'crash S5', 'submit x=1 to S1', WAIT, timeOut('S2'), WAIT, 'start S5', 'submit y=2 to S2',
  ],
  'majority': [
    'submit x=1 to S1', 'lose all messages', 'crash S1', timeOut('S2'), WAIT, 'submit y=2 to S2',
  ],
  'current-term': [
    'submit x=1 to S1', 'lose all messages', 'crash S1', timeOut('S2'), WAIT,
    'submit y=2 to S2', 'lose all messages', 'crash S2',
    'start S1', timeOut('S1'), timeOut('S1'), WAIT,
    'start S2', timeOut('S2'), timeOut('S2'),
  ],
};

describe('a visitor of the model', () => {
  const host = new InProcessHost();
  after(() => host.close());

  async function harmAfter(
    moves: readonly string[], rulesOff: readonly string[],
  ): Promise<readonly string[]> {
    const story = readStory(['lab 5, 5 servers', timeOut('S1'), WAIT, ...moves, WAIT].join('\n'));
    const run = await LiveRun.begin(story, {subject: modelSubject(rulesOff), host});
    for (const act of story.acts) await run.play(act);
    run.end();
    return safetyOf(run.now).harm;
  }

  for (const {name} of MODEL_RULES) {
    it(`does damage only while ${name} is off`, async () => {
      const moves = MOVES_BY_RULE[name]!;
      expect(await harmAfter(moves, [name])).not.to.deep.equal([]);
      expect(await harmAfter(moves, [])).to.deep.equal([]);
    });
  }
});
