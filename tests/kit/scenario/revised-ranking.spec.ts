/**
 * A repair that probably just hides the mistake counts for less than one that undoes it.
 *
 * Read next: harness/scenario/repair/revised-ranking.ts; conclusion.spec.ts.
 */
import {expect} from 'chai';
import type {Edit} from '../../../harness/host/edits/function-edits';
import {revisedRanking} from '../../../harness/scenario/repair/revised-ranking';
import {evidenceAgainst, withParsedFile} from './small-programs';

const LINES = [
  'class Server {', 'private sent = 0;', 'private limit = 1;',
  'check(n) { return n > this.limit; }', 'count() { return this.sent; }', '}',
  'function answer(n) { const server = new Server(); return server.check(n) + server.count(); }',
];

/** Both methods get a repair at their start, and `check` is a little more likely before that. */
function firstAfter(kind: Edit['kind'], texts: readonly string[], fileOfCheck = 'a.ts') {
  const evidence = evidenceAgainst(LINES, {failures: 3});
  const [check, count] = evidence.functions;
  const ranked =
    [{suspect: {...check!, file: fileOfCheck}, chance: 0.6}, {suspect: count!, chance: 0.4}];
  return withParsedFile(LINES, file => {
    const repairs = ranked.map((one, n) => {
      const method = file.functionAt(one.suspect)!;
      const at = method.start + file.source(method).indexOf('return');
      const edit = {at, text: texts[n]!, line: one.suspect.line, kind, weight: 1};
      return {...one, file, share: 0.02, edit};
    });
    return revisedRanking(ranked, repairs, evidence)[0]!.suspect.name;
  });
}

describe('the better of two repairs', () => {
  it('is in the more likely function, if they are alike', () => {
    expect(firstAfter('exchange', ['this.limit++;', 'this.limit--;'])).to.equal('check');
  });

  it('fills a field that nothing else fills', () => {
    expect(firstAfter('exchange', ['this.limit++;', 'this.sent++;'])).to.equal('count');
  });

  it('is in the function that uses the field already, if both add the same statement', () => {
    expect(firstAfter('loose end', ['this.sent++;', 'this.sent++;'])).to.equal('count');
  });

  it('is not in the reader of an empty field, if both assign it', () => {
    expect(firstAfter('loose end', ['this.sent = 1;', 'this.sent = 1;'])).to.equal('check');
  });

  it('may stop a timer in a function that does not use it yet', () => {
    const stop = 'clearTimeout(this.sent);';
    expect(firstAfter('loose end', [stop, stop])).to.equal('check');
  });

  it('is in a file that the failures hold responsible', () => {
    expect(firstAfter('exchange', ['this.limit++;', 'this.limit--;'], 'b.ts')).to.equal('count');
  });
});
