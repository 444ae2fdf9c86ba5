/**
 * The texts of a failure in labs 6, 7a and 7b agree with each other, and with what the run showed.
 *
 * Read next: origins.long.spec.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {compileAll, layOver} from '../../mutants/lay-over';
import {mutantsOf} from '../../mutants/mutants-of';

type Edit = readonly [find: string, replace: string];
type Row = readonly [
  mistake: string, scenario: string, file: string, edits: readonly Edit[], says: RegExp,
];

const DROPS_WAITING: Edit = ['if (allowed.length === 0) return;', 'this.confirmed = [];'];
const DISCARD = 'state.log.discardThrough(index);';

const ROWS: readonly Row[] = [
  ['a rewrite leaves a gap before a later record', 'a-server-begins-behind-its-snapshot',
    'persistence', [
      ['if (log.lastIndex >= from) records', 'if (from < 0) records'],
      ['entries.length = record.from - firstIndex;',
        'if (record.from - firstIndex > entries.length) continue;'],
    ], /^Code answer/m],
  ['the old timer runs on', 'timer-1', 'timing', [['this.electionTimer = setT', 'setT']],
    /^Hint electionTimerReset\(\) was called, but .*\nCode electionTimerReset start$/m],
  ['a vote resets no timer', 'timer-5', 'election',
    [['export function handleRequestVote(', `export function handleRequestVote(server, request) {
      return vote({...server, resetElectionTimer() {}}, request); } function vote(`]],
    /^Hint Nothing called server.resetElectionTimer.*\nCode handleRequestVote$/m],
  ['waiting reads are dropped', 'read-waits-on', 'reads', [DROPS_WAITING],
    /^Hint The test then called leadershipEnded.*\nCode entriesApplied/m],
  ['a read waits for one entry too many', 'read-waits-on', 'reads',
    [['index <= lastApplied', 'index < lastApplied'], ['index > lastA', 'index >= lastA']],
    /^Hint Does entriesApplied check every waiting read/m],
  ['the leader is in the list', 'at-once', 'timing', [['server !== self', 'true']],
    /^Code followers/m],
  ['a loop goes over positions', 'at-once', 'timing',
    [['servers.filter', 'Object.keys(servers).filter']], /for … in/],
  ['a deposed leader allows its reads', 'read-deposed', 'reads', [['allow(false)', 'allow(true)']],
    /^Code read leadershipEnded/m],
  ['the first answer gives NaN', 'read-waits-on', 'reads', [['get(from) ?? 0', 'get(from)']],
    /on its first answer.*\nCode roundAnswered concludeRound/],
  ['no entry is restored', 'restored-8', 'persistence', [['state.log.append(entry)', '']],
    /without entry 1\/1[^]*had entry 1\/1.*\n.*oldest record/],
  ['takeSnapshot resets the log', 'take-1', 'compaction',
    [[DISCARD, 'state.log.resetTo(index, lastIncludedTerm);']], /resetTo.*\nCode takeSnapshot/],
  ['takeSnapshot moves lastApplied', 'take-1', 'compaction',
    [[DISCARD, `${DISCARD} state.lastApplied = index;`]], /as they are\?\nCode takeSnapshot/],
  ['the request wraps the data', 'needs-1', 'compaction',
    [['...snapshot}', '...snapshot, data: snapshot}']], /^Code installSnapshotFor/m],
  ['the request names the follower', 'needs-1', 'compaction',
    [['leaderId: server.self', 'leaderId: follower']], /^Hint .*server\.self/m],
  ['a request is stored as the snapshot', 'it-wins-an-election-leads-and-passes', 'compaction',
    [['= {lastIncludedIndex, lastIncludedTerm, data}', '= request']],
    /whole request there\?\nCode installSnapshotFor handleInstallSnapshot/],
  ['a long log skips the snapshot', 'install-6', 'compaction',
    [['> state.commitIndex', '> state.log.lastIndex']], /skip only snapshots up to commitIndex/],
  ['append returns the length', 'discard-8', 'log',
    [['return this.lastIndex;', 'return this.entries.length;']], /your array\.\nCode append/],
  ['lastTerm ignores the snapshot', 'discard-3', 'log', [['?? this.lastIncludedTerm', '?? 0']],
    /^Code lastTerm/m],
  ['entriesFrom ignores the snapshot', 'discard-1', 'log',
    [['slice(this.positionOf(index));', 'slice(index - 1);']], /^Code entriesFrom/m],
  ['a silent leader is replaced', 'never-gives-up', 'timing', [['= setInterval(', '= setTimeout(']],
    /^S\d lost its leadership to S\d/],
];

function textOf({claim, facts = [], origin, hint, places = []}: FailureParts): string {
  return [
    claim, ...facts.map(({who, what}) => `${who} ${what}`), `Cause ${origin?.text}`,
    `Hint ${hint}`, `Code ${places.map(place => place.split(' ')[0]).join(' ')}`,
  ].join('\n');
}

describe('a failure of timing or of the disk', () => {
  const host = new InProcessHost();
  const mutants = ROWS.flatMap(([mistake, scenario, file, edits, says], n) =>
    mutantsOf(['timing', 'reads', 'election'].includes(file) ? 6 : 7, `${file}.ts`, {
      [`timing-and-disk-${n}`]: {mistake, edits, caughtBy: [scenario], says},
    }));
  before(() => compileAll(mutants));
  after(() => host.close());

  for (const mutant of mutants) {
    it(`follows the run if ${mutant.mistake}`, async () => {
      const definition = registry.find(findLab(String(mutant.lab)), mutant.caughtBy[0]!);
      const {shown} = await resultOf(definition, {subject: layOver(mutant), host, explain: false});
      const steps = stepsThatMatter(shown.failure!, 10).map(({brief}) => brief);
      const text = `${textOf(shown.failure!.parts)}\nSteps ${steps.join('; ')}`;

      expect(text, text).to.match(mutant.says);
    });
  }
});
