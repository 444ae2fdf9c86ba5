/** The rule that code which students read has the paper's word for a server, and no synonym. */
import {defineRule} from './rule';

const SYNONYMS = /\b(?:peers?|nodes?|disconnect)\b/gi;
const NODE_JS = /^(?:Node\b|node:\w|node-(?:version|surroundings))/;

export const serverWords = defineRule({
  synonym: 'Do not write "{{word}}". The paper says "server", and a link is "cut".',
}, context => ({
  Program: () => {
    const {sourceCode} = context;
    for (const {index, 0: word} of sourceCode.text.matchAll(SYNONYMS)) {
      if (NODE_JS.test(sourceCode.text.slice(index))) continue;
      context.report({loc: sourceCode.getLocFromIndex(index), messageId: 'synonym', data: {word}});
    }
  },
}));
