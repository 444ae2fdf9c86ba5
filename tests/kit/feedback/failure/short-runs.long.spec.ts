/**
 * Random worlds that fail are told in a few steps, for the same reason, and the marked step is the
 * one that the author of the mistake would name.
 *
 * Some of them are golden files, with the failure as it is told first. `npm run refresh goldens`
 * rewrites them; read them as somebody who has to find the mistake tonight. The usual run takes the
 * first of those in each lab. FULL_SIZE=1 takes all.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {renderFailure} from '../../../../harness/feedback/failure/render-failure';
import {renderCalmed, renderShort} from '../../../../harness/feedback/failure/short-story';
import {findLab} from '../../../../harness/scenario/labs';
import {scenarioOf} from '../../../../harness/scenario/played-story';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {calmedRunOf, shortRunOf} from '../../../../harness/scenario/reruns/short-run';
import {findSubject} from '../../../../harness/scenario/subject';
import {replayCommandFor} from '../../../../harness/scenario/token';
import {whatBroke} from '../../../../harness/scenario/reruns/what-broke';
import {writeAct} from '../../../../harness/scenario/stories/story';
import {casesToTest} from '../../full-size';
import {IS_REFRESHING} from '../../house/refresh/fresh-files';
import {allMutants, compileAll, layOver} from '../../mutants/lay-over';
import {expectGolden} from '../report/golden';

const STEPS_MOST = 12;

interface Told {
  readonly lab: number;
  readonly mutant: string;
  readonly scenario: string;
  /** Labs 3 to 5: the function with the mistake. */
  readonly inside?: string;
  /** The step to look at, and why. */
  readonly turns: RegExp;
  readonly because: string;
  readonly golden?: true;
  /** Half of what happened is not needed. */
  readonly isLong?: true;
}

const TOLD: readonly Told[] = [
  {
    lab: 3, mutant: 'R3-always-truncates', scenario: 'one-leader', golden: true,
    inside: 'handleAppendEntries', turns: /AppendEntries t6 prev \d\/\d \[.*\]$/,
    because: 'an older request arrives when the follower has the newer one',
  },
  {
    lab: 3, mutant: 'E25-accepts-earlier-leaders', scenario: 'many-leaders',
    inside: 'handleAppendEntries', turns: /AppendEntries t1 /,
    because: 'a request of an earlier leader arrives',
  },
  {
    lab: 3, mutant: 'counts-earlier-terms', scenario: 'many-leaders',
    inside: 'receiveAppendEntriesResults', turns: /AppendEntriesResults t\d success \d$/,
    because: 'results of its last term arrive',
  },
  {
    lab: 3, mutant: 'R5-never-truncates', scenario: 'one-leader',
    inside: 'handleAppendEntries', turns: /AppendEntries t6 prev \d\/\d \[.*\]$/,
    because: 'the new entry conflicts with one that is there',
  },
  {
    lab: 4, mutant: 'R9-counts-old-terms', scenario: 'random', golden: true,
    inside: 'advanceCommitIndex', turns: /AppendEntriesResults t3 success 1$/,
    because: 'an old entry is on a majority',
  },
  {
    lab: 4, mutant: 'ignores-leader-commit', scenario: 'random',
    inside: 'learnCommitIndex', turns: /AppendEntries t1 prev 0\/0 \[1\/1 2\/1\]$/,
    because: 'the leader has committed one of two entries',
  },
  {
    lab: 4, mutant: 'R16-half-is-a-majority', scenario: 'random-of-four', golden: true,
    inside: 'advanceCommitIndex', turns: /AppendEntriesResults t\d success 1$/,
    because: 'two of four have the entry',
  },
  {
    lab: 4, mutant: 'commits-what-it-stores', scenario: 'random',
    inside: 'learnCommitIndex', turns: /AppendEntries t1 prev 0\/0 \[1\/1\]$/,
    because: 'an entry comes that is not committed',
  },
  {
    lab: 4, mutant: 'only-the-newest', scenario: 'random',
    inside: 'takeCommitted', turns: /AppendEntriesResults t1 success 2$/,
    because: 'two entries are committed at once',
  },
  {
    lab: 5, mutant: 'R9-commits-earlier-terms', scenario: 'random-five',
    inside: 'advanceCommitIndex', turns: /AppendEntriesResults t3 success 1$/,
    because: 'an old entry is on a majority',
  },
  {
    lab: 5, mutant: 'E1-votes-twice', scenario: 'random-three', golden: true,
    inside: 'handleRequestVote', turns: /^S3 → S2 +RequestVote t1$/,
    because: 'the second candidate of a term asks it',
  },
  {
    lab: 5, mutant: 'remembers-refused', scenario: 'random-five',
    inside: 'handleRequestVote', turns: /^S3 → S1 +RequestVote t1$/,
    because: 'it refuses, and takes that for its vote',
  },
  {
    lab: 5, mutant: 'frees-vote-when-asked', scenario: 'random-three',
    inside: 'handleRequestVote', turns: /RequestVote t3$/,
    because: 'another candidate of the term asks it',
  },
  {
    lab: 5, mutant: 'E14-votes-not-fresh', scenario: 'random-five', golden: true,
    inside: 'becomeCandidate', turns: /^S2 stands for election$/,
    because: 'it stands again, and keeps its former votes',
  },
  {
    lab: 5, mutant: 'E14-counter-of-the-file', scenario: 'random-five',
    inside: 'receiveRequestVoteResults', turns: /RequestVoteResults t2 granted$/,
    because: 'it goes on counting where it was in term 1',
  },
  {
    lab: 5, mutant: 'counts-old-votes', scenario: 'random-three',
    inside: 'receiveRequestVoteResults', turns: /RequestVoteResults t1 granted$/,
    because: 'a vote of an earlier term arrives',
  },
  {
    lab: 5, mutant: 'E10-term-only', scenario: 'random-three',
    inside: 'handleRequestVote', turns: /RequestVote t2$/,
    because: 'the candidate has a shorter log',
  },
  {
    lab: 5, mutant: 'compares-commit-index', scenario: 'random-three',
    inside: 'handleRequestVote', turns: /RequestVote t2$/,
    because: 'the candidate has a shorter log',
  },
];

/** No story can tell these: what is left of their worlds is shown. */
const CALMED: readonly Told[] = [
  {
    lab: 6, mutant: 'needs-all', scenario: 'random-three', golden: true, isLong: true,
    turns: /test: partition /, because: 'from now on a follower does not answer',
  },
  {
    lab: 6, mutant: 'E8-any-log', scenario: 'random-three',
    turns: /(S\d) ← (S\d) +RequestVote .*\n.* \1 .*votedFor S\d → \2/,
    because: 'it stands with a shorter log than a voter has',
  },
  {
    lab: 6, mutant: 'K6-believes-itself', scenario: 'random-three',
    turns: /read at (S\d)\n.* \1 +read returned/, because: 'the read is allowed as it is asked for',
  },
  {
    lab: 7, mutant: 'a-R25-log-not-restored', scenario: 'random-lost',
    turns: /S\d +crashes$/m, because: 'it has acknowledged entries, and will start without them',
  },
  {
    lab: 7, mutant: 'b-S1-log-stays', scenario: 'random-snapshots-three', golden: true,
    isLong: true, turns: /(S\d) +rewrites its disk[^]*\1 +restarts/,
    because: 'it has a snapshot on its disk, and cannot start with it',
  },
  {
    lab: 7, mutant: 'c-K2-detects-on-arrival-only', scenario: 'random-service-three', golden: true,
    turns: /applied index (\d+) (append .*)\n[^]*applied index (?!\1\b)\d+ \2/,
    because: 'a copy of the request is applied too',
  },
];

function isUsual(told: Told): boolean {
  if (IS_REFRESHING) return told.golden === true;
  return told === [...TOLD, ...CALMED].find(({lab, golden}) => lab === told.lab && golden === true);
}

describe('short runs', () => {
  const host = new InProcessHost();
  const calmedCases = casesToTest({usual: CALMED.filter(isUsual), full: CALMED});
  const toldCases = casesToTest({usual: TOLD.filter(isUsual), full: TOLD});
  const mutants = allMutants().filter(({lab, id}) =>
    [...calmedCases, ...toldCases].some(one => one.lab === lab && one.mutant === id));
  before(() => compileAll(mutants));
  after(() => host.close());

  for (const {lab, mutant, scenario, because, ...told} of calmedCases) {
    it(`of lab ${lab}, ${mutant}, in the same world: ${because}`, async () => {
      const subject = layOver(mutants.find(one => one.lab === lab && one.id === mutant)!);
      const definition = registry.find(findLab(String(lab)), scenario);
      const plain = await resultOf(definition, {subject, host});
      const run = {subject, host, seed: plain.shown.seed};
      const calmed = (await calmedRunOf(definition, plain.shown, run))!;
      if (told.isLong === true) expect(calmed.outcome.events).to.be.below(plain.shown.events / 2);
      const failure = calmed.outcome.failure!;
      const look = {...PLAIN, plain: false};
      const replay = replayCommandFor(`traces/${lab}-${scenario}-s${run.seed}.replay`);
      const text = renderCalmed(failure, {...look, replay});
      expect(text.join('\n'), text.join('\n')).to.match(told.turns);
      if (told.golden !== true) return;
      expectGolden([...renderFailure(plain, look), '', ...text, ''].join('\n'),
        `short-${mutant}.txt`);
    });
  }

  for (const {lab, mutant, scenario, inside, turns, because, golden} of toldCases) {
    it(`of lab ${lab}, ${mutant}: ${because}`, async () => {
      const subject = layOver(mutants.find(one => one.lab === lab && one.id === mutant)!);
      const definition = registry.find(findLab(String(lab)), scenario);
      const plain = await resultOf(definition, {subject, host, explain: golden === true});
      const {seed} = plain.shown;
      const {outcome, trace} = await runSeed(definition, {subject, host, seed, wholeTrace: true});

      const short = (await shortRunOf(definition, {outcome, steps: trace.steps}, {
        subject, host, suspect: inside,
      }))!;

      const {story, suspectStep} = short;
      expect(whatBroke(short.outcome)).to.equal(whatBroke(outcome));
      expect(story.acts.length).to.be.at.most(STEPS_MOST);
      expect(writeAct(story.acts[suspectStep!.act]!)).to.match(turns);
      const fine = await runSeed(
        scenarioOf(story, 'short'), {subject: findSubject('reference'), host, seed: 1});
      expect(fine.outcome.verdict, 'with a correct solution').to.equal('passed');
      if (golden !== true) return;
      const look = {...PLAIN, plain: false};
      const replay = `npx flotilla replay traces/${lab}-${scenario}-s${seed}.story`;
      expectGolden(
        [...renderFailure(plain, look), '', ...renderShort(short, {...look, replay}), '']
          .join('\n'), `short-${mutant}.txt`);
    });
  }
});
