/**
 * A report suspects the functions that the student has worked on since the tests last passed.
 *
 * Read next: harness/runner/function-history.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {readHistory} from '../../../../harness/runner/function-history';
import {ProgressStore} from '../../../../harness/runner/progress-store';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';

const FREEZES = 'return Object.freeze({term: entry.term, command: frozenJson(entry.command)});';
const LOSES_COMMAND = 'return Object.freeze({term: entry.term, command: null});';

describe('the history of a student\'s functions', () => {
  let mine: ReturnType<typeof copyOf>;
  const runStep = (step: number): string =>
    flotilla(['test', 'log', '--step', String(step), '--subject', mine.path]).out;
  const openStore = (): ProgressStore => new ProgressStore(findSubject(mine.path)).load();
  const historyAt = (step: number) => {
    const store = openStore();
    const unit = store.units.find(({id}) => id === '1')!;
    return readHistory(store, {unit, step, files: store.digestFiles(unit), isStepAsked: false})!;
  };
  before(() => {
    mine = copyOf('reference');
    runStep(2);
  });
  afterEach(() => {
    fs.writeFileSync(path.join(mine.path, 'log.ts'), readKitFile('reference/log.ts'));
  });
  after(() => {
    removeFolder(openStore().folder);
    mine.clean();
  });

  it('has the functions of the done step, and not those that were written ahead', () => {
    const {unchanged} = historyAt(3);

    expect([...unchanged]).to.include.members(['log.ts append', 'log.ts frozenCopy']);
    expect([...unchanged]).to.not.include.members(['log.ts appendEntries']);
  });

  it('counts a step\'s helpers, but not the functions of earlier steps that it calls', () => {
    const {ofStep} = historyAt(3);

    expect([...ofStep]).to.include.members(['log.ts appendEntries', 'log.ts checkEntries']);
    expect([...ofStep]).to.not.include.members(['log.ts termAt']);
  });

  it('takes a new comment for no change', () => {
    edit(mine.path, 'log.ts', FREEZES, `// A copy.\n  ${FREEZES}`);

    expect([...historyAt(3).unchanged]).to.include('log.ts frozenCopy');
  });

  it('leads to the helper whose edit has broken a step, in the next run too', () => {
    edit(mine.path, 'log.ts', FREEZES, LOSES_COMMAND);

    expect(runStep(2)).to.match(/^Suspects: +frozenCopy /m);
    expect(runStep(2)).to.match(/^Suspects: +frozenCopy /m);
  });

  it('does not clear an unchanged function that the step\'s page goes back to', () => {
    const file = 'warm-up/vote.ts';
    const waits = 'onTimeout(server: Server): void {';
    const asksAgain = `${waits}\n  server.sendToOthers('VoteForMe');`;
    const warmUp = (step: string): string =>
      flotilla(['test', 'warm-up', '--step', step, '--subject', mine.path]).out;
    edit(mine.path, file, ' && server.votedFor !== candidate', '');
    edit(mine.path, file, asksAgain, waits);
    expect(warmUp('1')).to.not.include('Problem 1');
    edit(mine.path, file, waits, asksAgain);

    expect(warmUp('2')).to.match(/^Suspects:(.*\n)? +onVoteForMe /m);
  });

  it('keeps that edit as a change, although a step of a later lab has passed with it', () => {
    edit(mine.path, 'log.ts', FREEZES, LOSES_COMMAND);
    flotilla(['test', 'replication', '--step', '2', '--subject', mine.path]);
    const records = [...openStore().records.values()];

    expect(records.at(-1)!.passedFunctions).to.include.keys('terms.ts becomeFollower');
    expect([...historyAt(2).unchanged]).to.not.include('log.ts frozenCopy');
  });
});
