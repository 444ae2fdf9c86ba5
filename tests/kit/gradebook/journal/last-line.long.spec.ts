/** No command loses the last line of a course's journal, whether or not it can be read. */
import {expect} from 'chai';
import fs from 'node:fs';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {printedBy} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';
import {makeGradedTrial, readReviews, refusalOf} from '../trials/trial-sheet';

const JOURNAL = 'results/journal.jsonl';

describe('the last line of a course\'s journal', () => {
  let trial: TrialCourse;
  let earlier = '';
  let last = '';

  const mark = (student: string, points: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part: 'review', points}));
  const save = (name: string, text: string): void =>
    fs.writeFileSync(`${trial.folder}/${name}`, text);
  const listDamage = () => findAllItems(trial.open(), currentGrades(trial.open()))
    .filter(({kind}) => kind === 'record');

  beforeEach(async () => {
    trial = await makeGradedTrial();
    await mark('s100', '1');
    earlier = trial.read(JOURNAL);
    await mark('s100', '4');
    last = trial.read(JOURNAL).slice(earlier.length).split('\n')[0]!;
  });
  afterEach(() => trial.remove());

  it('counts without its line end, and can be undone', async () => {
    save(JOURNAL, earlier + last);
    expect(readReviews(trial)).to.deep.equal({s100: 4});
    await printedBy(() => undoInCourse(trial.open()));
    expect(readReviews(trial)).to.deep.equal({s100: 1});
    expect(listDamage()).to.deep.equal([]);
  });

  it('counts without its line end in a conflicted copy', async () => {
    save(JOURNAL, earlier.trimEnd());
    save('results/journal (conflicted copy).jsonl', earlier + last);
    await mark('s101', '2');
    expect(readReviews(trial)).to.deep.equal({s100: 4, s101: 2});
  });

  it('stays if it was cut off, until staff have confirmed that', async () => {
    const torn = earlier + last.slice(0, -9);
    save(JOURNAL, torn);
    expect(await mark('s101', '2')).to.include('cannot be read').and.not.include('Upload ');
    for (const rewrite of [compactCourse, () => forgetInCourse(trial.open(), 's102')]) {
      expect(await refusalOf(printedBy(() => rewrite(trial.open()))))
        .to.include(`cannot be read (${torn.split('\n').length})`);
    }
    expect(trial.read(JOURNAL)).to.include(`${torn}\n`);

    await printedBy(() => confirmItems(trial.open(), [listDamage()[0]!.code!]));
    await printedBy(() => compactCourse(trial.open()));
    expect(readReviews(trial)).to.deep.equal({s100: 1, s101: 2});
    expect(listDamage()).to.deep.equal([]);
  });

  it('goes with a forgotten student if it was cut off, and no copy brings it back', async () => {
    const torn = earlier + last.slice(0, -9);
    save(JOURNAL, torn);
    await printedBy(() => confirmItems(trial.open(), [listDamage()[0]!.code!]));
    expect(await printedBy(() => forgetInCourse(trial.open(), 's100')))
      .to.include(`cannot be read: ${torn.split('\n').length}`);
    save('results/journal (conflicted copy).jsonl', torn);
    await mark('s101', '2');
    expect(trial.read(JOURNAL)).not.to.include('Lovelace');
  });
});
