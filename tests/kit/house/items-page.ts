/**
 * Writes docs/items.md from the table of kinds.
 *
 * Read next: items-page.spec.ts; harness/gradebook/reports/items/kind-row.ts.
 */
import {FILE_KINDS} from '../../../harness/gradebook/reports/items/file-kinds';
import {fitLines} from '../../../harness/gradebook/reports/items/fit-lines';
import type {Withholds} from '../../../harness/gradebook/reports/items/kind-row';
import {ITEM_KINDS} from '../../../harness/gradebook/reports/items/kinds';
import type {ItemKind} from '../../../harness/gradebook/reports/items/kinds';
import {PEOPLE_KINDS} from '../../../harness/gradebook/reports/items/people-kinds';
import {
  asSentence, fillRow, headlineOf, introduceOffers, listChoices,
} from '../../../harness/gradebook/reports/items/wording';
import {WORK_KINDS} from '../../../harness/gradebook/reports/items/work-kinds';

const INTRODUCTION = `# Kinds of items

An item is something that [needs a look](course.md#what-needs-a-look) before you upload grades.
\`course status\` shows its kind in brackets. \`course status no-zero\` prints that kind's entry
from this page, together with the students and the facts of your course.

An open item withholds one of these:

- **its labs**: it can change students whom it does not name, so nothing goes out for those labs.
- **its students**: \`course upload\` leaves out them and their partners, and sends the rest. A
  file for upload is never split, so it waits as a whole.
- **nothing**: it is a note.

An item about one file for upload withholds only that file. One that cannot change a grade in your
course is a note, whatever its kind. Replace words in capitals, such as \`LAB\`, with your own. Only
an item that has a code can be [confirmed](course.md#confirming-an-item).

\`npm run refresh items\` writes this page.`;

const PARTS = {
  'Submissions, times and marks': WORK_KINDS,
  'The class, its teams and the settings': PEOPLE_KINDS,
  'Downloads, platforms and files for upload': FILE_KINDS,
};

const WITHHELD: Readonly<Record<Withholds, string>> =
  {labs: 'its labs', students: 'its students', nothing: 'nothing'};

/** A command follows a colon, and ends with its sentence. */
const COMMAND = /(?<=: )course [a-z]+(?:[^.,]|[.,](?=\S))*/g;

export function writeItemsPage(): string {
  const parts = Object.entries(PARTS).flatMap(([title, rows]) =>
    [`## ${title}`, ...(Object.keys(rows) as ItemKind[]).flatMap(describeKind)]);
  return `${[INTRODUCTION, ...parts].join('\n\n')}\n`;
}

function describeKind(kind: ItemKind): readonly string[] {
  const {withholds, explanation, confirmIf, example} = ITEM_KINDS[kind];
  const confirming =
    confirmIf === undefined ? [] : `${introduceOffers({kind})} course confirm CODE`;
  const choices = [listChoices(kind, []), confirming].flat()
    .map(choice => `- ${asSentence(choice)}`);
  const headline = headlineOf({kind, topic: '…'});
  const blocks = [
    [`### ${kind}`], [`**${headline}** · withholds ${WITHHELD[withholds]}`],
    [fillRow(explanation, {kind})], choices, [`*Example:* ${example}`],
  ];
  const markCommands = (line: string): string => line.replace(COMMAND, '`$&`');
  return blocks.map(lines => fitLines(lines.map(markCommands)).join('\n'));
}
