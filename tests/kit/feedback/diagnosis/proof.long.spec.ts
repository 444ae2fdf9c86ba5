/**
 * The limits of proof: partial repairs, initial values, and steps that are not written yet.
 *
 * Read next: harness/feedback/diagnosis/fix-first.ts.
 */
import {expect} from 'chai';
import path from 'node:path';
import {openSearch} from '../../../../harness/feedback/diagnosis/fix-first';
import {earlierLabThatFails} from '../../../../harness/feedback/diagnosis/ranking/earlier-labs';
import {tryOnOthers} from '../../../../harness/feedback/diagnosis/trials/repair-search';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Reach} from '../../../../harness/host/reach';
import {root} from '../../../../harness/host/register.js';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import {judgedAs} from '../../../../harness/scenario/diagnosis';
import type {FunctionToFix, Judged} from '../../../../harness/scenario/diagnosis';
import {findLab, findNamed} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {Subject} from '../../../../harness/scenario/subject';
import type {Freedom} from '../../freedoms/freedom';
import {layOver} from '../../freedoms/lay-over';

const LAST_INDEX = 'return this.lastIncludedIndex + this.entries.length;';
const LAST_TERM = 'return this.entries.at(-1)?.term ?? this.lastIncludedTerm;';
const LOG_CLASS = 'export class RaftLog';

function draftWith(edits: Freedom['edits']): Subject {
  const id = JSON.stringify(edits);
  return layOver({id, change: id, edits});
}

/** The first test that fails is the problem, and any others are failures of other problems. */
async function diagnose(
  lab: string, tests: readonly string[], subject: Subject, watchdog?: Watchdog,
): Promise<FunctionToFix | undefined> {
  const plainHost = new InProcessHost({watchdog});
  const host = new InProcessHost({watchdog, reach: new Reach()});
  try {
    const judged: Judged[] = [];
    for (const test of tests.map(name => registry.find(findLab(lab), name))) {
      const {shown} = await resultOf(test, {subject, host: plainHost, explain: false});
      judged.push(judgedAs(test, shown));
    }
    const problem = [judged.find(({verdict}) => verdict === 'failed')!.definition];
    const search = await openSearch(judged, subject, {host, plainHost, watchdog, problem});
    expect(search?.earlierLab).to.equal(undefined);
    return await search?.findFunction();
  } finally {
    await Promise.all([plainHost.close(), host.close()]);
  }
}

function listNames({place, otherPlaces = []}: FunctionToFix): readonly string[] {
  return [place, ...otherPlaces].map(suspect => suspect.split(' ')[0]!);
}

describe('a trial edit that cures only some failures', () => {
  let watchdog: Watchdog;
  before(() => { watchdog = Watchdog.start()!; });
  after(() => watchdog.stop());

  /** Both getters use the helper, and an edit of lastIndex can make up for its mistake. */
  async function blameWithHelper(result: string): Promise<FunctionToFix> {
    const subject = draftWith({'log.ts': [
      [LOG_CLASS, `function isZero(count: number) {\n  return ${result};\n}\n${LOG_CLASS}`],
      [LAST_INDEX, 'const {length} = this.entries;\n' +
        '    return isZero(length) === true ? 0 : Math.max(1, length);'],
      [LAST_TERM, 'return isZero(this.entries.length) ? 0 : this.entries.at(-1)?.term ?? 9;'],
    ]});
    const tests = ['first-lastindex', 'direct-lastterm'];
    return await diagnose('1', tests, subject, watchdog) as FunctionToFix;
  }

  it('is kept, but is no proof, if the trial of another failure is unclear', async () => {
    const failure = {verdict: 'failed'} as Judged;
    const tests = {verdictOfOther: () => Promise.resolve('unclear' as const)};

    expect(await tryOnOthers([failure], [failure], tests))
      .to.deep.equal({repaired: [], curesAll: false});
  });

  it('does not cancel an edit of another function that cures all', async () => {
    const found = await blameWithHelper('count !== 0');

    expect(listNames(found)).to.deep.equal(['isZero']);
    expect(found).to.have.property('line');
    expect(found).to.not.have.property('isUnsure');
  });

  it('leaves the other suspects in the list', async () => {
    const found = await blameWithHelper('Boolean(count)');

    expect(listNames(found)).to.include('isZero');
    expect(found.isUnsure).to.equal(true);
    expect(found.remark).to.include(`Look near line ${found.line}, in lastIndex.`);
  });

  it('gives its line to the only function that ran', async () => {
    const subject = draftWith({'log.ts': [
      [LAST_INDEX, 'const count = 0;\n    return count === 0 ? 7 : 0;'], [LAST_TERM, 'return 7;'],
    ]});
    const found = await diagnose('1', ['first-lastindex', 'direct-lastterm'], subject, watchdog);

    expect(found).to.have.property('line');
    expect(found).to.not.have.property('isUnsure');
  });
});

describe('the only function that ran', () => {
  const MISTAKES_BY_KIND: Readonly<Record<string, Freedom['edits']>> = {
    'a field': {'log.ts': [['  lastIncludedIndex = 0;', '  lastIncludedIndex = 1;']]},
    'a constant': {'log.ts': [
      [LOG_CLASS, `const EMPTY = 1;\n${LOG_CLASS}`], [LAST_INDEX, 'return EMPTY;'],
    ]},
  };
  for (const [kind, edits] of Object.entries(MISTAKES_BY_KIND)) {
    it(`is only a suspect if it uses the initial value of ${kind}`, async () => {
      const found = await diagnose('1', ['first-lastindex'], draftWith(edits));

      expect(found).to.include({fullName: 'log.lastIndex', isUnsure: true});
      expect(found).to.have.property('remark').that.includes('initial value');
    });
  }
});

describe('a constructor', () => {
  async function listSuspectsWith(constructor: string): Promise<readonly string[]> {
    const subject = draftWith({'log.ts': [
      ['  lastIncludedTerm = 0;', `  lastIncludedTerm = 0;\n  ${constructor}`],
      [LAST_INDEX, 'return 7;'],
    ]});
    return listNames(await diagnose('1', ['first-lastindex'], subject) as FunctionToFix);
  }

  for (const empty of ['constructor() {}', 'constructor(readonly owner?: string) {}']) {
    it(`is no suspect if it is empty: ${empty}`, async () => {
      expect(await listSuspectsWith(empty)).to.not.include('constructor');
    });
  }

  it('is a suspect if it has code', async () => {
    expect(await listSuspectsWith('constructor() { this.entries = []; }'))
      .to.include('constructor');
  });
});

describe('an earlier step that is not written', () => {
  const NO_CONFLICTS = ['this.entries.length = position;', ''] as const;
  const NO_COPIES = ['function frozenCopy(entry: LogEntry): LogEntry {',
    'function frozenCopy(entry: LogEntry): LogEntry {\n  if (entry) return entry;'] as const;

  it('hides no function if the failure never ran the one that it extends', async () => {
    const draft = draftWith({
      'log.ts': [NO_CONFLICTS, NO_COPIES], 'election.ts': [['state.leaderId = null;', '']],
    });
    const network = path.join(root, 'skeleton/network.ts');
    const subject = {...draft, overlay: {...draft.overlay, 'network.ts': network}};

    expect(await diagnose('5', ['direct-stands'], subject))
      .to.include({fullName: 'election.becomeCandidate'});
  });

  it('does not send the student to a lab in between, whose tests it fails', async () => {
    const subject = draftWith({
      'log.ts': [NO_CONFLICTS],
      'commit.ts': [['export function advanceCommitIndex(server: RaftServer): void {',
        'export function advanceCommitIndex(server: RaftServer): void {\n  if (server) return;']],
    });

    expect(await diagnose('4', ['majority-2', 'majority-3'], subject))
      .to.include({fullName: 'commit.advanceCommitIndex'});
  });

  async function findEarlierLab(
    subject: Subject, file: string, functions: readonly string[],
  ): Promise<number | undefined> {
    const host = new InProcessHost();
    const found = await earlierLabThatFails(findNamed('3'), {
      subject, host, files: new Set([`skeleton/${file}`]), functions: new Set(functions),
      passed: new Set(), skipsLongLife: false,
    }).finally(() => host.close());
    return found?.lab.number;
  }

  it('is named if the failure ran that function', async () => {
    const subject = draftWith({'log.ts': [NO_CONFLICTS]});

    expect(await findEarlierLab(subject, 'log.ts', ['appendEntries'])).to.equal(1);
  });

  it('does not explain the failure of a long life if it may stay open', async () => {
    const subject = draftWith({'log.ts': [NO_COPIES]});

    expect(await findEarlierLab(subject, 'log.ts', ['append'])).to.equal(undefined);
  });

  it('is not named for tests that end in a function that is not written', async () => {
    const subject = {...layOver(), overlay: {'network.ts': path.join(root, 'skeleton/network.ts')}};

    expect(await findEarlierLab(subject, 'network.ts', ['send'])).to.equal(undefined);
  });
});
