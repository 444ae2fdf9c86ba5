/** Full comments are the reference's, laid over the skeleton: nothing but comments changes. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {filesOf} from '../../../harness/handout/choice';
import {
  commentedParts, withCommentsOf, withFullComments, withLinesIn,
} from '../../../harness/handout/full-comments';
import {root} from '../../../harness/host/register.js';
import {allLabs} from '../../../harness/scenario/labs';

const files = filesOf(allLabs()).map(({file}) => file);

function read(...parts: readonly string[]): string {
  return fs.readFileSync(path.join(root, ...parts), 'utf8');
}

/** All tokens but comments and white space. */
function codeOf(text: string): readonly string[] {
  const scanner = ts.createScanner(ts.ScriptTarget.Latest, true, ts.LanguageVariant.Standard, text);
  const tokens: string[] = [];
  while (scanner.scan() !== ts.SyntaxKind.EndOfFileToken) tokens.push(scanner.getTokenText());
  return tokens;
}

/** Comments by the names of their parts. */
function commentsIn(text: string): ReadonlyMap<string, string> {
  return new Map(commentedParts(text).flatMap(({name, comment}) =>
    comment === undefined ? [] : [[name, text.slice(comment.start, comment.end)] as const]));
}

describe('full comments', () => {
  for (const file of files) {
    it(`are the reference's, and leave the code as it is: ${file}`, () => {
      const brief = read('skeleton', file);
      const full = withFullComments(file, brief);
      expect(codeOf(full)).to.deep.equal(codeOf(brief));
      const marks = /TODO\(lab \d+\): .*/g;
      expect(full.match(marks)).to.deep.equal(brief.match(marks));

      const explained = commentsIn(read('reference', file));
      for (const [name, comment] of commentsIn(full)) {
        expect(comment, name).to.equal(explained.get(name));
      }
      expect([...commentsIn(full).keys()]).to.deep.equal([...commentsIn(brief).keys()]);
    });
  }

  it('move the lines that a page names', () => {
    const text = 'not written yet: initializeLeader()  skeleton/replication.ts:21   (§5.1)';
    expect(withLinesIn(text, file => read('skeleton', file))).to.equal(text);
    const full = withLinesIn(text, file => withFullComments(file, read('skeleton', file)));
    expect(full).to.not.equal(text);
    expect(full.length).to.equal(text.length);
  });

  it('are laid over the functions that are asked for', () => {
    const brief = read('skeleton/replication.ts');
    const full = read('reference/replication.ts');
    const mixed = commentsIn(withCommentsOf(full, brief, name => name === 'appendEntriesFor'));
    const changed = [...commentsIn(brief)].filter(([name, text]) => mixed.get(name) !== text);
    expect(changed.map(([name]) => name)).to.deep.equal(['appendEntriesFor']);
  });
});
