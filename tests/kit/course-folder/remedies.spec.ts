/**
 * Every kind of matter in `course status` says what to do, because the manual does not list them.
 *
 * A kind is a place in the source that gives a matter its headline. It passes if it has a `remedy`,
 * if it lists names after a remedy in brackets, or if REMEDIES quotes its remedy.
 * The types demand a remedy of each flag, and of each call of `Upload.raise`.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';

const FOLDER = path.join(__dirname, '../../../harness/instructor');
const MAKERS = /^(?:listingMatter|joinedMatter|summarizeItems|summarized|tellMatter)$/;
const HELPERS = /^(?:summarized|tellMatter|raise)$/;

/** Each row has words from the code that makes a kind, and from that kind's remedy. */
const REMEDIES: readonly (readonly [kind: string, remedy: string])[] = [
  ['\'due dates\'', 'leave the offset out'],
  ['the size of the journal', 'run: course compact'],
  ['waits to be graded', 'to course grade ${lab} again'],
  ['headline: shards', ': course merge'],
  ['conflicted files', 'merge it by hand, and delete it'],
  ['change is not released', '(run: course release)'],
  ['notesOnOutdated', '(run: course regrade ${lab})'],
  ['notesOnLost(', 'say so in the roster'],
  ['notesOnDoubts', 'Give a roster (--roster)'],
  ['notesOnLostFailures', 'Restore or merge that folder'],
  ['Handed in, but not in', 'Add them there, or name their students'],
  ['submission is ${late}', 'repeat course grade with --roster or --at'],
  ['newer submission does not count', '--at corrects a time'],
  ['bonus was entered twice', 'Undo one of the two'],
  ['BY_NAME', 'grade again with --roster'],
  ['CARRIED_OVER', 'grade again with --roster'],
  ['1 export is missing', 'export the gradebook from Canvas'],
  ['is not in canvas.csv', 'name it in course.json'],
  ['was graded with --anyway', 'grade it once more'],
  ['The reference fails', 'Correct the test'],
  ['\'pushes\'', 'Correct or delete such a push'],
  ['describeRemoval', 'repeat its course grade'],
  ['has no column for these marks', 'import them from moodle.csv'],
  ['\'tutor groups\'', 'Rename the column'],
  ['{text, headline, code, labs', 'mark them with course open'],
  ['{text, headline, submissions', 'enter a mark or 0'],
  ['{text, headline, labs, submissions', 'settle it with course open'],
  ['{text, headline}', 'enter them again with course open'],
  ['would be ignored by Canvas', 'Rename the assignment'],
  ['group may lack members', 'give a roster (--roster) with a line for each member'],
  ['{words: NO_PAGE}', 'Send them their page'],
  ['ONLY_SHARED', 'so send them their page'],
  ['has no row in', 'Correct the class list or'],
  ['may be a namesake', 'make the lists agree'],
  ['is missing from moodle.csv', 'Give the e-mails'],
  ['tooHigh', 'Lower these, or raise the maximum'],
];

interface Kind {
  readonly source: string;
  readonly hasRemedy: boolean;
}

describe('the matters of a course', () => {
  const texts = fs.readdirSync(FOLDER, {recursive: true, encoding: 'utf8'})
    .filter(file => file.endsWith('.ts') && path.basename(file) !== 'matters.ts')
    .map(file => fs.readFileSync(path.join(FOLDER, file), 'utf8'));
  const kinds = texts.filter(text => /\bMatter(?:Gist|Item)?\b|\/matters'/.test(text))
    .flatMap(listKinds);
  const sources = kinds.filter(kind => !kind.hasRemedy).map(kind => kind.source);

  it('each have a remedy', () => {
    expect(sources.filter(source => !REMEDIES.some(([kind]) => source.includes(kind))))
      .to.deep.equal([]);
  });

  it('have the remedies that this spec quotes', () => {
    const joined = texts.join('\n').replace(/['`] \+\s+['`]/g, '');
    const outdated = REMEDIES.filter(([kind, remedy]) =>
      !sources.some(source => source.includes(kind)) || !joined.includes(remedy));
    expect(outdated).to.deep.equal([]);
  });
});

function listKinds(text: string): readonly Kind[] {
  const kinds: Kind[] = [];
  function visit(node: ts.Node): void {
    if (ts.isFunctionLike(node) && HELPERS.test(node.name?.getText() ?? '')) return;
    if (makesMatter(node)) kinds.push({source: node.getText(), hasRemedy: hasRemedy(node)});
    ts.forEachChild(node, visit);
  }
  visit(ts.createSourceFile('matters.ts', text, ts.ScriptTarget.Latest, true));
  return kinds;
}

function makesMatter(node: ts.Node): boolean {
  if (ts.isCallExpression(node)) return MAKERS.test(node.expression.getText());
  return ts.isObjectLiteralExpression(node) &&
    node.properties.some(({name}) => name?.getText() === 'headline');
}

function hasRemedy(node: ts.Node): boolean {
  if (/\bremedy\b/.test(node.getText()) || node.parent.getText().startsWith('withRemedy(')) {
    return true;
  }
  if (!ts.isCallExpression(node) || node.expression.getText() !== 'listingMatter') return false;
  return /\)['`]$/.test(node.arguments[0]!.getText());
}
