/** A lab's page offers only lectures, commands and labs that its copy has. */
import {expect} from 'chai';
import {choose} from '../../../harness/handout/choice';
import {copiedCode} from '../../../harness/handout/copied-code';
import {labPage} from '../../../harness/handout/pages/pages';
import {readKitFile, toKitPath} from '../../../harness/parts/kit-files';
import {LECTURES} from '../../../harness/tutor/play/lectures';
import {readRecording, recordingFile} from '../../../harness/tutor/play/recordings';
import {isAsked} from '../../../harness/tutor/quiz/question-sources';
import {folderOf, isPlayed, isSearched} from '../../../harness/scenario/labs';
import {shippedLabs} from '../shipped-labs';

describe('the page of a lab', () => {
  for (const lab of shippedLabs().filter(({points}) => points > 0)) {
    const files = new Set(['README.md', ...(lab.parts ?? []).map(part => part.handout)]);
    const pages = [...files].map(file => readKitFile(`labs/${folderOf(lab)}/${file}`));
    const text = pages.join('');

    it(`offers lectures that are recorded: ${lab.name}`, () => {
      const offered = [...text.matchAll(/`npx flotilla play ([\w-]+)`/g)].map(([, name]) => name!);
      const lectures = offered.filter(name => name !== lab.name);
      expect(lectures).to.not.have.lengthOf(0);
      for (const name of lectures) expect(readRecording(name).runs, name).to.not.have.lengthOf(0);
    });

    it(`offers the commands that the lab has in a copy: ${lab.name}`, () => {
      const offers = (command: string) => text.includes(`flotilla ${command} ${lab.name}\``);
      expect(['play', 'quiz', 'hunt'].map(offers))
        .to.deep.equal([isPlayed(lab), isAsked(lab), isSearched(lab)]);
      const withoutHunts = choose('0-13');
      for (const page of pages) expect(labPage(page, withoutHunts)).to.not.include('flotilla hunt');
    });
  }

  it('has every lecture and its recording in a copy with only lab 1', () => {
    const needed = [...LECTURES.values(), ...[...LECTURES.keys()].map(recordingFile)];
    expect(copiedCode(choose('1').labs).files).to.include.members(needed.map(toKitPath));
  });

  for (const [labs, folder] of [['0-7', '1-log'], ['4-5', '4-commit'], ['9', '9-paxos']] as const) {
    it(`is linked at the end of the warm-up, if it is the first of labs ${labs}`, () => {
      const page = labPage(readKitFile('labs/warm-up/README.md'), choose(labs));
      expect(page.split('\n\n').at(-1)).to.include(`](../${folder}/README.md).`);
    });
  }

  it('offers no hunt and links no lab that its copy lacks', () => {
    const choice = choose('3');
    const page = labPage(readKitFile('labs/3-replication/README.md'), choice);
    expect(page).to.include('flotilla quiz').and.not.include('flotilla hunt');
    expect(page).to.match(/\nNext: Lab 4: Commit, if your course hands it out\.\n$/);
  });
});
