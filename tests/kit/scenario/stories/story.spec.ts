/** A story is a text that people can write, and that says the same when it is read again. */
import {expect} from 'chai';
import {readStory} from '../../../../harness/protocols';
import {UnreadableStory, writeStory} from '../../../../harness/scenario/stories/story';

const STORY = `# How S2 wins.
lab 5, 3 servers
S2 begins with the log 1 1 2

S2 stands for election
S2 -> S1 RequestVote t1 #324a
crash and restart S3
submit c1 to S2
S2 sends AppendEntries
`;

describe('a story', () => {
  it('is the same when it was written and read', () => {
    const story = readStory(STORY);
    expect(story.acts).to.have.length(5);
    expect(story.logs).to.deep.equal({S2: '1 1 2'});
    expect(readStory(writeStory(story))).to.deep.equal(story);
    expect(writeStory(story)).to.include('S2 → S1  RequestVote t1 #324a');
  });

  it('says which line nobody can read, and what lines there are', () => {
    expect(() => readStory(`${STORY}S1 sleeps`))
      .to.throw(UnreadableStory,
      /^line 10 of the story is not an action: "S1 sleeps". Examples: S1 /);
  });

  it('says which server is not there, and takes commands as they are', () => {
    for (const line of [
      'S4 stands for election', 'S0 begins with the log 1', 'S1 → S4 RequestVote t1',
    ]) {
      expect(() => readStory(`lab 5, 3 servers\n${line}`))
        .to.throw(UnreadableStory, /^line 2 of the story names S[04]; its servers are S1 to S3$/);
    }
    expect(readStory('lab 5, 3 servers\nsubmit S9 to S1').acts).to.have.length(1);
  });

  it('says what it is about first', () => {
    expect(() => readStory('S1 stands for election'))
      .to.throw(UnreadableStory, /"lab 5, 3 servers"/);
  });
});
