/**
 * Histories that give docs/rules.md a sample of the checks that no mutant reaches.
 *
 * In the mutants' runs, other rules break first.
 * Read next: ../../protocols/raft/checks/history.ts.
 */
import {followerLog} from '../../../../harness/protocols/raft/checks/follower-log';
import {Handling} from '../../../../harness/protocols/raft/checks/handling';
import {stateMachineSafety} from '../../../../harness/protocols/raft/checks/state-machine-safety';
import type {KitRuleId} from '../../../../harness/scenario/rules/table';
import {history, historyFor} from '../../protocols/raft/checks/all-checks';
import {apply, changed, entriesOf, send, suffix} from '../../protocols/raft/checks/effects';
import {led, restore} from '../../protocols/raft/checks/snapshot-history';

/** Each story ends by throwing the failure of its rule. */
export const SAMPLE_STORIES: Readonly<Partial<Record<KitRuleId, () => void>>> = {
  'appends-after-a-match'() {
    const handling = new Handling();
    const checks = [handling.begin, followerLog(handling), handling.end];
    const story = historyFor(checks, {logs: {S1: '1 2 2', S2: '1 1'}});
    story.leads('S1', {votesOf: ['S3'], term: 3});
    const request = story.appendEntries('S1', {after: 2});
    const follower = {...story.enters('S2', 3), leaderId: 'S1'};
    story.does('S1', send('S2', request));
    story.handles('S2', 'S1', request, ...story.saved('S2', follower, suffix(3, request.entries)));
  },
  'applies-what-is-committed'() {
    history({logs: {S1: '1'}}).does('S1', apply(1, 1, '1/1'));
  },
  'ignores-earlier-leaders'() {
    const story = history().leads('S1', {votesOf: ['S3']}).appends('S1', 'x');
    const request = story.appendEntries('S1');
    story.does('S1', send('S2', request)).stands('S2', 2);
    story.handles('S2', 'S1', request, ...story.saved('S2', {}, suffix(1, request.entries)));
  },
  'leader-completeness'() {
    const story = history().leads('S1', {votesOf: ['S2']}).appends('S1', 'x');
    story.replicates('S1', ['S2'], 1).appointed('S3', 2);
  },
  'log-changes-by-the-leader'() {
    const story = history().leads('S1', {votesOf: ['S2']});
    story.does('S2', changed({}, suffix(1, entriesOf('1'))));
  },
  'remembers-what-it-synced'() {
    const story = history({logs: {S2: '1 1 2'}}).crashes('S2');
    story.restartsWith('S2', {currentTerm: 2, votedFor: null, log: '1 1'});
  },
  'same-command-at-an-index'() {
    const story = historyFor([stateMachineSafety()], {logs: {S1: '1', S2: '2'}});
    const committed = changed({commitIndex: 1, lastApplied: 1});
    story.does('S1', committed, apply(1, 1, '1/1')).does('S2', committed, apply(1, 2, '1/2'));
  },
  'sends-what-its-role-sends'() {
    const story = history().leads('S1', {votesOf: ['S2']});
    story.does('S2', send('S3', story.appendEntries('S2')));
  },
  'snapshot-never-goes-back'() {
    const story = led();
    story.does('S1', restore(2, story.stateAfter('S1', 2)));
  },
};
