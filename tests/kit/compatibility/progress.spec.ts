/** A student's record of runs opens whole. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Standing} from '../../../harness/feedback/progress/standing';
import {readHistory} from '../../../harness/runner/function-history';
import {ProgressStore} from '../../../harness/runner/progress-store';
import {findSubject} from '../../../harness/scenario/subject';
import {copyOf, edit} from '../cli/run-flotilla';
import {fixture} from './fixtures';

function openRecord(name: string, id = '1'): Standing {
  const copy = copyOf('skeleton');
  const store = new ProgressStore(findSubject(copy.path));
  try {
    fs.cpSync(fixture(name, `${id}.v1`), path.join(store.folder, `${id}.v1`));
    const standing = store.load().standings().find(({unit}) => unit.id === id)!;
    expect([...store.warnings]).to.deep.equal([]);
    return standing;
  } finally {
    fs.rmSync(store.folder, {recursive: true, force: true});
    copy.clean();
  }
}

describe('a record of progress of version 1', () => {
  it('keeps the verdicts of every step', () => {
    const standing = openRecord('progress-1');

    expect(standing).to.include({state: 'begun', passed: 74, failed: 7, pointsMax: 8});
    expect(standing.steps.map(({passed}) => passed)).to.deep.equal([0, 6, 12, 20, 23, 13]);
  });

  it('keeps a step that an edit has broken', () => {
    const {brokenSteps} = openRecord('progress-2');

    expect(brokenSteps.map(({number}) => number)).to.deep.equal([2]);
    expect(brokenSteps[0]!.failures[0]!.claim).to.include('lastTerm');
  });
});

describe('a record of a run with an endless loop and a type error', () => {
  it('counts no pass of a test that the run has skipped', () => {
    const standing = openRecord('progress-6');

    expect(standing).to.include({points: 5.1, hasTypeErrors: true});
    expect(standing.untested.skippedAfterLoop).to.equal(36);
  });
});

describe('a record with the digests of passed functions', () => {
  it('keeps its step, and knows which functions have changed since', () => {
    const copy = copyOf('reference');
    const store = new ProgressStore(findSubject(copy.path));
    fs.cpSync(fixture('progress-4', '1.v1'), path.join(store.folder, '1.v1'));
    edit(copy.path, 'log.ts', 'this.entries.push(frozenCopy(entry));', 'this.entries.push(entry);');
    const unit = store.load().units.find(({id}) => id === '1')!;
    const files = store.digestFiles(unit);
    const {unchanged} = readHistory(store, {unit, step: 3, files, isStepAsked: false})!;
    const {passedSteps} = store.standing(unit);
    fs.rmSync(store.folder, {recursive: true, force: true});
    copy.clean();

    expect(passedSteps).to.deep.equal([2]);
    expect([...unchanged]).to.include('log.ts lastIndex').and.not.include('log.ts append');
  });
});

describe('the records of a learner on the short way', () => {
  it('keep the choice, the postponed test and the steps that have passed', () => {
    const copy = copyOf('skeleton');
    const store = new ProgressStore(findSubject(copy.path));
    for (const file of ['way.v1', '3.v1']) {
      fs.cpSync(fixture('progress-5', file), path.join(store.folder, file));
    }
    const standing = store.load().standings().find(({unit}) => unit.id === '3')!;
    const {passedOnShortWay} = store.records.get(standing.unit)!;
    fs.rmSync(store.folder, {recursive: true, force: true});
    copy.clean();

    expect(store.way).to.equal('short');
    expect(standing).to.include({state: 'done', points: 14.7});
    expect(standing.postponedTests.map(({name}) => name)).to.deep.equal(['own-network']);
    expect(passedOnShortWay).to.deep.equal([2, 3, 4, 5, 6]);
  });
});

describe('a record of lab 12 from before it had steps', () => {
  it('counts its verdicts for the steps, and knows which one an edit has broken', () => {
    const {steps, brokenSteps} = openRecord('progress-3', '12a');

    expect(steps.slice(0, 4).map(({passed}) => passed)).to.deep.equal([1, 5, 4, 6]);
    expect(brokenSteps[0]).to.include({number: 6});
  });

  it('keeps a part that a program has passed', () => {
    const standing = openRecord('progress-3', '12e');

    expect(standing).to.include({state: 'done', points: 4});
    expect(standing.passedSteps).to.deep.equal([1, 2, 3, 4]);
  });
});
