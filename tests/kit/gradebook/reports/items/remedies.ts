/**
 * Tests a part of the table of kinds: each item is raised, its remedy is followed, and it goes.
 *
 * If a kind withholds only its students, the remedy must also move nobody else.
 */
import {expect} from 'chai';
import {findAllItems} from '../../../../../harness/gradebook/commands/course/course-reports';
import {statusLines} from '../../../../../harness/gradebook/commands/course/course-status';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {pointsByStudent} from '../../../../../harness/gradebook/points/point-changes';
import {gradebookPoints} from '../../../../../harness/grade/model/grade';
import {listSubmissions} from '../../../../../harness/gradebook/reports/items/item';
import type {Item} from '../../../../../harness/gradebook/reports/items/item';
import type {KindRow} from '../../../../../harness/gradebook/reports/items/kind-row';
import {fillRow} from '../../../../../harness/gradebook/reports/items/wording';
import {LABS, printedBy, TrialCourse} from '../../trials/trial-course';

export interface Remedy {
  /** It tells several remedies of one kind apart. */
  readonly when?: string;
  readonly settings?: object;
  raise(trial: TrialCourse): unknown;
  /** `course status KIND` must have these words, and `follow` does what they say. */
  readonly advice: string;
  follow(trial: TrialCourse, item: Item): unknown;
}

export function describeRemedies<Kind extends string>(
  rows: Record<Kind, KindRow>, remedies: Record<NoInfer<Kind>, Remedy | readonly Remedy[]>,
): void {
  let trial: TrialCourse | undefined;
  afterEach(() => trial?.remove());

  for (const [kind, row] of Object.entries<KindRow>(rows)) {
    const own = [remedies[kind as Kind] ?? []].flat();
    it(`has a test for ${kind}`, () => expect(own).to.not.have.lengthOf(0));
    for (const remedy of own) {
      it(`ends ${kind}${remedy.when === undefined ? '' : ` when ${remedy.when}`}`, () => {
        trial = new TrialCourse(remedy.settings);
        return expectRemedy(trial, {kind, row, remedy});
      });
    }
  }
}

async function expectRemedy(
  trial: TrialCourse, {kind, row, remedy}: {kind: string; row: KindRow; remedy: Remedy},
): Promise<void> {
  const findOwn = () =>
    findAllItems(trial.open(), currentGrades(trial.open())).filter(item => item.kind === kind);
  await printedBy(() => remedy.raise(trial));
  const items = findOwn();
  expect(items, `items of the kind ${kind}`).to.not.have.lengthOf(0);
  const said = statusLines(trial.open(), kind).join(' ').replace(/ +/g, ' ');
  expect(said).to.include(fillRow(remedy.advice, items[0]!));

  const named = items.flatMap(listSubmissions);
  const before = listOthersCells(trial, ({grade}) => !named.includes(grade.submission));
  await printedBy(() => remedy.follow(trial, items[0]!));
  expect(findOwn().map(({text}) => text)).to.deep.equal([]);

  if (row.withholds !== 'students') return;
  expect(named, 'the students whom it names').to.not.have.lengthOf(0);
  expect(Object.values(before).flat().filter(Boolean), 'the others\' points')
    .to.not.have.lengthOf(0);
  expect(listOthersCells(trial, ({label}) => label in before)).to.deep.equal(before);
}

function listOthersCells(
  trial: TrialCourse, isOther: (student: ReturnType<typeof pointsByStudent>[number]) => boolean,
) {
  return Object.fromEntries(pointsByStudent(currentGrades(trial.open())).filter(isOther)
    .map(({label, grade}) => [label, LABS.map(lab => gradebookPoints(grade, lab))]));
}
