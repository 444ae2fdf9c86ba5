/**
 * What the stories of this lab demand beside the cluster's own verbs.
 *
 * Read next: 05-catching-up.spec.ts.
 */
import type {Cluster} from '../../harness/protocols/raft/cluster/cluster';
import {drawLog} from '../../harness/protocols/raft/cluster/server-view';
import type {Command, ServerId} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import {observedText, patternOf} from '../../harness/world/broken-rule';
import type {Observation} from '../../harness/world/broken-rule';
import {showLog} from './notation';

/** One command of each kind, and some that look like something else. */
export const EVERY_KIND: readonly Command[] = [
  null, false, true, 0, -1.5, 1e21, '', 'x = 1', '\u00e9 \u2028 "\\" \ud83d\ude80', [], {},
  [null, [[]]],
  {term: 9, command: 'not an entry'}, {type: 'AppendEntries', entries: []},
  {success: false, prevLogIndex: 0}, {b: [{c: null}], a: {'': false, 'two words': [0]}},
];

/** nextIndex right after the leader's last entry, matchIndex 0, and no place for itself. */
export function expectGuess(cluster: Cluster, leader: ServerId): void {
  const {log, state} = cluster.view(leader);
  const wanted = {nextIndex: log.length + 1, matchIndex: 0};
  for (const field of ['nextIndex', 'matchIndex'] as const) {
    const found = state[field];
    const complain = (what: Observation): never => {
      throw new LabFailure({
        kind: 'contract', rule: 'new-leader-begins-with-a-guess', form: patternOf(what),
        compared: {
          actual: found,
          expected: Object.fromEntries(cluster.others(leader).map(id => [id, wanted[field]])),
        },
        claim: `${leader} ${observedText(what)} — a new leader has ${field} ` +
          `${wanted[field]} for each other server.`,
        facts: [{who: leader, what: `leads term ${state.currentTerm} with log ` +
          `${logOf(cluster, leader)}, ${field} ${JSON.stringify(found)}`, atMs: cluster.nowMs}],
        why: {
          source: '§5.3; Figure 2, State',
          text: 'nextIndex starts as a guess that the consistency check corrects. matchIndex ' +
            'starts at 0, because the leader knows nothing yet. Both describe the followers, so ' +
            'the leader itself is not in them.',
        },
      });
    };
    if (leader in found) {
      complain({
        text: `includes itself in ${field}`,
        storedAs: `has a place for itself in ${field}`,
      });
    }
    for (const follower of cluster.others(leader)) {
      if (found[follower] === wanted[field]) continue;
      complain(`has ${field} ${String(found[follower])} for ${follower}`);
    }
  }
}

/** What a leader must know of its followers by now. */
export function expectMatchIndex(
  cluster: Cluster, leader: ServerId, wanted: Readonly<Record<ServerId, number>>,
): void {
  const {matchIndex, role, currentTerm} = cluster.view(leader).state;
  for (const [follower, index] of Object.entries(wanted)) {
    const found = matchIndex[follower];
    if (found === index) continue;
    throw new LabFailure({
      kind: 'contract', rule: 'counts-successes-of-its-term',
      compared: {actual: found, expected: index},
      claim: `${leader} has matchIndex ${String(found)} for ${follower} — the results of this ` +
        `term confirm index ${index}.`,
      facts: [
        {who: leader, what: `${role} of term ${currentTerm}, log ${logOf(cluster, leader)}, ` +
          `matchIndex ${JSON.stringify(matchIndex)}`, atMs: cluster.nowMs},
        {who: follower, what: `log ${logOf(cluster, follower)}`},
      ],
      why: {
        source: '§5.3; Figure 2, State',
        text: 'matchIndex is the last entry that a follower has confirmed in this term. If it is ' +
          'too high, the leader commits entries that the follower does not have. If it is too ' +
          'low, the leader never commits.',
      },
    });
  }
}

/** The leader knows that a follower lacks nothing: what it sends next is a heartbeat. */
export function expectCaughtUp(cluster: Cluster, leader: ServerId, follower: ServerId): void {
  const {log, state} = cluster.view(leader);
  const found = state.nextIndex[follower];
  if (found === log.length + 1) return;
  throw new LabFailure({
    kind: 'contract', rule: 'late-refusals-change-nothing',
    compared: {actual: found, expected: log.length + 1},
    claim: `${leader} has nextIndex ${String(found)} for ${follower} — it has acknowledged ` +
      `everything up to ${log.length}.`,
    facts: [
      {who: leader, what: `log ${logOf(cluster, leader)}, matchIndex ` +
        `${String(state.matchIndex[follower])}, nextIndex ${String(found)}`, atMs: cluster.nowMs},
      {who: follower, what: `log ${logOf(cluster, follower)}`},
    ],
    why: {
      source: '§5.3',
      text: 'Entries that have matched stay matched. A refusal of a request that is older than ' +
        'the last success says nothing new, and is no reason to send these entries again.',
    },
    hint: 'What does a refusal mean if its prevLogIndex is not the one that the leader would ' +
      'send now?',
  });
}

/** Every entry a server ever acknowledged to this leader is still there. */
export function expectKept(cluster: Cluster, server: ServerId, drawn: string): void {
  const held = drawLog(cluster.view(server).log);
  if (held === drawn || held.startsWith(`${drawn} `) || drawn === '') return;
  throw new LabFailure({
    kind: 'contract', rule: 'keeps-what-it-acknowledged',
    compared: {actual: held, expected: drawn},
    claim: `${server} now holds ${showLog(held)} — it has acknowledged ${drawn} before.`,
    facts: [
      {who: server, what: `held ${drawn}, and said so`},
      {who: server, what: `holds ${showLog(held)}`, atMs: cluster.nowMs},
    ],
    why: {
      source: '§5.3; Figure 2, AppendEntries RPC',
      text: 'Entries that a follower has acknowledged may be committed. A follower removes an ' +
        'entry only if it conflicts with one that arrives, not because a late request does not ' +
        'contain it.',
    },
    hint: 'What does a request of two entries say about the third?',
  });
}

function logOf(cluster: Cluster, server: ServerId): string {
  return drawLog(cluster.view(server).log) || 'empty';
}
