/**
 * How a row of the receiver's tables is judged: S1 leads and has applied all of its log, S3 is sent
 * a snapshot of it.
 *
 * Promises: what Figure 13 leaves open passes either way. A request of an earlier term is refused
 * or ignored. Where the follower holds the snapshot's last entry, it may take the snapshot for its
 * own at once, or only learn that it is good up to there.
 * Read next: b-02-receiver.spec.ts.
 */
import {drawLog, hasApplied} from '../../harness/protocols/raft/cluster/server-view';
import type {ServerView} from '../../harness/protocols/raft/cluster/server-view';
import type {SentMessage} from '../../harness/cluster/message-pattern';
import type {InstallSnapshotResults} from '../../harness/raft/messages';
import type {Role} from '../../harness/raft/state';
import {LabFailure, inThePast} from '../../harness/scenario';
import type {Because, Past, Row, Scene} from '../../harness/scenario';
import {observedText, patternOf} from '../../harness/world/broken-rule';
import type {Observation} from '../../harness/world/broken-rule';
import type {Fact, FailureParts, RuleId} from '../../harness/world/lab-failure';
import {giveLog, lead, placeOf, SENT_BEFORE, snapshotOf} from './b-scene';
import type {InstallSnapshot} from './b-scene';

const LEADER = 'S1';
const FOLLOWER = 'S3';
/** What S1 holds, all of it committed and applied. */
const LEADERS_LOG = '1 1 3 3 3 3';

export interface InstallCase extends Row {
  /** What S3 holds, and how much of that it knows to be committed. */
  readonly log: string;
  readonly commitIndex: number;
  /** The last entry of the snapshot: '4/3'. */
  readonly snapshot: string;
  /** What S3 must hold behind it afterwards. */
  readonly keeps: string;
  /** Whether its state machine is given the snapshot; 'may': by the snapshot or by the log. */
  readonly restores: 'must' | 'may' | 'never';
  /** A past of S3, once it has its log. */
  readonly meanwhile?: (scene: Scene) => Promise<unknown>;
}

/** S3 has a snapshot already: its own of what it has applied, or an earlier one of S1. */
export function installPasts(row: InstallCase): readonly Past<Scene, InstallCase>[] {
  const {commitIndex, snapshot} = row;
  if (commitIndex === 0 && placeOf(snapshot).index === 1) return [];
  return [commitIndex > 0 ? {
    told: `${FOLLOWER} had taken a snapshot up to index ${commitIndex}`,
    row: {...row, meanwhile: ({cluster}) => cluster.takeSnapshot(FOLLOWER, commitIndex)},
  } : {
    told: `${FOLLOWER} had installed a snapshot up to index 2`,
    row: {
      ...row,
      meanwhile: scene => scene.cluster.receive(FOLLOWER, LEADER, snapshotOf(scene, LEADER, 2)),
    },
  }];
}

/** Sets the scene of a row, sends S3 the snapshot, and judges what it made of it. */
export async function expectInstalled(scene: Scene, row: InstallCase): Promise<void> {
  const {cluster} = scene;
  await leadAlone(scene);
  const {log, commitIndex} = row;
  await giveLog(scene, FOLLOWER, {like: LEADER, log, commitIndex});
  cluster.expectCommitIndex(FOLLOWER, commitIndex, SENT_BEFORE);
  await inThePast(() => row.meanwhile?.(scene));
  const snapshot = snapshotOf(scene, LEADER, placeOf(row.snapshot).index);
  const path = describePath(cluster.view(FOLLOWER), snapshot);
  const sent = await cluster.receive(FOLLOWER, LEADER, snapshot);
  const complain = complaintsOf(scene, row, `held ${showLog(log)}, commitIndex ${commitIndex}`);
  expectResults(sent, snapshot, complain);
  expectLog(scene, row, complain);
  expectStateMachine(scene, row, complain);
  expectRestored(cluster.view(FOLLOWER), path, complain);
}

/** Says which of the three cases of Figure 13 this snapshot is for the follower. */
function describePath({state, log}: ServerView, snapshot: InstallSnapshot): string {
  const {lastIncludedIndex: index, lastIncludedTerm: term} = snapshot;
  if (index <= state.commitIndex) return `${FOLLOWER} knew that index ${index} is committed`;
  const has = log[index - 1]?.term === term ? 'already had' : 'did not have';
  return `The log of ${FOLLOWER} ${has} the snapshot's last entry, ${index}/${term}`;
}

/** S1 brings its log about with S2's help; whatever it sends S3 is held back. */
async function leadAlone(scene: Scene): Promise<void> {
  scene.cluster.hold({to: FOLLOWER});
  await lead(scene, LEADER, LEADERS_LOG);
}

type Complain = (
  rule: RuleId, what: Observation, why: Because,
  more?: Pick<FailureParts, 'hint' | 'origin' | 'compared'>,
) => never;

function complaintsOf(
  {cluster}: Scene, {snapshot}: {readonly snapshot: string},
  before: string, sender = LEADER,
): Complain {
  return (rule, what, why, more) => {
    const {state, log} = cluster.view(FOLLOWER);
    const facts: Fact[] = [
      {who: FOLLOWER, what: before},
      {who: sender, what: `sent InstallSnapshot lastIncluded=${snapshot}`},
      {who: FOLLOWER, atMs: cluster.nowMs, what: `${state.role} of term ${state.currentTerm}, ` +
        `lastIncludedIndex ${state.lastIncludedIndex}, commitIndex ${state.commitIndex}, ` +
        `lastApplied ${state.lastApplied}, log up to index ${log.length}`},
    ];
    throw new LabFailure({
      kind: 'contract', rule, form: patternOf(what), isOfRow: true,
      claim: `${FOLLOWER} ${observedText(what)} — it had just received a snapshot up to entry ` +
        `${snapshot} from ${sender}.`,
      facts, why, ...more,
    });
  };
}

function resultsIn(sent: readonly SentMessage[]): InstallSnapshotResults | undefined {
  return sent.map(({message}) => message)
    .find((message): message is InstallSnapshotResults & {type: 'InstallSnapshotResults'} =>
      message.type === 'InstallSnapshotResults');
}

function expectResults(
  sent: readonly SentMessage[], {term, lastIncludedIndex}: InstallSnapshot, complain: Complain,
): void {
  const results = resultsIn(sent);
  if (results === undefined) return complain('answers-a-snapshot',
    'did not answer an InstallSnapshot', ANSWERS);
  if (results.term !== term) {
    complain('answers-a-snapshot-in-its-term',
      `answered an InstallSnapshot of term ${term} with term ${results.term}`, ANSWERS,
      {compared: {actual: results.term, expected: term}});
  }
  if (results.lastIncludedIndex !== lastIncludedIndex) {
    complain('confirms-the-snapshot',
      `answered lastIncludedIndex ${results.lastIncludedIndex} to a snapshot up to ` +
      `index ${lastIncludedIndex}`, ANSWERS,
      {compared: {actual: results.lastIncludedIndex, expected: lastIncludedIndex}});
  }
}

const ANSWERS: Because = {
  source: 'Figure 13, "Results"',
  text: 'Without results, or with results for another snapshot, the leader does not learn that ' +
    'this one has arrived. It sends the whole snapshot again.',
};

function expectLog({cluster}: Scene, row: InstallCase, complain: Complain): void {
  const {index, term} = placeOf(row.snapshot);
  const {log} = cluster.view(FOLLOWER);
  const held = log[index - 1]?.term;
  if (held !== term) {
    const wanted = `must have entry ${row.snapshot} now`;
    const found = held === undefined ? `its log ends at index ${log.length}`
      : `holds ${index}/${held}`;
    complain('has-the-last-included-entry',
      {text: `${wanted}, but ${found}`, storedAs: `${wanted}, and ${found}`}, COVERED,
      {compared: {actual: held, expected: term}});
  }
  const behind = drawLog(log.slice(index));
  if (behind === row.keeps) return;
  const compared = {actual: behind, expected: row.keeps};
  complain('keeps-what-follows-the-snapshot', {
    text: `holds ${showLog(behind)} after the snapshot, but must hold ${showLog(row.keeps)}`,
    storedAs: `must hold ${showLog(row.keeps)} behind the snapshot, and holds ${showLog(behind)}`,
  },
    row.keeps === '' ? CONFLICTS : KEEPS,
    row.keeps === '' ? {compared} : {
      compared,
      hint: 'Does your code discard the whole log without looking at the entry at ' +
        'lastIncludedIndex (Figure 13)?',
    });
}

const COVERED: Because = {
  source: '§7; Figure 13, step 7',
  text: 'The snapshot replaces the leader\'s log up to its last entry, and all of that is ' +
    'committed. The entries that the follower has instead were never committed, so it discards ' +
    'its whole log.',
};
const CONFLICTS: Because = {
  source: '§7; Figure 13, steps 6 and 7',
  text: 'This log does not contain the snapshot\'s last entry, so it differs from the leader\'s. ' +
    'The entries after that index are not the leader\'s either.',
};
const KEEPS: Because = {
  source: 'Figure 13, step 6',
  text: 'This log contains the snapshot\'s last entry, so the entries after it are still valid. ' +
    'The snapshot may have been sent long ago, and the leader may have counted this server for ' +
    'the entries after it.',
};

function expectStateMachine({cluster}: Scene, row: InstallCase, complain: Complain): void {
  const view = cluster.view(FOLLOWER);
  const {commitIndex, lastApplied} = view.state;
  const {index} = placeOf(row.snapshot);
  if (row.restores === 'never' && view.restoredIndex !== 0) {
    complain('service-never-goes-back',
      `gave its state machine a snapshot up to index ${view.restoredIndex}`, BACKWARDS);
  }
  const least = row.restores === 'must' ? index : row.commitIndex;
  const most = Math.max(index, row.commitIndex);
  for (const [name, found] of Object.entries({commitIndex, lastApplied})) {
    if (found >= least && found <= most) continue;
    const right = least === most ? `${least}` : `${least} or ${most}`;
    complain('applies-the-snapshot', {
      text: `has ${name} ${found}, but it must be ${right}`,
      storedAs: `has ${name} ${found}, and it must be ${right}`,
    }, found < least ? APPLIED : BACKWARDS);
  }
}

function expectRestored(view: ServerView, path: string, complain: Complain): void {
  const {lastApplied} = view.state;
  if (hasApplied(view, lastApplied) || lastApplied === 0) return;
  const gap = `lastApplied ${lastApplied}, but its state machine has not reached that index`;
  complain('last-applied-is-true',
    {text: `has ${gap}`, storedAs: `says ${gap}`}, SKIPPED, {
      origin: {
        text: `${path}. In that case, your handleInstallSnapshot moved lastApplied to ` +
          `${lastApplied}, but the state machine got no snapshot up to there.`,
        functions: ['compaction.handleInstallSnapshot'],
      },
    });
}

const APPLIED: Because = {
  source: '§7, Figure 12; Figure 13, step 8',
  text: 'The entries that a snapshot replaces are committed, and they are applied as soon as the ' +
    'state machine has the snapshot. They are no longer in the log: a server with a lower ' +
    'lastApplied waits for them forever.',
};
const SKIPPED: Because = {
  source: '§7, Figure 12; Figure 13, step 8',
  text: 'No entry up to lastApplied is applied again. If the state machine does not get the ' +
    'snapshot, it lacks all those commands.',
};
const BACKWARDS: Because = {
  source: '§7; Figure 13',
  text: 'A snapshot that contains nothing new changes neither commitIndex nor the state machine, ' +
    'because clients may have seen what was applied since.',
};

export interface SenderCase extends Row {
  /** What S3 is when the snapshot arrives, and in which term. */
  readonly role: Role;
  readonly currentTerm: number;
  /** The term of the snapshot's sender. */
  readonly term: number;
  /** 'leader': S3 follows it; 'replaced': it has no say. */
  readonly sender: 'leader' | 'replaced';
  /** The last entry of the snapshot; S3 knows index 2 to be committed. */
  readonly snapshot: string;
}

/** Brings S3 into a role and a term, sends it a snapshot, and looks at what it is then. */
export async function expectHeard(scene: Scene, row: SenderCase): Promise<void> {
  const {cluster} = scene;
  const {role, currentTerm, term, snapshot} = row;
  await leadAlone(scene);
  // Whoever leads after S1 has all that S1 has committed (Leader Completeness).
  const log = role === 'leader' ? LEADERS_LOG : '1 1 3';
  await giveLog(scene, FOLLOWER, {like: LEADER, log, commitIndex: 2, term: 3});
  if (role === 'candidate') await cluster.nominate(FOLLOWER, {term: currentTerm});
  if (role === 'leader') await cluster.appoint(FOLLOWER, {term: currentTerm});
  const before = cluster.view(FOLLOWER).state;
  const sent = await cluster.receive(FOLLOWER, 'S2', {
    ...snapshotOf(scene, LEADER, placeOf(snapshot).index), term, leaderId: 'S2',
  });
  const was = `was ${role} of term ${before.currentTerm} when a snapshot of term ${term} arrived`;
  const complain = complaintsOf(scene, row, was, 'S2');
  const {state} = cluster.view(FOLLOWER);
  const isTimerNew = state.electionTimerResets > before.electionTimerResets;
  const results = resultsIn(sent);
  if (row.sender === 'leader') {
    const hasTaken = (results?.lastIncludedIndex ?? 0) > 0 ||
      state.commitIndex !== before.commitIndex ||
      state.lastIncludedIndex !== before.lastIncludedIndex;
    return expectFollowing(state, {term, hasTaken, isTimerNew}, complain);
  }
  if (isTimerNew) complain('replaced-leader-resets-no-timer', 'reset its election timer', REPLACED);
  if (state.role !== role || state.leaderId !== before.leaderId) {
    complain('follows-no-replaced-leader',
      `is ${state.role} and follows ${state.leaderId ?? 'nobody'}`, REPLACED);
  }
  if (results !== undefined) expectRefusal(results, state.currentTerm, complain);
}

interface Heard {
  readonly term: number;
  /** If the follower took nothing from the snapshot, the network might as well have lost it. */
  readonly hasTaken: boolean;
  readonly isTimerNew: boolean;
}

const NOT_FOLLOWING: RuleId = 'follows-who-sends-a-snapshot';

function expectFollowing(
  state: ServerView['state'], {term, hasTaken, isTimerNew}: Heard, complain: Complain,
): void {
  const {role: now, currentTerm: entered, leaderId} = state;
  if (now !== 'follower') complain(NOT_FOLLOWING, {
    text: `is a ${now}, but it must be a follower`,
    storedAs: `is ${now}, and it must be follower`,
  }, FOLLOWS);
  if (entered < term && !hasTaken) {
    complain(NOT_FOLLOWING, `stayed in term ${entered}, but it must follow S2 in term ${term}`,
      FOLLOWS);
  }
  if (entered !== term) complain('enters-the-term-of-a-snapshot', {
    text: `is in term ${entered}, but it must be in term ${term}`,
    storedAs: `is in term ${entered}, and it must be ${term}`,
  }, FOLLOWS);
  if (leaderId !== 'S2') complain('knows-who-sent-the-snapshot', {
    text: `has leaderId ${leaderId}, but it must be S2`,
    storedAs: `has leaderId ${leaderId}, and it must be S2`,
  }, FOLLOWS);
  if (!isTimerNew) complain('snapshot-resets-the-timer', {
    text: 'did not reset its election timer',
    storedAs: 'let its election timer run, and must reset it',
  }, FOLLOWS);
}

function expectRefusal(results: InstallSnapshotResults, term: number, complain: Complain): void {
  if (results.term !== term) {
    complain('answers-a-replaced-leader-in-its-term', {
      text: `answered with term ${results.term}, but its currentTerm is ${term}`,
      storedAs: `answered with term ${results.term}, and is in term ${term}`,
    }, REPLACED);
  }
  if (results.lastIncludedIndex === 0) return;
  const refused = `refused a snapshot with lastIncludedIndex ${results.lastIncludedIndex}`;
  complain('refuses-snapshots-of-a-replaced-leader', {
    text: `${refused}, but it must be 0`,
    storedAs: `${refused}, and it must be 0`,
  }, REFUSED);
}

const REFUSED: Because = {
  source: '§5.1; harness/raft/messages.ts',
  text: 'Results carry the receiver\'s term. The server that sent the snapshot in an earlier ' +
    'term may lead that term by now. It would take an index other than 0 as a confirmation of ' +
    'entries that this server never stored.',
};

const FOLLOWS: Because = {
  source: '§5.2, §7; Figure 2, "Rules for Servers"',
  text: 'Only the leader of a term sends snapshots in it. So InstallSnapshot counts like ' +
    'AppendEntries: the receiver becomes a follower of the sender, and resets its election timer.',
};
const REPLACED: Because = {
  source: '§5.1; Figure 13, step 1',
  text: 'The sender does not know yet that it was replaced. Its snapshot must not reset an ' +
    'election timer, and no server follows it. A refusal tells it the later term.',
};

function showLog(drawn: string): string {
  return drawn === '' ? 'nothing' : drawn;
}
