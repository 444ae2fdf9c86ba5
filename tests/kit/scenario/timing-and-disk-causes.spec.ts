/**
 * The texts of a failure in labs 6, 7a and 7b agree with each other, and with what the run showed.
 *
 * Read next: origins.spec.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {stepsThatMatter} from '../../../harness/report/causal-steps';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {compileAll, layOver} from '../mutants/lay-over';
import {mutantsOf} from '../mutants/mutants-of';

type Edit = readonly [find: string, replace: string];
type Row = readonly [
  mistake: string, scenario: string, file: string, edits: readonly Edit[], says: RegExp,
];

const NO_LEADER: Edit = ['2 * (followers + 1)', '2 * followers'];
const NO_NEXT_ROUND: Edit = ['if (this.queued.length > 0) this.beginRound();', ''];
const DROPS_WAITING: Edit = ['if (allowed.length === 0) return;', 'this.confirmed = [];'];
const LAST_TERM: readonly Edit[] = [
  ['entries.length = record.from - firstIndex;',
    'state.log.appendEntries(record.from - 1, state.log.lastTerm, record.entries);'],
  ['for (const entry of record.entries) entries.push(entry);', ''],
];
const DISCARD = 'state.log.discardThrough(index);';
const TAIL = 'log.lastIncludedIndex + 1';

const ROWS: readonly Row[] = [
  ...['this.server.state.log.entriesFrom(1)', 'log.entries.slice(-1)'].map((entries): Row => [
    `a record holds ${entries}`, 'restored-11', 'persistence',
    [['log as LogRecord & Json', `{...log, entries: ${entries}}`]],
    /answer saved a record with "from":\d and a list of length.*\n.*\nCode answer$/m,
  ]),
  ['a round outlives its term', 'read-no-writes', 'reads', [
    ['this.confirming = [];\n    this.confirmed = [];', 'this.confirmed = [];'], NO_NEXT_ROUND,
  ], /left over from term \d.*\n.*\nCode leadershipEnded/],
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
  ['one entry makes nobody busy', 'burst', 'timing', [['firstIndex <= log', 'firstIndex < log']],
    /for follower (S\d) .*\nS\d sent \1 entries again/],
  ['a follower stays busy', 'lost', 'timing',
    [['Date.now() - conversation.sentAtMs', 'conversation.sentAtMs - Date.now()']],
    /sent (S\d) entries, got no answer[^]*last sent to \1/],
  ...['never-silent', 'late-follower'].map((scenario): Row => [
    `the heartbeats of ${scenario} end at a busy follower`, scenario, 'timing',
    [['this.server.sendHeartbeat(follower);', 'return this.server.sendHeartbeat(follower);']],
    /a timer of S\d sent S1 \d+ requests\. S2 got none\.\nHint .* return.*\nCode onHeartbeat/,
  ]),
  ['the leader is not counted', 'read-no-writes', 'reads', [NO_LEADER],
    /count itself.*still stored.*\nCode concludeRound/],
  ['a new leader is not counted', 'read-new-leader', 'reads', [NO_LEADER],
    /count itself.*Does entriesApplied.*\nCode entriesApplied concludeRound/],
  ['an answer counts for the current round', 'read-old-answer', 'reads',
    [['Math.max(round,', 'Math.max(this.round,']],
    /Round 2 had begun since.*\nHint .* the round that it is given.*\nCode roundAnswered/],
  ['the first entry only has to be in the log', 'read-new-leader', 'reads', [
    ['state.commitIndex, this.firstIndexOfTerm', 'state.commitIndex'],
    ['allowed.length === 0', 'this.server.state.log.lastTerm !== this.server.state.currentTerm'],
  ], /and not only in the log.*\nCode entriesApplied/],
  ['currentRound is still a placeholder', 'read', 'reads', [['return this.round;', 'return 0;']],
    /currentRound has returned 0 every time\.\nHint .* the 0 of step 3/],
  ['no second round begins', 'read-waits-on', 'reads', [NO_NEXT_ROUND],
    /^Hint No round began after the second read.*\nCode concludeRound roundAnswered/m],
  ['the round of an earlier term is never followed', 'read-no-writes', 'reads',
    [['if (this.confirming.length === 0) this.b', 'if (this.round === 0) this.b']],
    /^Hint A majority has answered it since\. Does roundAnswered begin/m],
  ['waiting reads are dropped', 'read-waits-on', 'reads', [DROPS_WAITING],
    /^Hint The test then called leadershipEnded.*\nCode entriesApplied/m],
  ['a read waits for one entry too many', 'read-waits-on', 'reads',
    [['index <= lastApplied', 'index < lastApplied'], ['index > lastA', 'index >= lastA']],
    /^Hint Does entriesApplied check every waiting read/m],
  ['confirmed reads are dropped', 'read', 'reads', [['this.confirmed.push(read)', '']],
    /^Hint Nothing else was missing then. Is the read still stored.*\nCode entriesApplied/m],
  ['no read is refused', 'read-follower', 'reads', [['allow(false)', '']],
    /t=\d+ms — it had to refuse it when it stepped down\.[^]*removed before that/],
  ['a follower keeps a read', 'random-three', 'reads',
    [['Promise.resolve(false)', 'new Promise(() => {})']], /had to refuse it when it was asked/],
  ['entries alone are not saved', 'restored-10', 'persistence',
    [['log as LogRecord & Json', 'vote ? log : this.vote()']], /changes\.log reports\?$/m],
  ['prevLogTerm is refused', 'restored-12', 'persistence', LAST_TERM,
    /^Hint .*returns false.*prevLogTerm/m],
  ['prevLogTerm makes the log throw', 'restored-15', 'persistence', LAST_TERM,
    /^Hint Is prevLogTerm the term/m],
  ['a record is misread', 'restored-2', 'persistence', [['= record.votedFor', '= record.a.b']],
    /^Hint Does restore handle every kind/m],
  ['an empty disk is misread', 'restored-1', 'persistence',
    [['let firstIndex = 1', 'let firstIndex = this.disk.records[0].from']],
    /^Hint The disk was empty/m],
  ['the term is undefined', 'restored-2', 'persistence', [['= record.currentTerm', '= record.t']],
    /back with currentTerm undefined[^]*booted with currentTerm undefined[^]*table shows 0/],
  ['the vote is undefined', 'restored-2', 'persistence', [['= record.votedFor', '= record.v']],
    /with votedFor undefined, though[^]*booted with votedFor undefined/],
  ['only the last entry is saved', 'restored-8', 'persistence', [['log as LogRecord & Json',
    '{from: this.server.state.log.lastIndex, entries: log.entries.slice(-1)}']],
  /^Hint That input added 3 entries, and answer saved only some/m],
  ['the entries precede the snapshot', 'replaced-behind', 'persistence',
    [...LAST_TERM, ['state.log.lastTerm,', 'state.log.termAt(record.from - 1),'],
      ['records.push({from,', 'records.unshift({from,']],
    /disk record 1: .*\ndisk record 3: .*\nCause .* in record 1, .* in record 3/],
  ['start stands at once', 'timer-1', 'timing',
    [['start(): void {', 'start(): void {\nthis.server.startElection();']],
    /the moment it started.*\n.*\nCode start/],
  ['the timer is stopped after it is set', 'timer-1', 'timing',
    [['(), timeoutMs);', '(), timeoutMs); clearTimeout(this.electionTimer);']],
    /old timer before it sets the new one/],
  ['a follower is not in the list', 'at-once', 'timing',
    [['servers.filter', 'servers.slice(1).filter']], /never to S1\.\n.*\nCode followers/],
  ['the leader is in the list', 'at-once', 'timing', [['server !== self', 'true']],
    /^Code followers/m],
  ['a loop goes over positions', 'at-once', 'timing',
    [['servers.filter', 'Object.keys(servers).filter']], /for … in/],
  ['an old handle blocks the heartbeats', 'lost', 'timing',
    [['heartbeatTimer = setI', 'heartbeatTimer ??= setI']], /has led before\. Does the old handle/],
  ['the sender notes lastIndex', 'slow-entries', 'timing', [['? firstIndex', '? log.lastIndex']],
    /not after the later ones.*\nCode sendTo$/m],
  ['the sender uses another clock', 'steady-commands', 'timing',
    [['sentAtMs: Date', 'sentAtMs: performance']], /same clock\?\nCode sendTo isWaitingFor/],
  ['a new follower is busy', 'speed', 'timing', [['=== 0) return false', '=== 0) return true']],
    /^Code onHeartbeat isWaitingFor/m],
  ['a read is dropped while a follower is down', 'read-new-leader', 'reads',
    [['this.confirmed.push(read)', '']], /If reads fail only then/],
  ['any answer confirms a read', 'read', 'reads', [['round >= this.round', 'round']],
    /Its last answer was to round \d.*\n.*\nCode read concludeRound/],
  ['no answer is needed', 'read', 'reads', [['followers = 0', 'followers = 1']],
    /No follower had answered any round/],
  ['a deposed leader allows its reads', 'read-deposed', 'reads', [['allow(false)', 'allow(true)']],
    /^Code read leadershipEnded/m],
  ['the first answer gives NaN', 'read-waits-on', 'reads', [['get(from) ?? 0', 'get(from)']],
    /at its first answer.*\nCode roundAnswered concludeRound/],
  ['a read waits beyond the first entry', 'read-no-writes', 'reads',
    [['= this.server.append(null)', '= this.server.append(null) + 1']], /No index above 1 /],
  ['no entry is restored', 'restored-8', 'persistence', [['state.log.append(entry)', '']],
    /without entry 1\/1[^]*had entry 1\/1.*\n.*oldest record/],
  ['a rewrite drops the term', 'none-one-all-behind', 'persistence', [['[this.vote()]', '[]']],
    /rewrite left it out[^]*Steps .*rewrite/],
  ['a rewrite leaves a gap', 'none-one-all-behind', 'persistence',
    [[TAIL, `${TAIL} + 1`], ['if (log.lastIndex >= from) ', '']],
    /restore met a gap.*\nCode answer everything/],
  ['a rewrite asks for a discarded entry', 'take-1', 'persistence', [[TAIL, '1']],
    /ask for an earlier entry.*\nCode .*takeSnapshot/],
  ['the log begins after its snapshot', 'take-1', 'persistence',
    [[TAIL, `${TAIL}; log.discardThrough(4)`]], /left the log with lastIncludedIndex 4\./],
  ['a rewrite gets only the data', 'replaced-behind', 'persistence',
    [['push({snapshot})', 'push({snapshot: snapshot.data})']],
    /the whole snapshot.*\nCode answer restore/],
  ['a rewrite gets no snapshot', 'replaced-behind', 'persistence',
    [['records.push({snapshot})', '']], /up to index 2\. No record.*\n.*\nCode answer/],
  ['a rewrite counts from 1', 'none-one-all-behind', 'persistence',
    [['push({from,', 'push({from: 1,']], /with "from":1\.\n.*\nCode answer restore/],
  ['a record is restored as the snapshot', 'replaced-behind', 'persistence',
    [['state.snapshot = snapshot', 'state.snapshot = record']], /not its record.*\nCode restore/],
  ['takeSnapshot resets the log', 'take-1', 'compaction',
    [[DISCARD, 'state.log.resetTo(index, lastIncludedTerm);']], /resetTo.*\nCode takeSnapshot/],
  ['takeSnapshot moves lastApplied', 'take-1', 'compaction',
    [[DISCARD, `${DISCARD} state.lastApplied = index;`]], /as they are\?\nCode takeSnapshot/],
  ['takeSnapshot wraps the data', 'replaced-behind', 'compaction',
    [['index, lastIncludedTerm, data}', 'index, lastIncludedTerm, data: [data]}']],
    /held that data already.*\nCode takeSnapshot/],
  ['the request wraps the data', 'needs-1', 'compaction',
    [['...snapshot}', '...snapshot, data: snapshot}']], /^Code installSnapshotFor/m],
  ['the request names the follower', 'needs-1', 'compaction',
    [['leaderId: server.self', 'leaderId: follower']], /^Hint .*server\.self/m],
  ['a request is stored as the snapshot', 'it-wins-an-election-leads-and-passes', 'compaction',
    [['= {lastIncludedIndex, lastIncludedTerm, data}', '= request']],
    /whole request there\?\nCode installSnapshotFor handleInstallSnapshot/],
  ['a long log skips the snapshot', 'install-6', 'compaction',
    [['> state.commitIndex', '> state.log.lastIndex']], /skip only snapshots up to commitIndex/],
  ['nextIndex jumps to the end', 'entries-follow', 'compaction',
    [['lastIncludedIndex + 1', 'state.log.lastIndex + 1']],
    /moved its nextIndex to.*\n.*\nCode receiveInstallSnapshotResults/],
  ['append returns the length', 'discard-8', 'log',
    [['return this.lastIndex;', 'return this.entries.length;']], /your array\.\nCode append/],
  ['lastTerm ignores the snapshot', 'discard-3', 'log', [['?? this.lastIncludedTerm', '?? 0']],
    /^Code lastTerm/m],
  ['entriesFrom ignores the snapshot', 'discard-1', 'log',
    [['slice(this.positionOf(index));', 'slice(index - 1);']], /^Code entriesFrom/m],
  ['a lone server skips entries', 'crowd', 'kv-server',
    [['const outcome = command === null', 'const outcome = !this.waiters.has(index)']],
    /also after a restart/],
  ['a follower skips entries', 'left-by-the-last-leader', 'kv-server',
    [['const outcome = command === null', 'const outcome = !this.waiters.has(index)']],
    /missed the write at index 2.*\n.*\nCode apply/],
  ['an unsaved entry has the command null', 'restored-14', 'persistence',
    [['if (log !== undefined) this.disk.append', 'else if (log !== undefined) this.disk.append']],
    /No record that answer wrote then has it.*\n.*\nCode answer$/m],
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
