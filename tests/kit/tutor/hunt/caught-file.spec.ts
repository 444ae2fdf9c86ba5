/** A caught story as a file: what is written is read again, and nothing of it runs. */
import {expect} from 'chai';
import {readCaught, writeCaught} from '../../../../harness/tutor/hunt/caught-file';
import {readStory} from '../../../../harness/protocols';
import {writeStory} from '../../../../harness/scenario/stories/story';

const STORIES = {
  'of a lab with logs': 'lab 4, 3 servers\nS1 begins with the log 1 1 2\ncrash S1\n',
  'with signs of JavaScript': 'lab 5, 3 servers\nsubmit `${x}` \\ \\n \'"` to S1\n',
  'without acts': 'lab 3, 3 servers\n',
};

describe('a file with a caught story', () => {
  for (const [name, text] of Object.entries(STORIES)) {
    it(`gives back a story ${name}`, () => {
      const file = writeCaught(readStory(text), 2);
      expect(readCaught(file)).to.equal(text);
      expect(readCaught(file.replaceAll('\n', '\r\n'))?.replaceAll('\r', '')).to.equal(text);
    });
  }

  it('may be written by hand', () => {
    const written = readCaught('export const story = `lab 4, 3 servers\ncrash S1`;\nlater();');
    expect(writeStory(readStory(written ?? ''))).to.equal('lab 4, 3 servers\ncrash S1\n');
  });

  it('holds no story if its text has none', () => {
    for (const text of ['', 'throw new Error()', '// lab 4 was hard']) {
      expect(readCaught(text)).to.equal(undefined);
    }
  });
});
