/** A story goes on behind a broken rule until harm is done; with correct servers none ever is. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {readStory} from '../../../../harness/protocols';
import {harmOf} from '../../../../harness/scenario/reruns/harm';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Story} from '../../../../harness/scenario/stories/story';
import {allMutants, layOver} from '../../mutants/lay-over';

const FIRST_ELECTION = `lab 5, 3 servers
S1 stands for election
S1 → S2  RequestVote t1
S2 → S1  RequestVoteResults t1 granted
submit c1 to S1`;

interface HarmCase {
  readonly mutant: string;
  readonly story: string;
  /** The last sentences of what is told; none if the mistake does no harm. */
  readonly harm: RegExp | null;
}

const CASES: readonly HarmCase[] = [
  {
    mutant: 'R15-commits-at-once',
    story: 'lab 4, 3 servers\nS1 wins term 1 with the votes of S2 S3\nsubmit c1 to S1',
    harm: /^S1 crashes, and S2 leads term 2\. S2 applies c2 at index 1, where S1 has applied c1/,
  },
  {
    mutant: 'only-the-oldest',
    story: `lab 4, 3 servers
S1 wins term 1 with the votes of S2 S3
submit c1 to S1
S1 wins term 2 with the votes of S2 S3
submit c2 to S1
S2 → S1  AppendEntriesResults t2 refused 1
S1 → S2  AppendEntries t2 prev 0/0 [1/1 2/2]
S2 → S1  AppendEntriesResults t2 success 2
submit c3 to S1
S1 sends AppendEntries
S1 → S2  AppendEntries t2 prev 2/2 [3/2]
S2 → S1  AppendEntriesResults t2 success 3`,
    harm: /S\d never applies c\d, which S\d has applied at index \d$/,
  },
  {
    mutant: 'E1-votes-twice', story: 'lab 5, 3 servers\nS2 stands for election',
    harm: /^S\d and S\d both lead term 1\. S\d applies c\d at index 1, where S\d has applied c\d$/,
  },
  {mutant: 'E8-any-log', story: FIRST_ELECTION, harm: /A client has lost its write$/},
  {mutant: 'E9-length-only', story: FIRST_ELECTION, harm: /A client has lost its write$/},
  // Any three servers of four have one in common with any two.
  {
    mutant: 'R16-half-is-a-majority', harm: null,
    story: 'lab 4, 4 servers\nS1 wins term 1 with the votes of S2 S3\nsubmit c1 to S1',
  },
];

describe('behind a broken rule', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const {mutant, story, harm} of CASES) {
    it(harm === null ? `${mutant} does no harm` : `${mutant} comes to harm`, async () => {
      const read = readStory(story) as Story;
      const subject = layOver(allMutants().find(({id, lab}) => id === mutant && lab === read.lab)!);
      const found = (await harmOf(read, {subject, host}))?.told.join('. ');
      if (harm === null) expect(found).to.equal(undefined);
      else expect(found).to.match(harm);
      expect(await harmOf(read, {subject: findSubject('reference'), host})).to.equal(undefined);
    });
  }
});
