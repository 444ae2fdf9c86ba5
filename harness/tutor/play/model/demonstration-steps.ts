/**
 * The moves and captions of "Show me", for each rule of the model.
 *
 * tests/kit/tutor/play/model/demonstrations.long.spec.ts finds these moves again in random worlds.
 * Read next: demonstrations.ts, which plays them.
 */

export interface DemonstrationStep {
  /** Lines of a story with three servers. */
  readonly moves: readonly string[];
  /** Describes the state after the moves. */
  readonly caption: string;
  /** Replaces the caption in the run that obeys the rule. */
  readonly withRule?: string;
}

export const STEPS_BY_RULE: Readonly<Record<string, readonly DemonstrationStep[]>> = {
  'vote-once': [
    {
      moves: [],
      caption: 'Three servers need one leader. They elect it in a numbered round, called a ' +
        'term. Two of the three votes win. Here a server may vote more than once in a term.',
      withRule: 'Now the same moves again, but each server has only one vote in a term.',
    },
    {
      moves: ['S1 stands for election'],
      caption: 'S1 stands for election in term 1. It votes for itself, and asks the others.',
    },
    {
      moves: ['S1 and S2 exchange messages', 'lose all messages'],
      caption: 'S2 votes for S1, so S1 leads term 1. The messages to S3 are lost.',
    },
    {
      moves: ['S3 stands for election'],
      caption: 'S3 has heard of no leader, so it stands for election too, also in term 1.',
    },
    {
      moves: ['S3 and S2 exchange messages', 'lose all messages'],
      caption: 'S2 votes again, now for S3. So S1 and S3 both lead term 1, and they can give ' +
        'the others conflicting orders.',
      withRule: 'Here the rule steps in: S2 refuses, because its vote in term 1 went to S1. ' +
        'Any two majorities share a server, so only one candidate can win a term.',
    },
  ],
  'up-to-date': [
    {
      moves: [],
      caption: 'Each server keeps a list of writes, called its log. They elect a leader, and ' +
        'the others copy its log. Here a server votes without looking at the candidate’s log.',
      withRule: 'Now the same moves again, but a server refuses to vote for a candidate whose ' +
        'log is less up to date than its own.',
    },
    {
      moves: [
        'S1 stands for election', 'S1 and S2 exchange messages', 'S1 and S3 exchange messages',
      ],
      caption: 'S1 asks for votes, gets them, and becomes the leader. Each election has a ' +
        'number, called its term.',
    },
    {
      moves: ['submit x=1 to S1'],
      caption: 'A client writes x=1. S1 adds it to its log, and sends copies to the others.',
    },
    {
      moves: ['S1 and S2 exchange messages', 'lose all messages'],
      caption: 'S2 stores x=1, but the copy for S3 is lost. The write is from S1’s own term ' +
        'and on a majority, so S1 confirms it: it promises that x=1 is kept for good.',
    },
    {
      moves: ['S3 stands for election'],
      caption: 'S3 has not heard from the leader, so it stands for election. Its log lacks ' +
        'x=1.',
    },
    {
      moves: ['S3 and S1 exchange messages', 'S3 and S2 exchange messages'],
      caption: 'S1 and S2 vote for S3 anyway. The new leader knows nothing of x=1.',
      withRule: 'Here the rule steps in: S1 and S2 refuse, because S3’s log is less up to ' +
        'date than theirs. S3 has only its own vote, and loses.',
    },
    {
      moves: ['submit y=2 to S3'],
      caption: 'A client writes y=2. S3 puts it first in its log, where the others have x=1.',
      withRule: 'A client offers y=2 to S3. S3 is not the leader, so it turns the client ' +
        'away. The new term has ended S1’s lead too, so S1 or S2 must win a later election.',
    },
    {
      moves: ['S3 and S2 exchange messages', 'S3 and S1 exchange messages'],
      caption: 'The leader’s log always wins, so S1 and S2 replace x=1 with y=2. A confirmed ' +
        'write is gone, because a server that lacked it was elected.',
      withRule: 'x=1 is safe. A majority stores every confirmed write, and a leader needs the ' +
        'votes of a majority. So a candidate that lacks the write always needs a voter that has ' +
        'it, and that voter says no.',
    },
  ],
  'remember-vote': [
    {
      moves: [],
      caption: 'Three servers elect one leader in a numbered round, called a term. Each has ' +
        'one vote in a term, and two votes win. Here a server forgets its vote when it crashes.',
      withRule: 'Now the same moves again, but a server keeps its vote on disk.',
    },
    {
      moves: ['S1 stands for election', 'S1 and S2 exchange messages', 'lose all messages'],
      caption: 'S1 leads term 1, with its own vote and that of S2. The messages to S3 are ' +
        'lost.',
    },
    {
      moves: ['crash S2'],
      caption: 'S2 crashes.',
    },
    {
      moves: ['start S2'],
      caption: 'S2 restarts. It no longer knows that it has voted in term 1.',
      withRule: 'S2 restarts, and reads from its disk that it voted for S1 in term 1.',
    },
    {
      moves: ['S3 stands for election'],
      caption: 'S3 has heard of no leader, so it stands for election too, also in term 1.',
    },
    {
      moves: ['S3 and S2 exchange messages', 'lose all messages'],
      caption: 'S2 thinks that its vote is unused, and gives it to S3. So S1 and S3 both lead ' +
        'term 1, and they can give the others conflicting orders.',
      withRule: 'Here the rule steps in: S2 refuses, because it remembers its vote for S1. S3 ' +
        'has only its own vote, so S1 stays the only leader.',
    },
  ],
  'previous-entry': [
    {
      moves: [],
      caption: 'Each server keeps a list of writes, called its log. With every message, the ' +
        'leader names the entry that comes before the new ones. Here nobody checks that they ' +
        'have it.',
      withRule: 'Now the same moves again, but a server refuses new entries unless it has the ' +
        'one before them.',
    },
    {
      moves: [
        'S1 stands for election', 'S1 and S2 exchange messages', 'S1 and S3 exchange messages',
      ],
      caption: 'S1 asks for votes, gets them, and becomes the leader.',
    },
    {
      moves: ['submit x=1 to S1', 'S1 and S2 exchange messages', 'lose all messages'],
      caption: 'A client writes x=1. It is from S1’s own term, and S1 and S2 are a majority, so ' +
        'S1 confirms it. The copy for S3 is lost.',
    },
    {
      moves: [
        'S2 stands for election', 'S2 and S3 exchange messages', 'S2 and S1 exchange messages',
      ],
      caption: 'S2 is elected next, and says that new entries will follow x=1. S3 agrees, ' +
        'although its log is empty.',
      withRule: 'S2 is elected next, and says that new entries will follow x=1. Here the rule ' +
        'steps in: S3 refuses, because it lacks x=1. So S2 sends it x=1 first.',
    },
    {
      moves: ['submit y=2 to S2', 'S2 and S3 exchange messages', 'lose all messages'],
      caption: 'A client writes y=2, and S2 confirms it once S3 has a copy. But S3 has put ' +
        'y=2 first in its log, where x=1 belongs.',
      withRule: 'A client writes y=2. S3 stores it after x=1, and S2 confirms it.',
    },
    {
      moves: [
        'S3 stands for election', 'S3 and S2 exchange messages', 'S3 and S1 exchange messages',
      ],
      caption: 'S3 stands for election. Its log ends in a later term than that of S1, so S1 ' +
        'votes for it. The new leader lacks x=1.',
      withRule: 'S3 is elected. Its log has both confirmed writes.',
    },
    {
      moves: ['submit z=3 to S3', 'S3 and S2 exchange messages', 'S3 and S1 exchange messages'],
      caption: 'A client writes z=3. It goes into the second place of every log, where it ' +
        'wipes out the confirmed y=2 on S2. Now every server lacks a confirmed write.',
      withRule: 'A client writes z=3, and all three logs are equal. Each entry was checked ' +
        'against the one before it, so none can be skipped.',
    },
  ],
  'majority': [
    {
      moves: [],
      caption: 'Each server keeps a list of writes, called its log. To confirm a write is to ' +
        'promise that it is kept for good. Here the leader does so without waiting for copies.',
      withRule: 'Now the same moves again, but the leader waits until two of the three ' +
        'servers store its new write.',
    },
    {
      moves: ['S1 stands for election', 'S1 and S2 exchange messages', 'lose all messages'],
      caption: 'S1 becomes the leader, with its own vote and that of S2.',
    },
    {
      moves: ['submit x=1 to S1'],
      caption: 'A client writes x=1. S1 confirms it at once, while the copies are still on ' +
        'their way.',
      withRule: 'A client writes x=1. Here the rule steps in: S1 does not confirm it, because ' +
        'nobody else stores it yet.',
    },
    {
      moves: ['lose all messages'],
      caption: 'Both copies are lost. Only S1 has x=1.',
    },
    {
      moves: ['S2 stands for election', 'S2 and S3 exchange messages', 'lose all messages'],
      caption: 'S2 has not heard from S1, and is elected with the vote of S3. Neither knows ' +
        'of x=1.',
    },
    {
      moves: ['submit y=2 to S2', 'S2 and S3 exchange messages', 'S2 and S1 exchange messages'],
      caption: 'A client writes y=2. The new leader’s log wins, so S1 replaces x=1 with y=2. ' +
        'A confirmed write is gone.',
      withRule: 'A client writes y=2, which replaces x=1. That breaks no promise: x=1 was ' +
        'never confirmed, so its client could not count on it.',
    },
  ],
  'current-term': [
    {
      moves: [],
      caption: 'Each election begins a numbered term, and each write carries the term in ' +
        'which it was made. Here a leader confirms any write that a majority stores, even one of ' +
        'an earlier term.',
      withRule: 'Now the same moves again, but a leader counts copies only for writes of its ' +
        'own term. Earlier writes are confirmed along with those.',
    },
    {
      moves: [
        'S1 stands for election', 'S1 and S2 exchange messages', 'lose all messages',
        'submit x=1 to S1', 'lose all messages',
      ],
      caption: 'S1 leads term 1, and a client writes x=1. The copies are lost, so only S1 has ' +
        'it.',
    },
    {
      moves: [
        'S2 stands for election', 'S2 and S3 exchange messages', 'S2 and S1 exchange messages',
        'submit y=2 to S2', 'lose all messages',
      ],
      caption: 'S2 leads term 2, and a client writes y=2. These copies are lost too. Two ' +
        'unconfirmed writes now compete for the first place in the log.',
    },
    {
      moves: ['S1 stands for election', 'S1 and S3 exchange messages', 'lose all messages'],
      caption: 'S1 leads term 3, and copies its old x=1 to S3. Two of three servers store it, ' +
        'so S1 confirms it.',
      withRule: 'S1 leads term 3, and copies its old x=1 to S3. Here the rule steps in: S1 ' +
        'does not confirm it, because it is from term 1, and a write of term 2 could still beat ' +
        'it.',
    },
    {
      moves: ['S2 stands for election', 'S2 and S1 exchange messages', 'lose all messages'],
      caption: 'S2 stands for election in term 3, but S1 has won that term already.',
    },
    {
      moves: ['S2 stands for election'],
      caption: 'S2 tries again in term 4. Voters compare the terms of the last writes, so its ' +
        'y=2 from term 2 beats their x=1 from term 1.',
    },
    {
      moves: ['S2 and S3 exchange messages', 'S2 and S1 exchange messages'],
      caption: 'S2 wins, and the others copy its log. The confirmed x=1 is gone, although a ' +
        'majority stored it.',
      withRule: 'S2 wins, and y=2 replaces x=1. That breaks no promise, because x=1 was never ' +
        'confirmed. Had a majority stored a write of term 3, S2 could not have won.',
    },
  ],
};
