/** Rules about comments: a file has a head, and a comment opens with its subject. */
import type {TSESTree} from '@typescript-eslint/utils';
import {defineRule} from './rule';

const HEAD = /^(?:#!.*\r?\n)?\/\*\*(?:(?!\*\/)[^]){20}/;

/** These words take the place of a subject, so that the sentence must be read twice. */
const WITHOUT_SUBJECT =
  /^[\s*/]*(What|Who|Whom|Whose|Whoever|Whatever|Of|By|Those|Nobody|Somebody|Behind|The same)\s/;

export const fileHead = defineRule({
  missing: 'Begin the file with a /** comment */ that says in a sentence what it is.',
}, context => ({
  Program: () => {
    if (HEAD.test(context.sourceCode.text)) return;
    context.report({loc: {line: 1, column: 0}, messageId: 'missing'});
  },
}));

export const subjectFirst = defineRule({
  opening: 'This comment opens with "{{word}}". Say what the thing is, or give it a better name.',
}, context => ({
  Program: () => {
    const comments = context.sourceCode.getAllComments();
    for (const [n, comment] of comments.entries()) {
      const word = WITHOUT_SUBJECT.exec(comment.value)?.[1];
      if (word === undefined || continues(comment, comments[n - 1])) continue;
      context.report({loc: comment.loc, messageId: 'opening', data: {word}});
    }
  },
}));

/** Whether a comment is a further line of the one above it. */
function continues(comment: TSESTree.Comment, above: TSESTree.Comment | undefined): boolean {
  return comment.type === 'Line' && above?.type === 'Line' &&
    above.loc.start.line === comment.loc.start.line - 1 &&
    above.loc.start.column === comment.loc.start.column;
}
