/** A student's record of runs opens whole. Each was written for a log with a mistake. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Standing} from '../../../harness/progress/standing';
import {ProgressStore} from '../../../harness/runner/progress-store';
import {findSubject} from '../../../harness/scenario/subject';
import {copyOf} from '../cli/run-flotilla';
import {fixture} from './fixtures';

function openRecord(name: string): Standing {
  const copy = copyOf('skeleton');
  const store = new ProgressStore(findSubject(copy.path));
  try {
    fs.cpSync(fixture(name, '1.v1'), path.join(store.folder, '1.v1'));
    const standing = store.load().standings().find(({unit}) => unit.id === '1')!;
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
