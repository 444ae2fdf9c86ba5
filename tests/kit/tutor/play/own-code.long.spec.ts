/** The story that an elective's page offers under "Now see yours" runs on every correct design. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {findLab, folderOf} from '../../../../harness/scenario/labs';
import {passedOverLines} from '../../../../harness/scenario/stories/passed-over-acts';
import {openGame, readLecture} from '../../../../harness/tutor/play/lecture-game';
import {alternativesOf} from '../../alternatives/all-alternatives';
import {allFreedoms, groupsOf, isFor, layOver} from '../../freedoms/lay-over';

describe('"Now see yours"', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const lab of ['8', '9', '10'].map(number => findLab(number))) {
    it(`plays its whole story on other designs: ${lab.name}`, async () => {
      const page = readKitFile(`labs/${folderOf(lab)}/README.md`);
      // Without --mine, a design that differs harmlessly gets the recording.
      const [, name] = /^- `npx flotilla play (\S+) --mine` runs/m.exec(page)!;
      const lecture = readLecture(name!);
      const freedoms = allFreedoms().filter(one => isFor(lab, one) && !one.forbiddenBy);
      const designs = [...alternativesOf(lab), ...groupsOf(freedoms).map(all => layOver(...all))];
      for (const subject of designs) {
        const game = await openGame(lecture, {subject, host});
        const {trace, ended, broken} = await game.preview(game.ahead.at(-1)!);
        expect(passedOverLines(lecture.story.acts, trace), subject.name).to.eql([]);
        expect(ended ?? broken, subject.name).to.equal(undefined);
      }
    });
  }
});
