/**
 * A report marks the deciding step, shows it whole, and hints only at what the run shows.
 *
 * Read next: harness/feedback/failure/deciding-step.ts; harness/protocols/own-raft/seen-hints.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {FAILURE_WIDTH, renderFailure} from '../../../../harness/feedback/failure/render-failure';
import {withNeededInputs} from '../../../../harness/runner/experiments/needed-inputs';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {RerunBudget} from '../../../../harness/scenario/reruns/rerun-budget';
import {resultOf} from '../../../../harness/scenario/results';
import {COMMON_BUGS} from '../../protocols/own-raft/common-bugs';
import {DESIGNS, edited, subjectFrom} from '../../protocols/own-raft/designs';

const REFERENCE = DESIGNS['empty-entry'];
const OLD_VOTES = commonBug('counts votes of old terms');
const HALF = edited(REFERENCE,
  ['Math.floor(servers.length / 2) + 1', 'Math.ceil(servers.length / 2)']);

const CASES = [{
  name: 'a false yes', test: 'before-the-snapshot',
  text: commonBug('says yes to a request from before its snapshot'),
  marked: /S3 <- S1 AppendEntries .*command=b3}\].* S3 -> S1 Reply term=1 success=true/,
  hint: /S3 answered without storing it/,
}, {
  name: 'a cut log', test: 'reigns-five', text: commonBug('cuts its log at every request'),
  marked: /AppendEntries .*leaderCommit=.* lastIndex \d+ -> \d+/,
  hint: /removed entry \d+, which its leader has too/,
}, {
  name: 'half of the votes', test: 'half', text: HALF,
  marked: /voteGranted=true/, hint: /2 of 4 servers in term 1, and a majority is 3. How many/,
}, {
  name: 'a term that rises with the win', test: 'initial-election',
  text: edited(REFERENCE,
    ['becomeLeader(): void {', 'becomeLeader(): void {this.durable.currentTerm++;']),
  marked: /term 1 -> 2/, hint: /entered term 2 and became its leader in one step/,
}, {
  name: 'an old vote', test: 'late-vote', text: OLD_VOTES,
  marked: /\(sent t=\d+ms\) Vote term=1/, hint: /request of an earlier term/,
}, {
  name: 'an old answer', test: 'late-answers', text: commonBug('counts answers of old terms'),
  marked: /Stored term=1/, hint: /request of an earlier term/,
}, {
  name: 'Figure 8', test: 'figure-8', text: commonBug('counts entries of old terms'),
  marked: /commitIndex 2 -> 3/, hint: /led term 3, and committed up to an entry of term 1/,
}, {
  name: 'a crash between two saves', test: 'install-crashes',
  text: edited(REFERENCE, ['if (this.isSnapshotUnsaved) {', `if (this.isSnapshotUnsaved) {
    const record = this.recordFrom(snapshot.lastIncludedIndex + 1);
    disk.rewrite([{...record, snapshot: {...snapshot, data: ''}}]);`]),
  marked: /InstallSnapshot .* rewrites its disk/, hint: /crashed right after a write/,
}, {
  name: 'a tail that the leader has not confirmed', test: 'stale-tail',
  text: commonBug('commits its own tail'),
  marked: /entries=\[\] leaderCommit=\d/, hint: /left over from term/,
}, {
  name: 'a stuck follower', test: 'before-the-snapshot',
  text: edited(REFERENCE, ['if (prevLogIndex > this.commitIndex && durable', 'if (durable'],
    ['prevLogIndex !== progress.nextIndex - 1', 'conflictIndex >= 0']),
  marked: /S3 <- S1 AppendEntries .* S3 -> S1 .*Refused/, hint: /^$/,
}, {
  name: 'a cut that the server does not show', test: 'snapshot-late',
  text: commonBug('drops its whole log for the leader\'s snapshot', 'remote-calls'),
  marked: /^$/, hint: /^Add votedFor, commitIndex and log \(an array of .*\) to getState\(\)\./,
}];

function commonBug(mistake: string, design?: string): string {
  const bugs = COMMON_BUGS.filter(bug => bug.mistake === mistake);
  return bugs.find(bug => design === undefined || bug.design === design)!.text;
}

/** Joins the marked lines and their continuations. */
function markedText(lines: readonly string[]): string {
  const marked = lines.join('\n').match(/^> .*(\n {12}.*)*/gm) ?? [];
  return marked.join(' ').replace(/\s+/g, ' ');
}

describe('the deciding step', () => {
  const host = new InProcessHost();
  after(() => host.close());

  async function explain(
    text: string, test: string, budget?: RerunBudget,
  ): Promise<ScenarioResult> {
    const definition = registry.find(findLab('12'), test);
    const running = {subject: subjectFrom(text), host, budget, explain: false};
    const result = await resultOf(definition, running);
    return {...result, shown: await withNeededInputs(definition, result.shown, running)};
  }

  for (const {name, test, text, marked, hint} of CASES) {
    it(`and the hint fit ${name}`, async () => {
      const result = await explain(text, test);

      const lines = renderFailure(result, {...PLAIN, linesAtMost: 30});

      expect(markedText(lines), lines.join('\n')).to.match(marked);
      expect(result.shown.failure!.parts.hint ?? '').to.match(hint);
      expect(lines[0]).to.not.include('Persistence');
      expect(lines).to.have.length.at.most(30);
      expect(lines.filter(line => line.length > FAILURE_WIDTH)).to.deep.equal([]);
    });
  }

  it('is the latest candidate that the failure needs', async () => {
    const failure = (await explain(OLD_VOTES, 'late-vote')).shown.failure!;
    const tested = failure.experiments!.toSorted((a, b) => a.sequence - b.sequence);
    const needed = tested.find(({isNeeded}) => isNeeded)!.sequence;
    const spare = tested.findLast(({isNeeded}) => !isNeeded)!.sequence;
    const parts = {...failure.parts, stateSteps: [needed, spare]};

    const deciding = stepsThatMatter({...failure, parts}, 8).find(step => step.isDeciding);

    expect(spare).to.be.above(needed);
    expect(deciding?.step.sequence).to.equal(needed);
  });

  it('stands among the messages that the failure needs, and without idle ones', async () => {
    const failure = (await explain(OLD_VOTES, 'late-vote')).shown.failure!;
    const tested = failure.experiments!;
    const arrivals = tested.map(({sequence}) => sequence);
    const shown = (experiments: typeof tested, most: number): number[] =>
      stepsThatMatter({...failure, experiments}, most).map(({step}) => step.sequence);
    const roomFor = (sequence: number, experiments: typeof tested): number =>
      [...Array(40).keys()].findIndex(most => shown(experiments, most).includes(sequence));
    const spare = tested.filter(({isNeeded}) => !isNeeded);

    const broughtNearer = arrivals.filter(sequence =>
      roomFor(sequence, [{sequence, isNeeded: true}]) < roomFor(sequence, []));
    const dropped = spare.filter(({sequence}) =>
      roomFor(sequence, []) >= 0 && roomFor(sequence, spare) < 0);

    expect(broughtNearer).not.to.deep.equal([]);
    expect(dropped).not.to.deep.equal([]);
  });

  it('is searched within the budget', async () => {
    const {shown} = await explain(OLD_VOTES, 'late-vote');
    const budget = new RerunBudget(6 * shown.events);

    const {failure} = (await explain(OLD_VOTES, 'late-vote', budget)).shown;

    expect(failure!.experiments).to.have.length.within(1, shown.failure!.experiments!.length - 1);
    expect(budget.spent).to.be.at.most(6 * shown.events);
  });

  it('has happened in the table of servers', async () => {
    const text = commonBug('counts answers of old terms');
    const {servers} = (await explain(text, 'late-answers')).shown.failure!;
    expect(servers[0]).to.include({commitIndex: 7, lastApplied: 7});
  });
});
