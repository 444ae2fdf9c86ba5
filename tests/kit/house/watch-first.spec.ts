/** Each lab's page opens with a lecture, and ends with the student's own run and the next lab. */
import {expect} from 'chai';
import {choose} from '../../../harness/instructor/handout/choice';
import {copiedCode} from '../../../harness/instructor/handout/copied-code';
import {labPage} from '../../../harness/instructor/handout/pages';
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
    const endings = pages.map(page => page.split(/^## (?=Now see yours)/m).at(-1)!);

    it(`opens with a recorded lecture: ${lab.name}`, () => {
      for (const page of pages) {
        const [opening = ''] = page.split(/^## /m);
        const [, name = ''] = /\*\*Watch first\.\*\* `npx flotilla play (\S+)`/.exec(opening) ?? [];
        expect(readRecording(name).runs[0]!.stops.length).to.be.above(3);
      }
    });

    it(`ends with the commands that the lab has, and a next step: ${lab.name}`, () => {
      // The finale leads to the real cluster, and not to another lab.
      const shape = lab.name === 'own-raft'
        ? /^Now see yours\n[^]*\n## Run it for real\n[^]*\nnpx flotilla cluster --lab 12\n/
        : /^Now see yours\n(?![^]*\n## )[^]*\nNext: \[.*\n$/;
      for (const ending of endings) expect(ending).to.match(shape);
      const offers = (command: string) => endings.join('').includes(`${command} ${lab.name}\``);
      expect(['play', 'quiz', 'hunt'].map(offers))
        .to.deep.equal([isPlayed(lab), isAsked(lab), isSearched(lab)]);
    });
  }

  it('has every lecture and its recording in a copy with only lab 1', () => {
    const needed = [...LECTURES.values(), ...[...LECTURES.keys()].map(recordingFile)];
    expect(copiedCode(choose('1').labs).files).to.include.members(needed.map(toKitPath));
  });

  it('offers no hunt and links no lab that its copy lacks', () => {
    const choice = {...choose('3'), hasHunts: false};
    const page = labPage(readKitFile('labs/3-replication/README.md'), choice);
    expect(page).to.include('flotilla quiz').and.not.include('flotilla hunt');
    expect(page).to.match(/\nNext: Lab 4: Commit, if your course hands it out\.\n$/);
  });
});
