/**
 * Leads a drawn story to a moment at which one idea of a lab decides what happens next.
 *
 * Promises: these work on any code. Each returns the facts that the picture does not show, or
 * undefined if the code took another way.
 * Read next: ideas.ts; harness/tutor/quiz/draw-moment.ts, which is the director.
 */
import type {SentMessage} from '../../../cluster/message-pattern';
import {elects, needsOf} from '../../../scenario/labs';
import type {ServerRow} from '../../../scenario/outcome';
import type {Director} from '../../../scenario/quiz-idea';
import {storyActOf} from '../stories/raft-acts';

const [ACTS_LEAST, ACTS_MOST] = [3, 14] as const;
/** The probability that a message arrives in one round. */
const ARRIVES = 0.6;
const MOSTLY = 0.85;
/** A ticker rings several times before anything is due. */
const RINGS_MOST = 6;

/** Leaders have just been given commands, and some of their messages have arrived. */
export async function replicating(director: Director): Promise<string> {
  await wander(director);
  const first = director.sent.length;
  for (const {id} of leadersIn(director)) await replicate(director, id, 1);
  await deliverSome(director, first, director.chance.between(0, 3));
  await director.wander(director.chance.between(0, 2));
  return '';
}

/** One or two servers have just started elections. */
export async function electing(director: Director): Promise<string> {
  const {chance} = director;
  await wander(director);
  const first = director.sent.length;
  const able = director.rows().filter(({role}) => role === 'follower' || role === 'candidate');
  for (const {id} of chance.shuffle(able).slice(0, chance.between(1, 2))) await stand(director, id);
  await deliverSome(director, first, chance.between(0, 1));
  return '';
}

/** The same, and the votes are on their way back. */
export async function counting(director: Director): Promise<string> {
  const {chance} = director;
  await electing(director);
  await director.deliver(({message}) => message.type === 'RequestVote' && chance.happens(MOSTLY));
  await director.deliver(({message}) =>
    message.type === 'RequestVoteResults' && chance.happens(1 - MOSTLY));
  return '';
}

/** A leader waits for answers, often about entries of earlier terms only (Figure 8). */
export async function committing(director: Director): Promise<string> {
  const {chance} = director;
  await lead(director);
  await director.deliver(one => isRequest(one) && chance.happens(MOSTLY));
  return '';
}

/** A leader has committed entries, and tells followers that do not all have them. */
export async function learning(director: Director): Promise<string> {
  const {chance} = director;
  const leader = await lead(director);
  await replicate(director, leader, 1);
  await deliverSome(director, 0, 3);
  for (let left = chance.between(1, 2); left > 0; left--) {
    await replicate(director, leader, chance.between(0, 1));
    await director.deliver(one => chance.happens(isRequest(one) ? 1 - ARRIVES : MOSTLY));
  }
  return '';
}

/** A leader has one read waiting. Answers of this round and of earlier ones are on their way. */
export async function reading(director: Director): Promise<string | undefined> {
  const {chance} = director;
  const leader = await elect(director);
  const isNewLeader = chance.happens(0.25);
  if (!isNewLeader && !await settleWithOldAnswers(director, leader)) return undefined;
  if (chance.happens(0.25)) {
    await stand(director, chance.pick(director.rows().filter(({id}) => id !== leader)).id);
  }
  const round = director.sent.findLast(one => one.from === leader && isRequest(one))?.message;
  const answered = director.answeredCalls();
  await askForRead(director, leader);
  await director.deliver(one => one.from === leader && chance.happens(MOSTLY));
  if (director.answeredCalls() > answered || round === undefined) return undefined;
  const carried = 'round' in round ? `round ${String(round.round)}` : 'no round';
  return `A client has just asked ${leader} for a read, and ${leader} has received nothing ` +
    `since. Its last request before the read carried ${carried}.`;
}

/** A leader has entries and heartbeats under way, and more entries wait. */
export async function gathering(director: Director): Promise<string | undefined> {
  const {chance} = director;
  const leader = await elect(director);
  await director.play({kind: 'pass', ms: 5});
  await submit(director, leader, chance.between(0, 2));
  await director.play({kind: 'pass', ms: 5});
  const first = director.sent.length;
  await submit(director, leader, 1);
  const request = director.sent[first]?.message;
  if (request?.type !== 'AppendEntries' || request.entries.length !== 1) return undefined;
  if (director.sent.length - first !== director.rows().length - 1) return undefined;
  await ringUntilSent(director, leader);
  await submit(director, leader, chance.between(1, 2));
  for (const isEmpty of chance.shuffle([true, false])) {
    await director.deliver(({message}) => message.type === 'AppendEntries' &&
      (message.entries.length === 0) === isEmpty && chance.happens(MOSTLY));
  }
  return `${leader} has sent entry ${request.prevLogIndex + 1} to every follower, and has ` +
    'received nothing since. rpcTimeoutMs has not passed yet.';
}

/** A follower was cut off, and the leader's log no longer has the entries that it lacks. */
export async function catchingUp(director: Director): Promise<string | undefined> {
  const {chance} = director;
  const [leader] = leadersIn(director);
  const behind = chance.pick(director.rows().filter(({id}) => id !== leader?.id)).id;
  if (leader === undefined) return undefined;
  const link = {from: leader.id, server: behind};
  await director.play({kind: 'cut', ...link});
  await submit(director, leader.id, chance.between(3, 5));
  await director.play({kind: 'pass', ms: 5});
  await director.play({kind: 'heal', ...link});
  const first = director.sent.length;
  const snapshots = (): number =>
    director.sent.slice(first).filter(({message}) => message.type === 'InstallSnapshot').length;
  for (let left = RINGS_MOST; left > 0 && snapshots() === 0; left--) {
    await ringUntilSent(director, leader.id);
    await director.deliver(({from, to}) => from !== behind && to !== behind);
  }
  return '';
}

/** Any moment of servers that have timers. */
export function anyMoment(director: Director): Promise<string> {
  return director.chance.happens(0.6) ? replicating(director) : electing(director);
}

/**
 * Logs say which terms have been, and a server whose log is empty has not heard of them. So that no
 * term has a second leader, all hear of a new one first.
 */
async function wander(director: Director): Promise<void> {
  const rows = director.rows();
  const latest = Math.max(...rows.map(({currentTerm = 0}) => currentTerm));
  const first = rows.find(({currentTerm}) => currentTerm === latest);
  if (elects({number: director.lab}) && latest > 0 && first?.role === 'follower') {
    await stand(director, first.id);
    await director.deliver(() => true);
  }
  await director.wander(director.chance.between(ACTS_LEAST, ACTS_MOST));
}

/** Lab 4: the server with the best log leads a new term, and replicates for a while. */
async function lead(director: Director): Promise<string> {
  const {chance} = director;
  const [best, ...voters] = director.rows().toSorted((a, b) => logRank(b) - logRank(a));
  const term = Math.max(...director.rows().map(({currentTerm = 0}) => currentTerm)) + 1;
  const server = best!.id;
  await director.play(storyActOf({kind: 'win', server, term, votes: voters.map(({id}) => id)}));
  for (let left = chance.between(1, 3); left > 0; left--) {
    await deliverSome(director, 0, 1);
    await replicate(director, server, chance.happens(0.55) ? 1 : 0);
  }
  return server;
}

/** Orders logs as §5.4.1 does. Those of a quiz are short. */
function logRank({log = ''}: ServerRow): number {
  const terms = log.match(/\d+/g) ?? [];
  return 100 * Number(terms.at(-1) ?? 0) + terms.length;
}

/** Only the election's own messages arrive. */
async function elect(director: Director): Promise<string> {
  const {id} = director.chance.pick(director.rows());
  await stand(director, id);
  await director.deliver(({message}) => message.type === 'RequestVote');
  await director.deliver(({message}) => message.type === 'RequestVoteResults');
  return id;
}

/** Usually one read is done, and answers of its round are still on their way. */
async function settleWithOldAnswers(director: Director, leader: string): Promise<boolean> {
  const {chance} = director;
  await director.play({kind: 'pass', ms: 5});
  await submit(director, leader, chance.between(0, 2));
  await director.play({kind: 'pass', ms: 5});
  if (chance.happens(0.7)) {
    const answered = director.answeredCalls();
    await askForRead(director, leader);
    await director.play({kind: 'pass', ms: 5});
    if (director.answeredCalls() === answered) return false;
  }
  await ringUntilSent(director, leader);
  await director.deliver(one => isRequest(one) && chance.happens(MOSTLY));
  return true;
}

/** Some designs begin a round only with the next heartbeat. */
async function askForRead(director: Director, server: string): Promise<void> {
  const {length} = director.sent;
  await director.play({kind: 'call', server, method: 'read', arguments: '{}'});
  if (director.sent.length === length) await ringUntilSent(director, server);
}

async function ringUntilSent(director: Director, server: string): Promise<void> {
  const {length} = director.sent;
  for (let left = RINGS_MOST; left > 0 && director.sent.length === length; left--) {
    await director.play({kind: 'ring', server});
  }
}

async function replicate(director: Director, server: string, commands: number): Promise<void> {
  await submit(director, server, commands);
  if (needsOf(director.lab).time === 'tests') {
    await director.play(storyActOf({kind: 'replicate', server}));
  }
}

async function submit(director: Director, server: string, count: number): Promise<void> {
  for (let n = 0; n < count; n++) {
    const command = `x${director.sent.length + n}`;
    await director.play(storyActOf({kind: 'submit', server, command}));
  }
}

/** Messages from number `first` on arrive by chance, so that their results are under way. */
async function deliverSome(director: Director, first: number, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    await director.deliver(one =>
      director.sent.indexOf(one) >= first && director.chance.happens(ARRIVES));
  }
}

function stand(director: Director, server: string): Promise<void> {
  return director.play(storyActOf({kind: 'stand', server}));
}

function leadersIn(director: Director): readonly ServerRow[] {
  return director.rows().filter(({role}) => role === 'leader');
}

function isRequest({message}: SentMessage): boolean {
  return message.type === 'AppendEntries';
}
