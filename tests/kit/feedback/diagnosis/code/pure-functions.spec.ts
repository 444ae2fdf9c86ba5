/**
 * Which functions count as pure helpers in a flood.
 *
 * Read next: harness/feedback/diagnosis/code/pure-functions.ts.
 */
import {expect} from 'chai';
import {onlyComputes} from '../../../../../harness/feedback/diagnosis/code/pure-functions';
import {withParsedFile} from '../small-programs';

const BODIES: readonly (readonly [body: string, isPure: boolean])[] = [
  ['return all.filter(id => id !== self);', true],
  ['let count = 0; for (const id of all) count += id; return count;', true],
  ['return setTimeout(tick, 0);', false],
  ['return all.map(id => server.sendHeartbeat(id));', false],
  ['server.startElection();', false],
  ['return ++state.round;', false],
];

describe('a function in a flood', () => {
  for (const [body, isPure] of BODIES) {
    it(`${isPure ? 'only computes' : 'acts'}: ${body}`, () => {
      const found = withParsedFile([`function f() { ${body} }`],
        file => onlyComputes(file.functionAt({name: 'f', line: 1})!));

      expect(found).to.equal(isPure);
    });
  }
});
