/**
 * A trial edit that goes round a helper's mistake is no proof, and marks no line.
 *
 * Read next: harness/feedback/diagnosis/trials/avoidance.ts.
 */
import {expect} from 'chai';
import {Watchdog} from '../../../../../harness/host/limits/watchdog';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {fixFirstFor} from '../../../mutants/made/named-first';

interface Draft {
  readonly lab: string;
  readonly file: string;
  readonly right: string;
  readonly wrong: string;
  /** These functions are added at the end of the file. */
  readonly helpers?: string;
}

interface Detour extends Draft {
  readonly name: string;
  readonly caller: string;
  readonly faulty: string;
}

const DETOURS: readonly Detour[] = [
  {
    name: 'a missing sync, by rewriting the disk',
    lab: '7a', file: 'persistence.ts', caller: 'answer', faulty: 'appendChanges',
    right: 'if (vote || log !== undefined) this.disk.sync()',
    wrong: 'if (log !== undefined) this.disk.sync()',
  },
  {
    name: 'a wrong shortcut, by passing another flag',
    lab: '1', file: 'log.ts', caller: 'lastTerm', faulty: 'findLast',
    right: 'this.entries.at(-1)?.term',
    wrong: 'findLast(this.entries, this.entries.length <= 1)?.term',
    helpers: `function findLast(entries: LogEntry[], isShort: boolean) {
      if (isShort) return entries[1];
      return entries.at(-1);
    }`,
  },
  {
    name: 'a wrong branch in the helper of a helper',
    lab: '5', file: 'election.ts', caller: 'requestVoteFor', faulty: 'readTerm',
    right: 'lastLogTerm: log.lastTerm',
    wrong: 'lastLogTerm: describeEnd(log, log.lastIndex > log.lastIncludedIndex).term',
    helpers: `function describeEnd(log: {lastTerm: number}, hasEntries: boolean) {
      return {term: readTerm(log, hasEntries)};
    }
    function readTerm(log: {lastTerm: number}, hasEntries: boolean) {
      if (hasEntries) return 1;
      return log.lastTerm;
    }`,
  },
];

describe('a trial edit of a helper\'s caller', () => {
  let watchdog: Watchdog;
  before(() => { watchdog = Watchdog.start()!; });
  after(() => watchdog.stop());

  async function diagnose({lab, file, right, wrong, helpers = ''}: Draft) {
    const reference = readKitFile(`reference/${file}`);
    expect(reference.split(right), right).to.have.lengthOf(2);
    const text = reference.replace(right, wrong) + helpers;
    const found = (await fixFirstFor({file, text}, lab, watchdog)).named!;
    const names = [found.place, ...found.otherPlaces ?? []].map(place => place.split(' ')[0]);
    return {found, names};
  }

  for (const detour of DETOURS) {
    it(`is no proof if it goes round ${detour.name}`, async () => {
      const {found, names} = await diagnose(detour);

      expect(found, names.join()).to.include({isUnsure: true}).and.not.have.property('line');
      expect(names.slice(0, 2)).to.have.members([detour.caller, detour.faulty]);
    });
  }

  it('is a proof if the helper only comes to another value', async () => {
    const {found, names} = await diagnose({
      lab: '5', file: 'election.ts', right: 'lastLogTerm: log.lastTerm',
      wrong: 'lastLogTerm: atLeastZero(log.lastIncludedTerm)',
      helpers: 'function atLeastZero(term: number) {\n  return Math.max(0, term);\n}',
    });

    expect(names).to.deep.equal(['requestVoteFor']);
    expect(found).to.have.property('line');
  });
});
