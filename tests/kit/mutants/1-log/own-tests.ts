/** Mistakes in students' tests of their log. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(1, 'tests/log.test.ts', {
  'L-T-asks-nothing': {
    mistake: 'the student\'s tests ask for nothing',
    harms: 'nothing',
    edits: [
      ['import {expect} from \'chai\';', `
const nothing: never = new Proxy(() => nothing, {get: () => nothing}) as never;
const expect = (_: unknown): never => nothing;`],
    ],
    caughtBy: ['own-tests'],
    says: /pass on all 12 broken logs too/,
  },
  'L-T-equal-objects': {
    mistake: 'the student\'s tests compare objects with equal',
    harms: 'nothing',
    edits: [
      ['it(\'refuses a term that falls\'', `
it('starts empty', () => { expect(new RaftLog().entriesFrom(1)).to.equal([]); });
it('refuses a term that falls'`],
    ],
    caughtBy: ['own-tests'],
    says: /a correct log/,
  },
  'L-T-imports': {
    mistake: 'the student\'s tests import what is not theirs to use',
    harms: 'nothing',
    edits: [
      ['import {expect} from \'chai\';', `
import {expect} from 'chai';
import 'fast-check';`],
    ],
    caughtBy: ['own-tests'],
    says: /imports 'fast-check'/,
  },
  'L-T-no-fall': {
    mistake: 'the student\'s tests lack \'refuses a term that falls\'',
    harms: 'nothing',
    edits: [['it(\'refuses a term that falls\'', 'it.skip(\'refuses a term that falls\'']],
    caughtBy: ['broken-12'],
    says: /pass on a broken log/,
  },
  'L-T-own-error': {
    mistake: 'the student\'s tests demand an error of their own log',
    harms: 'nothing',
    edits: [
      ['      expect(() => log.append({term: 2, command: \'late\'})).to.throw();',
       '      expect(() => log.append({term: 2, command: \'late\'})).to.throw(TypeError);'],
    ],
    caughtBy: ['own-tests'],
    says: /fail on a correct log/,
    golden: true,
  },
  'L-T-no-gap': {
    mistake: 'the student\'s tests have no request behind a gap',
    harms: 'nothing',
    edits: [
      ['it(\'refuses entries behind a gap\'', 'it.skip(\'refuses entries behind a gap\''],
      ['it(\'refuses entries, and heartbeats, behind an entry of another term\'',
       'it.skip(\'refuses entries, and heartbeats, behind an entry of another term\''],
    ],
    caughtBy: ['broken-6', 'broken-4', 'broken-5'],
    says: /pass on a broken log/,
  },
  'L-T-no-check': {
    mistake: 'the student\'s tests lack \'refuses entries, and heartbeats, behind an entry of ' +
      'another term\'',
    harms: 'nothing',
    edits: [
      ['it(\'refuses entries, and heartbeats, behind an entry of another term\'',
       'it.skip(\'refuses entries, and heartbeats, behind an entry of another term\''],
    ],
    caughtBy: ['broken-4', 'broken-5'],
    says: /pass on a broken log/,
  },
  'L-T-no-conflict': {
    mistake: 'the student\'s tests have no conflict',
    harms: 'nothing',
    edits: [
      ['it(\'cuts from a conflict on\'', 'it.skip(\'cuts from a conflict on\''],
      ['it(\'replaces an entry by one of an earlier term (Figure 8)\'',
       'it.skip(\'replaces an entry by one of an earlier term (Figure 8)\''],
    ],
    caughtBy: ['broken-3', 'broken-10'],
    says: /pass on a broken log/,
  },
  'L-T-no-figure8': {
    mistake: 'the student\'s tests lack \'replaces an entry by one of an earlier term (Figure 8)\'',
    harms: 'nothing',
    edits: [
      ['it(\'replaces an entry by one of an earlier term (Figure 8)\'',
       'it.skip(\'replaces an entry by one of an earlier term (Figure 8)\''],
    ],
    caughtBy: ['broken-10'],
    says: /pass on a broken log/,
  },
  'L-T-not-twice': {
    mistake: 'the student\'s tests have no request that comes twice or late',
    harms: 'nothing',
    edits: [
      ['it(\'comes to the same if it comes twice\'',
       'it.skip(\'comes to the same if it comes twice\''],
      ['it(\'cuts nothing if it comes late\'', 'it.skip(\'cuts nothing if it comes late\''],
    ],
    caughtBy: ['broken-7', 'broken-1', 'broken-2'],
    says: /pass on a broken log/,
  },
  'L-T-loops': {
    mistake: 'a student\'s test does not end',
    harms: 'nothing',
    edits: [
      [`
      const log = logOf(1, 1);
      for (let times = 0; times < 2; times++)`, `
      const log = logOf(1, 1);
      for (let times = 0; times < 2; times += 0)`],
    ],
    caughtBy: ['own-tests'],
    says: /looks like an endless loop/,
  },
  'L-T-not-late': {
    mistake: 'the student\'s tests lack \'cuts nothing if it comes late\'',
    harms: 'nothing',
    edits: [['it(\'cuts nothing if it comes late\'', 'it.skip(\'cuts nothing if it comes late\'']],
    caughtBy: ['broken-1', 'broken-2'],
    says: /pass on a broken log/,
    golden: true,
  },
  'L-T-no-bad-entry': {
    mistake: 'the student\'s tests lack \'does nothing of a request with a bad entry\'',
    harms: 'nothing',
    edits: [
      ['it(\'does nothing of a request with a bad entry\'',
       'it.skip(\'does nothing of a request with a bad entry\''],
    ],
    caughtBy: ['broken-11'],
    says: /pass on a broken log/,
  },
  'L-T-no-callers': {
    mistake: 'the student\'s tests lack \'stay what they were when the caller changes an object\'',
    harms: 'nothing',
    edits: [
      ['it(\'stay what they were when the caller changes an object\'',
       'it.skip(\'stay what they were when the caller changes an object\''],
    ],
    caughtBy: ['broken-8'],
    says: /pass on a broken log/,
  },
  'L-T-no-readers': {
    mistake: 'the student\'s tests lack \'stay what they were when a reader changes an object\'',
    harms: 'nothing',
    edits: [
      ['it(\'stay what they were when a reader changes an object\'',
       'it.skip(\'stay what they were when a reader changes an object\''],
    ],
    caughtBy: ['broken-9'],
    says: /pass on a broken log/,
  },
  'L-T-expects-copies': {
    mistake: 'the student\'s tests assign to what may be frozen',
    harms: 'nothing',
    edits: [
      ['      Reflect.set(log.entryAt(1)!, \'term\', 9);',
       '      Object.assign(log.entryAt(1)!, {term: 9});'],
    ],
    caughtBy: ['own-tests'],
    says: /fail on a correct log/,
  },
  'L-T-expects-frozen': {
    mistake: 'the student\'s tests demand that a change throws',
    harms: 'nothing',
    edits: [
      ['      Reflect.set(log.entryAt(1)!, \'term\', 9);',
       '      expect(() => Object.assign(log.entryAt(1)!, {term: 9})).to.throw();'],
    ],
    caughtBy: ['own-tests'],
    says: /fail on a correct log/,
  },
  'L-T-only-the-example': {
    mistake: 'the student\'s only test is the example of the lab\'s page',
    harms: 'nothing',
    edits: [
      ['import {expect} from \'chai\';', `
import {expect} from 'chai';
import {it as test} from 'mocha';
const it = (): void => undefined;
test('counts from 1', () => {
  const log = new RaftLog();
  const entry = {term: 1, command: 'x = 1'};
  expect(log.append(entry)).to.equal(1);
});`],
    ],
    caughtBy: ['own-tests'],
    says: /pass on all 12 broken logs too/,
    hint: /get a plain append right, and most of their mistakes are in appendEntries/,
    golden: true,
  },
});
