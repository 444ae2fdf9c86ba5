/**
 * Steps that wait until a leader has sent something, whether it does so at once or much later.
 *
 * A story cannot read a message. So it makes a command or a snapshot long, and watches for a
 * message of that length.
 * Promises: a step that does not see its message is reported as missed.
 * Read next: late-requests.ts; late-snapshots.ts.
 */
import type {ServerId} from '../../harness/raft/messages';
import type {HeldMessage} from '../../harness/world/mail';
import {give, numbered} from './story-verbs';
import type {Scene} from './story-verbs';

/** A message without a command or a snapshot is shorter than this. */
export const LONG = 1_000;
/** No usual encoding makes a text this many times as long. */
export const GROWTH = 4;
/** Most leaders have sent an unanswered request again after so many heartbeats. */
const HEARTBEATS_MAX = 12;

export interface Link {
  readonly leader: ServerId;
  readonly follower: ServerId;
}

export interface Wanted {
  /** The report names this if it is never sent. */
  readonly content: string;
  readonly lengthMin: number;
  readonly lengthMax?: number;
}

/** The commands are numbered: a1, a2 and so on. */
export interface Batch {
  readonly name: string;
  readonly count: number;
}

export const S1_TO_S2: Link = {leader: 'S1', follower: 'S2'};
export const S1_TO_S3: Link = {leader: 'S1', follower: 'S3'};

export function padded(name: string, length = LONG): string {
  return `${name}, a long command `.padEnd(length, '.');
}

/**
 * Runs the leader's clock until a message of the wanted length is held for the follower.
 *
 * Short messages and their answers arrive meanwhile, because some leaders send again only when
 * they learn what the follower lacks.
 * @returns a list of that message, which stays held. It is empty if none was sent.
 */
export async function awaitLongMessage(
  {cluster, director}: Scene, {leader, follower}: Link, wanted: Wanted,
): Promise<readonly HeldMessage[]> {
  const {content, lengthMin, lengthMax = Infinity} = wanted;
  const findWanted = (): HeldMessage | undefined => director.heldMail(leader, follower)
    .find(({message}) => message.length >= lengthMin && message.length < lengthMax);
  const isOver = (): boolean => findWanted() !== undefined || !cluster.leads(leader);
  const olderAnswers = new Set(director.heldMail(follower, leader));
  for (let beats = 0; beats < HEARTBEATS_MAX && !isOver(); beats++) {
    await director.runClocks([leader], cluster.timing.heartbeatIntervalMs, isOver);
    if (isOver()) break;
    const mail = director.heldMail(leader, follower);
    await director.deliverThese(mail.filter(({message}) => message.length < LONG));
    const answers = director.heldMail(follower, leader);
    await director.deliverThese(answers.filter(answer => !olderAnswers.has(answer)));
  }
  const found = findWanted();
  const hasCrashed = !cluster.view(leader).isUp;
  director.needs(found !== undefined || hasCrashed, `make ${leader} send ${follower} ${content}`);
  return found === undefined ? [] : [found];
}

export interface Sent {
  readonly index: number;
  /** This is all held mail to the follower. One of the messages has the command. */
  readonly mail: readonly HeldMessage[];
}

/** Gives the leader a command, and waits until it is on its way. It must be the longest so far. */
export async function sendCommand(scene: Scene, link: Link, command: string): Promise<Sent> {
  const index = await give(scene, link.leader, [command]);
  await awaitLongMessage(scene, link, {content: 'a new command', lengthMin: command.length});
  return {index, mail: scene.director.heldMail(link.leader, link.follower)};
}

/** The follower gets a new command, and its answer stays held. */
export async function storeCommand(scene: Scene, link: Link, command: string): Promise<Sent> {
  const sent = await sendCommand(scene, link, command);
  await scene.director.deliverThese(sent.mail);
  return sent;
}

/** Gives the leader so many commands, and waits until the last is on its way. Only it is long. */
export async function sendCommands(
  scene: Scene, link: Link, {name, count}: Batch,
): Promise<number> {
  await give(scene, link.leader, numbered(name, count - 1));
  const {index} = await sendCommand(scene, link, padded(`${name}${count}`));
  return index;
}

/** Like sendCommands, but the follower gets them all, and the leader gets its answers. */
export async function replicateCommands(scene: Scene, link: Link, batch: Batch): Promise<number> {
  const index = await sendCommands(scene, link, batch);
  await scene.director.replicate(link.leader, [link.follower]);
  return index;
}

/** The follower's held answers let the leader commit an index. The follower is not told of that. */
export async function commitByAnswers(
  {cluster, director}: Scene, {leader, follower}: Link, index: number,
): Promise<void> {
  const hasApplied = (): boolean => cluster.lastApplied(leader) >= index;
  await director.deliver(follower, leader);
  // A server may apply from a timer.
  const durationMs = HEARTBEATS_MAX * cluster.timing.heartbeatIntervalMs;
  if (!hasApplied()) await director.runClocks([leader], durationMs, hasApplied);
  director.needs(hasApplied(), `make ${leader} apply a command after the answer of ${follower}`);
}
