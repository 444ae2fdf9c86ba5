/**
 * The lectures in teaching order, with their titles and summaries.
 *
 * Read next: lectures.ts.
 */

export interface SyllabusEntry {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  /** The default is Raft. */
  readonly protocol?: string;
  /** The gallery draws this view at the first step whose caption has these words. */
  readonly cover: {readonly view: 'ring' | 'grid'; readonly caption: string};
  /** Students build the lecture's subject in this lab or part: '5', '7a'. */
  readonly unit: string;
  /** The lecture explains this rule of the model. */
  readonly modelRule?: string;
}

export interface Chapter {
  readonly heading: string;
  readonly entries: readonly SyllabusEntry[];
}

/** This lecture assumes no knowledge. */
export const INTRODUCTION = 'raft-in-five-minutes';

export const SYLLABUS: readonly Chapter[] = [{
  heading: 'Start here',
  entries: [{
    name: INTRODUCTION,
    title: 'Raft in five minutes',
    summary: 'Never heard of Raft? Watch three servers elect a leader, copy a list of ' +
      'orders, and survive two crashes. Every word is explained on the way.',
    cover: {view: 'ring', caption: 'So S2 refuses'},
    unit: '1',
    modelRule: 'up-to-date',
  }],
}, {
  heading: 'Copying a log',
  entries: [{
    name: 'three-logs',
    title: 'Three logs become one',
    summary: 'A leader crashes with entries that nobody else has, and the logs still end up equal.',
    cover: {view: 'grid', caption: 'S1 is back'},
    unit: '1',
  }, {
    name: 'bad-network',
    title: 'Four ways a network fails',
    summary: 'Messages are delayed, lost and duplicated, and then a server is cut off.',
    cover: {view: 'ring', caption: 'Partition:'},
    unit: '2',
  }, {
    name: 'log-repair',
    title: 'A leader repairs two logs',
    summary: 'One follower is missing entries, and the other has the wrong ones.',
    cover: {view: 'grid', caption: 'S1 becomes leader'},
    unit: '3',
    modelRule: 'previous-entry',
  }, {
    name: 'figure-8-commit',
    title: 'When a majority is not enough',
    summary: 'An entry is on three of five servers, and still gets overwritten.',
    cover: {view: 'grid', caption: 'S3 gets "a"'},
    unit: '4',
    modelRule: 'current-term',
  }],
}, {
  heading: 'Electing a leader',
  entries: [{
    name: 'split-vote',
    title: 'An election that nobody wins',
    summary: 'Three candidates get one vote each, and random timeouts break the tie.',
    cover: {view: 'ring', caption: 'S3 times out'},
    unit: '5',
    modelRule: 'vote-once',
  }, {
    name: 'two-orders',
    title: 'A race for one vote',
    summary: 'Swap two events, and a different server becomes leader.',
    cover: {view: 'ring', caption: 'S1 and S2 both ask'},
    unit: '0',
    modelRule: 'vote-once',
  }, {
    name: 'figure-7',
    title: 'Figure 7: seven different logs',
    summary: 'A new leader finds every kind of damage, and repairs one follower after another.',
    cover: {view: 'grid', caption: 'Four votes of seven'},
    unit: '5',
    modelRule: 'up-to-date',
  }, {
    name: 'figure-8',
    title: 'Figure 8: one entry, two endings',
    summary: "The paper's hardest case returns with real elections, and the votes decide" +
      ' what survives.',
    cover: {view: 'grid', caption: 'S3 loses'},
    unit: '5',
    modelRule: 'current-term',
  }],
}, {
  heading: 'Timeouts and broken links',
  entries: [{
    name: 'failover',
    title: 'The heartbeats stop',
    summary: 'The leader crashes, a timer runs out, and another server takes over.',
    cover: {view: 'ring', caption: "S3's timer fires"},
    unit: '6',
  }, {
    name: 'stale-read',
    title: 'The leader who missed the news',
    summary: 'A leader has been replaced without knowing it, and a client asks it for a value.',
    cover: {view: 'ring', caption: 'S2 wins term 2'},
    unit: '6',
  }, {
    name: 'half-failed-switch',
    title: "Cloudflare's half-failed switch",
    summary: 'In this real outage every server is up, but one bad link keeps unseating the leader.',
    cover: {view: 'ring', caption: 'But S1 hears no'},
    unit: '6',
  }],
}, {
  heading: 'From a log to a service',
  entries: [{
    name: 'power-cut',
    title: 'What survives a power cut',
    summary: 'All servers crash at once, and restart with nothing but their disks.',
    cover: {view: 'ring', caption: 'The power fails'},
    unit: '7a',
    modelRule: 'remember-vote',
  }, {
    name: 'install-snapshot',
    title: 'Catching up from a snapshot',
    summary: 'A follower needs entries that the leader has already thrown away.',
    cover: {view: 'grid', caption: 'S3 is back'},
    unit: '7b',
  }, {
    name: 'lost-answer',
    title: 'Sent twice, done once',
    summary: 'An answer is lost, so the client repeats a write that has already happened.',
    cover: {view: 'ring', caption: 'C1 times out'},
    unit: '7c',
  }, {
    name: 'one-write',
    title: 'The life of one write',
    summary: 'Follow a request from the client to the disks and back.',
    cover: {view: 'grid', caption: 'S2 writes the entry'},
    unit: '7d',
    modelRule: 'majority',
  }],
}, {
  heading: 'Beyond Raft',
  entries: [{
    name: 'snapshot-cut',
    title: 'Counting tokens on the move',
    summary: 'Markers capture a consistent state of a system that never stops.',
    protocol: 'Chandy–Lamport',
    cover: {view: 'ring', caption: 'S2 keeps working'},
    unit: '8',
  }, {
    name: 'duel',
    title: 'Two proposers, no decision',
    summary: 'Each proposer outbids the other, so no value is ever chosen.',
    protocol: 'Paxos',
    cover: {view: 'ring', caption: 'S2 proposes milk'},
    unit: '9',
  }, {
    name: 'lost-worker',
    title: 'A job outlives its worker',
    summary: 'A worker crashes in the middle of a job, and the result is still the same.',
    protocol: 'MapReduce',
    cover: {view: 'ring', caption: 'W2 crashes'},
    unit: '10',
  }, {
    name: 'moving-shard',
    title: 'A shard, half moved',
    summary: 'A shard is halfway between two groups when the server that moves it crashes.',
    protocol: 'Sharding',
    cover: {view: 'ring', caption: 'M2 reads that'},
    unit: '11',
  }],
}];

export function syllabusEntry(name: string): SyllabusEntry | undefined {
  return SYLLABUS.flatMap(chapter => chapter.entries).find(entry => entry.name === name);
}
