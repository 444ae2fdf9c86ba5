/** The grader notices the changes that a stand-in drops without an error. */
import {expect} from 'chai';
import {hasUnkeptChange} from '../../../../harness/grade/engine/unkept-changes';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {coreLabs} from '../../../../harness/scenario/labs';

const CHANGES = [
  ['log.ts', 'export class RaftLog { termAt(index, orElse) {} }', true],
  ['commit.ts', 'export function advanceCommitIndex(server, limit) {}', true],
  ['log.ts', 'export class RaftLog extends Imported {}', true],
  ['log.ts', 'export class RaftLog { copy() { return new RaftLog(); } }', true],
  ['log.ts', 'export class RaftLog { constructor(entries = []) {} }', true],
  ['log.ts', 'export class RaftLog { termAt = (index, orElse) => 0; }', true],
  ['log.ts', 'export class RaftLog {} export const empty = () => new RaftLog();', true],
  ['commit.ts', 'const advanceCommitIndex = (a, b) => {}; export {advanceCommitIndex};', true],
  ['log.ts', 'export class RaftLog { append(...entries) {} }', true],
  ['log.ts', 'export class RaftLog { termAt(index = this.lastIndex) {} }', true],
  ['log.ts', 'export class RaftLog { termAt(index?: number) {} }', true],
  ['commit.ts', 'export function advanceCommitIndex() {}', false],
  ['log.ts', 'class Base {} export class RaftLog extends Base { own(a, b) {} }', false],
  ['log.ts', 'export class LogError extends Error {}', false],
] as const;

describe('a change that a stand-in drops', () => {
  for (const [file, text, isDropped] of CHANGES) {
    it(`is ${isDropped ? 'in' : 'not in'}: ${text}`, () => {
      expect(hasUnkeptChange(file, text)).to.equal(isDropped);
    });
  }

  for (const folder of ['skeleton', 'reference']) {
    it(`is in no file of the ${folder}`, () => {
      const changed = coreLabs().flatMap(({files}) => files)
        .filter(({file}) => hasUnkeptChange(file, readKitFile(`${folder}/${file}`)));
      expect(changed).to.deep.equal([]);
    });
  }
});
