/**
 * The ways in which a link between a leader and a follower behaves in one round of a schedule.
 *
 * Read next: harness/protocols/own-raft/director.ts, which has the verbs.
 */
import type {Director} from '../../harness/protocols/own-raft/director';
import type {ServerId} from '../../harness/raft/messages';

export type Link = (director: Director, leader: ServerId, follower: ServerId) => Promise<void>;

/** Two servers that need more messages than these are in a loop, which the ending finds. */
const MESSAGES_MAX = 20;

export const openLink: Link = (director, leader, follower) =>
  director.exchange(leader, [follower], {messages: MESSAGES_MAX});

/** The request with the most data arrives, and its answer is late. */
const oneWayLink: Link = async (director, leader, follower) => {
  await director.deliverOne(leader, follower, 'longest');
  director.setAside(leader, follower);
  director.setAside(follower, leader);
};

/** The oldest request is answered, and newer ones wait. */
const slowLink: Link = async (director, leader, follower) => {
  await director.deliverOne(leader, follower, 'oldest');
  await director.deliver(follower, leader);
};

/** A heartbeat overtakes the entries. */
const narrowLink: Link = (director, leader, follower) => director.heartbeat(leader, [follower]);

const stalledLink: Link = () => Promise.resolve();

export const FAULTY_LINKS: readonly Link[] = [oneWayLink, slowLink, narrowLink, stalledLink];
